"""Helm keeps only the last of two equal keys, and `values/lost-value` says what goes with the first."""

import textwrap

import pytest
from chart_releases import with_code
from repositories import helmfile, run, umbrella

CODE = "values/lost-value"
TWICE = "querier: {replicas: 3, config: {max_concurrent_queries: 4711}}\nquerier: {replicas: 3}\n"


def layered(*texts):
    files = {f"layer-{number}.yaml": text for number, text in enumerate(texts)}
    return files | {"helmfile.yaml": helmfile(values=list(files))}


@pytest.mark.parametrize(("files", "file"), [
    (layered(TWICE), "layer-0.yaml"),
    (layered(TWICE, "querier: {replicas: 3}\n"), "layer-0.yaml"),
    (layered("querier: {replicas: 1}\n", TWICE), "layer-1.yaml"),
    (layered(TWICE + "querier: {replicas: 3}\n"), "layer-0.yaml"),
    ({"Chart.yaml": umbrella(), "values.yaml": textwrap.indent(TWICE, "spans:\n  ")}, "values.yaml")])
def test_the_lost_key_is_named_without_its_value(tmp_path, files, file):
    found, = with_code(tmp_path, files, CODE)
    assert (found["file"], found["severity"]) == (file, "warning")
    assert found["message"].endswith("config.max_concurrent_queries'") and "replicas" not in found["message"]


@pytest.mark.parametrize("form", ["text", "json", "sarif", "code-quality", "junit", "markdown", "html"])
def test_every_format_has_it(tmp_path, form):
    done = run(tmp_path, layered(TWICE), ".", "--format", form, "--fail-on", "warning")
    assert done.returncode == 1 and "Helm drops the one above" in done.stdout and "duplicate" not in done.stderr


@pytest.mark.parametrize("text", ["tempo: {structuredConfig: {querier: {max_concurrent_queries: 1}, querier: {}}}\n",
                                  "per_tenant_overrides: {maps: {read: {max_search_duration: 1h}}, maps: {}}\n",
                                  "per_tenant_overrides: {maps: {read: {max_search_duration: 1h}}}\nper_tenant_overrides: {}\n",
                                  "querier: &pods {replicas: 1, replicas: 2}\ndistributor: *pods\n"])
def test_a_duplicate_is_reported_once(tmp_path, text):
    assert len(with_code(tmp_path, layered(text), CODE)) == 1


@pytest.mark.parametrize("files", [layered("querier: {replicas: 3}\n" * 2),
                                   {"Chart.yaml": umbrella(), "values.yaml": "spans: {}\n" + textwrap.indent(TWICE, "loki:\n  ")}])
def test_a_duplicate_that_costs_tempo_nothing_is_no_finding(tmp_path, files):
    assert with_code(tmp_path, files, CODE) == []
