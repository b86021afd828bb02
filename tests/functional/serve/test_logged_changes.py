"""The log has every change of a tenant."""

import itertools
import json

import pytest
from guarded_cluster import GuardedCluster
from reviews import GOOD_TENANT, overrides, review
from support.program import wait_until
from support.writes import rate, tenants

RULES = "extends: default\nmode: enforce\ntenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 8MB}]}]\n"
FIELDS = ("rate_limit_bytes", "burst_size_bytes", "max_traces_per_user")
FREE_TEXT = [
    "forwarders: [%s]",
    "cost_attribution: {dimensions: {team: %s}}",
    "storage: {parquet_dedicated_columns: [{scope: span, type: string, name: %s}]}",
    "metrics_generator: {trace_id_label_name: %s}",
    "metrics_generator: {processor: {service_graphs: {dimensions: [kind, %s]}}}",
    "metrics_generator: {processor: {span_metrics: {filter_policies: "
    "[{exclude: {match_type: strict, attributes: [{key: span.account, value: %s}]}}]}}}",
]


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, RULES) as started:
        yield started


def logged(cluster, count):
    wait_until(lambda: len(cluster.server.lines("admission decision")) == count, "each review is logged")
    return cluster.server.lines("admission decision")


def tier(names, value):
    return tenants({name: {"ingestion": dict.fromkeys(FIELDS, value)} for name in names})


def test_three_thousand_tenants_are_added_and_changed(cluster):
    names = [f"branch-{n}" for n in range(3000)]
    assert cluster.write(tier(names, 6000000)).is_allowed and cluster.write(tier(names, 7000000)).is_allowed
    _, added, _, changed = logged(cluster, 4)
    everything = {(name, f"ingestion.{field}") for name in names for field in FIELDS}
    assert {(one["tenant"], value["field"]) for one in added["tenantChanges"] for value in one["values"]} == everything
    assert {(one["tenant"], one["field"]) for one in changed["tenantChanges"] if one["new"] == "7000000"} == everything


def test_a_line_is_cut_beside_the_full_count_and_not_dropped(cluster):
    names = [f"{n:0140}x" for n in range(3300)]
    cluster.store(tier(names, 6000000))
    assert cluster.write(tier(names, 7000000)).is_allowed
    for line in logged(cluster, 2):
        assert 5000 < len(line["tenantChanges"]) < line["tenantChangeCount"] == 9900


def test_changes_beyond_any_record_are_still_counted(serve):
    head = GOOD_TENANT + "    cost_attribution:\n      dimensions:\n"
    old, new = (overrides(head + "".join(f"        d{n}: {label}{n}\n" for n in range(35_000))) for label in "ab")
    server = serve()
    recorded = server.post("validate", review(new, "UPDATE", old), seconds=120).review["auditAnnotations"]["tenant-changes"]
    *listed, rest = recorded.split("; ")
    assert rest == f"... and {35_000 - len(listed)} more"
    line, = wait_until(lambda: server.lines("admission decision"), "the review is logged")
    assert line["tenantChangeCount"] == 35_000


def test_a_new_tenant_shows_numbers_and_tempos_names_but_no_free_text(cluster):
    generator = {"processors": ["span-metrics"], "trace_id_label_name": "private_word", "remote_write_headers": {"X-Key": "123456789"}}
    assert cluster.write(tenants({"pier": rate(3, metrics_generator=generator)})).is_allowed
    added, = logged(cluster, 2)[-1]["tenantChanges"]
    assert {value["new"] for value in added["values"]} == {"3000000", "20000000", "span-metrics", "<redacted>"}


@pytest.mark.parametrize("text", FREE_TEXT)
def test_free_text_is_recorded_neither_when_it_is_set_nor_changed_nor_removed(serve, text):
    server = serve()
    states = [overrides(GOOD_TENANT + more) for more in ("", f"    {text % 'hidden_old'}", f"    {text % 'hidden_new'}", "")]
    for old, new in itertools.pairwise(states):
        recorded = server.post("validate", review(new, "UPDATE", old)).review["auditAnnotations"]["tenant-changes"]
        assert "<redacted>" in recorded and "hidden_" not in recorded
    wait_until(lambda: len(server.lines("admission decision")) == 3, "each review is logged")
    assert "hidden_" not in server.log_file.read_text()


def test_a_changed_tenant_shows_durations_booleans_and_tempos_names(cluster):
    generator = {"processors": ["span-metrics", "service-graphs"], "generate_native_histograms": "both", "collection_interval": "45s",
                 "disable_collection": True}
    cluster.store(tenants({"pier": 3}))
    assert cluster.write(tenants({"pier": rate(3, metrics_generator=generator)})).is_allowed
    assert {change["new"] for change in logged(cluster, 2)[-1]["tenantChanges"]} == {"span-metrics,service-graphs", "both", "45s", "true"}


@pytest.mark.parametrize(("value", "result"), [(7000000, "allowed"), (9000000, "denied")])
def test_only_a_line_that_a_collector_may_drop_gets_a_summary(cluster, value, result):
    for count in (500, 700):
        names = [f"branch-{n}" for n in range(count)]
        cluster.store(tier(names, 6000000))
        cluster.write(tier(names, value), phases=["validate"], user="migration")
    short, long = logged(cluster, 2)
    assert len(json.dumps(short, separators=",:")) < 200_000 < len(json.dumps(long, separators=",:"))
    summary, = cluster.server.lines("summary of a long line")
    assert all(summary[field] == long[field] for field in ("uid", "user", "kind", "namespace", "name", "dryRun"))
    assert summary["result"] == result
    assert summary["tenantChangeCount"] == len(long["tenantChanges"]) == 2100
    assert not {"phase", "outcome"} & summary.keys()
