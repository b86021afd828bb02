"""`check --fix`: what people see of it, and what happens to their files."""

import gzip
import json
import os
import stat
import textwrap

import pytest
import recordings
import yaml
from program import check_json, run

SERVICE = """apiVersion: v1
kind: Service
metadata:
  name: tempo-querier  # keep me
  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: querier}
spec:
  ports: [{name: http-metrics, port: 3200}]
"""
TENANTS = """apiVersion: v1
kind: ConfigMap
metadata:
  name: tempo-runtime
  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: "3.0.3"}
data:
  overrides.yaml: |
    overrides:
      # asked for 15 MB
      team-a:
        ingestion_rate_limit_bytes: 15000000
        ingestion_burst_size_bytes: 20000000  # and no more
"""
ANNOTATIONS = ["  annotations:", '    prometheus.io/path: "/metrics"', '    prometheus.io/port: "3200"',
               '    prometheus.io/scrape: "true"']


@pytest.fixture
def file(tmp_path):
    def write(text, name="manifest.yaml"):
        path = tmp_path / name
        path.write_text(text)
        return path

    return write


def test_a_service_gets_its_annotations_and_keeps_the_rest(file):
    path = file(SERVICE)
    done = run("check", "--fix", path)
    assert done.returncode == 0, done.stderr
    lines = path.read_text().splitlines()
    assert [line for line in lines if line not in ANNOTATIONS] == SERVICE.splitlines()
    assert [line for line in lines if line in ANNOTATIONS] == ANNOTATIONS


def test_tenants_move_to_the_scoped_form_with_their_comments(file):
    path = file(TENANTS)
    assert run("check", path).returncode == 1
    done = run("check", "--fix", path)
    assert done.returncode == 0, done.stderr
    assert path.read_text() == TENANTS.replace(
        "        ingestion_rate_limit_bytes: 15000000\n        ingestion_burst_size_bytes: 20000000  # and no more\n",
        "        ingestion:\n          rate_limit_bytes: 15000000\n          burst_size_bytes: 20000000  # and no more\n")


def test_a_second_run_changes_nothing(file):
    path = file(SERVICE + "---\n" + TENANTS)
    run("check", "--fix", path)
    fixed, written = path.read_text(), path.stat().st_mtime_ns
    assert ANNOTATIONS[1] in fixed and "ingestion_rate_limit_bytes" not in fixed
    assert run("check", "--fix", path).returncode == 0
    assert (path.read_text(), path.stat().st_mtime_ns) == (fixed, written)


def test_the_diff_is_one_that_patch_takes_and_nothing_is_written(file):
    path = file(SERVICE)
    done = run("check", "--fix", "--diff", path)
    assert path.read_text() == SERVICE
    lines = done.stdout.decode().splitlines()
    assert lines[:2] == [f"--- {path}", f"+++ {path}"]
    assert [line[1:] for line in lines[2:] if line.startswith("+")] == ANNOTATIONS
    assert not [line for line in lines[2:] if line.startswith("-")]


@pytest.mark.parametrize("flags", [["--fix", "--diff"], ["--format", "json"], ["--format", "sarif"]])
def test_a_url_that_moves_with_its_field_is_not_shown(file, flags):
    done = run("check", *flags, file(TENANTS.replace("and no more", "https://h/hunter2")))
    assert done.stdout and b"hunter2" not in done.stdout + done.stderr


def test_standard_input_is_printed_with_its_changes_and_the_report_is_beside(file):
    done = run("check", "--fix", "-", stdin=SERVICE)
    path = file(SERVICE)
    run("check", "--fix", path)
    assert done.stdout == path.read_bytes()
    assert b"1 file" in done.stderr


def test_one_bad_file_stops_only_itself(file):
    bad, good = file("a: [", "bad.yaml"), file(SERVICE, "good.yaml")
    done = run("check", "--fix", bad, good)
    assert done.returncode == 2
    assert b"bad.yaml:" in done.stderr
    assert bad.read_text() == "a: ["
    assert ANNOTATIONS[0] in good.read_text().splitlines()


def test_a_file_that_cannot_be_written_exits_2_and_is_named(file, tmp_path):
    link = tmp_path / "link.yaml"
    link.symlink_to(file(SERVICE))
    done = run("check", "--fix", link)
    assert done.returncode == 2
    assert b"link.yaml: not written: a symbolic link" in done.stderr
    assert link.read_text() == SERVICE


def test_all_tenants_change_their_format_or_none(file):
    tenants = "".join(f"  t{n}:\n    ingestion_rate_limit_bytes: 1\n    ingestion_burst_size_bytes: 900\n" for n in range(1200))
    path = file("overrides:\n" + tenants)
    assert run("check", "--fix", "--tempo-version", "3.0", "--overrides", path).returncode == 0
    assert "ingestion_" not in path.read_text()
    kept = file("overrides:\n" + tenants + "  last: {<<: {}, ingestion_rate_limit_bytes: 1}\n", "kept.yaml")
    before = kept.read_text()
    assert run("check", "--fix", "--tempo-version", "3.0", "--overrides", kept).returncode == 1
    assert kept.read_text() == before


def many_tenants(block, count):
    return "overrides:\n" + "".join(f"  t{n}:\n{block}" for n in range(count))


@pytest.mark.parametrize("block", [
    "    global: {max_bytes_per_trace: 5MB}\n",
    "    global: {max_bytes_per_traces: 5MB}\n",
    "    ingestion:\n      rate_limit_bytes: 1\n      max_bytes_per_trace: 5\n",
    "    global:\n      max_search_bytes_per_trace: 5\n",
    "    metrics_generator: {processors: [span-metrics, local-blocks]}\n",
    "    block_retention: 2 days\n",
], ids=["unit", "left", "misplaced", "obsolete", "processor", "flat"])
def test_findings_beyond_the_cap_of_a_check_are_fixed_like_the_first(block):
    def fixed(count):
        command = ("check", "--fix", "--tempo-version", "3.0", "--overrides", "-")
        return run(*command, stdin=many_tenants(block, count).encode()).stdout.decode()

    assert fixed(150) == many_tenants(fixed(1).removeprefix(many_tenants("", 1)), 150)


def test_what_is_left_is_counted_as_a_check_counts_it(file):
    assert b"150 errors" in run("check", "--fix", "--overrides", file(many_tenants("", 150))).stdout


@pytest.mark.parametrize("flags", [["--overrides"], ["--overrides", "--tempo-version", "3.0"]])
def test_the_summary_counts_errors_that_are_not_listed(file, flags):
    _, report = check_json(*flags, file(many_tenants("    global: {max_bytes_per_trac: 1}\n", 2000)))
    assert report["summary"]["errors"] == 2000


def test_the_summary_counts_all_errors_of_a_tempo_yaml(file):
    _, report = check_json("--config", "--tempo-version", "3.0", file("".join(f"k{n}: 1\n" for n in range(1100))))
    assert (report["summary"]["errors"], report["summary"]["warnings"]) == (1100, 0)


def test_the_summary_counts_the_errors_that_are_not_listed(file):
    policy = file(POLICY_WITH.replace("overrides}", "overrides, limits: [{path: global.max_bytes_per_trace, max: 1}]}"), "policy.yaml")
    done = run("check", "--policy", policy, "--overrides", file(many_tenants("    global: {max_bytes_per_trace: 2}\n", 200)))
    assert b"1 file: 200 errors" in done.stdout


def test_thousands_of_typos_are_fixed_without_a_version(file):
    text = many_tenants("    global: {max_bytes_per_trac: 1}\n", 4000)
    path = file(text)
    assert run("check", "--fix", "--fail-on=error", "--overrides", path).returncode == 0
    assert path.read_text() == text.replace("trac:", "trace:")


TYPO = "    ingestion: {max_traces_per_usr: 1}\n"
NEGATIVE = "{ingestion: {rate_limit_bytes: 1, burst_size_bytes: 1, max_traces_per_user: -1}}"
POLICY_WITH = """apiVersion: tempo-admission.io/v1alpha1
kind: Policy
mode: enforce
tenants: [{name: o, selector: {}, key: overrides.yaml, format: overrides}]
"""


def fix_for_tempo_3(text, *flags):
    return run("check", "--fix", "--tempo-version", "3.0", *flags, "--overrides", "-", stdin=text.encode())


@pytest.mark.parametrize("before", [
    many_tenants("    metrics_generator: {generate_native_histogram: zzz}\n", 60),
    many_tenants("    global: {max_bytes_per_trac: 1, max_byte_per_trace: 2}\n", 130),
    f"overrides:\n  a: &a {NEGATIVE}\n" + "".join(f"  t{n}: *a\n" for n in range(1100)),
], ids=["bad edits", "rival edits", "aliases"])
def test_other_findings_do_not_keep_typos_from_being_fixed_in_one_run(before):
    typos = "".join(f"  z{n}:\n{TYPO}" for n in range(11))
    assert fix_for_tempo_3(before + typos).stdout.decode() == before + typos.replace("usr", "user")


BAD_EDIT = "generate_native_histogram: zzz"


@pytest.mark.parametrize("block", [
    f"    metrics_generator:\n      max_active_serie: 5\n      {BAD_EDIT}\n",
    f"    metrics_generator: {{max_active_serie: 5, {BAD_EDIT}}}\n",
], ids=["lines", "braces"])
def test_typos_are_fixed_beside_any_number_of_bad_edits(block):
    text = many_tenants(block, 60)
    assert fix_for_tempo_3(text).stdout.decode() == text.replace("serie:", "series:")


def test_a_finding_whose_edit_was_taken_back_is_shown_with_its_line():
    done = fix_for_tempo_3(many_tenants(f"    metrics_generator:\n      {BAD_EDIT}\n", 1))
    assert b"4 |       generate_native_histogram:" in done.stderr


def test_typos_are_fixed_behind_any_number_of_bad_moves():
    text = many_tenants("    ingestion:\n      generate_native_histograms: zzz\n", 60) + f"  z:\n{TYPO}"
    assert fix_for_tempo_3(text).stdout.decode() == text.replace("usr", "user")


@pytest.mark.parametrize("order", [1, -1])
def test_a_field_moves_into_a_section_that_was_misspelled(order):
    sections = ["    compactio:\n      compaction_window: 1h\n",
                "    ingestion:\n      block_retention: 3d\n      rate_limit_bytes: 900\n      burst_size_bytes: 900\n"]
    done = fix_for_tempo_3(many_tenants("".join(sections[::order]), 1))
    assert done.returncode == 0
    assert yaml.safe_load(done.stdout)["overrides"]["t0"] == {"compaction": {"compaction_window": "1h", "block_retention": "3d"},
                                                              "ingestion": {"rate_limit_bytes": 900, "burst_size_bytes": 900}}


def test_a_bad_edit_does_not_stop_the_same_edit_in_other_objects():
    def config_map(name, field):
        return (f"---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: c, namespace: {name}}}\n"
                f"data:\n  overrides.yaml: |\n    overrides: {{a: {{metrics_generator: {{{field}}}}}}}\n")

    text = config_map("bad", BAD_EDIT) + "".join(config_map(f"n{n}", "generate_native_histogram: both") for n in range(60))
    done = run("check", "--fix", "--all-configmaps", "--tempo-version", "3.0", "-", stdin=text.encode())
    assert done.stdout.decode() == text.replace("histogram: both", "histograms: both")


def test_a_flat_tenant_is_left_if_a_section_of_another_would_replace_its_limits():
    text = "overrides:\n  a: &a\n    max_traces_per_user: 5\n  b:\n    <<: *a\n    ingestion: {rate_limit_bytes: 1}\n"
    assert fix_for_tempo_3(text).stdout.decode() == text


def test_an_error_by_policy_is_not_taken_for_a_new_one_behind_100_others(file):
    policy = file(POLICY_WITH + "severity: {overrides/unknown-processor: error}\n")
    text = many_tenants("    metrics_generator: {processors: [host-info, local-blocks]}\n", 100)
    text += "  z: {metrics_generator: {processors: [zzz]}}\n"
    assert fix_for_tempo_3(text, "--policy", policy).stdout.decode() == text.replace(", local-blocks", "")


@pytest.mark.parametrize("flags", [(), ("--fix",)])
def test_suppressed_aliases_hide_no_other_warning(file, flags):
    policy = file(POLICY_WITH + "suppressions: [{code: overrides/negative-number, tenants: ['t*'], reason: x}]\n")
    text = "overrides:\n" + "".join(f"  t{n}: &a{n} {NEGATIVE}\n  tt{n}: *a{n}\n" for n in range(110)) + f"  z: {NEGATIVE}\n"
    assert run("check", *flags, "--policy", policy, "--fail-on", "warning", "--overrides", "-", stdin=text.encode()).returncode == 1


@pytest.mark.parametrize("flags", [(), ("--fix",)])
def test_a_suppression_does_not_cover_another_tenant_with_the_same_block(file, flags):
    policy = file(POLICY_WITH + "suppressions: [{code: overrides/negative-number, tenants: [t], reason: x}]\n")
    text = f"overrides:\n  t: &a {NEGATIVE}\n  z: *a\n"
    assert run("check", *flags, "--policy", policy, "--fail-on", "warning", "--overrides", "-", stdin=text.encode()).returncode == 1


def test_the_mode_of_a_file_is_kept(file):
    path = file(SERVICE)
    path.chmod(0o640)
    run("check", "--fix", path)
    assert ANNOTATIONS[1] in path.read_text()
    assert stat.S_IMODE(path.stat().st_mode) == 0o640
    assert os.listdir(path.parent) == [path.name]


def test_null_tenants_are_left_to_people(file):
    text = TENANTS[:TENANTS.index("        ingestion_rate")]
    path = file(text)
    assert run("check", "--fix", path).returncode == 1
    assert path.read_text() == text


def test_packed_and_escaped_texts_are_named_and_left(file):
    text = TENANTS[:TENANTS.index("  overrides.yaml")] + (
        '  overrides.yaml: "overrides:\\n  team-a: {ingestion: {rate_limit_byte: 1, burst_size_bytes: 1}}\\n"\n')
    path = file(text)
    done = run("check", "--fix", path)
    assert path.read_text() == text
    assert done.returncode == 1
    assert b"1 finding left to you: --fix cannot edit text that is encoded, folded or escaped" in done.stderr


def test_secrets_are_never_edited(file):
    config_map = TENANTS[:TENANTS.index("  overrides.yaml")] + "  tempo.yaml: |\n    server: {http_listen_prt: 3200}\n"
    assert "http_listen_port" in run("check", "--fix", "-", stdin=config_map).stdout.decode()
    text = config_map.replace("kind: ConfigMap", "kind: Secret").replace("\ndata:", "\nstringData:")
    path = file(text)
    done = run("check", "--fix", path)
    assert done.returncode == 1 and b"[config/unknown-field]" in done.stdout
    assert path.read_text() == text


@pytest.mark.parametrize(("text", "arguments"), [
    (SERVICE, []),
    ("per_tenant_overrides: {a: {ingestion: {burst_size_bytes: 20MB}}}\n", ["--values"]),
    ("overrides: {a: {ingestion: {burst_size_bytes: 20MB}}}\n", ["--overrides"]),
    ("server: {http_listen_prt: 1}\n", ["--config"]),
])
def test_a_file_with_the_checksum_of_sops_is_not_written(file, text, arguments):
    text += "sops: {mac: 'ENC[AES256_GCM,data:Zm9v,type:str]'}\n"
    path = file(text)
    done = run("check", "--fix", *arguments, path)
    assert done.returncode == 0, done.stderr
    assert path.read_text() == text
    assert b"encrypted with SOPS" in done.stdout + done.stderr


def test_annotation_values_from_files_are_not_written(file, policy, tmp_path):
    values = tmp_path / "values"
    values.mkdir()
    (values / "arn").write_text("arn:secret")
    rules = policy("mode: enforce\nservices: [{name: a, selector: {}, annotations: {a/arn: {fromFile: arn}}}]\n")
    path = file(SERVICE)
    done = run("check", "--fix", "--policy", rules, "--values-dir", values, path)
    assert done.returncode == 0 and b'+ a/arn: "<from file arn>"' in done.stdout and b"1 finding left to you" in done.stderr
    assert path.read_text() == SERVICE
    assert b"arn:secret" not in done.stdout + done.stderr


@pytest.mark.parametrize("source", recordings.SOURCES)
def test_rendered_charts_have_nothing_left_to_fix(file, source):
    for name, text in recordings.charts(source).items():
        path = file(text, f"{name}.yaml")
        run("check", "--fix", path)
        fixed = path.read_text()
        _, report = check_json(path)
        assert not [result["name"] for result in report["results"] if result["patch"]], name
        assert not [finding for result in report["results"] for finding in result["findings"] if finding["edits"]], name
        run("check", "--fix", path)
        assert path.read_text() == fixed


def test_a_text_without_findings_is_the_same_byte_for_byte(tmp_path):
    path = tmp_path / "overrides.yaml"
    text = b"\xef\xbb\xbfoverrides:\r\n  a:   {ingestion: {rate_limit_bytes: 9000000,burst_size_bytes: 9000000}} \r\n# end"
    path.write_bytes(text)
    done = run("check", "--fix", "--overrides", path)
    assert done.returncode == 0 and b"1 file: 0 errors, 0 warnings" in done.stdout
    assert path.read_bytes() == text


def test_gzip_is_left(tmp_path):
    path = tmp_path / "overrides.yaml.gz"
    path.write_bytes(gzip.compress(b"overrides: {}"))
    before = path.read_bytes()
    done = run("check", "--fix", "--overrides", path)
    assert done.returncode == 1 and b"[yaml/control-character]" in done.stdout
    assert path.read_bytes() == before


OLD_CONFIG = """compactor:
  compaction: {block_retention: 48h}
ingester: {max_block_duration: 5m}
overrides:
  ingestion_rate_limit_bytes: 5000000
storage:
  trace: {backend: local, local: {path: /tmp}}
"""


OF_TEMPO_2_7 = "distributor:\n  max_span_attr_byte: 5\nquerier:\n  search:\n    prefer_self: 10\nserver: {http_listen_prot: 1}\n"


def config_map_for(version, text):
    return TENANTS[:TENANTS.index("  overrides.yaml")].replace("3.0.3", version) + f"  tempo.yaml: |\n{textwrap.indent(text, '    ')}"


@pytest.mark.parametrize(("text", "flags"), [
    (OF_TEMPO_2_7, ["--config", "--tempo-version", "2.3"]),
    (OF_TEMPO_2_7, ["--config", "--tempo-version", "9.0"]),
    (config_map_for("2.3.1", OF_TEMPO_2_7), []),
    (config_map_for("9.0.0", OF_TEMPO_2_7), []),
    (config_map_for("main-1a2b3c4", OF_TEMPO_2_7), []),
    (config_map_for("3.0.3", OF_TEMPO_2_7), ["--tempo-version", "2.3"]),
    (many_tenants("    global: {max_bytes_per_trac: 1}\n", 1), ["--overrides", "--tempo-version", "2.3"]),
    ("tempo:\n  image: {tag: 9.0.0}\n  structuredConfig:\n    distributor: {max_span_attr_byte: 5}\n", ["--values"]),
])
def test_nothing_is_edited_for_a_tempo_that_is_not_known(file, text, flags):
    path = file(text)
    done = run("check", "--fix", *flags, path)
    assert path.read_text() == text
    assert b"left to you: this version of Tempo is not known here" in done.stderr
    assert not [finding for result in check_json(*flags, path)[1]["results"] for finding in result["findings"] if finding["edits"]]


COMPACTOR = "# keep me\ncompactor:\n  compaction:\n    block_retention: 2160h  # 90 days\n"
SCHEDULER = "backend_scheduler:\n  provider:\n    compaction:\n      max_input_blocks: 3\n"


def fix_config(text):
    return run("check", "--fix", "--tempo-version", "3.0", "--config", "-", stdin=text)


@pytest.mark.parametrize("text", [
    COMPACTOR,
    COMPACTOR.removeprefix("# keep me\n").rstrip(),
    "---\n" + COMPACTOR + "target: all\n---\nbackend_worker: {}\n",
    COMPACTOR + SCHEDULER,
    SCHEDULER + COMPACTOR,
    COMPACTOR + "backend_worker:\n  compaction:\n    compaction_window: 2h\n",
    COMPACTOR + "    v2_in_buffer_bytes: 5\n  ring:\n    kvstore: {store: memberlist}\n",
    "distributor:\n  receivers: {otlp: {protocols: {grpc: {endpoint: ${HOST}}}}}\n" + COMPACTOR,
])
def test_the_retention_moves_to_both_of_its_new_places_with_its_comments(text):
    fixed = run("check", "--fix", "--tempo-version", "3.0", "--expand-env", "--config", "-", stdin=text).stdout.decode()
    config = next(yaml.safe_load_all(fixed.replace("${HOST}", "h")))
    assert "compactor" not in config
    assert config["backend_worker"]["compaction"]["block_retention"] == "2160h"
    assert config["backend_scheduler"]["provider"]["compaction"]["compaction"]["block_retention"] == "2160h"
    assert (fixed.count("# 90 days"), fixed.count("# keep me")) == (2, text.count("# keep me"))


@pytest.mark.parametrize(("text", "fixed"), [
    ("querier:\n  query_timeout: 1m\n", {"querier": {"search": {"query_timeout": "1m"}, "trace_by_id": {"query_timeout": "1m"}}}),
    ("block_builder:\n  block:\n    version: vParquet5\n", {"storage": {"trace": {"block": {"version": "vParquet5"}}}}),
    ("live_store:\n  block_config:\n    version: vParquet5\n", {"storage": {"trace": {"block": {"version": "vParquet5"}}}}),
])
def test_other_settings_move_to_their_new_places(text, fixed):
    done = fix_config(text)
    assert (done.returncode, yaml.safe_load(done.stdout)) == (0, fixed)


@pytest.mark.parametrize("text", [
    "ingester:\n  max_block_duration: 5m\ntarget: all\n",
    "compactor: {compaction: {compaction_window: 2h}}\ntarget: all\n",
    "compactor:\n  compaction:\n    compaction_window: 2h\nbackend_worker:\n  compaction:\n    compaction_window: 3h\n",
])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_fix_fails_while_a_value_is_only_commented_out(text, encoding):
    first = fix_config(text.encode(encoding))
    assert (first.returncode, fix_config(first.stdout).returncode) == (1, 1)
    assert fix_config(first.stdout.decode(encoding).replace("# tempo-admission: ", "# done: ")).returncode == 0


@pytest.mark.parametrize("text", [
    "compactor: {compaction: {block_retention: 2160h}}\ntarget: all\n",
    COMPACTOR + "backend_worker:\n  compaction:\n    block_retention: 1h\n",
])
def test_a_retention_that_cannot_move_is_not_commented_out(text):
    done = fix_config(text.encode())
    assert (done.returncode, done.stdout.decode()) == (1, text) and b"stored traces may be lost" in done.stderr


def test_an_upgrade_is_planned_then_done(file):
    path = file(OLD_CONFIG, "tempo.yaml")
    plan = run("check", "--upgrade", "3.0", "--format", "json", "--config", path)
    assert plan.returncode == 1
    [planned] = json.loads(plan.stdout)["objects"]
    assert [item["path"] for item in planned["breaks"] if item["fixable"]] == ["compactor", "overrides"]
    assert [item["path"] for item in planned["breaks"] if item["commentedOut"]] == ["ingester"]
    run("check", "--fix", "--tempo-version", "3.0", "--config", path)
    after = json.loads(run("check", "--upgrade", "3.0", "--format", "json", "--config", path).stdout)
    assert not [item for item in after["objects"] if item["breaks"]]
    assert "# ingester:" in path.read_text()


def test_a_block_that_moves_only_in_part_is_not_planned_as_fixed(file):
    path = file(COMPACTOR + "  ring: {kvstore: {store: memberlist}}\n")
    [planned] = json.loads(run("check", "--upgrade", "3.0", "--format", "json", "--config", path).stdout)["objects"]
    assert [(item["fixable"], item["commentedOut"]) for item in planned["breaks"]] == [(False, True)]


def test_what_was_commented_out_is_reported_until_the_marker_is_deleted(file):
    path = file(OLD_CONFIG, "tempo.yaml")
    for flags in (["--fix", "--tempo-version", "3.0"], [], ["--upgrade", "3.0"]):
        assert run("check", *flags, "--format", "json", "--config", path).stdout.count(b'"manifest/unfinished-fix"') == 1
    path.write_text(path.read_text().replace("# tempo-admission: ", "# done: "))
    assert b"unfinished-fix" not in run("check", "--config", path).stdout


@pytest.mark.parametrize("count", [1, 20, 200, 1200])
@pytest.mark.parametrize("limits", [
    "ingestion_rate_limit_bytes: 1\n    ingestion_burst_size_bytes: 1",
    "ingestion: {rate_limit_bytes: 1, burst_size_bytes: 1}\n    metrics_generator: {processors: [local-blocks]}",
], ids=["flat", "local-blocks"])
def test_an_upgrade_counts_what_fix_does(file, limits, count):
    path = file("overrides:\n" + "".join(f"  t{n}:\n    {limits}\n" for n in range(count)))
    plan = ("check", "--upgrade", "3.0", "--overrides", path)
    assert f"check fixes {count} of them" in run(*plan).stdout.decode()
    assert f": {count} finding" in run("check", "--fix", "--tempo-version", "3.0", "--overrides", path).stderr.decode()
    assert b"Nothing that was judged breaks or changes" in run(*plan).stdout


def test_an_upgrade_leaves_out_warnings_that_apply_already(file):
    path = file("overrides: {a: {metrics_generator: {processors: [unheard-of]}}}\n")
    assert b"Nothing that was judged" in run("check", "--upgrade", "3.0", "--overrides", path).stdout


@pytest.mark.parametrize(("text", "flags"), [
    (SERVICE, []),
    ("license: {path: /license.jwt}\n", ["--config"]),
])
def test_an_upgrade_that_judged_nothing_fails(file, text, flags):
    done = run("check", "--upgrade", "3.0", *flags, file(text))
    assert done.returncode == 1
    assert b"Not judged:" in done.stdout and b"Nothing that was judged" not in done.stdout


def test_the_advice_of_an_upgrade_leaves_out_what_breaks_queries_and_can_be_written(file):
    path = file("overrides: {max_bytes_per_trace: 1, enable_legacy_overrides: true}\n")
    [planned] = json.loads(run("check", "--upgrade", "3.0", "--format", "json", "--config", path).stdout)["objects"]
    hints = {item["path"]: item["hint"] for item in planned["changes"]}
    assert hints["query_frontend.metrics.query_backend_after"] is None
    assert hints["query_frontend.query_end_cutoff"] is None
    assert "'overrides.ingestion_rate_limit_bytes' to 15000000" in hints["overrides.defaults.ingestion.rate_limit_bytes"]


def test_the_page_of_an_upgrade_is_text_or_markdown(file):
    path = file(OLD_CONFIG, "tempo.yaml")
    page = run("check", "--upgrade", "3.0", "--format", "markdown", "--config", path).stdout.decode()
    assert page.startswith("# From Tempo 2.10 to 3.0\n\n## ") and "tempo.yaml" in page.splitlines()[2]
    assert run("check", "--upgrade", "3.0", "--format", "sarif", "--config", path).returncode == 2


def test_the_manifests_say_what_an_upgrade_starts_from(file):
    path = file(TENANTS.replace("3.0.3", "2.9.0"))
    assert b"From Tempo 2.9 to 3.0" in run("check", "--upgrade", "3.0", path).stdout
    assert b"From Tempo 2.10 to 3.0" in run("check", "--upgrade", "3.0", "--tempo-version", "2.10", path).stdout


def test_the_only_processor_of_a_list_is_removed(file):
    tenant = "overrides:\n  a:\n    ingestion: {rate_limit_bytes: 1, burst_size_bytes: 900}\n"
    path = file(tenant + "    metrics_generator:\n      processors:\n      - local-blocks  # TraceQL\n")
    assert run("check", "--fix", "--tempo-version", "3.0", "--overrides", path).returncode == 0
    assert path.read_text() == tenant + "    metrics_generator:\n      processors: []  # TraceQL\n"


def test_what_cannot_be_moved_is_named(file):
    path = file("overrides: {a: {ingestion: {max_bytes_per_trace: 5, rate_limit_bytes: 1, burst_size_bytes: 1}}}\n")
    done = run("check", "--fix", "--tempo-version", "3.0", "--overrides", path)
    assert b"1 finding left to you: it is in braces, has an anchor or merge key, or its new place is taken" in done.stderr


MONITOR = """---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: tempo-querier}
spec: {selector: {matchLabels: {app.kubernetes.io/component: querier}}, endpoints: [{port: http-metrics}]}
"""


def test_a_service_that_a_service_monitor_selects_is_left_alone(file):
    for files in ([file(SERVICE + MONITOR, "one.yaml")], [file(SERVICE, "a.yaml"), file(MONITOR, "b.yaml")]):
        before = [path.read_text() for path in files]
        done = run("check", "--fix", *files)
        assert [path.read_text() for path in files] == before
        assert "they would cause a second or a failing scrape" in done.stderr.decode()


def test_a_tenant_that_prevents_the_scoped_form_is_named(file):
    path = file("overrides:\n  a: {ingestion_rate_limit_bytes: 1, ingestion_burst_size_bytes: 1}\n"
                "  b: {<<: {}, ingestion_rate_limit_bytes: 1, ingestion_burst_size_bytes: 1}\n")
    done = run("check", "--overrides", "--tempo-version", "2.10", "--fix", path)
    assert "tenant 'b' has merge keys, anchors or comments to be kept" in done.stderr.decode()


def test_a_check_works_out_only_a_few_moves_in_a_file_of_very_many_lines():
    text = many_tenants("    ingestion:\n      rate_limit_bytes: 1\n      max_bytes_per_trace: 5\n", 100) + "\n" * 500_000
    [result] = check_json("--tempo-version", "3.0", "--overrides", "-", stdin=text)[1]["results"]
    assert 0 < sum(bool(finding["edits"]) for finding in result["findings"]) < 10
