"""How `check` follows the elements of Argo CD's ApplicationSets."""

import pytest
from chart_releases import application_set, found_in
from repositories import GOOD, Report, an_object, umbrella
from support.program import check_json


def test_each_element_of_an_application_set_is_a_release_with_its_values(tmp_path):
    source = {"repoURL": "https://example.com", "chart": "{{ .chart }}", "targetRevision": "2.2.4",
              "helm": {"valueFiles": ["$own/{{.site}}.yaml"]}}
    elements = [{"site": site, "chart": chart} for site, chart in (("north", "tempo"), ("south", "tempo"), ("logs", "loki"))]
    spec = {"generators": [{"list": {"elements": elements}}], "template": {"spec": {"sources": [source]}}}
    good = {"persistence": {"enabled": True}}
    found, = found_in(tmp_path, {"set.yaml": an_object("argoproj.io/v1alpha1", "ApplicationSet", spec=spec),
                                 "north.yaml": good, "south.yaml": good | {"replica": 1}})
    assert found["file"].endswith("south.yaml")
    assert [one["complete"] for one in check_json(tmp_path)[1]["installations"]] == [True, True]


@pytest.mark.parametrize(("template", "keep", "codes", "is_complete"), [
    ("{{keep}}", "96h", ["manifest/no-volume"], True), ("{{keep}}", "4d", ["config/wrong-type"], True),
    ("{{ lower .keep }}", "96H", [], False)])
def test_an_element_fills_in_a_parameter_or_leaves_it_unknown(tmp_path, template, keep, codes, is_complete):
    helm = {"parameters": [{"name": "tempo.retention", "value": template}]}
    source = {"repoURL": "https://example.com", "chart": "tempo", "targetRevision": "2.2.4", "helm": helm}
    spec = {"generators": [{"list": {"elements": [{"keep": keep}]}}], "template": {"spec": {"source": source}}}
    found = found_in(tmp_path, {"set.yaml": an_object("argoproj.io/v1alpha1", "ApplicationSet", spec=spec)})
    assert [one["code"] for one in found] == codes
    assert [one["complete"] for one in check_json(tmp_path)[1]["installations"]] == [is_complete]


def test_an_element_of_an_application_set_is_listed_once(tmp_path):
    element = {"chart": "tempo-distributed", "version": "1.61.3", "app": "spans", "team": "a", "wave": "3"}
    report = Report(tmp_path, {"set.yaml": application_set([element], chart="{{ .chart }}")})
    assert report.complete == [False]
    assert ["for this element" in gap["reason"] for gap in report.gaps] == [True]


@pytest.mark.parametrize("files, is_complete", [(["../../site/{{ .name }}.yaml"], False), (["values.yaml"], True)])
def test_a_chart_is_partial_if_a_set_may_add_values(tmp_path, files, is_complete):
    installer = application_set([{"name": "all"}], path="stack/{{ .name }}", helm={"valueFiles": files})
    report = Report(tmp_path, {"set.yaml": installer, "stack/all/Chart.yaml": umbrella(), "stack/all/values.yaml": {"spans": GOOD}})
    assert report.complete == [is_complete]
