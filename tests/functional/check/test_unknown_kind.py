"""`manifest/unknown-kind` and `manifest/unknown-field` refuse a misspelled object."""

import pytest
from single_inputs import CONFIG_MAP, errors_in
from support.program import run


@pytest.mark.parametrize(("right", "wrong", "code"), [
    *[("ConfigMap", kind, "kind") for kind in ("Configmap", "configmap", "ConfigMaps", "ConfgMap", "CONFIGMAP")],
    *[("v1", version, "kind") for version in ("V1", "v2", "core/v1", "apps/v1", "v1beta1")],
    *[("\ndata:", f"\n{field}:", "field") for field in ("Data", "date", "stringData")],
    ("metadata", "metaData", "field"),
])
def test_a_misspelled_object_is_refused_judged_as_meant_and_fixed(right, wrong, code):
    text = CONFIG_MAP.replace(right, wrong)
    assert errors_in(text) == [f"manifest/unknown-{code}"]
    assert "overrides/null-tenant" in errors_in(text.replace("{}", "{a: ~}"))
    assert run("check", "--fix", "-", stdin=text).stdout.decode() == CONFIG_MAP


@pytest.mark.parametrize(("version", "kind", "is_refused"), [
    ("v1", "service", True), ("v1", "Secrets", True), ("tempo.grafana.com/v1alpha1", "Tempostack", True),
    ("serving.knative.dev/v1", "Service", False), ("v1", "Config", False), ("v3", "service", False), ("v1", "ServiceAccount", False),
])
def test_only_near_misses_of_judged_kinds_are_refused(version, kind, is_refused):
    text = f"apiVersion: {version}\nkind: {kind}\nmetadata: {{name: a}}\n"
    assert errors_in(text) == (["manifest/unknown-kind"] if is_refused else [])


@pytest.mark.parametrize("kind", ["cm", "ConfigurationMap", "ＣｏｎｆｉｇＭａｐ"])
def test_any_other_kind_with_data_is_refused_and_not_guessed(kind):
    text = CONFIG_MAP.replace("ConfigMap", kind)
    assert errors_in(text) == ["manifest/unknown-kind"]
    assert run("check", "--fix", "-", stdin=text).stdout.decode() == text


def test_a_directory_search_finds_a_misspelled_kind(tmp_path):
    (tmp_path / "a.yaml").write_text(CONFIG_MAP.replace("ConfigMap", "Configmap"))
    assert run("check", tmp_path).returncode == 1
