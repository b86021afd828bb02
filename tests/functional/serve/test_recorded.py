"""Recordings of real programs: charts rendered by Helm, AdmissionReviews of an API server, verdicts of real Tempos."""

import base64
import json

import pytest
import recordings
import yaml
from program import check_json, run
from support.draws import sample_of

SAMPLE_STEP = 40  # every 40th recorded verdict; the tempo room's own test judges all of them
# What the published charts are, under the names of ours.
PUBLISHED = {
    "tempo-distributed-1.61.3-default": "tempo-distributed-1.61.3",
    "tempo-distributed-1.61.3-enterprise": "tempo-distributed-1.61.3-everything",
    "tempo-distributed-2.26.2-default": "tempo-distributed-2.26.2",
}
every_source = pytest.mark.parametrize("source", recordings.SOURCES)


@every_source
def test_every_rendered_chart_is_patched_and_good(source):
    for name, text in recordings.charts(source).items():
        code, report = check_json("-", stdin=text)
        assert code == 0, name
        assert report["summary"]["denied"] == 0, name
        single = not name.startswith("tempo-distributed-")
        assert report["summary"]["patched"] >= (1 if single else 8), name
        rings = [result["patch"] for result in report["results"] if result["name"].endswith("gossip-ring")]
        expected = [{"prometheus.io/scrape": "false"}]
        assert [[op["value"] for op in patch] for patch in rings] == ([] if single else [expected]), name


def test_charts_have_the_services_of_the_published_ones():
    """How many Services each published chart renders: by default, and with everything on."""
    counts = {name: len(services_of(text)) for name, text in recordings.charts("committed").items()}
    assert counts == {
        "tempo-distributed-1.61.3": 10, "tempo-distributed-1.61.3-everything": 18,
        "tempo-distributed-2.26.2": 10, "tempo-distributed-2.26.2-everything": 24,
        "tempo-distributed-4.7.0": 11, "tempo-distributed-4.7.0-everything": 18,
        "tempo": 2, "tempo-everything": 2,
    }


def test_the_largest_tempo_yaml_with_1000_tenants_is_read_to_the_end():
    """As the single binary's chart stores them: one object, one budget."""
    cases = recordings.lines(recordings.OVERRIDES.with_name("config_cases.jsonl.gz"))
    config = max((case["yaml"] for case in cases if case["tempo"]["3.0"] == "accept" and "yaml" in case
                  and not case["name"].startswith("syntax")), key=len)
    tenants = "".join(f"  tenant-{n}:\n    ingestion: {{rate_limit_bytes: 1, burst_size_bytes: {n}}}\n" for n in range(1000))
    both = {"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": "tempo", "labels": {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/version": "3.0.3"}},
            "data": {"tempo.yaml": config, "overrides.yaml": "overrides:\n" + tenants}}
    _, report = check_json("-", stdin=json.dumps(both))
    [result] = report["results"]
    assert result["tempoAccepts"] is True, result["findings"][:3]


if "beside" in recordings.SOURCES:
    @pytest.mark.parametrize("published", PUBLISHED)
    def test_charts_render_what_the_published_ones_do(published):
        theirs = recordings.charts("beside")[published]
        ours = recordings.charts("committed")[PUBLISHED[published]]
        assert config_maps_of(ours) == config_maps_of(theirs)
        everything = ours_by_name(services_of(theirs), services_of(ours), published)
        for name, (their, our) in everything.items():
            assert our["ports"].items() >= their["ports"].items(), name
            assert {**our, "ports": None} == {**their, "ports": None}, name
            if not PUBLISHED[published].endswith("-everything"):
                assert our["ports"] == their["ports"], name


def ours_by_name(theirs, ours, published):
    """{name: (theirs, ours)}. With everything on, ingesters are by zone and nginx is there: the published file has
    neither."""
    if published.endswith("-enterprise"):
        assert theirs.keys() - ours.keys() == {"t-tempo-ingester"}
    else:
        assert theirs.keys() == ours.keys()
    return {name: (theirs[name], ours[name]) for name in theirs.keys() & ours.keys()}


def objects_of(text, kind):
    return [obj for obj in yaml.safe_load_all(text) if obj and obj["kind"] == kind]


def services_of(text):
    """{name: what an admission webhook looks at}."""
    return {service["metadata"]["name"]: {
        "labels": service["metadata"]["labels"],
        "annotations": service["metadata"].get("annotations", "none"),
        "headless": service["spec"].get("clusterIP"),
        "notReady": service["spec"].get("publishNotReadyAddresses", False),
        "selector": service["spec"]["selector"],
        "ports": {port["name"]: (port["port"], port["targetPort"], port.get("protocol", "TCP"))
                  for port in service["spec"]["ports"]},
    } for service in objects_of(text, "Service")}


def config_maps_of(text):
    return {obj["metadata"]["name"]: (obj["metadata"]["labels"], sorted(obj["data"]))
            for obj in objects_of(text, "ConfigMap")}


@every_source
def test_charts_are_judged_with_their_containers_flags(source):
    for name, text in recordings.charts(source).items():
        configured = "-config.file=/conf/tempo.yaml"
        expanding = text.replace(f"- {configured}", f"- {configured}\n            - -config.expand-env=true")
        if "license:" in text or expanding == text:  # an enterprise build, or a stand-in without workloads
            continue
        for render, is_refused in ((text, True), (expanding, False)):
            render = render.replace("http_listen_port: 3200", "http_listen_port: ${PORT}")
            _, report = check_json("-", stdin=render)
            found = [finding["code"] for result in report["results"] for finding in result["findings"]]
            assert ("config/wrong-type" in found) is is_refused, name


@every_source
def test_every_recorded_review_is_answered_by_check_and_review(source, tmp_path):
    file = tmp_path / "review.json"
    for recorded in sample_of(recordings.reviews(source)):
        file.write_text(recorded["body"])
        answer = run("review", "--phase", recorded["phase"], file)
        assert answer.returncode == 0, recorded["name"]
        body = json.loads(answer.stdout)
        _, report = check_json("--phase", recorded["phase"], file)
        assert report["summary"]["objects"] == 1, recorded["name"]
        for result in report["results"]:
            assert result["allowed"] == body["response"]["allowed"], recorded["name"]
            sent = json.loads(base64.b64decode(body["response"].get("patch", "W10=")))
            # `check` does not report the webhook's own record of a ConfigMap's change.
            assert result["patch"] == [step for step in sent if "last-change" not in json.dumps(step)], recorded["name"]


@every_source
def test_faults_of_a_recorded_review_are_named(source):
    bad, = [review["body"] for review in recordings.reviews(source)
            if "overrides-bad-create" in review["name"] and review["phase"] == "validate"]
    _, report = check_json("-", stdin=bad)
    codes = {finding["code"] for finding in report["results"][0]["findings"]}
    assert {"overrides/unknown-field", "overrides/null-tenant"} <= codes


@every_source
def test_check_overrides_agrees_with_the_recorded_verdicts_of_tempo(source, tmp_path):
    cases = recordings.overrides(source)[::SAMPLE_STEP]
    files = []
    for index, case in enumerate(cases):
        file = tmp_path / f"{index}.yaml"
        file.write_bytes(base64.b64decode(case["yaml_base64"]) if "yaml_base64" in case
                         else case["yaml"].encode())
        files.append(file)
    for version in cases[0]["tempo"]:
        _, report = check_json("--overrides", "--tempo-version", version, *files)
        verdicts = {result["file"]: result["tempoAccepts"] for result in report["results"]}
        wrong = [case["name"] for case, file in zip(cases, files)
                 if verdicts[str(file)] != (case["tempo"][version] == "accept")]
        assert wrong == [], version
