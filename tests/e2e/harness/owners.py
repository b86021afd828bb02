"""The owner of one namespace, who confirms a loss from the text of its refusal."""

import os
import re
import subprocess

import yaml

from harness.release import GUARDED
from harness.tools import tool

OWNERS_CONFIRM = (*GUARDED, "--set", "policy.ownersConfirm=true")


def printed_commands(refusal):
    found = set(re.findall(r"kubectl -n \S+ create configmap .*?--field-manager=[\w-]+", refusal))
    assert found, refusal
    return sorted(found)


class Owner:
    def __init__(self, cluster, namespace, folder):
        cluster.kubectl("-n", namespace, "create", "role", "owner", "--verb=*", "--resource=configmaps,secrets,deployments.apps")
        cluster.kubectl("-n", namespace, "create", "rolebinding", "owner", "--role=owner", "--user=owner")
        config = yaml.safe_load(cluster.kubeconfig.read_text())
        config["users"][0]["user"]["as"] = "owner"
        config["contexts"][0]["context"]["namespace"] = namespace
        (folder / namespace).write_text(yaml.safe_dump(config))
        self.environment = cluster.environment() | {"KUBECONFIG": str(folder / namespace),
                                                    "PATH": f"{os.path.dirname(tool('kubectl'))}:{os.environ['PATH']}"}

    def run(self, command):
        return subprocess.run(["sh", "-c", command], env=self.environment, text=True, capture_output=True, timeout=120, check=False)

    def manifest_for(self, refusal):
        """What the refusal says to commit."""
        (command,) = printed_commands(refusal)
        return yaml.safe_load(self.run(command.split(" | ")[0]).stdout)
