"""`scan` and `provision` with the contexts of the real kubectl, against an API server that takes client certificates."""

import contextlib
import http.server
import json
import os
import re
import subprocess
import threading
from pathlib import Path

import pytest
import yaml
from harness.control_plane import ControlPlane
from harness.objects import BAD_OVERRIDES, tenants
from harness.processes import Process, free_port, wait_until
from harness.provisioning import NAME, Tenants, declaration
from harness.tools import binary, make_certs, tool


class WithClientCertificates(ControlPlane):
    def _apiserver_argv(self, etcd, port):
        make_certs("client", self.folder / "user")
        return [*super()._apiserver_argv(etcd, port), f"--client-ca-file={self.folder / 'user' / 'ca.crt'}"]


@pytest.fixture(scope="module")
def cluster(folder):
    plane = WithClientCertificates(folder / "context-cluster")
    try:
        plane.start()
        yield plane
    finally:
        plane.stop()


class Desk:
    """A kubeconfig with a context for each way to log in, and a PATH with kubectl and our plugin."""

    def __init__(self, cluster, folder):
        self.folder, self.namespace = folder, cluster.create_namespace("desk")
        assert cluster.api.create(tenants(self.namespace, BAD_OVERRIDES, "runtime")).ok
        self.config = yaml.safe_load(cluster.kubeconfig.read_text())
        self.server = self.config["clusters"][0]["cluster"]
        self.token = self.config["users"][0]["user"]["token"]
        (folder / "tmp").mkdir()
        (folder / "kubectl").symlink_to(tool("kubectl"))
        (folder / "kubectl-tempo_admission").symlink_to(binary())
        # KUBERNETES_MASTER replaces localhost:8080, which kubectl asks if it has no server.
        self.environment = {"PATH": f"{folder}:{os.defpath}", "HOME": str(folder), "TMPDIR": str(folder / "tmp"),
                            "KUBECONFIG": str(folder / "config"), "KUBERNETES_MASTER": self.server["server"]}

    def use(self, user):
        self.config["users"].append({"name": "me", "user": user})
        self.config["contexts"].append({"name": "mine", "context": {"cluster": "e2e", "user": "me", "namespace": "default"}})
        self.config["current-context"] = "mine"

    def use_plugin(self, script):
        (self.folder / "login").write_text(f"#!/bin/sh\n{script}\n")
        (self.folder / "login").chmod(0o755)
        self.use({"exec": {"apiVersion": "client.authentication.k8s.io/v1", "command": str(self.folder / "login"),
                           "interactiveMode": "Never"}})

    def save(self):
        (self.folder / "config").write_text(yaml.safe_dump(self.config))

    def run(self, *arguments, program=None):
        self.save()
        done = subprocess.run([program or binary(), *arguments], env=self.environment, text=True, capture_output=True,
                              timeout=120, check=False)
        assert not list((self.folder / "tmp").iterdir()) and not self.proxies()
        return done

    def proxies(self):
        found = []
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):  # it has just ended
                if f"{self.folder}/tmp/".encode() in (process / "cmdline").read_bytes():
                    found.append(process.name)
        return found

    def assert_scans(self, context, *arguments, program=None):
        done = self.run(*arguments, program=program)
        assert (done.returncode, done.stderr) == (1, f"tempo-admission: using the context '{context}'\n")
        assert f"ConfigMap {self.namespace}/runtime" in done.stdout


@pytest.fixture
def desk(cluster, tmp_path_factory):
    return Desk(cluster, tmp_path_factory.mktemp("desk"))


def test_a_client_certificate_reads_all_namespaces(cluster, desk):
    user = cluster.folder / "user"
    desk.use({"client-certificate": str(user / "tls.crt"), "client-key": str(user / "tls.key")})
    name = re.search(r'403 Forbidden: .* User "(.*?)" cannot list', desk.run("scan").stderr)[1]
    cluster.kubectl("create", "clusterrolebinding", "certificate", "--clusterrole=cluster-admin", f"--user={name}")
    wait_until(lambda: desk.run("scan").returncode != 2, "the role to be in force")
    desk.assert_scans("mine", "scan")


def test_an_exec_plugin_logs_in_once_also_under_the_kubectl_plugin(desk):
    answer = {"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": desk.token}}
    desk.use_plugin(f"echo called >>{desk.folder}/calls; echo '{json.dumps(answer)}'")
    desk.assert_scans("mine", "tempo-admission", "scan", "-n", desk.namespace, "-n", "default", program="kubectl")
    assert (desk.folder / "calls").read_text() == "called\n"


def test_a_plugin_that_fails_is_named_and_heard(desk):
    desk.use_plugin("echo 'please log in' >&2; exit 7")
    done = desk.run("scan")
    assert done.returncode == 2 and "please log in" in done.stderr
    assert re.search("cannot list validatingwebhookconfigurations: .*login failed with exit code 7", done.stderr), done.stderr


def test_the_flags_choose_the_file_and_the_context(cluster, desk):
    desk.use({"token": "expired"})
    assert "401 Unauthorized" in desk.run("scan").stderr
    desk.assert_scans("e2e", "scan", "--context", "e2e")
    desk.assert_scans("e2e", "scan", "--kubeconfig", cluster.kubeconfig)


@pytest.mark.parametrize("current", ["", "misspelt", "no-cluster"])
def test_a_kubeconfig_without_a_usable_context_is_refused(desk, current):
    desk.config["contexts"].append({"name": "no-cluster", "context": {"user": "admin"}})
    desk.config["current-context"] = current
    done = desk.run("scan")
    assert done.returncode == 2 and "found no context" in done.stderr and "using the context" not in done.stderr


def test_the_proxy_variable_and_the_path_of_the_server_are_used(desk):
    asked = []

    class Proxy(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            asked.append(self.path)
            self.send_error(418)

    with http.server.HTTPServer(("127.0.0.1", 0), Proxy) as proxy:
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        # Go takes no proxy for 127.0.0.1. Without one, this address would reach the same server.
        desk.server["server"] = url = f"http://0.0.0.0:{proxy.server_port}/k8s/clusters/a"
        desk.environment["HTTP_PROXY"] = f"http://127.0.0.1:{proxy.server_port}"
        assert "cannot list validatingwebhookconfigurations: 418" in desk.run("scan").stderr
        proxy.shutdown()
    assert asked == [f"{url}/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations?limit=100"]


def test_a_user_of_one_namespace_needs_no_right_to_a_kind_that_is_not_defined(cluster, desk):
    for command in ("create serviceaccount viewer", f"create rolebinding v --role v --serviceaccount {desk.namespace}:viewer",
                    "create role v --verb=list --resource=configmaps,services,deployments,statefulsets,daemonsets"):
        cluster.kubectl("-n", desk.namespace, *command.split())
    desk.use({"token": cluster.kubectl("-n", desk.namespace, "create", "token", "viewer").stdout})
    desk.assert_scans("mine", "scan", "-n", desk.namespace)


def test_provision_writes_to_a_context_that_is_named(cluster, desk):
    release = Tenants(cluster, desk.folder).declare(**declaration("a"))
    command = ("provision", "--backend=gateway", "-n", release.namespace, f"--config-map={NAME}")
    assert desk.run(*command, "--apply").returncode == 2 and release.versions() == {}
    assert desk.run(*command, "--apply", "--context=e2e").returncode == 0
    assert release.login("read-a")[0]
    assert desk.run(*command).stdout.endswith("everything is as declared\n")


def test_a_scanner_leaves_no_port_no_file_and_after_a_kill_no_kubectl(cluster, desk):
    desk.save()
    scanner = Process([binary(), "scan", "-n", desk.namespace, "--every=1s", "--event-renewal=1s",
                       f"--health-listen=127.0.0.1:{free_port()}"], desk.folder / "log", desk.environment)
    try:
        wait_until(lambda: "FindingsRemain" in cluster.kubectl("describe", "configmap", "-n", desk.namespace).stdout, "a renewal")
        proxy, = desk.proxies()
        listening = {f"socket:[{row[9]}]" for table in ("tcp", "tcp6") if Path("/proc/net", table).exists()
                     for row in map(str.split, Path("/proc/net", table).read_text().splitlines()) if row[3] == "0A"}
        assert not listening & {os.readlink(link) for link in Path(f"/proc/{proxy}/fd").iterdir()}
        assert not list((desk.folder / "tmp").iterdir())
    finally:
        scanner.kill()
    wait_until(lambda: not desk.proxies(), "kubectl to end")
