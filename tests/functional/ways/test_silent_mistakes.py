"""Settings that Tempo loads without a word, and then drops spans, lifts its caps, or ignores a bucket."""

import re

import pytest
import yaml
from components import STORAGE, config, found, warnings_of
from components import cluster as cluster
from repositories import flux
from support.objects import config_map, with_labels
from support.writes import Policy, tenants

LIFTED = "configmap/cap-lifted"
RATE = {"rate_limit_bytes": 4_000_000, "burst_size_bytes": 6_000_000}
PLAIN = {"ingestion": RATE}
CAPPED = {"ingestion": RATE | {"max_traces_per_user": 500}, "global": {"max_bytes_per_trace": 200_000}}


def count_of(code, result):
    return sum(finding["code"] == code for finding in result["findings"])


@pytest.mark.parametrize(("size", "warns"), [(0, False), (1, True), (999, True), (1000, False)])
@pytest.mark.parametrize("path", ["ingestion.rate_limit_bytes", "ingestion.burst_size_bytes", "global.max_bytes_per_trace"])
def test_a_tiny_size_is_reported_in_an_entry_and_in_the_defaults(tmp_path, path, size, warns):
    section, name = path.split(".")
    limits = CAPPED | {section: CAPPED[section] | {name: size}}
    flat = {name if section == "global" else f"ingestion_{name}": size}
    for written in tenants({"mail": limits}), config({"overrides": {"defaults": limits}}), config({"overrides": flat}):
        assert count_of("overrides/tiny-size", Policy(tmp_path, {}).result(written)) == warns


@pytest.mark.parametrize(("stored", "written", "rule", "warns"), [
    pytest.param({}, PLAIN, {}, True, id="a first entry"),
    pytest.param({"mail": CAPPED}, CAPPED | {"global": {}}, {}, True, id="a deleted cap"),
    pytest.param({"*": CAPPED}, PLAIN, {}, True, id="leaving a capped wildcard"),
    pytest.param({"*": PLAIN}, PLAIN, {}, False, id="leaving an uncapped wildcard"),
    pytest.param({"mail": PLAIN}, {"ingestion": RATE | {"rate_limit_bytes": 5000}}, {}, False, id="absent already"),
    pytest.param({}, {"ingestion": RATE | {"max_traces_per_user": 0}, "global": {"max_bytes_per_trace": 0}}, {}, False, id="zeros"),
    pytest.param({}, {"ingestion": dict.fromkeys(RATE, 0)}, {}, False, id="stopped"),
    pytest.param({}, PLAIN, {"allowedFields": [f"ingestion.{name}" for name in RATE]}, False, id="forbidden"),
    pytest.param(None, PLAIN, {}, False, id="a new ConfigMap")])
def test_an_update_that_lifts_a_built_in_cap_is_reported(tmp_path, stored, written, rule, warns):
    policy = Policy(tmp_path, {"tenants": [{"name": "overrides", **rule}]})
    result = policy.result(tenants((stored or {}) | {"mail": written}), None if stored is None else tenants(stored))
    assert count_of(LIFTED, result) == warns


@pytest.mark.parametrize(("severity", "findings"), [("warning", 0), ("error", 1)])
def test_the_operators_label_spares_a_warning_and_lifts_no_error(tmp_path, severity, findings):
    written = tenants({"mail": PLAIN}, with_labels({"app.kubernetes.io/managed-by": "tempo-operator"}))
    assert count_of(LIFTED, Policy(tmp_path, {"severity": {LIFTED: severity}}).result(written, tenants({}))) == findings


@pytest.mark.parametrize("count", [10, 4000])
def test_excused_tenants_hide_no_lifted_cap(tmp_path, count):
    written = tenants({f"lab-{n}": {"ingestion": dict(RATE)} for n in range(count)} | {"mail": PLAIN})
    suppressions = [{"code": LIFTED, "tenants": [*(f"*-test-{n}-*" for n in range(50)), "lab-*"], "reason": "experiments"}]
    assert Policy(tmp_path, {"severity": {LIFTED: "error"}, "suppressions": suppressions}).refusals(written, tenants({}))


def test_new_tenants_share_one_line_with_the_values_to_set(cluster):
    cluster.store(tenants({}))
    (warning,) = warnings_of(cluster, LIFTED, tenants({"checkout": PLAIN, "payments": PLAIN}))
    pasted = {"ingestion": dict(RATE), "global": {}}
    for section, name, value in re.findall(r"'(\w+)\.(max_\w+)' to (\d+)", warning):
        pasted[section][name] = int(value)
    assert pasted == {"ingestion": RATE | {"max_traces_per_user": 10_000}, "global": {"max_bytes_per_trace": 5_000_000}}
    cluster.store(tenants({}))
    assert not warnings_of(cluster, LIFTED, tenants({"checkout": pasted}))


@pytest.mark.parametrize(("cap", "codes"), [(3000, ["configmap/defaults-lost"]), (0, [])])
def test_a_cap_that_tempo_yaml_sets_is_not_built_in(tmp_path, cap, codes):
    defaults = {"ingestion": {"max_traces_per_user": cap}, "global": {"max_bytes_per_trace": cap}}
    settings = {"multitenancy_enabled": True, "overrides": {"defaults": defaults, "per_tenant_override_config": "/c/overrides.yaml"}}
    stored, written = (config_map({"tempo.yaml": yaml.safe_dump(STORAGE | settings), "overrides.yaml": yaml.safe_dump({"overrides": one})},
                                  with_labels({"app.kubernetes.io/version": "2.10.8"})) for one in ({}, {"mail": PLAIN}))
    assert [finding["code"] for finding in Policy(tmp_path, {}).result(written, stored)["findings"]] == codes


@pytest.mark.parametrize(("trace", "warns"), [
    ({"gcs": {"bucket_name": "spans"}}, True), ({"azure": {"container_name": "spans"}}, True), ({"s3": {"bucket": "${BUCKET}"}}, True),
    ({"s3": {"bucket": ""}}, False), ({"backend": "gcs", "gcs": {"bucket_name": "spans"}}, False)], ids=str)
def test_a_bucket_needs_its_backend(tmp_path, trace, warns):
    release = flux("2.2.4", chart="tempo", values={"tempo": {"storage": {"trace": trace}}})
    assert len(found(tmp_path, "config/unused-bucket", release)) == warns
