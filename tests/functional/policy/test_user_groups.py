"""`group` in `allowedChangers` and `exempt.users` matches the members of a group, and no user of that name."""

import pytest
from policy_cases import TENANTS, validated, verdict


@pytest.mark.parametrize(
    "rule",
    ["tenants: [{name: overrides, allowedChangers: [%s]}]", "tenants: [{name: overrides, maxTenants: 0}]\nexempt: {users: [%s]}"],
)
def test_only_a_group_that_is_written_as_one_has_members(policy, rule):
    def allows(entry, name, *groups):
        return verdict(policy(f"extends: default\n{rule % entry}\n"), TENANTS, userInfo={"username": name, "groups": groups})["allowed"]

    assert allows("{group: 'ops-*'}", "kim", "staff", "ops-west")
    assert not allows("{group: 'ops-*'}", "ops-west", "staff")
    assert not allows("ops-west", "kim", "ops-west")
    assert 'write {group: "system:masters"}' in validated(policy(f"extends: default\n{rule % repr('system:masters')}\n"))
