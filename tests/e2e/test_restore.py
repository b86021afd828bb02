"""docs/recipes/restore-a-namespace.md, typed in as it is."""

import json

import yaml
from harness.documented import Reader, sections, shell_blocks
from harness.objects import GOOD_OVERRIDES, tenants

EXEMPT, RESTORE = (shell_blocks(text)[0] for text in list(sections("recipes/restore-a-namespace.md").values())[:2])
POLICY = EXEMPT.split("<<'EOF'\n")[1].split("EOF")[0]


def test_the_recipe_restores_what_only_the_ratchet_tolerates(cluster, folder, install):
    installation = install("recommended-enforce", replicas=1)
    namespace, reader = cluster.create_namespace("restored"), Reader(cluster, folder / "restorer", installation.port)
    stored = tenants(namespace, f"{GOOD_OVERRIDES}    compaction: {{block_retention: 90d}}\n", "runtime")
    (reader.folder / "backup.yaml").write_text(json.dumps(stored))
    user, = yaml.safe_load(POLICY)["exempt"]["users"]
    cluster.kubectl("create", "rolebinding", "restore", "--namespace", namespace, "--clusterrole=cluster-admin", "--user", user)
    restore = RESTORE.replace("tracing", namespace)

    installation.use_policy(POLICY.split("exempt:")[0])
    assert "tenants/above-maximum" in reader.type(restore, exit_codes=(1,))
    installation.use_policy(POLICY)
    reader.type(restore)

    assert cluster.api.get("ConfigMap", namespace, "runtime").body["data"] == stored["data"]
    assert cluster.api.merge("ConfigMap", namespace, "runtime", {"metadata": {"labels": {"upgraded": "true"}}}).ok
