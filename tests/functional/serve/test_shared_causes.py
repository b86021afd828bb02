"""A mistake that several tenants share is printed once."""

import components
import pytest
from fake_api_server import FakeApiServer
from guarded_cluster import GuardedCluster
from reviews import review
from stored_objects import report_of
from support.objects import modified, named
from support.writes import rate, tenants

CODE = "[overrides/collection-interval]"


def hasty():
    return rate(5, metrics_generator={"collection_interval": "1s"})


TEN = {f"crew-{number}": hasty() for number in range(10)}


@pytest.fixture
def warnings(serve):
    server = serve()
    return lambda *request: [line for line in server.post("validate", review(*request)).review["warnings"] if "[overrides/" in line]


def test_the_webhook_counts_the_other_tenants(warnings):
    warning, = warnings(tenants(TEN))
    assert "crew-0" in warning and "9 more tenants" in warning and "Write 15s" in warning


def test_an_old_mistake_is_not_merged_with_a_new_one(warnings):
    warning, = warnings(tenants(TEN | {"late": hasty()}), "UPDATE", tenants(TEN))
    assert "late" in warning and "more tenant" not in warning


def test_another_field_is_another_cause(warnings):
    entries = {"a": rate(5, read={"max_bytes_per_tag_values_query": -1}), "b": rate(5, read={"max_blocks_per_tag_values_query": -1})}
    assert len(warnings(tenants(entries))) == 2


def test_a_scan_names_them_in_one_block_and_json_keeps_each(certs, tmp_path):
    with FakeApiServer(certs, tmp_path) as api:
        api.store(tenants(TEN))
        line, = [line for line in api.scan().stdout.decode().splitlines() if CODE in line]
        assert all(name in line for name in TEN) and len(report_of(api)["results"][0]["findings"]) == 10


def test_the_tenants_of_a_neighbour_share_a_warning_without_their_names_or_number(certs, tmp_path):
    def config(defaults):
        settings = {"multitenancy_enabled": True,
                    "overrides": {"per_tenant_override_config": "/runtime-config/overrides.yaml", "defaults": defaults}}
        return modified(components.config(settings), named("quay-config"))

    with GuardedCluster(certs, tmp_path) as cluster:
        cluster.store(config({}), tenants(TEN, named("quay-runtime"), components.RELEASE))
        warning, = components.warnings_of(cluster, "configmap/defaults-lost", config({"global": {"max_bytes_per_trace": 3000000}}))
    assert "crew" not in warning and "more tenants" not in warning
