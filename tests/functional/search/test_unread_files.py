"""A file that cannot be read, or is past a limit, is never taken for one without Tempo's settings."""

import json
import os
import subprocess

import pytest
from support.program import BINARY, clean_environment, run

TENANT = "overrides:\n  a:\n    ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 1000000}\n"
# Without these capabilities, root obeys the modes of files, too.
AS_USER = ["setpriv", "--bounding-set=-dac_override,-dac_read_search"] if os.geteuid() == 0 else []


def check(folder, *arguments):
    return subprocess.run([*AS_USER, BINARY, "check", *arguments], cwd=folder, env=clean_environment(),
                          capture_output=True, text=True, check=False)


@pytest.mark.parametrize("spoil, why", [(lambda path: path.chmod(0), "Permission denied"),
                                        (lambda path: os.truncate(path, (256 << 20) + 1), "larger than 268435456 bytes")],
                         ids=["mode", "size"])
def test_a_search_lists_a_file_that_it_cannot_read(tmp_path, spoil, why):
    for name in ("a.yaml", "b.yaml"):
        (tmp_path / name).write_text(TENANT)
    spoil(tmp_path / "b.yaml")
    done = check(tmp_path, ".", "--format", "json", "--fail-on", "not-judged")
    report = json.loads(done.stdout)
    assert done.returncode == 1 and report["summary"]["skippedFiles"] == 0
    assert [(one["file"], one["reason"]) for one in report["notJudged"]] == [("b.yaml", f"cannot be read: {why}")]
    assert check(tmp_path, ".", "--fail-on", "not-judged", "--exclude", "b.yaml").returncode == 0
    named = check(tmp_path, "b.yaml")
    assert named.returncode == 2 and f"b.yaml: {why}" in named.stderr


@pytest.mark.parametrize("head, flags", [("apiVersion: v1\nkind: ConfigMap\n", []), ("", ["--values"])])
def test_a_document_with_millions_of_values_is_refused_before_its_syntax_is_read(tmp_path, head, flags):
    (tmp_path / "a.yaml").write_text(head + "a: [" + "1," * 2_000_001)
    done = run("check", *flags, tmp_path / "a.yaml")
    assert done.returncode == 2 and b"the document has more than 1000000 values" in done.stderr
