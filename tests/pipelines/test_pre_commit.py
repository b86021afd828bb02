"""The hooks of docs/ci.md in a real commit: refused with a bad file, accepted once it is fixed."""

import os

import pytest
from workspace import BAD, BINARY, GOOD, OUTAGE, ROOT, VERSION, config_map, repository, run, snippet, write

CONFIG = ".pre-commit-config.yaml"
HOOKS = ".pre-commit-hooks.yaml"


@pytest.fixture
def commit(tmp_path):
    """Writes a file and commits it, in a repository that has the page's hooks."""
    ours = repository(tmp_path / "ours", {HOOKS: (ROOT / HOOKS).read_text(encoding="utf-8")})
    assert run("git", "tag", f"v{VERSION}", cwd=ours).returncode == 0
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin" / "tempo-admission").symlink_to(BINARY)
    workspace = repository(tmp_path / "repository", {CONFIG: snippet(CONFIG)})
    # Git fetches the page's address from the folder.
    write(tmp_path / "home", {".gitconfig": f'[url "{ours}"]\n  insteadOf = https://github.com/OWNER/tempo-admission\n'})
    environment = {"PATH": f"{tmp_path}/bin:{os.environ['PATH']}"}
    installed = run("pre-commit", "install", cwd=workspace, **environment)
    assert installed.returncode == 0, installed.stdout

    def write_and_commit(name, text):
        write(workspace, {name: text})
        assert run("git", "add", "--all", cwd=workspace).returncode == 0
        return run("git", "commit", "--message=Change", cwd=workspace, **environment)

    return write_and_commit


@pytest.mark.parametrize(("name", "bad", "good"), [
    ("clusters/tempo.yaml", config_map(BAD), config_map(GOOD)),
    ("a b/overrides.yaml", BAD, GOOD),
    ("config/tempo.yaml", "server: {http_listen_prt: 3200}\n", "server: {http_listen_port: 3200}\n"),
], ids=["manifest", "overrides", "configuration"])
def test_a_bad_file_is_not_committed(commit, name, bad, good):
    refused = commit(name, bad)
    assert refused.returncode == 1 and "error: unknown field" in refused.stdout, refused.stdout
    accepted = commit(name, good)
    assert accepted.returncode == 0, accepted.stdout


@pytest.mark.parametrize(("name", "wrap"), [("clusters/tempo.yaml", config_map), ("overrides.yaml", str)], ids=["manifest", "overrides"])
def test_an_outage_is_not_committed(commit, name, wrap):
    refused = commit(name, wrap(OUTAGE))
    assert refused.returncode == 1 and "because of an outage: overrides/no-rate-limit" in refused.stdout, refused.stdout
    accepted = commit(name, wrap(GOOD))
    assert accepted.returncode == 0, accepted.stdout


def test_a_commit_without_yaml_is_checked(commit):
    script = "helm install tempo grafana/tempo-distributed --version {} --values values.yaml\n"
    values = "traces: {otlp: {grpc: {enabled: true}}}\ntempo: {structuredConfig: {ingester: {max_block_duration: 10m}}}\n"
    assert commit("values.yaml", values).returncode == 0
    accepted = commit("install.sh", script.format("2.26.2"))
    assert accepted.returncode == 0, accepted.stdout
    refused = commit("install.sh", script.format("3.3.0"))
    assert refused.returncode == 1 and "does not start" in refused.stdout, refused.stdout
