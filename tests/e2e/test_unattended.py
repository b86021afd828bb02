"""What the webhook and the scanner do about failures that nobody watches."""

from harness.processes import Process, free_port, wait_until
from harness.server import Server
from harness.tools import binary, make_certs, tool


def test_log_lines_that_standard_error_does_not_take_are_counted(tmp_path):
    make_certs("dev", tmp_path)
    server = Server(tmp_path, [f"--tls-cert={tmp_path}/tls.crt", f"--tls-key={tmp_path}/tls.key"],
                    wrapper=["sh", "-c", 'exec "$@" 2>/dev/full', "sh"])
    try:
        server.wait_ready()
        wait_until(lambda: server.metric("tempo_admission_log_lines_dropped_total") > 0, "the first line to be counted")
    finally:
        server.process.kill()


def test_a_daily_scan_that_fails_is_repeated_within_minutes(tmp_path):
    """The scanner's clock runs so fast that five minutes take a second, and a day longer than this test waits."""
    fast_clock = [tool("faketime"), "-m", "--exclude-monotonic", "-f", "+0 x300"]
    scanner = Process([*fast_clock, binary(), "scan", "--every=24h", "--health-listen=127.0.0.1:0",
                       f"--kube-url=http://127.0.0.1:{free_port()}", "--allow-plain-http"], tmp_path / "log")
    try:
        wait_until(lambda: scanner.log.read_text().count("scan failed") >= 2, "a second scan")
    finally:
        scanner.kill()
