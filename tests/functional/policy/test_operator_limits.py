"""A TempoStack is not refused for a field that it cannot set."""

import pytest
import yaml
from guarded_cluster import GuardedCluster
from support.objects import tempo_stack, with_labels, with_spec
from support.writes import Policy, rate, tenants

SERIES = {"path": "metrics_generator.max_active_series", "max": 900}
TRACES = {"path": "ingestion.max_global_traces_per_user", "max": 900}
STACK = tempo_stack(with_spec(
    extraConfig={"tempo": {"overrides": {"max_global_traces_per_user": 900}}},
    tenants={"mode": "static", "authentication": [{"tenantName": "mail", "tenantId": "mail"}]},
    limits={"perTenant": {"mail": {"ingestion": {"ingestionRateLimitBytes": 4000000, "ingestionBurstSizeBytes": 4000000}}}}))


def limited(limit):
    return {"extends": "recommended", "tenants": [{"name": "overrides", "limits": [limit]}]}


@pytest.mark.parametrize(("limit", "is_allowed", "warns"), [
    (SERIES, True, False), (TRACES, True, True), ({"path": "forwarders", "required": True}, True, True),
    ({"path": "ingestion.max_traces_per_user", "max": 90000}, False, False)])
def test_only_a_field_of_the_resource_refuses_it(certs, tmp_path, limit, is_allowed, warns):
    with GuardedCluster(certs, tmp_path, yaml.safe_dump(limited(limit))) as cluster:
        answer = cluster.write(STACK)
    assert (answer.is_allowed, "A TempoStack cannot set it" in str(answer.warnings)) == (is_allowed, warns), answer


@pytest.mark.parametrize(("limit", "entry", "codes"), [
    (SERIES, rate(4), set()), (SERIES, rate(4, metrics_generator={"processors": ["span-metrics"]}), {"tenants/unlimited"}),
    (TRACES, rate(4), {"tenants/unlimited"})])
def test_the_operators_label_lifts_no_limit_that_matters(tmp_path, limit, entry, codes):
    written = tenants({"mail": entry}, with_labels({"app.kubernetes.io/managed-by": "tempo-operator"}))
    assert Policy(tmp_path, limited(limit)).refusals(written) == codes


def test_the_hint_for_a_default_names_a_key_that_sets_it(certs, tmp_path):
    limit = {"path": "overrides.defaults.ingestion.rate_strategy", "allowed": ["global"], "reason": "one rate for all"}
    rules = {"extends": "recommended", "configs": [{"name": "config", "limits": [limit]}]}
    with GuardedCluster(certs, tmp_path, yaml.safe_dump(rules)) as cluster:
        assert "spec.extraConfig.tempo.overrides.ingestion_rate_strategy" in cluster.write(tempo_stack()).refusal
        assert cluster.write(tempo_stack(with_spec(extraConfig={"tempo": {"overrides": {"ingestion_rate_strategy": "global"}}}))).is_allowed
