"""A finding about a tenant names that tenant exactly once, whatever the tenant is called."""

import pytest
from program import run

RATE = "rate_limit_bytes: 1000, burst_size_bytes: 1000"


def report_of(entries):
    return run("check", "--overrides", "--format", "markdown", "-", stdin="overrides:\n" + entries).stdout.decode().replace("\\", "")


@pytest.mark.parametrize("tenant", ["shop", "ingestion", "max_traces_per_usr"])
def test_a_tenant_with_the_name_of_a_quoted_field_is_named(tenant):
    report = report_of(f"  {tenant}:\n    ingestion: {{{RATE}, max_traces_per_usr: 1}}\n")
    assert f"tenant '{tenant}': unknown field 'max_traces_per_usr'" in report


@pytest.mark.parametrize("entries", ["  shop:\n", f"  shop: {{ingestion: {{{RATE}}}}}\n" * 2], ids=["empty", "duplicate"])
def test_a_message_that_names_its_tenant_gets_no_prefix(entries):
    report = report_of(entries)
    assert "'shop'" in report
    assert "tenant 'shop': " not in report
