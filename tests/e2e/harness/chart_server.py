"""A chart repository and an OCI registry on loopback, which serve the same charts."""

import base64
import hashlib
import io
import json
import socket
import tarfile
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import yaml

MANIFEST = "application/vnd.oci.image.manifest.v1+json"


def archive(name: str, files: dict[str, str]) -> bytes:
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as tar:
        for path, text in files.items():
            entry = tarfile.TarInfo(f"{name}/{path}")
            entry.size = len(text.encode())
            tar.addfile(entry, io.BytesIO(text.encode()))
    return packed.getvalue()


class ChartServer(ThreadingHTTPServer):
    """`url` is the repository and `registry` the registry. Below `url`/private, the user "me" needs the password "word"."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url, self.registry = f"http://127.0.0.1:{self.server_port}", f"oci://127.0.0.1:{self.server_port}/charts"
        self.files: dict[str, bytes] = {}
        self.entries: dict[str, list[dict[str, Any]]] = {}
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *details: object) -> None:
        self.shutdown()
        self.server_close()

    def add(self, chart: dict[str, Any], packed: bytes) -> None:
        """`chart` is the Chart.yaml in `packed`."""
        name, file = chart["name"], f"{chart['name']}-{chart['version']}.tgz"
        self.entries.setdefault(name, []).append(chart | {"urls": [file]})
        self.files |= {f"/{file}": packed, "/index.yaml": yaml.safe_dump({"apiVersion": "v1", "entries": self.entries}).encode()}

        def store(folder: str, kind: str, content: bytes) -> dict[str, Any]:
            digest = f"sha256:{hashlib.sha256(content).hexdigest()}"
            self.files[f"/v2/charts/{name}/{folder}/{digest}"] = content
            return {"mediaType": kind, "digest": digest, "size": len(content)}

        manifest = json.dumps({
            "schemaVersion": 2, "mediaType": MANIFEST,
            "config": store("blobs", "application/vnd.cncf.helm.config.v1+json", json.dumps(chart).encode()),
            "layers": [store("blobs", "application/vnd.cncf.helm.chart.content.v1.tar+gzip", packed)]}).encode()
        store("manifests", MANIFEST, manifest)
        self.files[f"/v2/charts/{name}/manifests/{chart['version']}"] = manifest
        self.files[f"/v2/charts/{name}/tags/list"] = json.dumps({"tags": [one["version"] for one in self.entries[name]]}).encode()


class Handler(BaseHTTPRequestHandler):
    server: ChartServer

    def do_GET(self) -> None:
        content = self.server.files.get(self.path.removeprefix("/private").split("?")[0])
        is_refused = self.path.startswith("/private") and self.headers["Authorization"] != f"Basic {base64.b64encode(b'me:word').decode()}"
        self.send_response(401 if is_refused else 404 if content is None else 200)
        content = b"" if is_refused or content is None else content
        self.send_header("Content-Type", MANIFEST if "/manifests/" in self.path else "application/octet-stream")
        self.send_header("Content-Length", str(len(content)))
        self.send_header("Docker-Content-Digest", f"sha256:{hashlib.sha256(content).hexdigest()}")
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(content)

    do_HEAD = do_GET

    def handle(self) -> None:
        """Refuses a TLS handshake at once, as a registry does, instead of waiting for the end of a line."""
        if self.connection.recv(1, socket.MSG_PEEK) == b"\x16":
            self.connection.recv(65536)
            self.connection.sendall(b"HTTP/1.0 400 Bad Request\r\n\r\n")
        else:
            super().handle()

    def log_message(self, *details: object) -> None:
        pass
