"""A user who types the manual's commands for a release of tempo-tenants."""

import json
import re

import yaml

from harness.documented import Reader
from harness.provisioning import CHART, running_jobs
from harness.tools import tool


class Installer:
    """The user has the permissions of `groups`, and those that a test binds to the name `user`."""

    def __init__(self, release, user, groups=(), helm="helm"):
        self.release, self.user = release, user
        self._reader = Reader(release.cluster, release.folder / "reader", 443)
        folder = self._reader.folder
        (folder / "charts/tempo-tenants").symlink_to(CHART)
        (folder / "bin/helm").unlink()
        (folder / "bin/helm").symlink_to(tool(helm))
        config = yaml.safe_load(release.cluster.kubeconfig.read_text())
        config["users"][0]["user"] |= {"as": user, "as-groups": list(groups)}
        self.kubeconfig = folder / "kubeconfig"
        self.kubeconfig.touch(mode=0o600)
        self.kubeconfig.write_text(yaml.safe_dump(config))

    def write_values(self, **values):
        """Writes tenants.yaml with the release's values, of which `values` replace some."""
        (self._reader.folder / "tenants.yaml").write_text(json.dumps(self.release.values | values))

    def type(self, commands, exit_codes=(0,)):
        """Returns what the commands print. They apply to the release's namespace, whichever the manual names."""
        commands = re.sub(r"--namespace (tempo|tracing)\b", f"--namespace {self.release.namespace}", commands)
        return self._reader.type(f"export KUBECONFIG={self.kubeconfig}\n{commands}", exit_codes)

    def jobs(self):
        return running_jobs(self.release.cluster, self.release.namespace, self.release.folder / "hook")
