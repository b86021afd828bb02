"""A tempo.yaml in a Secret is checked by default. A refusal shows none of its values, and still has a way to go ahead."""

import base64
import json
import re

import pytest
import yaml
from changed_installations import LOSS, NOT_KNOWN
from guarded_cluster import GuardedCluster
from owned_cluster import RATE, VERSION, codes_in
from support.objects import config_map, manifest, named, with_metadata
from support.writes import tenants

# Each way in which a value of `secret()` or of `LOSSES` could be printed.
VALUES = re.compile(r"\b(1272h|53d|264h|11d|2328h|97d|vault-of-\w+|hunter2|KEEP_FOR|\w+\.example\.org)\b")


def secret(retention="1272h", bucket="vault-of-spans", endpoint="store.example.org", **settings):
    store = {"backend": "s3", "s3": {"bucket": bucket, "endpoint": endpoint, "access_key": "tempo", "secret_key": "hunter2"}}
    text = yaml.safe_dump({"storage": {"trace": store}, "compactor": {"compaction": {"block_retention": retention}}, **settings})
    return manifest("v1", "Secret", named("quarry-config"), VERSION, data={"tempo.yaml": base64.b64encode(text.encode()).decode()})


LOSSES = {"retention": secret(retention="264h"), "variable": secret(retention="${KEEP_FOR}"), "bucket": secret(bucket="vault-of-others"),
          "endpoint": secret(endpoint="other.example.org"), "multitenancy": secret(multitenancy_enabled=True),
          "two losses": secret(retention="264h", bucket="vault-of-others")}


@pytest.fixture(params=["administrators", "owners"])
def cluster(request, certs, tmp_path):
    with GuardedCluster(certs, tmp_path, f"extends: default\nownersConfirm: {json.dumps(request.param == 'owners')}\n") as guarded:
        assert guarded.write(secret()).is_allowed
        yield guarded


def go_ahead(cluster, refused):
    """Does what the refusal says."""
    if "ownersConfirm: true" in cluster.rules:
        entries = dict(re.findall(r"--from-literal=(\S+?)='(.*?)'", refused.refusal))
        cluster.store(config_map(entries, named("tempo-admission-confirmations"), with_metadata(labels={})))
    else:
        cluster.confirm(refused.confirmations)


@pytest.mark.parametrize("loss", LOSSES)
def test_a_loss_is_refused_without_a_value_until_it_is_confirmed(cluster, loss):
    refused = cluster.write(LOSSES[loss])
    assert LOSS in refused.refusal or NOT_KNOWN in refused.refusal
    go_ahead(cluster, refused)
    assert not cluster.write(secret(retention="24h")).is_allowed, "the confirmation covers no other write"
    confirmed = cluster.write(LOSSES[loss])
    assert confirmed.is_allowed and "confirmed" in confirmed.annotations
    assert not VALUES.findall(f"{refused} {confirmed} {cluster.server.lines()}")


def test_reverting_a_longer_retention_gets_a_confirmation_that_works(cluster):
    assert cluster.write(secret(retention="2328h")).is_allowed
    go_ahead(cluster, cluster.write(secret()))
    assert cluster.write(secret()).is_allowed


def test_a_loss_beside_a_typo_shows_no_value_either(cluster):
    refused = cluster.write(secret(retention="264h", bucket="vault-of-others", sever={}))
    assert LOSS in refused.refusal and "config/unknown-field" in refused.refusal and not VALUES.findall(str(refused))


def test_a_first_entry_may_cut_the_retention_in_the_secret(certs, tmp_path):
    def runtime(**entries):
        return tenants(entries, named("quarry-runtime"), VERSION)

    week = RATE | {"compaction": {"block_retention": "168h"}}
    with GuardedCluster(certs, tmp_path) as cluster:  # The webhook finds no ConfigMap called quarry-config.
        cluster.store(runtime(slate=RATE))
        refused = cluster.write(runtime(slate=RATE, marble=week))
        assert NOT_KNOWN in refused.refusal
        assert NOT_KNOWN in codes_in(cluster.write(runtime(slate=RATE, marble=week), dry_run=True))
        cluster.confirm(refused.confirmations)
        assert cluster.write(runtime(slate=RATE, marble=week)).is_allowed


QUEUE, LEVEL = "query_frontend.max_outstanding_per_tenant", "server.log_level"
LIMITS = {
    "max": ({"path": QUEUE, "max": 3000}, {"query_frontend": {"max_outstanding_per_tenant": 71_717}}, "at most 3000"),
    "min": ({"path": QUEUE, "min": 90_000}, {"query_frontend": {"max_outstanding_per_tenant": 71_717}}, "at least 90000"),
    "a default": ({"path": QUEUE, "max": 10}, {}, "at most 10"),
    "unlimited": ({"path": "query_frontend.search.max_duration", "max": "9h"}, {"query_frontend": {"search": {"max_duration": "0s"}}},
                  "at most 9h (tempo.yaml:6:19). Tempo reads the value as unlimited"),
    "a variable": ({"path": "storage.trace.s3.bucket", "allowed": ["traces"]}, {"bucket": "${KEEP_FOR}"}, "traces"),
    "allowed": ({"path": LEVEL, "allowed": ["info", "warn"]}, {"server": {"log_level": "debug"}}, "info or warn"),
    "forbidden values": ({"path": LEVEL, "forbidden": ["error", "debug"]}, {"server": {"log_level": "error"}}, "none of error, debug"),
    "forbidden": ({"path": "internal_server", "forbidden": True}, {"internal_server": {"http_listen_port": 7171}}, "left out"),
    "required": ({"path": "storage.trace.s3.region", "required": True}, {}, "set"),
    "pattern": ({"path": "storage.trace.s3.bucket", "pattern": "traces-.*"}, {}, "a match for 'traces-.*'"),
}


@pytest.mark.parametrize(("limit", "settings", "demand"), LIMITS.values(), ids=LIMITS)
def test_a_refusal_has_the_bound_and_the_reason_of_a_limit_and_no_value(certs, tmp_path, limit, settings, demand):
    rules = {"extends": "default", "configs": [{"name": "config", "limits": [limit | {"reason": "ask the tracing team"}]}]}
    with GuardedCluster(certs, tmp_path, yaml.safe_dump(rules)) as cluster:
        refusal = cluster.write(secret(**settings)).refusal
        assert f"{limit['path']} must be {demand}" in refusal and "ask the tracing team" in refusal
        assert ("A ${VARIABLE} cannot be checked" in refusal) == ("${" in str(settings)), refusal
        assert not VALUES.findall(refusal) and not re.search("7171|is (error|debug)", refusal)
