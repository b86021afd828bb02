"""The interface of the last release keeps working, and the files of every release keep opening."""

import json
import re

import interface
import jsonschema
import pytest
import yaml
from support.program import ROOT, run
from support.recordings import lines

# Files as each release had them: {release, kind, path, text}. record_release.py adds them, with a version; none is ever edited.
STORED = lines(interface.LIST.with_name("files.jsonl.gz"))


def stored(kind):
    files = [pytest.param(file["text"], id=f"{file['release']}:{file['path']}") for file in STORED if file["kind"] == kind]
    assert files
    return pytest.mark.parametrize("text", files)


def without_upgrade_step(removed_lines, changelog):
    """Returns the lines whose last name, such as a flag or a key, is not in a code span of the newest section's upgrade steps."""
    steps = changelog.split("\n## [")[1].partition("\n### Upgrade steps\n")[2]
    named = {name for span in re.findall(r"`([^`]+)`", steps) for name in re.findall(r"[\w/-]+", span)}
    return sorted(line for line in removed_lines if re.findall(r"[\w/-]+", line.partition(": ")[0])[-1] not in named)


def test_nothing_disappears_from_the_interface_without_an_upgrade_step():
    assert without_upgrade_step(interface.listed() - interface.offered(), (ROOT / "CHANGELOG.md").read_text()) == []


def test_only_the_upgrade_steps_of_the_next_release_excuse_a_removal():
    changelog = ("# Changelog\n## [Unreleased]\n- `--every` is gone.\n"
                 "### Upgrade steps\n1. Drop `scan --every-day` and `policy.old: true`.\n"
                 "## [0.1.0]\n### Upgrade steps\n1. Stop reading `ready`.\n")
    unexcused = ["command scan --every", "json scan .namespaces[].ready: boolean"]
    assert without_upgrade_step([*unexcused, "command scan --every-day", "chart .policy.old"], changelog) == unexcused


def test_every_version_of_the_changelog_has_its_record():
    versions = re.findall(r"(?m)^## \[(\d\S*)]", (ROOT / "CHANGELOG.md").read_text())
    assert versions and set(versions) <= {file.get("version") for file in STORED}, "see docs/releasing.md"


@pytest.mark.parametrize("file", [file for file in STORED if file["kind"] == "policy-tests"], ids="{0[release]}:{0[path]}".format)
def test_a_released_policy_passes_its_released_tests(file, tmp_path):
    policy, = (other["text"] for other in STORED
               if (other["release"], other["path"]) == (file["release"], file["path"].replace("tests/", "")))
    (tmp_path / "tests.yaml").write_text(file["text"])
    done = run("policy", "test", "--policy", "-", "--values-dir", ROOT / "docs/policies/tests/load-balancer", tmp_path / "tests.yaml",
               stdin=policy)
    assert done.returncode == 0 and b" passed, 0 failed" in done.stdout, done.stdout + done.stderr


@stored("policy")
def test_a_released_policy_loads(text, tmp_path):
    (tmp_path / "policy.yaml").write_text(text)
    for line in text.splitlines():
        if "fromFile: " in line and not line.lstrip().startswith("#"):
            (tmp_path / line.partition("fromFile: ")[2].strip("} ")).write_text("value")
    done = run("policy", "validate", tmp_path / "policy.yaml", "--values-dir", tmp_path)
    assert done.returncode == 0 and b": valid, " in done.stdout, done.stdout + done.stderr


@stored("declared-tenants")
def test_released_declared_tenants_are_allowed(text):
    metadata = {"name": "tenants", "labels": {"tempo-admission.io/tenants": "true"}}
    manifest = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"tenants.yaml": text}}
    done = run("check", "--now=2026-06-01T00:00:00Z", "--fail-on=not-judged", "-", stdin=json.dumps(manifest))
    assert done.returncode == 0 and b"allowed (tenants.yaml)" in done.stdout, done.stdout + done.stderr


@stored("chart-values")
def test_released_chart_values_fit_the_schema(text):
    jsonschema.validate(yaml.safe_load(text) or {}, json.loads(interface.CHART_SCHEMAS["chart"].read_text()))


def merged(defaults, values):
    if not (isinstance(defaults, dict) and isinstance(values, dict)):
        return values
    return defaults | {key: merged(defaults.get(key), value) for key, value in values.items()}


@pytest.mark.parametrize("file", [file for file in STORED if file["kind"] == "tenants-chart-values"],
                         ids="{0[release]}:{0[path]}".format)
def test_released_values_of_the_tenants_chart_fit_the_schema(file):
    """With --reuse-values, Helm keeps the defaults of the installed release."""
    defaults, = (other["text"] for other in STORED
                 if (other["release"], other["path"]) == (file["release"], "charts/tempo-tenants/values.yaml"))
    values = merged(yaml.safe_load(defaults), yaml.safe_load(file["text"]))
    jsonschema.validate(values, json.loads(interface.CHART_SCHEMAS["tenants-chart"].read_text()))
