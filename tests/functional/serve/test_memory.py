"""The memory ceiling of docs/limits.md under everything at once: connections, large bodies, slow readers, hostile YAML.

A sanitizer keeps what was freed: there the traffic runs, and memory is not judged.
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
from pathlib import Path

import pytest
from program import ROOT, is_sanitized, wait_until
from reviews import gzipped_overrides, overrides, review, service
from support.draws import draws

MIB = 1 << 20
DIALS = draws(2_400, 10_000)  # Both exceed the 2,048 connections that the server holds.
DIALLERS = 4
UNFINISHED_HEADER = 2  # a number for which Hoard.linger() sends one
COSTLY_SECONDS = 120  # On a slow machine or under a sanitizer, a costly review can outlast the usual 10 s of a call.
HEAD = b"POST /validate HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
HEADERS = "overrides:\n t:\n  metrics_generator:\n   remote_write_headers:\n" + "".join(f"    h{i:023}: a\n" for i in range(124_990))


def stated_mib(pattern):
    return int(re.search(pattern.replace(" ", r"\s"), (ROOT / "docs" / "limits.md").read_text(encoding="utf-8"))[1])


def ceiling_mib():
    return stated_mib(r"two workers stay below \*\*(\d+) MiB")


def stated_kib(words):
    return int(re.search(rf"(\d+) KiB {words}", (ROOT / "docs" / "limits.md").read_text(encoding="utf-8"))[1])


def has_openssl_of_the_image(server):
    library = re.search(r"/\S+/libcrypto\.so\S*", Path(f"/proc/{server.process.pid}/maps").read_text())[0]
    return b"OpenSSL 3.0." in Path(library).read_bytes()


def status_of(server):
    return Path(f"/proc/{server.process.pid}/status").read_text(encoding="ascii")


def status_kib(server, field):
    return int(re.search(rf"{field}:\s+(\d+)", status_of(server))[1])


def peak_mib(server):
    return status_kib(server, "VmHWM") // 1024


@pytest.fixture(autouse=True)
def many_descriptors():
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(hard, 2 * DIALS), hard))
    yield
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
    headers = "".join(f"    {letter * 12}{i}: a\n" for i in range(33_000))
    return "overrides:\n a: &a\n  metrics_generator:\n   remote_write_headers:\n" + headers + "".join(f" t{i}: *a\n" for i in range(8))


@functools.cache
def costly_bodies():
    """Many changes, few large blocks of memory, and the most fields. The second cannot reuse the small blocks of the others."""
    empty_tenants = "overrides:\n" + "".join(f"  t{i}:\n" for i in range(124_000))
    return [padded_update(HEADERS, HEADERS.replace("  h0", "  g0")), padded_update(empty_tenants, empty_tenants + "#"),
            padded_update(aliased_headers("h"), aliased_headers("g"))]


@pytest.mark.skipif(is_sanitized(), reason="a sanitizer keeps what was freed")
def test_a_worker_stays_within_its_share_whatever_it_judged_before(serve):
    server = serve()
    one_worker = server.connect(2 * COSTLY_SECONDS)
    each_after_each = [costly_bodies()[index] for index in (0, 1, 2, 1, 0, 2, 0)]
    bodies = [body for body, status in large_bodies() if status == 200] + each_after_each
    program, worker = stated_mib(r"(\d+) MiB for the program"), stated_mib(r"(\d+) MiB for each worker")
    for body in bodies:
        assert server.post("validate", body, one_worker, COSTLY_SECONDS).status == 200
        assert status_kib(server, "VmRSS") // 1024 < program + worker // 4, "most of the heap is given back"
    one_worker.close()
    share = program + max(map(len, bodies)) // MIB + worker
    print(f"peak: {peak_mib(server)} MiB of {share}")
    assert peak_mib(server) < share


@pytest.mark.skipif(is_sanitized(), reason="a sanitizer keeps what was freed")
def test_a_held_connection_stays_within_its_share(serve):
    server = serve("--header-timeout", "5m")
    hoard = Hoard(server)

    def resident_kib_after_dialling(count):
        for _ in range(count):
            hoard.dial(UNFINISHED_HEADER)
        return status_kib(server, "VmRSS")

    warm = resident_kib_after_dialling(50)
    each = (resident_kib_after_dialling(500) - warm) / 500
    for connection in hoard.held:
        connection.close()
    print(f"each connection: {each} KiB")
    share = stated_kib("for each connection") + (0 if has_openssl_of_the_image(server) else stated_kib("more for a connection"))
    assert hoard.refused == 0 and each < share


def test_the_server_takes_no_huge_pages(serve):
    assert re.search(r"THP_enabled:\s+0", status_of(serve()))


def test_the_ceiling_is_the_sum_of_its_shares_and_below_the_limit_of_the_pods():
    shares = (stated_mib(r"(\d+) MiB for the program") + 2048 * stated_kib("for each connection") // 1024
              + stated_mib(r"(\d+) MiB for the request bodies") + 2 * stated_mib(r"(\d+) MiB for each worker"))
    limit = re.search(r"limits: .*memory: (\d+)Mi", (ROOT / "manifests/base/deployment.yaml").read_text())[1]
    assert shares == ceiling_mib() < int(limit)


def test_cases_032_and_033_memory_stays_below_its_ceiling(serve):
    server = serve("--handshake-timeout", "5m", "--header-timeout", "5m", "--write-timeout", "5m", "--body-timeout", "5m",
                   "--linger-timeout", "5m", "--idle-timeout", "10m")
    hoard = Hoard(server)
    # A connection goes to the worker that has the fewest, so each worker gets two of these.
    on_both_workers = [server.connect(2 * COSTLY_SECONDS) for _ in range(4)]
    for connection in on_both_workers:
        connection.connect()

    def post(body, expected, connection=None):
        wait_until(lambda: server.post("validate", body, connection, COSTLY_SECONDS).status == expected,
                   f"a review of {len(body)} bytes gets {expected}", seconds=2 * COSTLY_SECONDS)

    with ThreadPoolExecutor(DIALLERS) as diallers:
        list(diallers.map(hoard.dial, range(DIALS)))
    assert len(hoard.held) + hoard.refused == DIALS
    assert server.metric("tempo_admission_connections_open") <= 2048
    for connection in random.Random(32).sample(hoard.held, 64):  # frees slots for the requests
        connection.close()
        hoard.held.remove(connection)
    bodies = list(large_bodies()) * 2
    wait_until(lambda: server.metric("tempo_admission_connections_open") < 2048 - 16, "there are places")
    with ThreadPoolExecutor(3) as posters:
        list(posters.map(lambda pair: post(*pair), bodies))
    if not is_sanitized():
        with ThreadPoolExecutor(len(on_both_workers)) as posters:
            for body in costly_bodies():
                list(posters.map(functools.partial(post, body, 200), on_both_workers))
        print(f"peak: {peak_mib(server)} MiB of {ceiling_mib()}")
        assert peak_mib(server) < ceiling_mib()
    assert not server.exited()
    assert server.get("/livez").status == 200
    for connection in hoard.held + on_both_workers:
        connection.close()
    wait_until(lambda: server.metric("tempo_admission_in_flight_bytes") == 0, "the bodies are given back")
    assert server.post("validate", review(service())).status == 200


def test_case_033_parallel_large_bodies_get_503_or_an_answer(serve):
    server = serve()
    body = review(service(), options={"x": "a" * (15 * MIB)})
    with ThreadPoolExecutor(16) as posters:
        answers = list(posters.map(lambda _: server.post("mutate", body), range(64)))
    assert {answer.status for answer in answers} <= {200, 503}
    assert any(answer.status == 200 for answer in answers)
    assert all(answer.headers["retry-after"] == "1" for answer in answers if answer.status == 503)
    assert all(json.loads(answer.bytes)["kind"] == "Status" for answer in answers if answer.status == 503)
    if not is_sanitized():
        assert peak_mib(server) < ceiling_mib()
