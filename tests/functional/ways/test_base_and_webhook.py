"""For a seeded update of the tenants, `check --base` fails exactly if the webhook refuses, and for the same errors."""

import random

import pytest
from changed_installations import PullRequest, report_of, s3
from repositories import flux, text
from reviews import overrides, review
from support.program import run

POLICY = """extends: default
tenants:
- name: overrides
  limits: [{path: ingestion.rate_limit_bytes, max: 5000}]
  tenantIds: {maxLength: 6}
  changes: {immutable: [global.max_bytes_per_trace]}
"""
NAMES = ["shop", "maps", "billing", "ads"]


def drawn_block(rng):
    ingestion = {"rate_limit_bytes": rng.choice([4000, 4000, 6000, 7000]), "burst_size_bytes": rng.choice([8000, 9000])}
    typo = {"raed": {"max_search_duration": "1h"}} if rng.random() < 0.1 else {}
    return {"ingestion": ingestion, "global": {"max_bytes_per_trace": rng.choice([100] * 5 + [200])}} | typo


def as_config_map(tenants):
    return overrides(text({"overrides": tenants}), version="2.10.7")


def as_values(tenants):
    defaults = {"ingestion": {"rate_limit_bytes": 4000}}  # Tempo's own would break the cap.
    return flux("2.26.2", values={"multitenancyEnabled": True, "storage": {"trace": s3()}, "overrides": {"defaults": defaults},
                                  "per_tenant_overrides": tenants})


def errors_in(report):
    return {(found["code"], found["path"]) for result in report["results"] for found in result["findings"] if found["severity"] == "error"}


@pytest.mark.parametrize("form", [as_config_map, as_values])
@pytest.mark.parametrize("seed", range(30))
def test_both_report_the_same_errors(tmp_path, policy, form, seed):
    rng = random.Random(seed)
    before = {name: drawn_block(rng) for name in rng.sample(NAMES, 3)}
    after = before | {rng.choice(NAMES): drawn_block(rng)}
    flags = ["--policy", policy(POLICY)]
    request = review(as_config_map(after), "UPDATE", as_config_map(before))
    refused = errors_in(report_of(run("check", "--format", "json", *flags, "-", stdin=request)))
    change = PullRequest(tmp_path, {"tempo.yaml": form(before)}, {"tempo.yaml": form(after)})
    assert errors_in(change.report("check", ".", *flags)) == refused
    assert report_of(run("review", "--phase", "validate", *flags, stdin=request))["response"]["allowed"] == (not refused)
