"""The bounds under `limits`: their units, which of several is reported, and how they meet the defaults."""

import itertools

import pytest
import yaml
from policy_cases import PATH, RATE, both_files, limited, messages, sending, with_config, with_rule
from policy_cases import answer as answer
from support.program import check_json, run
from support.writes import Policy, rate, tenants


@pytest.mark.parametrize(("size", "number"), [("50MB", 50 * 10**6), ("5MiB", 5 * 2**20), ("4.1 MB/s", 4_100_000), ("1Gi", 2**30)])
def test_a_size_is_exact(answer, size, number):
    assert [answer(limited({"path": RATE, "max": size}), sending("shop", number + more))["allowed"] for more in (0, 1)] == [True, False]


@pytest.mark.parametrize("limit", [{"path": RATE, "max": "50Mb"}, {"path": "ingestion.max_traces_per_user", "max": "5MB"},
                                   {"path": RATE, "max": 5, "until": "2030-01-01"}])
def test_an_ambiguous_limit_does_not_load(policy, limit):
    assert run("policy", "validate", policy(yaml.safe_dump(limited(limit)))).returncode == 1


@pytest.mark.parametrize("bounds", list(itertools.permutations(["max: 50MB", "max: 5MB, tenants: [dev]", "max: 20MB"])))
def test_a_value_beyond_several_bounds_is_told_the_one_that_it_must_meet(bounds, tmp_path):
    limits = ", ".join(f"{{{PATH}, {one}}}" for one in (*bounds, "min: 1MB", "min: 3MB, tenants: [low]"))
    policy = Policy(tmp_path, f"tenants: [{{name: overrides, limits: [{limits}]}}]")
    found = messages(policy.result(tenants({"dev": 60, "shop": 60, "low": rate(0)})))
    assert [one.split(", but the policy ")[1] for one in found if ", but the policy " in one] == [
        "allows at most 5MB", "requires at least 3MB", "allows at most 20MB"]


def test_a_stricter_bound_with_another_finding_does_not_hide_the_wider_one(tmp_path):
    path = "path: ingestion.max_traces_per_user"
    policy = Policy(tmp_path, f"tenants: [{{name: overrides, limits: [{{{path}, max: 50}}, {{{path}, max: 5, required: true}}]}}]")
    assert policy.refusals(tenants({"shop": 5})) == {"tenants/unlimited", "tenants/required-field"}


def test_a_removed_tenant_is_held_against_the_defaults_beside_it(tmp_path):
    policy = Policy(tmp_path, f"tenants: [{{name: overrides, limits: [{{{PATH}, max: 5MB, tenants: [dev]}}]}}]")

    def warnings_with(config):
        stored, written = (tenants(entries, with_config(config)) for entries in ({"dev": 5, "shop": 9}, {"shop": 9}))
        assert policy.refusals(written, stored) == set()
        return [message for message in messages(policy.result(written, stored)) if "without its entry" in message]

    assert "tenant 'dev' would get the defaults of tempo.yaml" in warnings_with("")[0]
    assert warnings_with("overrides: {defaults: {ingestion: {rate_limit_bytes: 4000000}}}") == []


@pytest.mark.parametrize(("limit", "entries", "defaults", "breaks"), [
    ({}, ["maps", "mail"], None, True), ({}, ["maps"], rate(9), True),
    ({}, ["maps"], rate(8), False), ({}, ["*"], None, False), ({"tenants": ["maps"]}, ["maps"], None, False),
])
def test_tenants_without_an_entry_are_compared_with_a_general_limit(tmp_path, limit, entries, defaults, breaks):
    policy = with_rule(tmp_path, limits=[{"path": RATE, "max": "8MB", **limit}])
    code, report = check_json("-", "--policy", policy.file, stdin=both_files({name: rate(1) for name in entries}, defaults))
    hints = [one["hint"] for one in report["results"][0]["findings"] if one["code"] == "configmap/defaults-above-limit"]
    assert code == breaks and hints == [f"set 'overrides.defaults.{RATE}' to 8000000"] * breaks
