"""`check` warns about a HelmChart of Tempo that k3s uninstalls after a failed upgrade."""

import pytest
from repositories import GOOD, Report, an_object, flux, k3s, run, text

CODE = "manifest/reinstalled-on-failure"


def config(name="traces", **spec):
    return an_object("helm.cattle.io/v1", "HelmChartConfig", name, spec={"valuesContent": text(GOOD)} | spec)


def overlay_with(patch):
    return {"base/chart.yaml": k3s(targetNamespace="spans"), "base/kustomization.yaml": {"resources": ["chart.yaml"]},
            "eu/patch.yaml": patch, "eu/kustomization.yaml": {"resources": ["../base"], "patches": [{"path": "patch.yaml"}]}}


def warned_files(root, files):
    return [one["file"] for one in Report(root, files).findings if one["code"] == CODE]


@pytest.mark.parametrize("spec", [{}, {"failurePolicy": "reinstall"}, {"valuesContent": "replicas: 1"}], ids=str)
def test_the_default_is_a_warning_that_names_the_safe_setting(tmp_path, spec):
    done = run(tmp_path, {"chart.yaml": k3s(chart="tempo", version="1.24.4", **spec)}, ".")
    said = " ".join(done.stdout.split())
    assert done.returncode == 0 and said.count(CODE) == 1 and "set spec.failurePolicy to 'retry'" in said, said


@pytest.mark.parametrize("files", [
    {"chart.yaml": k3s(failurePolicy="retry")}, {"chart.yaml": k3s(failurePolicy="abort")}, {"chart.yaml": flux()},
    {"chart.yaml": k3s(failurePolicy="retry"), "loki.yaml": an_object("helm.cattle.io/v1", "HelmChart", "logs", spec={"chart": "loki"})},
    {"chart.yaml": k3s(), "config.yaml": config(failurePolicy="abort")},
    {"chart.yaml": k3s(failurePolicy="retry"), "config.yaml": config("traefik", valuesContent="replicas: 2")},
    {"chart.yaml": k3s(failurePolicy="retry"), "patch.yaml": an_object("helm.cattle.io/v1", "HelmChart", spec={"values": GOOD})},
    overlay_with(an_object("helm.cattle.io/v1", "HelmChart", spec={"failurePolicy": "retry"}))],
    ids=["retry", "abort", "Flux", "another chart", "a safe config", "another config", "a patch without it", "a patch with it"])
def test_nothing_is_said_if_tempo_is_not_reinstalled(tmp_path, files):
    report = Report(tmp_path, files)
    assert report.installations and CODE not in [one["code"] for one in report.findings]


@pytest.mark.parametrize("spec", [{}, {"failurePolicy": "reinstall"}], ids=str)
def test_a_helm_chart_config_overrides_a_safe_setting_even_with_its_default(tmp_path, spec):
    assert warned_files(tmp_path, {"chart.yaml": k3s(failurePolicy="retry"), "config.yaml": config(**spec)}) == ["config.yaml"]


def test_a_release_that_several_overlays_deploy_is_reported_once(tmp_path):
    files = overlay_with(an_object("helm.cattle.io/v1", "HelmChart", spec={"values": GOOD}))
    assert warned_files(tmp_path, files | {"us/kustomization.yaml": {"resources": ["../base"], "namespace": "us"}}) == ["base/chart.yaml"]


@pytest.mark.parametrize(("namespace", "warnings"), [("spans", 0), ("other", 1)])
def test_a_suppression_selects_the_namespace_of_tempo(tmp_path, policy, namespace, warnings):
    chart = k3s(targetNamespace="spans") | {"metadata": {"name": "traces", "namespace": "kube-system"}}
    rules = policy(f"extends: default\nsuppressions: [{{code: {CODE}, namespaces: [{namespace}], reason: it holds no traces}}]\n")
    report = Report(tmp_path / "repository", {"chart.yaml": chart}, "--policy", str(rules), ".")
    assert report.warnings.count(f"chart.yaml {CODE}") == warnings
