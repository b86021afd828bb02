"""The edit of a tenant is not blamed for a built-in finding that the stored tenant already had."""

import itertools

import pytest
from guarded_cluster import RECOMMENDED, GuardedCluster
from support.writes import Policy, rate, tenants

# For each code, a field of the metrics-generator and two values that cause the finding.
MISTAKES = {
    "overrides/collection-interval": ("collection_interval", "2s", "3s"),
    "overrides/ingestion-slack": ("ingestion_time_range_slack", "20h", "30h"),
    "overrides/unknown-processor": ("processors", ["spans"], ["graphs"]),
}


def test_of_any_mix_of_warnings_an_edit_gets_only_those_that_it_adds(certs, tmp_path):
    def mail(megabytes, codes):
        return tenants({"mail": rate(megabytes, metrics_generator=dict(MISTAKES[code][:2] for code in codes))})

    mixes = [set(codes) for size in range(len(MISTAKES) + 1) for codes in itertools.combinations(MISTAKES, size)]
    with GuardedCluster(certs, tmp_path) as cluster:
        for stored, written in itertools.product(mixes, repeat=2):
            cluster.store(mail(9, stored))
            warnings = "\n".join(cluster.write(mail(2, written)).warnings)
            assert {code for code in MISTAKES if code in warnings} == written - stored


@pytest.mark.parametrize("code", MISTAKES)
def test_as_an_error_it_lets_only_a_throttle_pass(tmp_path, code):
    field, value, other_value = MISTAKES[code]
    policy = Policy(tmp_path, {"severity": {code: "error"}})
    stored = {"mail": rate(9, metrics_generator={field: value}), "chat": rate(9)}

    def refusals(tenant, generator):
        return policy.refusals(tenants(stored | {tenant: rate(2, metrics_generator=generator)}), tenants(stored))

    assert refusals("mail", {field: value}) == set()
    assert refusals("mail", {field: value, "disable_collection": True}) == {code}
    assert refusals("mail", {field: other_value}) == {code}
    assert refusals("chat", {field: value}) == {code}


def test_such_a_throttle_needs_an_allowed_changer_and_leaves_a_record(certs, tmp_path):
    def mail(megabytes):
        return tenants({"mail": rate(megabytes, metrics_generator={"collection_interval": "2s"})})

    rules = "severity: {overrides/collection-interval: error}\ntenants: [{name: overrides, allowedChangers: [alice]}]\n"
    with GuardedCluster(certs, tmp_path, RECOMMENDED + rules) as cluster:
        cluster.store(mail(9))
        assert "tenants/changer-not-allowed" in cluster.write(mail(2), user="stranger").refusal
        assert "improvement: overrides/collection-interval for mail" in cluster.write(mail(2)).annotations["excused"]
        assert cluster.write(mail(9)).is_allowed
