"""A Tempo that is newer than the records is judged by the last recorded release, except for names that it may have added."""

import json

import pytest
import yaml
from reviews import GOOD_TENANT, overrides, review
from support import objects
from support.objects import with_labels
from support.program import check_json, run
from support.writes import Policy, rate, tenants

STORAGE = "storage: {trace: {backend: local, wal: {path: /w}, local: {path: /b}}}\n"
PATCHES = ["2.10.99", "3.0.99", "3.1.99"]
VERSIONS = ["2.10.8 or later", "3.0.3 or later", "3.99", "99.0.1"]
GENERATOR = GOOD_TENANT + "    metrics_generator: "


def labelled(version):
    return with_labels({"app.kubernetes.io/version": version})


def findings(report):
    return [finding for result in report["results"] for finding in result["findings"]]


def judged(kind, text, version):
    return findings(check_json(kind, "--tempo-version", version, "-", stdin=text)[1])


def errors(found):
    return [finding["code"] for finding in found if finding["severity"] == "error"]


NEW_NAMES = [
    ("--config", STORAGE + "server: {http_listen_backlog: 64}\n", "config/newer-field"),
    ("--config", STORAGE + "server: {https_listen_port: 443}\n", "config/newer-field"),
    ("--config", STORAGE + "querier: {http_listen_port: 1}\n", "config/newer-field"),
    ("--config", STORAGE + "distributor: {receivers: {otlp: {protocols: {grpc: {quic: true}}}}}\n", "config/newer-field"),
    ("--config", STORAGE + "server: {log_level: trace}\n", "config/wrong-type"),
    ("--config", STORAGE + "target: archiver\n", "config/unknown-value"),
    ("--config", STORAGE.replace("backend: local", "backend: s3express"), "config/unknown-value"),
    ("--config", STORAGE.replace("backend:", "block: {version: vParquet6}, backend:"), "config/unknown-value"),
    ("--config", STORAGE + "distributor: {receivers: {skywalking: {}}}\n", "config/unknown-value"),
    ("--overrides", GOOD_TENANT + "      rate_limit_spans: 5\n", "overrides/newer-field"),
    ("--overrides", GENERATOR + "{generate_native_histograms: sparse}\n", "overrides/histogram-mode"),
]


@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.parametrize(("kind", "text", "code"), [
    *NEW_NAMES, ("--overrides", GENERATOR + "{processors: [span-metrics-sizes]}\n", "overrides/unknown-processor")])
def test_a_name_that_a_later_version_may_have_added_is_a_warning_without_an_edit(kind, text, code, version):
    found = judged(kind, text, version)
    assert errors(found) == []
    assert [finding["edits"] for finding in found if finding["code"] == code] == [[]]


@pytest.mark.parametrize("version", PATCHES)
@pytest.mark.parametrize(("kind", "text", "code"), NEW_NAMES)
def test_such_a_name_is_an_error_for_an_unknown_patch(kind, text, code, version):
    assert errors(judged(kind, text, version)) == [code]


def test_a_new_name_leaves_the_verdict_open():
    _, report = check_json("--config", "--tempo-version", "3.99", "-", stdin=STORAGE + "target: archiver\n")
    [result] = report["results"]
    assert (result["tempoAccepts"], result["tempoRuns"]) == (True, None)


@pytest.mark.parametrize("version", [*PATCHES, *VERSIONS])
@pytest.mark.parametrize(("kind", "text", "code"), [
    # The file's structure is wrong.
    ("--config", "server: {\n", "yaml/syntax"),
    ("--config", "server: {http_listen_port: many}\n", "config/wrong-type"),
    ("--overrides", GOOD_TENANT + "    global: {max_bytes_per_trace: big}\n", "overrides/wrong-type"),
    ("--overrides", GOOD_TENANT + "  empty:\n", "overrides/null-tenant"),
    # The name was removed.
    ("--config", "use_otel_tracer: true\n", "config/unknown-field"),
    ("--config", "search_enabled: true\n", "config/unknown-field"),
    ("--config", STORAGE.replace("backend:", "block: {version: vParquet2}, backend:"), "config/unknown-value"),
    # The name is a near miss, or no name at all.
    ("--config", "server: {http_listen_prot: 3200}\n", "config/unknown-field"),
    ("--config", "server: {httpListenPort: 3200}\n", "config/unknown-field"),
    ("--config", STORAGE.replace("backend: local", "backend: S3"), "config/unknown-value"),
    ("--config", STORAGE + "target: queriers\n", "config/unknown-value"),
    ("--config", STORAGE + "server: {log_level: INFO}\n", "config/wrong-type"),
    ("--config", STORAGE + "server: {tls_min_version: '1.3'}\n", "config/unknown-value"),
    ("--overrides", GOOD_TENANT + "    global: {max_byte_per_trace: 1}\n", "overrides/unknown-field"),
    ("--overrides", GENERATOR + "{generate_native_histograms: Native}\n", "overrides/histogram-mode"),
    # A known name is in the wrong place.
    ("--config", "overrides: {defaults: {}, ingestion: {rate_limit_bytes: 1}}\n", "config/unknown-field"),
    ("--config", "overrides: {defaults: {}, max_bytes_per_trace: 1}\n", "config/unknown-field"),
    ("--config", "overrides: {defaults: {burst_size_bytes: 1}}\n", "config/unknown-field"),
    ("--config", "overrides: {defaults: {read: {max_bytes_per_trace: 1}}}\n", "config/unknown-field"),
    ("--config", STORAGE + "distributor: {receivers: {otlp: {grpc: {}}}}\n", "config/invalid-receiver"),
    ("--overrides", GOOD_TENANT + "      max_bytes_per_trace: 1\n", "overrides/misplaced-field"),
    ("--overrides", GOOD_TENANT + "harbour: {ingestion: {rate_limit_bytes: 1}}\n", "overrides/unknown-field"),
    # Tempo exits with the value.
    ("--config", STORAGE + "query_frontend: {search: {target_bytes_per_job: 0}}\n", "config/out-of-range"),
    ("--overrides", GENERATOR + "{processor: {span_metrics: {histogram_buckets: [4, 2]}}}\n", "overrides/histogram-buckets"),
    # A key of this level could take the place of all that a tenant sets.
    ("--overrides", GOOD_TENANT + "    tier: gold\n", "overrides/newer-field"),
    ("--overrides", GOOD_TENANT + "tiers: {gold: {ingestion: {rate_limit_bytes: 1}}}\n", "overrides/newer-field"),
])
def test_all_else_stays_an_error(kind, text, code, version):
    assert errors(judged(kind, text, version)) == [code]


@pytest.mark.parametrize(("version", "expected"), [
    ("2.10.11", []), ("2.10.10", ["config/unknown-field"]), ("3.1.2", ["config/unknown-field"]),
    ("3.1.99", ["config/newer-field"]), ("3.2.0", []),
])
def test_a_field_of_only_a_late_patch_does_not_count_as_removed(version, expected):
    assert errors(judged("--config", STORAGE + "memberlist: {cas_retry_max_backoff: 5s}\n", version)) == expected


def test_the_fields_of_all_patches_pass_without_a_version():
    for field in ("memberlist: {cas_retry_max_backoff: 5s}", "live_store_client: {grpc_client_config: {keepalive_timeout: 5s}}"):
        assert check_json("--config", "-", stdin=f"{STORAGE}{field}\n")[0] == 0
    assert check_json("--config", "-", stdin=STORAGE + "server: {http_listen_backlog: 64}\n")[0] == 1


def compose_project(folder, tag, flag, field=""):
    (folder / "compose.yaml").write_text(json.dumps({"services": {"tempo": {
        "image": f"grafana/tempo:{tag}", "command": ["-config.file=/c/tempo.yaml", flag], "volumes": ["./:/c"]}}}))
    (folder / "tempo.yaml").write_text(STORAGE.replace("path: /", "path: /var/tempo/") +
                                       "multitenancy_enabled: true\noverrides: {per_tenant_override_config: /c/tenants.yaml}\n")
    (folder / "tenants.yaml").write_text(GOOD_TENANT + field)
    return folder


def test_an_installation_says_once_that_its_version_is_newer(tmp_path):
    code, report = check_json(compose_project(tmp_path, "3.99.0", "-config.strict", "      rate_limit_spans: 5\n"))
    codes = [finding["code"] for finding in findings(report)]
    assert (code, codes.count("tempo/version-newer")) == (0, 1)
    assert {"manifest/unknown-flag", "overrides/newer-field"} <= set(codes)
    before = {file: file.read_text() for file in tmp_path.iterdir()}
    assert run("check", "--fix", tmp_path).returncode == 0
    assert {file: file.read_text() for file in tmp_path.iterdir()} == before


@pytest.mark.parametrize(("tag", "flag"), [("3.1.99", "-config.strict"), ("3.99.0", "-log.levl=info"), ("3.99.0", "-target=compactor"),
                                           ("3.99.0", "-mem-ballast-size-mbs=much")])
def test_only_a_flag_that_may_be_new_passes(tmp_path, tag, flag):
    assert check_json(compose_project(tmp_path, tag, flag))[0] == 1


def test_an_unknown_patch_gets_no_warning_and_the_report_names_the_assumed_release(tmp_path):
    project = compose_project(tmp_path, "3.0.99", "-log.level=info")
    assert not [finding for finding in findings(check_json(project)[1]) if finding["code"].startswith("tempo/")]
    assert b"judged as 3.0.6" in run("check", project).stdout


@pytest.mark.parametrize(("version", "remarks"), [*((version, 1) for version in VERSIONS), *((patch, 0) for patch in PATCHES)])
def test_the_flag_says_once_that_its_version_is_newer(version, remarks):
    done = run("check", "--overrides", "--tempo-version", version, "-", stdin=GOOD_TENANT)
    assert (done.returncode, (done.stdout + done.stderr).count(b"newer than any known")) == (0, remarks)


@pytest.mark.parametrize(("setting", "label", "code"), [
    ("{}", "3.0.99", "newer-field"), ("{}", "3.0.3", "unknown-field"), ("{}", "3.99.0", None),
    ("{version: '3.0'}", "3.0.99", "newer-field"), ("{version: '3.0.3'}", "3.0.99", "unknown-field"),
    ("{version: '3.0.99'}", "3.0.3", "newer-field"), ("{version: '3.1'}", "3.99.0", "unknown-field"),
    ("{versions: ['3.0']}", "3.0.99", "newer-field"), ("{versions: ['3.0']}", "3.0.3", "unknown-field"),
    ("{versions: ['3.1', '3.99']}", "3.99.0", None), ("{versions: ['3.1', '3.99']}", "3.1.2", "unknown-field"),
    ("{versions: ['3.1']}", "3.99.0", "unknown-field"),
])
def test_the_policy_decides_which_label_may_claim_a_later_release(policy, setting, label, code):
    file = policy(f"extends: default\ntempo: {setting}\n")
    body = review(overrides(GOOD_TENANT + "      rate_limit_spans: 5\n", version=label))
    response = json.loads(run("review", "--phase", "validate", "--policy", file, "-", stdin=body).stdout)["response"]
    assert f"[overrides/{code}]" in response["status"]["message"] if code else response["allowed"]


@pytest.mark.parametrize(("version", "field"), [("3.1.99", {"read": {"quarantine": True}}), ("3.99.0", {"quarantine": True})])
def test_a_stored_new_field_holds_back_no_edit_and_hides_no_loss(tmp_path, version, field):
    def entries(pier, dock):
        return tenants({"pier": pier, "dock": dock}, labelled(version))

    def keeping(hours):
        return rate(5, compaction={"block_retention": f"{hours}h"})

    policy, stored = Policy(tmp_path, {}), entries(rate(5, **field), keeping(720))
    assert policy.refusals(stored) == {"overrides/newer-field"}
    assert not policy.refusals(entries(rate(6, **field), keeping(800)), stored)
    assert policy.refusals(entries(rate(5, **field), keeping(720) | field), stored) == {"overrides/newer-field"}
    assert policy.refusals(entries(rate(5, **field), keeping(24)), stored) == {"change/loses-traces"}
    assert policy.refusals(entries(field, keeping(720)), stored) == {"overrides/no-rate-limit"}


@pytest.mark.parametrize("entry", [{"ingest": rate(5)["ingestion"]}, {"limits": rate(5)},
                                   {"ingestion": {"rate_limit": 5, "burst_size": 5}}])
def test_a_key_that_may_be_new_excuses_no_missing_rate(entry):
    found = judged("--overrides", json.dumps({"overrides": {"pier": entry}}), "3.99")
    assert {"overrides/newer-field", "overrides/no-rate-limit"} <= {finding["code"] for finding in found}


def config_of(version, retention=None, **blocks):
    config = yaml.safe_load(STORAGE) | blocks | ({"backend_worker": {"compaction": {"block_retention": retention}}} if retention else {})
    return objects.config_map({"tempo.yaml": yaml.safe_dump(config)}, labelled(version))


@pytest.mark.parametrize(("version", "retention", "refusals"), [
    ("3.99.0", None, {"change/loses-traces"}), ("99.0.0", None, {"change/not-known"}),
    ("99.0.0", "48h", {"change/loses-traces"}), ("99.0.0", "720h", set())])
def test_only_a_default_of_an_unknown_major_version_makes_a_loss_uncertain(tmp_path, version, retention, refusals):
    policy, stored, written = Policy(tmp_path, {}), config_of("3.1.2", "720h"), config_of(version, retention, janitor={"keep": "720h"})
    assert policy.refusals(written, stored) == refusals
    assert policy.passes_as_pull_request([written], [stored]) == (not refusals)
    if refusals == {"change/not-known"}:
        [loss] = [finding for finding in policy.result(written, stored)["findings"] if finding["code"] in refusals]
        advice, confirmation = loss["hint"].split("\n- ")
        assert "backend_worker" not in advice
        assert not Policy(tmp_path, {"suppressions": [yaml.safe_load(confirmation)]}).refusals(written, stored)


@pytest.mark.parametrize(("running", "goal", "breaks"), [
    ("3.0.3", "3.1.99", ["storage.trace.block.version"]), ("3.0.3", "3.99", ["storage.trace.block.version"]),
    ("2.10.11", "3.1", ["server.tls_curve_preferences"]), ("3.1.2", "3.1.99", []), ("3.1.98", "3.1.99", []), ("3.98.0", "99.0", [])])
def test_an_upgrade_can_be_planned_for_any_later_release(running, goal, breaks):
    text = {"3.0.3": STORAGE.replace("backend:", "block: {version: vParquet3}, backend:"),
            "2.10.11": STORAGE + "server: {tls_curve_preferences: X25519}\n"}.get(running, STORAGE)
    manifest = json.dumps(objects.config_map({"tempo.yaml": text}, labelled(running)))
    plan = json.loads(run("check", "-", "--upgrade", goal, "--format", "json", stdin=manifest).stdout)
    assert [item["path"] for part in plan["objects"] for item in part["breaks"]] == breaks
    assert goal.startswith(plan["to"]) and running.startswith(plan["from"])
    assert b"already" not in run("check", "-", "--upgrade", goal, stdin=manifest).stdout


def test_a_policy_that_names_a_retired_code_still_loads(tmp_path):
    rules = {"severity": {"config/leaving-field": "error"},
             "suppressions": [{"code": "config/leaving-field", "path": "metrics_generator.processor", "reason": "we keep it"}]}
    assert len(Policy(tmp_path, rules).warnings()) == 2
