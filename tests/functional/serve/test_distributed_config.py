"""The tempo.yaml of tempo-distributed is refused for what stops its components, although the webhook sees no -target flag with it."""

import pytest
import yaml
from support.objects import config_map, with_labels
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
    ("3.0.6", kafka(sasl_username="tempo"), "config/contradiction"),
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
