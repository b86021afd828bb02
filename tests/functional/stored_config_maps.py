"""A Tempo of one workload and one ConfigMap, and an API server that answers a GET of a ConfigMap."""

import threading
from pathlib import Path
from typing import Any

from fake_api_server import FakeApiServer, Handler
from program import PATIENCE_SECONDS
from reviews import review
from support import objects
from support.objects import (
    in_namespace,
    mounting,
    named,
    tempo_version,
    with_spec,
)

FOR_BOTH = "storage: {trace: {backend: local, local: {path: /var/tempo/blocks}, wal: {path: /var/tempo/wal}}}\n"
ONLY_FOR_2 = FOR_BOTH + "ingester: {max_block_duration: 17m}\n"


def workload(tag: str, name: str) -> dict[str, Any]:
    return objects.workload(named("hill"), in_namespace(None), with_spec(selector=None), tempo_version(tag), mounting({"conf": name}))


def upgrade(name: str = "hill-config", **request: Any) -> str:
    """The review of a new image, from Tempo 2 to 3, for a workload that mounts the ConfigMap `name`."""
    apps = {"group": "apps", "version": "v1"}
    return review(workload("3.0.3", name), "UPDATE", workload("2.10.8", name), kind=apps | {"kind": "Deployment"},
                  resource=apps | {"resource": "deployments"}, **request)


class ConfigMapHandler(Handler):
    def do_GET(self) -> None:
        api, name = self.server.api, self.path.rsplit("/", 1)[1]
        api.last_request = (self.path, self.headers["Authorization"])
        api.is_answering.wait(2 * PATIENCE_SECONDS)
        if api.faults.get(name):
            api.faults[name].pop(0)(self)
        elif name in api.texts:
            self.answer(200, {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "namespace": "tempo"},
                              "data": {"tempo.yaml": api.texts[name]}})
        else:
            self.answer(404, {"kind": "Status", "reason": "NotFound"})


class ConfigMapServer(FakeApiServer):
    """`texts` has the tempo.yaml of each ConfigMap. Requests wait while `is_answering` is clear."""

    def __init__(self, certs: Path, folder: Path) -> None:
        super().__init__(certs, folder, handler=ConfigMapHandler)
        self.texts = {"hill-config": ONLY_FOR_2}
        self.last_request: tuple[str, str] | None = None
        self.is_answering = threading.Event()
        self.is_answering.set()

    def __exit__(self, *details: object) -> None:
        self.is_answering.set()
        super().__exit__(*details)
