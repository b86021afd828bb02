"""Which Tempo a file is judged for, and what older releases and patches make of it."""

import json

import pytest
from reviews import GOOD_TENANT, TYPO, overrides, review
from support import objects
from support.objects import (
    with_labels,
)
from support.program import check_json, run
from support.recordings import TEMPO_MINORS

STORAGE = "storage: {trace: {backend: local, wal: {path: /w}, local: {path: /b}}}\n"
UNTIL_2_7 = STORAGE + "querier: {search: {prefer_self: 10}}\n"
SINCE_2_9_3 = STORAGE + "memberlist: {join_members: 'gossip:7946'}\n"
NO_HEARTBEAT = STORAGE + "ingester: {lifecycler: {heartbeat_period: 0s}}\n"
TENANT_SINCE_2_8 = GOOD_TENANT + "      max_attribute_bytes: 2048\n"


def config_map(text, label):
    return objects.config_map({"tempo.yaml": text}, with_labels({"app.kubernetes.io/version": label}))


def release(text, label, image):
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "tempo", "namespace": "tempo"},
           "spec": {"volumes": [{"name": "conf", "configMap": {"name": "tempo"}}],
                    "containers": [{"name": "tempo", "image": f"grafana/tempo:{image}", "args": ["-config.file=/conf/tempo.yaml"],
                                    "volumeMounts": [{"name": "conf", "mountPath": "/conf"}]}]}}
    return json.dumps(config_map(text, label)) + "\n---\n" + json.dumps(pod)


def result_of(*flags, text):
    [result] = check_json(*flags, "-", stdin=text)[1]["results"]
    return result


def findings_of(result, *codes):
    return [(finding["severity"], finding["message"]) for finding in result["findings"] if finding["code"] in codes]


@pytest.mark.parametrize(("text", "version", "loads"), [
    (UNTIL_2_7, "2.6.0", True), (UNTIL_2_7, "2.8", False),
    (SINCE_2_9_3, "2.9.2", False), (SINCE_2_9_3, "2.9.3", True), (SINCE_2_9_3, "2.9", True),
    (SINCE_2_9_3, "2.10.5", False), (SINCE_2_9_3, "2.10.6", True), (SINCE_2_9_3, "2.10.99", True),
])
def test_a_file_is_decoded_as_its_patch_does_or_else_the_newest_one(text, version, loads):
    result = result_of("--config", "--tempo-version", version, text=text)
    assert (result["tempoAccepts"], result["tempoVersion"]) == (loads, ".".join(version.split(".")[:2]))


def test_a_field_of_a_later_patch_names_both_patches():
    result = result_of("--config", "--tempo-version", "2.9.0", text=STORAGE + "server: {create_new_traces: true}\n")
    assert findings_of(result, "config/unknown-field") == [("error", "Tempo 2.9.0 has no field 'create_new_traces' (since 2.9.3)")]


@pytest.mark.parametrize(("version", "severities"), [("2.9.0", []), ("2.9", ["warning"]), ("2.9.5", ["error"]), ("2.10", ["error"])])
def test_a_rule_about_starting_for_some_patches_is_a_warning_without_the_patch(version, severities):
    result = result_of("--config", "--tempo-version", version, text=NO_HEARTBEAT)
    assert [severity for severity, _ in findings_of(result, "config/interval")] == severities


@pytest.mark.parametrize(("label", "image", "loads"), [("2.9.0", "main", False), ("2.9.0", "2.9.5", True), ("2.10.0", "main", True)])
def test_a_minor_takes_its_patch_from_the_image_or_the_label(label, image, loads):
    assert result_of("--tempo-version", "2.9", text=release(SINCE_2_9_3, label, image))["tempoAccepts"] is loads


def test_the_image_wins_over_the_label_with_a_warning():
    result = result_of(text=release(STORAGE + "compactor: {}\n", "2.10.8", "3.0.3"))
    assert (result["tempoVersion"], result["tempoVersionFrom"], result["tempoAccepts"]) == ("3.0", "image", False)
    assert [severity for severity, _ in findings_of(result, "manifest/version-differs")] == ["warning"]


def test_another_patch_in_the_image_is_no_difference():
    assert not findings_of(result_of(text=release(STORAGE, "2.10.5", "2.10.8")), "manifest/version-differs")


@pytest.mark.parametrize(("flag", "text", "loaders", "words"), [
    ("--config", UNTIL_2_7, ["2.4", "2.5", "2.6", "2.7"], "Tempo 2.4 to 2.7 load it"),
    ("--overrides", TENANT_SINCE_2_8, TEMPO_MINORS[TEMPO_MINORS.index("2.8"):], f"Tempo 2.8 to {TEMPO_MINORS[-1]} load it"),
])
def test_without_a_version_the_report_says_which_load_the_file(flag, text, loaders, words):
    result = result_of(flag, text=text)
    assert (result["allowed"], result["tempoLoadedBy"]) == (True, loaders)
    assert words in run("check", flag, "-", stdin=text).stdout.decode()


@pytest.mark.parametrize(("flag", "text"), [
    ("--config", UNTIL_2_7 + "live_store: {}\n"),
    ("--config", UNTIL_2_7.replace("backend: local", "backend: s4")),
    ("--overrides", "overrides:\n  team-a:\n"),
])
def test_without_a_version_one_and_the_same_must_load_the_file_and_keep_running(flag, text):
    assert not result_of(flag, text=text)["allowed"]


def test_an_empty_tenant_is_an_error_for_the_tempo_that_loads_it():
    result = result_of("--overrides", "--tempo-version", "2.4", text="overrides:\n  team-a:\n")
    assert (result["allowed"], result["tempoAccepts"], result["tempoRuns"]) == (False, True, False)


@pytest.mark.parametrize(("text", "says_how"), [(TENANT_SINCE_2_8, True), (TYPO, False)])
def test_a_denial_that_another_version_would_not_give_says_how_to_set_the_version(text, says_how):
    body = review(overrides(text, version="2.6.1"))
    answer = json.loads(run("review", "--mode", "enforce", "--phase", "validate", "-", stdin=body).stdout)
    assert ("set the label app.kubernetes.io/version" in answer["response"]["status"]["message"]) is says_how


@pytest.mark.parametrize(("version", "words"), [("2.3.1", "older than 2.4"), ("9.0.0", "may have fields that are not known here")])
@pytest.mark.parametrize(("flag", "text"), [("--config", STORAGE + "of_its_own: true\n"),
                                            ("--overrides", GOOD_TENANT + "      of_its_own: 1\n")])
def test_an_unknown_release_is_not_refused_for_fields_that_are_not_known(flag, text, version, words):
    done = run("check", flag, "--tempo-version", version, "-", stdin=text)
    assert done.returncode == 0
    assert words in done.stdout.decode()


@pytest.mark.parametrize(("label", "image", "flags", "start", "goal"), [
    ("2.6.0", "2.6.0", ["--upgrade", "2.8"], "2.6", "2.8"),
    ("2.7.2", "2.5.0", ["--upgrade", "3.0"], "2.5", "3.0"),
    ("2.7.2", "3.0.3", ["--upgrade", "3.0"], "2.7", "3.0"),
    ("2.3.1", "2.3.1", ["--upgrade", "2.8"], "2.3", "2.8"),
    ("2.6.0", "2.6.0", ["--upgrade", "2.8", "--tempo-version", "2.2.4"], "2.2", "2.8"),
    ("2.10.5", "2.10.5", ["--upgrade", "2.10.8"], "2.10.5", "2.10.8"),
])
def test_an_upgrade_names_the_version_that_it_starts_from(label, image, flags, start, goal):
    _, plan = check_json(*flags, "-", stdin=release(UNTIL_2_7, label, image))
    assert (plan["from"], plan["to"]) == (start, goal)


COMPOSE = """services:
  tempo: {image: "grafana/tempo:TAG", command: -config.file=/tempo.yaml, volumes: ["./tempo.yaml:/tempo.yaml"]}
"""
FLUX = """apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: tempo}
spec:
  chart: {spec: {chart: tempo-distributed, version: 1.61.3}}
  values: {tempo: {image: {tag: TAG}}, compactor: {replicas: 2}}
"""


@pytest.mark.parametrize("files", [{"compose.yaml": COMPOSE, "tempo.yaml": STORAGE}, {"release.yaml": FLUX}], ids=["Compose", "Flux"])
@pytest.mark.parametrize(("tag", "start"), [("2.6.1", "2.6"), ("2.0.0", "2.0"), ("3.0.3", "3.0")])
def test_an_upgrade_starts_from_the_image_wherever_that_is_named(tmp_path, files, tag, start):
    for name, text in files.items():
        (tmp_path / name).write_text(text.replace("TAG", tag))
    assert check_json("--upgrade", "3.0", tmp_path)[1]["from"] == start


def test_an_upgrade_lists_no_default_that_changes_nothing_for_what_runs():
    [planned] = check_json("--upgrade", "3.0", "--values", "-", stdin=FLUX.replace("TAG", "2.9.0"))[1]["objects"]
    changed = [item["path"] for item in planned["changes"] if item["code"] == "config/changed-default"]
    assert "query_frontend.search.max_result_limit" in changed
    assert [path for path in changed if path.startswith("live_store") or "azuread" in path] == []


def test_an_upgrade_from_an_old_tempo_lists_what_went_and_what_changed():
    _, plan = check_json("--upgrade", "2.8", "-", stdin=release(UNTIL_2_7, "2.6.0", "2.6.0"))
    [planned] = plan["objects"]
    assert [item["path"] for item in planned["breaks"]] == ["querier.search.prefer_self"]
    assert "server.http_listen_port" in [item["path"] for item in planned["changes"]]


def test_a_label_between_two_listed_versions_is_judged_for_the_newer_one(tmp_path):
    policy = tmp_path / "policy.yaml"
    policy.write_text('apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: default\n'
                      'tempo: {versions: ["2.7", "2.9", "3.0"]}\n')
    assert result_of("--policy", policy, text=json.dumps(overrides(GOOD_TENANT, version="2.8.0")))["tempoVersion"] == "2.9"
