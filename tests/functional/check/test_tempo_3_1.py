"""The rules that came with Tempo 3.1, and the upgrade to it."""

import json

import pytest
import yaml
from support.program import check_json, run

STORAGE = {"backend": "local", "local": {"path": "/var/tempo/blocks"}, "wal": {"path": "/var/tempo/wal"}}


def redis(**fields):
    return {"cache": {"caches": [{"roles": ["parquet-page"], "redis": {"endpoint": "valkey:6379", **fields}}]}}


def old_redis(**fields):
    return {"storage": {"trace": {**STORAGE, "cache": "redis", "redis": {"endpoint": "valkey:6379", **fields}}}}


def kafka(**fields):
    return {"target": "distributor", "ingest": {"kafka": {"address": "broker:9092", "topic": "spans", **fields}}}


def queue(**fields):
    return {"metrics_generator": {"storage": {"remote_write": [{"url": "http://mimir/push", "queue_config": fields}]}}}


def shards(**fields):
    return {"query_frontend": {"trace_by_id": fields}}


@pytest.fixture
def config(tmp_path):
    """config(blocks) writes a tempo.yaml that has a storage, and returns its path."""

    def write(blocks):
        file = tmp_path / "tempo.yaml"
        file.write_text(yaml.safe_dump({"storage": {"trace": STORAGE}, **blocks}))
        return file

    return write


def findings(file, version, *flags):
    """Without those about what these small files leave out."""
    _, report = check_json("--config", file, "--tempo-version", version, *flags)
    aside = ("tempo/", "config/local-backend", "config/legacy-cache", "config/idle-generator", "config/broken-ring")
    return [one for result in report["results"] for one in result["findings"] if not one["code"].startswith(aside)]


def said(file, version, *flags):
    return [(one["severity"], one["code"], one["path"].split(".")[-1]) for one in findings(file, version, *flags)]


def plan(file, start, goal="3.1"):
    done = run("check", "--config", file, "--tempo-version", start, "--upgrade", goal, "--format", "json")
    [part] = json.loads(done.stdout)["objects"]
    return done.returncode, {one["path"]: one for one in part["breaks"]}, {one["path"]: one for one in part["changes"]}


@pytest.mark.parametrize("form", [redis, old_redis])
def test_fix_renames_the_fields_of_redis_and_keeps_their_values(config, form):
    file = config(form(idle_timeout="7m", max_connection_age="2h", single_node=True))
    assert [code for _, code, _ in said(file, "3.1")] == ["config/unknown-field"] * 2
    assert run("check", "--config", file, "--tempo-version", "3.1", "--fix").returncode == 0
    wanted = form(conn_max_idle_time="7m", conn_max_lifetime="2h", single_node=True)
    assert yaml.safe_load(file.read_text()).items() >= wanted.items()


def test_tempo_3_0_is_given_the_old_name_of_a_renamed_field(config):
    [found] = findings(config(redis(conn_max_lifetime="2h")), "3.0")
    assert found["severity"] == "error" and "'max_connection_age'" in found["hint"]


@pytest.mark.parametrize("field", ["master_name", "sentinel_username", "sentinel_password"])
def test_sentinel_is_an_error_that_fix_does_not_hide(config, field):
    file = config(redis(single_node=True, **{field: "primary"}))
    [found] = findings(file, "3.1")
    assert found["severity"] == "error" and "Sentinel is no longer supported" in found["hint"]
    assert run("check", "--config", file, "--tempo-version", "3.1", "--fix").returncode == 1


@pytest.mark.parametrize("blocks", [redis(), old_redis(), redis(single_node=None), redis(endpoint="a:6379,b:6379", single_node=True)])
def test_a_redis_in_the_wrong_mode_is_a_warning(config, blocks):
    assert said(config(blocks), "3.1") == [("warning", "config/redis-mode", "endpoint")]


@pytest.mark.parametrize(
    ("blocks", "version"),
    [
        (redis(), "3.0"),
        (redis(single_node=True), "3.1"),
        (redis(single_node=False), "3.1"),
        (redis(route_randomly=True), "3.1"),
        (redis(endpoint="a:6379,b:6379"), "3.1"),
        ({"storage": {"trace": {**STORAGE, "redis": {"endpoint": "unused:6379"}}}}, "3.1"),
        (redis(single_node=True, tls_min_version="1.3", tls_key_path="/tls/key"), "3.1"),
        (redis(single_node=True, tls_enabled=True, tls_cipher_suites="TLS_AES_128_GCM_SHA256, TLS_AES_256_GCM_SHA384"), "3.1"),
        (kafka(sasl_mechanism="SCRAM-SHA-256", sasl_username="tempo", sasl_password="x"), "3.1"),
        (kafka(sasl_mechanism="OAUTHBEARER", sasl_oauthbearer_file_path="/token", sasl_username="unused"), "3.1"),
        (kafka(sasl_mechanism="AWS_MSK_IAM", sasl_msk_iam_access_key="a", sasl_msk_iam_secret_key="b"), "3.1"),
        (kafka(producer_compression=" ZSTD"), "3.1"),
        ({"ingest": {"kafka": {"sasl_mechanism": "unused"}}}, "3.1"),
        (queue(min_shards=60, max_shards=60, min_backoff="5s"), "3.1"),
        (queue(min_shards=60), "3.0"),
        (shards(query_shards=20), "3.0"),
        (shards(query_shards=50), "3.1"),
        (shards(query_shards=20, blocks_per_shard=0), "3.1"),
    ],
)
def test_what_works_gets_no_finding(config, blocks, version):
    assert said(config(blocks), version) == []


@pytest.mark.parametrize("form", [redis, old_redis])
@pytest.mark.parametrize(
    ("field", "value", "code"),
    [
        ("tls_min_version", "1.3", "config/unknown-value"),
        ("tls_cipher_suites", "TLS_FAST", "config/unknown-value"),
        ("tls_key_path", "/tls/key", "config/contradiction"),
        ("tls_cert_path", "/tls/cert", "config/contradiction"),
    ],
)
def test_broken_tls_of_redis_is_an_error(config, form, field, value, code):
    assert said(config(form(single_node=True, tls_enabled=True, **{field: value})), "3.1") == [("error", code, field)]


@pytest.mark.parametrize(
    ("blocks", "code", "field"),
    [
        (kafka(sasl_mechanism="plain"), "config/unknown-value", "sasl_mechanism"),
        (kafka(sasl_mechanism="SCRAM-SHA-512"), "config/contradiction", "sasl_mechanism"),
        (kafka(sasl_mechanism="OAUTHBEARER"), "config/contradiction", "sasl_mechanism"),
        (
            kafka(sasl_mechanism="OAUTHBEARER", sasl_oauthbearer_token="t", sasl_oauthbearer_file_path="/t"),
            "config/contradiction",
            "sasl_mechanism",
        ),
        (kafka(sasl_mechanism="AWS_MSK_IAM", sasl_msk_iam_access_key="a"), "config/contradiction", "sasl_msk_iam_access_key"),
        (kafka(producer_compression="brotli"), "config/unknown-value", "producer_compression"),
        (kafka(tls_enabled=True, tls_cert_path="/tls/cert"), "config/contradiction", "tls_cert_path"),
        (kafka(tls_enabled=True, tls_min_version="1.2"), "config/unknown-value", "tls_min_version"),
        (queue(capacity=0), "config/out-of-range", "capacity"),
        (queue(min_shards=60), "config/contradiction", "min_shards"),
        (queue(max_backoff="10ms"), "config/contradiction", "max_backoff"),
        (
            {"distributor": {"ring": {"heartbeat_timeout": "0s"}}, "overrides": {"defaults": {"ingestion": {"rate_strategy": "global"}}}},
            "config/out-of-range",
            "heartbeat_timeout",
        ),
        ({"metrics_generator": {"processor": {"span_metrics": {"subprocessors": {}}}}}, "config/unknown-field", "subprocessors"),
        (shards(span_pruning_enabled=True), "config/unknown-field", "span_pruning_enabled"),
        ({"storage": {"trace": {**STORAGE, "block": {"bloom_filter_false_positive": 1.5}}}},
         "config/out-of-range", "bloom_filter_false_positive"),
        ({"storage": {"trace": {**STORAGE, "block": {"version": "vParquet3"}}}}, "config/unknown-value", "version"),
    ],
)
def test_what_stops_tempo_is_an_error(config, blocks, code, field):
    assert said(config(blocks), "3.1") == [("error", code, field)]


def test_a_variable_is_not_counted_as_a_second_source_of_credentials(config):
    file = config(kafka(sasl_mechanism="OAUTHBEARER", sasl_oauthbearer_token="${TOKEN}", sasl_oauthbearer_file_path="/token"))
    assert "config/contradiction" not in [code for _, code, _ in said(file, "3.1", "--expand-env")]


def test_plain_sasl_still_needs_its_password(config):
    assert said(config(kafka(sasl_username="tempo")), "3.1") == [("error", "config/contradiction", "sasl_username")]


def test_query_shards_count_only_without_blocks_per_shard(config):
    assert said(config(shards(query_shards=20)), "3.1") == [("warning", "config/query-shards", "query_shards")]
    for blocks_per_shard, effect in {0: "uses the lower number for both", 30: "logs a warning"}.items():
        [found] = findings(config(shards(concurrent_shards=80, blocks_per_shard=blocks_per_shard)), "3.1")
        assert found["message"].endswith(effect)


@pytest.mark.parametrize("name", ["service-graphs-request", "service-graphs-latency", "service-graphs-connection-info"])
def test_the_parts_of_service_graphs_are_processors_since_3_1(config, name):
    file = config({"overrides": {"defaults": {"metrics_generator": {"processors": [name]}}}})
    assert findings(file, "3.1") == []
    [found] = findings(file, "3.0")
    assert "needs Tempo 3.1" in found["message"] and found["edits"] == []


def test_the_plan_from_3_0_has_only_the_steps_of_3_1(config):
    code, breaks, changes = plan(config(redis(max_connection_age="2h")), "3.0")
    assert code == 1
    assert {path: one["fixable"] for path, one in breaks.items()} == {"cache.caches[0].redis.max_connection_age": True}
    assert set(changes) == {
        "cache.caches[0].redis.endpoint",
        "overrides.defaults.read.metrics_spanonly_fetch",
        "query_frontend.max_grpc_streaming_packet_size",
        "query_frontend.trace_by_id.blocks_per_shard",
        "storage.trace.block.version",
    }


def test_the_plan_from_2_x_has_the_steps_of_both_releases(config):
    file = config({**redis(idle_timeout="7m"), "ingester": {"max_block_duration": "5m"}})
    _, first_breaks, first_changes = plan(file, "2.10", "3.0")
    _, breaks, changes = plan(file, "2.10")
    assert set(first_breaks) == {"ingester"}
    assert set(breaks) == {"ingester", "cache.caches[0].redis.idle_timeout"}
    assert set(changes) >= {*first_changes, "cache.caches[0].redis.endpoint", "storage.trace.block.version"}
    assert all(changes[path]["hint"] == one["hint"] for path, one in first_changes.items())


def test_following_the_hints_empties_the_plan(config):
    memcached = {"host": "memcached"}
    blocks = {"cache": {"caches": [{"roles": ["bloom"], "memcached": memcached}]}}
    _, _, changes = plan(config(blocks), "3.0")
    assert changes["cache.caches[0].memcached.max_idle_conns"]["hint"] == "set it to 16 to keep what runs now"
    assert "cache.caches[0].memcached.min_idle_conns_headroom_percentage" in changes
    memcached |= {"max_idle_conns": 16, "min_idle_conns_headroom_percentage": 0}
    blocks |= {
        "storage": {"trace": {**STORAGE, "block": {"version": "vParquet4"}}},
        "overrides": {"defaults": {"read": {"metrics_spanonly_fetch": False}}},
        "query_frontend": {"max_grpc_streaming_packet_size": 2097152, "trace_by_id": {"blocks_per_shard": 0}},
    }
    done = run("check", "--config", config(blocks), "--tempo-version", "3.0", "--upgrade", "3.1")
    assert b"Nothing that was judged breaks or changes" in done.stdout


def test_a_rule_that_came_with_3_1_breaks_the_upgrade(config):
    code, breaks, _ = plan(config(queue(capacity=0)), "3.0")
    assert (code, list(breaks)) == (1, ["metrics_generator.storage.remote_write[0].queue_config.capacity"])
