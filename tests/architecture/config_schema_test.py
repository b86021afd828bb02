"""The tables of Tempo's fields are what scripts/config_schema.py writes from the recorded fields."""

import gzip
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DATA = ROOT / "tests/tempo/data"
SCRIPT = ROOT / "scripts/config_schema.py"


def write(folder, fields, tenant=DATA / "fields.json.gz"):
    """The outcome of the script for these fields, and the table that it wrote."""
    table = Path(folder, "table.inc")
    Path(folder, "fields.json").write_text(json.dumps(fields), encoding="utf-8")
    done = subprocess.run([sys.executable, SCRIPT, f"{folder}/fields.json", DATA / "config_patches.json",
                           tenant, table],
                          capture_output=True, text=True, check=False)
    return done, table.read_text(encoding="utf-8") if table.exists() else ""


class ConfigSchema(unittest.TestCase):
    def setUp(self):
        self.fields = json.loads(gzip.decompress((DATA / "config_fields.json.gz").read_bytes()))

    def test_the_committed_table_is_what_the_script_writes(self):
        with tempfile.TemporaryDirectory() as folder:
            done, table = write(folder, self.fields)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(table, (ROOT / "src/tempo/schema/tempo_fields.inc").read_text(encoding="utf-8"))

    def test_the_order_of_the_versions_is_that_of_release(self):
        as_go_writes_them = dict(sorted(self.fields.items()))
        with tempfile.TemporaryDirectory() as folder:
            _, table = write(folder, as_go_writes_them)
        self.assertIn("VersionSet::between(Version::v2_9, Version::v2_10))", table)

    def test_a_patch_that_names_an_unknown_field_stops_it(self):
        self.fields["2.8"] = [row for row in self.fields["2.8"] if row["path"] != "ingester.trace_live_period"]
        with tempfile.TemporaryDirectory() as folder:
            done, _ = write(folder, self.fields)
        self.assertIn("2.8.3 has no field ingester.trace_live_period", done.stderr)

    def test_a_kind_that_it_does_not_know_stops_it(self):
        self.fields["3.0"].append({"path": "new", "type": "x.Complex", "kind": "complex128"})
        with tempfile.TemporaryDirectory() as folder:
            done, _ = write(folder, self.fields)
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("complex128", done.stderr)

    def test_a_named_list_that_it_does_not_know_stops_it(self):
        self.fields["3.0"].append({"path": "new", "type": "x.Names", "kind": "slice"})
        with tempfile.TemporaryDirectory() as folder:
            done, _ = write(folder, self.fields)
        self.assertIn("say in NAMED what x.Names is", done.stderr)

    def test_a_secret_that_the_program_does_not_know_stops_it(self) -> None:
        self.fields["3.0"].append({"path": "new", "type": "moved.Secret", "kind": "string", "own_reader": True})
        with tempfile.TemporaryDirectory() as folder:
            done, _ = write(folder, self.fields)
        self.assertIn("say in RENAMED whether moved.Secret is", done.stderr)

    def test_a_flat_name_is_the_whole_scoped_path_or_else_its_end(self) -> None:
        tenant = json.loads(gzip.decompress((DATA / "fields.json.gz").read_bytes()))
        twins = {"toll_amount": "toll.amount", "ration_amount": "read.ration.amount", "read_toll_amount": "read.toll.amount"}
        tenant["3.0"]["legacy"] += [{"path": name, "type": "int"} for name in twins]
        tenant["3.0"]["scoped"] += [{"path": path, "type": "int"} for path in twins.values()]
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "tenant.json").write_text(json.dumps(tenant), encoding="utf-8")
            done, table = write(folder, self.fields, Path(folder, "tenant.json"))
        self.assertEqual(done.returncode, 0, done.stderr)
        for name, path in twins.items():
            self.assertRegex(table, rf'"{name}", .*, "{path}", flat')


if __name__ == "__main__":
    unittest.main()
