"""`check` reports a syntax error in a file of Tempo's with its line and its cause."""

import re

import pytest
import repositories
from repositories import CONFIG, ansible, compose, fleet, helm_charts, helmfile, service, text, umbrella, write
from single_inputs import output
from support.program import run


@pytest.mark.parametrize("key", ["tenantsByName", "per_tenant_overrides"])
def test_a_syntax_error_in_a_file_of_ours_fails_with_its_line(tmp_path, key):
    write(tmp_path, {"a.yaml": f"{key}:\n    a: {{}}\n  b: {{}}\n"})
    done = run("check", tmp_path)
    assert done.returncode == 2 and b"a.yaml:3" in done.stderr


@pytest.mark.parametrize("mistake", ["\ta: b\n", "a: b: c\n"])
@pytest.mark.parametrize(("name", "content"), [
    ("helmfile.yaml", helmfile(chart="mirror/tempo")), ("helmfile.d/spans.yaml", helmfile(chart="oci://example.com/a/tempo-distributed")),
    ("a/b/kustomization.yaml", helm_charts()), ("all/Chart.yaml", umbrella()), ("fleet.yaml", fleet()), ("tasks/main.yml", ansible()),
    ("compose.yaml", compose(spans=service()))])
def test_a_syntax_error_fails_with_its_line_if_the_file_deploys_tempo(tmp_path, name, content, mistake):
    broken = text(content) + mistake
    done = repositories.run(tmp_path, {name: broken, "tempo.yaml": CONFIG}, ".")
    assert done.returncode == 2 and f"{name}:{len(broken.splitlines())}" in done.stderr
    for other in (broken.replace("tempo", "loki") + "# chart: grafana/tempo\n", "{{ if .on }}\n" + broken):
        assert repositories.run(tmp_path, {name: other}, ".").returncode == 0


@pytest.mark.parametrize("flag, top", [("--config", "server"), ("--overrides", "overrides"), ("--values", "tempo"),
                                       ("--mode=enforce", "data")])
@pytest.mark.parametrize("rest, cause", [
    ("<<<<<<< HEAD\n  a: 1\n=======\n  a: 2\n>>>>>>> theirs\n", r"2:1: .*conflict marker"),
    ("  a:\u00a01\n  b: 2\n", r"2:5: .*no-break space"),
])
def test_a_syntax_error_is_at_its_cause(tmp_path, flag, top, rest, cause):
    assert re.search("mine.yaml:" + cause, output(tmp_path, f"{top}:\n{rest}", "check", flag))


def test_indentation_with_no_break_spaces_is_named(tmp_path):
    assert "no-break space" in output(tmp_path, "server:\n\u00a0\u00a0log_level: info\n", "check", "--config")


def test_a_no_break_space_within_a_text_is_not_blamed(tmp_path):
    printed = output(tmp_path, "a: b\u00a0c\n  d: e\n", "check", "--config")
    assert "[yaml/syntax]" in printed and "no-break space" not in printed
