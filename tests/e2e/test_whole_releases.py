"""A refused Helm upgrade changes nothing. The same drawn upgrades run with the default policy and with `tempo.releases: []`."""

import os
import random
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

import pytest
from harness.owners import OWNERS_CONFIRM, Owner, printed_commands
from harness.processes import wait_until
from harness.release import Release
from harness.scanner import access_flags, scan
from harness.tempo_release import Tempo
from support.draws import draws
from support.sequences import upgrades
from support.sequences.releases import START, objects_of
from support.sequences.upgrades import EXPANDING, LATEST, VARIABLE, renamed, with_config_in_secret, with_flat_tenants, with_kafka_readers

WEBHOOK = "releases.tempo-admission.io"
HELMS, CHARTS = ("helm", "helm4"), ("tempo", "tempo-distributed")
EDITS = [{"retention": 7}, {"retention": 60}, {"defaults": 45}, {"bucket": "other"}, {"major": 3}, {"major": 3, "is_latest": True},
         {"tenants": {}}, {"tenants": {"billing": 120}}, {"tenants": {"billing": 90, "shop": 7}}, {"tenants": {"billing": None}},
         {"tenants": {"billing": 90, "*": 30}}, {"typo": "config"}, {"typo": "tenants"}, {"typo": "flags"}, {"flag": 1},
         {"settings": VARIABLE}, {"settings": VARIABLE, "arguments": EXPANDING}]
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



def drawn(seed):
    draw, steps = random.Random(seed), [LATEST if seed // 4 % 2 else START]
    for _ in range(2):
        edits = {key: value for edit in draw.sample(EDITS, draw.randint(1, 2)) for key, value in edit.items()}
        steps.append(steps[0] if len(steps) > 1 and draw.random() < 0.3 else replace(steps[-1], **edits))
    return Series(HELMS[seed % 2], CHARTS[seed // 2 % 2], tuple(steps), is_atomic=draw.random() < 0.3)


SERIES = {f"seed {seed}": drawn(seed) for seed in range(int(os.environ.get("DRAWN_UPGRADES", "24")))} | {
    f"{name}, {helm}": Series(helm, "tempo-distributed", *series) for helm in HELMS for name, series in {
        "harmless: a retention moves to the tenants": [(WILDCARD, replace(START, retention=2, tenants={"*": 30}))],
        "harmless: both files are reverted": [(START, RAISED, START)],
        "a retention moves to tempo.yaml": [(START, replace(START, retention=90, tenants={}))],
        "an atomic upgrade to 3 with a typo in the tenants": [(START, replace(START, major=3, typo="tenants")), True],
        "an upgrade to 3 with an unknown flag": [(START, replace(START, major=3, typo="flags"))],
        "a variable that is not expanded": [(LATEST, replace(LATEST, settings=VARIABLE))],
        "an install with a typo": [(replace(START, typo="config"),)],
    }.items()}


def versions_of_objects(tempo):
    """The Secrets include Helm's history."""
    return {(kind, one["metadata"]["name"]): one["metadata"]["resourceVersion"]
            for kind in ("ConfigMap", "Secret", "Deployment", "StatefulSet") for one in tempo.cluster.api.list(kind, tempo.namespace)}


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


def is_listed_exception(series, step):
    """docs/enforcing.md lists a loss by a flag, and a new flag in an upgrade that changes no file but the tenants'."""
    old, new = series.steps[max(step - 1, 0)], series.steps[step]
    edits_only_tenants = new.tenants != old.tenants and replace(new, tenants=old.tenants, typo=old.typo, arguments=old.arguments) == old
    return new.flag != old.flag or (edits_only_tenants and series.chart == "tempo-distributed" and new.typo in ("", "flags"))


@pytest.mark.parametrize("name", SERIES)
def test_a_release_is_refused_exactly_if_one_of_its_writes_would_be(by_default, without_releases, name):
    whole, single = by_default[name], without_releases[name]
    assert (whole and whole.step) == (single and single.step), (whole, single)
    assert not name.startswith("harmless") or whole is None, whole
    if whole and (whole.is_of_release or not is_listed_exception(SERIES[name], whole.step)):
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


def latest(**changes):
    return objects_of(replace(LATEST, probed_port=3200, **changes))


def in_secret(**changes):
    return with_config_in_secret(latest(**changes))


# Each has what is installed, the refused upgrade, its harmless twin, and the way on. None stands for the printed confirmation.
REFUSALS = {
    "a variable": (latest(), latest(settings=VARIABLE), latest(settings={"querier": {"max_concurrent_queries": 9}}),
                   latest(settings=VARIABLE, arguments=EXPANDING)),
    "a variable in a Secret": (in_secret(), in_secret(settings=VARIABLE), in_secret(settings={"querier": {"max_concurrent_queries": 9}}),
                               in_secret(settings=VARIABLE, arguments=EXPANDING)),
    "a moved port": (latest(), latest(settings=upgrades.listening_on(8080)), latest(settings=upgrades.listening_on(3200)),
                     objects_of(replace(LATEST, probed_port=8080, settings=upgrades.listening_on(8080)))),
    "a loss in a new Secret": (objects_of(START), in_secret(retention=2), in_secret(), None),
    "out of a Secret": (in_secret(), latest(retention=2), in_secret(arguments=EXPANDING), None),
    "a new name": (latest(), renamed(latest(retention=2)), latest(arguments=EXPANDING), None),
    "too few block-builders": (with_kafka_readers([2], 2), with_kafka_readers([4], 2), with_kafka_readers([4], 4), None),
    "flat tenants": (with_flat_tenants(START), with_flat_tenants(LATEST), objects_of(LATEST),
                     with_flat_tenants(replace(LATEST, settings=upgrades.LEGACY))),
}


@pytest.mark.parametrize(("name", "helm"), [(name, HELMS[(number + turn) % 2]) for number, name in enumerate(REFUSALS)
                                            for turn in range(draws(1, 2))])
def test_a_refusal_changes_nothing_and_leads_on(cluster, folder, webhook, tmp_path, name, helm):
    installed, refused, twin, way_on = REFUSALS[name]
    tempo = Tempo(cluster, tmp_path, release="pier-tempo")
    tempo.program = helm

    def upgrade_and_roll_back(objects):
        for done in (tempo.deploy_objects(objects), tempo.helm("rollback", tempo.release, "1")):
            assert done.returncode == 0 and "not checked" not in done.stderr, done.stderr

    assert tempo.deploy_objects(installed).returncode == 0
    upgrade_and_roll_back(twin)
    before = versions_of_objects(tempo)
    refusal = tempo.deploy_objects(refused).stderr
    assert "nothing was applied" in refusal and versions_of_objects(tempo) == before, refusal
    if way_on is None:
        (command,) = printed_commands(refusal)
        assert Owner(cluster, tempo.namespace, folder).run(command).returncode == 0
    upgrade_and_roll_back(way_on or refused)


def test_a_scan_names_too_few_block_builders_that_an_autoscaler_has_left(cluster, webhook, tmp_path):
    tempo = Tempo(cluster, tmp_path, release="pier-tempo")
    assert tempo.deploy_objects(with_kafka_readers([2], 2)).returncode == 0
    flags = ("--policy=installed", "-n", tempo.namespace, *access_flags(cluster, tmp_path / "token", None))
    assert "Outage" not in scan(*flags).stdout
    cluster.kubectl("scale", "statefulset/pier-live-store-0", "--replicas=5", "--namespace", tempo.namespace)
    done = scan(*flags)
    assert done.returncode == 1 and "Outage" in done.stdout and "5 partitions and 5 block-builders, not 2" in done.stdout


def test_helm_prints_that_a_release_was_skipped(tempo):
    copies = [one for number in range(5) for one in renamed(objects_of(START)[:2], new=f"pier{number}-")]
    done = tempo.deploy_objects(copies)
    assert done.returncode == 0 and "not checked as a whole, because it needs too many ConfigMaps" in done.stderr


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
