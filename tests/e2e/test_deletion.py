"""Objects that break a later policy do not keep their namespace from being deleted."""

import json

from harness.objects import GOOD_OVERRIDES, service, tenants
from harness.release import Release

STRICT = {"severity": {"annotation/bad-value": "error"}, "tenants": [{"name": "overrides", "ratchet": False, "maxTenants": 0}]}


def test_controllers_can_remove_their_finalizers(cluster, tmp_path):
    namespace = cluster.create_namespace("deleted")
    for one in (service(namespace, "old", annotations={"prometheus.io/scrape": "yes"}), tenants(namespace, GOOD_OVERRIDES, "old")):
        one["metadata"]["finalizers"] = ["example.com/cleanup"]
        assert cluster.api.create(one).ok

    def kubectl(*arguments):
        return cluster.kubectl("--namespace", namespace, *arguments, check=False)

    with Release(cluster, tmp_path / "webhook", "--set", "mode=enforce,policyCheck.enabled=false",
                 "--set-json", f"policy={json.dumps(STRICT)}", replicas=1):
        assert "tenants/too-many" in kubectl("label", "configmap/old", "a=b").stderr
        assert kubectl("delete", "--wait=false", f"namespace/{namespace}", "service/old", "configmap/old").returncode == 0
        for name in ("service/old", "configmap/old"):
            assert kubectl("patch", name, "--type=merge", '--patch={"metadata":{"finalizers":null}}').stderr == ""
        assert kubectl("get", "services,configmaps", "--output=name").stdout == ""
        cluster.finalize_namespace(namespace)
        assert not cluster.api.get("Namespace", None, namespace).ok
