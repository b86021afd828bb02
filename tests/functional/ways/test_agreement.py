"""The same installation gets the same answer by every way in, except for what docs/design.md says that a way cannot see."""

import functools
import json
import re

import pytest
from planted_faults import FAULTS, cases
from support.program import ROOT
from ways_in import RECORDED, WAYS, Answer, as_manifests, policy_flags

CASES = {f"{installation.name}, {policy}": (installation, policy) for installation, policy in cases()}
RECORDS = {f"{record['installation']}, {record['policy']}": record for record in map(json.loads, RECORDED.read_text().splitlines())}
HARMLESS = {"none", "config-limit-in-staging", "tenant-limit-in-staging"}


def blind_spots():
    """(way, what it cannot see, code) for each entry of the table."""
    section = (ROOT / "docs/design.md").read_text().partition("\n## What a way cannot see\n")[2].partition("\n## ")[0]
    rows = [line.strip("| ").split(" | ") for line in section.splitlines() if line.startswith("|")][2:]
    return [(way, unseen, code) for ways, unseen, codes in rows for way in ways.split(", ") for code in re.findall("`(.+?)`", codes)]


BLIND_SPOTS = blind_spots()


def hidden_codes(way, installation):
    """Not seeing the images is no excuse where the label or the flag names the only version that runs."""
    return {code for blind, unseen, code in BLIND_SPOTS if blind == way and (unseen != "the images" or installation.querier_tag)}


def differences(expected, actual, hidden=()):
    """(kind, code, ...) of each. Paths and counts are compared if both answers have them."""
    wanted = expected.findings
    if actual.suppressed is None:
        wanted = {(severity, code, None) for severity, code, _ in wanted}
    found = [(kind, code, severity, path)
             for kind, findings in (("lacks", wanted - actual.findings), ("adds", actual.findings - wanted))
             for severity, code, path in sorted(findings) if code not in hidden]
    if actual.suppressed not in (None, expected.suppressed):
        found.append(("suppresses", f"{actual.suppressed}, not {expected.suppressed}"))
    return found


@pytest.fixture(scope="module")
def answers(tmp_path_factory):
    """answers(case) has the answer of each way, and that of "manifests"."""

    @functools.cache
    def ask(case):
        installation, policy = CASES[case]
        folder = tmp_path_factory.mktemp("ways")
        flags = policy_flags(policy, folder)
        return {name: way(installation, folder / way.__name__, flags) for name, way in (WAYS | {"manifests": as_manifests}).items()}

    return ask


@pytest.mark.parametrize("case", CASES)
def test_every_way_gives_the_answer_of_the_manifests(answers, case):
    given, installation = answers(case), CASES[case][0]
    found = {way: differences(given["manifests"], given[way], hidden_codes(way, installation)) for way in WAYS}
    assert {way: some for way, some in found.items() if some} == {}


@pytest.mark.parametrize("case", CASES)
def test_values_get_what_the_output_of_the_real_chart_got(answers, case):
    record, values = RECORDS[case], answers(case)["Helm values"]
    checked = Answer(frozenset(map(tuple, record["check"])), record["suppressed"])
    reviewed = Answer(frozenset(map(tuple, record["webhook"])), None)
    assert differences(checked, values) == []
    assert differences(values, reviewed, hidden_codes("the webhook", CASES[case][0])) == []


@pytest.mark.parametrize("fault", FAULTS)
def test_a_planted_fault_is_found(answers, fault):
    """Or else the ways could agree by finding nothing."""
    [case] = [case for case in CASES if case.startswith(f"{fault} in ") and case.endswith("strict")]
    answer = answers(case)["manifests"]
    assert bool(answer.findings or answer.suppressed) == (fault not in HARMLESS)


def test_each_entry_of_the_table_is_needed(answers):
    differing = {(way, difference[1]) for case in CASES for way in WAYS
                 for difference in differences(answers(case)["manifests"], answers(case)[way])}
    assert BLIND_SPOTS
    assert {(way, code) for way, _, code in BLIND_SPOTS} - differing == set()
