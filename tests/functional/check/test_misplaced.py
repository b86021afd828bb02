"""What stands in the wrong place is never taken for another setting, or for a key of another chart."""

import pytest
import yaml
from repositories import Report, helmfile, run

GRAPHS = {"metrics_generator": {"processor": {"service_graphs": {"workers": 4}}}}
RATES = {"ingestion": {"rate_limit_bytes": 9000, "burst_size_bytes": 9000}}
STORAGE = {"storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}}}
FILES = {"--overrides": lambda limits: {"overrides": {"maps": RATES | limits}},
         "--config": lambda limits: STORAGE | {"overrides": {"defaults": RATES | limits}}}


@pytest.mark.parametrize("kind", FILES)
def test_a_name_with_two_places_is_not_moved(tmp_path, kind):
    said = run(tmp_path, {"file.yaml": FILES[kind](GRAPHS)}, kind, "file.yaml", "--tempo-version", "2.10", "--fix").stdout
    assert yaml.safe_load((tmp_path / "file.yaml").read_text()) == FILES[kind](GRAPHS)
    (hint,) = [line for line in said.splitlines() if "hint:" in line]
    assert "service_graphs.workers" in hint and "metrics_generator.forwarder" in hint
    assert ("belongs in tempo.yaml" in said) == (kind == "--overrides")


@pytest.mark.parametrize("generator", [{"workers": 4}, {"processor": {"workers": 4}}, {"processor": {"service_graphs": {"worker": 4}}}])
def test_nor_is_it_moved_from_any_other_place(tmp_path, generator):
    file = FILES["--overrides"]({"metrics_generator": generator})
    said = run(tmp_path, {"file.yaml": file}, "--overrides", "file.yaml", "--tempo-version", "2.10", "--fix").stdout
    assert yaml.safe_load((tmp_path / "file.yaml").read_text()) == file
    assert "service_graphs.workers" in said and "metrics_generator.forwarder" in said


@pytest.mark.parametrize(("items", "hint"), [(["span-metrics"], "a level is missing"), ([RATES], 'without "- "')])
def test_a_list_in_a_tenants_place(tmp_path, items, hint):
    report = Report(tmp_path, {"file.yaml": {"overrides": {"metrics_generator_processors": items}}}, "--overrides", "file.yaml")
    assert [hint in one["hint"] for one in report.findings if one["severity"] == "error"] == [True]


@pytest.mark.parametrize("kind", FILES)
@pytest.mark.parametrize("limits", [{"forwarder": {"workers": 3}}, {"rate_strategy": "local"}])
@pytest.mark.parametrize("version", ["3.0.9", "3.1.9", "3.4.0"])
def test_a_misplaced_name_is_an_error_for_a_newer_release_too(tmp_path, kind, limits, version):
    report = Report(tmp_path, {"file.yaml": FILES[kind](limits)}, kind, "file.yaml", "--tempo-version", version)
    assert [one["severity"] for one in report.findings if one["path"].endswith(*limits)] == ["error"]


@pytest.mark.parametrize(("more", "is_judged"), [({}, False), ({"ingester": {"replicas": 3}}, True)])
def test_spare_values_get_the_chart_beside_them_unless_they_fit_the_other(tmp_path, more, is_judged):
    spare = {"tempo": STORAGE | {"retention": "48h"}, "persistence": {"enabled": True}} | more
    report = Report(tmp_path, {"helmfile.yaml": helmfile(values=["values.yaml"]), "values.yaml": STORAGE, "values-laptop.yaml": spare})
    assert ("values-laptop.yaml values/ignored-key" in report.warnings) == is_judged
