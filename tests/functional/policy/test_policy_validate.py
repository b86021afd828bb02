"""`policy validate` says what a policy will do, and which parts of it cannot work."""

import json
import re

import pytest
from policy_cases import OWNER, PATH, RATE
from single_inputs import output
from support.objects import service, with_annotations
from support.program import ROOT, run
from support.writes import Policy, rate, tenants

LIMIT = "tenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 5MB, %s}]}]"
TEAM = "name: team, selector: {matchLabels: {app.kubernetes.io/name: tempo}}, annotations: {team: a}"
OWN = "name: own, selector: {matchLabels: {app.kubernetes.io/name: tempo}}, key: overrides.yaml, format: overrides"
OWN_CONFIG = "name: own, selector: {matchLabels: {a: b}}, key: tempo.yaml"
FROZEN = {"deleteProtection": True, "changes": {"immutable": ["ingestion"]}, "limits": [{"path": RATE, "max": 5}]}


@pytest.fixture
def validated(policy):
    def validate(rules, *flags):
        done = run("policy", "validate", *flags, policy(f"extends: default\n{rules}\n"))
        assert done.returncode == 0 and b": valid, " in done.stdout, done.stdout
        return done.stdout.decode()

    return validate


@pytest.mark.parametrize(("rules", "idle", "twin"), [
    *(("exempt: {namespaces: ['%s']}", glob, "lab-*") for glob in ("lab.*", "^lab", "Lab", "lab_1", "a|b", "a,b", "lab-")),
    ("exempt: {users: ['%s']}", "system:serviceaccount:ci:.*", "jane.*"),
    ("tenants: [{name: mine, key: a.yaml, format: overrides, selector: {}, names: ['%s']}]", "tracing/limits", "limits.*"),
    ("services: [{name: gateway, ports: ['%s']}]", "http-*", "http"),
    (LIMIT, "tenants: ['team-.*']", "tenants: ['Team_*']"),
    (LIMIT, "except: ['*']", "except: ['a*']"),
    (LIMIT, "tenants: [ab, ac], except: ['a?']", "tenants: ['a*'], except: ['a?']"),
    (LIMIT, "tenants: [a], until: 2099-01-01", "tenants: [a]"),
    ("retention: [{max: 3d, except: ['%s']}]", "*", "a"),
    ("configs: [{name: config, limits: [{path: query_frontend.search.max_duration, max: %s}]}]", "24", "24h"),
    ("suppressions: [{code: %s, tenants: [a], reason: agreed}]", "service/different-value", "tenants/removed"),
    ("suppressions: [{code: %s, path: retention, reason: agreed}]", "overrides/no-rate-limit", "tenants/above-maximum"),
])
def test_what_cannot_work_gets_one_warning_and_its_twin_none(validated, rules, idle, twin):
    assert (validated(rules % idle).count("warning:"), validated(rules % twin).count("warning:")) == (1, 0)


def owners(*filters):
    rules = [{"name": f"r{n}", "selector": {}, "annotations": {"example.com/owner": f"o{n}"}} | one for n, one in enumerate(filters)]
    return f"services: {json.dumps(rules)}"


@pytest.mark.parametrize(("first", "second"), [
    ({"namespaces": ["eu-*"]}, {"namespaces": ["us-*", "lab"]}), ({"names": ["*-querier"]}, {"names": ["*-gateway"]}),
    ({"types": ["LoadBalancer"]}, {"headless": True}), ({"chart": "tempo"}, {"chart": "tempo-distributed"}),
    ({"skipWhenLabel": {"team": "a*"}}, {"selector": {"matchLabels": {"team": "ab"}}})])
def test_only_rules_that_can_meet_are_in_conflict(validated, first, second):
    assert "warning:" not in validated(owners(first, second)) and "warning:" in validated(owners({}, first))


def test_the_output_grows_as_the_policy_does(validated):
    assert validated(owners(*[{}] * 200)).count("warning:") == 199


@pytest.mark.parametrize("rules", [
    "suppressions:", "tenants:", "retention:", "exempt:\n  users:", "tenants:\n- name: overrides\n  limits:"])
def test_a_list_that_was_left_empty_changes_nothing(validated, rules):
    assert validated(rules) == validated("")


def test_an_empty_list_that_may_mean_all_or_none_does_not_load(policy):
    assert run("policy", "validate", policy("extends: default\ntenants:\n- name: overrides\n  namespaces:\n")).returncode == 1


@pytest.mark.parametrize(("rules", "rows"), [
    ("", {("losses: enforce", "all"), ("rollouts/operator: enforce", "all"), ("rollouts/workloads: enforce", "all")}),
    ("mode: audit\nretention: [{max: 9d}]\ntenants: [{name: overrides, mode: enforce, namespaces: [lab]}]",
     {("tenants/overrides: enforce", "lab"), ("retention: enforce", "all"), ("configs/config: audit", "all")}),
    ("retention: [{max: 9d, namespaces: ['eu-*', kube-system]}]\n"
     "namespaceModes: [{namespaces: [eu-1], mode: enforce}, {namespaces: ['*'], mode: audit}]",
     {("losses: enforce", "eu-1"), ("losses: audit", "all others"), ("retention: audit", "other eu-*"), ("retention: off", "kube-system")}),
])
def test_the_table_has_the_mode_that_takes_effect_and_its_namespaces(validated, rules, rows):
    assert rows <= {tuple(re.split(r"  +", line)[1:3]) for line in validated(rules).splitlines()}


def overrides(keys):
    return f"tenants: [{{name: overrides, {keys}}}]"


def limits(*each):
    return overrides("limits: [" + ", ".join(f"{{{PATH}, {one}}}" for one in each) + "]")


# Each has a list in place of LIST, and an item for it.
LISTS = [
    *((f"{section}: [{{{rule}, {key}: LIST}}]", "a") for section, rule in (("services", TEAM), ("tenants", OWN), ("configs", OWN_CONFIG))
      for key in ("namespaces", "names")),
    (f"services: [{{{TEAM}, ports: LIST}}]", "a"),
    (limits("allowed: LIST"), "5"), (limits("max: 5, tenants: LIST"), "a"), (limits("max: 5, namespaces: LIST"), "a"),
    ("configs: [{name: config, limits: [{path: storage.trace.backend, allowed: LIST}]}]", "s3"),
    ("configs: [{name: config, limits: [{path: storage.trace.backend, required: true, namespaces: LIST}]}]", "a"),
    ("retention: [{max: 30d, tenants: LIST}]", "a"), ("retention: [{max: 30d, namespaces: LIST}]", "a"),
    (overrides("tenantIds: {allow: LIST}"), "a"), (overrides("allowedChangers: LIST"), "a"),
    (overrides(f"deleteProtection: true, changes: {{maxChange: [{{{PATH}, percent: 5, tenants: LIST}}]}}"), "a"),
    ("tenants: [{name: declared-tenants, declared: {secretNamespaces: LIST}}]", "a"),
]


@pytest.mark.parametrize(("text", "item"), LISTS)
def test_a_list_that_restricts_nothing_once_it_is_empty_gets_a_warning(text, item, tmp_path):
    assert Policy(tmp_path, text.replace("LIST", f"[{item}]")).warnings() == []
    (warning,) = Policy(tmp_path, text.replace("LIST", "[]")).warnings()
    assert "an empty list" in warning


@pytest.mark.parametrize(("text", "words"), [
    (limits("max: 20MB", "max: 60MB, namespaces: [prod]"), "max 60MB never applies"),
    (limits("min: 5MB", "min: 1MB, tenants: [dev]"), "min 1MB never applies"),
    (f"tenants: [{{name: overrides, limits: [{{{PATH}, max: 20MB}}]}}, {{{OWN}, namespaces: [prod], limits: [{{{PATH}, max: 60MB}}]}}]",
     "never applies"),
    (limits("max: 20MB", "min: 30MB, tenants: [shop]"), "min 30MB is above max 20MB"),
    (limits("max: 20MB", "min: 30MB, tenants: [shop], exception: true"), "replaces no limit"),
    (limits("required: true", "forbidden: true"), "both required and forbidden"),
    (limits("allowed: [1]", "allowed: [2]"), "every value in allowed is refused"),
    (limits("allowed: [9], max: 5"), "every value in allowed is refused"),
    (limits("forbidden: true, max: 5"), "never apply"),
    (limits("max: 5, namespaces: [kube-system]"), "exempt"),
    (limits("max: 020000000"), "octal"),
    (overrides(f"tenantIds: {{allow: ['team-*']}}, limits: [{{{PATH}, max: 5, tenants: [shop]}}]"), "tenantIds refuses"),
    (f"tenants: [{{{OWN}, namespaces: [a], limits: [{{{PATH}, max: 5, namespaces: [b]}}]}}]", "for other namespaces"),
    (overrides("limits: [{path: global.max_bytes_per_trace, max: 0}]"), "no limit"),
    (overrides("limits: [{path: metrics_generator.processors, max: span-metrics}]"), "does not apply to a list"),
    (overrides("limits: [{path: compaction.block_retention, max: 3m}]"), "3 minutes"),
    ("retention: [{max: 6m}]", "write 180d"),
    ("retention: [{max: 7d}, {min: 30d}]", "min 30d is above max 7d"),
    ("retention: [{max: 7d}]\n" + overrides("limits: [{path: compaction.block_retention, min: 30d}]"), "min 30d is above max 7d"),
    (overrides("tenantIds: {reserved: ['admin-*']}"), "not as a glob"),
    (overrides("tenantIds: {pattern: ''}"), "refuses every name"),
    (overrides("tenantIds: {allow: [team-a], deny: ['team-*']}"), "deny refuses every name"),
    (f"tenants: [{{{OWN}, deleteProtection: true, operations: [CREATE, UPDATE]}}]", "deleteProtection does not apply to DELETE"),
    (f"tenants: [{{{OWN}, deleteProtection: true, changes: {{immutable: [ingestion]}}, operations: [CREATE, DELETE]}}]",
     "changes does not apply to UPDATE"),
    (f"tenants: [{{{OWN}, operations: [DELETE]}}]", "checks nothing"),
    (f"services: [{{{TEAM}, ports: ['3200']}}]", "not as its number"),
    (f"services: [{{{TEAM}, ports: [a], withoutPorts: [a]}}]", "checks nothing"),
    (f"services: [{{{TEAM}, types: [LoadBalancer], headless: true}}]", "checks nothing"),
    (f"services: [{{{TEAM}, namespaces: [kube-system]}}]", "checks nothing"),
    ("commonAnnotations: {a: b}\nservices: [{name: gateway, required: true}]", "own annotations"),
    (f"services: [{{{TEAM}, exact: true}}, {{name: b, selector: {{}}, exact: true, annotations: {{team: '{{{{ name }}}}'}}}}]",
     "the first one wins"),
])
def test_what_cannot_apply_gets_one_warning(text, words, tmp_path):
    (warning,) = Policy(tmp_path, text).warnings()
    assert words in warning


@pytest.mark.parametrize("text", [
    limits("max: 20MB", "max: 5MB, tenants: [dev]"), limits("max: 20MB, except: [shop]", "max: 60MB, tenants: [shop]"),
    limits("max: 20MB", "min: 30MB, max: 60MB, tenants: [shop], exception: true"), limits("max: 20MB, mode: audit", "max: 60MB"),
    limits("max: 20MB", "max: 40MB, namespaces: [prod], exception: true", "max: 60MB, tenants: [shop], exception: true"),
    limits("max: 20MB, namespaces: [test]", "min: 30MB, namespaces: [prod]"),
    overrides("limits: [{path: metrics_generator.collection_interval, max: 5m}]"), "retention: [{min: 90m}]",
])
def test_what_works_gets_no_warning(text, tmp_path):
    assert Policy(tmp_path, text).warnings() == []


def test_a_key_of_the_policy_beside_policy_is_named_with_its_line(tmp_path):
    (values := tmp_path / "values.yaml").write_text("mode: enforce\npolicy: {preset: recommended}\nretention: [{max: 30d}]\n")
    said = run("policy", "validate", values).stdout.decode().splitlines()
    assert "values.yaml:3:1" in said[0] and "'retention' is ignored" in said[0] and "warning" not in said[1]


def test_the_defaults_of_the_chart_get_no_warning():
    printed = run("policy", "validate", ROOT / "charts/tempo-admission/values.yaml").stdout
    assert b": valid, " in printed and b"warning" not in printed


RULES = [(f"services: [{{{TEAM}, exact: true}}]", "service/different-value", "a Service with another value",
          service(with_annotations({"team": "b"}))),
         (limits("max: 20MB"), "tenants/above-maximum", "above 20MB", tenants({"shop": 30})),
         (overrides("limits: [{path: global.max_bytes_per_trace, max: 5MB}]"), "tenants/unlimited", "", tenants({"shop": 5})),
         (overrides("tenantIds: {deny: [shop]}"), "tenants/name-denied", "a denied tenant name", tenants({"shop": 5})),
         (overrides("allowedChangers: [joe]"), "tenants/changer-not-allowed", "anyone but joe", tenants({"shop": 5})),
         ("retention: [{max: 7d}]", "tenants/above-maximum", "above 7d", tenants({"shop": rate(5, compaction={"block_retention": "8d"})}))]


@pytest.mark.parametrize(("text", "code", "words", "written"), RULES)
@pytest.mark.parametrize(("weakening", "verb", "is_refused"), [
    ("severity: {CODE: warning}", "warns of", False), ("suppressions: [{code: CODE, reason: a}]", "ignores", False),
    ("suppressions: [{code: CODE, reason: a, namespaces: [other]}]", "refuses", True)])
def test_a_row_names_what_weakens_it_and_says_what_happens(text, code, words, written, weakening, verb, is_refused, tmp_path):
    assert Policy(tmp_path, text).refusals(written) == {code}
    policy = Policy(tmp_path, f"{text}\n{weakening.replace('CODE', code)}")
    (row,) = (line for line in policy.validated() if code in line and words in line)
    assert (f" {verb} " in row, bool(policy.refusals(written))) == (True, is_refused)


def test_a_suppression_that_never_applies_changes_no_row(tmp_path):
    rule = overrides("allowedChangers: [sre]")
    idle = "suppressions: [{code: tenants/changer-not-allowed, tenants: [shop], reason: a}]"
    (row,) = (line for line in Policy(tmp_path, rule).validated() if "anyone but" in line)
    assert row in Policy(tmp_path, f"{rule}\n{idle}").validated()


def test_a_row_says_what_operations_leave_of_it(tmp_path):
    rows = Policy(tmp_path, f"tenants: [{{{OWN}, operations: [CREATE], deleteProtection: true, limits: [{{{PATH}, max: 5}}]}}]").validated()
    assert "tenants/own: enforce all refuses ingestion.rate_limit_bytes above 5, only on CREATE" in rows
    assert "tenants/own: off all ignores the deletion of a ConfigMap with tenants, because operations lacks DELETE" in rows


def test_validate_names_the_annotations_and_the_pattern(tmp_path):
    rows = "\n".join(Policy(tmp_path, OWNER + "\ntenants: [{name: overrides, tenantIds: {pattern: 'team-.*'}}]").validated())
    assert "adds owner" in rows and "does not match team-.*" in rows


def tiers(**large):
    return {"limits": [{"path": RATE, "max": "1MB"}, {"path": RATE, "max": "5MB", "exception": True, "tenants": ["maps", "mail"]},
                       {"path": RATE, "max": "9MB", "exception": True, **large}]}


@pytest.mark.parametrize(("rule", "warning"), [
    (tiers(tenants=["maps", "news"]), "maps can also be in an exception with max 5MB"),
    (tiers(tenants=["news"]), None),
    (tiers(tenants=["maps"], until="2099-01-01"), None),
    (FROZEN, None),
    (FROZEN | {"tenantIds": {"wildcard": "required"}}, "cannot be corrected"),
    ({"deleteProtection": True, "maxTenants": 1, "tenantIds": {"minLength": 4}}, "cannot be corrected"),
])
def test_a_trap_is_reported_when_the_policy_loads(tmp_path, rule, warning):
    warnings = Policy(tmp_path, {"tenants": [{"name": "overrides", **rule}]}).warnings()
    assert [warning in line for line in warnings] == ([True] if warning else [])


def test_an_unknown_key_with_a_boolean_has_its_own_line(tmp_path):
    (tmp_path / "values.yaml").write_text("policy:\n  tenants:\n  - name: overrides\n    protect: yes\n")
    done = run("policy", "validate", "values.yaml", cwd=tmp_path)
    assert b"values.yaml:4:5" in done.stdout + done.stderr


def test_a_quoted_number_in_a_policy_is_named(tmp_path):
    policy = 'apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\ntextLimits: {bytes: "100000"}\n'
    assert "write 100000 without quotes" in output(tmp_path, policy, "policy", "validate")


@pytest.mark.parametrize(("operations", "is_overruled"), [("CREATE", False), ("CREATE, UPDATE", True)])
def test_a_stricter_limit_overrules_only_if_it_checks_the_same_writes(validated, operations, is_overruled):
    stricter = f"{{name: overrides, operations: [{operations}], limits: [{{{PATH}, max: 20MB}}]}}"
    assert ("never applies" in validated(f"tenants: [{stricter}, {{{OWN}, limits: [{{{PATH}, max: 60MB}}]}}]")) == is_overruled


@pytest.mark.parametrize(("line", "words"), [("refuseLoses: false", "did you mean 'refuseLosses'?"), ("tenant: []", "'tenant'"),
                                             ("preset:", "'preset' is not"), ("exempt: []", "'exempt' is not a mapping")])
def test_an_empty_value_that_helm_refuses_is_named_and_still_loads(tmp_path, line, words):
    (tmp_path / "values.yaml").write_text(f"policy:\n  {line}\n")
    done = run("policy", "validate", tmp_path / "values.yaml")
    warning = done.stdout.decode().splitlines()[0]
    assert done.returncode == 0 and "values.yaml:2:3" in warning and words in warning
