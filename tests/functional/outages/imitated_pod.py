"""Runs the Tempo container of a workload as a kubelet would, in an imitation of the directories of Grafana's image.

The caller must be root, in network and mount namespaces of its own. Memory limits are not applied.
"""

import os
import socket
import subprocess
import time
from pathlib import Path

from support.objects import Tree, container_of, pod_of

POD_IP, CLUSTER_IP = "192.0.2.10", "192.0.2.200"  # Only the first one belongs to the pod.
IMAGE_USER = 10001
# The directories come from cmd/tempo/Dockerfile and its distroless base. Root owns all but the last one.
IMAGE_DIRECTORIES = {".": 0o755, "etc": 0o755, "tmp": 0o1777, "var": 0o755, "var/lib": 0o755, "var/tempo": 0o700}
START_SECONDS = 90


def run(*command: str | Path) -> None:
    subprocess.run(command, check=True, capture_output=True)


def curl(url: str, *options: str | Path, body: bytes | None = None) -> tuple[int, bytes]:
    """Returns the status, which is 0 without a response, and the response with its headers. No certificate is verified."""
    data = () if body is None else ("--data-binary", "@-")
    command = ["curl", "--silent", "--insecure", "--noproxy", "*", "--max-time", "20", "--include", "--write-out", "%{http_code}"]
    output = subprocess.run([*command, *data, *options, url], input=body, capture_output=True, check=False).stdout
    return int(output[-3:]), output[:-3]


class Pod:
    def __init__(self, root: Path, program: Path, workload: Tree, files: dict[str, str]) -> None:
        self.root, self.container = root, container_of(workload)
        self.user = pod_of(workload).get("securityContext", {}).get("runAsUser", IMAGE_USER)
        self.log = root.with_name("log")
        self.client_certificate = ("--cert", root / "tls/tls.crt", "--key", root / "tls/tls.key")
        self._set_up_network()
        self._unpack_image(program)
        self._mount_volumes(pod_of(workload)["volumes"], files)

    def _set_up_network(self) -> None:
        run("ip", "link", "add", "eth0", "type", "veth", "peer", "name", "peer0")
        run("ip", "address", "add", f"{POD_IP}/32", "dev", "eth0")
        for device in ("lo", "eth0", "peer0"):
            run("ip", "link", "set", device, "up")

    def _unpack_image(self, program: Path) -> None:
        for name, mode in IMAGE_DIRECTORIES.items():
            (self.root / name).mkdir(exist_ok=True)
            (self.root / name).chmod(mode)
        os.chown(self.root / "var/tempo", IMAGE_USER, IMAGE_USER)
        (self.root / "etc/hosts").write_text(f"127.0.0.1 localhost\n{CLUSTER_IP} tempo\n")
        (self.root / "tempo").touch()
        run("mount", "--bind", program, self.root / "tempo")

    def _mount_volumes(self, volumes: list[Tree], files: dict[str, str]) -> None:
        for mount in self.container["volumeMounts"]:
            source = next(volume for volume in volumes if volume["name"] == mount["name"])
            directory = self.root / mount["mountPath"].lstrip("/")
            directory.mkdir(parents=True, exist_ok=True)
            os.chown(directory, 0, 0)
            directory.chmod(0o777 if "emptyDir" in source else 0o755)
            if "configMap" in source:
                for name, text in files.items():
                    (directory / name).write_text(text)
            if "secret" in source:
                run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=tempo",
                    "-keyout", directory / "tls.key", "-out", directory / "tls.crt")
                (directory / "tls.key").chmod(0o644)

    def execute(self, words: list[str]) -> subprocess.Popen[bytes]:
        with self.log.open("ab") as log:
            return subprocess.Popen(["chroot", f"--userspec={self.user}:{self.user}", "--", self.root, *words], stdout=log, stderr=log)

    def start(self) -> subprocess.Popen[bytes]:
        """Returns once Tempo has exited or is ready, or when the time is up."""
        process = self.execute(self.container.get("command", ["/tempo"]) + self.container.get("args", []))
        deadline = time.monotonic() + START_SECONDS
        while process.poll() is None and not self._is_ready() and time.monotonic() < deadline:
            time.sleep(1)
        return process

    def _is_ready(self) -> bool:
        return any(curl(f"{scheme}://127.0.0.1:3200/ready", *self.client_certificate)[0] == 200 for scheme in ("http", "https"))

    def failing_handler(self) -> str | None:
        """Returns the first probe or hook whose failure keeps a pod from becoming ready."""
        handlers = {"postStart": self.container.get("lifecycle", {}).get("postStart")}
        handlers |= {name: self.container.get(name) for name in ("readinessProbe", "livenessProbe")}
        return next((name for name, handler in handlers.items() if handler and not self._passes(handler)), None)

    def _passes(self, handler: Tree) -> bool:
        """The kubelet connects to the pod's address, and has no client certificate (pkg/probe/http/http.go)."""
        if "exec" in handler:
            return self.execute(handler["exec"]["command"]).wait() == 0
        if "tcpSocket" in handler:
            with socket.socket() as connection:
                return connection.connect_ex((POD_IP, handler["tcpSocket"]["port"])) == 0
        request = handler["httpGet"]
        return 200 <= curl(f"{request.get('scheme', 'HTTP').lower()}://{POD_IP}:{request['port']}{request['path']}")[0] < 400
