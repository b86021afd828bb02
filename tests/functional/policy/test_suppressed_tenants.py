"""For every code that can concern a tenant, a suppression for one tenant leaves the finding of the other."""

import re
from dataclasses import dataclass, field

import pytest
import yaml
from changed_installations import LIMITS, Tempo, config_map_of, kept, report_of
from repositories import config_map, container, deployment, text, write
from reviews import overrides, review
from support.program import ROOT, run
from teams import FLAWS, releases, stack_with_limits_by_name

TEAMS = ("team-a", "team-b")
CATALOG = (ROOT / "include/tempo_admission/catalog/findings.inc").read_text()
SUPPRESSIBLE = re.findall(r'"((?:env|overrides|declared|values|configmap|tenants|change)/[\w-]+)",\s*(?:warning|error)', CATALOG)
# These are about a whole file, about its writer, or about all tenants at once. Only one valid name is reserved.
OF_NO_TENANT = {
    "configmap": "bad-copy bad-record defaults-above-limit leaves-rule not-base64 not-read other-key overrides-not-read "
                 "plaintext-credential unpacks-too-large",
    "declared": "more-documents reserved-name unknown-backend unknown-policy unknown-tenant wildcard-realm",
    "env": "open-reference yaml-syntax",
    "overrides": "apply-limit configmap-limit legacy-deprecated second-document",
    "tenants": "changer-not-allowed delete-protected more-findings not-compared too-many wildcard-forbidden wildcard-required",
    "values": "ignored-key one-string second-document",
}


@dataclass
class Case:
    """A file in which each of two tenants has the finding."""

    file: str
    rule: dict = field(default_factory=dict)
    tenants: tuple = TEAMS
    tempo: dict = field(default_factory=dict)
    flags: tuple = ()


def from_the_manual(code):
    """The bad example, with a copy of its tenant."""
    page = (ROOT / f"docs/findings/{code.split('/')[0]}.md").read_text()
    options, example = re.search(rf"### {code}\n.*?\nBad(.*?)```yaml\n(.*?)```", page, re.DOTALL).groups()
    parts = example.split("---\n")
    rule = yaml.safe_load(parts.pop(0)) if example.startswith("# the rule") else {}
    version = re.search(r"version=(\S+)", options)
    files = [part + part.split("overrides:\n", 1)[1].replace(*TEAMS) for part in parts]
    *stored, new = [overrides(file, version=version[1] if version else "3.0.3") for file in files]
    tempo = {"expandEnv": "expand-env" in options, "forwarders": ["otlp", "kafka"]}
    return Case(review(new, "UPDATE", *stored) if stored else review(new), rule, tempo=tempo)


def blocks(limits=LIMITS, names=TEAMS):
    return "overrides:\n" + "".join(f"  {name}: {limits}\n" for name in names)


def named(*names, **rules):
    return Case(review(overrides(blocks(names=map(repr, names)))), {"tenantIds": rules} if rules else {}, names)


def beside(config, limits=LIMITS):
    one = overrides(blocks(limits))
    one["data"]["tempo.yaml"] = text({"multitenancy_enabled": True} | config)
    return Case(review(one))


def declared(tenant=(), access=(), token=(), realm=(), names=TEAMS, backend="admin-api", **rule):
    lists = {"tenants": [], "access_policies": [], "tokens": []}
    for number, name in enumerate(names):
        lists["tenants"].append({"name": name} | dict(tenant))
        realms = [{"tenant": name} | dict(realm)]
        lists["access_policies"].append({"name": f"read-{number}", "realms": realms, "scopes": ["traces:read"]} | dict(access))
        whole = {"name": f"read-{number}", "access_policy": f"read-{number}", "expiration": "2031-01-01T00:00:00Z"} | dict(token)
        lists["tokens"].append({key: value for key, value in whole.items() if value is not None})
    one = config_map({"tenants.yaml": repr(lists)}, namespace="tempo")
    one["metadata"] |= {"labels": {"tempo-admission.io/tenants": "true"}, "annotations": {"tempo-admission.io/backend": backend}}
    return Case(review(one), {"name": "declared-tenants"} | rule, tuple(dict.fromkeys(names)))


def in_values(limits, names=TEAMS, tenants=TEAMS):
    return Case("per_tenant_" + blocks(limits, names), tenants=tenants, flags=("--chart", "tempo-distributed@2.26.2", "--values"))


def shortened(*retentions):
    def both(*values):
        return config_map_of(Tempo(tenants={team: kept(value) for team, value in zip(TEAMS, values, strict=True)}))

    return Case(review(both(*retentions), "UPDATE", both("900h", "900h")), tempo={"expandEnv": True})


def of_release(name):
    one = overrides(blocks(), name)
    one["metadata"]["labels"] |= {"app.kubernetes.io/instance": "traces"}
    return one


def for_a_newer_image():
    one = overrides(blocks(LIMITS | {"metrics_generator": {"max_active_entities": 10}}), "traces", "2.9.0")
    return Case(text(one, deployment(container("grafana/tempo:2.10.8"), namespace="tempo")))


REMOVAL = {"changes": {"removalAnnotation": "example.com/remove"}}
OWN_CASES = {
    "overrides/tenant-named-defaults": Case(review(overrides(blocks({"max_traces_per_user": 1}, ["default", "defaults"]), version="2.10")),
                                            tenants=("default", "defaults")),
    "overrides/tenant-named-field": Case(review(overrides(blocks({}, ["read", "global"]))), tenants=("read", "global")),
    "overrides/foreign-org-id": beside({}, LIMITS | {"metrics_generator": {"remote_write_headers": {"X-Scope-OrgID": "other"}}}),
    "overrides/glob-tenant": named("a-*", "b-*"),
    "overrides/rewritten-tenant": Case(review(overrides(blocks(names=["010", "011"]))), tenants=("8", "9")),
    "overrides/tenant-id": named("a a", "b b"),
    "overrides/reserved-tenant-id": named("work.json", "tempo_cluster_seed.json"),
    "tenants/name-charset": named("A", "B", charset="dns-label"),
    "tenants/name-length": named(*TEAMS, maxLength=3),
    "tenants/name-length, declared": declared(tenantIds={"maxLength": 3}),
    "tenants/name-pattern": named(*TEAMS, pattern="unit-.*"),
    "tenants/name-reserved": named(*TEAMS, reserved=list(TEAMS)),
    "tenants/name-not-allowed": named(*TEAMS, allow=["unit-*"]),
    "tenants/name-denied": named(*TEAMS, deny=["team-*"]),
    "tenants/removed": Case(review(overrides(blocks(names=["c"])), "UPDATE", overrides(blocks(names=[*TEAMS, "c"]))), REMOVAL),
    "tenants/removed, beyond the cap": Case(
        review(overrides(blocks(names=["c"])), "UPDATE", overrides(blocks(names=[*(f"a{number}" for number in range(150)), "b", "c"]))),
        REMOVAL, ("a*", "b")),
    "configmap/single-tenant": beside({"multitenancy_enabled": False}),
    "configmap/cap-lifted": Case(review(overrides(blocks({"ingestion": {"rate_limit_bytes": 5000, "burst_size_bytes": 5000}})),
                                        "UPDATE", overrides("overrides: {}"))),
    "configmap/missing-forwarder": beside({}, LIMITS | {"forwarders": ["archive"]}),
    "configmap/defaults-lost": beside({"overrides": {"defaults": {"compaction": kept("90h")}}}),
    "declared/wrong-type": declared(tenant={"display_name": ["a"]}),
    "declared/unknown-field": declared(token={"colour": "red"}),
    "declared/missing-field": declared(token={"name": None}),
    "declared/unrendered-template": declared(tenant={"cluster": "{{ .Values.cluster }}"}),
    "declared/bad-name": declared(names=("Team-a", "Team-b")),
    "declared/shell-metacharacter": declared(names=("aa;a", "bb;b")),
    "declared/long-name": declared(names=("a" * 60, "b" * 60)),
    "declared/duplicate-name": declared(names=TEAMS * 2),
    "declared/bad-status": declared(access={"status": "off"}),
    "declared/bad-label-policy": declared(realm={"label_policies": [{"selector": "a b"}]}),
    "declared/unknown-scope": declared(access={"scopes": ["logs:read"]}),
    "declared/admin-scope": declared(access={"scopes": ["admin"]}),
    "declared/duplicate-scope": declared(access={"scopes": ["traces:read"] * 2}),
    "declared/unenforceable": declared(realm={"label_policies": [{"selector": '{a="b"}'}]}, backend="gateway"),
    "declared/missing-expiration": declared(token={"expiration": None}),
    "declared/bad-timestamp": declared(token={"expiration": "soon"}),
    "declared/expired": declared(token={"expiration": "2020-01-01T00:00:00Z"}),
    "declared/expires-soon": declared(token={"expiration": "2030-01-03T00:00:00Z"}),
    "declared/expiration-too-far": declared(declared={"maxLifetimeDays": 30}),
    "declared/secret-namespace": declared(tenant={"secretNamespace": "No"}),
    "declared/system-namespace": declared(tenant={"secretNamespace": "kube-system"}),
    "declared/secret-in-clear": declared(token={"password": "correct-horse"}),
    "values/changed-key": in_values(LIMITS, ["on", "off"], ("true", "false")),
    "values/changed-value": in_values("{forwarders: [yes]}"),
    "values/lost-value": in_values(LIMITS, TEAMS * 2),
    "values/not-rendered": in_values('{forwarders: ["\\x7F"]}'),
    "change/loses-traces": shortened("24h", "48h"),
    "change/not-known": shortened("${A}", "${B}"),
    "manifest/tenant-twice": Case(text(of_release("one"), of_release("two"))),
    "manifest/webhook-refuses": for_a_newer_image(),
    "manifest/tenant-name": Case(text(stack_with_limits_by_name())),
    **{code: Case(text(*releases(FLAWS[code]))) for code in ("manifest/team-without-rate", "manifest/no-retry-hint")},
}
OF_A_TENANT = [code for code in SUPPRESSIBLE if code.split("/")[1] not in OF_NO_TENANT.get(code.split("/")[0], "").split()]


@pytest.mark.parametrize("name", sorted({*OF_A_TENANT, *OWN_CASES}))
def test_a_suppression_holds_for_its_tenant_alone(tmp_path, policy, name):
    code = name.split(",")[0]
    case = OWN_CASES.get(name) or from_the_manual(code)
    write(tmp_path, {"input.yaml": case.file})

    def left_despite(*tenants):
        suppressions = [{"code": code, "tenants": list(tenants), "reason": "agreed"}]
        rules = {"extends": "default", "tempo": case.tempo, "tenants": [{"name": "overrides"} | case.rule], "suppressions": suppressions}
        flags = ["--policy", policy(text(rules)), "--now", "2030-01-01", "--format", "json", *case.flags]
        done = run("check", *flags, "input.yaml", cwd=tmp_path)
        assert b"never applies" not in done.stderr
        report = report_of(done)
        return {repr(found) for result in report["results"] for found in result["findings"] if found["code"] == code}

    of_second, of_first = map(left_despite, case.tenants)
    assert of_first and of_second and not of_first & of_second
    assert left_despite(*case.tenants) == set()


@pytest.mark.parametrize(("rules", "codes"), [
    ({}, {"overrides/tenant-named-defaults"}),
    ({"suppressions": [{"code": "overrides/tenant-named-defaults", "tenants": ["defaults"], "reason": "a team has this name"}]},
     {"overrides/no-rate-limit", "configmap/single-tenant"}),
    ({"severity": {"overrides/no-rate-limit": "error"}}, {"overrides/tenant-named-defaults", "overrides/no-rate-limit"}),
])
def test_the_name_defaults_stands_for_other_warnings_only_while_it_is_reported(tmp_path, policy, rules, codes):
    one = overrides(blocks({"global": {"max_bytes_per_trace": 1000000}}, ["defaults"]))
    one["data"]["tempo.yaml"] = text({"multitenancy_enabled": False})
    write(tmp_path, {"input.yaml": review(one)})
    report = report_of(run("check", "--policy", policy(text({"extends": "default"} | rules)), "--format=json", "input.yaml", cwd=tmp_path))
    found = {finding["code"] for result in report["results"] for finding in result["findings"]}
    assert found & {"overrides/tenant-named-defaults", "overrides/no-rate-limit", "configmap/single-tenant"} == codes


def test_a_tenant_that_is_an_alias_of_defaults_keeps_its_warning(tmp_path):
    file = "overrides:\n  defaults: &common\n    ingestion: {max_traces_per_user: 5}\n  shop: *common\n"
    write(tmp_path, {"input.yaml": review(overrides(file))})
    report = report_of(run("check", "--format=json", "input.yaml", cwd=tmp_path))
    findings = [finding for result in report["results"] for finding in result["findings"]]
    (warning,) = [one for one in findings if one["code"] == "overrides/no-rate-limit"]
    assert warning["path"] == "shop"
    assert "without a rate limit" in warning["message"]
