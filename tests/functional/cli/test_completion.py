"""The completion scripts in the shells that they are for, and the manual page."""

import os
import pty
import shlex
import subprocess
import time

import pytest

from program import PATIENCE_SECONDS, run

CASES = [("tempo-admission pol", "policy"), ("tempo-admission policy web", "webhooks"),
         ("tempo-admission check --format sar", "sarif"), ("tempo-admission check --expl", "--explain"),
         ("tempo-admission --vers", "--version"), ("tempo-admission help pol", "policy"),
         ("tempo-admission help policy web", "webhooks")]


def script(shell, tmp_path):
    file = tmp_path / f"completion.{shell}"
    file.write_bytes(run("completion", shell).stdout)
    return file


def in_bash(line, file):
    words = line.split(" ")
    command = (f"source {file}; COMP_WORDS=({shlex.join(words)}); COMP_CWORD={len(words) - 1}; "
               "_tempo_admission; echo ${COMPREPLY[@]}")
    return subprocess.run(["bash", "-c", command], capture_output=True, text=True, check=True).stdout


def in_fish(line, file):
    command = f"source {file}; complete -C {shlex.quote(line)}"
    return subprocess.run(["fish", "--no-config", "-c", command], capture_output=True, text=True, check=True).stdout


def in_zsh(line, file):
    """What the terminal shows once the line and a tab were typed."""
    dump = file.parents[1] / "zcompdump"  # Tests share it, so that only the first reads all of zsh's own completions.
    child, terminal = pty.fork()
    if child == 0:
        os.execvp("zsh", ["zsh", "-f", "-i"])
    try:
        os.write(terminal, f"autoload -U compinit; compinit -u -d {dump}; source {file}; print re''ady\n".encode())
        read_for(terminal, b"ready")
        os.write(terminal, f"{line}\t; print do''ne\n".encode())  # the line has a completed word, and fails
        return read_for(terminal, b"done").decode()
    finally:
        os.kill(child, 9)
        os.waitpid(child, 0)
        os.close(terminal)


def read_for(terminal, wanted):
    """What is shown until it has `wanted`."""
    os.set_blocking(terminal, False)
    shown, end = b"", time.monotonic() + PATIENCE_SECONDS
    while wanted not in shown and time.monotonic() < end:
        try:
            shown += os.read(terminal, 65536)
        except BlockingIOError:
            time.sleep(0.01)
    return shown


@pytest.mark.parametrize("line, completed", CASES)
@pytest.mark.parametrize("shell", [in_bash, in_zsh, in_fish], ids=lambda f: f.__name__[3:])
def test_a_tab_completes_the_word(shell, line, completed, tmp_path):
    assert completed in shell(line, script(shell.__name__[3:], tmp_path))


def test_the_manual_page_is_one():
    page = run("man").stdout
    done = subprocess.run(["groff", "-man", "-k", "-wmac", "-Tascii", "-P-cbou"], input=page, capture_output=True,
                          env={**os.environ, "LC_ALL": "C.UTF-8"})
    assert done.stderr == b""
    assert b"policy webhooks" in done.stdout
    assert b"--version" in done.stdout
    assert b"Print the help of a command" in done.stdout
