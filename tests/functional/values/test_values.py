"""`check --values`: which Tempo the values are judged for, and what happens between several files."""

import pytest
from support.program import check_json

COMPACTOR = "tempo: {structuredConfig: {compactor: {}}}\n"  # Tempo 3.0 has no compactor
RULES = """tenants: [{name: tenants, selector: {}, key: overrides.yaml, format: overrides}]
configs: [{name: config, selector: {}, key: tempo.yaml%s}]
"""


@pytest.mark.parametrize(("settings", "of_rule", "flags", "code"), [
    ("{}", "", [], 0),
    ("{version: '3.0'}", "", [], 1),
    ("{defaultVersion: '3.0'}", "", [], 1),
    ("{versions: ['3.0']}", "", [], 1),
    ("{versions: ['2.10', '3.0']}", "", [], 0),
    ("{version: '2.10'}", ", tempoVersion: '3.0'", [], 1),
    ("{version: '3.0'}", "", ["--chart", "tempo-distributed@2.26.2"], 1),
    ("{version: '2.10'}", "", ["--chart", "tempo-distributed@3.3.0"], 0),
    ("{defaultVersion: '3.0'}", "", ["--chart", "tempo-distributed@2.26.2"], 0),
    ("{version: '3.0'}", "", ["--tempo-version", "2.10"], 0),
])
def test_the_policy_chooses_the_version_for_a_part_of_tempo_yaml(policy, settings, of_rule, flags, code):
    file = policy(f"mode: enforce\ntempo: {settings}\n" + RULES % of_rule)
    assert check_json("--values", "--fail-on=error", "--policy", file, *flags, "-", stdin=COMPACTOR)[0] == code


def rate(value, burst=", burst_size_bytes: 9000"):
    return f"per_tenant_overrides:\n  a:\n    ingestion: {{rate_limit_bytes: {value}{burst}}}\n"


def merged(tmp_path, texts, *flags):
    """(exit code, [(file's number, line, severity, code)]) for these values files."""
    files = [tmp_path / str(number) for number in range(len(texts))]
    for file, text in zip(files, texts, strict=True):
        file.write_text(text)
    code, report = check_json("--values", *flags, *files)
    findings = [found for result in report["results"] for found in result["findings"]]
    return code, [(int(found["file"][-1]), found["fileLine"], found["severity"], found["code"]) for found in findings]


PORT = "tempo:\n  structuredConfig: {server: {http_listen_port: %s}}\n"


@pytest.mark.parametrize(("texts", "hidden"), [
    ([rate("many"), rate(1000)], [(0, 3, "overrides/wrong-type")]),
    (["per_tenant_overrides:\n  a:\n", rate(1000)], [(0, 2, "overrides/null-tenant")]),
    ([rate(1000), rate("many", ""), rate(2000)], [(1, 3, "overrides/wrong-type")]),
    ([rate("many"), rate("more"), rate(2000)], [(0, 3, "overrides/wrong-type"), (1, 3, "overrides/wrong-type")]),
    ([PORT % "http", PORT % 3200], [(0, 2, "config/wrong-type")]),
    ([rate(1000), rate(2000)], []),
])
def test_an_error_that_a_later_file_hides_is_a_warning(tmp_path, texts, hidden):
    assert merged(tmp_path, texts) == (0, [(file, line, "warning", code) for file, line, code in hidden])
    assert merged(tmp_path, texts, "--fail-on", "warning")[0] == (1 if hidden else 0)


def test_an_error_that_stays_is_reported_once(tmp_path):
    assert merged(tmp_path, [rate("many"), "tempo: {}\n"]) == (1, [(0, 3, "error", "overrides/wrong-type")])


def test_an_overlay_may_rely_on_the_files_before_it(tmp_path, policy):
    file = policy("mode: enforce\ntenants: [{name: r, selector: {}, key: overrides.yaml, format: overrides, "
                  "limits: [{path: ingestion.burst_size_bytes, required: true}]}]\n")
    assert merged(tmp_path, [rate(1000), rate(2000, ""), rate(3000, "")], "--policy", file) == (0, [])
