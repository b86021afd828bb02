"""`tempo-admission scan` against the control plane: once, or as a process that keeps scanning."""

import subprocess
import urllib.request

import yaml

from harness import volumes
from harness.processes import Process, free_port
from harness.tools import binary


def access_flags(cluster, token_file, token=None):
    """Writes the token, by default the administrator's; returns the flags with which `scan` reaches the API server."""
    kubeconfig = yaml.safe_load(cluster.kubeconfig.read_text())
    server = kubeconfig["clusters"][0]["cluster"]
    token_file.parent.mkdir(parents=True, exist_ok=True)
    token_file.write_text(token or kubeconfig["users"][0]["user"]["token"])
    return [f"--kube-url={server['server']}", f"--kube-ca-file={server['certificate-authority']}",
            f"--kube-token-file={token_file}"]


def scan(*arguments):
    return subprocess.run([binary(), "scan", *arguments], text=True, capture_output=True, timeout=120, check=False)


def scan_as_installed(installation, *more):
    """One pass of the installed scanner, with its account, arguments and policy."""
    return scan(*installed_arguments(installation), *more)


def installed_arguments(installation):
    """The flags of the installed scanner and of its account, without its pause and its port."""
    cluster, namespace, folder = installation.cluster, installation.namespace, installation.folder / "scanner"
    pod = cluster.api.get("Deployment", namespace, f"{installation.name}-scan").body["spec"]["template"]["spec"]
    for volume in pod.get("volumes", []):
        volumes.mount(folder / volume["name"], cluster.api.get("ConfigMap", namespace, volume["configMap"]["name"]).body)
    token = cluster.kubectl("create", "token", pod["serviceAccountName"], "--namespace", namespace).stdout
    arguments = [one.replace("/etc/tempo-admission", str(folder)) for one in pod["containers"][0]["args"][1:]]
    return [*(one for one in arguments if not one.startswith(("--every", "--health-listen"))),
            *access_flags(cluster, folder / "token", token)]


class Scanner:
    def __init__(self, log, *arguments):
        self.health = ("127.0.0.1", free_port())
        self.process = Process([binary(), "scan", *arguments, "--health-listen={}:{}".format(*self.health)], log)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()

    def gauges(self):
        """The lines of /metrics; none while nothing listens."""
        try:
            with urllib.request.urlopen("http://{}:{}/metrics".format(*self.health), timeout=5) as answer:
                return answer.read().decode().splitlines()
        except OSError:
            return []
