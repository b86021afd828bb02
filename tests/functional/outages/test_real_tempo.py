"""A warning is an outage exactly if a real Tempo fails with it. record_outages.py has recorded those results."""

import json
from dataclasses import replace

import pytest
from outage_examples import EXAMPLES, RECORDING
from repositories import Report, text
from support.objects import with_spec

RECORDED = json.loads(RECORDING.read_text())
FAILING = [name for name, (_, outcome) in RECORDED.items() if outcome != "works"]


def findings_of(folder, example):
    """The recording does not cover Prometheus, so findings about its scrapes are left out."""
    findings = Report(folder, {"all.yaml": text(*example.manifests())}).findings
    return [finding for finding in findings if finding["code"] != "manifest/scrape-fails"]


def codes_of_outages(findings):
    return {finding["code"] for finding in findings if finding["impact"] == "outage"}


def test_the_recording_is_up_to_date():
    assert {name: digest for name, (digest, _) in RECORDED.items()} == {name: example.digest() for name, example in EXAMPLES.items()}


@pytest.mark.parametrize("name", EXAMPLES)
def test_the_impact_agrees_with_the_recording(tmp_path, name):
    example = EXAMPLES[name]
    findings = findings_of(tmp_path, example)
    assert {finding["severity"] for finding in findings} <= {"warning"}
    if example.code:
        assert example.code in {finding["code"] for finding in findings}
    else:
        assert not findings
    assert name in FAILING or not example.why_not_outage, "Tempo works, so the example needs no reason"
    is_certain_failure = name in FAILING and not example.why_not_outage
    assert codes_of_outages(findings) == ({example.code} if is_certain_failure else set()), RECORDED[name]


@pytest.mark.parametrize("name", FAILING)
def test_a_workload_without_replicas_has_no_outage(tmp_path, name):
    parked = replace(EXAMPLES[name], pod=(*EXAMPLES[name].pod, with_spec(replicas=0)))
    assert not codes_of_outages(findings_of(tmp_path, parked))
