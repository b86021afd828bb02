"""Sends the objects of an `Install` through the webhook, and through `check`."""

import json

import yaml
from fake_api_server import status
from guarded_cluster import GuardedCluster
from program import run


class Cluster(GuardedCluster):
    def install(self, install):
        self.stored.clear()
        self.store(*(one for one in install.objects() if one["kind"] != "PersistentVolumeClaim"))

    def upgrade(self, install):
        """Writes every object as Helm does, and returns the refusals as one text."""
        return "\n".join(self.write(one).refusal for one in (install.runtime(), install.config(), install.workload())).strip()

    def write(self, manifest, **options):
        """The API server answers a read of a ConfigMap with 404 if only a Secret has that name."""
        if manifest["kind"] == "Secret":
            return super().write(manifest, **options)
        secrets = {name: self.stored.pop(name) for name, one in list(self.stored.items()) if one["kind"] == "Secret"}
        written = super().write(manifest, **options)
        self.stored |= secrets
        return written

    def fail_reads_of(self, name, code):
        self.api.faults[name] = [status(code, {"kind": "Status", "message": "no"})] * 20


def check(folder, after, before=None, suppressions=(), fail_on="loss"):
    for name, install in {"new": after, "old": before or after}.items():
        (folder / name).mkdir(exist_ok=True)
        (folder / name / "tempo.yaml").write_text(yaml.safe_dump_all(install.objects()))
    policy = {"apiVersion": "tempo-admission.io/v1alpha1", "kind": "Policy", "extends": "default", "suppressions": list(suppressions)}
    (folder / "own.yaml").write_text(json.dumps(policy))
    base = ["--base", folder / "old", "--fail-on", fail_on] if before else []
    done = run("check", folder / "new", "--policy", folder / "own.yaml", *base)
    return done.returncode, done.stdout.decode()
