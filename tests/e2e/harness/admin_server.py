"""A stand-in for the admin API of Grafana Enterprise Traces. What is not documented about the real one is a Quirk."""

import base64
import datetime
import http.server
import json
import re
import secrets
import ssl
import threading
from dataclasses import dataclass

MARKER = "marker-that-no-output-may-have"
KINDS = ("tenants", "accesspolicies", "tokens")


@dataclass(frozen=True)
class Quirks:
    created: int = 200
    absent: int = 404
    stale_etag: int = 412
    bad_body: int = 400
    lists_inactive: tuple = KINDS
    page_size: int = 1_000_000
    put_resets_omitted: bool = False
    tokens_can_change: bool = True
    no_expiry: object = None
    hides_new_for: int = 0  # requests, as a cache would


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1
    disable_nagle_algorithm = True

    def serve(self):
        admin = self.server.admin
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        with admin.lock:
            status, answer, etag = admin.answer(self.command, self.path, self.headers, body)
        admin.after(self.command, self.path, body)
        text = json.dumps({**answer, "debug": MARKER} if status < 300 else {"error": MARKER}).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        if etag:
            self.send_header("ETag", etag)
        self.end_headers()
        self.wfile.write(text)

    do_GET = do_POST = do_PUT = serve

    def log_message(self, *_):
        pass


class AdminServer:
    """A test may replace `before`, which can return a status to answer with, and `after`, which runs ahead of the answer."""

    def __init__(self, quirks=None, certificates=None):
        self.quirks = quirks or Quirks()
        self.token = f"admin-{MARKER}"
        self.objects = {kind: {} for kind in KINDS}
        self.objects["tenants"]["__system__"] = {"name": "__system__", "status": "active"}
        self.values, self.writes, self.lock = {}, 0, threading.Lock()
        self.before = self.after = lambda method, path, body: None
        self._requests, self._created_at = 0, {}
        self._server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self._server.admin = self
        self._server.handle_error = lambda *_: None  # a run that is killed hangs up
        if certificates:
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(certificates / "tls.crt", certificates / "tls.key")
            self._server.socket = tls.wrap_socket(self._server.socket, server_side=True)
        self.url = f"{'https' if certificates else 'http'}://127.0.0.1:{self._server.server_port}"
        threading.Thread(target=self._server.serve_forever, args=(0.02,), daemon=True).start()

    def stop(self):
        self._server.shutdown()
        self._server.server_close()

    def working(self):
        """Returns {value: access policy} of the active tokens."""
        return {self.values.get(name): token["access_policy"] for name, token in self.objects["tokens"].items()
                if token["status"] == "active"}

    def answer(self, method, path, headers, body):
        self._requests += 1
        if headers.get("Authorization") != "Basic " + base64.b64encode(f":{self.token}".encode()).decode():
            return 401, {}, None
        if status := self.before(method, path, body):
            return status, {}, None
        kind, _, name = path.removeprefix("/admin/api/v3/").partition("?")[0].partition("/")
        if kind == "clusters":
            return 200, {"items": [{"name": "main"}]}, None
        self.writes += method != "GET"
        if method == "POST":
            return self._create(kind, body)
        if not name:
            return 200, {"items": self._list(kind, "include-non-active=true" in path)}, None
        if name not in self.objects[kind] or self._is_hidden(kind, name):
            return self.quirks.absent, {}, None
        stored = self.objects[kind][name]
        etag = f'"{hash(json.dumps(stored))}"'
        if method == "GET":
            return 200, stored, etag
        return self._replace(kind, name, body) if headers.get("If-Match") == etag else (self.quirks.stale_etag, {}, None)

    def _is_hidden(self, kind, name):
        return self._requests < self._created_at.get((kind, name), -1e9) + self.quirks.hides_new_for

    def _list(self, kind, wants_inactive):
        shows_inactive = wants_inactive and kind in self.quirks.lists_inactive
        return [item for name, item in self.objects[kind].items() if not self._is_hidden(kind, name)
                and (shows_inactive or item["status"] == "active")][:self.quirks.page_size] or None

    def _create(self, kind, body):
        name = body["name"]
        if name in self.objects[kind]:
            return 409, {}, None
        known = all(realm["tenant"] in {"*", *self.objects["tenants"]} for realm in body.get("realms", []))
        if not known or not re.fullmatch(r"[a-z0-9_-]{3,64}", name):
            return self.quirks.bad_body, {}, None
        stored = self.objects[kind][name] = self._normal(kind, {**body, "status": "active", "created_at": "2026-01-01T00:00:00Z"})
        self._created_at[kind, name] = self._requests
        if kind != "tokens":
            return self.quirks.created, stored, None
        self.values[name] = f"{MARKER}-{secrets.token_hex(8)}"
        return self.quirks.created, {**stored, "token": self.values[name]}, None

    def _replace(self, kind, name, body):
        stored = self.objects[kind][name]
        if kind == "tokens" and not self.quirks.tokens_can_change:
            body = {**stored, "status": body["status"]}
        self.objects[kind][name] = self._normal(kind, body if self.quirks.put_resets_omitted else {**stored, **body})
        return 200, {}, None

    def _normal(self, kind, item):
        """A server writes lists and times in its own way."""
        if kind == "accesspolicies":
            return {**item, "scopes": item["scopes"][::-1],
                    "realms": [{"label_policies": None, **realm} for realm in item["realms"][::-1]]}
        if kind == "tokens":
            time = item.get("expiration")
            in_utc = time and datetime.datetime.fromisoformat(time).astimezone(datetime.UTC).isoformat()
            return {**item, "expiration": in_utc or self.quirks.no_expiry}
        return item
