"""A part of a policy that cannot do what it seems to say is reported, and the summary follows the verdicts."""

import pytest
from support.objects import service, with_annotations
from support.program import ROOT, run
from support.writes import Policy, rate, tenants

RATE = "path: ingestion.rate_limit_bytes"
TEAM = "name: team, selector: {matchLabels: {app.kubernetes.io/name: tempo}}, annotations: {team: a}"
OWN = "name: own, selector: {matchLabels: {app.kubernetes.io/name: tempo}}, key: overrides.yaml, format: overrides"
OWN_CONFIG = "name: own, selector: {matchLabels: {a: b}}, key: tempo.yaml"


def overrides(keys):
    return f"tenants: [{{name: overrides, {keys}}}]"


def limits(*each):
    return overrides("limits: [" + ", ".join(f"{{{RATE}, {one}}}" for one in each) + "]")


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
    (overrides(f"deleteProtection: true, changes: {{maxChange: [{{{RATE}, percent: 5, tenants: LIST}}]}}"), "a"),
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
    (f"tenants: [{{name: overrides, limits: [{{{RATE}, max: 20MB}}]}}, {{{OWN}, namespaces: [prod], limits: [{{{RATE}, max: 60MB}}]}}]",
     "never applies"),
    (limits("max: 20MB", "min: 30MB, tenants: [shop]"), "min 30MB is above max 20MB"),
    (limits("max: 20MB", "min: 30MB, tenants: [shop], exception: true"), "replaces no limit"),
    (limits("required: true", "forbidden: true"), "both required and forbidden"),
    (limits("allowed: [1]", "allowed: [2]"), "every value in allowed is refused"),
    (limits("allowed: [9], max: 5"), "every value in allowed is refused"),
    (limits("forbidden: true, max: 5"), "never apply"),
    (limits("max: 5, namespaces: [kube-system]"), "exempt"),
    (limits("max: 020000000"), "octal"),
    (overrides(f"tenantIds: {{allow: ['team-*']}}, limits: [{{{RATE}, max: 5, tenants: [shop]}}]"), "tenantIds refuses"),
    (f"tenants: [{{{OWN}, namespaces: [a], limits: [{{{RATE}, max: 5, namespaces: [b]}}]}}]", "for other namespaces"),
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
    assert b"warning" not in run("policy", "validate", ROOT / "charts/tempo-admission/values.yaml").stdout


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
    rows = Policy(tmp_path, f"tenants: [{{{OWN}, operations: [CREATE], deleteProtection: true, limits: [{{{RATE}, max: 5}}]}}]").validated()
    assert "tenants/own: enforce all refuses ingestion.rate_limit_bytes above 5, only on CREATE" in rows
    assert "tenants/own: off all ignores the deletion of a ConfigMap with tenants, because operations lacks DELETE" in rows
