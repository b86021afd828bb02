"""Records this release in the folder `released`. Its interface replaces that of the last release, and its files are added to the others.

Usage: PYTHONPATH=tests .venv/bin/python tests/functional/record_release.py
"""

import gzip
import json
import re

import interface
from support.program import ROOT
from support.recordings import lines

# For each record, the kind of the files that match a pattern.
KINDS = {
    "files.jsonl.gz": {
        "docs/policies/*.yaml": "policy",
        "manifests/**/policy.yaml": "policy",
        "src/policy/presets/*.yaml": "policy",
        "tests/policy/data/good/*.yaml": "policy",
        "docs/policies/tests/*.yaml": "policy-tests",
        "docs/production/values.yaml": "chart-values",
        "charts/tempo-admission/values.yaml": "chart-values",
        "charts/tempo-admission/recommended-values.yaml": "chart-values",
        "charts/tempo-admission/ci/*.yaml": "chart-values",
        "charts/tempo-tenants/values.yaml": "tenants-chart-values",
        "charts/tempo-tenants/ci/*.yaml": "tenants-chart-values",
    },
    "webhooks.jsonl.gz": {"manifests/base/*-webhooks.yaml": "webhooks"},
}


def main() -> None:
    version = re.findall(r"\d+\.\d+\.\d+", interface.printed("version"))[0]
    interface.LIST.write_text("".join(f"{line}\n" for line in sorted(interface.offered())))
    for name, kinds in KINDS.items():
        record = interface.LIST.with_name(name)
        files = [file for file in lines(record) if file.get("version") != version]
        files += [{"release": version, "version": version, "kind": kind, "path": str(path.relative_to(ROOT)), "text": path.read_text()}
                  for pattern, kind in kinds.items() for path in sorted(ROOT.glob(pattern))]
        record.write_bytes(gzip.compress("".join(json.dumps(file) + "\n" for file in files).encode(), mtime=0))


if __name__ == "__main__":
    main()
