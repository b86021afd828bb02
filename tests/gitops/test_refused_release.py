"""What a refusal does to a release of Tempo, and the ways out of docs/troubleshooting.md, typed in as they are."""

import json
import shutil
import subprocess

import pytest
from cluster import HELMS
from harness import charts
from harness.documented import Reader, sections, shell_blocks
from harness.tools import binary, tool

PAGE = sections("troubleshooting.md")
ROLL_BACK, LIST_LEFTOVERS, CHECK_FIRST = shell_blocks(PAGE["A refused helm upgrade"])
SHOW_REASON, GIVE_UP_TENANTS = shell_blocks(PAGE["A stuck helm uninstall"])
POLICY = """\
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
mode: enforce
services:
- name: services
  selector: {matchLabels: {app.kubernetes.io/name: tempo}}
  annotations: {example.com/seen: "true"}
tenants:
- name: overrides
  selector: {matchLabels: {app.kubernetes.io/name: tempo}}
  key: overrides.yaml
  format: overrides
  deleteProtection: true
  changes: {removalAnnotation: example.com/remove-tenants}
"""
CHART = "grafana-community/tempo-distributed"
UPGRADE = f"helm upgrade --install my-tempo {CHART} --namespace tempo -f values.yaml"
GOOD, TYPO = "rate_limit_bytes:", "rate_limit_byte:"


class Operator(Reader):
    """A reader with a chart of Tempo, whose namespace `tempo` is a new one."""

    def __init__(self, cluster, folder, port, helm):
        super().__init__(cluster, folder, port)
        (folder / "bin" / "helm").unlink()
        (folder / "bin" / "helm").symlink_to(tool(HELMS[helm]))
        shutil.copytree(charts.DISTRIBUTED, folder / CHART)
        self.cluster = cluster
        self.namespace = cluster.create_namespace("tempo")

    def type(self, command, exit_codes=(0,)):
        return super().type(command.replace("--namespace tempo", f"--namespace {self.namespace}"), exit_codes)

    def choose(self, everything):
        """`everything` adds a tenant and Services, drops a Service, and changes tempo.yaml."""
        (self.folder / "values.yaml").write_text(json.dumps({"chart": charts.OLDEST, "everything": everything}))

    def edit_tenants(self, old, new):
        self.edit(f"{CHART}/templates/configmaps.yaml", old, new)

    def status(self):
        return json.loads(self.type("helm status my-tempo --namespace tempo -o json"))["info"]["status"]

    def services(self):
        return {service["metadata"]["name"] for service in self.cluster.api.list("Service", self.namespace)}

    def data(self, suffix):
        return self.cluster.api.get("ConfigMap", self.namespace, f"my-tempo-{suffix}").body.get("data")


@pytest.fixture(params=HELMS)
def helm(request):
    return request.param


@pytest.fixture
def cluster(whole_cluster, helm):
    return whole_cluster.seen_by(helm)


@pytest.fixture
def operator(cluster, release, helm):
    policy, webhooks = release.folder / "policy.yaml", release.folder / "webhooks.yaml"
    policy.write_text(POLICY)
    webhooks.write_bytes(subprocess.check_output(
        [binary(), "policy", "webhooks", "--policy", policy, "--namespace", release.namespace, "--output", "helm"]))
    release.arguments += ("--set", "mode=enforce", "--set-file", f"policy.inline={policy}", "--values", webhooks)
    release.start()
    operator = Operator(cluster, release.folder / "operator", release.port, helm)
    yield operator
    release.remove()
    # Other tests compare all objects of the cluster, so the controllers must have finished.
    cluster.kubectl("delete", "namespace", operator.namespace)


def install_and_make_a_typo(operator):
    operator.choose(everything=False)
    operator.type(UPGRADE)
    operator.choose(everything=True)
    operator.edit_tenants(GOOD, TYPO)


def test_a_refused_upgrade_is_foreseen_half_applied_and_completed_by_the_next(operator):
    install_and_make_a_typo(operator)
    services, config, tenants = operator.services(), operator.data("config"), operator.data("runtime")
    assert "overrides/unknown-field" in operator.type(CHECK_FIRST, exit_codes=(1,))
    assert "overrides/unknown-field" in operator.type(CHECK_FIRST.splitlines()[-1], exit_codes=(1,))
    operator.type(f"{UPGRADE} --dry-run=server")

    assert "overrides/unknown-field" in operator.type(UPGRADE, exit_codes=(1,))
    assert operator.status() == "failed" and operator.data("runtime") == tenants
    assert operator.services() > services and operator.data("config") != config

    operator.edit_tenants(TYPO, GOOD)
    operator.type(CHECK_FIRST)
    operator.type(UPGRADE)
    assert operator.status() == "deployed" and "team-a" in operator.data("runtime")["overrides.yaml"]
    assert services - operator.services() == {"my-tempo-ingester"}


def test_the_way_back_from_a_refused_upgrade_restores_the_release(operator, helm):
    install_and_make_a_typo(operator)
    before = operator.services(), operator.data("config"), operator.data("runtime")
    operator.type(UPGRADE, exit_codes=(1,))
    assert ("no Service with the name" in operator.type(ROLL_BACK)) == (helm == "helm3")
    for leftover in operator.type(LIST_LEFTOVERS).split():
        operator.type(f"kubectl delete --namespace tempo {leftover}")
    assert operator.status() == "deployed"
    assert (operator.services(), operator.data("config"), operator.data("runtime")) == before


def test_a_stuck_uninstall_is_explained_and_ended(operator):
    operator.choose(everything=True)
    operator.type(UPGRADE)
    assert "tenants/delete-protected" in operator.type(SHOW_REASON, exit_codes=(1,))
    assert "failed to delete release" in operator.type("helm uninstall my-tempo --namespace tempo", exit_codes=(1,))
    assert operator.status() == "uninstalling" and operator.data("runtime") and not operator.services()
    operator.type(GIVE_UP_TENANTS)
    assert operator.data("runtime") is None
    assert operator.type("helm list --uninstalling --short --namespace tempo").strip() == ""
