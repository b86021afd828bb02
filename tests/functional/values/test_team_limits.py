"""`check` and `tenants` on the limits in the values of tempo-tenants, alone and with the Tempo that mounts them."""

import json

import pytest
import yaml
from support.program import check_json, run

LIMITS = """limits:
  configMap: tenant-limits
  common:
    ingestion: {rate_limit_bytes: 15000000, burst_size_bytes: 20000000}
tenantsByName:
  search: {expiration: "2099-01-01T00:00:00Z"}
  shop:
    expiration: "2099-01-01T00:00:00Z"
    limits:
      compaction: {block_retention: 720h}
"""
WITHOUT_SHOP = LIMITS[: LIMITS.index("  shop:")]
PLAIN_TEMPO = "multitenancyEnabled: true\ntraces: {otlp: {http: {enabled: true}}}\n"
PLAIN_TEMPO += "storage: {trace: {backend: s3, s3: {bucket: traces, endpoint: s3.example.com}}}\n"
MOUNT = """defaults:
  extraVolumes: [{name: limits, configMap: {name: tenant-limits}}]
  extraVolumeMounts: [{name: limits, mountPath: /limits}]
"""
TEMPO = PLAIN_TEMPO + MOUNT + "overrides: {per_tenant_override_config: /limits/overrides.yaml}\n"
RATES = "ingestion: {rate_limit_bytes: 15000000, burst_size_bytes: 20000000}"
OWN_TENANTS = f"per_tenant_overrides:\n  search: {{{RATES}}}\n  shop: {{{RATES}, compaction: {{block_retention: 720h}}}}\n"
OF_TOKENS = ("manifest/tokens-not-checked", "manifest/no-network-policy")  # These Tempos have no gateway.
VERSIONS = {"tempo-distributed": "2.26.2", "tempo-tenants": "0.1.0"}


def indented(text, columns):
    return "".join(" " * columns + line for line in text.splitlines(keepends=True))


def flux(chart, values, namespace="tracing"):
    return {
        f"{chart}.yaml": "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n"
        f"metadata: {{name: {chart}, namespace: {namespace}}}\n"
        f"spec:\n  chart: {{spec: {{chart: {chart}, version: {VERSIONS[chart]}}}}}\n  values:\n{indented(values, 4)}"
    }


def argo(chart, values):
    return {
        f"{chart}.yaml": f"apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {{name: {chart}, namespace: argocd}}\n"
        "spec:\n  destination: {namespace: tracing}\n  source:\n    repoURL: https://charts.example.com\n"
        f"    chart: {chart}\n    targetRevision: {VERSIONS[chart]}\n    helm:\n      values: |\n{indented(values, 8)}"
    }


def helmfile(chart, values):
    release = {"name": chart, "chart": f"charts/{chart}", "version": VERSIONS[chart], "values": ["values.yaml"]}
    return {f"{chart}/helmfile.yaml": yaml.safe_dump({"releases": [release]}), f"{chart}/values.yaml": values}


def lone(chart, values):
    comment = f"# tempo-admission/chart: {chart}@{VERSIONS[chart]}\n" if chart == "tempo-distributed" else ""
    return {f"{chart}.yaml": comment + values}


every_way = pytest.mark.parametrize("way", [flux, argo, helmfile, lone])


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    return folder


def both(folder, tempo=TEMPO, limits=LIMITS, way=flux):
    return write(folder, way("tempo-distributed", tempo) | way("tempo-tenants", limits))


def findings(*arguments):
    """Each finding's code and the text of its line."""
    found = []
    for result in check_json(*arguments)[1]["results"]:
        for one in result["findings"]:
            with open(one.get("file") or result["file"]) as file:
                found.append((one["code"], file.read().splitlines()[one["fileLine"] - 1].strip()))
    return [one for one in found if one[0] not in OF_TOKENS]


def tenants(*arguments):
    done = run("tenants", "--format", "json", *arguments)
    assert done.returncode == 0, done.stderr
    return {key: value for key, value in json.loads(done.stdout).items() if key not in ("accessChanges", "restarts")}


def retentions(folder):
    return [
        {tenant["name"]: tenant["fields"]["compaction.block_retention"]["value"] for tenant in one["tenants"]}
        for one in tenants(folder)["installations"]
    ]


def losses(after, before):
    return [(loss["code"], loss["tenants"]) for loss in tenants(after, "--base", before)["losses"]]


@every_way
def test_the_limits_are_those_of_the_one_tempo_that_mounts_them(tmp_path, way):
    both(tmp_path, way=way)
    assert findings(tmp_path) == []
    assert len(check_json(tmp_path)[1]["installations"]) == 1
    assert retentions(tmp_path) == [{"search": "48h0m0s", "shop": "720h0m0s", "*": "48h0m0s"}]


@every_way
@pytest.mark.parametrize("tempo", [TEMPO, PLAIN_TEMPO], ids=["mounted", "alone"])
def test_a_mistake_is_reported_once_at_its_line(tmp_path, way, tempo):
    common = "global: {max_bytes_per_trac: 1}"
    limits = LIMITS.replace("  common:\n", f"  common:\n    {common}\n").replace("block_retention", "block_retentio")
    assert sorted(one for one in findings(both(tmp_path, tempo, limits, way)) if one[0] != "configmap/overrides-not-read") == [
        ("overrides/unknown-field", "compaction: {block_retentio: 720h}"),
        ("overrides/unknown-field", common),
    ]


def test_a_common_limit_that_breaks_the_policy_is_reported_and_fixed_once(tmp_path):
    policy = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: default\n"
    policy += "tenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 1000, tenants: ['*']}]}]\n"
    write(tmp_path, {"policy.yaml": policy})
    assert [line for _, line in findings(both(tmp_path / "a"), "--policy", tmp_path / "policy.yaml")] == [RATES]
    misspelt = both(tmp_path / "b", limits=LIMITS.replace("burst_size_bytes", "burst_size_byte"))
    assert run("check", "--fix", misspelt).returncode == 0
    assert (misspelt / "tempo-tenants.yaml").read_text() == flux("tempo-tenants", LIMITS)["tempo-tenants.yaml"]


def test_the_limits_are_judged_with_the_tempo_yaml_of_their_reader(tmp_path):
    both(tmp_path, TEMPO.replace("overrides: {", "overrides: {defaults: {global: {max_bytes_per_trace: 7000}}, "))
    assert findings(tmp_path) == [("configmap/defaults-lost", "common:"), ("configmap/defaults-lost", "limits:")]
    assert "limits.common" in run("check", tmp_path).stdout.decode()


@every_way
def test_moving_changes_nothing_unless_a_tenant_inherits_something(tmp_path, way):
    before = write(tmp_path / "before", way("tempo-distributed", PLAIN_TEMPO + OWN_TENANTS))
    for name, tempo in {"kept": TEMPO + OWN_TENANTS, "removed": TEMPO}.items():
        assert tenants(both(tmp_path / name, tempo, way=way), "--base", before) == {"losses": [], "changes": []}
    shorter = LIMITS.replace("  common:\n", "  common:\n    compaction: {block_retention: 24h}\n")
    assert losses(both(tmp_path / "shorter", limits=shorter, way=way), before) == [("change/loses-traces", ["search"])]


def test_each_step_of_a_move_says_what_is_not_read_and_loses_nothing(tmp_path):
    steps = [PLAIN_TEMPO + OWN_TENANTS, PLAIN_TEMPO + MOUNT + OWN_TENANTS, TEMPO + OWN_TENANTS, TEMPO]
    folders = [both(tmp_path / str(number), tempo) for number, tempo in enumerate(steps)]
    not_read = ["configmap/overrides-not-read"]
    assert [[code for code, _ in findings(folder)] for folder in folders] == [not_read, not_read, not_read, []]
    assert [losses(after, before) for before, after in zip(folders, folders[1:], strict=False)] == [[], [], []]


def test_mounting_other_limits_than_tempo_had_is_a_loss(tmp_path):
    before = both(tmp_path / "before", PLAIN_TEMPO + OWN_TENANTS, WITHOUT_SHOP)
    assert losses(both(tmp_path / "after", TEMPO + OWN_TENANTS, WITHOUT_SHOP), before) == [("change/loses-traces", ["shop"])]


def test_an_inactive_tenant_keeps_its_limits_and_a_removed_one_loses_traces(tmp_path):
    before = both(tmp_path / "before")
    inactive = both(tmp_path / "inactive", limits=LIMITS + "    status: inactive\n")
    assert tenants(inactive, "--base", before) == {"losses": [], "changes": []}
    removed = both(tmp_path / "removed", limits=WITHOUT_SHOP)
    assert losses(removed, before) == [("change/loses-traces", ["shop"])]
    assert run("check", ".", "--base", before, "--fail-on", "loss", cwd=removed).returncode == 1


def test_limits_without_their_tempo_are_compared_on_their_own(tmp_path):
    before = write(tmp_path / "before", lone("tempo-tenants", LIMITS))
    shorter = write(tmp_path / "shorter", lone("tempo-tenants", LIMITS.replace("720h", "24h")))
    assert losses(shorter, before) == [("change/loses-traces", ["shop"])]
    assert [code for code, _ in losses(write(tmp_path / "removed", lone("tempo-tenants", WITHOUT_SHOP)), before)] == ["change/not-known"]


def test_each_cluster_has_its_own_limits(tmp_path):
    both(tmp_path / "a")
    both(tmp_path / "b", limits=LIMITS.replace("720h", "96h"))
    write(tmp_path / "c", flux("tempo-distributed", TEMPO))
    assert [one.get("shop") for one in retentions(tmp_path)] == ["720h0m0s", "96h0m0s", None]


@pytest.mark.parametrize(
    "files",
    [flux("tempo-tenants", LIMITS, "elsewhere"), flux("tempo-tenants", LIMITS.replace("tenant-limits", "other"))],
    ids=["namespace", "name"],
)
def test_another_config_map_is_not_taken_for_the_mounted_one(tmp_path, files):
    write(tmp_path, flux("tempo-distributed", TEMPO) | files)
    assert set(retentions(tmp_path)[0].values()) == {None}


def test_a_tempo_of_manifests_gets_the_limits_that_it_mounts(tmp_path):
    config = {"multitenancy_enabled": True, "overrides": {"per_tenant_override_config": "/limits/overrides.yaml"}}
    config["storage"] = {"trace": {"backend": "local", "local": {"path": "/var/tempo"}}}
    container = {"name": "tempo", "image": "grafana/tempo:2.10.7", "args": ["-config.file=/tempo/tempo.yaml"]}
    container["volumeMounts"] = [{"name": name, "mountPath": f"/{name}"} for name in ("tempo", "limits")]
    volumes = [{"name": "tempo", "configMap": {"name": "tempo"}}, {"name": "limits", "configMap": {"name": "tenant-limits"}}]
    metadata = {"name": "tempo", "namespace": "tracing"}
    objects = [
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"tempo.yaml": yaml.safe_dump(config)}},
        {"apiVersion": "v1", "kind": "Pod", "metadata": dict(metadata), "spec": {"containers": [container], "volumes": volumes}},
    ]
    write(tmp_path, {"tempo.yaml": yaml.safe_dump_all(objects)} | flux("tempo-tenants", LIMITS))
    assert retentions(tmp_path) == [{"search": "336h0m0s", "shop": "720h0m0s", "*": "336h0m0s"}]


def test_a_layer_without_the_config_map_is_not_judged_and_all_layers_without_it_fail(tmp_path):
    write(tmp_path, {"team.yaml": LIMITS[LIMITS.index("tenantsByName") :]})
    code, report = check_json(tmp_path)
    assert (code, len(report["notJudged"])) == (0, 1)
    assert ("values/not-rendered", "limits:") in findings("--values", tmp_path / "team.yaml")


@every_way
def test_a_release_of_tempo_tenants_is_no_tempo(tmp_path, way):
    write(tmp_path, way("tempo-tenants", "tenantsByName: {shop: {}}\n"))
    assert check_json(tmp_path)[1]["installations"] == []
    text = run("check", tmp_path).stdout.decode()
    assert "declared/missing-expiration" in text and "Tempo installation" not in text
