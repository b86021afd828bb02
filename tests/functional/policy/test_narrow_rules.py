"""A policy says what its author means: limits across versions, narrow exceptions, groups, and reasons that apply."""

import json

import pytest
from changed_installations import Tempo, config_map_of, kept
from reviews import review, service
from support.program import run

TENANTS = config_map_of(Tempo(tenants={"maps": kept("900h")}), "overrides.yaml")
OLD_PATH, NEW_PATH = "compactor.compaction.block_retention", "backend_worker.compaction.block_retention"
ON_CONFIG = "extends: default\nconfigs: [{name: config, mode: enforce, limits: [{path: %s, max: 10d}]}]\n"


def answer(file, one, *arguments, **request):
    return json.loads(run("review", "--phase", "validate", "--policy", file, stdin=review(one, *arguments, **request)).stdout)["response"]


def validated(file):
    done = run("policy", "validate", file)
    assert done.returncode == 0, done.stdout
    return done.stdout.decode()


@pytest.mark.parametrize("version", ["2.10", "3.0"])
def test_a_limit_follows_its_setting(policy, version):
    file = policy(ON_CONFIG.replace("10d", "20d") % OLD_PATH)
    assert answer(file, config_map_of(Tempo("480h", version=version), "tempo.yaml"))["allowed"]
    assert "at most 20d" in answer(file, config_map_of(Tempo("481h", version=version), "tempo.yaml"))["status"]["message"]
    assert "warning" not in validated(file)


@pytest.mark.parametrize(
    ("path", "versions", "words"),
    [
        ("ingester.max_block_duration", "", "does not apply to Tempo 3.0, 3.1"),
        ("ingester.max_block_duration", "tempo: {version: '2.9'}", "valid"),
        (NEW_PATH, "tempo: {versions: ['2.10', '3.0']}", f"does not apply to Tempo 2.10, where the setting is '{OLD_PATH}'"),
        (NEW_PATH, "tempo: {version: '3.0'}", "valid"),
    ],
)
def test_validate_says_where_a_limit_lapses(policy, path, versions, words):
    assert words in validated(policy(ON_CONFIG % path + versions)).splitlines()[0]


@pytest.mark.parametrize(
    ("keys", "errors"),
    [
        ("path: compaction.block_retention", ["rate_limit_bytes"]),
        ("path: ingestion", ["block_retention"]),
        ("namespaces: [observe]", []),
        ("namespaces: [other]", ["rate_limit_bytes", "block_retention"]),
    ],
)
def test_a_suppression_lifts_only_what_it_names(policy, keys, errors):
    limits = "[{path: ingestion.rate_limit_bytes, max: 1}, {path: compaction.block_retention, max: 1d}]"
    suppression = f"{{code: tenants/above-maximum, {keys}, reason: r}}"
    response = answer(
        policy(f"extends: default\ntenants: [{{name: overrides, limits: {limits}}}]\nsuppressions: [{suppression}]\n"), TENANTS
    )
    causes = response.get("status", {}).get("details", {}).get("causes", [])
    assert [cause["field"].rpartition(".")[2] for cause in causes] == errors


@pytest.mark.parametrize(("namespace", "is_silent"), [("tempo", True), ("other", False)])
def test_namespaces_narrow_a_suppression_about_services(policy, namespace, is_silent):
    rule = "mode: warn\nservices: [{name: s, selector: {}, annotations: {team: red}}]\n"
    file = policy(rule + f"suppressions: [{{code: service/different-value, namespaces: [{namespace}], reason: r}}]\n")
    assert ("warnings" not in answer(file, service(annotations={"team": "blue"}))) == is_silent


@pytest.mark.parametrize(
    "rule",
    ["tenants: [{name: overrides, allowedChangers: [%s]}]", "tenants: [{name: overrides, maxTenants: 0}]\nexempt: {users: [%s]}"],
)
def test_only_a_group_that_is_written_as_one_has_members(policy, rule):
    def allows(entry, name, *groups):
        return answer(policy(f"extends: default\n{rule % entry}\n"), TENANTS, userInfo={"username": name, "groups": groups})["allowed"]

    assert allows("{group: 'ops-*'}", "kim", "staff", "ops-west")
    assert not allows("{group: 'ops-*'}", "ops-west", "staff")
    assert not allows("ops-west", "kim", "ops-west")
    assert 'write {group: "system:masters"}' in validated(policy(f"extends: default\n{rule % repr('system:masters')}\n"))


@pytest.mark.parametrize("is_copy", [False, True])
def test_a_refusal_does_not_give_the_reason_of_the_default_policy(policy, is_copy):
    file = policy("extends: default\ntenants: [{name: overrides, deleteProtection: true}]\n")
    if is_copy:
        file.write_bytes(run("policy", "validate", file, "--print").stdout)
    message = answer(file, None, "DELETE", TENANTS)["status"]["message"]
    assert "turn off deleteProtection" in message and "crashes" not in message
