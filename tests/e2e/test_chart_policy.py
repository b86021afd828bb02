"""The values that change the policy: the chart and the program agree about what they need and what is in force."""

import json
import re
import subprocess

import pytest
import yaml
from harness.chart_output import (
    AS_PRINTED,
    GIVEN,
    NAME,
    included,
    notes,
    printed,
    refusal,
    rendered,
    sending_no_releases,
    template,
    webhooks,
)
from harness.owners import OWNERS_CONFIRM
from harness.tools import DOCUMENTS, binary

HEAD = {"apiVersion": "tempo-admission.io/v1alpha1", "kind": "Policy"}
TEMPO = {"matchLabels": {"app.kubernetes.io/name": "tempo"}}
LIMITS = [{"path": "ingestion.rate_limit_bytes", "max": 50_000_000}]


def overrides(**changes):
    return {"tenants": [{"name": "overrides", **changes}]}


CHANGES = {
    "limit": overrides(limits=LIMITS),
    "narrower": overrides(selector={"matchLabels": {"team": "a"}}, namespaces=["a"], mode="warn"),
    "off": {**overrides(mode="off"), "configs": [{"name": "config", "mode": "warn"}]},
    "no tempo.yaml": {"configs": [{"name": "config", "mode": "off"}]},
    "exempt": {"exempt": {"namespaces": ["a", "b-*"]}, "recognize": {"unlabelled": False}},
    "new rules": {"services": [{"name": "a", "selector": TEMPO, "annotations": {"a": "{{ name }}"}}],
                  "tenants": [{"name": "b", "selector": TEMPO, "key": "overrides.yaml", "format": "overrides"}]},
    "named rule": {"mode": "warn", "services": [{"name": "http-port-metrics"}]},
    "named and off": {"services": [{"name": "http-port-metrics", "mode": "off"}]},
    "its namesake": {"services": [{"name": "http-port-metrics", "selector": {"matchLabels": {"app": "a"}}, "annotations": {"a": "b"}}]},
    "no deletions": overrides(allowedChangers=["jane"], operations=["CREATE", "UPDATE"]),
    "deletions": overrides(deleteProtection=True),
    "key": overrides(keys=["overrides.yaml", "more.yaml"]),
    "label": overrides(selector={"matchLabels": {"app.kubernetes.io/name": "traces"}}),
    "every Service": {"services": [{"name": "a", "selector": {}, "annotations": {}}]},
    "no Secrets": {"configs": [{"name": "config", "secrets": False}]},
}


def values(policy):
    return ["--set-json", f"policy={json.dumps({'preset': 'default', **policy})}"]


def validate(folder, policy, registered):
    (folder / "policy.yaml").write_text(policy)
    return subprocess.run([binary(), "policy", "validate", folder / "policy.yaml", "--webhooks", "-"], input=registered,
                          text=True, capture_output=True, check=False)


@pytest.mark.parametrize("name", CHANGES)
def test_the_webhooks_send_what_the_values_select_and_the_chart_knows_the_mode_of_each_rule(tmp_path, name):
    policy = yaml.safe_dump({**HEAD, "extends": "default", **CHANGES[name]})
    done = template(*GIVEN, *values(CHANGES[name]))
    assert done.returncode == 0, done.stderr
    files, = (o["data"] for o in yaml.safe_load_all(done.stdout) if o and (o["kind"], o["metadata"]["name"]) == ("ConfigMap", NAME))
    assert yaml.safe_load(files["policy.yaml"]) == yaml.safe_load(policy)
    checked = validate(tmp_path, files["policy.yaml"], done.stdout)
    assert checked.returncode == 0, checked.stdout
    known = json.loads(included("tempo-admission.policy", *values(CHANGES[name])))
    modes = {f"{rule['section']}/{rule['name']}: {rule['mode']}" for rule in known["rules"]}
    modes |= {f"rollouts/{rule}: {mode}" for rule, mode in known["rollouts"].items()}
    assert modes == set(re.findall(r"(?m)^  (\w+/\S+: \w+) (?!.* defaults with)", checked.stdout))


@pytest.mark.parametrize("recognize", [{"charts": ["traces", "tempo"]}, {"charts": []}, {"charts": [], "unlabelled": False}], ids=str)
def test_the_webhooks_follow_recognize(tmp_path, recognize):
    objects = rendered(*GIVEN, *AS_PRINTED, *values({"recognize": recognize}))
    (tmp_path / "policy.yaml").write_text(objects["ConfigMap", NAME]["data"]["policy.yaml"])
    assert webhooks(objects) == sending_no_releases(printed("--policy", tmp_path / "policy.yaml"))


def test_what_is_not_judged_does_not_wait_for_the_pods():
    objects = rendered(*GIVEN, *values({**overrides(mode=False), "exempt": {"namespaces": ["a"]}}))
    sent = objects["ValidatingWebhookConfiguration", NAME]["webhooks"]
    assert not [webhook for webhook in sent if webhook["name"].startswith("overrides")]
    assert all("a" in webhook["namespaceSelector"]["matchExpressions"][0]["values"] for webhook in sent)
    assert 'mode: "off"' in objects["ConfigMap", NAME]["data"]["policy.yaml"]


@pytest.mark.parametrize("policy, why", [
    (overrides(limts=LIMITS), "limts"), ({"tenats": []}, "tenats"), (overrides(limits=[{"path": "a", "mx": 1}]), "mx"),
    ({"tenants": [{"name": "overides"}]}, "the new rule 'overides' in tenants needs a selector"),
    ({"inline": "extends: default\ntenants: ["}, "policy.inline is not a valid policy: error converting YAML to JSON: yaml: line 2"),
    ({"inline": "extends: default\n\tmode: warn"}, "yaml: line 2"),
    ({**overrides(), "existingConfigMap": "mine"}, "policy.tenants changes the preset")], ids=str)
def test_a_mistake_fails_the_rendering(policy, why):
    assert why in refusal(*GIVEN, *values(policy))


def test_a_file_that_extends_needs_no_webhooks_either():
    text = yaml.safe_dump({**HEAD, "extends": "default", "mode": "audit", **CHANGES["limit"]})
    said = notes(*values({"inline": text}), "--set", "mode=enforce")
    assert "it changes nothing and refuses nothing. No rule of your policy is in enforce mode." in said and "extends" not in said


def test_the_notes_say_what_a_file_that_stands_alone_leaves_out():
    rule = {"name": "mine", "selector": TEMPO, "key": "overrides.yaml", "format": "overrides"}
    text = yaml.safe_dump({**HEAD, "exempt": {"namespaces": ["a"]}, "tenants": [rule]})
    said = notes(*values({"inline": text}), "--set", "mode=enforce")
    assert "it changes nothing and refuses nothing." in said and "has no `extends`, so none of the preset's rules apply" in said


def test_the_notes_name_the_charts_that_are_left():
    assert "count as Tempo: traces, tempo." in notes(*values({"recognize": {"charts": ["traces", "tempo"]}}))
    assert "count as Tempo" not in notes(*values({"recognize": {"charts": ["traces", "tempo", "tempo-distributed", "grafana-tempo"]}}))


@pytest.mark.parametrize("later", ["limit", "off", "exempt", "new rules"])
def test_the_program_merges_files_of_values_as_helm_does(tmp_path, later):
    def merged(*files, stdin=None):
        command = [binary(), "policy", "validate", "--print", *files]
        return yaml.safe_load(subprocess.run(command, input=stdin, text=True, capture_output=True, check=True).stdout)

    files = [tmp_path / "shared.yaml", tmp_path / "own.yaml"]
    shared = {"preset": "default", "exempt": {"namespaces": ["c"], "users": ["jane"]}, **CHANGES["narrower"], **CHANGES["every Service"]}
    for file, policy in zip(files, [shared, CHANGES[later]], strict=True):
        file.write_text(yaml.safe_dump({"policy": policy}))
    by_helm = rendered(*GIVEN, *(f"--values={file}" for file in files))["ConfigMap", NAME]["data"]["policy.yaml"]
    assert merged(*files) == merged("-", stdin=by_helm)


def test_the_notes_know_of_a_policy_that_enforces_only_rollouts():
    text = yaml.safe_dump({**HEAD, "extends": "default", "mode": "audit", "operatorMode": "enforce"})
    assert "it enforces only the checks of rollouts." in notes(*values({"inline": text}), "--set", "mode=enforce")


def test_the_notes_leave_the_reach_of_own_rules_to_the_program():
    said = notes(*values({"recognize": {"charts": ["traces"]}, **CHANGES["narrower"]}), "--set", "mode=enforce")
    assert "it enforces your policy" in said and "tempo-admission scan" in said
    assert "refuses updates" not in said


LOSS = "change/loses-traces"
OTHER = "overrides/foreign-org-id"
OWN = yaml.safe_dump({**HEAD, "extends": "default"}) + "services: [{name: gateway, mode: off}]\n"


@pytest.mark.parametrize("policy", [
    {}, {"severity": {OTHER: "error"}, **CHANGES["limit"]}, {"severity": {LOSS: "error"}}, {"inline": OWN.rstrip()},
    {"inline": f"{OWN}severity: {{}}\n"}, {"inline": f"{OWN}severity: {{{OTHER}: error}}\nlossMode: enforce\n"},
    {"inline": f"severity: # ours\n\n  # one Mimir\n    {OTHER}: error\n{OWN}"}], ids=range(7))
def test_refuse_losses_adds_the_loss_mode_and_changes_nothing_else(tmp_path, policy):
    before, after = (rendered(*GIVEN, *values({**policy, "refuseLosses": refuses})) for refuses in (False, True))
    old = before["ConfigMap", NAME]["data"].get("policy.yaml") or yaml.safe_dump({**HEAD, "extends": "default"})
    files = after["ConfigMap", NAME]["data"]
    own, new = (yaml.load(text, yaml.BaseLoader) for text in (old, files["policy.yaml"]))  # every scalar as it is written
    assert new == {**own, "lossMode": "enforce"}
    assert webhooks(after) == webhooks(before)
    checked = validate(tmp_path, files["policy.yaml"], files["webhooks.yaml"])
    assert checked.returncode == 0, checked.stdout + checked.stderr


@pytest.mark.parametrize("policy, why", [
    ({"severity": {LOSS: "warning"}}, "contradicts"), ({"inline": f"{OWN}lossMode: off\n"}, "contradicts"),
    ({"existingConfigMap": "mine"}, "`lossMode: enforce` in that file"),
    ({"lossMode": "warn"}, "contradicts"), ({"inline": f"{OWN}severity: {{{LOSS}: warning}}\n"}, "contradicts"),
    ({"inline": json.dumps({**HEAD, "extends": "default"})}, "cannot append policy.lossMode")], ids=range(6))
def test_refuse_losses_is_never_ignored(policy, why):
    assert why in refusal(*GIVEN, *values({**policy, "refuseLosses": True}))


@pytest.mark.parametrize(("mode", "policy", "refuses"), [
    ("enforce", {}, True), ("warn", {}, False), ("enforce", {"lossMode": "warn"}, False),
    ("enforce", {"severity": {LOSS: "warning"}}, False), ("enforce", {"mode": "audit", "refuseLosses": True}, True)], ids=str)
def test_the_notes_say_whether_losses_are_refused(mode, policy, refuses):
    assert ("refuses updates that lose stored traces" in notes(*values(policy), "--set", f"mode={mode}")) == refuses


@pytest.mark.parametrize("preset", ["default", "recommended"])
@pytest.mark.parametrize("extends", ["default", "recommended"])
def test_both_names_of_the_preset_give_the_same_webhooks(preset, extends):
    named = rendered(*GIVEN, "--set", "mode=enforce", *values({"preset": preset, "inline": yaml.safe_dump({**HEAD, "extends": extends})}))
    assert webhooks(named) == webhooks(rendered(*GIVEN, "--set", "mode=enforce"))


@pytest.mark.parametrize("policy", [
    "{preset: recommended, ownersConfirm: true}", "{refuseLosses: yes, severity: {overrides/foreign-org-id: error}}",
    "{tenants: [{name: overrides, ratchet: no, limits: [&a {path: ingestion.rate_limit_bytes, max: 50000000}, {<<: *a, mode: off}]}]}",
    "{services: [{name: gateway, mode: off}], retention: [{max: 30d}], exempt: {namespaces: [a]}, suppressions: [], workloadMode: ''}",
    json.dumps({"inline": OWN, "refuseLosses": True, "ownersConfirm": True, "namespaceModes": [{"namespaces": ["a"], "mode": "audit"}]}),
    json.dumps({"inline": OWN + "ownersConfirm: false", "ownersConfirm": True}),
    json.dumps({"inline": OWN, "preset": "recommended"}), json.dumps({"inline": OWN, "services": [{"name": "gateway"}]}),
    json.dumps({"inline": OWN + "lossMode: warn", "refuseLosses": True}),
    json.dumps({"inline": OWN, "services": [{"mode": "off", "name": "gateway"}]}),
    "{preset: recommended, mode: audit, lossMode: off, strictUpdates: false}"], ids=range(11))
def test_the_program_makes_of_values_what_the_chart_renders(tmp_path, policy):
    def merged(text):
        done = subprocess.run([binary(), "policy", "validate", "--print", "-"], input=text, text=True, capture_output=True, check=False)
        return yaml.load(done.stdout, yaml.BaseLoader)

    (tmp_path / "values.yaml").write_text(f"policy: {policy}")
    done = template(*GIVEN, "--values", tmp_path / "values.yaml", "--show-only", "templates/configmap.yaml")
    own = merged(f"policy: {policy}")
    assert (own is None) == (done.returncode != 0), done.stderr
    assert own is None or own == merged(yaml.safe_load(done.stdout)["data"]["policy.yaml"])


@pytest.mark.parametrize("file", sorted((DOCUMENTS / "policies").glob("*.yaml")), ids=lambda file: file.stem)
def test_each_example_renders_on_the_documented_installation(file):
    flags = [*GIVEN, *OWNERS_CONFIRM, "--set-file", f"policy.inline={file}"]
    assert rendered(*flags)["ConfigMap", NAME]["data"]["policy.yaml"].startswith(file.read_text().rstrip())
