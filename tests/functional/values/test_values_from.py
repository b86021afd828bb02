"""A value that Flux's `valuesFrom` takes from an unseen Secret is unknown, and hides no other."""

import pytest
from chart_releases import BURST, LIMIT, RETENTION, limits_of, tenants_report
from repositories import NO_BUCKET, Report, flux, rate, write


def with_unknown(path, values):
    return {"r.yaml": flux(values=values, valuesFrom=[{"kind": "Secret", "name": "more", "valuesKey": "a", "targetPath": path}])}


def kept(retention):
    return {"compactor": {"config": {"compaction": {"block_retention": retention}}}}


def test_nothing_is_said_about_an_unknown_value(tmp_path):
    assert Report(tmp_path, with_unknown("compactor.config.compaction.block_retention", kept("later"))).errors == []
    assert Report(tmp_path, with_unknown("storage.trace.s3.bucket", NO_BUCKET)).findings == []
    assert Report(tmp_path, with_unknown("ingester.replicas", NO_BUCKET)).findings != []


def test_one_unknown_value_does_not_hide_a_loss(tmp_path):
    write(tmp_path / "old", with_unknown("storage.trace.s3.secret_key", kept("100h")))
    changes = tenants_report(tmp_path / "new", with_unknown("storage.trace.s3.secret_key", kept("10h")), "--base", "../old")["changes"]
    assert any(one.get("deletes") for one in changes)


@pytest.mark.parametrize(
    "path, expected",
    [
        ("storage.trace.s3.secret_key", ["100h0m0s", 1000, 2000]),
        ("compactor.config.compaction.block_retention", [None, 1000, 2000]),
        ("per_tenant_overrides.a.ingestion.rate_limit_bytes", ["100h0m0s", None, 2000]),
        ("per_tenant_overrides.a", [None, None, None]),
    ],
)
def test_one_unknown_value_leaves_the_other_limits(tmp_path, path, expected):
    known = limits_of(tmp_path, with_unknown(path, kept("100h") | rate(1000)), "a")
    assert [known.get(field) for field in (RETENTION, LIMIT, BURST)] == expected
