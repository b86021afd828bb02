"""A finding is an outage only if Tempo certainly runs with the file as it was checked."""

import json

import pytest
from repositories import CONFIG, argo, compose, config_map, deployment, flux, helmfile, overlay, run, service, text
from support import objects
from support.objects import with_container, with_spec
from support.without_chart import own_files, own_service, own_workload

NO_RATE = "overrides/no-rate-limit"
BLOCKED = {"mail": {"ingestion": {"rate_limit_bytes": 4000000}}}
WORKING = {"mail": {"ingestion": {"rate_limit_bytes": 4000000, "burst_size_bytes": 6000000}}}
VALUES = {"multitenancyEnabled": True, "traces": {"otlp": {"grpc": {"enabled": True}}}, "ingester": {"replicas": 3},
          "storage": {"trace": {"backend": "s3", "s3": {"bucket": "spans", "endpoint": "s3.example.com"}}}}
CHART_COMMENT = "# tempo-admission/chart: tempo-distributed@1.61.3\n"
MAIN = CONFIG + "multitenancy_enabled: true\noverrides: {per_tenant_override_config: /conf/overrides.yaml}\n"
MOUNTS = ["./main.yaml:/conf/main.yaml", "./overrides.yaml:/conf/overrides.yaml"]


def tenants(entries):
    return text({"overrides": entries})


def values(entries):
    return VALUES | {"per_tenant_overrides": entries}


def runtime(entries):
    return objects.config_map({"overrides.yaml": tenants(entries)})


def stack(entry):
    return objects.tempo_stack(with_spec(tenants={"mode": "static"}, limits={"perTenant": {"mail": {"ingestion": entry}}}))


def generating(*files):
    return {"configMapGenerator": [{"name": "limits", "files": list(files)}]}


def outcome(folder, files, code=NO_RATE):
    """Returns the exit code of `check .`, and the impacts of the findings with the code."""
    done = run(folder, files, ".", "--format=json")
    found = [finding for result in json.loads(done.stdout)["results"] for finding in result["findings"]]
    return done.returncode, sorted(finding["impact"] for finding in found if finding["code"] == code)


# The files that a kustomization may list: the one that works, and its predecessor.
PAIRS = {
    "a ConfigMap": (runtime(WORKING), runtime(BLOCKED)),
    "a HelmRelease": (flux(values=values(WORKING)), flux(values=values(BLOCKED))),
    "an Application": (argo(valuesObject=values(WORKING)), argo(valuesObject=values(BLOCKED))),
    "a TempoStack": (stack({"ingestionRateLimitBytes": 4000000, "ingestionBurstSizeBytes": 6000000}),
                     stack({"ingestionRateLimitBytes": 4000000})),
}


@pytest.mark.parametrize(("listed", "expected"), [("live.yaml", (0, ["ordinary"])), ("former.yaml", (1, ["outage"]))])
@pytest.mark.parametrize("kind", PAIRS)
def test_a_manifest_counts_only_if_its_kustomization_lists_it(tmp_path, kind, listed, expected):
    live, former = PAIRS[kind]
    files = {"app/kustomization.yaml": {"resources": [listed]}, "app/live.yaml": live, "app/former.yaml": former}
    assert outcome(tmp_path, files) == expected


@pytest.mark.parametrize("directory", ["", "limits/"])
@pytest.mark.parametrize(("used", "expected"), [("overrides.yaml", (0, ["ordinary"])), ("overrides-2025.yaml", (1, ["outage"]))])
def test_a_plain_file_counts_only_if_a_generator_reads_it(tmp_path, directory, used, expected):
    files = {"kustomization.yaml": generating(f"overrides.yaml={directory}{used}"),
             f"{directory}overrides.yaml": tenants(WORKING), f"{directory}overrides-2025.yaml": tenants(BLOCKED)}
    assert outcome(tmp_path, files) == expected


@pytest.mark.parametrize(("listed", "expected"), [("pods.yaml", (0, ["ordinary"])), ("old-pods.yaml", (1, ["outage"]))])
def test_a_leftover_workload_does_not_make_an_outage_of_the_file_that_it_mounts(tmp_path, listed, expected):
    probing = with_container(livenessProbe={"exec": {"command": ["curl", "localhost"]}})
    files = {"kustomization.yaml": {"resources": ["files.yaml", listed]}, "files.yaml": text(own_files(), own_service()),
             "pods.yaml": own_workload(), "old-pods.yaml": own_workload(probing)}
    assert outcome(tmp_path, files, "manifest/health-check") == expected


def test_a_leftover_workload_does_not_hide_the_outage_of_the_deployed_one(tmp_path):
    files = {"app/kustomization.yaml": {"resources": ["files.yaml", "../pods"]},
             "app/files.yaml": config_map({"main.yaml": MAIN, "overrides.yaml": tenants(BLOCKED)}),
             "app/old-pods.yaml": objects.modified(deployment(), with_spec(replicas=0)),
             "pods/kustomization.yaml": {"resources": ["pods.yaml"]}, "pods/pods.yaml": deployment()}
    status, impacts = outcome(tmp_path, files)
    assert status == 1 and "outage" in impacts


@pytest.mark.parametrize("files", [
    {"helmfile.yaml": helmfile(values=["values.yaml"]), "values.yaml": values(BLOCKED)},
    {"compose.yaml": compose(tempo=service(volumes=MOUNTS)), "main.yaml": MAIN, "overrides.yaml": tenants(BLOCKED)},
    {"plain/runtime.yaml": runtime(BLOCKED)},
    {"runtime.yaml": runtime(BLOCKED), "prod/kustomization.yaml": {"resources": ["../runtime.yaml"]}},
], ids=["helmfile", "Compose", "another directory", "another kustomization"])
def test_a_kustomization_says_nothing_of_what_is_deployed_in_another_way(tmp_path, files):
    assert outcome(tmp_path, files | {"kustomization.yaml": {"resources": ["other.yaml"]}}) == (1, ["outage"])


def test_a_copy_beside_the_file_that_compose_mounts_is_no_outage(tmp_path):
    files = {"compose.yaml": compose(tempo=service(volumes=MOUNTS)), "main.yaml": MAIN, "overrides.yaml": tenants(WORKING),
             "overrides-2025.yaml": tenants(BLOCKED)}
    assert outcome(tmp_path, files) == (0, ["ordinary"])


ADD_BURST = text([{"op": "add", "path": "/spec/limits/perTenant/mail/ingestion/ingestionBurstSizeBytes", "value": 6000000}])
# A partial installation, and the same one without its unknown part.
PARTIAL = {
    "values in a Secret": ({"app.yaml": flux(values=values(BLOCKED), valuesFrom=[{"kind": "Secret", "name": "more"}])},
                           {"app.yaml": flux(values=values(BLOCKED))}),
    "a guessed chart": ({"values.yaml": values(BLOCKED)}, {"values.yaml": CHART_COMMENT + text(values(BLOCKED))}),
    "values that may be one layer": (
        {"values.yaml": CHART_COMMENT + text(values(BLOCKED)), "values-prod.yaml": CHART_COMMENT + text(values(WORKING))},
        {"values.yaml": CHART_COMMENT + text(values(BLOCKED))}),
    "a patched TempoStack": (
        overlay("prod", {"stack.yaml": PAIRS["a TempoStack"][1]}, patches=[{"target": {"kind": "TempoStack"}, "patch": ADD_BURST}]),
        overlay("prod", {"stack.yaml": PAIRS["a TempoStack"][1]})),
    "a transformed ConfigMap": (overlay("prod", {"runtime.yaml": runtime(BLOCKED)}, transformers=["plugin.yaml"]),
                                overlay("prod", {"runtime.yaml": runtime(BLOCKED)})),
}


@pytest.mark.parametrize("name", PARTIAL)
def test_a_partial_installation_has_no_outage(tmp_path, name):
    partial, complete = PARTIAL[name]
    assert outcome(tmp_path / "partial", partial) == (0, ["ordinary"])
    assert outcome(tmp_path / "complete", complete) == (1, ["outage"])


@pytest.mark.parametrize(("others", "expected"), [({}, (0, ["ordinary"])), ({"overrides.yaml": tenants(WORKING)}, (1, ["outage"]))])
def test_an_installation_that_lacks_one_of_its_files_has_no_outage(tmp_path, others, expected):
    files = {"compose.yaml": compose(tempo=service(volumes=MOUNTS, ports=["4317:4317"])), "main.yaml": MAIN.replace("0.0.0.0", "localhost")}
    assert outcome(tmp_path, files | others, "config/unreachable-receiver") == expected
