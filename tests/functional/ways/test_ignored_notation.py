"""What Tempo ignores changes no verdict, and a file that cannot be read hides no loss in the other."""

import random

import pytest
import yaml
from guarded_cluster import GuardedCluster, edited
from support.draws import draws
from support.objects import config_map, modified, mounting, named, tempo_version, with_labels, workload
from support.sequences.releases import START, Values, config_of, runtime_of, workload_of
from support.writes import Policy, rate

COMMENTS = ["plain words", "${...}", "${{ env.STAGE }}", "${local.name}", "${STAGE}", "${STAGE:0:-1}", "costs 5$", "C:\\data", "${"]
RULES = {"retention": [{"max": "60d"}],
         "tenants": [{"name": "overrides", "limits": [{"path": "ingestion.rate_limit_bytes", "max": "20MB"}]}]}
DEPLOYMENT = workload(tempo_version("2.10.8"), mounting({"conf": "tempo"}))


def kept(days):
    return {"compaction": {"block_retention": f"{days * 24}h"}}


def files(days=30, bucket="spans", **entries):
    return {"tempo.yaml": {"multitenancy_enabled": True, "compactor": kept(days),
                           "storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": bucket}}},
                           "overrides": {"per_tenant_override_config": "/conf/overrides.yaml"}},
            "overrides.yaml": {"overrides": entries}}


CHANGES = {"a shorter retention": (files(), files(days=3), False), "a longer one": (files(), files(days=40), True),
           "too long a one": (files(), files(days=70), False), "another bucket": (files(), files(bucket="other"), False),
           "a first tenant": (files(), files(mail=rate(5)), True), "one without a rate": (files(), files(mail=kept(30)), False),
           "one above the cap": (files(), files(mail=rate(25)), False),
           "a removal that loses traces": (files(mail=rate(5, **kept(50)), web=rate(5)), files(web=rate(5)), False),
           "an old violation": (files(mail=rate(25, **kept(50)), web=rate(5)), files(mail=rate(25, **kept(50)), web=rate(6)), True)}


def noted(tree, draw, indent=""):
    """Returns YAML with drawn comments, order and quotes."""
    def quoted(scalar):
        return draw.choice(["{}", "'{}'", '"{}"']).format(scalar) if isinstance(scalar, str) else str(scalar).lower()

    lines = []
    for key, value in draw.sample(list(tree.items()), len(tree)):
        comment = f"  # {draw.choice(COMMENTS)}" if draw.random() < 0.15 else ""
        is_block = isinstance(value, dict) and value
        rest = f"{comment}\n{noted(value, draw, indent + '  ')}" if is_block else f" {quoted(value)}{comment}\n"
        lines.append(f"{indent}{quoted(key)}:{rest}")
    return "".join(lines)


def holding(texts):
    return config_map(texts, with_labels({"app.kubernetes.io/version": "2.10.8"}))


def drawn(trees, draw):
    if not trees["overrides.yaml"]["overrides"] and draw.random() < 0.5:
        trees = {"tempo.yaml": {key: value for key, value in trees["tempo.yaml"].items() if key != "overrides"}}
    return holding({key: noted(tree, draw) for key, tree in trees.items()})


def verdicts(policy, written, stored):
    return policy.result(written, stored)["allowed"], policy.passes_as_pull_request([written, DEPLOYMENT], [stored, DEPLOYMENT])


@pytest.mark.parametrize("seed", range(draws(6, 40)))
@pytest.mark.parametrize("name", CHANGES)
def test_comments_order_quotes_and_an_absent_file_change_no_verdict(tmp_path, name, seed):
    draw, (before, after, passes) = random.Random(f"{name} {seed}"), CHANGES[name]
    written, stored = drawn(after, draw), drawn(before, draw)
    assert verdicts(Policy(tmp_path, RULES), written, stored) == (passes, passes), (written["data"], stored["data"])


def texts_of(trees):
    return {key: yaml.safe_dump(tree) for key, tree in trees.items()}


@pytest.mark.parametrize(("broken", "before", "after", "passes"), [
    ("overrides.yaml", files(), files(bucket="other"), False), ("overrides.yaml", files(), files(days=40), True),
    ("tempo.yaml", files(mail=rate(5, **kept(50))), files(mail=rate(5, **kept(2))), False),
    ("tempo.yaml", files(mail=rate(5)), files(mail=rate(6)), True)])
def test_a_file_that_stays_broken_hides_no_loss_in_the_other(tmp_path, broken, before, after, passes):
    written, stored = (holding(texts_of(trees) | {broken: "overrides: ["}) for trees in (after, before))
    assert verdicts(Policy(tmp_path, {}), written, stored) == (passes, passes)


def test_a_first_tempo_yaml_hides_no_loss_of_a_tenant(tmp_path):
    stored = holding({"overrides.yaml": texts_of(files(mail=rate(5, **kept(50))))["overrides.yaml"]})
    assert Policy(tmp_path, {}).refusals(holding(texts_of(files(mail=rate(5, **kept(2))))), stored) == {"change/loses-traces"}


def test_the_repair_of_a_typo_may_not_take_another_tenants_rate(tmp_path):
    stored, written = files(mail=rate(5), web=rate(5, typo=1)), files(mail=kept(30), web=rate(5))
    assert Policy(tmp_path, {}).refusals(holding(texts_of(written)), holding(texts_of(stored))) == {"overrides/no-rate-limit"}


def test_a_comment_in_the_neighbour_or_in_a_mounted_file_hides_no_loss(certs, tmp_path):
    def commented(values):
        return edited(config_of(values), "multitenancy_enabled: true", "multitenancy_enabled: true # ${a.b}")

    long, short = Values(is_hashed=True), Values(is_hashed=True, retention=2)
    with GuardedCluster(certs, tmp_path) as cluster:
        cluster.store(commented(START), runtime_of(START), commented(long), commented(short), runtime_of(long))
        assert "change/loses-traces" in cluster.write(edited(runtime_of(Values()), "overrides: {}", "overrides: {} # $$")).refusal
        cluster.store(workload_of("compactor", [], long))
        assert "change/loses-traces" in cluster.write(workload_of("compactor", [], short)).refusal


def test_a_workload_may_not_mount_a_first_overrides_file_that_takes_a_rate(certs, tmp_path):
    config = {key: value for key, value in files()["tempo.yaml"].items() if key != "overrides"}
    with GuardedCluster(certs, tmp_path) as cluster:
        cluster.store(modified(holding({"tempo.yaml": yaml.safe_dump(config)}), named("old")), holding(texts_of(files(mail=kept(30)))),
                      workload(named("all"), tempo_version("2.10.8"), mounting({"conf": "old"})))
        assert "overrides/no-rate-limit" in cluster.write(modified(DEPLOYMENT, named("all"))).refusal
