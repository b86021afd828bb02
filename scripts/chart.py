"""What is generated for the Helm chart and the manifests: the manifests' webhooks, the schema of the values that change
the policy, and the chart's copies of other files."""

import json
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
CHART = ROOT / "charts" / "tempo-admission"
POLICY = ROOT / "src" / "policy"
# In values.schema.json, what comes before this line is written by hand.
GENERATED = '    "policy.generated": {'


def generated(program):
    """{path: text} of every generated file."""
    texts = {CHART / "files" / "policy.yaml": (POLICY / "presets" / "default.yaml").read_text(encoding="utf-8"),
             CHART / "values.schema.json": values_schema()}
    for name in ("dashboard.json", "prometheus-rules.yaml"):
        texts[CHART / "files" / name] = (ROOT / "manifests" / "monitoring" / name).read_text(encoding="utf-8")
    for phase, configuration in zip(("mutating", "validating"), webhooks(program).split("---\n"), strict=True):
        path = ROOT / "manifests" / "base" / f"{phase}-webhooks.yaml"
        texts[path] = path.read_text(encoding="utf-8").partition("apiVersion:")[0] + configuration
    return texts


def webhooks(program, *flags):
    return subprocess.run([program, "policy", "webhooks", *flags], capture_output=True, check=True, text=True).stdout


def values_schema():
    """The chart's schema, ending in the keys of policy.schema.json that it refers to and in that file's definitions."""
    by_hand = (CHART / "values.schema.json").read_text(encoding="utf-8").partition(GENERATED)[0]
    text = (POLICY / "policy.schema.json").read_text(encoding="utf-8")
    schema = json.loads(text.replace("#/$defs/", "#/definitions/policy."))
    schema["$defs"]["mode"]["enum"].append(False)  # Helm reads an unquoted off as false
    keys = {key: value for key, value in schema["properties"].items() if f'"#/definitions/policy.{key}"' in by_hand}
    note = {"generated": {"description": "`make docs` writes the rest from src/policy/policy.schema.json"}}
    lines = [f'    "policy.{name}": {json.dumps(value)}' for name, value in (note | keys | schema["$defs"]).items()]
    return by_hand + ",\n".join(lines) + "\n  }\n}\n"
