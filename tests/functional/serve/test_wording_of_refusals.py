"""A refusal says whose setting is wrong, what would happen and what to do, each once."""

import random
import re

import pytest
import yaml
from guarded_cluster import GuardedCluster, preflight_copy_of
from reviews import review
from support.objects import config_map, modified, with_annotations, with_labels
from support.sequences.releases import Values, config_of, runtime_of

CONTACT = "ask; see https://example.com/spans"
RULE = {"name": "overrides", "reason": CONTACT,
        "limits": [{"path": "ingestion.rate_limit_bytes", "min": "1MB", "max": "8MB"},
                   {"path": "ingestion.tenant_shard_size", "forbidden": True},
                   {"path": "ingestion.max_attribute_bytes", "allowed": [4096]}]}
GOOD = {"rate_limit_bytes": 2_000_000, "burst_size_bytes": 2_000_000}
# The field, its bad value, and who objects.
FAULTS = [("rate_limit_bytes", 9_000_000, "the policy"), ("rate_limit_bytes", 5, "the policy"), ("tenant_shard_size", 5, "the policy"),
          ("max_attribute_bytes", 5, "the policy"), ("burst_size_bytes", "2MB", "Tempo would"), ("max_trace_per_user", 5, "Tempo would")]


def tenants(entries):
    text = yaml.safe_dump({"overrides": {name: {"ingestion": dict(fields)} for name, fields in entries.items()}})
    return config_map({"overrides.yaml": text}, with_labels({"app.kubernetes.io/version": "2.10.8"}))


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, yaml.safe_dump({"extends": "recommended", "tenants": [RULE]})) as started:
        yield started


def test_each_error_starts_with_its_tenant_and_names_its_field_once(cluster):
    draw = random.Random(7)
    cluster.store(tenants(dict.fromkeys(["ferry", "mill.eu", "quay"], GOOD)))
    for _ in range(30):
        faults = {name: draw.choice(FAULTS) for name in draw.sample(["ferry", "mill.eu", "quay"], draw.randint(1, 3))}
        written = cluster.write(tenants({name: GOOD | {field: value} for name, (field, value, _) in faults.items()}))
        _, *errors, last_line = written.refusal.splitlines()
        assert last_line == f"  The policy says: {CONTACT}" and written.refusal.count("example.com") == 1
        assert "refused" not in str(written.warnings) and "; " not in "".join(errors)
        for name, (field, _, objector) in faults.items():
            line, = (error for error in errors if error.startswith(f"  Tenant '{name}': "))
            assert (line.count(name), line.count(field)) == (1, 1) and objector in written.refusal
            assert re.search(r"\(overrides.yaml:\d+:\d+.* \[\w+/[\w-]+\]$", line)


def test_the_number_in_the_hint_passes(cluster):
    for rate in (5, 9_000_000):
        refusal = cluster.write(tenants({"quay": GOOD | {"rate_limit_bytes": rate}})).refusal
        assert cluster.write(tenants({"quay": GOOD | {"rate_limit_bytes": int(re.search(r"Write (\d+)", refusal)[1])}})).is_allowed


@pytest.mark.parametrize("text", ["span; Id", "it's; odd", "a' ; b", "what would"])
def test_a_users_text_changes_only_itself_in_a_refusal(certs, tmp_path, text):
    rule = {"name": "overrides", "limits": [{"path": "metrics_generator.trace_id_label_name", "pattern": "[a-z]+"}]}

    def refusal(generator):
        file = yaml.safe_dump({"overrides": {"quay": {"ingestion": GOOD, "metrics_generator": generator}}})
        return cluster.write(tenants({}) | {"data": {"overrides.yaml": file}}).refusal.replace('"', "'")

    with GuardedCluster(certs, tmp_path, yaml.safe_dump({"extends": "recommended", "tenants": [rule]})) as cluster:
        assert refusal({"trace_id_label_name": text}) == refusal({"trace_id_label_name": "Q Q"}).replace("Q Q", text)
        assert refusal({text: 1}) == refusal({"Q Q": 1}).replace("Q Q", text)


def test_the_last_cause_counts_the_rest(cluster):
    written = tenants({f"team-{number}": GOOD | {"rate_limit_bytes": 9_000_000} for number in range(63)})
    causes = cluster.server.post("validate", review(written)).review["status"]["details"]["causes"]
    assert f"{63 - len(causes)} more" in causes[-1]["message"]


def test_beside_a_refusal_an_old_violation_is_called_unrelated(cluster):
    too_fast = GOOD | {"rate_limit_bytes": 9_000_000}
    cluster.store(tenants({"quay": too_fast, "mill": GOOD}))
    (warning,) = cluster.write(tenants({"quay": too_fast, "mill": too_fast})).warnings
    assert warning.endswith(": Unrelated to this change: 1 tenant (quay) already violates the policy in ingestion.rate_limit_bytes. "
                            "[tenants/above-maximum]")


def test_a_lost_rate_names_the_contact(cluster):
    cluster.store(tenants({"quay": GOOD}))
    refusal = cluster.write(tenants({"quay": GOOD, "mill": {"max_traces_per_user": 5}})).refusal
    assert "Tempo would refuse every span" in refusal and refusal.endswith(CONTACT)


@pytest.mark.parametrize(("days", "start"), [
    ({}, "Removing tenant 'mill' would cut its retention from 90d to the default."),
    ({"mill": 90, "quay": 7}, "Tenant 'quay' would keep traces for 7d, less than the default (")])
def test_an_added_and_a_removed_tenant_have_their_own_words_and_quote_no_neighbour(cluster, days, start):
    cluster.store(config_of(Values(retention=33)), runtime_of(Values(tenants={"mill": 90})))
    refusal = cluster.write(runtime_of(Values(tenants=days))).refusal
    assert refusal.splitlines()[1].startswith(f"  {start}") and refusal.endswith(CONTACT)
    assert not re.search(r"\b(33d|792h)|roll out", refusal)


@pytest.mark.parametrize(("count", "words"), [(1, "1 tenant (t0) already violates"),
                                              (8, "8 tenants (t0, t1, t2 and 5 more) already violate"), (250, "at least ")])
def test_old_violations_of_others_are_one_line(cluster, count, words):
    others = {f"t{number}": GOOD | {"rate_limit_bytes": 9_000_000} for number in range(count)}
    cluster.store(tenants(others | {"quay": GOOD}))
    warning, = cluster.write(tenants(others | {"quay": GOOD | {"rate_limit_bytes": 3_000_000}})).warnings
    assert words in warning and "Unrelated to this change" in warning and "ask" not in warning


def test_no_warning_beside_a_refusal_says_that_the_write_passes(cluster):
    cluster.store(tenants({"mill": GOOD | {"rate_limit_bytes": 20_000_000}, "quay": GOOD}))
    written = cluster.write(tenants(dict.fromkeys(["mill", "quay"], GOOD | {"rate_limit_bytes": 9_000_000})))
    assert not written.is_allowed and "improves the tenant" in str(written.warnings) and "passes" not in str(written.warnings)


def test_a_warning_about_old_violations_keeps_its_code_with_names_of_any_length(cluster):
    draw = random.Random(11)
    for _ in range(20):
        others = {f"t{number}" + "x" * draw.randrange(60): GOOD | {"rate_limit_bytes": 9_000_000} for number in range(draw.randint(1, 12))}
        name = {"metadata": tenants({})["metadata"] | {"name": "n" * draw.randint(1, 80)}}
        cluster.store(tenants(others) | name)
        warning, = (text for text in cluster.write(tenants(others | {"quay": GOOD}) | name).warnings if "Unrelated" in text)
        assert warning.endswith("[tenants/above-maximum]") and len(warning) <= 256


@pytest.mark.parametrize(("scope", "words"), [({"tenants": ["quay", "mill"], "until": "2099-03-04"}, "for 'quay' until 2099-03-04"),
                                              ({"tenants": ["qu*"], "exception": True}, "for 'quay'")])
def test_the_reason_of_an_exception_says_that_it_is_one(certs, tmp_path, scope, words):
    rule = RULE | {"limits": [*RULE["limits"], {"path": "ingestion.rate_limit_bytes", "max": "9MB", "reason": "regatta"} | scope]}
    with GuardedCluster(certs, tmp_path, yaml.safe_dump({"extends": "recommended", "tenants": [rule]})) as cluster:
        refusal = cluster.write(tenants({"quay": GOOD | {"rate_limit_bytes": 9_500_000}})).refusal
    assert f"is an exception {words} (regatta)" in refusal and "mill" not in refusal and refusal.endswith(CONTACT)


def test_a_refused_copy_names_the_removal_annotation_but_not_the_tenant(certs, tmp_path):
    rule = {"name": "overrides", "changes": {"removalAnnotation": "example.com/retired"}}
    stored, copy = tenants({"quay": GOOD, "mill": GOOD}), preflight_copy_of(tenants({"quay": GOOD}))
    with GuardedCluster(certs, tmp_path, yaml.safe_dump({"extends": "recommended", "tenants": [rule]})) as cluster:
        cluster.store(stored)
        written = cluster.write(copy)
        annotation, name = re.search(r"annotation (\S+) on ConfigMap '(.*?)'", written.refusal).groups()
        assert name == stored["metadata"]["name"] and "mill" not in written.refusal + str(written.warnings)
        cluster.store(modified(stored, with_annotations({annotation: "mill"})))
        assert cluster.write(copy).is_allowed


def test_a_dry_run_that_passes_says_whether_the_real_write_is_refused(cluster):
    draw = random.Random(5)

    def runtime():
        return runtime_of(Values(tenants={name: draw.choice([None, 7, 90]) for name in draw.sample(["mill", "quay"], draw.randint(1, 2))}))

    outcomes = set()
    for _ in range(60):
        cluster.stored.clear()
        cluster.store(runtime(), *[config_of(Values(retention=33))] * draw.randrange(2))
        change = draw.choice([runtime(), config_of(Values(retention=draw.choice([20, 40])))])
        tried, written = cluster.write(change, dry_run=True), cluster.write(change)
        assert "dry run" not in str(written.warnings)
        if tried.is_allowed:
            assert ("real write may be refused" in str(tried.warnings)) != written.is_allowed
            outcomes.add(written.is_allowed)
    assert outcomes == {True, False}
