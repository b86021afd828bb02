"""Flags with which Tempo starts, and then does harm: those that it ignores, and a ballast that fills its memory limit."""

import json
import re

import pytest
from chart_releases import PARTS, RETENTION, SINGLE, STORED, TOOLS, limits_of, with_code
from generated_values import with_key
from guarded_cluster import RECOMMENDED, GuardedCluster
from support.objects import config_map, named, with_args, with_container, workload

SWALLOWED, BALLAST = "manifest/swallowed-flag", "manifest/memory-ballast"
CONFIG = config_map({"tempo.yaml": "storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}\n"})
KEEP = "-compactor.compaction.compaction.block-retention=960h"


def single_binary(*modifiers):
    return workload(named("all"), *modifiers)


def manifests(*modifiers):
    return {"config.yaml": CONFIG, "pods.yaml": single_binary(*modifiers)}


def limited_to(memory):
    return with_container(resources={"limits": {"memory": memory}})


@pytest.mark.parametrize(("before", "hint"), [
    (["-auth.enabled", "true"], "write -auth.enabled=true as one argument"), (["-log.level=warn", "hush"], "remove that argument"),
    (["--"], "remove that argument"), (["-config.expand-env"], "write -config.expand-env=true"),
    (["-storage.trace.gcs.prefix"], "give it a value")])
def test_an_ignored_flag_is_reported_and_does_not_count(tmp_path, before, hint):
    files = manifests(with_args(*before, KEEP))
    found, = with_code(tmp_path, files, SWALLOWED)
    assert found["file"] == "pods.yaml" and found["hint"].startswith(hint) and "hush" not in json.dumps(found)
    assert limits_of(tmp_path, files)[RETENTION] == "336h0m0s"


@pytest.mark.parametrize("args", [["-auth.enabled", KEEP], ["-log.level", "warn", KEEP], ["-config.expand-env", "true", KEEP],
                                  [KEEP, "-auth.enabled", "true", "-config.expand-env=true"]])
def test_a_flag_that_tempo_reads_counts(tmp_path, args):
    assert with_code(tmp_path, manifests(with_args(*args)), SWALLOWED) == []
    assert limits_of(tmp_path, {})[RETENTION] == "960h0m0s"


def test_a_separate_false_turns_a_switch_on(tmp_path):
    found, = with_code(tmp_path, manifests(with_args("-reporting.enabled", "false")), SWALLOWED)
    assert "turns -reporting.enabled on" in found["message"] and "-reporting.enabled=false" in found["hint"]


def test_the_webhook_refuses_a_stray_word_that_shortens_the_retention(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, RECOMMENDED) as cluster:
        cluster.store(CONFIG, single_binary(with_args(KEEP)))
        assert "change/loses-traces" in cluster.write(single_binary(with_args("-reporting.enabled", "true", KEEP))).refusal


@pytest.mark.parametrize(("megabytes", "memory", "count"), [
    (1024, "1Gi", 1), (1024, "1025Mi", 0), (500, "0.5G", 1), (700, "644245094400m", 1), (100, 100_000_000, 1), (100, "2e8", 0),
    (0, "64Mi", 0), (1024, "0", 0), (1024, "${MEMORY}", 0)])
def test_a_ballast_is_compared_with_the_limit(tmp_path, megabytes, memory, count):
    assert len(with_code(tmp_path, manifests(with_args(f"-mem-ballast-size-mbs={megabytes}"), limited_to(memory)), BALLAST)) == count


def test_the_webhook_warns_of_a_ballast(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, RECOMMENDED) as cluster:
        cluster.store(CONFIG, single_binary(limited_to("600Mi")))
        written = cluster.write(single_binary(with_args("-mem-ballast-size-mbs=600"), limited_to("600Mi")))
        assert written.is_allowed and [BALLAST in warning for warning in written.warnings] == [True]


@pytest.mark.parametrize("beside", [{}, {"extraArgs": {"mem-ballast-size-mbs": 900}}])
def test_the_hint_in_values_removes_the_ballast(tmp_path, beside):
    values = {"tempo": beside | {"resources": {"limits": {"memory": "768Mi"}}}}
    found, = with_code(tmp_path, TOOLS["umbrella"](SINGLE, "1.24.4", values), BALLAST)
    key, zero = re.fullmatch(r"set 'spans\.(.+)' to (.+)", found["hint"]).groups()
    cured = TOOLS["umbrella"](SINGLE, "1.24.4", with_key(values, key, json.loads(zero)))
    assert with_code(tmp_path, cured, BALLAST) == with_code(tmp_path, cured, "-flag") == []


@pytest.mark.parametrize(("version", "args", "count"), [("1.48.0", [], 1), ("1.48.0", ["-mem-ballast-size-mbs=0"], 0), ("1.56.0", [], 0)])
def test_unrecorded_releases_of_tempo_distributed_pass_a_ballast_too(tmp_path, version, args, count):
    values = STORED | {"querier": {"extraArgs": args, "resources": {"limits": {"memory": "768Mi"}}}}
    assert len(with_code(tmp_path, TOOLS["Flux"](PARTS, version, values), BALLAST)) == count


def test_no_hint_moves_a_limit_below_the_ballast_in_silence(tmp_path):
    found, = with_code(tmp_path, TOOLS["umbrella"](SINGLE, "1.24.4", {"resources": {"limits": {"memory": "768Mi"}}}), "ignored-key")
    assert "'spans.tempo.resources'" in found["hint"] and "'spans.tempo.memBallastSizeMbs' to 0" in found["hint"]


@pytest.mark.parametrize("code", [SWALLOWED, BALLAST])
def test_the_finding_is_at_the_workload_that_the_flag_harms(tmp_path, code):
    ballast = with_args("-mem-ballast-size-mbs=600")
    harmed = workload(named("second"), ballast, limited_to("500Mi"), with_args("--", KEEP))
    found, = with_code(tmp_path, manifests(ballast, with_args(KEEP)) | {"second.yaml": harmed}, code)
    assert found["file"] == "second.yaml"
