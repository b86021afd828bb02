"""How the demo of `make run` starts its server, and that the server ends with it."""

import os
import shlex
import signal
import socket
import subprocess

import pytest
from support.environment import PYTHON_SHEBANG
from support.program import BINARY, PATIENCE_SECONDS, ROOT, clean_environment

FREE_PORTS = ["--port", "0", "--health-port", "0"]
REMEDY = "make run DEMO='--port 0 --health-port 0'"


def run_demo(program, *flags):
    return subprocess.run([ROOT / "scripts/run-demo.sh", program, "--once", *FREE_PORTS, *flags], capture_output=True, text=True,
                          timeout=60, env=clean_environment(), check=False)


def executable(path, text):
    path.write_text(text)
    path.chmod(0o755)
    return path


@pytest.mark.parametrize("flag", ["--port", "--health-port"])
def test_a_busy_port_gets_a_remedy(flag):
    with socket.create_server(("127.0.0.1", 0)) as other_program:
        done = run_demo(BINARY, flag, str(other_program.getsockname()[1]))
    assert done.returncode == 1 and "cannot listen on" in done.stderr and done.stderr.endswith(f"{REMEDY}\n")


def test_another_failure_gets_no_advice_about_ports():
    done = run_demo(BINARY, "--policy", "missing.yaml")
    assert done.returncode == 1 and "missing.yaml" in done.stderr and REMEDY not in done.stderr


def test_an_incomplete_log_line_is_not_read(tmp_path):
    # This server writes half a line, which even ends within a character, and then exits.
    server = executable(tmp_path / "server", f"""{PYTHON_SHEBANG}
import sys, time
with open(sys.argv[-1], "wb") as log:
    log.write(b'{{"message": "serving", "policy": "caf' + bytes([0xC3]))
time.sleep(0.3)
sys.exit(3)
""")
    assert run_demo(server).stderr == "demo: the server did not start (exit code 3), see above\n"


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGKILL], ids=lambda number: number.name)
@pytest.mark.parametrize("phase", ["starting", "serving"])
def test_the_server_ends_with_the_demo(tmp_path, phase, number):
    command = f'{shlex.quote(BINARY)} "$@"' if phase == "serving" else "sleep 600"
    server = executable(tmp_path / "server", f"#!/bin/sh\necho $$\nexec {command}\n")
    with subprocess.Popen(["env", "--default-signal", ROOT / "scripts/run-demo.sh", server, *FREE_PORTS], stdout=subprocess.PIPE,
                          text=True, env=clean_environment()) as demo:
        server_id = int(next(line for line in demo.stdout if line.strip().isdigit()))
        if phase == "serving":
            assert any("Ctrl-C stops it" in line for line in demo.stdout)
        demo.send_signal(number)
        try:
            demo.communicate(timeout=PATIENCE_SECONDS)  # The output ends only when the server has closed it too.
        except subprocess.TimeoutExpired:
            os.kill(server_id, signal.SIGKILL)
            demo.kill()
            pytest.fail("the demo or its server is still running")
