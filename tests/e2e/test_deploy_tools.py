"""`check .` says of a generated repository what it says of the output of real kustomize, Compose and Helm.

Where it does not, it must call the installation partial, and report no error that the real output lacks.
DEPLOY_CASES=500 generates that many repositories of each kind; the first ones stay the same.
"""

import functools
import json
import os
import re
import subprocess
from dataclasses import dataclass

import pytest
from harness.tools import binary
from projects.compose import compose
from projects.helm import script, umbrella
from projects.project import Project, Refused
from projects.releases import argo_cd, flux
from projects.workload import workload

KINDS = {generate.__name__: generate for generate in (workload, flux, argo_cd, compose, umbrella, script)}
SEEDS = range(int(os.environ.get("DEPLOY_CASES", "20")))
ATTEMPTS = 10


@dataclass
class Case:
    project: Project
    rendered: str  # the real tool's output
    real: dict  # the report on that
    ours: dict  # the report on the repository

    @property
    def installations(self):
        """A file that no container reads may be judged on its own; that says nothing about the service."""
        return [each for each in self.ours["installations"] if each["file"] not in self.project.unread]

    @property
    def errors(self):
        """A tempo.yaml that no container reads is one installation with the overrides.yaml beside it."""
        listed = self.project.unread & {each["file"] for each in self.ours["installations"]}
        paired = self.project.unread & {file.replace("tempo.yaml", "overrides.yaml") for file in listed}
        return errors_in(self.ours, listed | paired)

    @property
    def complete(self):
        return all(each.get("complete", True) for each in self.installations)

    def __str__(self):
        return (f"{self.project.root}\n{self.project.listing()}=== real output\n{self.rendered}\n"
                f"=== installations\n{self.ours['installations']}\n=== not judged\n{self.ours['notJudged']}")


def check(folder, argument, text=None):
    done = subprocess.run([binary(), "check", "--format", "json", argument], cwd=folder, input=text, text=True,
                          capture_output=True, timeout=120, check=False)
    assert done.returncode in (0, 1), f"{folder}: {done.stderr}"
    report = json.loads(done.stdout)
    has_outage = any(finding["impact"] == "outage" for result in report["results"] for finding in result["findings"])
    assert done.returncode == (bool(errors_in(report)) or has_outage), f"{folder}: the exit code disagrees with the findings"
    return report


def errors_in(report, except_in=()):
    return {(finding["code"], finding["path"]) for result in report["results"] for finding in result["findings"]
            if finding["severity"] == "error" and (finding.get("file") or result["file"]) not in except_in}


def versions_in(rendered):
    """The tag of each image of Tempo, read without the program. A digest alone gives None."""
    return [tag or None for tag in re.findall(r"image: \S*grafana/tempo(?::([\d.]+))?", rendered)]


@pytest.fixture(scope="module")
def case_of(tmp_path_factory):
    @functools.cache
    def generated(kind, seed):
        refusals = []
        for attempt in range(ATTEMPTS):
            project = Project(tmp_path_factory.mktemp(f"{kind}-{seed}-"), f"{kind} {seed} {attempt}")
            try:
                rendered = KINDS[kind](project)
            except Refused as refusal:
                refusals.append(str(refusal))
                continue
            real = check(project.scratch, "-", rendered) if rendered.strip() else {"results": []}
            return Case(project, rendered, real, check(project.root, "."))
        pytest.fail("the real tool refuses every attempt:\n" + "\n".join(refusals))

    return generated


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", KINDS)
def test_check_agrees_with_the_real_tool_or_says_that_it_is_partial(case_of, kind, seed):
    case = case_of(kind, seed)
    if case.complete:
        found = [each["tempoVersion"] for each in case.installations]
        assert (found, case.errors) == (versions_in(case.rendered), errors_in(case.real)), str(case)
    else:
        assert case.ours["notJudged"], str(case)
        assert case.errors <= errors_in(case.real), str(case)


@pytest.mark.parametrize("kind", KINDS)
def test_four_in_five_are_complete(case_of, kind):
    cases = {seed: case_of(kind, seed) for seed in SEEDS}
    partial = {seed: case.ours["notJudged"] for seed, case in cases.items()
               if not all(each["complete"] for each in case.installations)}
    assert len(partial) * 5 <= len(cases), json.dumps(partial, indent=1)


@pytest.mark.parametrize("kind", KINDS)
def test_the_real_output_is_judged_and_varies(case_of, kind):
    """Without this, two reports that say nothing would agree."""
    cases = [case for seed in SEEDS if (case := case_of(kind, seed)).rendered.strip()]
    for case in cases:
        assert [each["tempoVersion"] for each in case.real["installations"]] == versions_in(case.rendered), str(case)
        assert case.real["summary"]["selected"] and not case.real["summary"]["skippedFiles"], str(case)
    faults = {frozenset(errors_in(case.real)) for case in cases}
    assert len(faults) >= 5
    assert {code.split("/")[0] for errors in faults for code, _ in errors} >= {"config", "overrides"}
