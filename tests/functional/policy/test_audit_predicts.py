"""With the same stored objects, audit mode counts exactly the writes that enforcing refuses or patches."""

import collections
import random
from dataclasses import replace

import pytest
from guarded_cluster import RECOMMENDED, GuardedCluster, preflight_copy_of
from reviews import review, service
from rollouts import resource
from support.draws import draws
from support.sequences.releases import Values, objects_of

CHOICES = {"major": [2, 3], "retention": [2, 30, 90], "defaults": [None, 60], "bucket": ["spans", "other"], "flag": [None, 1],
           "tenants": [{}, {"shop": None}, {"shop": 90}, {"*": 7}], "typo": ["", "config", "tenants", "flags"]}
WAYS_TO_AUDIT = {
    "the flag": (RECOMMENDED, ["--mode=audit"]),
    "the file": (RECOMMENDED + "mode: audit\n", []),
    "the namespace": (RECOMMENDED + "namespaceModes: [{namespaces: ['tem*'], mode: audit}]\n", []),
}


def drawn_writes(draw):
    yield from objects_of(Values())
    for _ in range(draws(10, 20)):
        values = replace(Values(), **{name: draw.choice(CHOICES[name]) for name in draw.sample(sorted(CHOICES), 2)})
        runtime, config, *workloads = objects_of(values)
        yield from (preflight_copy_of(config), runtime, config, *workloads)
        yield draw.choice([runtime, config]) | {"metadata": {"name": "tempo-by-hand"}}
        yield service(f"querier-{draw.randrange(5)}", annotations=draw.choice([None, {"prometheus.io/scrape": "false"}]))
        yield resource(retention={"global": {"traces": f"{values.retention}h"}}, extraConfig={"tempo": {"typo": 1} if values.typo else {}})


def outcome_of_write(cluster, one, is_dry_run, outcomes):
    """The index of the first of these outcomes that the write is counted as; None for neither."""
    def counts():
        series = {name: value for name, value in cluster.server.metrics().items() if name.startswith("tempo_admission_requests_total")}
        return [sum(value for name, value in series.items() if f'"{outcome}"' in name) for outcome in outcomes]

    before = counts()
    cluster.write(one, dry_run=is_dry_run)
    return next((index for index, count in enumerate(counts()) if count > before[index]), None)


@pytest.mark.parametrize("way", WAYS_TO_AUDIT)
def test_audit_counts_what_enforcing_does(certs, tmp_path, tmp_path_factory, way):
    draw, seen = random.Random(way), collections.defaultdict(set)
    with (GuardedCluster(certs, tmp_path) as enforcing,
          GuardedCluster(certs, tmp_path_factory.mktemp("audit"), *WAYS_TO_AUDIT[way]) as auditing):
        for one in drawn_writes(draw):
            auditing.stored.clear()
            auditing.stored.update(enforcing.stored)
            is_dry_run = draw.random() < 0.15
            done = outcome_of_write(enforcing, one, is_dry_run, ("denied", "patched"))
            assert outcome_of_write(auditing, one, is_dry_run, ("would_deny", "would_patch")) == done, one
            seen[done].add(one["kind"])
        assert not [name for name in auditing.server.metrics() if '"denied"' in name or '"patched"' in name]
    assert seen[0] == {"ConfigMap", "Deployment", "TempoStack"} and seen[1] == {"ConfigMap", "Service"}


@pytest.mark.parametrize(("value", "more_rules", "is_refused"), [
    ("tracing", "", False), ("tracing", "severity: {service/missing-annotation: error}", False), ("'{{ label \"absent\" }}'", "", True)])
def test_a_required_annotation_counts_as_a_refusal_only_if_enforcing_cannot_add_it(serve, policy, value, more_rules, is_refused):
    rules = f"mode: audit\nservices: [{{name: own, selector: {{}}, required: true, annotations: {{team: {value}}}}}]\n{more_rules}"
    server = serve("--policy", policy(rules))
    answers = [server.post(phase, review(service())).review for phase in ("mutate", "validate")]
    assert ("would-deny" in str(answers), server.metric("tempo_admission_would_deny_total")) == (is_refused, is_refused)
