"""The line above a result's findings says what it is about, and claims only what is known."""

import pytest
from support.program import run

STACK = """\
apiVersion: tempo.grafana.com/v1alpha1
kind: TempoStack
metadata: {name: prod}
spec:
  limits:
    perTenant:
      shop: {ingestion: {ingestionRateLimitBytes: 1000000, ingestionBurstSizeBytes: 1000000}}
  extraConfig:
    tempo:
      querier: {max_concurent_queries: 3}
"""
VALUES = """\
multitenancyEnabled: true
compactor: {config: {compaction: {block_retention: 720h}}}
per_tenant_overrides:
  shop: {ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 1000000}}
"""


def verdicts_by_title(folder, text, *flags):
    file = folder / "values.yaml"
    file.write_text(text)
    lines = [line.split("  ") for line in run("check", str(file), *flags).stdout.decode().splitlines()]
    return {columns[0]: columns[2] for columns in lines if len(columns) == 3 and columns[0]}


def test_each_verdict_on_a_resource_names_the_file_that_tempo_gets(tmp_path):
    assert verdicts_by_title(tmp_path, STACK, "--tempo-version", "2.9") == {
        "TempoStack/prod (overrides.yaml)": "Tempo 2.9 (flag) loads it",
        "TempoStack/prod (tempo.yaml)": "cannot tell whether Tempo loads it"}


@pytest.mark.parametrize("flags", [(), ("--tempo-version", "2.9")])
def test_a_file_that_is_known_only_in_part_is_not_said_to_be_refused(tmp_path, flags):
    assert verdicts_by_title(tmp_path, VALUES, *flags)["tempo.yaml"] == "cannot tell whether Tempo loads it"
