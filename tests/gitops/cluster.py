"""The API server of tests/e2e with controllers, a scheduler, cert-manager and kwok's nodes: releases come up and go away.

kwok only says that pods are ready; nothing runs in them and nothing connects to their addresses. The webhook runs
as processes behind the Service's address (harness/release.py).
"""

import copy
import json

from harness.control_plane import ControlPlane
from harness.processes import wait_until
from harness.tools import CACHE, tool

ALONE = ("--leader-elect=false", "--secure-port=0")
HELMS = {"helm3": "helm", "helm4": "helm4"}
UNRELATED = {"events", "events.events.k8s.io", "leases.coordination.k8s.io", "componentstatuses"}
NODES = ("kwok-1", "kwok-2")


class Cluster(ControlPlane):
    has_controllers = True
    _helm = "helm"

    def start(self):
        super().start()
        # Before the controllers: the garbage collector looks for new kinds only now and then.
        self.kubectl("create", "-f", str(CACHE / "gitops" / "crds"))
        self.kubectl("wait", "--for=condition=Established", "crd", "--all", "--timeout=30s")
        kubeconfig, keys = f"--kubeconfig={self.kubeconfig}", self.folder / "pki"
        self._run("kube-scheduler", [tool("kube-scheduler"), kubeconfig, *ALONE])
        self._run("kube-controller-manager", [
            tool("kube-controller-manager"), kubeconfig, *ALONE, f"--root-ca-file={keys / 'ca.crt'}",
            f"--service-account-private-key-file={keys / 'tls.key'}"])
        # With leases, because kwok's heartbeats come too late for the controllers, which then call all pods unready.
        self._run("kwok", [tool("kwok"), kubeconfig, "--manage-all-nodes", "--node-port=0",
                           "--node-lease-duration-seconds=40"])
        self._run("cert-manager", [tool("cert-manager"), self.kubeconfig])
        for name in NODES:
            node = {"apiVersion": "v1", "kind": "Node",
                    "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}}}
            self.kubectl("create", "-f", "-", stdin=json.dumps(node))
        self.kubectl("wait", "--for=condition=Ready", "node", "--all", "--timeout=60s")

    def _apiserver_argv(self, etcd, port):
        # kwok watches in a way that the API server turns into a streamed list, which conda-forge's old etcd cannot serve.
        return [*super()._apiserver_argv(etcd, port), "--feature-gates=WatchList=false"]

    def seen_by(self, helm):
        """The same cluster for another Helm."""
        other = copy.copy(self)
        other._helm = HELMS[helm]
        return other

    def helm(self, *arguments, check=True):
        return self._command([tool(self._helm), *arguments], check)

    def flux(self, manifests, *arguments):
        """Applies them as Flux does. Returns what became of each, by kind, namespace and name."""
        done = self._command([tool("flux"), self.kubeconfig, *arguments], True, manifests)
        return json.loads(done.stdout)

    def error_of_flux(self, manifests):
        """None if Flux has applied them."""
        done = self._command([tool("flux"), self.kubeconfig], False, manifests)
        return done.stderr if done.returncode else None

    def refusal_of_flux(self, manifests):
        """What Flux says of manifests that it cannot apply."""
        error = self.error_of_flux(manifests)
        assert error
        return error

    def create_namespace(self, prefix, labels=None):
        """Returns once the controllers have put into it what every namespace has."""
        name = super().create_namespace(prefix, labels)
        wait_until(lambda: self.api.get("ConfigMap", name, "kube-root-ca.crt").ok, "the CA's ConfigMap")
        wait_until(lambda: self.kubectl("get", "serviceaccount", "default", "-n", name, check=False).returncode == 0,
                   "the default ServiceAccount")
        return name

    def everything(self):
        """Kind, namespace and name of each object, whatever its kind."""
        kinds = set(self.kubectl("api-resources", "--verbs=list", "--output=name").stdout.split()) - UNRELATED
        listed = self.kubectl("get", ",".join(sorted(kinds)), "--all-namespaces", "--no-headers",
                              "--output=custom-columns=:kind,:metadata.namespace,:metadata.name").stdout
        return {tuple(line.split()) for line in listed.splitlines() if line}
