"""Everything that the dashboard has a panel for, done to an installation: good and bad writes, no answer, bad callers."""

import socket
import time

from harness.installation import NAME, NAMESPACE
from harness.objects import BAD_OVERRIDES, GOOD_OVERRIDES, service, tempo_labels, tenants
from harness.processes import wait_until
from harness.tools import MANIFESTS
from harness.webhook_client import BODY, HEAD, Connection

SUPPRESSIONS = """\
suppressions:
- {code: overrides/foreign-org-id, reason: all teams share one tenant of Mimir}
"""
SHARED_MIMIR = GOOD_OVERRIDES + """\
    metrics_generator: {remote_write_headers: {X-Scope-OrgID: all}}
"""
GOOD_CONFIG = "server: {http_listen_port: 3200}\n"
NAMESPACES = ("tempo-staging", "tempo-prod")  # The manual's picture shows these names.
PAUSE = 0.05  # between two writes


def policy(mode):
    base = (MANIFESTS / "base" / "policy.yaml").read_text()
    return base.replace("\nmode: enforce\n", f"\nmode: {mode}\n") + SUPPRESSIONS


def tempo_config(namespace, text):
    return {**tenants(namespace, ""), "data": {"tempo.yaml": text}}


class Traffic:
    """Most writes are dry runs, so that nothing piles up; `bad_tenants` counts the files that Tempo would refuse."""

    def __init__(self, cluster, installation):
        self._cluster = cluster
        self._installation = installation
        for name in NAMESPACES:
            cluster.api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})  # It may exist already.
        self.bad_tenants = 0

    def write(self, seconds):
        """Every kind of object, Services and bad tenants in waves."""
        until = time.monotonic() + seconds
        for turn in range(10**6):
            for obj in self._objects(turn):
                self._cluster.api.create(obj, dry_run=True)
                time.sleep(PAUSE)
            if time.monotonic() > until:
                return

    def store_bad_tenants(self):
        """Real writes, for the counter that leaves out dry runs."""
        for namespace in NAMESPACES:
            self.bad_tenants += 1
            if self._cluster.api.create(tenants(namespace, BAD_OVERRIDES, "tempo-overrides")).ok:
                self._cluster.api.delete("ConfigMap", namespace, "tempo-overrides")

    def write_while_nobody_answers(self, seconds):
        self._installation.route_to()
        try:
            self.write(seconds)
        finally:
            self._installation.route()

    def call_badly(self):
        """What an API server never sends: no AdmissionReview, far too much, half a header, half a body, no TLS."""
        replica = self._installation.replicas[0]
        length = b"Content-Length: %d" % len(BODY)
        for request in (HEAD.replace(length, b"Content-Length: 2") + b"{}",
                        HEAD.replace(length, b"Content-Length: 999999999"), HEAD[:40],
                        HEAD.replace(length, b"Content-Length: 1000000") + b" " * 500_000):
            with Connection(replica.address, self._installation.certificates / "ca.crt") as connection:
                connection.send(request)
                connection.socket.recv(1)  # the answer, or the end after a timeout
        with socket.create_connection(replica.address, timeout=10) as silent:
            silent.recv(1)

    def break_the_policy(self):
        """A policy that no replica can load."""
        self._cluster.api.merge("ConfigMap", NAMESPACE, f"{NAME}-policy", {"data": {"policy.yaml": "mode: enforcing\n"}})
        self._installation.sync_volumes()
        for replica in self._installation.replicas:
            wait_until(lambda: replica.reloads("policy", "failure"), f"{replica.name} to refuse the policy")

    def _objects(self, turn):
        where = NAMESPACES[turn % len(NAMESPACES)]
        yield from (service(where) for _ in range(1 + turn % 4))
        yield tenants(where, SHARED_MIMIR)
        yield tempo_config(where, GOOD_CONFIG)
        if turn % 3 == 0:
            self.bad_tenants += 1
            yield tenants(where, BAD_OVERRIDES)
            yield tempo_config(where, GOOD_CONFIG.replace("server", "servr"))
        if turn % 5 == 0:  # no rule selects the Service, and the tenants are for an unknown version of Tempo
            yield service(where, labels=tempo_labels("querier", **{"app.kubernetes.io/managed-by": "tempo-operator"}))
            yield tenants(where, GOOD_OVERRIDES.replace("burst_size_bytes", "new_limit"),
                          labels=tempo_labels(**{"app.kubernetes.io/version": "9.0.0"}))
