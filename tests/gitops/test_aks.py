"""Helm 4 next to a stand-in for AKS's admissions enforcer, which takes over every namespaceSelector that has not opted out."""

import json
import re

import pytest
from harness.documented import sections
from harness.installation import CONFIGURATIONS, NAME

pytestmark = pytest.mark.parametrize("cluster", ["helm4"], indirect=True)

ENFORCE = ("--set", "mode=enforce")
TO_AUDIT = ("--reuse-values", "--set", "mode=audit")
ADDED = [{"key": "control-plane", "operator": "NotIn", "values": ["true"]},
         {"key": "kubernetes.azure.com/managedby", "operator": "NotIn", "values": ["aks"]}]


def act_as_enforcer(cluster):
    for kind in CONFIGURATIONS:
        answer = cluster.api.get(kind, None, NAME)
        if answer.annotations.get("admissions.enforcer/disabled") == "true":
            continue
        for webhook in answer.body["webhooks"]:
            webhook["namespaceSelector"]["matchExpressions"] += ADDED
        cluster.kubectl("replace", "--field-manager=admissionsenforcer", "-f", "-", stdin=json.dumps(answer.body))


def failure_policies(cluster):
    return {webhook["failurePolicy"] for kind in CONFIGURATIONS for webhook in cluster.api.get(kind, None, NAME).body["webhooks"]}


def test_the_way_back_to_audit_is_open(cluster, release):
    release.upgrade("--install", *ENFORCE)
    assert "Fail" in failure_policies(cluster)
    act_as_enforcer(cluster)
    release.upgrade(*TO_AUDIT)
    assert failure_policies(cluster) == {"Ignore"}


def test_a_release_that_the_enforcer_has_changed_needs_the_documented_flag_once(cluster, release):
    flag, = set(re.findall(r"`(--force[a-z-]*)`", sections("production.md")["AKS"]))
    release.upgrade("--install", *ENFORCE, "--set-json", 'webhookAnnotations={"admissions.enforcer/disabled": ""}')
    act_as_enforcer(cluster)
    with pytest.raises(AssertionError, match='conflicts with "admissionsenforcer"'):
        release.upgrade()
    release.upgrade(*ENFORCE, flag)
    act_as_enforcer(cluster)
    release.upgrade(*TO_AUDIT)
    assert failure_policies(cluster) == {"Ignore"}
