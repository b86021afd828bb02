"""One limit holds for the retention that takes effect, wherever it comes from and by every way in."""

import json
from dataclasses import replace

import pytest
import yaml
from changed_installations import Tempo, config_map_of, helm_release, kept, manifests, report_of, update
from fake_api_server import FakeApiServer
from policy_cases import with_config
from repositories import text, write
from reviews import review
from support.program import run
from support.writes import Policy, rate, tenants

ABOVE, BELOW, UNLIMITED = "tenants/above-maximum", "tenants/below-minimum", "tenants/unlimited"
RANGE = "extends: default\nretention: [{min: 20d, max: 40d}]\n"
GOOD, LONG, SHORT = "600h", "1500h", "100h"
OFF = {"compaction_disabled": True}

CASES = {
    "the process": (Tempo(LONG), {ABOVE}),
    "a good process": (Tempo(GOOD), set()),
    "a default of Tempo or the chart": (Tempo(None), {BELOW}),
    "the defaults": (Tempo(GOOD, defaults=kept(LONG)), {ABOVE}),
    "the defaults hide the process": (Tempo(LONG, defaults=kept(GOOD)), set()),
    "a block inherits the process, not the defaults": (Tempo(LONG, {"maps": {}}, kept(GOOD)), {ABOVE}),
    "0s inherits": (Tempo(SHORT, {"maps": kept("0s")}, kept(GOOD)), {BELOW}),
    "a block": (Tempo(GOOD, {"maps": kept(SHORT)}), {BELOW}),
    "the wildcard": (Tempo(GOOD, {"*": kept(LONG)}), {ABOVE}),
    "the wildcard hides the process": (Tempo(LONG, {"*": kept(GOOD)}), set()),
    "compaction is off": (Tempo(GOOD, {"maps": kept(GOOD) | OFF}), {UNLIMITED}),
    "compaction is off by default": (Tempo(GOOD, defaults=OFF), {UNLIMITED}),
    "a flag": (Tempo(GOOD, flag=LONG), {ABOVE}),
    "a flag hides the file": (Tempo(LONG, flag=GOOD), set()),
}


def two_config_maps(tempo):
    both = [config_map_of(tempo, key) for key in ("tempo.yaml", "overrides.yaml")]
    for one, name in zip(both, ("config", "runtime"), strict=True):
        one["metadata"]["name"] = f"traces-{name}"
        one["metadata"]["labels"]["app.kubernetes.io/instance"] = "traces"
    return {"all.yaml": text(*both)}


def codes_of_limits(report):
    return {found["code"] for result in report["results"] for found in result["findings"] if found["code"].startswith("tenants/")}


def checked(folder, files, file):
    (folder / "repository").mkdir()
    write(folder / "repository", files)
    report = report_of(run("check", ".", "--policy", file, "--format", "json", cwd=folder / "repository"))
    return codes_of_limits(report)


def created(one, file):
    return json.loads(run("review", "--phase", "validate", "--policy", file, stdin=review(one)).stdout)["response"]


@pytest.mark.parametrize("version", ["2.10", "3.0"])
@pytest.mark.parametrize("form", [manifests, helm_release])
@pytest.mark.parametrize("case", CASES)
def test_check_judges_what_takes_effect(tmp_path, policy, case, form, version):
    tempo, codes = CASES[case]
    assert checked(tmp_path, form(replace(tempo, version=version)), policy(RANGE)) == codes


@pytest.mark.parametrize("case", [name for name, (tempo, _) in CASES.items() if not tempo.flag])
def test_two_config_maps_of_a_release_and_one_with_both_files_agree(tmp_path, policy, case):
    tempo, codes = CASES[case]
    assert checked(tmp_path, two_config_maps(tempo), policy(RANGE)) == codes
    assert created(config_map_of(tempo), policy(RANGE))["allowed"] == (not codes)


@pytest.mark.parametrize("case", [name for name, (tempo, _) in CASES.items() if not tempo.flag])
def test_a_scan_agrees(tmp_path, policy, case):
    tempo, codes = CASES[case]
    objects = list(yaml.safe_load_all(two_config_maps(tempo)["all.yaml"]))
    with FakeApiServer(None, tmp_path) as api:
        api.store(*objects)
        report = json.loads(api.scan("--allow-plain-http", "--format", "json", "--policy", policy(RANGE)).stdout)
    assert codes_of_limits(report) == codes


def test_tempo_yaml_alone_is_refused_although_its_rule_only_warns(policy):
    response = created(config_map_of(Tempo(LONG), "tempo.yaml"), policy(RANGE))
    assert "by compactor.compaction.block_retention, but the policy allows at most 40d" in response["status"]["message"]


@pytest.mark.parametrize(("tempo", "who"), [(Tempo(SHORT, {"maps": {}}), "tenants without a retention of their own keep"),
                                            (Tempo(GOOD, {"maps": {}}, kept(SHORT)), "tenants without overrides keep")])
def test_the_message_includes_blocks_only_if_they_inherit_the_value(policy, tempo, who):
    assert who.capitalize() in created(config_map_of(tempo), policy(RANGE))["status"]["message"]


def test_what_one_config_map_does_not_show_is_not_refused(policy):
    tempo = CASES["a block inherits the process, not the defaults"][0]
    assert created(config_map_of(tempo, "overrides.yaml"), policy(RANGE))["allowed"]
    response = created(config_map_of(tempo, "tempo.yaml"), policy(RANGE))
    assert response["allowed"] and any("whose overrides set no retention" in warning for warning in response["warnings"])


def test_a_retention_that_stays_does_not_block_an_update(policy):
    def tenants(**retentions):
        return config_map_of(Tempo(tenants={name: kept(value) for name, value in retentions.items()}), "overrides.yaml")

    stored = tenants(maps=LONG)
    assert update(stored, tenants(maps=LONG, ads=GOOD), "--policy", policy(RANGE))["allowed"]
    assert not update(stored, tenants(maps=LONG, ads=LONG), "--policy", policy(RANGE))["allowed"]
    assert not update(stored, tenants(maps="1501h"), "--policy", policy(RANGE))["allowed"]


@pytest.mark.parametrize(
    ("rest", "tenants", "is_allowed"),
    [
        ("retention: [{max: 40d, except: [maps]}]", {"maps": kept(LONG)}, True),
        ("retention: [{max: 40d, namespaces: [other]}]", {"maps": kept(LONG)}, True),
        ("retention: [{max: 40d, namespaces: [obs*]}]", {"maps": kept(LONG)}, False),
        ("retention: [{max: 40d, mode: warn}]", {"maps": kept(LONG)}, True),
        ("retention: [{min: 60d, tenants: [maps]}]", {"maps": kept(LONG)}, True),
        ("retention: [{min: 60d, tenants: [maps]}]", {"ads": kept(LONG)}, False),
        (
            f"retention: [{{max: 40d}}]\nsuppressions: [{{code: {ABOVE}, path: retention, tenants: [maps], reason: r}}]",
            {"maps": kept(LONG)},
            True,
        ),
        (f"retention: [{{max: 40d}}]\nsuppressions: [{{code: {ABOVE}, path: ingestion, reason: r}}]", {"maps": kept(LONG)}, False),
    ],
)
def test_a_limit_can_be_narrowed(policy, rest, tenants, is_allowed):
    assert created(config_map_of(Tempo(GOOD, tenants)), policy(f"extends: default\n{rest}\n"))["allowed"] == is_allowed


@pytest.mark.parametrize("limit", ["{}", "{max: 0s}", "{max: soon}", "{max: [1d]}", "{min: 2d, max: 1d}"])
def test_a_limit_that_means_nothing_does_not_load(policy, limit):
    assert run("policy", "validate", policy(f"extends: default\nretention: [{limit}]\n")).returncode == 1


@pytest.mark.parametrize(("bound", "is_said"), [("max: 90d", False), ("min: 30d", True)])
def test_an_exception_that_only_allows_more_does_not_ask_what_its_tenant_inherits(policy, bound, is_said):
    excepted = policy(RANGE.replace("}]", f"}}, {{{bound}, tenants: [books], exception: true}}]"))
    response = created(config_map_of(Tempo(GOOD, {"maps": kept(GOOD)}), "overrides.yaml"), excepted)
    assert response["allowed"] and any("not known" in warning for warning in response.get("warnings", [])) is is_said


def test_a_glob_binds_the_default_retention_unless_no_default_could_meet_it(tmp_path):
    def refusals(least, days):
        policy = Policy(tmp_path, f"retention: [{{max: 30d, except: ['audit-*']}}, {{min: {least}d, tenants: ['audit-*']}}]")
        config = (f"multitenancy_enabled: true\ncompactor: {{compaction: {{block_retention: {days * 24}h}}}}\n"
                  "overrides: {per_tenant_override_config: /conf/overrides.yaml}")
        return policy.refusals(tenants({"audit-a": rate(5, compaction={"block_retention": "400d"})}, with_config(config)))

    assert [refusals(21, 14), refusals(21, 21)] == [{"tenants/below-minimum"}, set()]
    assert [refusals(365, 14), refusals(365, 31)] == [set(), {"tenants/above-maximum"}]
