"""The policies in docs/policies do what their first lines say, on the charts and on what they are for."""

import json

import pytest
import yaml

from program import ROOT, check_json, run
from recordings import CHARTS, lines
from reviews import TEMPO, overrides, patch_of, review, service
from rollouts import STORAGE

FOLDER = ROOT / "docs" / "policies"
NAMES = sorted(file.stem for file in FOLDER.glob("*.yaml"))
FEW_SERIES = {"metrics_generator": {"max_active_series": 100}}
PROVISIONER = {"username": "system:serviceaccount:tempo-provisioning:provisioner", "groups": []}


@pytest.fixture
def flags(tmp_path):
    """flags(name) -> those that choose the policy, with the files that it reads."""
    (tmp_path / "subnets").write_text("subnet-0123")
    (tmp_path / "certificate").write_text("arn:aws:acm:eu-central-1:1:certificate/a")
    return lambda name: ["--policy", FOLDER / f"{name}.yaml", "--values-dir", tmp_path]


@pytest.fixture
def answer(flags):
    """answer(policy, phase, review) -> the response that the server would give."""
    def ask(name, phase, text):
        done = run("review", "--phase", phase, "--now", "2026-12-01", *flags(name), "-", stdin=text)
        return json.loads(done.stdout)["response"]
    return ask


def tenants(**limits):
    """An overrides file: tenants by name, with what they may send in a second."""
    blocks = {name.replace("_", "-"): {"ingestion": {"rate_limit_bytes": rate, "burst_size_bytes": rate}, **FEW_SERIES}
              for name, rate in limits.items()}
    return overrides(yaml.safe_dump({"overrides": blocks}))


def codes(response):
    return {word.strip("[]") for cause in response["status"]["details"]["causes"]
            for word in cause["message"].split() if word.startswith("[")}


@pytest.mark.parametrize("name", NAMES)
def test_each_loads_and_warns_only_of_what_it_is_meant_to_turn_off(name, flags, tmp_path):
    done = run("policy", "validate", "--values-dir", tmp_path, FOLDER / f"{name}.yaml")
    assert (done.returncode, done.stderr) == (0, b"") and b": valid, " in done.stdout
    warnings = [line for line in done.stdout.decode().splitlines() if line.startswith("warning")]
    assert all(name in ("prometheus-only", "migration-2-to-3") and "weakens the preset" in line for line in warnings)


@pytest.mark.parametrize("name", NAMES)
def test_each_refuses_no_chart_for_what_is_not_its_purpose(name, flags, tmp_path):
    charts = tmp_path / "charts"
    charts.mkdir()
    for chart in lines(CHARTS):
        (charts / f"{chart['name']}.yaml").write_text(chart["yaml"])
    _, report = check_json(*flags(name), charts)
    refused = {finding["path"] for result in report["results"] for finding in result["findings"]
               if not (name == "tenant-tiers" and finding["path"].endswith(("rate_limit_bytes", "rate_strategy", "_series", "_retention")))}
    assert report["summary"]["selected"] > 0
    assert refused == ({"multitenancy_enabled", "usage_report.reporting_enabled"} if name == "federal" else set())


def test_prometheus_only_has_the_rules_of_the_default_policy():
    default = yaml.safe_load(run("policy", "default").stdout)
    merged = yaml.safe_load(run("policy", "validate", "--print", FOLDER / "prometheus-only.yaml").stdout)
    assert merged.items() >= {**default, "tenants": [], "configs": []}.items()


def gateway(scheme=None):
    one = service(component="gateway", annotations=scheme and {"service.beta.kubernetes.io/aws-load-balancer-scheme": scheme})
    return one | {"spec": one["spec"] | {"type": "LoadBalancer"}}


def config(**settings):
    written = {"multitenancy_enabled": True, "usage_report": {"reporting_enabled": False}} | settings
    return overrides("", version="2.10.8") | {"data": {"tempo.yaml": STORAGE + yaml.safe_dump(written)}}


def kept(hours):
    return config(compactor={"compaction": {"block_retention": f"{hours}h"}}, overrides={"defaults": {"ingestion": {"rate_strategy": "global"}}})


# The key of the response that shows the promise, an object that gets it, and a harmless twin.
PROMISES = {
    "aws-internal-nlb": ("status", gateway("internet-facing"), gateway("internal")),
    "datadog": ("patch", service(), service(component="memcached")),
    "k8s-monitoring": ("patch", service(), service(component="memcached")),
    "federal": ("status", config(multitenancy_enabled=False), config()),
    "migration-2-to-3": ("warnings", kept(24), config()),
    "prometheus-only": ("patch", service(), overrides("overrides:\n  team-a:\n")),
    "service-mesh": ("patch", service(component="memcached"), service(component="gateway")),
    "tenant-tiers": ("status", kept(2160), kept(72)),
}


@pytest.mark.parametrize("name", NAMES)
def test_each_keeps_its_promise_and_passes_a_harmless_twin(answer, name):
    sign, concerned, twin = PROMISES[name]
    assert sign in answer(name, "mutate", review(concerned))
    assert not {sign, "status"} & answer(name, "mutate", review(twin)).keys()


@pytest.mark.parametrize("name", NAMES)
def test_each_can_check_a_repository(name, flags):
    done = run("check", *flags(name), ROOT / "examples/fixed")
    assert done.returncode in (0, 1) and b"1 Tempo installation: " in done.stdout


@pytest.mark.parametrize(("name", "key"), [("datadog", "ad.datadoghq.com/endpoints.checks"), ("k8s-monitoring", "k8s.grafana.com/scrape")])
def test_a_collector_is_sent_to_each_of_tempos_workloads_once(name, key, flags):
    reached = 0
    # With every switch on, a chart renders Services for zones that no ingester is in.
    for chart in (one for one in lines(CHARTS) if not one["name"].endswith("-everything")):
        objects = [one for one in yaml.load_all(chart["yaml"], yaml.CSafeLoader) if one]
        _, report = check_json(*flags(name), "-", stdin=chart["yaml"])
        patches = {result["name"]: json.dumps(result["patch"]).replace("~1", "/") for result in report["results"] if result["kind"] == "Service"}
        selectors = [one["spec"]["selector"] for one in objects if one["kind"] == "Service" and key in patches.get(one["metadata"]["name"], "")]
        for pod in (one["spec"]["template"] for one in objects if selectors and one["kind"] in ("Deployment", "StatefulSet")):
            count = sum(selector.items() <= pod["metadata"]["labels"].items() for selector in selectors)
            component = pod["metadata"]["labels"].get("app.kubernetes.io/component", "")
            assert count == (not component.startswith(("memcached", "gateway"))), (chart["name"], component)
            reached += count
    assert reached > 10


def test_datadogs_check_is_json_with_the_port_of_the_pod(answer):
    added = patch_of(answer("datadog", "mutate", review(service())))[0]["value"]
    instance, = json.loads(added["ad.datadoghq.com/endpoints.checks"])["openmetrics"]["instances"]
    assert instance["openmetrics_endpoint"] == "http://%%host%%:3200/metrics"


def test_the_gateway_gets_the_load_balancer_of_its_cluster(answer):
    added = patch_of(answer("aws-internal-nlb", "mutate", review(gateway())))[0]["value"]
    assert added["service.beta.kubernetes.io/aws-load-balancer-subnets"] == "subnet-0123"
    assert added["service.beta.kubernetes.io/aws-load-balancer-scheme"] == "internal"


def test_the_mesh_leaves_gossip_alone(answer):
    added = patch_of(answer("service-mesh", "mutate", review(service(component="gossip-ring"))))[0]["value"]
    assert added == {"config.linkerd.io/opaque-ports": "7946", "networking.istio.io/exportTo": ".", "prometheus.io/scrape": "false"}


@pytest.mark.parametrize("written, allowed", [
    ({"team_a": 20_000_000, "vip_a": 100_000_000}, True),
    ({"team_a": 20_000_001}, False), ({"vip_a": 100_000_001}, False), ({"*": 20_000_001}, False)], ids=str)
def test_each_tier_has_its_limit(answer, written, allowed):
    assert answer("tenant-tiers", "validate", review(tenants(**written)))["allowed"] is allowed


def test_nobody_but_the_provisioner_changes_tenants(answer):
    before, after = tenants(team_a=1), tenants(team_a=2)
    refused = answer("federal", "validate", review(after, "UPDATE", before))
    assert refused["status"]["code"] == 403
    assert answer("federal", "validate", review(after, "UPDATE", before, userInfo=PROVISIONER))["allowed"]


def test_a_token_is_short_lived_and_never_an_administrators(answer):
    text = yaml.safe_dump({
        "tenants": [{"name": "team-a"}],
        "access_policies": [{"name": "all", "realms": [{"tenant": "team-a"}], "scopes": ["admin"]}],
        "tokens": [{"name": "all", "access_policy": "all", "expiration": "2027-06-01T00:00:00Z"}]})
    declared = {"apiVersion": "v1", "kind": "ConfigMap", "data": {"tenants.yaml": text},
                "metadata": {"name": "a", "namespace": "tempo",
                             "labels": {**TEMPO, "tempo-admission.io/tenants": "true"}}}
    assert {"declared/admin-scope", "declared/expiration-too-far"} <= codes(
        answer("federal", "validate", review(declared, userInfo=PROVISIONER)))


def test_before_the_migration_people_are_warned_of_what_3_0_refuses(answer):
    config = overrides("")
    config["metadata"]["labels"]["app.kubernetes.io/version"] = "2.10.1"
    config["data"] = {"tempo.yaml": "compactor: {compaction: {block_retention: 24h}}\n"}
    response = answer("migration-2-to-3", "validate", review(config))
    assert response["allowed"]
    assert any("compactor" in warning for warning in response["warnings"])


@pytest.mark.parametrize("tenant, hours, allowed", [
    ("*", 72, True), ("*", 73, False), ("team-a", 720, True), ("team-a", 721, False), ("vip-a", 721, False)])
def test_each_tier_has_its_retention(answer, tenant, hours, allowed):
    block = {"ingestion": {"rate_limit_bytes": 1, "burst_size_bytes": 1}, "compaction": {"block_retention": f"{hours}h"}, **FEW_SERIES}
    assert answer("tenant-tiers", "validate", review(overrides(yaml.safe_dump({"overrides": {tenant: block}}))))["allowed"] is allowed


def test_under_audit_the_webhook_is_sent_a_config_in_a_secret():
    printed = yaml.safe_load_all(run("policy", "webhooks", "--policy", FOLDER / "federal.yaml").stdout)
    assert any("secrets" in rule["resources"] for one in printed for webhook in one["webhooks"] for rule in webhook["rules"])


@pytest.mark.parametrize("name", ["service-mesh", "aws-internal-nlb"])
def test_an_example_about_services_keeps_the_checks_of_tenants(answer, name):
    assert "overrides/null-tenant" in codes(answer(name, "validate", review(overrides("overrides:\n  team-a:\n"))))
