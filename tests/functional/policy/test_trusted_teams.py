"""A team writes its own tenant, sets only listed fields, and is told what to do when it is refused."""

import json

import pytest
import yaml
from guarded_cluster import GuardedCluster
from reviews import review
from support.objects import config_map, in_namespace, with_labels
from support.program import check_json, run
from support.writes import Policy, rate, tenants

RATE, BURST = "ingestion.rate_limit_bytes", "ingestion.burst_size_bytes"
OWN = {"allow": ["{{ namespace }}"]}
FOREIGN, UNLISTED = {"tenants/name-not-allowed"}, {"tenants/forbidden-field"}
IN_MAPS = in_namespace("maps")
KEPT = rate(1, compaction={"block_retention": "90d"})


def with_rule(folder, more=None, **keys):
    return Policy(folder, {"tenants": [{"name": "overrides", **keys}], **(more or {})})


@pytest.mark.parametrize(("names", "tenant", "refusals"), [
    (OWN, "maps", set()), (OWN, "mail", FOREIGN), (OWN, "maps-eu", FOREIGN), (OWN, "*", {"tenants/wildcard-forbidden"}),
    (OWN | {"wildcard": "allowed"}, "*", set()),
    ({"allow": ["{{ namespace }}_*"]}, "maps_eu", set()), ({"allow": ["{{ namespace }}_*"]}, "mail_eu", FOREIGN),
])
def test_a_namespace_keeps_to_its_tenants(tmp_path, names, tenant, refusals):
    assert with_rule(tmp_path, tenantIds=names).refusals(tenants({tenant: 1}, IN_MAPS)) == refusals


@pytest.mark.parametrize(("names", "warns"), [
    (OWN, False), ({"allow": ["{{ namespace }}", "{{ namespace }}_*"]}, False), ({"allow": ["team-{{ namespace }}"]}, False),
    ({"allow": ["{{ namespace }}-*"]}, True), ({"allow": ["*{{ namespace }}"]}, True),
    ({"allow": ["{{ namespace }}", "{{ namespace }}-dev"]}, True), ({"pattern": "{{ namespace }}"}, True),
])
def test_a_form_that_does_not_keep_teams_apart_gets_a_warning(tmp_path, names, warns):
    assert len(with_rule(tmp_path, tenantIds=names).warnings()) == warns


@pytest.mark.parametrize(("names", "kept", "passes"), [(OWN, KEPT, True), (OWN, 1, False), ({"allow": ["maps"]}, KEPT, False)])
def test_only_under_such_a_rule_a_foreign_entry_goes_without_a_confirmation(certs, tmp_path, names, kept, passes):
    rules = yaml.safe_dump({"extends": "recommended", "tenants": [{"name": "overrides", "tenantIds": names}]})
    with GuardedCluster(certs, tmp_path, rules) as cluster:
        cluster.store(tenants({"maps": KEPT, "mail": KEPT}, IN_MAPS))
        written = cluster.write(tenants({"maps": kept}, IN_MAPS))
    assert written.is_allowed if passes else "change/not-known" in written.refusal


def test_a_file_without_a_namespace_is_not_refused_for_a_guess(tmp_path):
    arguments = ["check", "-", "--policy", with_rule(tmp_path, tenantIds=OWN).file]
    text = json.dumps(tenants({"maps": 1}, in_namespace(None)))
    done = run(*arguments, stdin=text)
    assert done.returncode == 0 and b"--namespace" in done.stdout
    assert [run(*arguments, "-n", name, stdin=text).returncode for name in ("maps", "mail")] == [0, 1]


@pytest.mark.parametrize(("entry", "version", "refusals"), [
    (rate(1, read={"max_search_duration": "1h"}), "2.10.8", set()),
    (rate(1, compaction={"block_retention": None}), "2.10.8", set()),
    (rate(1, metrics_generator={"max_active_series": 0}), "2.10.8", UNLISTED),
    ({"ingestion_rate_limit_bytes": 9, "ingestion_burst_size_bytes": 9}, "2.10.8", set()),
    ({"ingestion_rate_limit_bytes": 9, "ingestion_burst_size_bytes": 9, "max_bytes_per_trace": 9}, "2.10.8", UNLISTED),
    (rate(1, sampling={"share": 1}), "3.9.0", UNLISTED),
])
def test_only_listed_fields_may_be_set(tmp_path, entry, version, refusals):
    written = tenants({"maps": entry}, with_labels({"app.kubernetes.io/version": version}))
    assert with_rule(tmp_path, allowedFields=[RATE, BURST, "read"]).refusals(written) == refusals


def test_the_ratchet_and_a_suppression_treat_the_list_as_a_limit(tmp_path):
    assert not with_rule(tmp_path, allowedFields=[RATE, BURST]).refusals(*(tenants({"maps": KEPT, "mail": one}) for one in (1, 2)))
    suppressed = {"suppressions": [{"code": "tenants/forbidden-field", "tenants": ["maps"], "reason": "agreed"}]}
    policy = with_rule(tmp_path, suppressed, allowedFields=[RATE, BURST])
    assert [policy.refusals(tenants({name: KEPT})) for name in ("maps", "mail")] == [set(), UNLISTED]


def test_a_refusal_names_the_policy_and_its_reason_once(tmp_path):
    limits = [{"path": RATE, "max": "8MB", "namespaces": ["maps"]},
              {"path": RATE, "max": "20MB", "tenants": ["mail"], "until": "2020-01-31"}]
    policy = with_rule(tmp_path, reason="ask at the north desk", limits=limits)
    done = run("review", "--phase=validate", "--policy", policy.file, "-", stdin=review(tenants({"mail": 9, "maps": 12}, IN_MAPS)))
    refusal = json.loads(done.stdout)["response"]["status"]["message"]
    assert [refusal.count(words) for words in ("north desk", "cluster's policy", "is 12MB", "ended on 2020-01-31")] == [1] * 4
    assert "in this namespace" in refusal and len(refusal.splitlines()) == 4


def both_files(entries, defaults=None, version="2.10.8"):
    config = {"multitenancy_enabled": True, "storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}},
              "overrides": {"per_tenant_override_config": "/conf/overrides.yaml", "defaults": defaults or {}}}
    head = config_map({}, with_labels({"app.kubernetes.io/version": version}))
    del head["data"]
    files = {"tempo.yaml": config, "overrides.yaml": {"overrides": entries}}
    return yaml.safe_dump(head) + "data:\n" + "".join(
        f"  {key}: |\n" + "".join(f"    {line}\n" for line in yaml.safe_dump(tree).splitlines()) for key, tree in files.items())


def test_tempos_own_defaults_go_only_into_an_entry_that_refuses_every_span_by_omission(tmp_path):
    entries = {"bare": {"compaction": {"block_retention": "48h"}}, "working": rate(1), "blocked": {"ingestion": {"rate_limit_bytes": 0}}}
    (file := tmp_path / "tempo.yaml").write_text(both_files(entries))
    run("check", "--fix", "--keep-defaults", file)
    entries["bare"] |= {"ingestion": {"rate_limit_bytes": 15_000_000, "burst_size_bytes": 20_000_000, "max_traces_per_user": 10_000},
                        "global": {"max_bytes_per_trace": 5_000_000}}
    assert yaml.safe_load(yaml.safe_load(file.read_text())["data"]["overrides.yaml"])["overrides"] == entries


def test_a_default_that_is_not_known_is_not_guessed(tmp_path):
    text = both_files({"bare": {"compaction": {"block_retention": "48h"}}}, version="3.9.0")
    (file := tmp_path / "tempo.yaml").write_text(text)
    done = run("check", "--fix", "--keep-defaults", file)
    assert file.read_text() == text and b"not known" in done.stdout + done.stderr


@pytest.mark.parametrize(("limit", "entries", "defaults", "warns"), [
    ({}, ["maps", "mail"], None, True), ({}, ["maps"], rate(9), True),
    ({}, ["maps"], rate(8), False), ({}, ["*"], None, False), ({"tenants": ["maps"]}, ["maps"], None, False),
])
def test_tenants_without_an_entry_are_compared_with_a_general_limit(tmp_path, limit, entries, defaults, warns):
    policy = with_rule(tmp_path, limits=[{"path": RATE, "max": "8MB", **limit}])
    code, report = check_json("-", "--policy", policy.file, stdin=both_files({name: rate(1) for name in entries}, defaults))
    hints = [one["hint"] for one in report["results"][0]["findings"] if one["code"] == "configmap/defaults-above-limit"]
    assert code == 0 and hints == [f"set 'overrides.defaults.{RATE}' to 8000000"] * warns
