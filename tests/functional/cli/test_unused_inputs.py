"""A command names the input that a user may expect it to take, and that it leaves aside."""

import pytest
from support.program import run

VALUES = "policy:\n  retention: [{max: 3d}]\n"
POLICY = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\n"


@pytest.mark.parametrize(("text", "is_named"), [
    (VALUES, True), (f"{POLICY}extends: default\nretention: [{{max: 3d}}]\n", True), (f"{POLICY}extends: recommended\n", False),
    ("policy: {}\n", False), ("policy: {}\nservices: []\n", False), ("policy: {tenants: all, engine: other}\n", False)])
def test_a_search_names_a_policy_that_it_does_not_apply(tmp_path, text, is_named):
    (tmp_path / "rules.yaml").write_text(text)
    assert (f"--policy {tmp_path}/rules.yaml" in run("check", tmp_path).stderr.decode()) == is_named


def test_whoever_has_chosen_a_policy_or_quiet_gets_no_such_note(tmp_path):
    (tmp_path / "rules.yaml").write_text(VALUES)
    assert b"built-in policy" in run("check", tmp_path).stderr
    for flag in (f"--policy={tmp_path}/rules.yaml", "--quiet"):
        assert b"built-in policy" not in run("check", flag, tmp_path).stderr


@pytest.mark.parametrize("kubeconfig", ["", "/nowhere"])
def test_a_pod_says_that_it_leaves_kubeconfig_aside(kubeconfig):
    pod = {"KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBECONFIG": kubeconfig}  # Without a port, nothing is asked.
    assert (b"KUBECONFIG is not used" in run("scan", env=pod).stderr) == bool(kubeconfig)
