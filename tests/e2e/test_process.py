"""The program as a process: SIGINT, a jump of the clock, a day's requests and the log."""

import signal
import subprocess

import pytest

from harness.processes import wait_until
from harness.server import Server
from harness.tools import binary, make_certs, tool
from harness.webhook_client import BODY, HEAD, Connection, is_patched


@pytest.fixture
def scratch(tmp_path):
    """A folder with a certificate and a policy of this test's own."""
    make_certs("issue", tmp_path / "tls")
    (tmp_path / "policy.yaml").write_text(
        subprocess.run([binary(), "policy", "default"], check=True, text=True, capture_output=True).stdout)
    return tmp_path


@pytest.fixture
def serve(scratch):
    """serve(*arguments) -> a running server; killed at the end whatever it did."""
    started = []

    def start(*arguments, **options):
        started.append(Server(scratch, [
            f"--tls-cert={scratch / 'tls' / 'tls.crt'}", f"--tls-key={scratch / 'tls' / 'tls.key'}",
            f"--policy={scratch / 'policy.yaml'}", "--workers=2", *arguments], **options))
        return started[-1].wait_ready()

    yield start
    for server in started:
        server.process.kill()


@pytest.fixture
def connect(scratch):
    """connect(server) -> an open connection."""
    return lambda server: Connection(server.address, scratch / "tls" / "ca.crt")


def test_case_125_sigint_drains_like_sigterm(serve):
    server = serve("--drain-delay=0s")
    server.process.signal(signal.SIGINT)
    assert server.process.wait(timeout=10) == 0


def test_case_129_a_jump_of_the_clock_ends_no_connection(serve, connect, scratch):
    clock = scratch / "clock"
    clock.write_text("+0d")
    server = serve(env=jumping_clock(clock))
    with connect(server) as connection:
        for jump in ("+0d", "+2d", "-2d"):
            clock.write_text(jump)
            assert is_patched(connection.review())
    days = wait_until(lambda: len(decisions(server)) == 3 and [record["time"][:10] for record in decisions(server)],
                      "three decisions in the log")
    assert days[2] < days[0] < days[1], days  # the clock did jump


def decisions(server):
    return [record for record in server.log_records() if record["message"] == "admission decision"]


def jumping_clock(file):
    """libfaketime that reads the time from a file at each call, and leaves the steady clock alone."""
    library = subprocess.run([tool("faketime"), "-f", "+0d", "printenv", "LD_PRELOAD"], check=True, text=True,
                             capture_output=True).stdout.strip()
    return {"LD_PRELOAD": library, "FAKETIME_TIMESTAMP_FILE": str(file), "FAKETIME_NO_CACHE": "1",
            "DONT_FAKE_MONOTONIC": "1"}


def resident_kib(pid):
    with open(f"/proc/{pid}/status", encoding="ascii") as status:
        return next(int(line.split()[1]) for line in status if line.startswith("VmRSS:"))


def test_case_130_a_days_requests_leave_no_trace_in_memory(serve, connect):
    """86,400 reviews, one for each second of a day, over connections that come and go."""
    server = serve("--log-level=warn")
    run_reviews(server, connect, 14_400)
    warm = resident_kib(server.process.pid)
    run_reviews(server, connect, 72_000)
    assert resident_kib(server.process.pid) < warm + 4096
    assert server.metric("tempo_admission_requests_total") == 86_400
    assert server.metric("tempo_admission_connections_open") == 0


def run_reviews(server, connect, count, on_one_connection=1_800, at_once=30):
    for _ in range(count // on_one_connection):
        with connect(server) as connection:
            for _ in range(on_one_connection // at_once):
                connection.send((HEAD + BODY) * at_once)
                assert all(is_patched(connection.answer()) for _ in range(at_once))
    wait_until(lambda: server.metric("tempo_admission_connections_open") == 0, "connections to be closed")


def test_log_is_one_json_object_a_line_without_the_object(serve, connect):
    server = serve()
    with connect(server) as connection:
        connection.review()
    wait_until(lambda: decisions(server), "the decision to be logged")
    assert all({"time", "level", "message"} <= record.keys() for record in server.log_records())
    assert "7946" not in server.process.output()
