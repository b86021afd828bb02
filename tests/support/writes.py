"""Writes under a policy, as `check` judges their AdmissionReview in both phases."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

from support.objects import Modifier, Tree, config_map, with_labels
from support.program import check_json, run

HEAD = {"apiVersion": "tempo-admission.io/v1alpha1", "kind": "Policy"}


def tenants(entries: Mapping[str, Any], *modifiers: Modifier) -> Tree:
    """Returns the overrides of Tempo 2.10. A number stands for an entry with that rate, in MB."""
    written = {name: rate(entry) if isinstance(entry, int) else entry for name, entry in entries.items()}
    return config_map({"overrides.yaml": yaml.safe_dump({"overrides": written})},
                      with_labels({"app.kubernetes.io/version": "2.10.8"}), *modifiers)


def rate(megabytes: int, **sections: Any) -> Tree:
    return {"ingestion": {"rate_limit_bytes": megabytes * 10**6, "burst_size_bytes": 20 * 10**6}, **sections}


class Policy:
    """A policy file that extends `recommended`, unless its text says otherwise."""

    def __init__(self, folder: Path, text: str | Tree) -> None:
        self.file = folder / "policy.yaml"
        head = {**HEAD, "extends": "recommended"}
        self.file.write_text(yaml.safe_dump(head) + text if isinstance(text, str) else yaml.safe_dump(head | text, sort_keys=False))

    def validated(self) -> list[str]:
        done = run("policy", "validate", self.file)
        assert done.returncode == 0 and b": valid, " in done.stdout, done.stdout + done.stderr
        return [" ".join(line.split()) for line in done.stdout.decode().splitlines()]

    def warnings(self) -> list[str]:
        return [line for line in self.validated() if line.startswith("warning")]

    def result(self, written: Tree | None, stored: Tree | None = None, user: str = "jane") -> Tree:
        """Returns what `check --format json` says of the write, which deletes if nothing is written."""
        one = written or stored or {}
        request = {"uid": "1", "kind": {"group": "", "version": "v1", "kind": one["kind"]},
                   "resource": {"group": "", "version": "v1", "resource": one["kind"].lower() + "s"},
                   "name": one["metadata"]["name"], "namespace": one["metadata"]["namespace"], "userInfo": {"username": user},
                   "operation": "DELETE" if not written else "UPDATE" if stored else "CREATE", "object": written, "oldObject": stored}
        review = {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": request}
        _, report = check_json("--policy", self.file, "--now", "2027-01-01", "-", stdin=json.dumps(review))
        return next(iter(report["results"]), {"allowed": True, "patch": [], "findings": []})

    def refusals(self, written: Tree | None, stored: Tree | None = None, user: str = "jane") -> set[str]:
        """Returns the codes for which the write is refused."""
        result = self.result(written, stored, user)
        return set() if result["allowed"] else {one["code"] for one in result["findings"] if one["severity"] == "error"}

    def passes_as_pull_request(self, written: list[Tree], stored: list[Tree]) -> bool:
        """Returns whether `check --base` passes the change of these manifests."""
        base, change = self.file.with_name("base"), self.file.with_name("change")
        for folder, manifests in ((base, stored), (change, written)):
            folder.mkdir(exist_ok=True)
            (folder / "all.yaml").write_text(yaml.safe_dump_all(manifests))
        done = run("check", "--policy", self.file, change, "--base", base)
        assert done.returncode in (0, 1), done.stderr
        return bool(done.returncode == 0)
