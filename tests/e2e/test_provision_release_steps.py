"""The steps of docs/provisioning.md for a whole release of tempo-tenants."""

import json
import re

import yaml
from harness.documented import Reader, sections, shell_blocks, yaml_blocks
from harness.provisioning import CHART, Tenants, running_jobs

PAGE = sections("provisioning.md")


def test_a_release_with_limits_is_renamed_and_keeps_its_passwords(cluster, folder, install):
    install("enforce", replicas=1)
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


def test_the_pods_fit_a_quota_on_cpu_limits_with_the_documented_value(cluster, folder):
    release = Tenants(cluster, folder, tenantsByName={"maps": {}})
    hard = {"requests.cpu": "1", "requests.memory": "1Gi", "limits.cpu": "1", "limits.memory": "1Gi"}
    cluster.kubectl("create", "quota", "compute", "--namespace", release.namespace, "--hard", ",".join(map("=".join, hard.items())))
    # The API server enforces a quota only after its controller, which does not run here, has written the status.
    cluster.kubectl("patch", "quota", "compute", "--namespace", release.namespace, "--subresource=status", "--type=merge",
                    "--patch", json.dumps({"status": {"hard": hard, "used": dict.fromkeys(hard, "0")}}))

    def create_pod(**values):
        release.declare(**values)
        hooks = yaml.safe_load_all(cluster.helm("get", "hooks", "tenants", "--namespace", release.namespace).stdout)
        template, = (hook["spec"]["template"] for hook in hooks if hook and hook["kind"] == "Job")
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "job", "namespace": release.namespace}, "spec": template["spec"]}
        return cluster.api.create(pod, dry_run=True)

    assert "must specify limits.cpu" in create_pod().message
    assert create_pod(**yaml.safe_load(*yaml_blocks(PAGE["Under a resource quota"]))).ok


def test_all_tokens_are_revoked(cluster, folder):
    release = Tenants(cluster, folder, tenantsByName={"maps": {}, "mail": {}}, tokens=[{"name": "desk", "access_policy": "read-mail"}])

    def logins():
        return len(re.findall(r"(?m)^[^#].*:", release.secret("tempo-gateway-htpasswd")[".htpasswd"]))

    assert (release.upgrade()[0].returncode, logins()) == (0, 5)
    ended = yaml.safe_load(re.search(r"To revoke all tokens, give every token `(.*?)`", PAGE["The declaration"])[1])
    team, desk = {"write": ended, "read": ended}, release.values["tokens"][0] | ended
    assert (release.upgrade(tenantsByName={"maps": team, "mail": team}, tokens=[desk])[0].returncode, logins()) == (0, 0)
