"""Helm's releases, announced to a guarded cluster. Their objects are in support.sequences."""

import copy
import re

import pytest
from guarded_cluster import RECOMMENDED, GuardedCluster
from support.helm_releases import release_secret
from support.program import wait_until
from support.sequences.releases import START, objects_of

OWNERS = RECOMMENDED + "ownersConfirm: true\n"
CONFIRMATIONS = "tempo-admission-confirmations"


@pytest.fixture
def start(certs, tmp_path):
    started = []

    def start_cluster(rules=RECOMMENDED, stored=START, **options):
        started.append(GuardedCluster(certs, tmp_path, rules, **options))
        started[0].store(*objects_of(stored)[:2])
        return started[0]

    yield start_cluster
    started[0].__exit__()


@pytest.fixture
def cluster(start):
    return start()


def announce(cluster, objects, **options):
    return cluster.write(release_secret(objects, **options), phases=["validate"], store=False)


def upgrade(cluster, objects):
    """Does what Helm does. If the release is allowed, so must be each ConfigMap."""
    answer = announce(cluster, objects)
    for one in objects:
        if answer.is_allowed and one["kind"] == "ConfigMap":
            written = cluster.write(one)
            assert written.is_allowed, written.refusal
    return answer


def with_metadata(one, **members):
    one = copy.deepcopy(one)
    for name, value in members.items():
        one["metadata"][name] = one["metadata"].get(name, {}) | value if isinstance(value, dict) else value
    return one


def confirmations_for(refusal):
    (command,) = re.findall(r"kubectl -n .*", refusal)
    data = dict(re.findall(r"--from-literal=([\w-]+)='([^']*)'", command))
    assert data, command
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": CONFIRMATIONS}, "data": data}


def install(cluster, objects):
    """Replaces everything that is stored, without a review. Helm marks its objects, and the webhook can read only ConfigMaps."""
    cluster.stored.clear()
    cluster.store(*(with_metadata(one, annotations={"meta.helm.sh/release-name": "tempo"}) for one in objects if one["kind"] != "Secret"))


def last_decision(cluster, count=1):
    return wait_until(lambda: cluster.server.lines("admission decision")[count - 1:], "the line is written")[-1]
