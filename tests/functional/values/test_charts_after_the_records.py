"""A release of a chart that is not known costs only what depends on it."""

import json

import pytest
import yaml
from support.program import check_json, run

LIMITS = {"ingestion": {"rate_limit_bytes": 7_000_000, "burst_size_bytes": 9_000_000}}


def helmfile(folder, chart, version, values):
    release = {"name": "t", "chart": f"grafana/{chart}", "version": version, "values": [values]}
    (folder / "helmfile.yaml").write_text(yaml.safe_dump({"releases": [release]}))
    return folder


def test_tenants_shows_what_is_written_and_nothing_that_the_chart_would_add(tmp_path):
    values = {"multitenancyEnabled": True, "overrides": {"defaults": {"global": {"max_bytes_per_trace": 3_000_000}}},
              "per_tenant_overrides": {"kept": LIMITS | {"compaction": {"block_retention": "240h"}}, "plain": LIMITS}}
    printed = run("tenants", helmfile(tmp_path, "tempo-distributed", "3.99.0", values)).stdout.decode()
    rows = {line.split()[0]: line for line in printed.splitlines() if line.startswith("  ")}
    assert "7 MB" in rows["kept"] and "10d" in rows["kept"] and "unknown" not in rows["kept"], printed
    assert "7 MB" in rows["plain"] and rows["plain"].count("unknown") == 1, printed
    assert "3 MB" in rows["*"] and rows["*"].count("unknown") == 5, printed


@pytest.mark.parametrize("version", ["3.2.0", "3.99.0"])
def test_its_unknown_keys_are_a_gap_and_a_setting_at_the_top_is_named(tmp_path, version):
    helmfile(tmp_path, "tempo", version, {"persistence": {"enabled": True}, "multitenancyEnabled": True, "somethingNew": True})
    code, report = check_json(tmp_path, "--fail-on", "not-judged")
    assert code == 1 and not report["installations"][0]["complete"]
    assert [one["path"] for result in report["results"] for one in result["findings"] if one["code"] == "values/ignored-key"] == [
        "releases.0.values.multitenancyEnabled"]


@pytest.mark.parametrize(("tenants", "is_text"), [("${TENANTS}", False), ("overrides: {a: {}}", True)])
def test_tenants_that_a_tool_fills_in_are_not_called_a_string(tenants, is_text):
    values = {"tempo": {"multitenancyEnabled": True, "per_tenant_overrides": tenants}}
    _, report = check_json("--values", "--chart", "tempo@2.2.4", "-", stdin=json.dumps(values))
    assert ("values/one-string" in json.dumps(report)) == is_text
