"""A stand-in for the Kubernetes API on the loopback, which misbehaves on request, and `scan --every` as a process."""

import http.server
import json
import signal
import ssl
import subprocess
import threading
from dataclasses import dataclass
from urllib.parse import parse_qsl, urlsplit

from program import BINARY, Serve, clean_environment, run, wait_until
from reviews import review

TOKEN = "marker-of-the-token"
PLURALS = {"Ingress": "ingresses", "NetworkPolicy": "networkpolicies"}


@dataclass
class Seen:
    resource: str
    query: dict
    token: str
    connection: int


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        api, url = self.server.api, urlsplit(self.path)
        resource, query = url.path.rsplit("/", 1)[1], dict(parse_qsl(url.query))
        api.requests.append(Seen(resource, query, self.headers.get("Authorization"), self.client_address[1]))
        fault = api.faults[resource].pop(0) if api.faults.get(resource) else None
        if fault:
            fault(self)
        elif "monitoring.coreos.com" in url.path and "servicemonitors" not in api.objects:
            self.answer(404, {"kind": "Status"})
        elif resource == "v1":
            self.answer(200, {"kind": "APIResourceList", "resources": [{"name": "servicemonitors"}]})
        else:
            self.answer(200, api.page(resource, query, url.path.partition("/namespaces/")[2].partition("/")[0]))

    def do_POST(self):
        api = self.server.api
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path.endswith("?dryRun=All"):
            api.dry_runs.append((self.path, event))
            api.on_dry_run(self)
        elif api.faults.get("events"):
            api.faults["events"].pop(0)(self)
        else:
            api.events.append(event)
            self.answer(201, event)

    def answer(self, status, body, **headers):
        text = body if isinstance(body, bytes) else json.dumps(body).encode()
        self.send_response(status)
        for name, value in {"Content_Length": len(text), **headers}.items():
            for line in value if isinstance(value, list) else [value]:
                self.send_header(name.replace("_", "-"), str(line))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *_):
        pass


class Getter(Handler):
    """Answers the GET of one object. `objects` and `faults` of the server are by name."""

    def do_GET(self):
        api, name = self.server.api, self.path.rsplit("/", 1)[1]
        api.requests.append(name)
        if api.faults.get(name):
            return api.faults[name].pop(0)(self)
        stored = api.objects.get(name)
        return self.answer(200, stored) if stored else self.answer(404, {"kind": "Status", "reason": "NotFound"})


class FakeApiServer:
    """`faults[resource]` lists what happens to the next requests: a function of the Handler, or None for a good answer."""

    def __init__(self, certs, folder, address="127.0.0.1", handler=Handler):
        self.objects, self.faults, self.requests, self.events = {}, {}, [], []
        self.dry_runs = []
        self.on_dry_run = status(403, {"kind": "Status", "message": 'User "reader" cannot create resource "configmaps"'})
        self.token_file = folder / "token"
        self.token_file.write_text(TOKEN + "\n")
        self._server = http.server.ThreadingHTTPServer((address, 0), handler)
        self._server.api = self
        self._server.handle_error = lambda *_: None  # the program hangs up on what it refuses
        self.port = self._server.server_port
        self.flags = ["--kube-url", f"{'https' if certs else 'http'}://{address}:{self.port}",
                      "--kube-token-file", self.token_file]
        if certs:
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(certs / "tls.crt", certs / "tls.key")
            self._server.socket = tls.wrap_socket(self._server.socket, server_side=True)
            self.flags += ["--kube-ca-file", certs / "ca.crt"]

    def __enter__(self):
        threading.Thread(target=self._server.serve_forever, args=(0.01,), daemon=True).start()
        return self

    def __exit__(self, *_):
        self._server.shutdown()
        self._server.server_close()

    def store(self, *objects):
        """As in a real list, an item has no kind and no apiVersion."""
        for obj in objects:
            metadata = {"namespace": "tempo", "uid": f"{obj['kind']}-{obj['metadata']['name']}", **obj["metadata"]}
            item = {key: value for key, value in obj.items() if key not in ("kind", "apiVersion")}
            plural = PLURALS.get(obj["kind"], obj["kind"].lower() + "s")
            self.objects.setdefault(plural, {})[metadata["uid"]] = {**item, "metadata": metadata}

    def page(self, resource, query, namespace=""):
        items = [item for item in self.objects.get(resource, {}).values() if namespace in ("", item["metadata"]["namespace"])]
        start = int(query.get("continue", "from+/=0").removeprefix("from+/="))
        end = start + int(query["limit"])
        return {"metadata": {"continue": f"from+/={end}"} if end < len(items) else {}, "items": items[start:end]}

    def asked(self, resource):
        return [request for request in self.requests if request.resource == resource]

    def scan(self, *arguments):
        return run("scan", *self.flags, *arguments)


def status(code, body=None, **headers):
    return lambda handler: handler.answer(code, {"kind": "Status"} if body is None else body, **headers)


def admitted_by(server, phases=("mutate", "validate")):
    """For `on_dry_run`: the object goes to a running `serve`, whose warnings go to the client."""
    def admit(handler):
        path, obj = handler.server.api.dry_runs[-1]
        body = review(obj, dryRun=True, namespace=path.split("/")[4])
        warnings = [text for phase in phases for text in server.post(phase, body).review.get("warnings", [])]
        handler.answer(201, obj, Warning=[f"299 - {json.dumps(text)}" for text in warnings])

    return admit


class Scanner(Serve):
    """`scan --every`, which scans again only when again() asks for it."""

    def __init__(self, api, log_file, *arguments):
        self.log_file = log_file
        with log_file.open("w") as log:
            self.process = subprocess.Popen(
                [BINARY, "scan", "--every", "1h", "--health-listen", "127.0.0.1:0", *map(str, [*api.flags, *arguments])],
                stdin=subprocess.DEVNULL, stderr=log, env=clean_environment())

    def __enter__(self):
        try:
            wait_until(self._ended, "the first scan has ended")
        except AssertionError:
            self.__exit__()
            raise
        self.health_port = self.lines("scanning")[0]["healthPort"]
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def again(self):
        before = self._ended()
        self.process.send_signal(signal.SIGHUP)
        wait_until(lambda: self._ended() > before, "another scan has ended")

    def _ended(self):
        return len(self.lines("scanned") + self.lines("scan failed"))
