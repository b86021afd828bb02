"""Which retentions are compared: those of running modules, also in templates and hidden files, and no unreadable ones."""

import pytest
from changed_installations import LOSS, NOT_KNOWN, PullRequest, Tempo, codes, compose_project, kept, s3
from guarded_cluster import edited
from pier_release import PIER
from pier_release import pier as pier
from repositories import CONFIG, compose, helmfile, run, service, write


def test_an_unreadable_retention_is_no_loss_and_zero_is_named(pier):
    answer = pier.write(edited(PIER, "720h", "9w"))
    assert not answer.is_allowed and "change/" not in str(answer)
    pier.stored.clear()
    assert "deletes every trace" in str(pier.write(edited(PIER, "720h", "0s")).warnings)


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


def test_a_hidden_env_file_counts_for_losses(tmp_path):
    expanding = service(command=["-config.file=/conf/main.yaml", "-config.expand-env=true"], env_file=".env.prod")
    files = {"compose.yaml": compose(a=expanding), "main.yaml": CONFIG + "compactor: {compaction: {block_retention: '${KEEP}'}}\n"}
    write(tmp_path / "old", files | {".env.prod": "KEEP=100h\n"})
    codes = [
        run(tmp_path / "new", files | {".env.prod": f"KEEP={keep}\n"}, ".", "--base", "../old", "--fail-on", "loss").returncode
        for keep in ("100h", "1h")
    ]
    assert codes == [0, 1]
