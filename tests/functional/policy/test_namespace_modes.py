"""An entry of `namespaceModes` does to its namespaces what --mode does to all."""

import json
import re

import pytest
import yaml
from reviews import TYPO, overrides, review, service
from rollouts import resource, review_of, workload
from support.program import run, wait_until
from support.sequences.releases import Values, runtime_of

RULES = "extends: recommended\nretention: [{max: 100d}]\n"
REVIEWS = {
    "a Service": ("mutate", review(service())),
    "a typo": ("validate", review(overrides(TYPO))),
    "a retention": ("validate", review(runtime_of(Values(tenants={"shop": 200})))),
    "a loss": ("validate", review(runtime_of(Values(tenants={"shop": 2})), "UPDATE", runtime_of(Values(tenants={"shop": 90})))),
    "a workload": ("validate", review_of(workload(args=["-typo=1"]))),
    "a TempoStack": ("validate", review_of(resource(extraConfig={"tempo": {"typo": 1}}))),
}


def entries(*pairs):
    return "namespaceModes:\n" + "".join(f"- {{namespaces: ['{name}'], mode: {mode}}}\n" for name, mode in pairs)


@pytest.mark.parametrize("mode", ["off", "audit", "warn"])
@pytest.mark.parametrize("name", REVIEWS)
def test_the_first_matching_entry_answers_as_the_flag_does(policy, name, mode):
    phase, request = REVIEWS[name]

    def answer(rules, *flags):
        return json.loads(run("review", "--phase", phase, "--policy", policy(RULES + rules), *flags, stdin=request).stdout)

    lowered, enforced = answer("", "--mode", mode), answer("")
    assert answer(entries(("other", "enforce"), ("t?mp*", mode), ("*", "enforce"))) == lowered != enforced
    assert answer(entries(("tempo", "enforce"), ("*", mode))) == answer(entries(("other", mode))) == enforced
    assert answer(entries(("tempo", "enforce")), "--mode", mode) == lowered


def test_the_log_and_the_metrics_have_the_mode_that_applied(serve, policy):
    server = serve("--policy", policy(RULES + entries(("tempo", "audit"))))
    server.post(*REVIEWS["a typo"])
    line, = wait_until(lambda: server.lines("admission decision"), "the decision is logged")
    assert line["rules"] == [{"rule": "overrides", "mode": "audit", "outcome": "would_deny"}]
    assert server.metric("tempo_admission_would_deny_total", rule="overrides", mode="audit", phase="validate") == 1


@pytest.mark.parametrize(("rules", "idle", "unlisted"), [
    (entries(("staging", "enforce"), ("*", "audit")), [], "audit"),
    (entries(("a-1", "enforce"), ("a-*", "warn")), [], "enforce"),
    (entries(("staging", "enforce")), [0], "enforce"),
    (entries(("staging", "enforce")) + "mode: audit\n", [0], "audit"),
    (entries(("*", "audit"), ("staging", "enforce")), [1], "audit"),
    (entries(("a-*", "audit"), ("b-*", "warn"), ("*", "audit")), [0], "audit"),
    (entries(("kube-system", "audit")), [0], "enforce"),
])
def test_validate_names_the_mode_of_unlisted_namespaces_and_the_entries_without_effect(policy, rules, idle, unlisted):
    printed = run("policy", "validate", policy(RULES + rules)).stdout.decode()
    first_line = 6
    assert [int(line) - first_line for line in re.findall(r":(\d+):\d+: .*changes nothing", printed)] == idle
    assert f"all unlisted namespaces: {unlisted}" in printed


@pytest.mark.parametrize("entry", ["{mode: audit}", "{namespaces: [a]}", "{namespaces: [], mode: audit}", "{namespaces: [a], mode: on}"])
def test_an_incomplete_entry_is_an_error(policy, entry):
    assert run("policy", "validate", policy(f"{RULES}namespaceModes: [{entry}]\n")).returncode == 1


@pytest.mark.parametrize(("namespace", "status"), [("staging", 0), ("prod", 1)])
def test_check_takes_the_mode_of_the_namespace_that_a_kustomization_sets(policy, tmp_path, namespace, status):
    folder = tmp_path / "repository"
    folder.mkdir()
    for name, one in {"runtime": overrides(TYPO), "workload": workload(mounts={"runtime": overrides(TYPO)["metadata"]["name"]})}.items():
        (folder / f"{name}.yaml").write_text(yaml.safe_dump(one))
    (folder / "kustomization.yaml").write_text(f"namespace: {namespace}\nresources: [runtime.yaml, workload.yaml]\n")
    done = run("check", "--policy", policy(RULES + entries(("staging", "off"))), folder)
    assert done.returncode == status, done.stdout.decode()
