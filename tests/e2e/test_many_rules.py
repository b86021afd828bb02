"""A rule for each of 100 teams installs by client-side apply, and other programs' objects are not sent."""

import json
import subprocess

import pytest
import yaml
from harness.chart_output import template
from harness.objects import service, tenants
from harness.release import Release
from harness.tools import binary, make_certs

TEMPO = {"app.kubernetes.io/name": "tempo"}
SHARING = {"by namespace": lambda team: {"selector": {"matchLabels": TEMPO}, "namespaces": [team]},
           "by label": lambda team: {"selector": {"matchLabels": {**TEMPO, "team": team}}},
           "by name": lambda team: {"names": [f"{team}-overrides"]}}
APART = {"by label and namespace": lambda team: {"selector": {"matchLabels": {**TEMPO, "team": team}}, "namespaces": [team]},
         "by name and namespace": lambda team: {"names": [f"{team}-overrides"], "namespaces": [team]}}


def values_file(folder, selection, teams):
    names = [f"team-{number}" for number in range(teams)]
    policy = {"preset": "default",
              "tenants": [{"name": team, "key": "overrides.yaml", "format": "overrides", "deleteProtection": True, **selection(team)}
                          for team in names]}
    (folder / "values.json").write_text(json.dumps({"mode": "enforce", "policy": policy}))
    return folder / "values.json"


def is_warned_of(values):
    return "may refuse more than 256 KiB" in subprocess.check_output([binary(), "policy", "validate", values], text=True)


def client_side_apply(cluster, values, *arguments):
    done = template("--values", values, "--set", "policyCheck.enabled=false", *arguments, release="many", namespace="default")
    assert done.returncode == 0, done.stderr
    return cluster.kubectl("apply", "--dry-run=server", "--filename=-", stdin=done.stdout, check=False)


INJECTED = ("--set", "certificates.source=openshift")


@pytest.mark.parametrize("shape", SHARING)
def test_similar_rules_fit_even_with_a_ca_in_each_webhook(cluster, tmp_path, shape):
    make_certs("issue", tmp_path / "certificates")
    values = values_file(tmp_path, SHARING[shape], 100)
    done = client_side_apply(cluster, values, "--set", "certificates.source=secret,certificates.secret.name=given",
                             "--set-file", f"certificates.secret.caBundle={tmp_path / 'certificates' / 'ca-bundle.crt'}")
    assert done.returncode == 0 and not is_warned_of(values), done.stderr


@pytest.mark.parametrize("shape", APART)
def test_rules_that_share_no_webhook_fit(cluster, tmp_path, shape):
    values = values_file(tmp_path, APART[shape], 100)
    done = client_side_apply(cluster, values, *INJECTED)
    assert done.returncode == 0 and not is_warned_of(values), done.stderr


def test_the_most_rules_that_get_no_warning_fit_and_many_more_do_not(cluster, tmp_path):
    def values(teams):
        return values_file(tmp_path, APART["by label and namespace"], teams)

    most = next(teams for teams in range(100, 200) if is_warned_of(values(teams + 1)))
    done = client_side_apply(cluster, values(most), *INJECTED)
    assert done.returncode == 0, done.stderr
    assert "Too long" in client_side_apply(cluster, values(most + 30), *INJECTED).stderr


@pytest.mark.parametrize(("teams", "has_condition"), [(20, True), (21, False)])
def test_only_a_small_configuration_leaves_out_unchanged_writes(tmp_path, teams, has_condition):
    values = values_file(tmp_path, APART["by label and namespace"], teams)
    rendered = template("--values", values, "--set", "policyCheck.enabled=false", *INJECTED).stdout
    printed = subprocess.check_output([binary(), "policy", "webhooks", "--policy", values], text=True)
    for text in (rendered, printed):
        configuration, = (one for one in yaml.safe_load_all(text) if one and one["kind"] == "ValidatingWebhookConfiguration")
        assert ("changes-the-object" in str(configuration)) == has_condition


def test_other_programs_objects_are_not_sent(cluster, tmp_path):
    values = values_file(tmp_path, APART["by label and namespace"], 100)
    rules = [{"name": f"owner-{number}", "selector": {"matchLabels": {"team": f"team-{number}"}}, "annotations": {"a": "b"}}
             for number in range(100)]
    arguments = ("--values", values, "--set", "policyCheck.enabled=false", "--set-json", f"policy.services={json.dumps(rules)}")
    with Release(cluster, tmp_path / "release", *arguments, replicas=1):
        namespace = cluster.create_namespace("unrelated")
        calls = cluster.metric("apiserver_admission_webhook_request_total")
        loki = {"app.kubernetes.io/name": "loki", "team": "logs"}
        assert cluster.api.create(tenants(namespace, "", labels=loki)).ok and cluster.api.create(service(namespace, labels=loki)).ok
        assert cluster.metric("apiserver_admission_webhook_request_total") == calls
        assert cluster.api.create(service(namespace, labels={"team": "team-73"})).annotations["a"] == "b"
