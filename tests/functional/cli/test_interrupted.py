"""A signal that ends the program while it waits for another one leaves no temporary files."""

import signal
import subprocess

import pytest
from repositories import write
from support.environment import PYTHON_SHEBANG
from support.program import BINARY, PATIENCE_SECONDS, wait_until

# Its dependency has to be downloaded, into a copy of the chart.
DEPENDENCY = {"name": "cache", "version": "1.0.0", "repository": "https://charts.example"}
CHART = {"Chart.yaml": {"apiVersion": "v2", "name": "own", "version": "1.0.0", "dependencies": [DEPENDENCY]},
         "values.yaml": "image: grafana/tempo:2.9.0\n", "templates/all.yaml": '{{ include "all" . }}\n'}
# Stands in for Helm and kubectl: it creates the file `started`, and never ends.
WAITING = f"""{PYTHON_SHEBANG}
import os, signal, sys
if "view" in sys.argv:
    sys.exit(print("lab\\nhttps://lab.example", end=""))
open(os.environ["HOME"] + "/started", "w").close()
signal.pause()
"""


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP])
@pytest.mark.parametrize("tool, command", [("helm", ["check", "chart", "--render"]), ("kubectl", ["scan", "--context", "lab"])])
def test_the_temporary_directory_is_removed_and_the_signal_ends_the_process(tmp_path, number, tool, command):
    write(tmp_path / "chart", CHART)
    write(tmp_path, {f"bin/{tool}": WAITING})
    (tmp_path / "bin" / tool).chmod(0o755)
    temporary = tmp_path / "tmp"
    temporary.mkdir()
    environment = {"PATH": str(tmp_path / "bin"), "HOME": str(tmp_path), "TMPDIR": str(temporary)}
    with subprocess.Popen([BINARY, *command], cwd=tmp_path, env=environment,
                          preexec_fn=lambda: signal.signal(number, signal.SIG_DFL)) as program:  # noqa: PLW1509
        try:
            wait_until(lambda: (tmp_path / "started").exists() or program.poll() is not None, f"{tool} runs")
            assert (tmp_path / "started").exists(), f"the program ended before it started {tool}"
            before = list(temporary.iterdir())
            program.send_signal(number)
            program.wait(PATIENCE_SECONDS)
        finally:
            program.kill()
    assert before
    assert (program.returncode, list(temporary.iterdir())) == (-number, [])
