"""A rule about a missing or contradictory setting yields to that setting's flag."""

import pytest
import yaml
from repositories import Report
from support import objects
from support.objects import named, tempo_version, with_args

KAFKA = "ingest.kafka."
BASE = {"storage.trace.backend": "local", "storage.trace.local.path": "/var/tempo/blocks", KAFKA + "topic": "spans"}
# A real Tempo 3.0.3 with this target does not start with these settings, and gets past them with the flag.
TRIED = [
    ("distributor", {KAFKA + "sasl_username": "writer"}, "-ingest.sasl-password=$(PASSWORD)"),
    ("distributor", {KAFKA + "sasl_password": "word"}, "-ingest.sasl-username=writer"),
    ("distributor", {KAFKA + "topic": ""}, "-ingest.topic=spans"),
    ("distributor", {KAFKA + "target_consumer_lag_at_startup": "1m"}, "-ingest.max-consumer-lag-at-startup=2m"),
    ("distributor", {KAFKA + "max_consumer_lag_at_startup": "1s"}, "-ingest.target-consumer-lag-at-startup=1s"),
    ("querier", {}, "-querier.frontend-address=127.0.0.1:9096"),
    ("all", {"server.http_listen_port": 9095}, "-server.grpc-listen-port=9096"),
    ("all", {"server.grpc_listen_port": 3200}, "-server.http-listen-port=3100"),
    ("all", {"storage.trace.wal.path": ""}, "-storage.trace.wal.path=/var/tempo/wal"),
    ("all", {"storage.trace.local.path": ""}, "-storage.trace.local.path=/var/tempo/blocks"),
    ("all", {"storage.trace.backend": ""}, "-storage.trace.backend=local"),
    ("all", {"storage.trace.backend": "s3", "storage.trace.s3.endpoint": "http://127.0.0.1/a"}, "-storage.trace.backend=local"),
    ("all", {"storage.trace.blocklist_poll": "-1s"}, "-storage.trace.blocklist_poll=1m"),
    ("all", {"storage.trace.pool.queue_depth": -1}, "-storage.trace.pool.queue-depth=10"),
    ("all", {"storage.trace.block.bloom_filter_false_positive": 0}, "-storage.trace.block.v2-bloom-filter-false-positive=0.1"),
    ("all", {"storage.trace.block.bloom_filter_shard_size_bytes": 0}, "-storage.trace.block.v2-bloom-filter-shard-size-bytes=9"),
    ("all", {"overrides.per_tenant_override_config": "/conf/overrides.yaml", "overrides.per_tenant_override_period": "0s"},
     "-config.per-user-override-period=10s"),
    ("all", {"live_store.wal.path": ""}, "-live-store.wal.path=/var/tempo/live"),
    ("all", {"live_store.shutdown_marker_dir": ""}, "-live-store.shutdown_marker_dir=/var/tempo/marker"),
    ("live-store", {"live_store.ring.kvstore.store": ""}, "-live-storestore=memberlist"),
    ("live-store", {"live_store.partition_ring.kvstore.store": ""}, "-live-store.partition-ring.store=memberlist"),
]
# These fields came with 3.1, whose source was only read.
READ = [
    ({KAFKA + "sasl_mechanism": "SCRAM-SHA-512", KAFKA + "sasl_username": "writer"}, "-ingest.sasl-password=$(PASSWORD)"),
    ({KAFKA + "sasl_mechanism": "OAUTHBEARER"}, "-ingest.sasl-oauthbearer-token=$(TOKEN)"),
    ({KAFKA + "sasl_mechanism": "AWS_MSK_IAM", KAFKA + "sasl_msk_iam_access_key": "id"}, "-ingest.sasl-msk-iam-secret-key=$(KEY)"),
    ({KAFKA + "tls_enabled": True, KAFKA + "tls_cert_path": "/tls/crt"}, "-ingest.tls-key-path=/tls/key"),
]


def config_text(settings):
    root = {}
    for path, value in (BASE | settings).items():
        *blocks, name = path.split(".")
        block = root
        for key in blocks:
            block = block.setdefault(key, {})
        block[name] = value
    return yaml.safe_dump(root)


def is_said_to_stop(folder, settings, flags_by_target, version="3.0.3"):
    files = {f"{target}.yaml": objects.workload(named(target), tempo_version(version), with_args(f"-target={target}", *flags))
             for target, flags in flags_by_target.items()}
    files["files.yaml"] = objects.config_map({"tempo.yaml": config_text(settings), "overrides.yaml": "overrides: {}"})
    return any(finding["code"].startswith("config/") and ("not start" in finding["message"] or "at startup" in finding["message"])
               for finding in Report(folder, files, ".").findings)


@pytest.mark.parametrize(("version", "target", "settings", "flag"),
                         [("3.0.3", *row) for row in TRIED] + [("3.1.1", "distributor", *row) for row in READ])
def test_only_the_settings_own_flag_or_a_variable_lifts_the_finding(tmp_path, version, target, settings, flag):
    stops = [is_said_to_stop(tmp_path, settings, {target: [given]}, version) for given in ("-log.level=warn", flag, "$(MORE)")]
    assert stops == [True, False, False]


@pytest.mark.parametrize("holder", ["distributor", "live-store"])
def test_the_flag_must_be_that_of_the_container_that_needs_it(tmp_path, holder):
    _, settings, flag = TRIED[0]
    assert is_said_to_stop(tmp_path, settings, {"distributor": [], "live-store": []} | {holder: [flag]}) == (holder != "distributor")
