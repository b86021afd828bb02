"""What the Deployment's controller says of a quota without room for a rollout, and what the scan makes of it."""

import json

from harness.installation import NAME
from harness.objects import BAD_OVERRIDES, tenants
from harness.processes import wait_until
from harness.release import Release
from harness.scanner import access_flags, scan


def test_the_scan_names_the_quota_that_keeps_the_enforcing_pods(whole_cluster, folder):
    cluster = whole_cluster
    with Release(cluster, folder / "quota", "--set", "mode=enforce") as release:
        rollout_status = ("rollout", "status", f"deployment/{NAME}", "--namespace", release.namespace)
        cluster.kubectl(*rollout_status)
        cluster.kubectl("create", "quota", "small", "--hard=pods=2", "--namespace", release.namespace)
        wait_until(lambda: '"used"' in cluster.kubectl("get", "quota", "--namespace", release.namespace, "-o", "json").stdout,
                   "the quota to be in force", timeout=60)
        release.upgrade("--set", "mode=audit")
        wait_until(lambda: "exceeded quota" in json.dumps(cluster.api.get("Deployment", release.namespace, NAME).body["status"]),
                   "the Deployment to report the quota", timeout=60)

        report = scan("--policy=installed", "-n", "default", *access_flags(cluster, release.folder / "token")).stdout
        assert not cluster.api.create(tenants("default", BAD_OVERRIDES), dry_run=True).ok
        assert "May I enforce? No." in report and "exceeded quota: small" in report, report
        assert "nothing is patched or refused" not in report and "new pods" not in report and "try again" not in report, report

        cluster.kubectl("delete", "quota", "small", "--namespace", release.namespace)
        cluster.kubectl(*rollout_status)
