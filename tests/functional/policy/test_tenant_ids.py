"""`tenantIds` with `{{ namespace }}` keeps each team to its own tenants."""

import json

import pytest
import yaml
from guarded_cluster import GuardedCluster
from policy_cases import IN_MAPS, KEPT, with_rule
from support.objects import in_namespace
from support.program import run
from support.writes import tenants

OWN = {"allow": ["{{ namespace }}"]}
FOREIGN = {"tenants/name-not-allowed"}


@pytest.mark.parametrize(("names", "tenant", "refusals"), [
    (OWN, "maps", set()), (OWN, "mail", FOREIGN), (OWN, "maps-eu", FOREIGN), (OWN, "*", {"tenants/wildcard-forbidden"}),
    (OWN | {"wildcard": "allowed"}, "*", set()),
    ({"allow": ["{{ namespace }}_*"]}, "maps_eu", set()), ({"allow": ["{{ namespace }}_*"]}, "mail_eu", FOREIGN),
])
def test_a_namespace_keeps_to_its_tenants(tmp_path, names, tenant, refusals):
    assert with_rule(tmp_path, tenantIds=names).refusals(tenants({tenant: 1}, IN_MAPS)) == refusals


@pytest.mark.parametrize(("names", "warns"), [
    (OWN, False), ({"allow": ["{{ namespace }}", "{{ namespace }}_*"]}, False), ({"allow": ["team-{{ namespace }}"]}, False),
    ({"allow": ["{{ namespace }}-*"]}, True), ({"allow": ["*{{ namespace }}"]}, True),
    ({"allow": ["{{ namespace }}", "{{ namespace }}-dev"]}, True), ({"pattern": "{{ namespace }}"}, True),
])
def test_a_form_that_does_not_keep_teams_apart_gets_a_warning(tmp_path, names, warns):
    assert len(with_rule(tmp_path, tenantIds=names).warnings()) == warns


@pytest.mark.parametrize(("names", "kept", "passes"), [(OWN, KEPT, True), (OWN, 1, False), ({"allow": ["maps"]}, KEPT, False)])
def test_only_under_such_a_rule_a_foreign_entry_goes_without_a_confirmation(certs, tmp_path, names, kept, passes):
    rules = yaml.safe_dump({"extends": "recommended", "tenants": [{"name": "overrides", "tenantIds": names}]})
    with GuardedCluster(certs, tmp_path, rules) as cluster:
        cluster.store(tenants({"maps": KEPT, "mail": KEPT}, IN_MAPS))
        written = cluster.write(tenants({"maps": kept}, IN_MAPS))
    assert written.is_allowed if passes else "change/not-known" in written.refusal


def test_a_file_without_a_namespace_is_not_refused_for_a_guess(tmp_path):
    arguments = ["check", "-", "--policy", with_rule(tmp_path, tenantIds=OWN).file]
    text = json.dumps(tenants({"maps": 1}, in_namespace(None)))
    done = run(*arguments, stdin=text)
    assert done.returncode == 0 and b"--namespace" in done.stdout
    assert [run(*arguments, "-n", name, stdin=text).returncode for name in ("maps", "mail")] == [0, 1]
