"""Series of upgrades and rollbacks under the default policy, with a real API server and Helm."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest
from harness.faulty_webhook import allow
from harness.objects import unique
from harness.processes import wait_until
from harness.release import GUARDED, Release
from harness.second_webhook import second_webhook
from harness.tempo_release import Tempo
from support.sequences.releases import SERIES, START, config_of, objects_of


@pytest.fixture(scope="module")
def webhook(cluster, folder):
    with Release(cluster, folder / unique("sequences"), *GUARDED) as release:
        yield release


@pytest.fixture
def tempo(cluster, webhook, tmp_path):
    return Tempo(cluster, tmp_path)


@pytest.mark.parametrize("name", SERIES)
def test_no_step_takes_a_tenant_below_its_first_retention(tempo, name):
    start, steps = SERIES[name]
    installed = tempo.deploy(start)
    assert installed.returncode == 0, installed.stderr
    first = tempo.keeps()
    for values, passes in steps:
        done = tempo.helm("rollback", "pier", "1") if values == 1 else tempo.deploy(values)
        assert (done.returncode == 0) == passes, done.stderr
        assert passes or "denied the request" in done.stderr
        kept = tempo.keeps()
        assert all(kept[tenant] >= days for tenant, days in first.items()), kept


@pytest.mark.parametrize("helm", ["helm", "helm4"])
def test_an_atomic_upgrade_takes_back_what_it_has_raised(tempo, helm):
    tempo.program = helm
    assert tempo.deploy(START).returncode == 0
    first = tempo.keeps()
    # This cluster runs no pods, so the upgrade times out.
    done = tempo.deploy(replace(START, retention=60, tenants={"billing": 120}), "--atomic", "--timeout", "2s")
    assert "undoes the last change" in done.stderr and "denied" not in done.stderr, done.stderr
    assert tempo.keeps() == first


def test_both_configmaps_can_be_written_at_once(cluster, tempo):
    assert tempo.deploy(START).returncode == 0

    def comment(one, number):
        data = {key: f"{text}# {number}\n" for key, text in one["data"].items()}
        return cluster.api.merge("ConfigMap", tempo.namespace, one["metadata"]["name"], {"data": data})

    with ThreadPoolExecutor(2) as pool:
        answers = [answer for number in range(100) for answer in pool.map(comment, objects_of(START)[:2], [number] * 2)]
    assert [answer.message for answer in answers if not answer.ok] == []


def test_a_later_webhook_may_change_the_file(cluster, tempo, local_certificate):
    def add_comment(review, _path):
        text = review["request"]["object"]["data"]["tempo.yaml"]
        return allow(review, [{"op": "replace", "path": "/data/tempo.yaml", "value": text + "# filled in\n"}])

    def write(values):
        return cluster.api.merge("ConfigMap", tempo.namespace, "pier-config", {"data": config_of(values)["data"]})

    assert tempo.deploy(START).returncode == 0
    with second_webhook(cluster, local_certificate, tempo.namespace, "configmaps", add_comment, operation="UPDATE"):
        wait_until(lambda: "filled in" in str(write(START).body), "the second webhook to be called")
        raised, repeated = (write(replace(START, retention=60)) for _ in range(2))
        assert raised.ok and repeated.ok
        assert raised.annotations == repeated.annotations, "the reinvoked phase has seen that nothing changes"
