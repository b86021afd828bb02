"""tempo-admission as docs/kustomize.md installs it: an overlay, a certificate, two replicas of a Service."""

import contextlib
import copy
import itertools
import json
import os
import shutil
import subprocess

import yaml

from harness.balancer import Balancer
from harness.processes import free_port, wait_until
from harness.replica import Replica
from harness.scanner import access_flags
from harness.tools import MANIFESTS, binary, make_certs

NAMESPACE = "tempo-admission"
NAME = "tempo-admission"
CONFIGURATIONS = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
GOSSIP_RING = {
    "apiVersion": "v1", "kind": "Service",
    "metadata": {"name": "probe", "labels": {"app.kubernetes.io/name": "tempo",
                                             "app.kubernetes.io/component": "gossip-ring"}},
    "spec": {"clusterIP": "None", "ports": [{"name": "gossip-ring", "port": 7946}]},
}


class Installation:
    """One overlay on one cluster. Only the Service's port number differs from the manifests: 443 needs root."""

    name = NAME
    namespace = NAMESPACE
    guarded_namespace = "default"  # The webhooks select it, so a probe there shows whether they are called.

    def __init__(self, cluster, folder, overlay="enforce", policy=None, replicas=2, extra_arguments=()):
        self.cluster = cluster
        self.folder = folder
        self.certificates = folder / "certificates"
        self.replicas = []
        self._overlay = overlay
        self._policy = policy
        self.port = free_port()
        self._numbers = itertools.count()
        self._extra_arguments = extra_arguments
        self._balancer = None
        self._wanted_replicas = replicas

    def start(self):
        self.folder.mkdir(parents=True)
        make_certs("issue", self.certificates)
        self.apply()
        self.run_pods()

    def run_pods(self):
        """What a cluster does once the overlay is applied; returns when the API server calls the replicas."""
        service = self.cluster.api.get("Service", self.namespace, self.name).body
        self._balancer = Balancer(service["spec"]["clusterIP"], self.port)
        for _ in range(self._wanted_replicas):
            self.add_replica()
        self.wait_until_called()

    def apply(self):
        """kubectl apply -k, as an operator does after every change."""
        kustomization = self._write_kustomization()
        self.cluster.kubectl("apply", "-k", str(kustomization))

    def add_replica(self):
        deployment = self.cluster.api.get("Deployment", self.namespace, self.name).body
        folder = self.folder / f"pod-{next(self._numbers)}"
        access = self._access_of(deployment["spec"]["template"]["spec"], folder)
        replica = Replica(folder, deployment, self._object, [*access, *self._extra_arguments])
        replica.wait_ready()
        self.replicas.append(replica)
        self.route()
        if not self.cluster.has_controllers:
            self.report_ready(len(self.replicas))
        return replica

    def report_ready(self, replicas):
        """Writes the Deployment's status, as its controller does."""
        status = {"replicas": replicas, "readyReplicas": replicas}
        assert self.cluster.api.merge("Deployment", self.namespace, self.name, {"status": status}, "status").ok

    def roll_out(self):
        """What the Deployment's controller does when its pods have changed: new ones take the place of the old."""
        old, self.replicas = self.replicas, []
        for _ in old:
            self.add_replica()
        for replica in old:
            replica.process.kill()
        self.cut_connections()

    def route(self, *replicas):
        """Points the Service at these replicas, or at all of them."""
        self._balancer.set_endpoints([r.address for r in replicas or self.replicas])

    def route_to(self, *addresses):
        """Points the Service at something else, or at nothing without an address, and cuts open connections."""
        self._balancer.set_endpoints(addresses)
        self._balancer.cut_connections()

    def cut_connections(self):
        """Resets every connection through the Service."""
        self._balancer.cut_connections()

    def sync_volumes(self):
        for replica in self.replicas:
            replica.sync_volumes()

    def use_policy(self, text):
        """A policy in the ConfigMap; returns when every replica uses it."""
        if self._object("ConfigMap", f"{self.name}-policy")["data"]["policy.yaml"] == text:
            return
        answer = self.cluster.api.merge("ConfigMap", self.namespace, f"{self.name}-policy", {"data": {"policy.yaml": text}})
        assert answer.ok, answer.message
        self.sync_and_wait("policy")

    def sync_and_wait(self, what):
        """Brings the volumes to the pods; returns when every replica has loaded `what`: policy or certificate."""
        before = [replica.reloads(what) for replica in self.replicas]
        self.sync_volumes()
        for replica, then in zip(self.replicas, before):
            wait_until(lambda: replica.reloads(what) > then, f"{replica.name} to load its {what}")

    @contextlib.contextmanager
    def edited_webhooks(self, edit, kinds=CONFIGURATIONS):
        """Calls edit(webhook) on each webhook of the configurations, and puts them back as they were."""
        before = {kind: self.cluster.api.get(kind, None, self.name).body["webhooks"] for kind in kinds}
        edited = copy.deepcopy(before)
        for webhooks in edited.values():
            for webhook in webhooks:
                edit(webhook)
        self._store_webhooks(edited)
        try:
            yield
        finally:
            self._store_webhooks(before)

    def register(self, policy_file):
        """Gives the configurations the webhooks that `policy webhooks` prints for a policy, fail-closed."""
        done = subprocess.run([binary(), "policy", "webhooks", "--policy", str(policy_file), "--fail-closed"],
                              check=True, text=True, capture_output=True)
        self.use_webhooks(yaml.safe_load_all(done.stdout))

    def use_webhooks(self, configurations):
        """Gives the installed configurations the webhooks of these, with the installation's address and CA."""
        client = {kind: self.cluster.api.get(kind, None, self.name).body["webhooks"][0]["clientConfig"]
                  for kind in CONFIGURATIONS}
        self._store_webhooks({
            configuration["kind"]: [{**webhook, "clientConfig": client[configuration["kind"]]}
                                    for webhook in configuration["webhooks"]]
            for configuration in configurations})

    def _store_webhooks(self, webhooks_of_kind):
        for kind, webhooks in webhooks_of_kind.items():
            configuration = self.cluster.api.get(kind, None, self.name).body
            answer = self.cluster.api.replace({**configuration, "webhooks": webhooks})
            assert answer.ok, answer.message

    def wait_until_called(self):
        """The API server learns of a configuration a moment after it was written."""
        before = self._calls()
        wait_until(lambda: self._probe() and all(now > then for now, then in zip(self._calls(), before)),
                   "the API server to call the webhook", timeout=15)

    def remove(self):
        """As docs/install.md says: the configurations first, then nobody asks for an answer."""
        for kind in CONFIGURATIONS:
            self.cluster.api.delete(kind, None, self.name)
        wait_until(self._no_longer_called, "the API server to call no webhook", timeout=15)

    def stop(self):
        self.remove()
        for replica in self.replicas:
            replica.process.kill()
        if self._balancer:
            self._balancer.stop()

    def _access_of(self, pod, folder):
        """In place of the token that the kubelet mounts: flags with one for the pod's service account."""
        if not pod["automountServiceAccountToken"]:
            return []
        token = self.cluster.kubectl("create", "token", pod["serviceAccountName"], "--namespace", self.namespace).stdout
        return access_flags(self.cluster, folder / "token", token)

    def _probe(self):
        service = {**GOSSIP_RING, "metadata": {**GOSSIP_RING["metadata"], "namespace": self.guarded_namespace}}
        return self.cluster.api.create(service, dry_run=True)

    def _calls(self):
        return [self.cluster.webhook_calls("services.tempo-admission.io", kind)
                for kind in ("admit", "validating")]

    def _no_longer_called(self):
        before = self._calls()
        return self._probe() and self._calls() == before

    def _object(self, kind, name):
        answer = self.cluster.api.get(kind, self.namespace, name)
        assert answer.ok, answer.message
        return answer.body

    def _write_kustomization(self):
        folder = self.folder / "kustomization"
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        kustomization = {
            "apiVersion": "kustomize.config.k8s.io/v1beta1", "kind": "Kustomization",
            "resources": [os.path.relpath(MANIFESTS / "overlays" / self._overlay, folder.resolve())],
            "components": [os.path.relpath(self.certificates.resolve(), folder.resolve())],
            "patches": list(self._port_patches()),
        }
        if self._policy is not None:
            (folder / "policy.yaml").write_text(self._policy)
            kustomization["configMapGenerator"] = [{"name": f"{self.name}-policy", "namespace": NAMESPACE,
                                                    "behavior": "merge", "files": ["policy.yaml"]}]
        (folder / "kustomization.yaml").write_text(yaml.safe_dump(kustomization))
        return folder

    def _port_patches(self):
        yield self._port_patch("Service", ["/spec/ports/0/port"])
        for phase in ("mutating", "validating"):
            shipped = yaml.safe_load((MANIFESTS / "base" / f"{phase}-webhooks.yaml").read_text())
            yield self._port_patch(shipped["kind"], [f"/webhooks/{index}/clientConfig/service/port"
                                                     for index in range(len(shipped["webhooks"]))])

    def _port_patch(self, kind, paths):
        operations = [{"op": "replace", "path": path, "value": self.port} for path in paths]
        return {"target": {"kind": kind, "name": self.name}, "patch": json.dumps(operations)}
