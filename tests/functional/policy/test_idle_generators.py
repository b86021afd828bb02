"""A cap of the metrics-generator spares an omitted value only where a tenant certainly has no processors."""

import pytest
import yaml
from fake_api_server import FakeApiServer
from guarded_cluster import GuardedCluster, edited
from stored_objects import report_of
from support.objects import in_namespace, modified, named
from support.sequences.releases import START, config_of, workload_of
from support.writes import Policy, rate, tenants

API = "defaults: {}\\n  user_configurable_overrides: {enabled: true, client: {backend: local, local: {path: /var/tempo/api}}}"


def capped(**keys):
    return {"tempo": {"expandEnv": True},
            "tenants": [{"name": "overrides", "limits": [{"path": "metrics_generator.max_active_series", "max": 500, **keys}]}]}


def mail(**generator):
    return tenants({"mail": rate(5, metrics_generator=generator)}, named("pier-runtime"))


@pytest.mark.parametrize(("generator", "codes"), [
    ({}, set()), ({"processors": []}, set()), ({"processors": ["span-metrics"], "max_active_series": 500}, set()),
    ({"processors": ["span-metrics"]}, {"tenants/unlimited"}), ({"processors": ["${KIND}"]}, {"tenants/unlimited"}),
    ({"processors": "${KINDS}"}, {"tenants/unlimited"}),
    ({"max_active_series": 0}, {"tenants/unlimited"}), ({"max_active_series": 501}, {"tenants/above-maximum"})])
def test_a_written_value_and_a_new_processor_must_meet_the_cap(tmp_path, generator, codes):
    policy = Policy(tmp_path, capped())
    assert policy.refusals(mail(**generator)) == policy.refusals(mail(**generator), mail()) == codes


def test_required_demands_it_of_everybody(tmp_path):
    assert Policy(tmp_path, capped(required=True)).refusals(mail()) == {"tenants/required-field"}


@pytest.mark.parametrize("has_api", [False, True])
def test_nobody_is_spared_where_the_api_can_add_a_processor(certs, tmp_path, has_api):
    config = edited(config_of(START), "defaults: {}", API) if has_api else config_of(START)
    with GuardedCluster(certs, tmp_path, yaml.safe_dump({"extends": "recommended"} | capped())) as cluster:
        cluster.store(config)
        for written in (mail(), tenants({}) | {"data": config["data"] | mail()["data"]}):
            assert ("tenants/unlimited" in cluster.write(written).refusal) == has_api


@pytest.mark.parametrize("has_api", [False, True])
def test_a_scan_blocks_the_same_tenants(certs, tmp_path, has_api):
    config = edited(config_of(START), "defaults: {}", API) if has_api else config_of(START)
    flags = ("--policy", Policy(tmp_path, capped()).file)
    with FakeApiServer(certs, tmp_path) as api:
        api.store(*(modified(one, in_namespace("tempo")) for one in (config, mail(), workload_of("distributor", [], START))))
        row, = report_of(api, *flags)["namespaces"]
        assert row["blockedTenants"] == ["mail"] * has_api
        assert (b"no processors" in api.scan(*flags, "--format", "html").stdout) != has_api
