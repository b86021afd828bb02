"""Losses that the settings of the two states do not show by themselves."""

import pytest
from changed_installations import LOSS, NOT_KNOWN, PullRequest, Tempo, codes, compose_project, kept, s3
from repositories import flux, helmfile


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


@pytest.mark.parametrize(("before", "after", "expected"), [
    ("default", "observe", [NOT_KNOWN]), ("observe", "default", [NOT_KNOWN]), ("default", "default", []), ("", "observe", [])])
def test_a_claim_stays_behind_in_the_namespace_default_too(tmp_path, before, after, expected):
    def release(namespace):
        return {"release.yaml": flux("2.2.4", chart="tempo", namespace=namespace, values={"persistence": {"enabled": True}})}

    assert codes(PullRequest(tmp_path, release(before), release(after)).said()) == expected


@pytest.mark.parametrize(("target", "before", "after", "expected"), [
    ("all", {"compactor": "960h"}, {"backend_worker": "960h"}, [LOSS]),
    ("all", {"compactor": "960h"}, {"compactor": "960h", "backend_worker": "24h"}, []),
    ("backend-worker", {"compactor": "960h", "backend_worker": "960h"}, {"compactor": "960h", "backend_worker": "24h"}, [LOSS]),
    ("all", {"backend_worker": "960h"}, {"backend_worker": "480h"}, [NOT_KNOWN]),
    ("all", {"backend_worker": "480h"}, {"backend_worker": "960h"}, []),
])
def test_only_a_module_that_runs_decides_the_retention(tmp_path, target, before, after, expected):
    def files(retentions):
        modules = {module: {"compaction": kept(retention)} for module, retention in retentions.items()}
        return {"tempo.yaml": {"target": target, "storage": {"trace": s3()}} | modules}

    assert codes(PullRequest(tmp_path, files(before), files(after)).said(".", "--tempo-version", "2.10")) == expected
