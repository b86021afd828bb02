"""The values of today's charts get the verdict of the manifests that Helm renders from them."""

import json

import pytest
from changed_installations import LOSS, PullRequest, codes
from planted_changes import CHANGES, RECORDED, exit_code_for_values, releases_of, values_with
from repositories import Report, flux
from support.draws import draws

PASSING = json.loads(RECORDED.read_text())
DISTRIBUTED = "tempo-distributed"


def findings(root, chart, version, edits):
    return Report(root, {"release.yaml": flux(version, chart=chart, values=values_with(chart, edits))}).findings


@pytest.mark.parametrize(("chart", "change"), [(chart, change) for chart in CHANGES for change in CHANGES[chart]])
def test_a_planted_change_ends_as_it_does_for_the_rendered_manifests(tmp_path, chart, change):
    for version in releases_of(chart)[::-draws(6, 1)]:
        assert exit_code_for_values(tmp_path, chart, version, change) == (version not in PASSING[chart][change].split()), version


@pytest.mark.parametrize(("old", "new"), [("3.3.0", "3.4.0"), ("3.7.2", "3.8.0"), ("3.30.1", "4.0.0"), ("3.3.0", "4.7.0")])
def test_a_bump_between_recorded_releases_loses_nothing(tmp_path, old, new):
    sides = ({"release.yaml": flux(version, values=values_with(DISTRIBUTED, {}))} for version in (old, new))
    assert PullRequest(tmp_path, *sides).said() == []


@pytest.mark.parametrize(("worker", "expected"), [(None, [LOSS]), ("600h", [])])
def test_the_workers_retention_wins_over_the_schedulers_which_wins_over_the_charts(tmp_path, worker, expected):
    def release(scheduler):
        edits = {"tempo.backendWorker.compaction.block_retention": worker,
                 "tempo.backendScheduler.provider.compaction.compaction.block_retention": scheduler}
        return {"release.yaml": flux("3.2.2", chart="tempo", values=values_with("tempo", edits))}

    assert codes(PullRequest(tmp_path, release(None), release("60h")).said()) == expected


@pytest.mark.parametrize("sasl", [
    {"mechanism": "SCRAM-SHA-256", "existingSecret": "kafka"}, {"username": "tempo", "existingSecret": "kafka"},
    {"mechanism": "OAUTHBEARER", "oauthbearer": {"existingSecret": "kafka"}},
    {"mechanism": "AWS_MSK_IAM", "mskIam": {"existingSecret": "kafka"}}], ids=str)
@pytest.mark.parametrize("version", ["4.7.0", "4.x", ""])
def test_kafkas_credentials_from_a_secret_get_no_finding(tmp_path, sasl, version):
    with_secret, plain = ([one["code"] for one in findings(tmp_path, DISTRIBUTED, version, edits)]
                          for edits in ({"ingest.kafka.sasl": sasl}, {}))
    assert with_secret == plain


def test_they_get_no_error_in_values_whose_chart_is_a_guess(tmp_path):
    edits = {"ingest.kafka.sasl": {"mechanism": "SCRAM-SHA-256", "existingSecret": "kafka"}, "distributor.replicas": 2, "stray": 1}
    assert Report(tmp_path, {"tempo-values.yaml": values_with(DISTRIBUTED, edits)}).errors == []


def test_a_mechanism_without_credentials_is_an_error(tmp_path):
    found = findings(tmp_path, DISTRIBUTED, "4.7.0", {"ingest.kafka.sasl.mechanism": "SCRAM-SHA-256"})
    assert [one["code"] for one in found if one["severity"] == "error"] == ["config/contradiction"]


TCP = {"tcpSocket": {"port": "http-metrics"}}


@pytest.mark.parametrize(("edits", "fails"), [
    ({}, True), ({"tempo.readinessProbe": TCP}, True), ({"tempo.readinessProbe": TCP, "tempo.livenessProbe.enabled": False}, False),
    ({"defaults.readinessProbe.httpGet.scheme": "HTTPS", "tempo.livenessProbe": TCP, "querier.livenessProbe.periodSeconds": 5}, False),
    ({"defaults.readinessProbe": TCP, "tempo.livenessProbe": TCP, "querier.livenessProbe.httpGet.port": 3200}, True)], ids=str)
def test_the_probes_of_the_chart_are_merged(tmp_path, edits, fails):
    tls = {"tempo.structuredConfig.server.http_tls_config": {"cert_file": "/tls/tls.crt", "key_file": "/tls/tls.key"},
           "defaults.extraVolumeMounts": [{"name": "tls", "mountPath": "/tls"}]}
    assert any("Probe" in one["message"] for one in findings(tmp_path, DISTRIBUTED, "4.7.0", tls | edits)) == fails


@pytest.mark.parametrize("version", ["1.24.4", "3.2.2"])
@pytest.mark.parametrize("protocol", ["grpc", "http"])
@pytest.mark.parametrize(("receiver", "is_closed"), [(None, False), ({"endpoint": "0.0.0.0:5000"}, True)])
def test_a_receiver_that_is_off_is_no_closed_port(tmp_path, version, protocol, receiver, is_closed):
    found = findings(tmp_path, "tempo", version, {"tempo.receivers.otlp.protocols": {protocol: receiver}})
    assert ("config/closed-port" in [one["code"] for one in found]) == is_closed
