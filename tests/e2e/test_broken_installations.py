"""In each state of an installation, the report's verdict must agree with what then happens to a bad write."""

import base64
import contextlib
import json
import socket
import subprocess

import pytest
from harness.installation import CONFIGURATIONS, NAME
from harness.objects import GOOD_OVERRIDES, tenants
from harness.processes import wait_until
from harness.release import Release
from harness.scanner import access_flags, scan
from harness.server import Server
from harness.tools import binary, make_certs

POLICY = {"tenants": [{"name": "overrides", "limits": [{"path": "ingestion.rate_limit_bytes", "max": "500kB"}]}]}
WITHIN_CAP, ABOVE_CAP = GOOD_OVERRIDES.replace("1000000", "400000"), GOOD_OVERRIDES
FLAGS = "events.enabled=true,policyCheck.enabled=false,timeoutSeconds=2"


class Site:
    """A release, and a namespace with one tenant that is within the cap."""

    def __init__(self, release, mode):
        self.release, self.mode, self.cluster = release, mode, release.cluster
        self.namespace = self.cluster.create_namespace("probed")
        assert self.cluster.api.create(tenants(self.namespace, WITHIN_CAP)).ok

    def scan(self, token=None):
        flags = access_flags(self.cluster, self.release.folder / "token", token)
        return scan("--policy=installed", "--format=json", "-n", self.namespace, *flags)

    def report(self, token=None):
        done = self.scan(token)
        assert done.returncode == 0, done.stderr
        return json.loads(done.stdout)

    def catches_a_bad_write(self):
        """An enforcing webhook refuses the write, and an auditing one admits and counts it."""
        before = self.counted()
        answer = self.cluster.api.create(bad := tenants(self.namespace, ABOVE_CAP))
        self.cluster.api.delete("ConfigMap", self.namespace, bad["metadata"]["name"])
        return "tenants/above-maximum" in answer.message if self.mode == "enforce" else answer.ok and self.counted() > before

    def counted(self):
        return self.release.replicas[0].metric("tempo_admission_refusals_total")

    def set_status(self, **status):
        assert self.cluster.api.merge("Deployment", self.release.namespace, NAME, {"status": status}, "status").ok

    def certificates(self, name, *flags, **options):
        folder = self.release.folder / name
        make_certs("issue", folder, "--namespace", self.release.namespace, *flags, **options)
        return folder

    def trusting(self, pem):
        return self.release.edited_webhooks(lambda webhook: webhook["clientConfig"].update(caBundle=base64.b64encode(pem).decode()))

    @contextlib.contextmanager
    def other_pod(self, *flags):
        tls = self.release.replicas[0].folder / "etc/tempo-admission/tls"
        pod = Server(self.release.folder / "other-pod", [f"--tls-cert={tls}/tls.crt", f"--tls-key={tls}/tls.key", *flags])
        try:
            pod.wait_ready()
            self.release.route_to(pod.address)
            yield
        finally:
            pod.process.kill()

    @contextlib.contextmanager
    def other_policy(self, text):
        def store(policy):
            assert self.cluster.api.merge(*config_map, {"data": {"policy.yaml": policy}}).ok
            self.release.sync_and_wait("policy")

        config_map = ("ConfigMap", self.release.namespace, NAME)
        earlier = self.cluster.api.get(*config_map).body["data"]["policy.yaml"]
        store(text)
        try:
            yield
        finally:
            store(earlier)

    @contextlib.contextmanager
    def without(self, kind):
        saved = self.cluster.api.get(kind, None, NAME).body
        del saved["metadata"]["resourceVersion"]
        assert self.cluster.api.delete(kind, None, NAME).ok
        try:
            yield
        finally:
            assert self.cluster.api.create(saved).ok


@pytest.fixture(scope="module", params=[("audit", "Ignore"), ("enforce", "Fail")], ids=["audit", "enforce"])
def installed(request, cluster, folder):
    mode, failure_policy = request.param
    values = ("--set", f"mode={mode},failurePolicy={failure_policy},{FLAGS}", "--set-json", f"policy={json.dumps(POLICY)}")
    with Release(cluster, folder / f"probed-{mode}", *values, replicas=1) as release:
        yield Site(release, mode)


@pytest.fixture
def site(installed):
    """It starts healthy, so that each test sees the verdict turn."""
    installed.release.route_to(installed.release.replicas[0].address)
    installed.set_status(replicas=1, readyReplicas=1, updatedReplicas=1, observedGeneration=1)
    wait_until(lambda: installed.report()["verdict"]["answer"] == "yes", "a healthy report")
    assert installed.catches_a_bad_write()
    return installed


def wrong_ca(site):
    return site.trusting((site.certificates("stranger") / "ca.crt").read_bytes())


def empty_ca(site):
    return site.trusting(b"")


def expired_ca(site):
    return site.trusting((site.certificates("expired", "--ca-days", "20", "--days", "10", made="-30d") / "ca.crt").read_bytes())


@contextlib.contextmanager
def no_endpoints(site):
    site.release.route_to()
    yield


@contextlib.contextmanager
def firewall(site):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        site.release.route_to(silent.getsockname())
        yield


@contextlib.contextmanager
def no_ready_pod(site):
    """An expired certificate has this effect."""
    site.set_status(readyReplicas=0)
    with no_endpoints(site):
        yield


def older_policy(site):
    return site.other_pod("--policy=preset:default", f"--mode={site.mode}")


@contextlib.contextmanager
def stuck_rollout(site):
    site.set_status(replicas=2)
    policy = site.release.replicas[0].folder / "etc/tempo-admission/config/policy.yaml"
    with site.other_pod(f"--policy={policy}", "--mode=audit" if site.mode == "enforce" else "--mode=off"):
        yield


@pytest.mark.parametrize(("state", "result", "words"), [
    (wrong_ca, "does not answer", "Check the caBundle"), (empty_ca, "does not answer", "is empty"),
    (expired_ca, "does not answer", "expired at"), (no_endpoints, "does not answer", "endpoints"),
    (firewall, "does not answer", "firewall"), (no_ready_pod, "does not answer", "NO READY POD"),
    (older_policy, "answers", "another policy"), (stuck_rollout, "answers", "rollout is unfinished")])
def test_the_verdict_is_no_where_a_bad_write_is_not_caught(site, state, result, words):
    with state(site):
        wait_until(lambda: not site.catches_a_bad_write(), "the API server to see the change")
        done = site.scan()
    report = json.loads(done.stdout)
    assert (done.returncode, report["verdict"]["answer"], report["webhook"]["probe"]["result"]) == (0, "no", result)
    assert words in " ".join(report["verdict"]["reasons"])
    assert [row["ready"] for row in report["namespaces"]] == [result == "answers"]
    assert state is not firewall or "waiting for the webhook" in done.stderr


def test_the_validating_configuration_alone_answers_and_is_not_enough(site):
    with site.without(CONFIGURATIONS[0]):
        report = site.report()
        assert site.catches_a_bad_write()
    assert (report["webhook"]["probe"]["result"], report["verdict"]["answer"]) == ("answers", "no")


def test_the_mutating_configuration_alone_is_not_said_to_check_nothing(site):
    with site.without(CONFIGURATIONS[1]):
        done = site.scan()
        assert site.mode == "audit" or site.catches_a_bad_write()
    assert done.returncode == 2 and "only the mutating phase checks writes" in done.stderr


def test_an_answered_probe_stores_nothing_and_counts_no_refusal(site):
    before = site.counted()
    assert site.report()["verdict"]["question"] == ("Is all well?" if site.mode == "enforce" else "May I enforce?")
    assert site.counted() == before
    assert "tempo-admission-probe" not in site.cluster.kubectl("get", "configmaps,events", "-A", "-o", "json").stdout


def test_policy_validate_tests_the_webhook_through_kubectl_without_a_tempo(site):
    def printed():
        return subprocess.run([binary(), "policy", "validate", "installed"], env=site.cluster.environment(), text=True,
                              capture_output=True, check=True).stdout

    assert "The webhook answers" in printed()
    with no_endpoints(site):
        assert "The webhook does not answer" in printed()


def test_a_user_who_may_only_read_learns_that_nothing_was_tested(site):
    kubectl, name = site.cluster.kubectl, site.namespace
    kubectl("create", "serviceaccount", "reader", "-n", name)
    kubectl("create", "clusterrole", name, "--verb=get,list", "--resource=*.*")
    kubectl("create", "clusterrolebinding", name, "--clusterrole", name, f"--serviceaccount={name}:reader")
    report = site.report(kubectl("create", "token", "reader", "-n", name).stdout)
    assert (report["verdict"]["answer"], report["namespaces"][0]["ready"]) == ("not known", True)
    assert "you may not create configmaps" in report["webhook"]["probe"]["reason"]


@pytest.mark.parametrize("selection", [
    {"names": ["limits-*"]}, {"selector": {"matchLabels": {"team": "a"}}, "namespaces": ["probed-*"]},
    {"selector": {"matchExpressions": [{"key": "tier", "operator": "Exists"}]}, "chart": "traces"}])
def test_a_policy_without_the_presets_rules_is_probed_with_an_object_of_its_own(site, selection):
    file = site.release.folder / "own-policy.yaml"
    file.write_text(json.dumps({"apiVersion": "tempo-admission.io/v1alpha1", "kind": "Policy",
                                "tenants": [{"name": "own", "key": "limits.yaml", "format": "overrides", **selection}]}))
    with site.release.edited_webhooks(lambda _: None), site.other_policy(file.read_text()):
        site.release.register(file)
        wait_until(lambda: site.report()["webhook"]["probe"]["result"] == "answers", "an answer")
