"""Neither a new mount nor a removed entry takes tenants past the policy in silence."""

import pytest
from guarded_cluster import RECOMMENDED, GuardedCluster, edited
from support.objects import modified, named, with_metadata
from support.sequences.releases import START, Values, config_of, runtime_of, workload_of

CODE = "manifest/leaves-policy"
DISTRIBUTOR = workload_of("distributor", [], START)
WITH_SECRET = edited(DISTRIBUTOR, '"configMap": {"name": "pier-runtime"}', '"secret": {"secretName": "vault"}')


@pytest.mark.parametrize("severity", ["warning", "error"])
@pytest.mark.parametrize("file", [runtime_of(START), config_of(START)], ids=["overrides", "tempo.yaml"])
def test_only_the_step_from_a_selected_file_to_an_unselected_one_is_reported(certs, tmp_path, file, severity):
    def mounting(name):
        return edited(DISTRIBUTOR, file["metadata"]["name"], name)

    with GuardedCluster(certs, tmp_path, f"{RECOMMENDED}severity: {{{CODE}: {severity}}}\n") as cluster:
        cluster.store(runtime_of(START), config_of(START), DISTRIBUTOR, modified(file, named("labelled")),
                      *(modified(file, with_metadata(name=name, labels={})) for name in ("bare", "also-bare")))
        assert CODE not in str(cluster.write(mounting("labelled")))
        left = cluster.write(mounting("bare"))
        assert left.is_allowed == (severity == "warning") and "billing" not in str(left)
        assert f"ConfigMap 'bare'. Label it app.kubernetes.io/name=tempo [{CODE}]" in left.refusal + " ".join(left.warnings)
        cluster.store(mounting("bare"))
        assert CODE not in str(cluster.write(mounting("also-bare")))


def test_tenants_in_a_secret_are_reported_although_the_policy_checks_secrets(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, RECOMMENDED + "configs: [{name: config, secrets: true}]\n") as cluster:
        cluster.store(runtime_of(START), config_of(START))
        assert "'vault' is not checked. Keep the tenants in a ConfigMap" in " ".join(cluster.write(WITH_SECRET).warnings)
        cluster.store(DISTRIBUTOR)
        assert CODE in str(cluster.write(WITH_SECRET).warnings)


@pytest.mark.parametrize(("defaults", "others", "warns"), [
    ("", {}, True), ("rate_limit_bytes: 77000000", {}, True), ("rate_limit_bytes: 6000000", {}, False),
    ("burst_size_bytes: 0", {}, False), ("", {"*": None}, False)])
def test_a_removed_entry_warns_of_a_default_above_its_cap(certs, tmp_path, defaults, others, warns):
    rules = RECOMMENDED + "tenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 8MB}]}]\n"
    with GuardedCluster(certs, tmp_path, rules) as cluster:
        cluster.store(edited(config_of(START), "defaults: {}", f"defaults: {{ingestion: {{{defaults}}}}}"),
                      runtime_of(Values(tenants={"mail": None} | others)))
        removal = cluster.write(runtime_of(Values(tenants=others)))
    assert removal.is_allowed and "77" not in str(removal)
    assert ["'mail'" in one and "above its cap" in one for one in removal.warnings] == [True] * warns
