"""An answer says what was refused and how to go on, and shows nothing of a Secret."""

import re
from dataclasses import replace

import pytest
import yaml
from changed_installations import printed_suppressions
from program import run
from small_release import Cluster
from support.objects import container_of
from support.sequences.hidden_losses import RETENTION_FLAG, Install, entry

POLICY = """extends: default
retention: [{min: 10d, reason: audits need ten days}]
tenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 20MB, reason: ask the platform team}]}]
"""
FAST = {"ingestion": {"rate_limit_bytes": 77000001, "burst_size_bytes": 77000001}}
RESTORE = 'see "Restoring a backup"'


@pytest.fixture
def cluster(certs, tmp_path):
    with Cluster(certs, tmp_path, POLICY) as guarded:
        yield guarded


@pytest.mark.parametrize(("edit", "bound", "reason"), [({"defaults": FAST}, "at most 20MB", "ask the platform team"),
                                                       ({"retention": "77h"}, "at least 10d", "audits need ten days")])
def test_the_refusal_of_a_secret_has_the_limit_and_its_reason(cluster, edit, bound, reason):
    refused = cluster.write(Install(is_in_secret=True, **edit).config())
    assert bound in refused.refusal and refused.refusal.count(reason) == 1
    assert not re.search(r"77000001|77h|77MB|3d5h", f"{refused} {cluster.server.lines()}")


@pytest.mark.parametrize(("flags", "absent", "prediction"), [
    (("-distributor.ingestion-rate-limit-bytes=77000001",), None, "[configmap/defaults-above-limit]"),
    (("-log.level=warn",), "elsewhere", "The pods cannot start until ConfigMap 'elsewhere' exists")])
def test_a_dry_run_keeps_the_warning_that_predicts_the_refusal(cluster, flags, absent, prediction):
    cluster.install(Install())
    new = Install(flags=flags).workload()
    template = new["spec"]["template"]
    template["metadata"]["annotations"] = {"prometheus.io/scrape": "true"}
    container_of(new)["ports"] = [{"name": "http-metrics", "containerPort": 3200}]
    if absent:
        template["spec"]["volumes"][1]["configMap"]["name"] = absent
    [warning] = cluster.write(new, dry_run=True).warnings
    assert prediction in warning and "real write may be refused" in warning
    assert not cluster.write(new).is_allowed


def test_only_a_new_config_map_that_breaks_only_limits_may_be_a_restore(cluster):
    assert RESTORE in cluster.write(Install(tenants={"mail": entry() | FAST}).runtime()).refusal
    assert RESTORE in cluster.write(Install(defaults=FAST).config()).refusal
    assert RESTORE in cluster.write(Install(retention="77h").config()).refusal
    with_typo = cluster.write(Install(tenants={"mail": entry() | FAST, "maps": {"typo": 1}}).runtime())
    cluster.install(Install())
    updated = cluster.write(Install(tenants={"mail": entry() | FAST}).runtime())
    assert not with_typo.is_allowed and not updated.is_allowed and RESTORE not in with_typo.refusal + updated.refusal


def test_a_confirmed_loss_is_stated_as_a_fact(cluster):
    cluster.install(Install(tenants={"mail": entry("1080h")}))
    cut = Install(tenants={"mail": entry("480h")}).runtime()
    cluster.confirm(printed_suppressions(cluster.write(cut).refusal))
    [warning] = cluster.write(cut).warnings
    assert "As confirmed, the retention of tenant 'mail' falls from 45d to 20d" in warning and "would" not in warning


def test_the_warning_about_metrics_queries_has_room_for_its_advice(cluster):
    config = Install().config()
    config["metadata"]["name"] = "tempo-distributed-config"
    config["data"]["tempo.yaml"] += "query_frontend: {metrics: {query_backend_after: 30m}}\n"
    assert "Lower 'query_frontend.metrics.query_backend_after' to 20m" in str(cluster.write(config).warnings)


def write(folder, install, omit=None):
    folder.mkdir()
    (folder / "all.yaml").write_text(yaml.safe_dump_all(one for one in install.objects() if one != omit))
    return folder


@pytest.mark.parametrize("command", [["tenants"], *(["check", "--format", name] for name in ("text", "json", "sarif", "html", "junit"))])
def test_no_report_has_the_overrides_path_from_a_secret(tmp_path, command):
    def report(name, is_in_secret):
        install = Install(is_in_secret=is_in_secret, overrides_path="/quotas/fig4412.yaml")
        done = run(*command, write(tmp_path / name, install, omit=install.runtime()))
        return done.stdout + done.stderr

    assert b"fig4412" in report("open", False) and b"fig4412" not in report("secret", True)


@pytest.mark.parametrize(("flags", "is_loss"), [((f"{RETENTION_FLAG}=12h",), True), (("-log.level=warn",), False)])
def test_the_verdict_of_the_html_report_names_a_loss(tmp_path, flags, is_loss):
    new, old = write(tmp_path / "new", replace(Install(), flags=flags)), write(tmp_path / "old", Install())
    verdict = run("check", new, "--base", old, "--format", "html").stdout.decode().partition("<section")[0]
    assert "Is all well?" in verdict and ("may lose stored traces" in verdict) == is_loss
