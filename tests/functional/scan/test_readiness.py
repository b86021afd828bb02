"""The table at the end of a scan: may the webhook enforce in this namespace?"""

import json

import pytest
from fake_api_server import FakeApiServer, status
from rollouts import resource
from stored_objects import GOOD, MISSPELT, codes, manifest, overrides, querier, report_of, workload

MODES = "extends: recommended\nnamespaceModes: [{namespaces: [good], mode: enforce}, {namespaces: ['*'], mode: audit}]\n"


def within(namespace, one, **metadata):
    return one | {"metadata": one["metadata"] | {"namespace": namespace, "uid": namespace + one["kind"]} | metadata}


@pytest.fixture
def api(certs, tmp_path):
    with FakeApiServer(certs, tmp_path) as server:
        server.store(within("good", overrides(GOOD)), within("good", querier()), within("bad", overrides(MISSPELT)),
                     within("bad", querier()), within("loose", overrides(GOOD, "tempo-limits"), labels={}))
        yield server


@pytest.mark.parametrize(("flags", "mode"), [([], "enforce"), (["--webhook-mode=warn"], "warn"), (["--mode=audit"], "audit")])
def test_a_row_says_what_enforcing_would_do_whatever_the_mode_is_now(api, policy, flags, mode):
    assert [tuple(row.values())[:9] for row in report_of(api, "--policy", policy(MODES), *flags)["namespaces"]] == [
        ("bad", "audit", 1, ["ConfigMap/runtime"], ["Service/querier"], [], False, [], []),
        ("good", mode, 0, [], ["Service/querier"], [], True, [], []),
        ("loose", "audit", 0, [], [], ["ConfigMap/tempo-limits"], False, [], [])]


def test_the_text_ends_with_the_table_and_the_verdict(api):
    *_, table, verdict = api.scan().stdout.decode().split("\n\n")
    assert verdict.startswith("May I enforce? No.\n")
    last = table.splitlines()[-1]
    assert " ".join(last.split()) == "loose enforce 0 none none ConfigMap/tempo-limits not ready: an object is not guarded"


def test_nothing_is_ready_after_an_incomplete_scan(api):
    api.faults["services"] = [status(500)]
    assert [row["ready"] for row in json.loads(api.scan("--format=json").stdout)["namespaces"]] == [False] * 3


@pytest.mark.parametrize("kind", ["TempoStack", "TempoMonolithic"])
def test_a_resource_of_the_operator_is_checked_or_said_to_be_missing(api, kind):
    api.store(resource(kind, "good", extraConfig={"tempo": {"servr": {}}}))
    assert "config/unknown-field" in codes(report_of(api, "-n", "good"))
    api.faults = {f"{kind.lower()}s": [status(403)], "v1alpha1": [status(403)]}
    done = api.scan("-n", "good", "--format=json")
    assert (done.returncode, json.loads(done.stdout)["notListed"]) == (0, [kind]) and f"no {kind} was checked" in done.stderr.decode()


def row_of(api, namespace, *flags):
    return next((row for row in report_of(api, *flags)["namespaces"] if row["namespace"] == namespace), None)


@pytest.mark.parametrize("rules", ["exempt: {namespaces: [bad]}", "namespaceModes: [{namespaces: [bad], mode: 'off'}]"])
def test_an_exempt_namespace_says_so_and_holds_nothing_back(api, policy, rules):
    flags = ("--policy", policy(f"extends: recommended\n{rules}\n"), "-n", "bad", "-n", "good")
    text = api.scan(*flags).stdout.decode()
    assert " exempt\n" in text and "Every scanned namespace is ready or exempt." in text and row_of(api, "bad", *flags)["exempt"]


@pytest.mark.parametrize(("key", "text", "holds_back"), [
    ("overrides.yaml", "overrides: {}", False), ("tempo.yaml", "groups: [{name: tempo, rules: []}]", False),
    ("tempo.yaml", "providers: [{name: tempo}]", False), ("overrides.yaml", GOOD, True)])
def test_a_file_that_no_tempo_mounts_counts_only_if_it_is_evidently_one_of_tempo(api, policy, key, text, holds_back):
    api.store(within("good", manifest("ConfigMap", "other", {}, data={key: text}), uid="other"))
    assert row_of(api, "good")["ready"] != holds_back
    suppressing = policy("extends: default\nsuppressions: [{code: scan/unguarded, namespaces: [good], reason: a backup}]\n")
    assert row_of(api, "good", "--policy", suppressing)["ready"] and not row_of(api, "loose", "--policy", suppressing)["ready"]


@pytest.mark.parametrize(("rule", "is_ready"), [("secrets: true", True), ("secrets: false", False), ("secrets: true, names: [x]", False)])
def test_a_secret_holds_nothing_back_if_a_rule_guards_it(api, policy, rule, is_ready):
    api.store(workload({"secret": {"secretName": "settings"}}))
    assert row_of(api, "tempo", "--policy", policy(f"extends: recommended\nconfigs: [{{name: config, {rule}}}]\n"))["ready"] == is_ready
