"""`allowedFields` refuses each field of a tenant that it does not list."""

import pytest
from policy_cases import KEPT, RATE, with_rule
from support.objects import with_labels
from support.writes import rate, tenants

BURST = "ingestion.burst_size_bytes"
UNLISTED = {"tenants/forbidden-field"}


@pytest.mark.parametrize(("entry", "version", "refusals"), [
    (rate(1, read={"max_search_duration": "1h"}), "2.10.8", set()),
    (rate(1, compaction={"block_retention": None}), "2.10.8", set()),
    (rate(1, metrics_generator={"max_active_series": 0}), "2.10.8", UNLISTED),
    ({"ingestion_rate_limit_bytes": 9, "ingestion_burst_size_bytes": 9}, "2.10.8", set()),
    ({"ingestion_rate_limit_bytes": 9, "ingestion_burst_size_bytes": 9, "max_bytes_per_trace": 9}, "2.10.8", UNLISTED),
    (rate(1, compaction={"share": 1}), "3.9.0", UNLISTED),
])
def test_only_listed_fields_may_be_set(tmp_path, entry, version, refusals):
    written = tenants({"maps": entry}, with_labels({"app.kubernetes.io/version": version}))
    assert with_rule(tmp_path, allowedFields=[RATE, BURST, "read"]).refusals(written) == refusals


def test_the_ratchet_and_a_suppression_treat_the_list_as_a_limit(tmp_path):
    assert not with_rule(tmp_path, allowedFields=[RATE, BURST]).refusals(*(tenants({"maps": KEPT, "mail": one}) for one in (1, 2)))
    suppressed = {"suppressions": [{"code": "tenants/forbidden-field", "tenants": ["maps"], "reason": "agreed"}]}
    policy = with_rule(tmp_path, suppressed, allowedFields=[RATE, BURST])
    assert [policy.refusals(tenants({name: KEPT})) for name in ("maps", "mail")] == [set(), UNLISTED]
