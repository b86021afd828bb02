"""The Secret in which Helm stores a release. tests/e2e/test_whole_releases.py has Helm itself create it."""

import base64
import gzip
import json

import yaml


def manifest_of(objects):
    return "".join(f"---\n# Source: chart/templates/{one['kind']}.yaml\n{yaml.safe_dump(one)}" for one in objects)


def packed(text):
    return base64.b64encode(base64.b64encode(gzip.compress(text.encode()))).decode()


def release_secret(objects, name="tempo", status="pending-upgrade", chart="tempo-distributed", **members):
    """`members` replace those of the release's JSON."""
    release = {"name": name, "namespace": "tempo", "chart": {"metadata": {"name": chart}}, "manifest": manifest_of(objects)} | members
    labels = {"owner": "helm", "name": name, "status": status, "version": "2"}
    return {"apiVersion": "v1", "kind": "Secret", "type": "helm.sh/release.v1", "data": {"release": packed(json.dumps(release))},
            "metadata": {"name": f"sh.helm.release.v1.{name}.v2", "namespace": "tempo", "labels": labels}}
