"""With the same policy, the guides for Helm and for kustomize give the same answers at every step."""

import re

import pytest
from harness.documented import Reader
from harness.documented_steps import SCAN, apply_folder, edit_values, install_with_helm, install_with_kustomize, uninstall, upgrade
from harness.installation import NAME, NAMESPACE
from harness.objects import BAD_OVERRIDES, GOOD_OVERRIDES, service, tenants
from harness.processes import wait_until

CACHE_LABELS = {"example.com/role": "cache"}
RULES = {"services": [{"name": "caches", "selector": {"matchLabels": CACHE_LABELS}, "annotations": {"example.com/owner": "tracing"}}],
         "tenants": [{"name": "overrides", "deleteProtection": True}]}


class HelmGuide:
    namespace = NAMESPACE

    def install(self, reader, installation):
        install_with_helm(reader, installation)
        installation.run_pods()

    def change(self, reader, installation, mode, rules):
        enforcing = {"mode": "enforce", "failurePolicy": "Fail"}
        edit_values(reader, {"policy": rules} | (enforcing if mode == "enforce" else dict.fromkeys(enforcing)))
        upgrade(reader, installation)
        return reader.type("tempo-admission policy validate installed")


class KustomizeGuide:
    namespace = "platform-guards"

    def install(self, reader, installation):
        install_with_kustomize(reader, installation)

    def change(self, reader, installation, mode, rules):
        edit_values(reader, rules | {"mode": mode}, "my-tempo-admission/policy.yaml")
        status = apply_folder(reader, installation)
        installation.sync_and_wait("policy")
        return status


@pytest.fixture
def installation(cluster, documented_installation):
    yield documented_installation
    uninstall(documented_installation)
    cluster.kubectl("delete", "clusterroles,clusterrolebindings", "--selector", f"app.kubernetes.io/name={NAME}")


@pytest.mark.parametrize("guide", [HelmGuide(), KustomizeGuide()], ids=["helm", "kustomize"])
def test_audit_enforce_a_deleted_key_and_the_way_back(cluster, installation, guide):
    def effects():
        typo_in = {name: cluster.api.create(tenants(name, BAD_OVERRIDES), dry_run=True) for name in (home, vendor, guide.namespace)}
        seen = {name: "overrides/unknown-field" in answer.message for name, answer in typo_in.items()}
        seen["deletion"] = cluster.api.delete("ConfigMap", home, "runtime", dry_run=True).code == 403
        seen["annotation"] = "example.com/owner" in cluster.api.create(service(home, labels=CACHE_LABELS), dry_run=True).annotations
        return {effect for effect, is_seen in seen.items() if is_seen}

    def step(mode, rules, expected):
        status = guide.change(reader, installation, mode, rules)
        assert f"is set to {mode} mode" in status and "The webhook is registered for all that the rules select." in status
        assert ("An outage of the webhook refuses nothing" in status) == (mode == "audit")
        wait_until(lambda: effects() == expected, f"exactly these effects: {expected}")

    home, vendor = cluster.create_namespace("home"), cluster.create_namespace("vendor")
    assert cluster.api.create(tenants(home, GOOD_OVERRIDES, "runtime")).ok
    installation.namespace = guide.namespace
    reader = Reader(cluster, installation.folder / "reader", installation.port)
    guide.install(reader, installation)

    step("audit", RULES | {"exempt": {"namespaces": [vendor]}}, set())
    assert cluster.api.create(tenants(home, BAD_OVERRIDES, "typo")).ok
    scan = f"{SCAN} -n {home}"
    wait_until(lambda: re.search(rf"{home}/typo .* would refuse", reader.type(scan, exit_codes=(1,))), "an Event")
    step("enforce", {}, {home, "deletion", "annotation"})
    step("enforce", {"exempt": None}, {home, vendor, "deletion", "annotation"})
    step("audit", {}, set())
    installation.report_ready(0)
    status = reader.type("tempo-admission policy validate installed")
    assert "NO READY POD" in status and "0 of 2 replicas" in status and " runs " not in status
