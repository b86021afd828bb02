"""A file that kustomize makes a ConfigMap of is judged with the labels that the ConfigMap gets."""

import pytest
from generated_values import LIMITS, S3
from planted_faults import TENANTS_FILE, planted
from repositories import Report, an_object, text
from ways_in import workloads_of

NAME = {"app.kubernetes.io/name": "tempo"}
OLD = {"app.kubernetes.io/version": "2.9.1"}
SAME = {"app.kubernetes.io/version": "2.10.8"}
REFUSED = {"manifest/version-differs", "manifest/webhook-refuses"}
FILES = {
    "tempo.yaml": {"multitenancy_enabled": True, "storage": {"trace": S3}, "overrides": {"per_tenant_override_config": TENANTS_FILE}},
    "overrides.yaml": {"overrides": {"shop": LIMITS | {"metrics_generator": {"max_active_entities": 100}}}},
    "workloads.yaml": text(*workloads_of(planted("tempo@2.2.4", [], namespace=""))),
}


def codes_of(folder, labels, overlay=None, **base):
    generators = [
        {"name": "tempo", "files": ["tempo.yaml"]},
        {"name": "overrides", "files": ["overrides.yaml"], "options": {"labels": labels}},
    ]
    files = FILES | {"kustomization.yaml": {"resources": ["workloads.yaml"], "configMapGenerator": generators} | base}
    files = {f"base/{name}": content for name, content in files.items()}
    if overlay:
        files["production/kustomization.yaml"] = {"resources": ["../base"]} | overlay
    return {found["code"] for found in Report(folder, files).findings}


@pytest.mark.parametrize(
    ("labels", "codes"), [(NAME | OLD, REFUSED), (NAME | SAME, set()), ({}, set()), (OLD, {"manifest/version-differs"})]
)
def test_the_labels_of_a_generator_count(tmp_path, labels, codes):
    assert codes_of(tmp_path, labels) == codes


@pytest.mark.parametrize(("own", "codes"), [({}, REFUSED), (SAME, {"manifest/version-differs"})])
def test_a_generator_has_the_labels_of_all_unless_it_has_its_own(tmp_path, own, codes):
    assert codes_of(tmp_path, own, generatorOptions={"labels": NAME | OLD}) == codes


def relabelled(labels):
    patch = an_object("v1", "ConfigMap", "overrides")
    patch["metadata"]["labels"] = labels
    return patch


@pytest.mark.parametrize(
    "overlay",
    [
        {"labels": [{"pairs": OLD}]},
        {"configMapGenerator": [{"name": "overrides", "behavior": "merge", "options": {"labels": OLD}}]},
        {"patches": [{"patch": text(relabelled(OLD))}]},
    ],
    ids=["labels", "generator", "patch"],
)
def test_the_label_of_an_overlay_wins(tmp_path, overlay):
    assert codes_of(tmp_path, NAME | SAME, overlay) == REFUSED


@pytest.mark.parametrize(("labels", "errors"), [(OLD, ["overrides.yaml overrides/field-of-other-version"]), (SAME, [])])
def test_without_a_workload_the_label_names_the_version(tmp_path, labels, errors):
    generator = {"name": "overrides", "files": ["overrides.yaml"], "options": {"labels": NAME | labels}}
    files = {"overrides.yaml": FILES["overrides.yaml"], "kustomization.yaml": {"configMapGenerator": [generator]}}
    assert Report(tmp_path, files).errors == errors
