"""A Tempo that is newer than the records gets no false error, and the guard stays on.

"2.9 or later" is judged by the records of 2.9 alone, so it shows what the program would have said before it knew 2.10.
"""

import functools
import gzip
import json
from itertools import pairwise

import pytest
from reviews import GOOD_TENANT, overrides, review
from support import objects, recordings
from support.objects import (
    named,
    with_labels,
)
from support.program import check_json, run

DATA = recordings.TESTS / "tempo" / "data"
CONFIG_FIELDS = json.loads(gzip.decompress((DATA / "config_fields.json.gz").read_bytes()))
TENANT_FIELDS = json.loads(gzip.decompress((DATA / "fields.json.gz").read_bytes()))
MINORS = sorted(CONFIG_FIELDS, key=lambda minor: [int(number) for number in minor.split(".")])
STEPS = list(pairwise(MINORS))
# A wrong type stays an error, and these two changed theirs: one list became a text, too, and one block is no longer read.
RETYPED = {"2.9": "memberlist:\n  join_members:", "3.0": "metrics_generator_client:"}
STORAGE = "storage: {trace: {backend: local, wal: {path: /w}, local: {path: /b}}}\n"
PATCHES = ["2.10.99", "3.0.99", "3.1.99"]
OF_A_KNOWN_MINOR = [*PATCHES, "2.10.8 or later", "3.0.3 or later"]
LATER = [*OF_A_KNOWN_MINOR, "3.99", "99.0.1"]


def config_map(key, text, version, name="tempo"):
    return objects.config_map({key: text}, named(name), with_labels({"app.kubernetes.io/version": version}))


def findings(report):
    return [finding for result in report["results"] for finding in result["findings"]]


def judged(kind, text, version):
    return findings(check_json(kind, "--tempo-version", version, "-", stdin=text)[1])


def errors(found):
    return [finding["code"] for finding in found if finding["severity"] == "error"]


def errors_by_text(key, texts, version):
    """The messages of the errors, for each text that has one."""
    objects = [config_map(key, text, "3.0.3", f"tempo-{number}") for number, text in enumerate(texts)]
    _, report = check_json("--tempo-version", version, "-", stdin="\n---\n".join(map(json.dumps, objects)))
    assert len(report["results"]) == len(texts)
    refused = {texts[int(result["name"].removeprefix("tempo-"))]:
               [finding["message"] for finding in result["findings"] if finding["severity"] == "error"]
               for result in report["results"]}
    return {text: messages for text, messages in refused.items() if messages}


def false_errors(key, texts, known, hidden):
    """The errors for `known` or later in texts that have none for the release that is hidden."""
    assert texts
    doubted = errors_by_text(key, texts, f"{known} or later")
    true = errors_by_text(key, list(doubted), hidden) if doubted else {}
    return {text: messages for text, messages in doubted.items() if text not in true}


def with_key(path):
    """A document that has only this field, as a null."""
    value = None
    for name in reversed(path.split(".")):
        value = {name.removesuffix("[]"): [value] if name.endswith("[]") else value}
    return value


def added(before, after):
    return sorted({row["path"] for row in after} - {row["path"] for row in before})


@pytest.mark.parametrize(("known", "hidden"), STEPS)
def test_no_field_that_a_release_added_is_an_error_without_its_records(known, hidden):
    paths = [path for path in added(CONFIG_FIELDS[known], CONFIG_FIELDS[hidden]) if "<" not in path]
    assert false_errors("tempo.yaml", [json.dumps(with_key(path)) for path in paths], known, hidden) == {}
    tenants = [json.dumps({"overrides": {"a": with_key(path)}}) for form in ("scoped", "legacy")
               for path in added(TENANT_FIELDS[known][form], TENANT_FIELDS[hidden][form])]
    assert false_errors("overrides.yaml", [GOOD_TENANT, *tenants], known, hidden) == {}


@functools.cache
def verdicts_in(file):
    return [(case["yaml"], case["tempo"]) for case in recordings.lines(DATA / file) if "yaml" in case]


@pytest.mark.parametrize(("known", "hidden"), STEPS)
@pytest.mark.parametrize(("key", "file"), [("overrides.yaml", "cases.jsonl.gz"), ("tempo.yaml", "config_cases.jsonl.gz")])
def test_no_file_that_a_real_tempo_came_to_load_is_an_error_without_its_records(key, file, known, hidden):
    texts = [text for text, tempo in verdicts_in(file)
             if tempo.get(hidden, "").startswith("accept") and not tempo.get(known, "").startswith("accept")]
    wrong = false_errors(key, [*texts, "{}"], known, hidden)
    assert [text for text in wrong if not text.startswith(RETYPED.get(hidden, ()))] == []


@pytest.mark.parametrize("version", LATER)
@pytest.mark.parametrize(("kind", "text", "code"), [
    ("--config", STORAGE + "server: {http_listen_backlog: 64}\n", "config/newer-field"),
    ("--config", STORAGE + "server: {https_listen_port: 443}\n", "config/newer-field"),
    ("--config", STORAGE + "server: {log_level: trace}\n", "config/wrong-type"),
    ("--config", STORAGE + "target: queriers\n", "config/unknown-value"),
    ("--config", STORAGE.replace("backend:", "block: {version: vParquet6}, backend:"), "config/unknown-value"),
    ("--config", STORAGE + "distributor: {receivers: {otlp2: {}}}\n", "config/unknown-value"),
    ("--overrides", GOOD_TENANT + "      rate_limit_spans: 5\n", "overrides/newer-field"),
    ("--overrides", GOOD_TENANT + "    metrics_generator: {generate_native_histograms: sparse}\n", "overrides/histogram-mode"),
    ("--overrides", GOOD_TENANT + "    metrics_generator: {processors: [span-metrics-sizes]}\n", "overrides/unknown-processor"),
])
def test_what_a_later_release_may_have_added_is_a_warning_without_an_edit(kind, text, code, version):
    found = judged(kind, text, version)
    assert errors(found) == []
    assert [finding["edits"] for finding in found if finding["code"] == code] == [[]]


def test_a_rule_that_may_have_been_relaxed_leaves_the_verdict_open():
    _, report = check_json("--config", "--tempo-version", "3.0.99", "-", stdin=STORAGE + "target: archiver\n")
    [result] = report["results"]
    assert (result["tempoAccepts"], result["tempoRuns"]) == (True, None)


@pytest.mark.parametrize("version", LATER)
@pytest.mark.parametrize(("kind", "text", "code"), [
    ("--config", "server: {\n", "yaml/syntax"),
    ("--config", "server: {http_listen_port: many}\n", "config/wrong-type"),
    ("--config", "use_otel_tracer: true\n", "config/unknown-field"),
    ("--overrides", GOOD_TENANT + "    global: {max_bytes_per_trace: big}\n", "overrides/wrong-type"),
    ("--overrides", GOOD_TENANT + "  empty:\n", "overrides/null-tenant"),
])
def test_the_shape_of_a_file_and_what_went_for_good_stay_errors(kind, text, code, version):
    assert errors(judged(kind, text, version)) == [code]


@pytest.mark.parametrize("version", [*OF_A_KNOWN_MINOR, "3.1"])
@pytest.mark.parametrize(("kind", "text", "code"), [
    ("--config", "server: {http_listen_prot: 3200}\n", "config/unknown-field"),
    ("--config", "server: {httpListenPort: 3200}\n", "config/unknown-field"),
    ("--overrides", GOOD_TENANT + "    global: {max_byte_per_trace: 1}\n", "overrides/unknown-field"),
])
def test_a_near_miss_stays_an_error(kind, text, code, version):
    assert errors(judged(kind, text, version)) == [code]


@pytest.mark.parametrize("version", [*LATER, "3.1"])
@pytest.mark.parametrize(("kind", "text", "code"), [
    ("--config", "search_enabled: true\n", "config/unknown-field"),
    ("--config", "overrides: {defaults: {}, ingestion: {rate_limit_bytes: 1}}\n", "config/unknown-field"),
    ("--config", "overrides: {defaults: {}, max_bytes_per_trace: 1}\n", "config/unknown-field"),
    ("--config", "overrides: {defaults: {burst_size_bytes: 1}}\n", "config/unknown-field"),
    ("--config", "overrides: {defaults: {read: {max_bytes_per_trace: 1}}}\n", "config/unknown-field"),
    ("--overrides", GOOD_TENANT + "      max_bytes_per_trace: 1\n", "overrides/misplaced-field"),
])
def test_a_removed_path_and_a_limit_outside_its_section_are_errors_in_both_files(kind, text, code, version):
    assert errors(judged(kind, text, version)) == [code]


@pytest.mark.parametrize("version", LATER)
def test_a_name_that_another_block_has_may_be_new_here(version):
    assert errors(judged("--config", STORAGE + "querier: {http_listen_port: 1}\n", version)) == []


@pytest.mark.parametrize(("version", "expected"), [("3.0.3", []), ("3.1.0", ["config/unknown-value"])])
def test_tempo_3_1_writes_no_blocks_of_the_third_format(version, expected):
    assert errors(judged("--config", STORAGE.replace("backend:", "block: {version: vParquet3}, backend:"), version)) == expected


def test_a_version_from_before_its_tag_may_have_more_fields_and_is_not_called_newer():
    text = STORAGE + "server: {http_listen_backlog: 64}\n"
    _, report = check_json("-", stdin=json.dumps(config_map("tempo.yaml", text, "3.1.0")))
    assert [finding["code"] for finding in findings(report)] == ["config/newer-field"]
    assert errors(findings(check_json("--config", "-", stdin=text)[1])) == ["config/unknown-field"]


@pytest.mark.parametrize("tag", [*PATCHES, "3.99.0"])
def test_an_installation_says_once_that_its_tempo_is_newer(tmp_path, tag):
    (tmp_path / "compose.yaml").write_text(json.dumps({"services": {"tempo": {
        "image": f"grafana/tempo:{tag}", "command": ["-config.file=/c/tempo.yaml", "-config.strict"], "volumes": ["./:/c"]}}}))
    (tmp_path / "tempo.yaml").write_text(STORAGE.replace("path: /", "path: /var/tempo/") +
                                         "multitenancy_enabled: true\noverrides: {per_tenant_override_config: /c/tenants.yaml}\n")
    (tmp_path / "tenants.yaml").write_text(GOOD_TENANT + "      rate_limit_spans: 5\n")
    code, report = check_json(tmp_path)
    codes = [finding["code"] for finding in findings(report)]
    assert (code, codes.count("tempo/version-newer")) == (0, 1)
    assert {"manifest/unknown-flag", "overrides/newer-field"} <= set(codes)
    before = {file: file.read_text() for file in tmp_path.iterdir()}
    assert run("check", "--fix", tmp_path).returncode == 0
    assert {file: file.read_text() for file in tmp_path.iterdir()} == before


@pytest.mark.parametrize("version", LATER)
def test_the_flag_says_once_that_its_tempo_is_newer(version):
    done = run("check", "--overrides", "--tempo-version", version, "-", stdin=GOOD_TENANT)
    assert (done.returncode, (done.stdout + done.stderr).count(b"newer than any known")) == (0, 1)


@pytest.mark.parametrize(("setting", "label", "allowed"), [
    ("{}", "3.0.99", True), ("{}", "3.0.3", False),
    ("{version: '3.0'}", "3.0.99", True), ("{version: '3.0.3'}", "3.0.99", False), ("{version: '3.0.99'}", "3.0.3", True),
    ("{versions: ['3.0']}", "3.0.99", True), ("{versions: ['3.0']}", "3.0.3", False),
])
def test_the_webhook_allows_a_new_field_only_for_a_later_patch(policy, setting, label, allowed):
    file = policy(f"extends: default\ntempo: {setting}\n")
    body = review(overrides(GOOD_TENANT + "      rate_limit_spans: 5\n", version=label))
    done = run("review", "--phase", "validate", "--policy", file, "-", stdin=body)
    assert json.loads(done.stdout)["response"]["allowed"] == allowed
