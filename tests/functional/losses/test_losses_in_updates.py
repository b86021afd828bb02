"""The webhook compares the stored and the new object. It warns of a loss, and refuses it where the policy says so."""

from dataclasses import replace

import pytest
from changed_installations import DEFAULT, LOSS, NOT_KNOWN, Tempo, codes_in, config_map_of, kept, report_of, s3, update
from reviews import review
from support.program import run

OWN = Tempo(tenants={"maps": kept("2400h"), "*": kept("120h")})


def config(**keys):
    return config_map_of(Tempo(**keys), "tempo.yaml")


def overrides(tenants):
    return config_map_of(Tempo(tenants=tenants), "overrides.yaml")


def from_chart(release, **keys):
    one = config(**keys)
    one["metadata"]["labels"]["helm.sh/chart"] = f"tempo-distributed-{release}"
    return one


def misspelt(one, key):
    return one | {"data": {name: content.replace(key, key[:-1]) for name, content in one["data"].items()}}


LOSSES = {
    "a tenant's retention": (overrides(OWN.tenants), overrides(OWN.tenants | {"maps": kept("96h")}), "'maps' would fall from 100d to 4d"),
    "a block goes": (overrides(OWN.tenants), overrides({"*": kept("120h")}), "tenant 'maps' would cut its retention from 100d to 5d"),
    "the process's retention": (config(), config(retention="120h"), "60d to 5d"),
    "an upgrade of the chart": (from_chart("2.26.2"), from_chart("3.3.0", version="3.0", retention="48h"), "60d to 2d"),
    "an upgrade to Tempo's default": (config(), config(version="3.0", retention=None), "60d to 14d"),
    "backend": (config(), config(storage={"backend": "gcs", "gcs": {"bucket_name": "spans"}}), "storage would move"),
    "bucket": (config(), config(storage=s3("spans-2")), "storage would move"),
    "prefix": (config(), config(storage=s3(prefix="west")), "storage would move"),
    "multitenancy": (config(), config(multitenancy=False), "would be switched off"),
}
BOTH_FILES = pytest.mark.parametrize("name", ["a tenant's retention", "the process's retention"])


@pytest.mark.parametrize(("before", "after", "words"), LOSSES.values(), ids=LOSSES)
def test_a_loss_is_refused_unless_the_policy_makes_it_a_warning(policy, before, after, words):
    warned = update(before, after, "--policy", policy(f"{DEFAULT}severity: {{{LOSS}: warning}}\n"))
    assert warned["allowed"] and codes_in(warned) == [LOSS]
    assert words in warned["warnings"][0] and words in warned["auditAnnotations"]["loses-traces"]
    refused = update(before, after)
    assert not refused["allowed"] and words in refused["status"]["message"]


def test_what_the_object_does_not_show_is_not_known_and_not_refused():
    response = update(overrides({"maps": kept("2400h"), "ads": {}}), overrides({"ads": {}}))
    assert response["allowed"] and codes_in(response) == [NOT_KNOWN]
    assert "'maps' would change from 100d" in response["warnings"][0]
    assert "tempo.yaml is in another object" in response["auditAnnotations"]["loses-traces"]


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (overrides(OWN.tenants), overrides(OWN.tenants | {"maps": kept("3000h")})),
        (overrides({"maps": {}}), config_map_of(Tempo(tenants={"maps": {}}, search_bytes=9000), "overrides.yaml")),
        (config(), config(storage=s3(hedge_requests_at="400ms"))),
        (from_chart("2.26.2"), from_chart("3.3.0", version="3.0")),
    ],
    ids=["longer", "another limit", "the same bucket", "an upgrade that keeps the retention"],
)
def test_an_update_that_loses_nothing_is_quiet(before, after):
    response = update(before, after)
    assert response["allowed"] and codes_in(response) == [] and "loses-traces" not in response["auditAnnotations"]


def test_a_config_map_that_is_created_is_not_compared():
    done = run("review", "--phase", "validate", stdin=review(config(retention="1h")))
    response = report_of(done)["response"]
    assert response["allowed"] and codes_in(response) == []


def test_the_hint_names_the_value_of_the_new_chart():
    before, after, _ = LOSSES["an upgrade of the chart"]
    message = update(before, after)["status"]["message"]
    assert "move its block_retention to 'backendScheduler.config.provider.compaction.compaction.block_retention'" in message


def test_refusing_losses_enforces_nothing_else_in_tempo_yaml(policy):
    rules = DEFAULT + "configs: [{name: config, mode: warn}]\n"
    assert not update(*LOSSES["the process's retention"][:2], "--policy", policy(rules))["allowed"]
    response = update(config(), misspelt(config(), "max_bytes_per_tag_values_query"), "--policy", policy(rules))
    assert response["allowed"] and "Unknown field" in response["warnings"][0]


@BOTH_FILES
@pytest.mark.parametrize(
    ("loss_mode", "ceiling", "expected"),
    [
        ("enforce", "enforce", "refused"),
        ("enforce", "warn", "warned"),
        ("enforce", "audit", "recorded"),
        ("enforce", "off", "silent"),
        ("warn", "enforce", "warned"),
        ("audit", "warn", "recorded"),
        ("off", "enforce", "silent"),
    ],
)
def test_losses_have_a_mode_of_their_own_below_the_ceiling(policy, name, loss_mode, ceiling, expected):
    response = update(*LOSSES[name][:2], "--policy", policy(f'{DEFAULT}lossMode: "{loss_mode}"\n'), "--mode", ceiling)
    is_warned = response["allowed"] and any("retention" in warning for warning in response.get("warnings", []))
    assert (not response["allowed"], is_warned, codes_in(response) == [LOSS]) == {
        "refused": (True, False, True),
        "warned": (False, True, True),
        "recorded": (False, False, True),
        "silent": (False, False, False),
    }[expected]


@BOTH_FILES
@pytest.mark.parametrize("rules", ["extends: recommended\n", DEFAULT + "strictUpdates: false\n", """\
mode: enforce
tenants: [{name: own, selector: {}, key: overrides.yaml, format: overrides}]
configs: [{name: mine, selector: {}, key: tempo.yaml}]
"""], ids=["the second name", "not strict", "no preset"])
def test_every_policy_refuses_a_loss(policy, name, rules):
    assert LOSS in update(*LOSSES[name][:2], "--policy", policy(rules))["status"]["message"]


def test_a_rule_that_only_audits_does_not_soften_a_loss(policy):
    softened = policy(DEFAULT + "tenants:\n- {name: overrides, mode: audit}\n")
    assert not update(*LOSSES["a tenant's retention"][:2], "--policy", softened)["allowed"]


def test_the_ratchet_does_not_apply(policy):
    """The stored object has an error, which the ratchet lets pass as long as nothing is lost."""
    flags = ["--policy", policy(DEFAULT + "tenants:\n- {name: overrides, ratchet: true, maxTenants: 1}\n")]
    stored = config_map_of(OWN, "overrides.yaml")
    assert not update(overrides({}), stored, *flags)["allowed"]
    assert update(stored, config_map_of(replace(OWN, search_bytes=9000), "overrides.yaml"), *flags)["allowed"]
    refused = update(stored, overrides(OWN.tenants | {"maps": kept("96h")}), *flags)
    assert not refused["allowed"] and LOSS in refused["status"]["message"]


def test_only_a_new_tenant_is_told_that_it_had_no_entry():
    after = overrides(OWN.tenants | {"maps": kept("96h"), "ferry": kept("96h")})
    lines = update(overrides(OWN.tenants), after)["status"]["message"].splitlines()
    told, = (line for line in lines if "If the tenant has never sent traces" in line)
    assert "ferry" in told and "maps" not in told
