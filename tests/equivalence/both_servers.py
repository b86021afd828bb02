"""A plugin of pytest: each server of a test gets a twin of the build OLD, which must answer and log the same."""

import os
import signal
from unittest import mock

from support import program

VOLATILE = {"time", "microseconds"}
start, post, end = program.Serve.__init__, program.Serve.post, program.Serve.__exit__
compared = []


def start_both(server, certs, log_file, *arguments, **options):
    server.twin = object.__new__(program.Serve)
    for one, build, log in ((server, "NEW", log_file), (server.twin, "OLD", f"{log_file}.old")):
        with mock.patch.object(program, "BINARY", os.environ[build]):
            start(one, certs, log, *arguments, **options)
    server.twin_connection = server.twin.connect()


def post_to_both(server, phase, body, connection=None, seconds=10):
    def answers():
        return post(server, phase, body, connection, seconds), post(server.twin, phase, body, server.twin_connection, seconds)

    new, old = answers()
    if new.bytes != old.bytes:  # The record of a change has the second in it.
        new, old = answers()
    assert (new.status, new.bytes) == (old.status, old.bytes)
    compared.append(phase)
    return new


def signal_both(server, number):
    """Returns when both have loaded the same policy, if that is what the signal asks for."""
    def reloads(one):
        return one.metric("tempo_admission_reloads_total", what="policy")

    for one in (server, server.twin):
        before = reloads(one)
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
program.Serve.signal = signal_both


def pytest_terminal_summary(terminalreporter):
    terminalreporter.write_line(f"{len(compared)} answers of the two servers were equal")
