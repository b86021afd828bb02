"""A scan says what each of the user's rules and limits reaches, and lists the exceptions."""

import json
import random
import subprocess

import pytest
import yaml
from fake_api_server import FakeApiServer
from stored_objects import codes, report_of
from support.objects import TEMPO, config_map, in_namespace, service, tempo_stack, with_labels, with_metadata, with_spec
from support.program import BINARY, is_sanitized, run
from support.without_chart import CONFIG

RATE = {"path": "ingestion.rate_limit_bytes", "max": "40MB"}
ENTRY = {"ingestion": {"rate_limit_bytes": 7_000_000, "burst_size_bytes": 9_000_000}}


def tenants_in(namespace, *names, entry=ENTRY):
    text = json.dumps({"overrides": dict.fromkeys(names, entry)})
    return config_map({"overrides.yaml": text}, with_metadata(namespace=namespace, uid=namespace))


def limits(*items):
    return {"tenants": [{"name": "overrides", "limits": list(items)}]}


def service_rule(labels=TEMPO, **more):
    return {"services": [{"name": "pager", "selector": {"matchLabels": labels}, "annotations": {"a": "b"}, **more}]}


@pytest.fixture
def api(certs, tmp_path):
    with FakeApiServer(certs, tmp_path) as server:
        server.store(tenants_in("spans-prod", "checkout", "search"), tenants_in("lab", "search"), service(in_namespace("lab")))
        yield server


@pytest.fixture
def under(policy):
    return lambda rules: ("--policy", policy(yaml.safe_dump({"extends": "recommended", **rules})))


@pytest.mark.parametrize("seed", range(12))
def test_a_limit_reaches_the_tenants_that_it_would_refuse(api, under, seed):
    draw = random.Random(seed)
    scopes = {"tenants": ["checkout", "s*", "none"], "except": ["search"], "namespaces": ["lab", "*-prod", "none"]}
    scope = {key: [draw.choice(names)] for key, names in scopes.items() if draw.random() < 0.5}
    report = report_of(api, *under(limits(RATE | {"max": "1MB"} | scope) | {"exempt": {"namespaces": [draw.choice(["lab", "none"])]}}))
    assert [row["tenants"] for row in report["reach"]["rules"]] == [report["summary"]["errors"]]


@pytest.mark.parametrize(("rules", "cause"), [
    (limits(RATE | {"namespaces": ["spans-production"]}), "did you mean 'spans-prod'?"),
    (limits(RATE | {"tenants": ["chekout"]}), "did you mean 'checkout'?"),
    ({"retention": [{"max": "90d", "namespaces": ["labs"]}]}, "did you mean 'lab'?"),
    (service_rule({"app.kubernetes.io/name": "tempo-distributed"}), "did you mean 'tempo'?"),
    (service_rule(ports=["http-metric"]), "did you mean 'http-metrics'?"), (service_rule(types=["NodePort"]), "NodePort"),
    ({"tenants": [{"name": "own", "names": ["tempo"], "key": "overrides.yml", "format": "overrides"}]}, "did you mean 'overrides.yaml'?")])
def test_a_miss_is_named_beside_the_verdict_and_changes_no_answer(api, under, rules, cause):
    usual, missing = report_of(api, *under({})), report_of(api, *under(rules))
    assert not usual["reach"]["rules"] and cause in missing["verdict"]["reasons"].pop()
    assert (missing["verdict"], missing["summary"]) == (usual["verdict"], usual["summary"])


@pytest.mark.parametrize(("holder", "count"), [
    (tenants_in("tempo"), "configMaps"), (config_map({"tempo.yaml": CONFIG}), "defaults"), (tempo_stack(), "defaults"),
    (tempo_stack(with_spec(limits={"perTenant": {"shop": {"ingestion": {"ingestionRateLimitBytes": 5000}}}})), "tenants")])
def test_defaults_an_empty_file_and_the_operators_resource_are_reached(api, under, holder, count):
    api.store(holder)
    row, = report_of(api, *under(limits(RATE | {"namespaces": ["tempo"]})))["reach"]["rules"]
    assert (row[count], row["whyNothing"]) == (1, None)


def reach_of_cap(api, under, tenant, text):
    api.store(config_map({"overrides.yaml": text}, with_metadata(namespace="lab", uid="lab")))
    report = report_of(api, *under(limits(RATE | {"max": "1MB", "tenants": [tenant]})))
    return report["reach"]["rules"][0], "tenants/above-maximum" in codes(report)


@pytest.mark.parametrize(("written", "limited", "is_reached"), [("0017", "15", True), ("0017", "0017", False), ("'0017'", "0017", True)])
def test_a_limit_reaches_a_tenant_by_the_name_that_tempo_reads(api, under, written, limited, is_reached):
    row, is_violated = reach_of_cap(api, under, limited, f"overrides:\n  {written}: {json.dumps(ENTRY)}\n")
    assert (row["tenants"], is_violated) == (is_reached, is_reached)


def test_an_unreadable_file_is_blamed_instead_of_the_limit(api, under):
    row, _ = reach_of_cap(api, under, "wiki", "overrides:\n  wiki:\n    ingestion: {}\n   global: {}\n")
    assert "lab/" in row["whyNothing"] and "unreadable" in row["whyNothing"] and "only for" not in row["whyNothing"]


@pytest.mark.parametrize(("tenant", "is_misspelt"), [("chekout", True), ("checkout", False), ("archive", False)])
def test_a_retention_for_a_misspelt_tenant_is_named_although_it_limits_the_defaults(api, under, tenant, is_misspelt):
    api.store(config_map({"tempo.yaml": CONFIG}))
    report = report_of(api, *under({"retention": [{"max": "90d", "tenants": [tenant]}]}))
    assert report["reach"]["rules"][0]["defaults"] == 1
    assert ("did you mean 'checkout'?" in report["verdict"]["reasons"][-1]) == is_misspelt


EXCEPTIONS = limits(RATE, RATE | {"max": "80MB", "tenants": ["checkout"], "until": "2999-01-02", "reason": "sale<b>"}) | {
    "exempt": {"users": [{"group": "firefighters"}], "namespaces": ["playground"]},
    "suppressions": [{"code": "overrides/no-rate-limit", "tenants": ["retired"], "reason": "sunset"},
                     {"code": "overrides/no-rate-limit", "tenants": ["absent"], "reason": "unused"}]}


@pytest.mark.parametrize("report_format", ["text", "markdown", "html"])
def test_a_report_has_the_counts_and_the_exceptions_of_its_part(api, under, report_format):
    def printed(*flags):
        return api.scan(*under(EXCEPTIONS | service_rule()), "--format", report_format, *flags).stdout.decode().replace("\\", "")

    api.store(tenants_in("old", "retired", entry={}))
    whole, part = printed(), printed("-n", "lab")
    for words in ("playground", "sunset", "sale", "2999-01-02", "4 tenants in 3 ConfigMaps"):
        assert words in whole and words not in part
    assert "firefighters" in part and "in the scanned namespaces" in part and "unused" not in whole
    assert ("<details><summary>6 exceptions" in whole) == (report_format != "text")
    assert report_format != "html" or "<b>" not in whole


def test_policy_validate_names_exempt_users_and_check_does_not(under):
    flags = under(EXCEPTIONS)
    assert b"Exempt users: group firefighters" in run("policy", "validate", flags[1]).stdout
    assert b"firefighters" not in run("check", *flags, "--format", "html", "-", stdin=json.dumps(service())).stdout


def test_check_names_the_rules_that_miss_a_single_service(under):
    def printed(*services):
        flags = under(service_rule({"app.kubernetes.io/component": "Querier"}))
        return run("check", *flags, "-", stdin=yaml.safe_dump_all(services)).stdout

    assert b"rule 'pager' needs the label app.kubernetes.io/component: Querier; did you mean 'querier'?" in printed(service())
    assert b"rule 'pager'" not in printed(service(with_labels({"app.kubernetes.io/component": "Querier"})))
    assert b"rule 'pager'" not in printed(service(), service(in_namespace("lab")))


@pytest.mark.skipif(is_sanitized(), reason="a sanitizer keeps what was freed")
def test_limits_that_miss_their_tenants_add_little_memory_and_still_find_similar_names(api, under):
    api.store(*(tenants_in(f"zone-{zone}", *(f"zone-{zone}-group-{n}" for n in range(200))) for zone in range(20)))

    def scan(*more):
        command = ["time", "--format=%M", BINARY, "scan", *api.flags, *under(limits(RATE, *more))]
        done = subprocess.run(command, capture_output=True, text=True, check=True)
        return done.stdout, int(done.stderr)

    _, plain_kib = scan()
    report, kib = scan(*(RATE | {"tenants": [f"zone-{n % 20}-gruop-{n}"]} for n in range(60)))
    assert "'zone-0-group-0'?" in report and kib < 1.2 * plain_kib
