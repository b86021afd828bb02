"""The steps of docs/provisioning.md for a whole release of tempo-tenants."""

import json
import re

import yaml
from harness.documented import Reader, sections, shell_blocks
from harness.provisioning import CHART, Tenants, running_jobs

PAGE = sections("provisioning.md")


def test_a_release_with_limits_is_renamed_and_keeps_its_passwords(cluster, folder, install):
    install("recommended-enforce", replicas=1)
    apps = cluster.create_namespace("apps")
    limits = {"configMap": "limits", "common": {"ingestion": {"rate_limit_bytes": 10**7, "burst_size_bytes": 10**7}}}
    release = Tenants(cluster, folder, limits=limits, networkPolicy={"enabled": True},
                      tenantsByName={"maps": {"secretNamespace": apps}, "mail": {}})
    assert release.upgrade()[0].returncode == 0
    passwords, stored_limits = release.writers(), cluster.api.get("ConfigMap", release.namespace, "limits").body["data"]
    reader = Reader(cluster, release.folder / "reader", 443)
    (reader.folder / "charts/tempo-tenants").symlink_to(CHART)
    (reader.folder / "tenants.yaml").write_text(json.dumps(release.values))
    commands, = shell_blocks(PAGE["Renaming the release"].replace("tracing", release.namespace))
    with running_jobs(cluster, release.namespace, release.folder / "hook") as runs:
        for command in commands.replace("\\\n", "").splitlines():
            reader.type(command)
            guards = cluster.kubectl("get", "cronjobs,networkpolicies", "--namespace", release.namespace, "--output", "name").stdout
            assert "cronjob" in guards and "networkpolicy" in guards
        assert runs and not any(run.problems() or run.actions() for run in runs)
        assert cluster.api.get("ConfigMap", release.namespace, "limits").body["data"] == stored_limits
        cluster.helm("upgrade", "teams", CHART, "--namespace", release.namespace, "--values", reader.folder / "tenants.yaml",
                     "--set", "tenantsByName.mail.status=inactive")
    assert release.writers() == {"maps": passwords["maps"]}


def test_all_tokens_are_revoked(cluster, folder):
    release = Tenants(cluster, folder, tenantsByName={"maps": {}, "mail": {}}, tokens=[{"name": "desk", "access_policy": "read-mail"}])

    def logins():
        return len(re.findall(r"(?m)^[^#].*:", release.secret("tempo-gateway-htpasswd")[".htpasswd"]))

    assert (release.upgrade()[0].returncode, logins()) == (0, 5)
    ended = yaml.safe_load(re.search(r"To revoke all tokens, give every tenant `(.*?)`", PAGE["The declaration"])[1])
    assert (release.upgrade(tenantsByName={"maps": ended, "mail": ended})[0].returncode, logins()) == (0, 0)
