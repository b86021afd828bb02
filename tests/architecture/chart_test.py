"""The Helm chart's values, their schema and its version agree with each other and with the program's.

What the chart renders is tested in tests/e2e, where Helm is.
"""

import json
import re
import sys
import unittest

import jsonschema
import yaml

from rooms import ROOT

sys.path.append(str(ROOT / "scripts"))
import chart  # noqa: E402

VALUES = yaml.safe_load((chart.CHART / "values.yaml").read_text())
SCHEMA = json.loads((chart.CHART / "values.schema.json").read_text())
FOR_PARENT_CHARTS = {"global", "enabled"}


def paths(schema, prefix=""):
    """Names of the values that a schema knows, down to those that are free within."""
    for name, child in schema.get("properties", {}).items():
        yield prefix + name
        yield from paths(child, f"{prefix}{name}.")


def has_value(path):
    found = VALUES
    for name in path.split("."):
        if not isinstance(found, dict) or name not in found:
            return False
        found = found[name]
    return True


class Values(unittest.TestCase):
    def test_defaults_and_examples_meet_the_schema(self):
        for path in [chart.CHART / "values.yaml", *(chart.CHART / "ci").glob("*-values.yaml")]:
            with self.subTest(path.name):
                jsonschema.validate(yaml.safe_load(path.read_text()) or {}, SCHEMA)

    def test_every_value_of_the_schema_has_a_default(self):
        free = ("affinity.", "resources.", "certificates.certManager.issuerRef.")
        missing = [p for p in paths(SCHEMA) if not has_value(p) and p not in FOR_PARENT_CHARTS and not p.startswith(free)]
        self.assertEqual(["policy.refuseLosses", "policy.strictUpdates"], missing, "only stored values have these")

    def test_every_value_is_explained(self):
        explained = set(re.findall(r"(?m)^\| ([\w.]+) \| \w+ \| `.*?` \| [^ |]", (chart.CHART / "README.md").read_text()))
        leaves = [p for p in paths(SCHEMA) if has_value(p) and not any(q.startswith(p + ".") for q in explained)]
        self.assertEqual([], [p for p in leaves if not any(p == q or p.startswith(q + ".") for q in explained)])

    def test_presets_are_those_of_the_program(self):
        self.assertEqual(sorted(["recommended", *(path.stem for path in (chart.POLICY / "presets").glob("*.yaml"))]),
                         SCHEMA["properties"]["policy"]["properties"]["preset"]["enum"])


class Version(unittest.TestCase):
    def test_is_that_of_the_program(self):
        version = re.search(r"project\(tempo_admission VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text())[1]
        for path in (ROOT / "charts").glob("*/Chart.yaml"):
            metadata = yaml.safe_load(path.read_text())
            self.assertEqual(version, metadata["appVersion"])
            self.assertIn(f"image: tempo-admission:{version}\n", metadata["annotations"]["artifacthub.io/images"])


if __name__ == "__main__":
    unittest.main()
