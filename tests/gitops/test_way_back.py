"""Beside a cainjector that applies on the server, each tool can add and drop webhooks, and going back leaves none closed."""

import json
import shutil
import subprocess

import pytest
import yaml
from argo_cd import ArgoCluster
from harness.chart_output import KUBERNETES
from harness.installation import CONFIGURATIONS, NAME
from harness.objects import GOOD_OVERRIDES, tenants
from harness.processes import wait_until
from harness.release import CHART
from harness.scanner import access_flags, scan
from harness.tools import CACHE, DOCUMENTS, tool

RECOMMENDED = yaml.safe_load((CHART / "recommended-values.yaml").read_text())
AUDIT, ENFORCE = {"mode": "audit"}, {"mode": "enforce"}
PROTECTED = {"tenants": [{"name": "overrides", "deleteProtection": True}]}
TEAMS = {"tenants": [{"name": f"team-{number}", "names": [f"limits-{number}"], "key": "limits.yaml", "format": "overrides"}
                     for number in range(6)]}
ONLY_ANNOTATING = {"tenants": [{"name": "overrides", "mode": "audit"}, {"name": "declared-tenants", "mode": "audit"}],
                   "configs": [{"name": "config", "mode": "audit"}], "workloadMode": "audit", "operatorMode": "off"}
CHANGES = [(ENFORCE, {}), (ENFORCE, PROTECTED), (ENFORCE, TEAMS), (ENFORCE, ONLY_ANNOTATING), (ENFORCE, PROTECTED), (AUDIT, {})]


def values_of(modes, policy):
    """The Job that checks a policy needs a kubelet."""
    return RECOMMENDED | modes | {"certificates": {"source": "cert-manager"}, "policyCheck": {"enabled": False},
                                  "policy": RECOMMENDED["policy"] | policy}


def manifests(namespace, values):
    return subprocess.check_output([tool("helm"), "template", NAME, CHART, "--namespace", namespace, *KUBERNETES, "--values=-",
                                    "--api-versions=cert-manager.io/v1"], input=json.dumps(values), text=True)


def failure_policies(configurations):
    """Of the webhooks that send anything or fail closed."""
    return {(one["kind"], webhook["name"]): webhook["failurePolicy"] for one in configurations for webhook in one["webhooks"]
            if webhook.get("rules") or webhook["failurePolicy"] == "Fail"}


class Deployer:
    """A tool that brings the chart with its values into a namespace of its own."""

    def __init__(self, cluster):
        self.cluster, self.namespace = cluster, cluster.create_namespace("back")

    def configurations(self):
        return [self.cluster.api.get(kind, None, NAME).body for kind in CONFIGURATIONS]

    def names(self):
        return {(one["kind"], webhook["name"]) for one in self.configurations() for webhook in one["webhooks"]}

    def closed(self):
        return [name for name, policy in failure_policies(self.configurations()).items() if policy == "Fail"]

    def wait_for_the_injector(self):
        def owns_all(configuration):
            owned = [entry["fieldsV1"]["f:webhooks"] for entry in configuration["metadata"]["managedFields"]
                     if (entry["manager"], entry["operation"]) == ("cert-manager-cainjector", "Apply")]
            return owned and len(owned[0]) == len(configuration["webhooks"])

        wait_until(lambda: all(map(owns_all, self.configurations())), "cainjector to own every webhook", timeout=30, interval=0.2)

    def reach(self, modes, policy):
        """Deploys, and holds the cluster's webhooks to those of a first install."""
        self.deploy(values_of(modes, policy))
        self.wait_for_the_injector()
        wanted = [one for one in yaml.safe_load_all(manifests(self.namespace, values_of(modes, policy)))
                  if one and one["kind"] in CONFIGURATIONS]
        assert failure_policies(self.configurations()) == failure_policies(wanted)

    def remove(self):
        self.cluster.kubectl("delete", ",".join(CONFIGURATIONS), NAME, "--ignore-not-found")
        self.cluster.kubectl("delete", "clusterrole,clusterrolebinding", f"--selector=app.kubernetes.io/name={NAME}")
        self.cluster.kubectl("delete", "deployments", "--all", "--namespace", self.namespace)


class Helm(Deployer):
    flags = ()

    def helm(self, verb, *arguments):
        return self.cluster.helm(verb, NAME, *arguments, "--namespace", self.namespace, *self.flags)

    def deploy(self, values):
        self.helm("upgrade", CHART, "--install", *(f"--set-json={key}={json.dumps(value)}" for key, value in values.items()))


class FluxHelmRelease(Helm):
    """Helm 4 stands in for Flux's helm-controller, which is built on it."""

    flags = ("--force-conflicts",)


class FluxKustomization(Deployer):
    """It applies what `helm template` prints, so the chart cannot see what is installed."""

    def deploy(self, values):
        self.cluster.flux(manifests(self.namespace, values))


class ArgoCd(Deployer):
    """It syncs with the options of the manual's Application."""

    def deploy(self, values):
        shutil.rmtree(self.cluster.repository / NAME, ignore_errors=True)
        shutil.copytree(CHART, self.cluster.repository / NAME)
        source = {"path": NAME, "targetRevision": self.cluster.commit(), "helm": {"releaseName": NAME, "valuesObject": values}}
        options = yaml.safe_load((DOCUMENTS / "production" / "application.yaml").read_text())["spec"]["syncPolicy"]["syncOptions"]
        phase, message = self.cluster.sync_source(self.namespace, source, options)
        assert phase == "Succeeded", message


class WithCertManager(ArgoCluster):
    def _start(self, name, *arguments):
        if name == "repo-server":  # Argo CD starts last, and so knows all kinds.
            self.kubectl("create", "-f", str(CACHE / "gitops" / "crds"))
            self.kubectl("wait", "--for=condition=Established", "crd", "--all")
            self._run("cert-manager", [tool("cert-manager"), self.kubeconfig])
        super()._start(name, *arguments)


@pytest.fixture
def deployer(request, folder):
    kind, helm = request.param
    if kind is ArgoCd:
        cluster = WithCertManager(folder / "way-back")
        request.addfinalizer(cluster.stop)
        cluster.start()
    else:
        cluster = request.getfixturevalue("whole_cluster").seen_by(helm)
    made = kind(cluster)
    yield made
    made.remove()


def by(*tools):
    return pytest.mark.parametrize("deployer", tools, indirect=True, ids=lambda one: f"{one[0].__name__}-{one[1]}")


HELM_3, HELM_4 = (Helm, "helm3"), (Helm, "helm4")


@by(HELM_3, HELM_4, (FluxHelmRelease, "helm4"), (ArgoCd, "helm3"))
def test_every_change_passes_after_the_injector_owns_the_webhooks(deployer):
    deployer.reach(ENFORCE, TEAMS)
    deployer.reach(AUDIT, TEAMS)
    assert not deployer.closed()
    for modes, policy in CHANGES:
        deployer.reach(modes, policy)
        assert bool(deployer.closed()) == (modes is ENFORCE and policy is not ONLY_ANNOTATING)


@by(HELM_4)
def test_an_upgrade_frees_a_release_whose_way_back_has_failed(deployer):
    deployer.reach(AUDIT, {})
    deployer.reach(ENFORCE, PROTECTED)
    with pytest.raises(AssertionError, match="sideEffects: Required value"):
        deployer.helm("rollback", "1")
    assert deployer.closed()
    deployer.reach(AUDIT, {})
    assert not deployer.closed()


@by(HELM_3, HELM_4)
def test_a_rollback_passes_as_the_manual_gives_it(deployer):
    flags = ["--server-side=false"] if "v4." in deployer.cluster.helm("version").stdout else []
    deployer.reach(AUDIT, {})
    first = deployer.names()
    deployer.reach(ENFORCE, {})
    deployer.helm("rollback", "1")
    assert not deployer.closed()
    deployer.reach(ENFORCE, PROTECTED)
    deployer.helm("rollback", "1", *flags)
    assert not deployer.closed() and deployer.names() == first
    for modes, policy in ((ENFORCE, TEAMS), (AUDIT, {})):
        deployer.reach(modes, policy)
    assert not deployer.closed()


@by(HELM_4)
def test_a_retired_webhook_misleads_no_scan_and_can_be_removed(deployer, folder):
    cluster, guarded = deployer.cluster, deployer.cluster.create_namespace("guarded")
    left_out = cluster.create_namespace("left-out")
    for namespace in (guarded, left_out):
        assert cluster.api.create(tenants(namespace, GOOD_OVERRIDES)).ok
    narrowed = AUDIT | {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": guarded}}}

    def scanned():
        return scan("--policy", "installed", "-n", guarded, "-n", left_out, *access_flags(cluster, folder / "retired-token")).stdout

    deployer.reach(narrowed, {})
    needed, before = deployer.names(), scanned()
    deployer.reach(narrowed, PROTECTED)
    deployer.reach(narrowed, {})
    assert deployer.names() > needed and scanned() == before
    # No process stands behind kwok's pods, and that is all that the guarded namespace lacks.
    assert " not ready: the webhook does not answer\n" in before
    deployer.remove()
    deployer.reach(narrowed, {})
    assert deployer.names() == needed


@by((FluxKustomization, "helm4"))
def test_a_kustomization_goes_back_as_it_is_and_drops_a_webhook_by_force(deployer):
    for modes in (ENFORCE, AUDIT, ENFORCE, AUDIT):
        deployer.reach(modes, PROTECTED)
    assert not deployer.closed()
    with pytest.raises(AssertionError, match="sideEffects: Required value"):
        deployer.reach(AUDIT, {})
    deployer.reach(AUDIT | {"webhookAnnotations": {"kustomize.toolkit.fluxcd.io/force": "enabled"}}, {})
