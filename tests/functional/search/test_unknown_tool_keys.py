"""A key of a deployment tool that is not known hides no loss and no outage, unless it is known to supply values."""

import json

import pytest
from changed_installations import LOSS, NOT_KNOWN, PullRequest, Tempo, codes, compose_project, manifests
from planted_changes import CHANGES, values_with
from repositories import Report, ansible, argo, fleet, flux, flux_patch, helm_charts, helmfile, k3s, skaffold, terraform, text

CHART, VERSION = "tempo-distributed", "4.7.0"
TOOLS = {
    "helmfile": lambda values, keys: {"helmfile.yaml": helmfile(version=VERSION, values=[values], **keys)},
    "Flux": lambda values, keys: {"release.yaml": flux(VERSION, values=values, **keys)},
    "k3s": lambda values, keys: {"chart.yaml": k3s(version=VERSION, valuesContent=text(values), failurePolicy="retry", **keys)},
    "Fleet": lambda values, keys: {"fleet.yaml": fleet(version=VERSION, values=values, **keys)},
    "Argo CD": lambda values, keys: {"app.yaml": argo(version=VERSION, valuesObject=values, **keys)},
    "Skaffold": lambda values, keys: {"skaffold.yaml": skaffold(version=VERSION, overrides=values, **keys)},
    "Ansible": lambda values, keys: {"tasks.yaml": ansible(chart_version=VERSION, values=values, **keys)},
    "kustomize": lambda values, keys: {"kustomization.yaml": helm_charts(version=VERSION, valuesInline=values, **keys)},
    "Terraform": lambda values, keys: {"values.yaml": values, "main.tf": terraform(
        'values = [file("values.yaml")]' + "".join(f"\n{key} = true" for key in keys), f'"{VERSION}"')},
    "script": lambda values, keys: {"values.yaml": values, "up.sh": f"helm upgrade traces grafana/{CHART} --version {VERSION} "
                                    "-f values.yaml" + "".join(f" --{key}" for key in keys)},
}
UNKNOWN = {"nextYear": True}


def files(tool, keys, change=None):
    return TOOLS[tool](values_with(CHART, CHANGES[CHART][change] if change else {}), keys)


@pytest.mark.parametrize(("tool", "key"), [
    *(("helmfile", key) for key in ("rollbackOnFailure", "forceConflicts", "takeOwnership", "serverSide", "skipSchemaValidation")),
    *(("k3s", key) for key in ("serverSide", "forceConflicts", "driver")), ("Flux", "postRenderStrategy"),
    ("Fleet", "skipSchemaValidation"), ("Fleet", "disablePreProcess")])
def test_a_harmless_key_changes_nothing(tmp_path, tool, key):
    change = PullRequest(tmp_path, files(tool, {key: True}), files(tool, {key: True}, "a shorter retention"))
    assert codes(change.said()) == [LOSS] and Report(tmp_path / "head", {}).gaps == []


@pytest.mark.parametrize("tool", TOOLS)
@pytest.mark.parametrize("before", [{}, UNKNOWN], ids=["added", "kept"])
@pytest.mark.parametrize("loss", ["the compactor's retention", "another bucket"])
def test_a_loss_beside_an_unknown_key_fails_and_names_the_key(tmp_path, tool, before, loss):
    change = PullRequest(tmp_path, files(tool, before), files(tool, UNKNOWN, loss))
    [(code, message)] = change.said()
    assert code == NOT_KNOWN and "nextYear" in message and change.run("check").returncode == 1


@pytest.mark.parametrize("tool", TOOLS)
@pytest.mark.parametrize(("outage", "code"), [("no receiver", "config/unreachable-receiver"), ("no Kafka", "values/not-rendered")])
def test_an_outage_beside_an_unknown_key_fails(tmp_path, tool, outage, code):
    done = PullRequest(tmp_path, files(tool, UNKNOWN), files(tool, UNKNOWN, outage)).run("check")
    assert done.returncode == 1 and code in done.stdout.decode()


@pytest.mark.parametrize("tool", TOOLS)
def test_the_key_alone_is_listed_and_never_fails(tmp_path, tool):
    change = PullRequest(tmp_path, files(tool, {}), files(tool, UNKNOWN))
    assert change.said() == [] and change.run("check", ".", "--fail-on", "loss").returncode == 0
    assert ["nextYear" in gap["reason"] for gap in Report(tmp_path / "head", {}).gaps] == [True]


@pytest.mark.parametrize("project", [
    lambda tempo: compose_project(tempo, next_year=True),
    lambda tempo: manifests(tempo) | {"kustomization.yaml": {"resources": ["all.yaml"]} | UNKNOWN}], ids=["Compose", "kustomization"])
def test_an_unknown_key_beside_containers_hides_no_loss(tmp_path, project):
    change = PullRequest(tmp_path, project(Tempo("900h")), project(Tempo(None)))
    assert codes(change.said()) == [NOT_KNOWN] and change.run("check").returncode == 1


@pytest.mark.parametrize(("tool", "key"), [
    *(("helmfile", key) for key in ("secrets", "valuesTemplate", "setTemplate", "inherit", "nextYearsValues")), ("k3s", "valuesSecrets"),
    ("Argo CD", "fileParameters"), ("Skaffold", "setFiles"), ("Ansible", "set_values"), ("script", "reuse-values")])
def test_a_retention_may_move_into_a_key_that_supplies_values(tmp_path, tool, key):
    change = PullRequest(tmp_path, files(tool, {}), files(tool, {key: ["more"]}, "the compactor's retention"))
    assert set(codes(change.said())) == {NOT_KNOWN} and change.run("check").returncode == 0


@pytest.mark.parametrize(("keys", "is_complete"), [({}, False), ({"disablePreProcess": True}, True)])
def test_fleet_may_leave_variables_to_tempo(tmp_path, keys, is_complete):
    values = values_with(CHART, {"storage.trace.s3.secret_key": "${KEY}", "global.extraArgs": ["-config.expand-env=true"]})
    assert Report(tmp_path, TOOLS["Fleet"](values, keys)).complete == [is_complete]


@pytest.mark.parametrize("chart", [
    {"kind": "OCIRepository", "spec": {"url": f"oci://example.com/{CHART}", "ref": {"tag": VERSION}, "secretRef": {"name": "a"}}},
    {"kind": "OCIRepository", "spec": {"url": f"oci://example.com/{CHART}", "ref": {"semver": "~4.6"}, "interval": "1h"}},
    {"kind": "HelmChart", "spec": {"chart": CHART, "version": VERSION}}], ids=json.dumps)
def test_the_chart_that_a_helm_release_declares_inline_is_read(tmp_path, chart):
    change = PullRequest(tmp_path, *({"release.yaml": flux_patch(chart=chart, values=values_with(CHART, edits))}
                                     for edits in ({}, CHANGES[CHART]["the compactor's retention"])))
    assert codes(change.said()) == [LOSS]
    assert [(one["chart"], one["complete"]) for one in Report(tmp_path / "head", {}).installations] == [(CHART, True)]
