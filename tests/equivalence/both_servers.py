"""A plugin of pytest: each server of a test gets a twin of the build OLD, which must answer and log the same."""

import os
import signal
from unittest import mock

from comparison import compare
from fake_api_server import Scanner
from support import program

VOLATILE = {"time", "microseconds"}
start, post, end = program.Serve.__init__, program.Serve.post, program.Serve.__exit__


def start_both(server, certs, log_file, *arguments, **options):
    server.twin = object.__new__(program.Serve)
    for one, build, log in ((server, "NEW", log_file), (server.twin, "OLD", f"{log_file}.old")):
        with mock.patch.object(program, "BINARY", os.environ[build]):
            start(one, certs, log, *arguments, **options)
    server.twin_connections = {None: None}


def post_to_both(server, phase, body, connection=None, seconds=10):
    if connection not in server.twin_connections:
        server.twin_connections[connection] = server.twin.connect(connection.timeout)
    ends = {"NEW": (server, connection), "OLD": (server.twin, server.twin_connections[connection])}

    def call(build):
        return post(ends[build][0], phase, body, ends[build][1], seconds)

    return compare("answers", call, lambda answer: f"{answer.status} {answer.bytes}")


def signal_both(server, number):
    """Returns when both have loaded the same policy, if that is what the signal asks for."""
    def reloads(one):
        return one.metric("tempo_admission_reloads_total", what="policy")

    for one in (server, server.twin):
        before = reloads(one) if number == signal.SIGHUP else 0
        one.process.send_signal(number)
        if number == signal.SIGHUP:
            program.wait_until(lambda one=one, before=before: reloads(one) > before, "the policy is loaded")


def decisions(server):
    """Two workers write the log, so its order means nothing."""
    return sorted(str({key: value for key, value in line.items() if key not in VOLATILE}) for line in server.lines("admission decision"))


def end_both(server, *_):
    is_running = not server.exited()
    try:
        if is_running:
            program.wait_until(lambda: decisions(server) == decisions(server.twin), "both have logged the same", seconds=2)
    finally:
        end(server)
        end(server.twin)


program.Serve.__init__, program.Serve.post, program.Serve.__exit__ = start_both, post_to_both, end_both
Scanner.signal = program.Serve.signal  # `scan --every` gets no twin.
program.Serve.signal = signal_both
