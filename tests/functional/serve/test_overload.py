"""Overload: refusals are immediate, admitted requests are not affected, and callers wait for a full server."""

import functools
import json
import os
import resource
import socket
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from program import ROOT, is_sanitized, median_seconds, wait_until
from reviews import padded, review, service

sys.path.append(str(ROOT / "tests" / "budgets"))
import instruction_shapes  # noqa: E402
from support.draws import draws

KIB, MIB = 1 << 10, 1 << 20
SAMPLES = 150
HEAD = b"POST /mutate HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n"


def spend_the_budget(server):
    """One mebibyte, by a body whose last byte does not come."""
    hoarder = server.dial()
    hoarder.sendall(HEAD % MIB + padded(MIB)[:-1])
    wait_until(lambda: server.metric("tempo_admission_in_flight_bytes") == MIB, "the budget is spent")
    return hoarder


def told(server, request):
    """The head of the answer, on a new connection."""
    with server.dial() as connection:
        connection.sendall(request)
        return connection.recv(4096).split(b"\r\n\r\n")[0]


def test_case_065_overload_is_told_without_waiting_for_the_body_or_the_budget(serve):
    """Neither the rest of the body nor the budget ever comes. Nothing of a body is charged before it has more than
    16 KiB: no more is sent, and the whole of it would be too much."""
    server = serve("--max-in-flight-bytes", "1MiB", "--body-timeout", "2m")
    small, begun = review(service()).encode(), padded(20 * KIB)
    with spend_the_budget(server):
        for _ in range(10):
            refusal = told(server, HEAD % (512 * KIB) + begun)
            assert b" 503 " in refusal and b"Retry-After: 1" in refusal
            assert b" 200 " in told(server, HEAD % len(small) + small)
        assert server.metric("tempo_admission_in_flight_bytes") == MIB


def test_case_065_the_admitted_go_on_while_others_are_refused(serve):
    server = serve("--max-in-flight-bytes", "1MiB", "--body-timeout", "2m")
    small = review(service())
    before = median_seconds(server, small, SAMPLES)
    hoarder = spend_the_budget(server)
    refusals, over = [], threading.Event()

    def be_refused():
        large = padded(512 * KIB)
        while not over.is_set():
            answer = server.post("mutate", large)
            refusals.append((answer.status, answer.headers.get("retry-after")))

    flood = [threading.Thread(target=be_refused) for _ in range(2)]
    for caller in flood:
        caller.start()
    wait_until(lambda: refusals, "the first is refused")
    during = median_seconds(server, small, SAMPLES)
    over.set()
    for caller in flood:
        caller.join()

    assert set(refusals) == {(503, "1")}
    assert during < max(5 * before, before + 0.05)  # they share two cores with the flood
    hoarder.sendall(b" ")
    assert hoarder.recv(12) == b"HTTP/1.1 200"
    hoarder.close()
    wait_until(lambda: server.metric("tempo_admission_in_flight_bytes") == 0, "the budget is given back")
    assert server.post("mutate", padded(512 * KIB)).status == 200


def test_case_065_a_client_that_tries_again_as_told_succeeds_within_its_time(serve):
    """As the API server does: Retry-After is waited for, as long as the webhook's timeout allows."""
    server = serve("--max-in-flight-bytes", "1MiB", "--body-timeout", "2m")
    large, timeout_seconds = padded(512 * KIB), 10
    with spend_the_budget(server):
        answer = server.post("mutate", large, seconds=timeout_seconds)
    assert answer.status == 503 and int(answer.headers["retry-after"]) < timeout_seconds
    wait_until(lambda: server.metric("tempo_admission_in_flight_bytes") == 0, "the budget is given back")
    assert server.post("mutate", large).status == 200


def test_case_065_a_body_that_times_out_gives_its_budget_back(serve):
    server = serve("--body-timeout", "300ms")
    with server.dial() as hoarder:
        hoarder.sendall(HEAD % MIB + padded(20 * KIB))
        assert hoarder.recv(12) == b"HTTP/1.1 408"
        assert server.metric("tempo_admission_in_flight_bytes") == 0


def open_files(server):
    return len(os.listdir(f"/proc/{server.process.pid}/fd"))


def cpu_seconds(server):
    with open(f"/proc/{server.process.pid}/stat", encoding="ascii") as stat:
        fields = stat.read().rsplit(") ", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def test_case_128_without_descriptors_it_waits_and_who_is_in_is_served(serve):
    server = serve("--handshake-timeout", "2m")
    inside = server.connect()
    body = review(service())
    assert server.post("mutate", body, inside).status == 200
    few = open_files(server) + 3
    resource.prlimit(server.process.pid, resource.RLIMIT_NOFILE, (few, few))
    waiting = [socket.create_connection(("127.0.0.1", server.port), timeout=20) for _ in range(10)]
    wait_until(lambda: open_files(server) >= few, "the descriptors are used up")
    before = cpu_seconds(server)
    for _ in range(50):
        assert server.post("mutate", body, inside).status == 200
        time.sleep(0.02)
    assert cpu_seconds(server) - before < 0.5, "a busy loop"
    for connection in waiting:
        connection.close()
    assert wait_until(lambda: server.post("mutate", body).status == 200, "others are served again")
    assert server.metric("tempo_admission_connections_total", result="accept_failed") > 0
    inside.close()


def test_case_062_as_many_connections_as_the_descriptors_allow(serve):
    """Started with few descriptors: the limit is lowered, so that accept() never runs out of them."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (300, hard))
    try:
        server = serve()
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, (soft, hard))
    held = [socket.create_connection(("127.0.0.1", server.port), timeout=20) for _ in range(250)]
    wait_until(lambda: server.metric("tempo_admission_connections_total", result="refused") == 250 - 172, "78 are refused")
    assert server.metric("tempo_admission_connections_total", result="accept_failed") == 0
    assert server.get("/readyz").status == 200
    for connection in held:
        connection.close()


SIEGE_SECONDS = draws(6, 10)
CALLERS = 50
CALL_SECONDS = 120  # This is far above what a call takes, so that none times out on a slow machine.


# What takes longest of all known shapes (`make bench`), and one that spends the budget.
COSTLY = ("merges of long keys", "duplicate keys", "repairs everywhere", "headers", "four nests")


@functools.cache
def worst(name):
    """An update of this shape at its full size."""
    _, reviews = instruction_shapes.largest(name)
    return json.dumps(reviews[1]).encode()


def besiege(server, name, over):
    """Statuses of costly reviews, one after the other."""
    statuses = set()
    while not over.is_set():
        answer = server.post("validate", worst(name), seconds=CALL_SECONDS)
        statuses.add(answer.status)
        if answer.status == 503:
            over.wait(int(answer.headers["retry-after"]))
    return statuses


def test_costly_reviews_in_parallel_leave_services_answered_and_readiness_alone(serve):
    """That a Service waits for one costly review only is shown without a clock, in tests/server/http/turns_test.cpp."""
    server = serve(*(f"--{stage}-timeout={CALL_SECONDS}s" for stage in ("handshake", "header", "body", "write")))
    for name in COSTLY:
        worst(name)  # so that the callers do not spend the siege on writing them
    small, over = review(service()), threading.Event()
    statuses, ready = set(), set()
    with ThreadPoolExecutor(CALLERS) as callers:
        siege = [callers.submit(besiege, server, COSTLY[n % len(COSTLY)], over) for n in range(CALLERS)]
        end = time.monotonic() + SIEGE_SECONDS
        while time.monotonic() < end:
            statuses.add(server.post("mutate", small, seconds=CALL_SECONDS).status)
            ready.add(server.get("/readyz").status)
            time.sleep(0.05)
        over.set()
        besieged = set().union(*(caller.result() for caller in siege))
    assert statuses <= {200, 503} and 200 in statuses
    if not is_sanitized():  # A sanitized review can outlast the 5 s after which a worker counts as stuck.
        assert ready == {200}
    assert besieged <= {200, 503} and 200 in besieged
    assert not server.exited()
    assert server.post("mutate", small).status == 200
