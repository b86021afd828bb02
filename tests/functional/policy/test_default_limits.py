"""A limit on tenants also holds for the defaults, whether they are written, built into Tempo, or set by a flag."""

import json
import os
import random
import re
from collections import Counter

import pytest
import yaml
from guarded_cluster import GuardedCluster
from support.objects import config_map, mounting, named, tempo_stack, tempo_version, with_args, with_labels, with_spec, workload
from support.program import check_json, run
from support.writes import Policy, rate

CODE = "configmap/defaults-above-limit"
RATE, SIZE, SERIES = "ingestion.rate_limit_bytes", "global.max_bytes_per_trace", "metrics_generator.max_active_series"
RATE_FLAG = "-distributor.ingestion-rate-limit-bytes"
CAP = {"path": RATE, "max": "18MB"}
WARNING = {"severity": {CODE: "warning"}}
STORAGE = {"storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}}}
VALUES = STORAGE | {"traces": {"otlp": {"grpc": {"enabled": True}}}, "ingest": {"kafka": {"address": "broker:9092"}}}


def limited(*limits, **rule):
    return {"extends": "default", "tenants": [{"name": "overrides", "limits": list(limits), **rule}]}


def config(defaults=None, version="3.0.3", **settings):
    overrides = {"per_tenant_override_config": "/runtime-config/overrides.yaml", "defaults": defaults or {}}
    kafka = {"ingest": {"kafka": {"address": "broker:9092", "topic": "spans"}}} if version.startswith("3") else {}
    text = yaml.safe_dump(STORAGE | kafka | {"multitenancy_enabled": True, "overrides": overrides} | settings)
    return config_map({"tempo.yaml": text}, named("lake-config"), with_labels({"app.kubernetes.io/version": version}))


def runtime(entries, *modifiers):
    return config_map({"overrides.yaml": yaml.safe_dump({"overrides": entries})}, named("lake-runtime"), *modifiers)


def component(target, version="3.0.3", *flags):
    return workload(named(target), tempo_version(version), with_labels({"app.kubernetes.io/instance": "lake"}),
                    with_args(f"-target={target}", *flags), mounting({"conf": "lake-config", "runtime-config": "lake-runtime"}))


def breaches(folder, rules, *objects, flags=(), code=CODE):
    _, report = check_json("--policy", Policy(folder, rules).file, *flags, "-", stdin=yaml.safe_dump_all(objects))
    return [finding for result in report["results"] for finding in result["findings"] if finding["code"] == code]


def breaches_in_values(folder, rules, values, code=CODE):
    return breaches(folder, rules, VALUES | values, flags=("--chart", "tempo-distributed@3.3.0", "--values"), code=code)


def heard(cluster, *objects):
    return [warning for written in objects for warning in cluster.write(written).warnings if CODE in warning]


@pytest.fixture
def cluster_with(certs, tmp_path_factory):
    return lambda rules: GuardedCluster(certs, tmp_path_factory.mktemp("cluster"), yaml.safe_dump(rules))


@pytest.mark.parametrize(("operation", "refusals"), [("CREATE", {CODE}), ("UPDATE", set())])
def test_the_operations_of_a_rule_hold_for_the_defaults_too(tmp_path, operation, refusals):
    assert Policy(tmp_path, limited(CAP, operations=[operation])).refusals(config(rate(19))) == refusals


def generator(**fields):
    return {"metrics_generator": fields}


@pytest.mark.parametrize(("limit", "defaults", "count"), [
    (CAP, {}, 1), (CAP, rate(19), 1), (CAP, rate(18), 0), (CAP | {"tenants": ["mill"]}, {}, 0), (CAP | {"except": ["mill"]}, {}, 1),
    (CAP | {"namespaces": ["other"]}, {}, 0), ({"path": RATE, "min": "90MB"}, {}, 0), ({"path": RATE, "forbidden": True}, rate(1), 0),
    ({"path": SIZE, "max": 100}, rate(0), 1), ({"path": SIZE, "max": 100}, {"ingestion": {"burst_size_bytes": 0}}, 0),
    ({"path": "ingestion.burst_size_bytes", "max": "3MB"}, rate(0), 1), ({"path": "ingestion.max_global_traces_per_user", "max": 9}, {}, 0),
    ({"path": SIZE, "max": "9MB"}, {"global": {"max_bytes_per_trace": 0}}, 1),
    ({"path": SERIES, "max": 70}, {}, 0), ({"path": SERIES, "max": 70}, generator(processors=["span-metrics"]), 1),
    ({"path": SERIES, "max": 70}, generator(processors=["span-metrics"], max_active_series=70), 0),
    ({"path": "metrics_generator.processors", "allowed": ["service-graphs"]}, generator(processors=["span-metrics"]), 1)])
def test_manifests_and_values_get_the_same_answer(tmp_path, limit, defaults, count):
    assert len(breaches(tmp_path, limited(limit), config(defaults))) == count
    if "namespaces" not in limit:
        assert len(breaches_in_values(tmp_path, limited(limit), {"overrides": {"defaults": defaults}})) == count


def test_an_exception_for_the_namespace_holds(tmp_path):
    assert not breaches(tmp_path, limited(CAP, CAP | {"max": "40MB", "namespaces": ["tempo"], "exception": True}), config())


@pytest.mark.parametrize(("selection", "count"), [
    ({"names": ["lake-runtime"]}, 1), ({"selector": {"matchLabels": {"tier": "a"}}}, 1), ({"selector": {"matchLabels": {"tier": "b"}}}, 0)])
def test_a_rule_must_select_one_of_the_files(tmp_path, cluster_with, selection, count):
    rules = limited(CAP, name="own", key="overrides.yaml", format="overrides", **selection)
    tenants = runtime({"mill": rate(1)}, with_labels({"tier": "a"}))
    assert len(breaches(tmp_path, rules, config(), tenants, component("distributor"))) == count
    with cluster_with(rules) as cluster:
        assert len(heard(cluster, config(), tenants, component("distributor"))) == count
    with cluster_with(rules) as cluster:
        assert heard(cluster, config(version="2.10.8"), tenants, component("distributor", "2.10.8")) == []
        assert len(heard(cluster, config(), component("distributor"))) == count


def test_a_policy_without_a_rule_for_the_config_still_warns(tmp_path):
    rules = limited(CAP) | {"configs": [{"name": "config", "mode": "off"}]}
    assert len(breaches(tmp_path, rules, config(), runtime({"mill": rate(1)}), component("distributor"))) == 1


@pytest.mark.parametrize(("entry", "multitenancy"), [("*", True), ("single-tenant", False)])
def test_an_entry_for_everybody_excuses_only_a_built_in_default(tmp_path, entry, multitenancy):
    def severities(defaults):
        objects = config(defaults, multitenancy_enabled=multitenancy), runtime({entry: rate(1)}), component("distributor")
        return [finding["severity"] for finding in breaches(tmp_path, limited(CAP), *objects)]

    assert (severities({}), severities(rate(19))) == ([], ["error"])


def in_one_config_map(defaults, entries):
    merged = config(defaults)
    merged["data"] |= runtime(entries)["data"]
    return merged


def without_version(one):
    del one["metadata"]["labels"]["app.kubernetes.io/version"]
    return one


@pytest.mark.parametrize(("stored", "written", "verdict"), [
    ([runtime({})], config(), "refused"),
    ([], in_one_config_map({}, {}), "refused"),
    ([], config(overrides={}), "refused"),
    ([runtime({"*": rate(1)})], config(), "silent"),
    ([], in_one_config_map({}, {"*": rate(1)}), "silent"),
    ([], config(), "warned"),
    ([runtime({})], config(overrides={"per_tenant_override_config": "/elsewhere/limits.yaml"}), "warned"),
    ([runtime({})], without_version(config()), "warned"),
    ([runtime({})], config(version="3.9.0"), "refused"),
    ([runtime({})], config(version="9.0.0"), "warned"),
    ([], without_version(config(rate(19))), "refused"),
], ids=["read tenants", "one ConfigMap", "no overrides file", "wildcard", "wildcard in one ConfigMap", "unread tenants", "other tenants",
        "no version", "newer minor version", "newer major version", "written default"])
def test_a_built_in_default_is_refused_only_if_tenants_certainly_get_it(cluster_with, stored, written, verdict):
    with cluster_with(limited(CAP)) as cluster:
        cluster.store(*stored)
        answer = cluster.write(written)
    assert ("refused" if CODE in answer.refusal else "warned" if CODE in str(answer.warnings) else "silent") == verdict, answer
    assert answer.is_allowed == (verdict != "refused")


@pytest.mark.parametrize("defaults", [{}, rate(19)], ids=["built in", "written"])
@pytest.mark.parametrize("is_separate", [True, False], ids=["two ConfigMaps", "one ConfigMap"])
def test_the_entry_that_replaces_a_default_above_the_cap_must_stay(cluster_with, defaults, is_separate):
    def with_entries(entries):
        return runtime(entries) if is_separate else in_one_config_map(defaults, entries)

    with cluster_with(limited(CAP) | {"lossMode": "off"}) as cluster:
        cluster.store(config(defaults), with_entries({"*": rate(1), "mill": rate(2)}))
        assert cluster.write(with_entries({"*": rate(3)})).is_allowed
        refusal = cluster.write(with_entries({})).refusal
        assert CODE in refusal and "Keep the entry that replaces this default, or first set" in refusal
        cluster.store(with_entries({"mill": rate(2), "barn": rate(2)}))
        assert cluster.write(with_entries({"mill": rate(3)})).is_allowed, "a stored violation blocks no other edit"


def test_a_suspicion_is_heard_once(cluster_with):
    with cluster_with(limited(CAP)) as cluster:
        assert not heard(cluster, config(version="2.10.8"))
        (warning,) = heard(cluster, config())
        assert f"Set 'overrides.defaults.{RATE}' to 18000000" in warning
        assert not heard(cluster, config(server={"log_level": "warn"}))


def test_an_image_that_raises_a_default_is_refused_with_the_reason(cluster_with):
    with cluster_with(limited(CAP | {"reason": "ask the tracing team"})) as cluster:
        cluster.store(config(), runtime({}), component("distributor", "2.10.8"))
        refusal = cluster.write(component("distributor", "3.0.3")).refusal
        assert CODE in refusal and refusal.endswith("The policy says: ask the tracing team")


@pytest.mark.parametrize("ratchet", [True, False])
def test_an_old_default_is_under_the_ratchet(tmp_path, ratchet):
    policy = Policy(tmp_path, limited(CAP, ratchet=ratchet))
    assert policy.refusals(config(rate(30), server={"log_level": "warn"}), config(rate(30))) == (set() if ratchet else {CODE})
    assert policy.refusals(config(rate(31)), config(rate(30))) == {CODE}


@pytest.mark.parametrize("severity", [{}, WARNING])
def test_no_answer_quotes_a_stored_default(cluster_with, severity):
    with cluster_with(limited({"path": RATE, "max": 18}) | severity) as cluster:
        cluster.store(config({"ingestion": {"rate_limit_bytes": 4711}}), runtime({"*": rate(0)}),
                      component("distributor", "3.0.3", f"{RATE_FLAG}=1"))
        for answer in (cluster.write(runtime({})), cluster.write(component("distributor"))):
            assert CODE in str(answer) and "4711" not in str(answer)


@pytest.mark.parametrize("overrides", [{}, {"max_bytes_per_trace": 100}])
def test_the_hint_works_in_both_formats(tmp_path, overrides):
    rules = limited({"path": RATE, "max": "9MB"}, {"path": RATE, "max": "7MB"})
    (finding,) = breaches(tmp_path, rules, config(version="2.10.8", overrides=overrides))
    path, value = re.fullmatch(r"set 'overrides\.(.*)' to (\d+)", finding["hint"]).groups()
    assert not Policy(tmp_path, rules).refusals(config(version="2.10.8", overrides=overrides | nested({path: int(value)})))


def test_a_tempo_stack_is_told_its_own_key(cluster_with):
    def stack(megabytes):
        return tempo_stack(with_spec(limits={"global": {"ingestion": {"ingestionRateLimitBytes": megabytes * 10**6}}}))

    with cluster_with(limited(CAP)) as cluster:
        assert "Set 'spec.limits.global.ingestion.ingestionRateLimitBytes' to 18000000" in cluster.write(stack(19)).refusal
        assert cluster.write(stack(18)).is_allowed


@pytest.mark.parametrize("rules", [
    limited(CAP), {"extends": "default", "configs": [{"name": "config", "limits": [CAP | {"path": f"overrides.defaults.{RATE}"}]}]}])
def test_a_flag_is_refused_only_when_it_changes(tmp_path, cluster_with, rules):
    values = {"overrides": {"defaults": rate(1)}, "distributor": {"extraArgs": [f"{RATE_FLAG}=19000000"]}}
    assert [finding["severity"] for finding in breaches_in_values(tmp_path, rules, values)] == ["error"]
    with cluster_with(rules) as cluster:
        assert len(heard(cluster, config(rate(1)), runtime({}), component("distributor", "3.0.3", f"{RATE_FLAG}=19000000"))) == 1
        assert cluster.write(component("distributor", "3.0.2", f"{RATE_FLAG}=19000000")).is_allowed
        assert CODE in cluster.write(component("distributor", "3.0.2", f"{RATE_FLAG}=21000000")).refusal


def test_values_without_tenants_lack_a_required_wildcard(tmp_path):
    assert breaches_in_values(tmp_path, limited(tenantIds={"wildcard": "required"}), {}, code="tenants/wildcard-required")


def test_the_api_for_overrides_is_named_without_tokens(tmp_path):
    api = {"user_configurable_overrides": {"enabled": True, "client": {"backend": "gcs", "gcs": {"bucket_name": "own"}}}}
    rules = limited({"path": "forwarders", "forbidden": True})
    assert len(breaches_in_values(tmp_path, rules, {"overrides": api}, code="manifest/user-configurable-limit")) == 1


def test_dropping_the_flag_that_names_the_tenants_fails_the_gate(tmp_path):
    for name, flags in {"before": ["-config.per-user-override-config=/more/tenants.yaml"], "after": []}.items():
        (tmp_path / name).mkdir()
        release = {"name": "lake", "chart": "grafana/tempo-distributed", "version": "3.3.0", "values": ["values.yaml"]}
        (tmp_path / name / "helmfile.yaml").write_text(yaml.safe_dump({"releases": [release]}))
        (tmp_path / name / "values.yaml").write_text(yaml.safe_dump(VALUES | {"backendWorker": {"extraArgs": flags}}))
    done = run("check", "after", "--base", "before", "--fail-on", "loss", cwd=tmp_path)
    assert done.returncode == 1 and b"change/not-known" in done.stdout


@pytest.mark.parametrize(("severity", "verb"), [(WARNING, "warns of"), ({}, "refuses")])
def test_validate_says_what_happens_to_defaults(tmp_path, severity, verb):
    assert any(f"{verb} defaults with {RATE}" in row for row in Policy(tmp_path, limited(CAP) | severity).validated())


@pytest.mark.parametrize("strategy", ["local", "global"])
def test_tenants_says_what_the_rate_is_for(strategy):
    table = run("tenants", "-", stdin=json.dumps(config(overrides={"defaults": {"ingestion": {"rate_strategy": strategy}}}))).stdout
    assert (b"for each distributor" in table) == (strategy == "local")


def nested(values_by_path):
    tree = {}
    for path, value in values_by_path.items():
        *sections, name = path.split(".")
        holder = tree
        for section in sections:
            holder = holder.setdefault(section, {})
        holder[name] = value
    return tree


def draw_limits(draw, chance):
    values = {RATE: [10**7] * 3 + [5 * 10**7], SIZE: [10**6] * 4 + [0, 9 * 10**6], SERIES: [50] * 4 + [0, 500]}
    return nested({path: draw.choice(choices) for path, choices in values.items() if draw.random() < chance}
                  | {"ingestion.burst_size_bytes": 10**7, "metrics_generator.processors": ["span-metrics"]})


def draw_object(draw, name):
    version = draw.choice(["2.10.8", "3.0.3"])
    if name == "lake-config":
        return config(draw_limits(draw, 0.6), version)
    if name == "lake-runtime":
        return runtime({tenant: draw_limits(draw, 1) for tenant in ("*", "mill") if draw.random() < 0.4})
    return component(name, version)


def excesses(caps, objects):
    """Asks `tenants`, which shares no comparison with the limits. No drawn rate is 0, so every 0 means unlimited."""
    (installation,) = json.loads(run("tenants", "-", "--format", "json", stdin=yaml.safe_dump_all(objects)).stdout)["installations"]
    return {(tenant["name"], path) for tenant in installation["tenants"] for path, cap in caps.items()
            if not 0 < (tenant["fields"][path]["value"] or 0) <= cap}


def test_no_tenant_gets_more_than_a_cap_unnoticed(tmp_path, cluster_with):
    seen, names = Counter(), ["lake-config", "lake-runtime", "distributor"]
    for draw in map(random.Random, range(int(os.environ.get("POLICIES", "8")))):
        caps = dict(draw.sample([(RATE, 2 * 10**7), (SIZE, draw.choice([2, 6]) * 10**6), (SERIES, 100)], draw.randint(1, 2)))
        rules = limited(*({"path": path, "max": cap} for path, cap in caps.items())) | {"lossMode": "off"}
        policy = Policy(tmp_path, rules)
        with cluster_with(rules) as cluster:
            cluster.store(config(nested({SIZE: 10**6, SERIES: 50}), "2.10.8"), runtime({}), component("distributor", "2.10.8"))
            for _ in range(8):
                name = draw.choice(names)
                objects = cluster.stored | {name: draw_object(draw, name)}
                exceeded = excesses(caps, objects.values())
                report = run("check", "--policy", policy.file, "-", stdin=yaml.safe_dump_all(objects.values())).stdout.decode()
                assert bool(exceeded) == bool(re.search(rf"{CODE}|tenants/(above-maximum|unlimited)", report)), (caps, report)
                is_allowed = cluster.write(objects[name]).is_allowed
                assert not (exceeded and is_allowed), json.dumps([caps, name, objects])
                seen[name, is_allowed] += 1
    assert len(seen) == 2 * len(names), seen


def test_the_row_about_defaults_names_only_namespaces_in_which_they_are_checked(tmp_path):
    rules = limited(CAP) | {"configs": [{"name": "config", "namespaces": ["prod"]}]}
    assert Policy(tmp_path, limited(CAP)).refusals(config(rate(50))) == {CODE}
    assert Policy(tmp_path, rules).refusals(config(rate(50))) == set()
    assert [row for row in Policy(tmp_path, rules).validated() if "defaults with" in row] == [
        f"tenants/overrides: enforce prod refuses defaults with {RATE} above the maximum"]


def test_the_hint_beside_a_wildcard_lowers_the_default(tmp_path):
    def checked(**values):
        wildcard = {"multitenancyEnabled": True, "per_tenant_overrides": {"*": rate(4)}}
        (tmp_path / "values.yaml").write_text(yaml.safe_dump(VALUES | wildcard | values))
        return run("check", "values.yaml", "--chart=tempo-distributed@3.3.0", "--policy", policy.file, cwd=tmp_path)

    policy = Policy(tmp_path, limited(CAP))
    refused = checked(overrides={"defaults": rate(19)})
    assert refused.returncode == 1 and f"set 'overrides.defaults.{RATE}' to 18000000" in refused.stdout.decode()
    assert checked(overrides={"defaults": {"ingestion": {"rate_limit_bytes": 18000000}}}).returncode == 0
