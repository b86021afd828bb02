"""A refused Helm upgrade changes nothing. The same drawn upgrades run with the default policy and with `tempo.releases: []`."""

import os
import random
import re
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

import pytest
from harness.owners import OWNERS_CONFIRM, Owner, printed_commands
from harness.processes import wait_until
from harness.release import Release
from harness.tempo_release import Tempo, with_config_in_secret
from support.sequences.releases import START, objects_of

WEBHOOK = "releases.tempo-admission.io"
HELMS, CHARTS = ("helm", "helm4"), ("tempo", "tempo-distributed")
EDITS = [{"retention": 7}, {"retention": 60}, {"defaults": 45}, {"bucket": "other"}, {"major": 3}, {"major": 3},
         {"tenants": {}}, {"tenants": {"billing": 120}}, {"tenants": {"billing": 90, "shop": 7}}, {"tenants": {"billing": None}},
         {"tenants": {"billing": 90, "*": 30}}, {"typo": "config"}, {"typo": "tenants"}, {"typo": "flags"}, {"flag": 1}]
WILDCARD = replace(START, tenants={"*": None})
RAISED = replace(START, retention=60, tenants={"billing": 120})


@dataclass(frozen=True)
class Series:
    helm: str
    chart: str
    steps: tuple  # The values of the install, and of each upgrade. The series ends at its first refusal.
    is_atomic: bool = False  # This applies to the last step. No pod runs here, so that step times out and is rolled back.


@dataclass(frozen=True)
class Refusal:
    step: int
    output: str
    has_changed_nothing: bool

    @property
    def is_of_release(self):
        return f'"{WEBHOOK}" denied' in self.output

    @property
    def is_of_config_map(self):
        # Helm may print only the warning that repeats the refusal.
        return bool(re.search(r"errors? in ConfigMap|pier-(config|runtime) was refused", self.output))


def drawn(seed):
    draw, steps = random.Random(seed), [START]
    for _ in range(2):
        edits = {key: value for edit in draw.sample(EDITS, draw.randint(1, 2)) for key, value in edit.items()}
        steps.append(START if len(steps) > 1 and draw.random() < 0.3 else replace(steps[-1], **edits))
    return Series(HELMS[seed % 2], CHARTS[seed // 2 % 2], tuple(steps), is_atomic=draw.random() < 0.3)


SERIES = {f"seed {seed}": drawn(seed) for seed in range(int(os.environ.get("DRAWN_UPGRADES", "24")))} | {
    f"{name}, {helm}": Series(helm, "tempo-distributed", *series) for helm in HELMS for name, series in {
        "harmless: a retention moves to the tenants": [(WILDCARD, replace(START, retention=2, tenants={"*": 30}))],
        "harmless: both files are reverted": [(START, RAISED, START)],
        "a retention moves to tempo.yaml": [(START, replace(START, retention=90, tenants={}))],
        "an atomic upgrade to 3 with a typo in the tenants": [(START, replace(START, major=3, typo="tenants")), True],
        "an upgrade to 3 with an unknown flag": [(START, replace(START, major=3, typo="flags"))],
        "an install with a typo": [(replace(START, typo="config"),)],
    }.items()}


def versions_of_objects(tempo):
    """The Secrets include Helm's history."""
    return {(kind, one["metadata"]["name"]): one["metadata"]["resourceVersion"]
            for kind in ("ConfigMap", "Secret", "Deployment") for one in tempo.cluster.api.list(kind, tempo.namespace)}


def first_refusal(cluster, folder, series):
    tempo = Tempo(cluster, Path(tempfile.mkdtemp(dir=folder)), release="pier-tempo")
    tempo.program = series.helm
    for step, values in enumerate(series.steps):
        is_atomic = series.is_atomic and step == len(series.steps) - 1
        before = versions_of_objects(tempo)
        done = tempo.deploy(replace(values, chart=series.chart, namespace=tempo.namespace), *["--atomic", "--timeout=1s"] * is_atomic)
        if "denied the request" in done.stderr:
            return Refusal(step, done.stderr, versions_of_objects(tempo) == before)
        assert done.returncode == 0 or is_atomic, done.stderr
    return None


def run_all(cluster, folder):
    with ThreadPoolExecutor(3) as pool:
        return dict(zip(SERIES, pool.map(lambda series: first_refusal(cluster, folder, series), SERIES.values()), strict=True))


@pytest.fixture(scope="module")
def without_releases(cluster, folder):
    with Release(cluster, folder / "single-objects", *OWNERS_CONFIRM, "--set-json", "policy.tempo.releases=[]", replicas=1):
        return run_all(cluster, folder)


@pytest.fixture(scope="module")
def webhook(cluster, folder, without_releases):
    with Release(cluster, folder / "whole-releases", *OWNERS_CONFIRM, replicas=1) as release:
        yield release


@pytest.fixture(scope="module")
def by_default(cluster, folder, webhook):
    return run_all(cluster, folder)


@pytest.mark.parametrize("name", SERIES)
def test_a_release_is_refused_exactly_if_one_of_its_config_maps_would_be(by_default, without_releases, name):
    whole, single = by_default[name], without_releases[name]
    assert (whole and whole.step) == (single and single.step), (whole, single)
    assert not name.startswith("harmless") or whole is None, whole
    if whole and (whole.is_of_release or single.is_of_config_map):
        assert whole.is_of_release and whole.has_changed_nothing and "nothing was applied" in whole.output, whole


def test_the_series_include_each_outcome(by_default, without_releases):
    drawn_outcomes = {refusal and refusal.is_of_release for name, refusal in by_default.items() if name.startswith("seed")}
    assert drawn_outcomes == {None, False, True}
    assert all(by_default[name].is_of_release for name in SERIES if not name.startswith(("seed", "harmless")))
    assert not any(refusal.is_of_release or refusal.has_changed_nothing for refusal in without_releases.values() if refusal)


@pytest.fixture(params=HELMS)
def tempo(request, cluster, webhook, tmp_path):
    tempo = Tempo(cluster, tmp_path, release="pier-tempo")
    tempo.program = request.param
    return tempo


def test_the_printed_command_lets_the_whole_upgrade_pass(cluster, folder, tempo):
    assert tempo.deploy(START).returncode == 0
    cut = replace(START, retention=7, tenants={})
    (command,) = printed_commands(tempo.deploy(cut).stderr)
    assert Owner(cluster, tempo.namespace, folder).run(command).returncode == 0
    done = tempo.deploy(cut)
    assert done.returncode == 0 and set(tempo.keeps().values()) == {7}, done.stderr


def test_a_secret_that_tempo_3_cannot_load_stops_the_upgrade(tempo):
    def deploy(values):
        return tempo.deploy_objects(with_config_in_secret(objects_of(values)))

    assert deploy(START).returncode == 0
    before = versions_of_objects(tempo)
    assert "nothing was applied" in deploy(replace(START, major=3, typo="config")).stderr
    assert versions_of_objects(tempo) == before
    # A loss shows only when the Secret is written, and its refusal has the way out.
    assert "Roll back" in deploy(replace(START, major=3, retention=2)).stderr
    assert any(tempo.helm("rollback", tempo.release, "1").returncode == 0 for _ in range(2))
    assert deploy(replace(START, major=3)).returncode == 0


def test_an_outage_does_not_block_a_release(cluster, webhook, tempo):
    before = cluster.metric("apiserver_admission_webhook_fail_open_count", name=WEBHOOK)
    webhook.route_to()
    try:
        done = tempo.deploy_objects([{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "notes"}}])
    finally:
        webhook.route()
        webhook.wait_until_called()
    assert done.returncode == 0, done.stderr
    wait_until(lambda: cluster.metric("apiserver_admission_webhook_fail_open_count", name=WEBHOOK) == before + 1, "the call to be counted")
