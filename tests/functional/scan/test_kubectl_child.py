"""How `scan` and `provision` run kubectl, which is a script here. tests/e2e/test_context.py has the real one."""

import subprocess
from pathlib import Path

import pytest
from support.program import BINARY, clean_environment, run, wait_until

PROVISION = ("provision", "--backend=gateway", "-n", "tracing", "--config-map=tenants")
HAS_CONTEXT = r"""[ "$1" = config ] && { printf 'dev\nhttps://server'; exit; }"""


@pytest.fixture
def kubectl(tmp_path, monkeypatch):
    """Installs the script; returns the file in which it notes each argument."""
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    monkeypatch.setenv("PATH", f"{tmp_path}:/usr/bin:/bin")
    monkeypatch.setenv("TMPDIR", str(tmp_path))

    def install(script):
        (tmp_path / "kubectl").write_text(f"#!/bin/sh\ncd {tmp_path}\nprintf '%s\\n' \"$@\" >>arguments\n{script}\n")
        (tmp_path / "kubectl").chmod(0o755)
        return tmp_path / "arguments"
    return install


def refusal(*arguments):
    done = run(*arguments)
    assert (done.returncode, done.stdout) == (2, b"")
    return done.stderr.decode()


def has_ended(id_file):
    try:
        return ") Z " in Path(f"/proc/{int(id_file.read_text())}/stat").read_text()
    except (FileNotFoundError, ProcessLookupError):
        return True


@pytest.mark.parametrize("script", ["exit 1", "kill -9 $$", "true", r"printf 'dev\n'", r"printf '\nhttps://server'"],
                         ids=["an error", "a crash", "no output", "no server", "no name"])
@pytest.mark.parametrize("command", [("scan",), PROVISION], ids=["scan", "provision"])
def test_without_a_context_no_proxy_is_started(kubectl, command, script):
    arguments = kubectl(script)
    assert "found no context" in refusal(*command)
    assert "proxy" not in arguments.read_text().splitlines()


@pytest.mark.parametrize("command, message", [
    ((*PROVISION, "--apply"), "give --context or --kube-url"),
    ((*PROVISION, "--apply", "--kubeconfig=file"), "give --context or --kube-url"),
    (("scan", "--context=dev", "--kube-token-file=token"), "cannot be combined"),
    (("scan", "--kube-token-file=token"), "give --kube-url")])
def test_flags_that_leave_the_cluster_in_doubt_run_nothing(kubectl, command, message):
    arguments = kubectl(HAS_CONTEXT)
    assert message in refusal(*command)
    assert not arguments.exists()


def test_the_proxy_gets_the_context_that_was_announced_and_its_error_is_shown(kubectl, tmp_path):
    arguments = kubectl(HAS_CONTEXT + "\necho 'error: bad key' >&2; exit 1")
    said = refusal("scan", "--kubeconfig", "a b; $(c)")
    assert said == "tempo-admission: using the context 'dev'\nerror: bad key\ntempo-admission: kubectl failed\n"
    assert arguments.read_text().splitlines()[-2:] == ["--kubeconfig=a b; $(c)", "--context=dev"]
    assert not list(tmp_path.glob("tempo-admission-*"))


def test_at_the_deadline_kubectl_and_its_plugin_are_ended(kubectl, tmp_path):
    kubectl("echo $$ >kubectl.id; sleep 600 & echo $! >plugin.id; wait")
    done = subprocess.run([BINARY, "scan", "--timeout=2s"], capture_output=True, env=clean_environment(), timeout=120,
                          start_new_session=True, check=False)
    assert done.returncode == 2 and b"kubectl timed out" in done.stderr
    wait_until(lambda: has_ended(tmp_path / "kubectl.id") and has_ended(tmp_path / "plugin.id"), "both have ended")


def test_kubectl_does_not_outlive_a_killed_command(kubectl, tmp_path):
    kubectl("echo $$ >new; mv new kubectl.id; exec sleep 600")
    with subprocess.Popen([BINARY, "scan"], env=clean_environment()) as process:
        wait_until((tmp_path / "kubectl.id").exists, "kubectl runs")
        process.kill()
    wait_until(lambda: has_ended(tmp_path / "kubectl.id"), "kubectl has ended")
