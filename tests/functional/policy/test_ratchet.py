"""The ratchet leaves a stored object writable, and `ratchet: false` still lets a finalizer go."""

import pytest
from policy_cases import RATE
from support.objects import modified, service, with_annotations, with_labels, with_metadata
from support.writes import Policy, tenants


def test_a_raised_severity_leaves_a_stored_service_writable(tmp_path):
    policy, wrong = Policy(tmp_path, "severity: {service/different-value: error}"), service(with_annotations({"prometheus.io/path": "/x"}))
    assert policy.refusals(wrong) == {"service/different-value"}
    assert not policy.refusals(modified(wrong, with_labels({"a": "b"})), wrong)


@pytest.mark.parametrize("more", [with_labels({"a": "b"}), with_metadata(ownerReferences=[{"uid": "2"}]),
                                  lambda one: one["data"].update(note=""), lambda one: one.update(immutable=True)])
def test_a_finalizer_excuses_no_other_change(tmp_path, more):
    policy = Policy(tmp_path, {"tenants": [{"name": "overrides", "ratchet": False, "limits": [{"path": RATE, "max": 5}]}]})
    stored = tenants({"maps": 1}, with_metadata(finalizers=["foregroundDeletion"]))
    assert not policy.refusals(tenants({"maps": 1}), stored)
    assert policy.refusals(tenants({"maps": 1}, more), stored)
