"""No confirmation lifts a limit under `retention`, whichever of Tempo's two files takes the retention away."""

from dataclasses import replace

import pytest
from guarded_cluster import RECOMMENDED, GuardedCluster, edited, preflight_copy_of
from support.sequences.releases import Values, config_maps_of, config_of, runtime_of

LIMITS = """retention:
- {max: 100d, except: [audit, "vault-*"]}
- {min: 200d, tenants: [audit, "vault-*"]}
- {min: 20d, tenants: [mail]}
"""
STORED = Values(retention=37, tenants={"audit": 200, "vault-7": 300, "mail": None, "maps": 50})
EVERY_LOSS = [{"code": code, "reason": "intended"} for code in ("change/loses-traces", "change/not-known")]


def without(tenant, values=STORED):
    return replace(values, tenants={name: days for name, days in values.tenants.items() if name != tenant})


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, RECOMMENDED + LIMITS) as guarded:
        guarded.store(*config_maps_of(STORED))
        yield guarded


@pytest.mark.parametrize("chart", ["", "tempo"], ids=["two ConfigMaps", "one"])
@pytest.mark.parametrize(("values", "tenant"), [
    (without("audit"), "audit"), (without("vault-7"), "vault-7"), (replace(STORED, retention=9), "mail"),
    (replace(STORED, tenants=STORED.tenants | {"audit": None}), "audit")])
def test_no_confirmation_is_offered_or_helps(cluster, chart, values, tenant):
    stored = config_maps_of(replace(STORED, chart=chart))
    cluster.store(*stored)
    (changed,) = (one for one in config_maps_of(replace(values, chart=chart)) if one not in stored)
    written = cluster.write(changed)
    assert written.refusal.count("[tenants/below-minimum]") == 1 and f"'{tenant}'" in written.refusal
    assert not written.confirmations and "confirm" not in written.refusal + str(written.warnings)
    cluster.confirm(EVERY_LOSS)
    assert not cluster.write(changed).is_allowed


def test_a_loss_above_the_minimum_can_be_confirmed(cluster):
    for written in (runtime_of(without("maps")), config_of(replace(STORED, retention=21))):
        refused = cluster.write(written)
        assert "at least" not in refused.refusal
        cluster.confirm(refused.confirmations)
        assert cluster.write(written).is_allowed


def test_the_other_config_map_is_not_quoted(cluster):
    assert not any(word in str(cluster.write(runtime_of(without("audit")))) for word in ("37d", "888h", "compactor"))
    cluster.store(runtime_of(replace(STORED, tenants=STORED.tenants | {"vault-7": None})))
    written = cluster.write(config_of(replace(STORED, retention=30)))
    assert "below-minimum" in written.refusal and "vault-7" not in str(written)


def test_a_variable_elsewhere_in_the_file_hides_nothing(cluster):
    cluster.confirm(EVERY_LOSS)
    assert not cluster.write(edited(config_of(replace(STORED, retention=9)), "spans", "${BUCKET}")).is_allowed


def test_an_old_breach_blocks_no_other_edit_but_a_restore_names_the_tenant(cluster):
    cluster.store(runtime_of(without("audit")))
    longer = runtime_of(without("audit", replace(STORED, tenants=STORED.tenants | {"maps": 60})))
    assert cluster.write(longer).is_allowed
    del cluster.stored["pier-runtime"]
    refusal = cluster.write(longer).refusal
    assert "Tenant 'audit' has no entry" in refusal and "'namespaces'" in refusal


@pytest.mark.parametrize(("unread", "written"), [("pier-config", runtime_of(without("audit"))),
                                                 ("pier-runtime", config_of(replace(STORED, retention=30)))])
def test_without_the_other_file_the_loss_names_the_minimum(cluster, unread, written):
    del cluster.stored[unread]
    assert "at least 200d for audit" in cluster.write(written).refusal


def test_the_reason_of_a_limit_does_not_tell_what_the_original_of_a_copy_has(certs, tmp_path):
    rules = RECOMMENDED + "retention: [{min: 200d, tenants: ['vault-*'], reason: for vaults}, {max: 100d, except: [audit, 'vault-*']}]\n"
    with GuardedCluster(certs, tmp_path, rules) as cluster:
        cluster.store(*config_maps_of(STORED))
        written = runtime_of(without("vault-7"))
        assert "for vaults" in cluster.write(written).refusal
        refusal = cluster.write(preflight_copy_of(written)).refusal
        assert "[tenants/below-minimum]" in refusal and "vault" not in refusal
