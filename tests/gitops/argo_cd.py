"""An API server with Argo CD's real controller and repository server. It has no nodes, so the tests run the Jobs."""

import json
import os
import shutil
import subprocess
import tempfile

from cluster import ALONE
from harness.control_plane import ControlPlane
from harness.processes import Process, free_port, wait_until
from harness.provisioning import CHART, running_jobs
from harness.tools import CACHE, tool

API = "argoproj.io/v1alpha1"


def definition(kind):
    plural = kind.lower() + "s"
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    return {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": f"{plural}.argoproj.io"},
            "spec": {"group": "argoproj.io", "scope": "Namespaced", "names": {"kind": kind, "plural": plural},
                     "versions": [{"name": "v1alpha1", "served": True, "storage": True, "schema": schema}]}}


def own_object(api, kind, name, **rest):
    metadata = {"name": name, "namespace": "default", "labels": {"app.kubernetes.io/part-of": "argocd"}}
    return {"apiVersion": api, "kind": kind, "metadata": metadata, **rest}


class ArgoCluster(ControlPlane):
    def __init__(self, folder):
        super().__init__(folder)
        self.programs, self.repository, self.scratch = [], folder / "repository", tempfile.TemporaryDirectory()

    def start(self):
        super().start()
        self._apply(*map(definition, ("Application", "AppProject")))
        self.kubectl("wait", "--for=condition=Established", "crd", "--all")
        self._run("kube-controller-manager", [tool("kube-controller-manager"), f"--kubeconfig={self.kubeconfig}", *ALONE,
                                              "--controllers=garbagecollector"])
        anywhere = {"sourceRepos": ["*"], "destinations": [{"server": "*", "namespace": "*"}],
                    "clusterResourceWhitelist": [{"group": "*", "kind": "*"}]}
        self._apply(own_object("v1", "ConfigMap", "argocd-cm"), own_object(API, "AppProject", "default", spec=anywhere),
                    own_object("v1", "Secret", "argocd-secret", stringData={"server.secretkey": "of the test"}))
        shutil.copytree(CHART, self.repository / "chart")
        self.commit()
        redis, server = free_port(), free_port()
        self.programs.append(Process([tool("redis-server"), "--bind", "127.0.0.1", "--port", redis, "--save", ""],
                                     self.folder / "redis.log"))
        self._start("repo-server", redis, "--address=127.0.0.1", "--metrics-address=127.0.0.1", f"--port={server}", "--disable-tls")
        wait_until(lambda: "listening" in self.programs[-1].output(), "the repository server")
        self._start("application-controller", redis, f"--repo-server=127.0.0.1:{server}", "--repo-server-plaintext", "--namespace=default")

    def commit(self):
        """Commits all that is in the repository, and returns the revision."""
        author = ["-c", "user.name=test", "-c", "user.email=test@example.com"]
        for words in (["init"], ["add", "."], [*author, "commit", "--allow-empty", "-m", "Add"], ["rev-parse", "HEAD"]):
            done = subprocess.run(["git", *words], cwd=self.repository, check=True, capture_output=True, text=True)
        return done.stdout.strip()

    def stop(self):
        for program in self.programs:
            program.kill()
        self.scratch.cleanup()
        super().stop()

    def _start(self, name, redis, *flags):
        environment = {"ARGOCD_BINARY_NAME": f"argocd-{name}", "ARGOCD_FAKE_IN_CLUSTER": "true", "ARGOCD_GPG_ENABLED": "false",
                       "ARGOCD_SYNC_WAVE_DELAY": "0", "KUBECONFIG": str(self.kubeconfig), "TMPDIR": self.scratch.name,
                       "ARGOCD_ASK_PASS_SOCK": f"{self.scratch.name}/ask", "PATH": f"{CACHE / 'bin'}:{os.environ['PATH']}",
                       "KUBE_FEATURE_WatchListClient": "false"}
        self.programs.append(Process([tool("argocd"), f"--redis=127.0.0.1:{redis}", f"--metrics-port={free_port()}", *flags],
                                     self.folder / f"{name}.log", environment))

    def _apply(self, *objects):
        self.kubectl("apply", "--filename=-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def sync(self, tenants):
        """Syncs the values with pruning. Returns the phase and the message in which that ends."""
        helm = {"releaseName": "tenants", "values": json.dumps(tenants.values)}
        with running_jobs(self, tenants.namespace, tenants.folder / "hook"):
            return self.sync_source(tenants.namespace, {"path": "chart", "targetRevision": "HEAD", "helm": helm})

    def sync_source(self, name, source, options=()):
        """`name` is that of the Application and of its namespace."""
        spec = {"project": "default", "destination": {"server": "https://kubernetes.default.svc", "namespace": name},
                "source": {"repoURL": self.repository.as_uri(), **source}}

        def result():
            application = self.api.request("GET", f"/apis/{API}/namespaces/default/applications/{name}").body
            return "operation" not in application and application["status"]["operationState"]

        self._apply(own_object(API, "Application", name, spec=spec, operation={"sync": {"prune": True, "syncOptions": options}}))
        state = wait_until(result, "the end of the sync", timeout=60, interval=0.2)
        return state["phase"], state["message"]
