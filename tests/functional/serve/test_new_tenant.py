"""The first response to a new tenant lists all that its entry lacks, so the second attempt passes without a warning."""

import pytest
from guarded_cluster import RECOMMENDED, GuardedCluster, preflight_copy_of
from new_tenants import BURST, PROCESSORS, RATE, following, named_settings, printed_entry, release, text_of

CAPS = {"global.max_bytes_per_trace", "ingestion.max_traces_per_user"}
COMPLETE = {"ingestion": RATE | BURST | {"max_traces_per_user": 900}, "global": {"max_bytes_per_trace": 90_000}} | PROCESSORS
NEW = {"ingestion": RATE}
DEFAULTS = {"ingestion": {"burst_size_bytes": 7_654_321, "max_traces_per_user": 4321}} | PROCESSORS


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as guarded:
        yield guarded


@pytest.mark.parametrize("as_sent", [lambda tenants: tenants, preflight_copy_of], ids=["itself", "preflight copy"])
@pytest.mark.parametrize("entry", [NEW, {}], ids=["only a rate", "empty"])
@pytest.mark.parametrize("chart", ["tempo", "tempo-distributed"])
def test_the_second_attempt_passes_without_a_warning(cluster, chart, entry, as_sent):
    cluster.store(*release(chart, {"mail": COMPLETE}, DEFAULTS))
    first = cluster.write(as_sent(release(chart, {"mail": COMPLETE, "wiki": entry}, DEFAULTS)[-1]))
    lost_defaults, = (warning for warning in first.warnings if "configmap/defaults-lost" in warning)
    assert "'wiki'" in lost_defaults and "ingestion.max_traces_per_user, metrics_generator.processors" in lost_defaults
    assert "scan" not in text_of(first) and (printed_entry(first.refusal) is not None) == (chart == "tempo")
    completed = following(first.refusal, entry, DEFAULTS)
    assert completed["ingestion"].items() >= DEFAULTS["ingestion"].items() and completed["global"] == {"max_bytes_per_trace": 5_000_000}
    second = cluster.write(release(chart, {"mail": COMPLETE, "wiki": completed}, DEFAULTS)[-1])
    assert (second.is_allowed, second.warnings) == (True, [])


def test_an_admitted_tenant_is_warned_of_every_setting(cluster):
    defaults = DEFAULTS | {"read": {"max_search_duration": "3h", "max_metrics_duration": "2h", "max_blocks_per_tag_values_query": 7},
                           "cost_attribution": {"max_cardinality": 50, "dimensions": {"squad": "owner"}}}
    cluster.store(*release("tempo-distributed", {}, defaults))
    written = cluster.write(release("tempo-distributed", {"wiki": {"ingestion": RATE | BURST} | PROCESSORS})[-1])
    lost = {f"{section}.{name}" for section in defaults for name in defaults[section]}
    lost -= {"ingestion.burst_size_bytes", "metrics_generator.processors"}
    assert written.is_allowed and named_settings(text_of(written)).keys() >= lost | CAPS
    assert "squad" not in text_of(written) and max(map(len, written.warnings)) <= 256


@pytest.mark.parametrize("entry", [NEW, {"ingestion": RATE | BURST}], ids=["refused", "admitted"])
def test_the_response_is_the_same_whatever_values_the_other_config_map_has(certs, tmp_path, entry):
    rules = RECOMMENDED + "tenants: [{name: overrides, limits: [{path: ingestion.burst_size_bytes, max: 8MB}]}]\n"
    with GuardedCluster(certs, tmp_path, rules) as cluster:
        def response(size, processor):
            defaults = {"ingestion": {"burst_size_bytes": size, "max_traces_per_user": size},
                        "metrics_generator": {"processors": [processor]}}
            cluster.store(*release("tempo-distributed", {}, defaults))
            return cluster.write(release("tempo-distributed", {"wiki": entry})[-1], dry_run=True)

        assert response(7_000_000, "span-metrics") == response(9_000_000, "service-graphs")


def test_a_preflight_copy_shows_nothing_of_the_stored_entries(cluster):
    def response(stored):
        cluster.store(*release("tempo", stored))
        return cluster.write(preflight_copy_of(release("tempo", {"wiki": NEW | PROCESSORS})[-1])).refusal

    assert response({}) == response({"wiki": COMPLETE}) == response({"*": COMPLETE})


@pytest.mark.parametrize("entry", [NEW, {"ingestion": RATE | BURST}], ids=["refused", "admitted"])
def test_the_settings_come_from_the_wildcard_if_there_is_one(cluster, entry):
    wildcard = {"ingestion": RATE | BURST, "read": {"max_search_duration": "5h"}}
    cluster.store(*release("tempo", {"*": wildcard}))
    first = cluster.write(release("tempo", {"*": wildcard, "wiki": entry})[-1], dry_run=True)
    assert following(text_of(first), entry, wildcard) == wildcard and "processors" not in text_of(first)
    assert cluster.write(release("tempo", {"*": wildcard, "wiki": wildcard})[-1]).warnings == []


@pytest.mark.parametrize("chart", ["tempo", "tempo-distributed"])
def test_a_first_wildcard_entry_is_not_compared_with_itself(cluster, chart):
    cluster.store(*release(chart, {"mail": COMPLETE}, DEFAULTS))
    written = cluster.write(release(chart, {"mail": COMPLETE, "*": COMPLETE}, DEFAULTS)[-1])
    assert written.is_allowed and "configmap/defaults-lost" not in text_of(written)


@pytest.mark.parametrize("generator", [{"processor": {"span_metrics": {"dimensions": ["shop.secret"]}}},
                                       {"processor": {"span_metrics": {"histogram_buckets": list(range(1000, 1300))}}}],
                         ids=["a string", "too long"])
def test_an_entry_that_cannot_be_shown_whole_is_named_instead(cluster, generator):
    defaults = {"metrics_generator": generator | PROCESSORS["metrics_generator"]}
    cluster.store(*release("tempo", {}, defaults))
    refusal = cluster.write(release("tempo", {"wiki": NEW}, defaults)[-1]).refusal
    name, = generator["processor"]["span_metrics"]
    assert printed_entry(refusal) is None and "shop.secret" not in refusal and "check --fix --keep-defaults" in refusal.lower()
    assert named_settings(refusal).keys() >= CAPS | {f"metrics_generator.processor.span_metrics.{name}"}


def test_a_credential_is_named_but_not_printed(cluster):
    defaults = {"metrics_generator": {"remote_write_headers": {"Authorization": "Bearer opensesame"}} | PROCESSORS["metrics_generator"]}
    cluster.store(*release("tempo", {}, defaults))
    refusal = cluster.write(release("tempo", {"wiki": NEW}, defaults)[-1]).refusal
    assert printed_entry(refusal) and "remote_write_headers" in refusal and "opensesame" not in refusal and "Authorization" not in refusal


@pytest.mark.parametrize("chart", ["tempo", "tempo-distributed"])
@pytest.mark.parametrize(("retention", "is_advised"), [("48h", False), ("900h", True)])
def test_a_retention_is_advised_only_if_it_is_longer_than_none(cluster, chart, retention, is_advised):
    defaults = PROCESSORS | {"compaction": {"block_retention": retention}}
    cluster.store(*release(chart, {}, defaults))
    refusal = cluster.write(release(chart, {"wiki": NEW}, defaults)[-1]).refusal
    assert "block_retention" in refusal and ("compaction" in following(refusal, NEW, defaults)) == is_advised


@pytest.mark.parametrize("rules", ["retention: [{max: 3d}]\n", "severity: {configmap/defaults-lost: error}\n"])
def test_the_tenant_keeps_a_short_retention_that_the_policy_demands(certs, tmp_path, rules):
    defaults = PROCESSORS | {"compaction": {"block_retention": "48h"}}
    with GuardedCluster(certs, tmp_path, RECOMMENDED + rules) as cluster:
        cluster.store(*release("tempo", {}, defaults))
        entry = printed_entry(cluster.write(release("tempo", {"wiki": NEW}, defaults)[-1]).refusal)
        assert entry["compaction"] == defaults["compaction"] and cluster.write(release("tempo", {"wiki": entry}, defaults)[-1]).is_allowed


def test_a_suppressed_warning_adds_nothing_to_the_advice(certs, tmp_path):
    suppressions = [{"code": "configmap/cap-lifted", "tenants": ["wiki"], "reason": "agreed"}]
    with GuardedCluster(certs, tmp_path, suppressions=suppressions) as cluster:
        cluster.store(*release("tempo-distributed", {}))
        refusal = cluster.write(release("tempo-distributed", {"wiki": NEW})[-1]).refusal
    assert named_settings(refusal).keys() == {"ingestion.burst_size_bytes", "metrics_generator.processors"}


def test_a_field_without_its_section_is_told_where_to_move(cluster):
    cluster.store(*release("tempo", {}))
    refusal = cluster.write(release("tempo", {"wiki": COMPLETE | {"block_retention": "900h"}})[-1]).refusal
    assert "Move it into 'compaction'" in refusal


def test_only_a_stored_config_map_is_told_to_scan(cluster):
    def warnings(entry):
        cluster.store(*release("tempo-distributed", {"mail": COMPLETE}))
        return str(cluster.write(release("tempo-distributed", {"mail": entry | {"forwarders": ["absent"]}})[-1]).warnings)

    assert "tempo-admission scan" in warnings(COMPLETE)
    assert "tempo-admission check" in warnings(NEW) and "scan" not in warnings(NEW)


def test_a_new_tenant_is_not_blamed_for_an_old_fault_of_the_file(certs, tmp_path):
    flat = {"ingestion_rate_limit_bytes": 5000, "ingestion_burst_size_bytes": 5000, "max_traces_per_user": 9, "max_bytes_per_trace": 9000}
    with GuardedCluster(certs, tmp_path, RECOMMENDED + "severity: {overrides/legacy-deprecated: error}\n") as cluster:
        cluster.store(*release("tempo", {"mail": flat}, {}))
        written = cluster.write(release("tempo", {"blog": flat, "mail": flat}, {})[-1])
    old_fault, = (warning for warning in written.warnings if "already" in warning)
    assert written.is_allowed and "overrides.yaml" in old_fault and "blog" not in old_fault


@pytest.mark.parametrize("chart", ["tempo", "tempo-distributed"])
@pytest.mark.parametrize(("suppressed", "named_tenant"), [([], "wiki"), (["wiki"], "mail")])
def test_a_trace_size_above_the_message_size_names_its_tenant(certs, tmp_path, chart, suppressed, named_tenant):
    entries = {name: COMPLETE | {"global": {"max_bytes_per_trace": size}} for name, size in (("mail", 20_000_000), ("wiki", 30_000_000))}
    suppressions = [{"code": "config/message-size", "tenants": [name], "reason": "agreed"} for name in suppressed]
    with GuardedCluster(certs, tmp_path, suppressions=suppressions) as cluster:
        cluster.store(*release(chart, {}))
        warning, = (line for line in cluster.write(release(chart, entries)[-1]).warnings if "config/message-size" in line)
    assert f"Tenant '{named_tenant}'" in warning
