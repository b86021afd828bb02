"""docs/recipes/a-configmap-for-each-team.md: whatever its policy admits merges, with the same values, into a file that Tempo loads."""

import json
import os
import random
import re
import subprocess

import pytest
import yaml
from support.objects import config_map, in_namespace, with_metadata
from support.program import BINARY, ROOT, check_json, clean_environment, run
from support.writes import tenants

BLOCKS = re.findall(r"```sh\n(.*?)```", (ROOT / "docs/recipes/a-configmap-for-each-team.md").read_text(), re.DOTALL)
MERGE = next(block for block in BLOCKS if "merged.json" in block)
VERSION = "3.1"  # of Tempo, on the page
# Each spelling has the value that Tempo reads, or None if the team's write must be refused.
NUMBERS = {"7000000": 7_000_000, "7_000_000": 7_000_000, "0x100": 256, "0700": 448, "09000000": 9_000_000, "7e6": 7_000_000,
           "&n 12": 12, "${BURST}": None, "0": None, "9223372036854775807": None}
PROCESSORS = {"[span-metrics]": ["span-metrics"], "[]": [], "null": [], '["${P}"]': None}
FORMS = ["{{ingestion: {{rate_limit_bytes: {0}, burst_size_bytes: {1}}}, metrics_generator: {{processors: {2}}}}}",
         "\n    ingestion_rate_limit_bytes: {0}\n    ingestion_burst_size_bytes: {1}\n    metrics_generator_processors: {2}",
         "\n    <<:\n      ingestion:\n        rate_limit_bytes: {0}\n        burst_size_bytes: {1}\n"
         "    metrics_generator: {{processors: {2}}}"]
ENDINGS = ["", "\n# $HOME\n", "\n---\noverrides: {shop: {ingestion: {rate_limit_bytes: 1}}}\n"]


def typed(commands, folder):
    environment = clean_environment({"PATH": f"{os.path.dirname(BINARY)}:{os.environ['PATH']}"})
    return subprocess.run(["bash", "-c", commands.replace('cd "$(mktemp -d)"', "")], cwd=folder, env=environment, capture_output=True,
                          text=True)


@pytest.fixture
def folder(tmp_path):
    assert typed(BLOCKS[0] + BLOCKS[1], tmp_path).returncode == 0
    return tmp_path


def of_team(namespace, files):
    return config_map(files, in_namespace(namespace), with_metadata(labels={"example.com/tempo-tenant": "true"}))


def merge(folder, *config_maps, version=VERSION):
    (folder / "web.yaml").write_text(yaml.safe_dump({"items": list(config_maps)}))
    return typed(MERGE.replace(VERSION, version), folder)


def merged_values(folder):
    entries = yaml.safe_load((folder / "overrides.yaml").read_text())["overrides"]
    return {name: [entry["ingestion"]["rate_limit_bytes"], entry["ingestion"]["burst_size_bytes"],
                   entry.get("metrics_generator", {}).get("processors", [])] for name, entry in entries.items()}


@pytest.mark.parametrize("version", ["2.10", VERSION])
def test_every_admitted_file_keeps_its_values(folder, version):
    assert typed(BLOCKS[0].replace(VERSION, version), folder).returncode == 0
    draw, admitted, expected = random.Random(1), [], {"shop": [15_000_000, 20_000_000, []]}
    for number in range(int(os.environ.get("POLICIES", "40"))):
        team = f"team-{number}"
        spellings, values = zip(*(draw.choice(list(table.items())) for table in (NUMBERS, NUMBERS, PROCESSORS)), strict=True)
        form = draw.choice(FORMS)
        written = of_team(team, {"overrides.yaml": f"overrides:\n  {team}: {form.format(*spellings)}{draw.choice(ENDINGS)}"})
        is_admitted = check_json("--policy", folder / "values.yaml", "--fail-on=error", "-", stdin=json.dumps(written))[0] == 0
        is_legacy_for_tempo_3 = "ingestion_rate" in form and version == VERSION
        assert is_admitted == (None not in values and not is_legacy_for_tempo_3), written
        if is_admitted:
            admitted.append(written)
            expected[team] = list(values)
    done = merge(folder, *admitted, version=version)
    assert done.returncode == 0 and "loads it" in done.stdout, done.stderr
    assert merged_values(folder) == expected and len(admitted) > 8


def test_foreign_copies_and_misnamed_keys_are_named_and_left_out(folder):
    text = "overrides: {shop: {ingestion: {rate_limit_bytes: 1, burst_size_bytes: 1}}}"
    with (folder / "values.yaml").open("a") as values:
        values.write("  exempt: {namespaces: [lab]}\n")
    done = merge(folder, of_team("lab", {"overrides.yaml": text}), of_team("mail", {"overrides.yml": text}))
    assert done.stderr.splitlines() == ["lab: left out the tenant shop", "mail: left out the key overrides.yml"]
    assert merged_values(folder) == {"shop": [15_000_000, 20_000_000, []]}


def test_a_stored_breach_stops_the_merge(folder):
    done = merge(folder, of_team("mail", tenants({"mail": 21})["data"]))
    assert done.returncode == 1 and "tenants/above-maximum" in done.stderr and not (folder / "overrides.yaml").exists()


def test_the_platform_can_stop_a_tenant(folder):
    stop = {"name": "stop", "oldObject": tenants({"mail": 1}), "object": tenants({"mail": 0})}
    (folder / "tests.yaml").write_text(json.dumps({"tests": [stop]}))
    done = run("policy", "test", "--policy", "values.yaml", "tests.yaml", cwd=folder)
    assert done.returncode == 0 and b"1 passed, 0 failed" in done.stdout
