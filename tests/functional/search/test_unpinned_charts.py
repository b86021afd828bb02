"""A chart from the current repository without a version is also checked as the newest release, which is only a guess."""

import pytest
from chart_releases import KAFKA, PARTS, SINGLE, STORED
from repositories import TYPO, Report, an_object, run, text

ADDRESS = "https://grafana-community.github.io/helm-charts"
REGISTRY = "oci://ghcr.io/grafana-community/helm-charts"
FOR_TEMPO_2 = {PARTS: STORED | {"compactor": {"config": {"compaction": {"block_retention": "240h"}}}},
               SINGLE: {"persistence": {"enabled": True}, "tempo": {"ingester": {"max_block_duration": "10m"}}}}


def script(chart, values, flags=""):
    return {"up.sh": f"helm repo add charts {ADDRESS}\nhelm install spans charts/{chart} {flags} -f spans.yaml\n", "spans.yaml": values}


def by_flux(chart, values):
    source = {"chart": chart, "sourceRef": {"kind": "HelmRepository", "name": "charts"}}
    return {"app.yaml": text(an_object("source.toolkit.fluxcd.io/v1", "HelmRepository", "charts", spec={"url": ADDRESS}),
                             an_object("helm.toolkit.fluxcd.io/v2", "HelmRelease", spec={"chart": {"spec": source}, "values": values}))}


def by_argo(chart, values):
    source = {"repoURL": ADDRESS, "chart": chart, "helm": {"valuesObject": values}}
    return {"app.yaml": an_object("argoproj.io/v1alpha1", "Application", spec={"source": source})}


TOOLS = {
    "script": script,
    "OCI": lambda chart, values: {"up.sh": f"helm install spans {REGISTRY}/{chart} -f spans.yaml\n", "spans.yaml": values},
    "usual alias": lambda chart, values: {"up.sh": f"helm install spans grafana-community/{chart} -f spans.yaml\n", "spans.yaml": values},
    "Flux": by_flux,
    "Argo CD": by_argo,
    "helmfile": lambda chart, values: {"helmfile.yaml": {"repositories": [{"name": "charts", "url": ADDRESS}],
                                                         "releases": [{"name": "spans", "chart": f"charts/{chart}", "values": [values]}]}},
    "Terraform": lambda chart, values: {"spans.yaml": values, "main.tf": (
        f'resource "helm_release" "spans" {{\n  name = "spans"\n  repository = "{ADDRESS}"\n  chart = "{chart}"\n'
        '  values = [file("spans.yaml")]\n}\n')},
    "kustomize": lambda chart, values: {"kustomization.yaml": {"helmCharts": [{"name": chart, "repo": ADDRESS, "valuesInline": values}]}},
    "umbrella": lambda chart, values: {"values.yaml": {chart: values}, "Chart.yaml": {
        "apiVersion": "v2", "name": "all", "version": "1.0.0", "dependencies": [{"name": chart, "repository": ADDRESS}]}},
}


def messages(report):
    return sorted(found["message"] for found in report.findings)


@pytest.mark.parametrize("chart", FOR_TEMPO_2)
@pytest.mark.parametrize("tool", TOOLS)
def test_values_for_tempo_2_get_warnings_and_the_report_names_the_assumption(tmp_path, tool, chart):
    report = Report(tmp_path, TOOLS[tool](chart, FOR_TEMPO_2[chart]))
    assert "values/ignored-key" in [found["code"] for found in report.findings]
    assert (report.errors, report.complete) == ([], [False])
    assert ["the chart has no version" in gap["reason"] for gap in report.gaps] == [True]


@pytest.mark.parametrize("chart", FOR_TEMPO_2)
def test_the_findings_are_those_of_the_widest_constraint(tmp_path, chart):
    unpinned = Report(tmp_path / "a", script(chart, FOR_TEMPO_2[chart]))
    widest = Report(tmp_path / "b", script(chart, FOR_TEMPO_2[chart], "--version '*'"))
    assert (messages(unpinned), unpinned.versions) == (messages(widest), widest.versions)


def test_a_file_given_to_values_is_checked_in_the_same_way(tmp_path):
    report = Report(tmp_path, by_argo(PARTS, FOR_TEMPO_2[PARTS]), "--values", "app.yaml")
    assert (set(report.warnings), report.complete) == ({"app.yaml values/ignored-key"}, [False])


@pytest.mark.parametrize("values", [
    FOR_TEMPO_2[PARTS],
    STORED | {"tempo": {"structuredConfig": {"ingester": {"max_block_duration": "10m"}}}},
    STORED | {"per_tenant_overrides": {"shop": {"ingestion_rate_limit_bytes": 9000, "ingestion_burst_size_bytes": 9000}}},
    STORED | {"overrides": {"shop": {"ingestion": {"rate_limit_bytes": 9000, "burst_size_bytes": 9000}}}},
])
def test_the_guess_neither_fails_the_check_nor_edits_the_values(tmp_path, values):
    report = Report(tmp_path, script(PARTS, values))
    assert report.warnings
    assert report.errors == []
    assert run(tmp_path, {}, ".", "--fix").returncode == 0
    assert (tmp_path / "spans.yaml").read_text() == text(values)


def test_a_typo_that_every_tempo_refuses_stays_one_error_with_its_fix(tmp_path):
    report = Report(tmp_path, script(PARTS, STORED | KAFKA | TYPO))
    assert [found["severity"] for found in report.findings if found["code"] == "overrides/unknown-field"] == ["error"]
    assert report.complete == [False]
    run(tmp_path, {}, ".", "--fix")
    assert "rate_limit_bytes:" in (tmp_path / "spans.yaml").read_text()


def test_an_outage_of_every_tempo_stays_an_outage(tmp_path):
    no_rate = {"multitenancyEnabled": True, "per_tenant_overrides": {"shop": {"global": {"max_bytes_per_trace": 9000}}}}
    done = run(tmp_path, script(PARTS, STORED | KAFKA | no_rate), ".")
    assert (done.returncode, "with an outage" in done.stdout, "the chart has no version" in done.stdout) == (1, True, True)


def test_no_hint_advises_a_field_that_the_newest_tempo_refuses(tmp_path):
    misplaced = {"queryFrontend": {"config": {"search": {"query_ingesters_until": "20m"}}}}
    report = Report(tmp_path, script(PARTS, FOR_TEMPO_2[PARTS] | misplaced))
    assert report.findings and not [found for found in report.findings if "query_ingesters_until" in f"{found['hint']} {found['message']}"]


def test_a_typo_is_not_corrected_to_a_field_that_the_newest_tempo_refuses(tmp_path):
    values = STORED | {"tempo": {"structuredConfig": {"query_frontend": {"search": {"query_ingester_until": "20m"}}}}}
    [found] = [found for found in Report(tmp_path, script(PARTS, values)).findings if "query_ingester_until" in found["message"]]
    assert (found["severity"], "query_ingesters_until" in found["hint"]) == ("error", False)
    run(tmp_path, {}, ".", "--fix")
    assert (tmp_path / "spans.yaml").read_text() == text(values)


def test_a_pinned_release_with_the_same_values_gets_no_finding_from_the_guess(tmp_path):
    files = script(PARTS, FOR_TEMPO_2[PARTS])
    files["up.sh"] += f"helm install old charts/{PARTS} --version 2.26.2 -n old -f spans.yaml\n"
    report = Report(tmp_path, files)
    assert {tuple(found["installations"]) for found in report.findings if found["code"] == "values/ignored-key"} == {("up.sh:2",)}
    assert report.complete == [False, True]


@pytest.mark.parametrize(("files", "arguments"), [
    (script(PARTS, FOR_TEMPO_2[PARTS]), ["--chart", f"{PARTS}@2.26.2"]),
    (script(PARTS, f"# tempo-admission/chart: {PARTS}@2.26.2\n" + text(FOR_TEMPO_2[PARTS])), []),
    (TOOLS["umbrella"](PARTS, FOR_TEMPO_2[PARTS]) | {"Chart.lock": {"dependencies": [{"name": PARTS, "version": "2.26.2"}]}}, []),
    ({"up.sh": f"helm install spans {PARTS} --repo https://example.com -f spans.yaml\n", "spans.yaml": FOR_TEMPO_2[PARTS]}, []),
])
def test_nothing_is_assumed_if_the_version_is_named_or_the_repository_is_another(tmp_path, files, arguments):
    report = Report(tmp_path, files, ".", *arguments)
    assert (report.findings, report.gaps) == ([], [])
