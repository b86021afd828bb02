"""What a policy says about Tempo and about findings holds for a tempo.yaml in every form that `check` reads."""

import json
import textwrap

import pytest
from support.program import check_json

STORAGE = "storage: {trace: {backend: local, local: {path: /data}}}\n"
LOOPBACK = "distributor: {receivers: {zipkin: {}}}\n"


def as_manifest(text):
    return json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "data": {"tempo.yaml": text},
                       "metadata": {"name": "tempo", "labels": {"app.kubernetes.io/name": "tempo"}}})


FORMS = {
    "manifest": ([], as_manifest),
    "found": ([], str),
    "named": (["--config"], str),
    "values": (["--values", "--chart", "tempo@2.2.4"], lambda text: "config: |\n" + textwrap.indent(text, "  ")),
}


@pytest.fixture(params=FORMS)
def check(request, tmp_path):
    flags, form = FORMS[request.param]

    def checked(text, change):
        (tmp_path / "tempo.yaml").write_text(form(text + STORAGE))
        (tmp_path / "policy.yaml").write_text("apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: default\n" + change)
        code, report = check_json(*flags, "--fail-on=error", tmp_path / "tempo.yaml", "--policy", tmp_path / "policy.yaml")
        return code, report["results"][-1], report["summary"]

    return checked


@pytest.mark.parametrize(("version", "exit_code"), [("2.10", 0), ("3.0", 1)])
def test_the_version(check, version, exit_code):
    code, result, _ = check("compactor: {}\n", f"tempo: {{version: '{version}'}}")
    assert (code, result["tempoVersion"], result["tempoVersionFrom"]) == (exit_code, version, "rule")


@pytest.mark.parametrize(("expands", "exit_code"), [("true", 0), ("false", 1)])
def test_variables(check, expands, exit_code):
    assert check("server:\n  http_listen_port: ${PORT}\n", f"tempo: {{expandEnv: {expands}}}")[0] == exit_code


def test_a_severity(check):
    assert check(LOOPBACK, "")[0] == 0
    assert check(LOOPBACK, "severity: {config/unreachable-receiver: error}")[0] == 1


def test_a_suppression(check):
    _, result, summary = check(LOOPBACK, "suppressions: [{code: config/unreachable-receiver, reason: a sidecar sends}]")
    assert "config/unreachable-receiver" not in [finding["code"] for finding in result["findings"]]
    assert summary["suppressed"] == 1
