"""The tempo.yaml of tempo-distributed is refused for what stops its components, although the webhook sees no -target flag with it."""

from dataclasses import replace

import pytest
import yaml
from announced_releases import announce, install, upgrade
from announced_releases import cluster as cluster
from announced_releases import start as start
from support.objects import config_map, with_labels
from support.sequences.releases import objects_of, workload_of
from support.sequences.upgrades import LATEST
from support.writes import Policy

STORAGE = {"storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "traces"}}}}


def config(chart, version, blocks):
    labels = with_labels({"helm.sh/chart": chart, "app.kubernetes.io/version": version})
    return config_map({"tempo.yaml": yaml.safe_dump(STORAGE | blocks)}, labels)


def kafka(**fields):
    return {"ingest": {"kafka": {"address": "broker:9092", "topic": "spans", **fields}}}


@pytest.mark.parametrize(("version", "blocks", "code"), [
    ("3.1.2", kafka(producer_compression="brotli"), "config/unknown-value"),
    ("3.1.99", kafka(sasl_mechanism="scram-sha-256", sasl_username="tempo", sasl_password="${WORD}"), "config/unknown-value"),
    ("3.0.6", kafka(target_consumer_lag_at_startup="1m", max_consumer_lag_at_startup="1s"), "config/contradiction"),
    ("2.10.11", {"ingester": {"lifecycler": {"ring": {"kvstore": {"store": "memberlists"}}}}}, "config/unknown-value"),
])
def test_a_setting_that_only_a_single_binary_ignores_is_refused(tmp_path, version, blocks, code):
    policy = Policy(tmp_path, {})
    assert policy.refusals(config("tempo-distributed-4.7.0", version, blocks)) == {code}
    assert not policy.refusals(config("tempo-3.2.2", version, blocks))
    assert not policy.refusals(config("tempo-distributed-4.7.0", version, blocks | {"target": "all"}))


@pytest.mark.parametrize("blocks", [{}, kafka(producer_compression="zstd")])
def test_a_missing_setting_is_left_to_the_workload_whose_flags_may_supply_it(tmp_path, blocks):
    assert not Policy(tmp_path, {}).refusals(config("tempo-distributed-4.7.0", "3.1.2", blocks))


# The chart passes the credentials of an `existingSecret` as these flags.
@pytest.mark.parametrize(("fields", "flags"), [
    ({"sasl_username": "writer"}, ["password"]), ({"sasl_mechanism": "SCRAM-SHA-256"}, ["username", "password"]),
    ({"sasl_mechanism": "OAUTHBEARER"}, ["oauthbearer-token"]),
    ({"sasl_mechanism": "AWS_MSK_IAM"}, ["msk-iam-access-key", "msk-iam-secret-key"])], ids=str)
def test_missing_credentials_for_kafka_refuse_only_a_release_whose_flags_lack_them_too(cluster, fields, flags):
    values = replace(LATEST, chart="tempo-distributed", settings=kafka(**fields))
    install(cluster, objects_of(replace(values, settings={})))
    supplied = [f"-ingest.sasl-{flag}=$(CREDENTIAL)" for flag in flags]
    assert "would-not-start" in announce(cluster, [*objects_of(values), workload_of("distributor", [], values)]).refusal
    assert upgrade(cluster, [*objects_of(values), workload_of("distributor", supplied, values)]).is_allowed
