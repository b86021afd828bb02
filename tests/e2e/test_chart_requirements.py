"""The quota that docs/production.md asks for, and the permissions that SECURITY.md lists, are those of the rendered chart."""

import json
import math
import re

import pytest
import yaml
from harness.chart_output import GIVEN, NAME, rendered
from harness.documented import sections, yaml_blocks
from harness.release import CHART
from harness.tools import REPOSITORY

REQUIREMENTS = sections("production.md")["Resource quotas"]
UNITS = {"": 1000, "m": 1, "Mi": 1000 * 2**20}


def thousandths(quantity):
    number, unit = re.fullmatch(r"(\d+)(\D*)", str(quantity)).groups()
    return int(number) * UNITS[unit]


def table_in(text):
    """Returns the rows, each as {heading: cell}."""
    heading, _, *rows = ([cell.strip() for cell in row.split("|")] for row in re.findall(r"(?m)^ *\|(.*)\|$", text))
    return [dict(zip(heading, row, strict=True)) for row in rows]


def most_pods(workload):
    """Without a strategy, a Deployment may surge by 25%, rounded up."""
    if workload["kind"] == "Job":
        return 1
    replicas = workload["spec"]["replicas"]
    return replicas + workload["spec"].get("strategy", {}).get("rollingUpdate", {}).get("maxSurge", math.ceil(replicas / 4))


@pytest.fixture
def installed_as_in_the_readme(tmp_path):
    (tmp_path / "policy-values.yaml").write_text(yaml_blocks((REPOSITORY / "README.md").read_text())[0])
    return lambda *more: rendered(*GIVEN, "--values", CHART / "recommended-values.yaml", "--values", tmp_path / "policy-values.yaml", *more)


@pytest.mark.parametrize("column", ["without the scanner", "with the scanner"])
def test_the_quota_holds_each_pod_the_hook_and_a_surge_pod_for_each_deployment(installed_as_in_the_readme, column):
    scan = yaml.safe_load(re.search(r"`scan: (.*?)`", REQUIREMENTS)[1]) | {"enabled": column == "with the scanner"}
    objects = installed_as_in_the_readme("--set-json", f"scan={json.dumps(scan)}").values()
    pods = [one["spec"]["template"]["spec"] for one in objects if one["kind"] in ("Deployment", "Job") for _ in range(most_pods(one))]
    resources = [container["resources"] for pod in pods for container in pod["containers"]]
    totals = {f"{bound}.{name}": sum(thousandths(one[bound][name]) for one in resources)
              for bound in ("requests", "limits") for name in ("cpu", "memory")}
    documented = {row["quota"].strip("`"): thousandths(row[column]) for row in table_in(REQUIREMENTS)}
    assert documented == totals | {"pods": thousandths(len(pods))}


def test_the_scanner_has_no_cpu_limit_that_a_limit_range_could_refuse(installed_as_in_the_readme):
    scanner = installed_as_in_the_readme("--set", "scan.enabled=true")["Deployment", f"{NAME}-scan"]
    assert "cpu" not in scanner["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"]


def test_the_security_page_marks_what_the_readmes_command_grants(installed_as_in_the_readme):
    def grants(objects):
        rules = [rule for (kind, _), one in objects.items() if kind.endswith("Role") for rule in one["rules"]]
        found = {f"{verb} {resource}" for rule in rules for verb in rule["verbs"] for resource in rule["resources"]}
        policy = yaml.safe_load(objects["ConfigMap", NAME]["data"]["policy.yaml"])
        return found | ({"confirm a loss"} if policy.get("ownersConfirm") else set())

    rows = table_in(sections("../SECURITY.md")["RBAC permissions"])
    allowed = {row["value"].split("`")[1]: re.sub(r"[`[]", "", row["what it allows"].lower()) for row in rows}
    documented = {value: re.search(r" may (confirm a loss|\w+ \w+)", text)[1] for value, text in allowed.items() if "**on.**" in text}
    assert grants(installed_as_in_the_readme()) == set(documented.values())
    for value, grant in documented.items():
        assert grants(installed_as_in_the_readme("--set", f"{value}=false")) == set(documented.values()) - {grant}
