"""Beside an old violation, less passes and more does not, whatever the tenants are called."""

import random

import pytest
import yaml
from guarded_cluster import GuardedCluster
from support.draws import draws
from support.objects import config_map, named, with_labels
from support.writes import Policy, tenants

RATE, BURST = "ingestion.rate_limit_bytes", "ingestion.burst_size_bytes"
SERIES, RETENTION = "metrics_generator.max_active_series", "compaction.block_retention"
PROCESSORS = "metrics_generator.processors"
CAPS = ["ingestion.max_traces_per_user", "global.max_bytes_per_trace", SERIES]
RELEASE = with_labels({"app.kubernetes.io/version": "2.10.8", "app.kubernetes.io/instance": "quay"})


def entry(values):
    """A number counts in millions, and None omits the field."""
    tree = {}
    for path, value in values.items():
        section, name = path.split(".")
        if value is not None:
            tree.setdefault(section, {})[name] = value * 10**6 if isinstance(value, int) else value
    return tree


def capped(maximums):
    return {"tenants": [{"name": "overrides", "limits": [{"path": path, "max": most * 10**6} for path, most in maximums.items()]}]}


def guarded(certs, folder, policy):
    return GuardedCluster(certs, folder, yaml.safe_dump({"extends": "recommended"} | policy))


def passes(cluster, stored, written):
    cluster.store(tenants(stored))
    return cluster.write(tenants(written)).is_allowed


def tempo_yaml(**overrides):
    return yaml.safe_dump({"multitenancy_enabled": True, "storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}},
                           "overrides": {"per_tenant_override_config": "/runtime-config/overrides.yaml", **overrides}})


@pytest.mark.parametrize("seed", range(draws(4, 40)))
def test_a_lower_quota_passes_and_a_tenant_that_is_too_fast_gains_none(certs, tmp_path, seed):
    draw = random.Random(seed)
    maximums = {path: draw.randint(20, 60) for path in [RATE, *draw.sample([BURST, *CAPS], 2)]}
    with guarded(certs, tmp_path, capped(maximums)) as cluster:
        for _ in range(40):
            high = {RATE: draw.randint(2, 120), BURST: draw.randint(2, 120)}
            high |= {path: draw.choice([None, 0, draw.randint(2, 120), draw.randint(2, 120)]) for path in CAPS}
            low = high | {path: draw.randrange(1, high[path] or 200) for path in draw.sample(sorted(high), draw.randint(1, 3))}
            if high[SERIES] is None:  # Without processors that is no violation, so a number above the cap would be a new one.
                high[PROCESSORS] = low[PROCESSORS] = ["span-metrics"]
            assert passes(cluster, {"mail": entry(high)}, {"mail": entry(low)}), (high, low)
            if high[RATE] > maximums[RATE]:
                assert not passes(cluster, {"mail": entry(low)}, {"mail": entry(high)}), (low, high)


@pytest.mark.parametrize("seed", range(draws(4, 40)))
def test_permuting_the_names_changes_no_verdict(certs, tmp_path, seed):
    draw = random.Random(seed)
    names = ["alpha", "kilo", "mike", "zulu"]
    raised = dict.fromkeys(["overrides/legacy-deprecated", "overrides/no-rate-limit", "configmap/cap-lifted"][:1 + seed % 3], "error")

    def drawn_entry(is_flat):
        rate = draw.choice([0, 5, 5, 20, 70])
        flat = {"ingestion_rate_limit_bytes": rate * 10**6, "ingestion_burst_size_bytes": 10**7}
        return flat if is_flat else entry({RATE: rate, BURST: 10})

    with guarded(certs, tmp_path, capped({RATE: 30}) | {"severity": raised}) as cluster:
        for _ in range(20):
            is_flat = draw.random() < 0.6
            stored = {index: drawn_entry(is_flat) for index in range(3)}
            written = {index: stored[index] for index in draw.sample(range(3), draw.randint(2, 3))}
            written[draw.randrange(4)] = drawn_entry(is_flat)
            verdicts = set()
            for _ in range(4):
                draw.shuffle(names)
                verdicts.add(passes(cluster, *({names[index]: one for index, one in file.items()} for file in (stored, written))))
            assert len(verdicts) == 1, (stored, written)


@pytest.mark.parametrize(("rate", "is_allowed"), [(45, True), (95, False)])
def test_a_default_may_approach_its_cap(tmp_path, rate, is_allowed):
    def with_default(megabytes):
        return config_map({"tempo.yaml": tempo_yaml(defaults=entry({RATE: megabytes}))}, RELEASE)

    policy = Policy(tmp_path, capped({RATE: 30}) | {"severity": {"configmap/defaults-above-limit": "error"}})
    assert policy.result(with_default(rate), with_default(90))["allowed"] == is_allowed
    assert policy.passes_as_pull_request([with_default(rate)], [with_default(90)]) == is_allowed


RETENTION_CAPS = {"retention": {"retention": [{"max": "20d"}]},
                  "limits": {"tenants": [{"name": "overrides", "limits": [{"path": RETENTION, "max": "20d"}]}]}}


@pytest.mark.parametrize("cap", RETENTION_CAPS.values(), ids=RETENTION_CAPS)
@pytest.mark.parametrize(("rate", "retention", "is_allowed"), [
    (1, "1200h", True), (0, "1200h", True), (8, "1200h", False), (1, "1300h", False), (1, "1100h", False)])
def test_a_first_entry_may_throttle_with_the_inherited_retention(certs, tmp_path, cap, rate, retention, is_allowed):
    config = config_map({"tempo.yaml": tempo_yaml(defaults=entry({RATE: 8, RETENTION: "1200h"}))}, RELEASE, named("quay-config"))
    with guarded(certs, tmp_path, cap) as cluster:
        cluster.store(config, tenants({}, RELEASE, named("quay-runtime")))
        answer = cluster.write(tenants({"mail": entry({RATE: rate, BURST: 2, RETENTION: retention})}, RELEASE, named("quay-runtime")))
    assert answer.is_allowed == is_allowed
    assert answer.annotations.get("excused", "").startswith("improvement") == is_allowed


@pytest.mark.parametrize("cap", RETENTION_CAPS)
@pytest.mark.parametrize("shares_config_map", [False, True])
@pytest.mark.parametrize("rate", [0, 7, 8])
def test_a_first_wildcard_entry_is_no_throttle(certs, tmp_path, cap, shares_config_map, rate):
    config = config_map({"tempo.yaml": tempo_yaml(defaults=entry({RATE: 8, RETENTION: "1200h"}))}, RELEASE, named("quay-config"))

    def holding(entries):
        overrides = tenants(entries, RELEASE, named("quay-runtime"))
        return config | {"data": config["data"] | overrides["data"]} if shares_config_map else overrides

    with guarded(certs, tmp_path, RETENTION_CAPS[cap]) as cluster:
        cluster.store(config, holding({}))
        answer = cluster.write(holding({"*": entry({RATE: rate, BURST: 2, RETENTION: "1200h"})}))
    is_old_violation = cap == "retention" and shares_config_map
    if is_old_violation and rate == 0:
        assert "tenants/above-maximum" not in answer.refusal
    else:
        assert answer.is_allowed == is_old_violation
    assert ("lower the default rate" in answer.refusal) == (rate < 8 and not is_old_violation)


@pytest.mark.parametrize("cap", RETENTION_CAPS)
def test_a_refused_wildcard_can_be_replaced_by_a_lower_default_or_restored_by_a_rollback(certs, tmp_path, cap):
    def config(rate, retention="1200h"):
        return config_map({"tempo.yaml": tempo_yaml(defaults=entry({RATE: rate, RETENTION: retention}))}, RELEASE, named("quay-config"))

    without_entry = tenants({}, RELEASE, named("quay-runtime"))
    with_wildcard = tenants({"*": entry({RATE: 7, BURST: 2, RETENTION: "1200h"})}, RELEASE, named("quay-runtime"))
    with guarded(certs, tmp_path, RETENTION_CAPS[cap]) as cluster:
        cluster.store(config(8), without_entry)
        assert not cluster.write(with_wildcard).is_allowed
        assert cluster.write(config(7)).is_allowed, "the advice of the refusal works"
        cluster.store(config(8, "240h"), with_wildcard)
        cluster.confirm(cluster.write(without_entry).confirmations)
        assert cluster.write(without_entry).is_allowed
        assert cluster.write(with_wildcard).is_allowed, "the rollback passes"


def release_without_series(has_api, default_series=1, mistake=""):
    api = {"enabled": has_api, "client": {"backend": "gcs", "gcs": {"bucket_name": "limits"}}}
    return config_map({"tempo.yaml": tempo_yaml(user_configurable_overrides=api, defaults=entry({SERIES: default_series})) + mistake,
                       "overrides.yaml": yaml.safe_dump({"overrides": {"mail": entry({RATE: 1, BURST: 1})}})}, RELEASE)


@pytest.mark.parametrize(("was_on", "mistake"), [(False, ""), (True, ""), (True, "servr: {}"), (True, "server: [")])
def test_a_missing_cap_on_series_is_old_only_if_the_api_for_overrides_was_on(tmp_path, was_on, mistake):
    stored = release_without_series(was_on, default_series=2, mistake=mistake)
    refusals = Policy(tmp_path, capped({SERIES: 2})).refusals(release_without_series(has_api=True), stored)
    assert refusals == (set() if was_on else {"tenants/unlimited"})


def test_a_rollback_may_turn_the_api_for_overrides_on_again(certs, tmp_path):
    with guarded(certs, tmp_path, capped({SERIES: 2})) as cluster:
        cluster.store(release_without_series(has_api=True))
        assert cluster.write(release_without_series(has_api=False)).is_allowed
        assert cluster.write(release_without_series(has_api=True)).refusal == ""
