"""Losses that the settings of the two states do not show by themselves."""

import pytest
from changed_installations import NOT_KNOWN, PullRequest, Tempo, codes, compose_project
from repositories import helmfile


def templated_values(retention, replicas):
    values = f"compactor:\n  replicas: {replicas}\n  config:\n    compaction:\n      block_retention: {retention}\n"
    return {"helmfile.yaml": helmfile(values=["traces.yaml.gotmpl"]), "traces.yaml.gotmpl": values + "{{ .Values.more | toYaml }}\n"}


def templated_tenants(retention, replicas):
    limits = f"    ingestion:\n      rate_limit_bytes: {replicas}\n    compaction:\n      block_retention: {retention}\n"
    return compose_project(Tempo()) | {"overrides.yaml": "overrides:\n{{- range .teams }}\n  {{ . }}:\n" + limits + "{{- end }}\n"}


@pytest.mark.parametrize("files", [templated_values, templated_tenants])
def test_a_retention_in_a_template_of_an_installation_is_compared(tmp_path, files):
    assert codes(PullRequest(tmp_path / "cut", files("960h", 1), files("96h", 1)).said()) == [NOT_KNOWN]
    assert PullRequest(tmp_path / "harmless", files("960h", 1), files("960h", 2)).said() == []
