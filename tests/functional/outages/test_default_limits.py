"""The defaults in tempo.yaml get the checks of values that a tenant's entry gets."""

import re

import pytest
from outage_examples import BURST, ENTRY, NO_RATE, NULL, RATE, nested
from repositories import Report, argo, text
from support.objects import config_map, tempo_stack, with_spec
from support.writes import Policy

STORAGE = {"storage.trace.backend": "gcs", "storage.trace.gcs.bucket_name": "spans"}
GENERATOR, SPAN_METRICS = "metrics_generator.", "metrics_generator.processor.span_metrics."
HEADERS = GENERATOR + "remote_write_headers"
UNCHECKED = "overrides/unchecked-value"
UNRELATED = {"config/legacy-overrides", "config/idle-generator"}


def codes(folder, config, version="3.0.3"):
    report = Report(folder, {"tempo.yaml": nested(STORAGE | config)}, ".", f"--tempo-version={version}")
    assert report.results and not report.errors
    return sorted(finding["code"] for finding in report.findings if finding["code"] not in UNRELATED)


def flat(limits):
    return {"overrides": {"enable_legacy_overrides": True} | limits}


VALUES = [
    (BURST, "ingestion_burst_size_bytes", -7, ["overrides/negative-number", NO_RATE], None),
    (RATE, "ingestion_rate_limit_bytes", 0, [NO_RATE], None),
    ("read.max_blocks_per_tag_values_query", "max_blocks_per_tag_values_query", -2, ["overrides/negative-number"], None),
    ("ingestion.max_traces_per_user", "max_traces_per_user", 2500.5, ["overrides/cut-float"], None),
    ("ingestion.max_global_traces_per_user", "max_global_traces_per_user", 900, ["overrides/ignored-field"], None),
    ("ingestion.artificial_delay", "ingestion_artificial_delay", "9s", ["overrides/dangerous-switch"], None),
    ("read.unsafe_query_hints", "unsafe_query_hints", True, ["overrides/dangerous-switch"], None),
    ("compaction.compaction_disabled", "compaction_disabled", True, ["overrides/dangerous-switch"], None),
    (GENERATOR + "processors", "metrics_generator_processors", ["servicegraphs"], ["overrides/unknown-processor"], None),
    (GENERATOR + "collection_interval", "metrics_generator_collection_interval", "2s", ["overrides/collection-interval"], None),
    (SPAN_METRICS + "intrinsic_dimensions", "metrics_generator_processor_span_metrics_intrinsic_dimensions", {"kind": True},
     ["overrides/intrinsic-dimension"], None),
    (SPAN_METRICS + "dimension_mappings", "metrics_generator_processor_span_metrics_dimension_mappings", [{"name": "route"}],
     ["overrides/dimension-mapping"], None),
    (SPAN_METRICS + "filter_policies", "metrics_generator_processor_span_metrics_filter_policies",
     [{"exclude": {"match_type": "regex", "attributes": [{"key": "span.url", "value": "(ping"}]}}], ["overrides/filter-regex"], None),
    ("storage.parquet_dedicated_columns", "parquet_dedicated_columns",
     [{"name": name, "type": "int", "scope": "span"} for name in "abcdef"],
     ["overrides/too-many-dedicated-columns"], None),
    ("storage.parquet_dedicated_columns", "parquet_dedicated_columns", [{"name": "url", "type": "text", "scope": "span"}],
     ["overrides/dedicated-column"], [UNCHECKED]),
    (GENERATOR + "generate_native_histograms", "metrics_generator_generate_native_histograms", "all",
     ["overrides/histogram-mode"], [UNCHECKED]),
    (GENERATOR + "span_name_sanitization", "metrics_generator_span_name_sanitization", "yes please",
     ["overrides/span-name-sanitization"], [UNCHECKED]),
    (GENERATOR + "native_histogram_bucket_factor", "metrics_generator_native_histogram_bucket_factor", 0.5,
     ["overrides/bucket-factor"], [UNCHECKED]),
    (SPAN_METRICS + "histogram_buckets", "metrics_generator_processor_span_metrics_histogram_buckets", [4, 2],
     ["overrides/histogram-buckets"], [UNCHECKED]),
    ("cost_attribution.dimensions", "cost_attribution.dimensions", {"span.team": "", "resource.team": ""},
     ["overrides/cost-attribution-label"], [UNCHECKED]),
    (GENERATOR + "forwarder.queue_size", "metrics_generator_forwarder_queue_size", -3, ["overrides/fatal-value"], ["config/fatal-default"]),
    ("ingestion.rate_strategy", "ingestion_rate_strategy", "global", ["overrides/ignored-field"], []),
    ("read.max_condition_groups_per_tag_query", "max_condition_groups_per_tag_query", 50, ["overrides/ignored-field"], []),
]


@pytest.mark.parametrize(("path", "flat_path", "value", "in_tenant", "in_defaults"), VALUES, ids=[row[0] for row in VALUES])
def test_a_default_gets_the_findings_of_a_tenant(tmp_path, path, flat_path, value, in_tenant, in_defaults):
    """`in_defaults` is None if the findings have the same codes."""
    tenants = {"overrides": {"mail": nested(ENTRY | {path: value})}}
    entry = Report(tmp_path / "entry", {"overrides.yaml": tenants}, ".", "--tempo-version=3.0.3")
    assert sorted(finding["code"] for finding in entry.findings) == in_tenant
    expected = in_tenant if in_defaults is None else in_defaults
    assert codes(tmp_path / "scoped", {"overrides.defaults." + path: value}) == expected
    assert codes(tmp_path / "flat", flat(nested({flat_path: value}))) == expected


@pytest.mark.parametrize(("mode", "expected"), [("both", ["config/fatal-default", UNCHECKED]), ("native", [UNCHECKED])])
def test_unsorted_default_buckets_are_fatal_beside_both_kinds_of_histograms(tmp_path, mode, expected):
    """Tempo 3.0.3 starts with these defaults. With "both", it panics at the first span."""
    limits = {GENERATOR + "generate_native_histograms": mode, SPAN_METRICS + "histogram_buckets": [2, 1]}
    assert codes(tmp_path, {"overrides.defaults": nested(limits)}) == expected


@pytest.mark.parametrize(("config", "code"), [
    ({"overrides.defaults.metrics_generator.collection_interval": 45}, "overrides/bare-duration"),
    (flat({"metrics_generator_collection_interval": 45}), "config/bare-duration")])
def test_a_duration_without_a_unit_is_reported_once(tmp_path, config, code):
    assert codes(tmp_path, config) == [code]


@pytest.mark.parametrize(("factor", "target", "warns"), [
    (3, "distributor", True), (2, "distributor", False), (None, "distributor", False), (3, "all", False)])
def test_the_shard_size_is_compared_with_the_replication_factor_of_the_file(tmp_path, factor, target, warns):
    config = {"target": target, "ingester.lifecycler.ring.replication_factor": factor, "overrides.defaults.ingestion.tenant_shard_size": 2}
    assert [code for code in codes(tmp_path, config, "2.10.8") if code.startswith("overrides/")] == [UNCHECKED] * warns


@pytest.mark.parametrize(("names", "warns"), [(["audit"], False), (["audits"], True), ([], True), (["${FORWARDER}"], False)])
def test_a_default_forwarder_must_be_defined_in_the_file(tmp_path, names, warns):
    exporter = {"backend": "otlpgrpc", "otlpgrpc": {"endpoints": ["collector:4317"], "tls": {"insecure": True}}}
    config = {"distributor.forwarders": [exporter | {"name": name} for name in names], "overrides.defaults.forwarders": ["audit"]}
    assert ("overrides/unknown-forwarder" in codes(tmp_path, config)) == warns


@pytest.mark.parametrize(("is_multitenant", "headers", "expected"), [
    (True, {"X-Scope-OrgID": "platform"}, ["overrides/foreign-org-id"]),
    (False, {"X-Scope-OrgID": "platform"}, []),
    (True, {"Authorization": "Bearer ${TOKEN}"}, [])])
def test_a_fixed_tenant_for_metrics_is_reported_only_with_multitenancy(tmp_path, is_multitenant, headers, expected):
    assert codes(tmp_path, {"multitenancy_enabled": is_multitenant, "overrides.defaults." + HEADERS: headers}) == expected


@pytest.mark.parametrize("overrides", [{}, {"defaults": {}}, {"defaults": {"ingestion": {}}}, {"defaults": {"read": None}}])
def test_an_omitted_rate_keeps_the_built_in_value(tmp_path, overrides):
    assert codes(tmp_path, {"overrides": overrides}) == []


@pytest.mark.parametrize("path", [RATE, BURST])
@pytest.mark.parametrize("value", [0, -7])
def test_the_hint_for_a_default_advises_no_value_that_a_policy_could_refuse(tmp_path, path, value):
    report = Report(tmp_path, {"tempo.yaml": nested(STORAGE | {"overrides.defaults." + path: value})}, ".", "--tempo-version=3.0.3")
    [hint] = [finding["hint"] for finding in report.findings if finding["code"] == NO_RATE]
    assert re.findall(r"\d+", hint) == ["0"]


def impacts_of_refusals(folder, files):
    return [finding["impact"] for finding in Report(folder, files).findings if finding["code"] == NO_RATE]


@pytest.mark.parametrize(("target", "impact"), [("distributor", "outage"), ("querier", "ordinary")])
def test_only_a_distributor_refuses_spans(tmp_path, target, impact):
    config = nested(STORAGE | {"target": target, "overrides.defaults." + BURST: NULL})
    assert impacts_of_refusals(tmp_path, {"tempo.yaml": config}) == [impact]


NEGATIVE = {"defaults": nested({BURST: -7})}
WILDCARD = {"*": nested(ENTRY)}


def single_binary(values):
    return argo("tempo", "2.2.4", valuesObject={"tempo": values})


@pytest.mark.parametrize(("manifest", "impact"), [
    (single_binary({"overrides": NEGATIVE}), "outage"),
    (single_binary({"overrides": NEGATIVE, "per_tenant_overrides": WILDCARD}), "ordinary"),
    (single_binary({"overrides": NEGATIVE, "extraArgs": {"distributor.ingestion-burst-size-bytes": 90000}}), "ordinary"),
    (single_binary({"multitenancyEnabled": True, "overrides": {"defaults": nested({BURST: 0})}}), "ordinary"),
    (argo(valuesObject={"overrides": NEGATIVE}), "outage"),
    (argo(valuesObject={"overrides": NEGATIVE, "per_tenant_overrides": WILDCARD}), "ordinary"),
    (tempo_stack(with_spec(limits={"global": {"ingestion": {"ingestionBurstSizeBytes": -7}}})), "outage")])
def test_defaults_are_checked_in_helm_values_and_in_the_operators_resource(tmp_path, manifest, impact):
    assert impacts_of_refusals(tmp_path, {"app.yaml": manifest}) == [impact]


@pytest.mark.parametrize("limits", [lambda burst: {"overrides.defaults." + BURST: burst},
                                    lambda burst: flat({"ingestion_burst_size_bytes": burst})], ids=["scoped", "flat"])
@pytest.mark.parametrize(("stored_burst", "is_allowed"), [(90000, False), (0, False), (-7, True)])
def test_a_policy_can_refuse_a_new_negative_default(tmp_path, limits, stored_burst, is_allowed):
    stored = config_map({"tempo.yaml": text(nested(STORAGE | limits(stored_burst)))})
    written = config_map({"tempo.yaml": text(nested(STORAGE | limits(-7) | {"server.log_level": "warn"}))})
    result = Policy(tmp_path, {"severity": {NO_RATE: "error"}}).result(written, stored)
    assert NO_RATE in [finding["code"] for finding in result["findings"]]
    assert result["allowed"] == is_allowed
