"""The load behind the memory ceiling of docs/limits.md: connections, large bodies, fetched ConfigMaps and hostile YAML.

The ceiling allows for connections that have sent a header and half a TLS record. It does not cover a connection that has sent a URL of
16 KiB and an unfinished body (about 70 KiB), a client that never reads its refusals, or the queue of a log that nothing reads.
"""

import functools
import json
import os
import random
import re
import resource
import socket
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

from program import ROOT, wait_until
from reviews import gzipped_overrides, overrides, review, service
from stored_config_maps import ONLY_FOR_2, upgrade
from support.draws import draws
from support.objects import config_map, named

MIB = 1 << 20
DIALS = draws(2_400, 10_000)  # Both exceed the 2,048 connections that the server holds.
DIALLERS = 4
UNFINISHED_HEADER = 2  # a number for which Hoard.linger() sends one
COSTLY_SECONDS = 120  # On a slow machine or under a sanitizer, a costly review can outlast the usual 10 s of a call.
HEAD = b"POST /validate HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
HEADERS = "overrides:\n t:\n  metrics_generator:\n   remote_write_headers:\n" + "".join(f"    h{i:023}: a\n" for i in range(124_990))
DEPLOYMENT = (ROOT / "manifests/base/deployment.yaml").read_text()
POD_WORKERS = int(re.search(r"--workers=(\d+)", DEPLOYMENT)[1])
POD_LIMIT_MIB = int(re.search(r"limits: .*memory: (\d+)Mi", DEPLOYMENT)[1])
# The load's connections must not time out on a slow machine.
PATIENT_FLAGS = [f"--{phase}-timeout=5m" for phase in ("handshake", "header", "write", "body", "linger", "idle")]
BODY_BUDGET = 64 * MIB
CHARGED_BYTES = 20_000  # A body of this size shows in the metric of bytes in flight.
LARGEST_READS = 8  # They fill the memory for fetched ConfigMaps.


def status_of(server):
    return Path(f"/proc/{server.process.pid}/status").read_text(encoding="ascii")


def status_kib(server, field):
    return int(re.search(rf"{field}:\s+(\d+)", status_of(server))[1])


def peak_mib(server):
    return status_kib(server, "VmHWM") // 1024


@contextmanager
def many_descriptors():
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(hard, 2 * DIALS), hard))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, (soft, hard))


def raw(connection):
    """The socket below TLS, for a record that never ends."""
    return socket.socket(fileno=os.dup(connection.fileno()))


class Hoard:
    """Connections that hold as much as they can get, each in its own way."""

    def __init__(self, server):
        self.server, self.held, self.refused, self.lock = server, [], 0, threading.Lock()

    def dial(self, number):
        try:
            connection = self.server.dial(f"127.0.0.{2 + number % 8}", timeout=30)
            self.linger(connection, number)
        except OSError:
            with self.lock:
                self.refused += 1
            return
        with self.lock:
            self.held.append(connection)

    def linger(self, connection, number):
        fields = b"X: " + b"x" * 15_000
        if number % 16 == 0:  # a body that does not end
            connection.sendall(HEAD + b"Content-Length: %d\r\n\r\n" % (16 * MIB) + b"{" * 30_000)
        elif number % 16 == 1:  # a client that never reads
            body = review(overrides("overrides:\n" + "".join(f"  t{i}:\n" for i in range(60)))).encode()
            connection.sendall((HEAD + b"Content-Length: %d\r\n\r\n" % len(body) + body) * 3)
        else:  # a header that does not end, then half a TLS record
            connection.sendall(HEAD + fields)
        with raw(connection) as below:
            below.sendall(b"\x17\x03\x03\x40\x10" + b"x" * 16_000)


def large_bodies():
    """The most expensive requests: the largest legal update, garbage, and YAML with many errors or many nodes in both objects."""
    legal = "overrides: {}\n#" + "<" * MIB
    faults = "overrides:\n" + "".join(f"  t{i}:\n" for i in range(110_000))
    yield review(overrides(legal), operation="UPDATE", old=overrides(legal)).replace("<", "\\u003c"), 200
    yield "[" + "0," * (7 * MIB) + "0]", 400
    yield "{" * (15 * MIB), 400
    yield review(overrides(faults), operation="UPDATE", old=overrides(faults + "#")), 200
    yield review(overrides(HEADERS), operation="UPDATE", old=overrides(HEADERS + "#")), 200
    yield review(service(), options={"x": "a" * (15 * MIB)}), 200


def padded_update(new, old):
    """Nearly reaches the limits of the body and of its JSON values. The long integer makes the reader copy the body."""
    return review(gzipped_overrides(new), operation="UPDATE", old=gzipped_overrides(old),
                  options={f"k{i:020}": "a" for i in range(495_000)} | {"long": 10**30})


def aliased_headers(letter):
    """A search over the length and number of the names found none that fit the work budget and take more memory."""
    headers = "".join(f"    {letter * 34}{i}: a\n" for i in range(35_000))
    return "overrides:\n a: &a\n  metrics_generator:\n   remote_write_headers:\n" + headers + "".join(f" t{i}: *a\n" for i in range(8))


@functools.cache
def costly_bodies():
    """Many changes, few large blocks of memory, and the most fields. The second cannot reuse the small blocks of the others."""
    empty_tenants = "overrides:\n" + "".join(f"  t{i}:\n" for i in range(124_000))
    return [padded_update(HEADERS, HEADERS.replace("  h0", "  g0")), padded_update(empty_tenants, empty_tenants + "#"),
            padded_update(aliased_headers("h"), aliased_headers("g"))]


def post_until(server, body, expected, connection=None):
    wait_until(lambda: server.post("validate", body, connection, COSTLY_SECONDS).status == expected,
               f"a review of {len(body)} bytes gets {expected}", seconds=2 * COSTLY_SECONDS)


@contextmanager
def all_connections_held(server):
    """Leaves a few slots free for requests."""
    hoard = Hoard(server)
    with ThreadPoolExecutor(DIALLERS) as diallers:
        list(diallers.map(hoard.dial, range(DIALS)))
    assert len(hoard.held) + hoard.refused == DIALS
    assert server.metric("tempo_admission_connections_open") <= 2048
    for connection in random.Random(32).sample(hoard.held, 64):
        connection.close()
    wait_until(lambda: server.metric("tempo_admission_connections_open") < 2048 - 16, "there are places")
    try:
        yield
    finally:
        for connection in hoard.held:
            connection.close()


def post_large_bodies(server):
    with ThreadPoolExecutor(3) as posters:
        list(posters.map(lambda pair: post_until(server, *pair), list(large_bodies()) * 2))


def in_flight_bytes(server):
    return int(server.metric("tempo_admission_in_flight_bytes"))


@contextmanager
def room_for_one_body(server):
    """Three bodies that lack their last byte take the rest of the budget."""
    filled = BODY_BUDGET - 16 * MIB
    size = (filled - in_flight_bytes(server)) // 3
    with server.dial() as first, server.dial() as second, server.dial() as third:
        for connection in (first, second, third):
            connection.sendall(HEAD + b"Content-Length: %d\r\n\r\n" % size + b" " * (size - 1))
        wait_until(lambda: in_flight_bytes(server) > filled - MIB, "the budget is filled")
        yield


def post_during_largest_reads(server, api, body):
    """The reads for other reviews arrive once the review of `body` has begun, so they stay in memory until it ends."""
    largest = json.dumps(config_map({"tempo.yaml": ONLY_FOR_2}, named("hill-config"))).ljust(8 * MIB).encode()
    has_begun = threading.Event()

    def answer_late(handler):
        has_begun.wait(COSTLY_SECONDS)
        handler.answer(200, largest)

    api.faults["hill-config"], api.last_request = [answer_late] * LARGEST_READS, None
    api.is_answering.clear()
    with ThreadPoolExecutor(1 + LARGEST_READS) as posters:
        posts = [posters.submit(post_until, server, body, 200)]
        wait_until(lambda: api.last_request, "the review waits for its own read", COSTLY_SECONDS)
        all_waiting = in_flight_bytes(server) + LARGEST_READS * CHARGED_BYTES
        posts += [posters.submit(post_until, server, upgrade().ljust(CHARGED_BYTES), 200) for _ in range(LARGEST_READS)]
        wait_until(lambda: in_flight_bytes(server) >= all_waiting, "the other reviews wait")
        busy_kib = status_kib(server, "VmRSS") + 32 * 1024
        api.is_answering.set()
        wait_until(lambda: status_kib(server, "VmRSS") > busy_kib, "the review has begun", COSTLY_SECONDS)
        has_begun.set()
    for post in posts:
        post.result()


def post_costly_bodies(server, api):
    with room_for_one_body(server):
        for body in costly_bodies():
            post_during_largest_reads(server, api, body)
