"""tests/golden/workloads.yaml: the answers to writes of a workload beside stored ConfigMaps, also in a dry run."""

import os
import re
from dataclasses import replace

import pytest
import yaml
from guarded_cluster import GuardedCluster
from support import fast_yaml
from support.objects import modified, pod_of
from support.program import ROOT
from support.sequences.releases import HASHED, START, config_of, objects_of, runtime_of

GOLDEN = ROOT / "tests/golden/workloads.yaml"
TENANTS, CONFIG, COMPACTOR, _ = objects_of(START)
TYPO = config_of(replace(START, typo="config"))
FOR_3 = config_of(replace(START, major=3))


def with_container(workload=COMPACTOR, *flags, **fields):
    def edit(one):
        pod_of(one)["containers"][0].update(fields)
        pod_of(one)["containers"][0]["args"] += flags

    return modified(workload, edit)


def with_volume(number, **source):
    def edit(one):
        volumes = pod_of(one)["volumes"]
        volumes[number] = {"name": volumes[number]["name"], **source}

    return modified(COMPACTOR, edit)


def config_with(old, new):
    return CONFIG | {"data": {"tempo.yaml": CONFIG["data"]["tempo.yaml"].replace(old, new)}}


def keeping(**source):
    return with_container(COMPACTOR, "-config.expand-env=true", env=[{"name": "KEEP", **source}])


def hashed(**edits):
    *files, compactor, _ = objects_of(replace(HASHED, **edits))
    return [*objects_of(HASHED), *files], compactor


PATCHED, ON_3 = with_container(image="grafana/tempo:2.10.7"), with_container(image="grafana/tempo:3.0.3")
RESTARTED = modified(COMPACTOR, lambda one: one["spec"]["template"]["metadata"]["annotations"].update(restartedAt="now"))
WITH_VARIABLE = [TENANTS, config_with("720h", "${KEEP}"), keeping(value="720h")]
VERIFYING = modified(COMPACTOR, lambda one: pod_of(one).update(
    initContainers=pod_of(with_container(COMPACTOR, "-config.verify=true", name="verify"))["containers"]))
# The stored objects, and the workload that is written.
CASES = {
    "a creation": ([TENANTS, CONFIG], COMPACTOR),
    "a creation before its files": ([], COMPACTOR),
    "a creation on a typo": ([TENANTS, TYPO], COMPACTOR),
    "a patch release": ([TENANTS, CONFIG, COMPACTOR], PATCHED),
    "a patch release on a typo": ([runtime_of(replace(START, typo="tenants")), TYPO, COMPACTOR], PATCHED),
    "a typo beside missing tenants": ([TYPO, COMPACTOR], PATCHED),
    "the repair of a failing workload": ([TENANTS, TYPO, COMPACTOR | {"status": {"unavailableReplicas": 1}}], PATCHED),
    "Tempo 3 on the files of Tempo 2": ([TENANTS, CONFIG, COMPACTOR], ON_3),
    "an image without a version": ([TENANTS, TYPO, COMPACTOR], with_container(image="grafana/tempo:latest")),
    "an image of another name": ([TENANTS, TYPO, COMPACTOR], with_container(name="main", image="example.com/traces:2.10.8")),
    "an init container that verifies": ([TENANTS, CONFIG, COMPACTOR], VERIFYING),
    "an unknown flag": ([TENANTS, CONFIG, COMPACTOR], with_container(COMPACTOR, "-typo=1")),
    "a variable that may be any flag": ([TENANTS, config_with("720h", "${KEEP}"), COMPACTOR], with_container(COMPACTOR, "$(MORE)")),
    "a missing ConfigMap": ([TENANTS, CONFIG, COMPACTOR], with_volume(0, configMap={"name": "absent"})),
    "a missing key": ([TENANTS, config_with("overrides.yaml", "other.yaml"), COMPACTOR], PATCHED),
    "a file in a Secret": ([TENANTS, CONFIG, COMPACTOR], with_volume(0, secret={"secretName": "pier"})),
    "a shorter retention in a flag": ([TENANTS, CONFIG, COMPACTOR], objects_of(replace(START, flag=1))[2]),
    "a shorter retention in a variable": (WITH_VARIABLE, keeping(value="168h")),
    "a longer retention in a variable": (WITH_VARIABLE, keeping(value="2160h")),
    "a variable from a Secret": (WITH_VARIABLE, keeping(valueFrom={"secretKeyRef": {"name": "pier", "key": "keep"}})),
    "a shorter retention in hashed tenants": hashed(tenants={"billing": 2}),
    "another bucket in a hashed tempo.yaml": hashed(bucket="other"),
    "a restart": ([TENANTS, CONFIG, COMPACTOR], RESTARTED),
    "a restart on a typo": ([TENANTS, TYPO, COMPACTOR], RESTARTED),
    "a restart on the file of Tempo 3": ([TENANTS, FOR_3, COMPACTOR], RESTARTED),
}


@pytest.fixture(scope="module")
def cluster(certs, tmp_path_factory):
    with GuardedCluster(certs, tmp_path_factory.mktemp("cluster")) as guarded:
        yield guarded


def answer_of(cluster, stored, workload, dry_run):
    """The lines of the refusal, and the warnings."""
    cluster.stored.clear()
    cluster.stored.update({one["metadata"]["name"]: one for one in stored})
    written = cluster.write(workload, dry_run=dry_run)
    said = {"refusal": written.refusal.splitlines(), "warnings": written.warnings}
    return {part: [re.sub(r"\d{4}-\d\d-\d\d", "DAY", line) for line in lines] for part, lines in said.items() if lines}


@pytest.mark.parametrize("case", CASES)
def test_the_answers_are_the_golden_ones(cluster, case):
    answers = {"dry run" if dry_run else "write": answer_of(cluster, *CASES[case], dry_run) for dry_run in (False, True)}
    golden = fast_yaml.load(GOLDEN.read_text())
    if os.environ.get("TEMPO_ADMISSION_GOLDEN") == "write":
        golden[case] = answers
        GOLDEN.write_text(yaml.safe_dump(golden, width=1000, allow_unicode=True))
    assert answers == golden[case]
