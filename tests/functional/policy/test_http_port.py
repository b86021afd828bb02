"""A labelled Service with Tempo's HTTP port is annotated, or is told why not."""

import itertools
import json

import pytest
from guarded_cluster import GuardedCluster
from reviews import annotations_added, review
from support.objects import TEMPO, in_namespace, named, with_annotations, with_labels, with_spec
from support.program import check_json, run
from support.without_chart import own_service

DEFAULT = "extends: default\n"
NAMED = DEFAULT + "services: [{name: http-port-metrics}]\n"
HEADLESS = with_spec(clusterIP="None")


def labelled(*modifiers):
    return own_service(with_labels(TEMPO), *modifiers)


@pytest.fixture
def answer(policy):
    def ask(rules, service, phase="validate"):
        done = run("review", "--phase", phase, "--policy", policy(rules), stdin=review(service))
        assert done.stdout, done.stderr
        return json.loads(done.stdout)["response"]
    return ask


@pytest.mark.parametrize("rules", [DEFAULT, NAMED])
def test_exactly_one_of_the_two_happens_and_only_once(certs, tmp_path, rules):
    ports = [([{"port": 3100}], "3100"), ([{"name": "a", "port": 80, "targetPort": 3200}], "3200"),
             ([{"name": "a", "port": 3100}, {"name": "b", "port": 3200, "targetPort": "web"}], "3200"),
             ([{"name": "a", "port": 3200, "targetPort": 80}], "80"),
             ([{"name": "a", "port": 3200, "targetPort": 4318}, {"name": "b", "port": 81, "targetPort": 3200}], "3200"),
             ([{"name": "http", "port": 4318}], None), ([{"port": 3200, "protocol": "UDP"}], None)]
    with GuardedCluster(certs, tmp_path, rules) as cluster:
        for (listed, number), address, is_stored in itertools.product(ports, ["None", None], [False, True]):
            form = with_spec(ports=listed, clusterIP=address)
            cluster.stored.clear()
            if is_stored:
                assert not cluster.write(own_service(form)).warnings
            warnings = cluster.write(labelled(form)).warnings
            annotated = cluster.stored["spans"]["metadata"].get("annotations", {}).get("prometheus.io/port")
            assert annotated == (None if address else number)
            if number and not annotated:
                assert warnings[-1].endswith(f"annotate service spans prometheus.io/scrape=true prometheus.io/port={number}")
                assert "scrape=false" in warnings[0]
            else:
                assert not warnings
            assert not cluster.write(labelled(form, with_labels({"edited": "again"}))).warnings


@pytest.mark.parametrize("rules", [DEFAULT, NAMED])
@pytest.mark.parametrize("exception", [
    with_labels({"helm.sh/chart": "tempo-distributed-2.26.2"}),
    with_labels({"helm.sh/chart": "grafana-tempo-5.0.3"}), with_labels({"app.kubernetes.io/managed-by": "tempo-operator"}),
    with_annotations({"prometheus.io/scrape": "false"}), in_namespace("kube-system"), with_spec(type="ExternalName")])
def test_charts_the_operator_and_opt_outs_get_neither(answer, rules, exception):
    assert "patch" not in answer(rules, labelled(exception), "mutate")
    assert "warnings" not in answer(rules, labelled(exception, HEADLESS))


def test_an_own_chart_called_tempo_is_treated_like_any_other(answer):
    own, other = (labelled(with_labels({"helm.sh/chart": chart})) for chart in ("tempo-0.1.0", "tracing-0.1.0"))
    assert annotations_added(answer(DEFAULT, own, "mutate"))["prometheus.io/port"] == "3200"
    assert answer(DEFAULT, own) == answer(DEFAULT, other)


@pytest.mark.parametrize("phase", ["mutate", "validate"])
@pytest.mark.parametrize("port", [3100, 3200])
def test_the_rule_changes_nothing_for_grafanas_chart_called_tempo(answer, port, phase):
    """Every release of that chart, from 0.5.0 to 2.2.4, has this name for the port."""
    service = labelled(with_labels({"helm.sh/chart": "tempo-1.24.4"}), with_spec(ports=[{"name": "tempo-prom-metrics", "port": port}]))
    assert answer(DEFAULT, service, phase) == answer(DEFAULT + "services: [{name: http-port-metrics, mode: 'off'}]", service, phase)


@pytest.mark.parametrize("change", [
    "mode: audit", "services: [{name: http-port-metrics, mode: 'off'}]",
    "services: [{name: http-port-metrics, skipWhenLabel: {app: spans}}]", "services: [{name: http-port-metrics, namespaces: [other]}]",
    "suppressions: [{code: service/not-scraped, reason: static jobs}]"])
def test_a_policy_that_wants_no_annotations_there_is_silent(answer, change):
    assert "warnings" not in answer(DEFAULT + change, labelled(HEADLESS))


def test_the_line_follows_the_mode_of_the_policy(answer):
    assert "patch" not in answer(DEFAULT + "mode: audit", labelled(), "mutate")


def test_the_longest_names_keep_the_command(answer):
    assert answer(DEFAULT, labelled(HEADLESS, named("s" * 63), in_namespace("n" * 63)))["warnings"][-1].endswith("port=3200")


def test_an_own_rule_of_that_name_inherits_nothing(answer):
    own = DEFAULT + "services: [{name: http-port-metrics, selector: {matchLabels: {app: spans}}, annotations: {a: b}}]"
    assert set(annotations_added(answer(own, own_service(HEADLESS), "mutate"))) == {"a"}
    assert "patch" not in answer(DEFAULT + "configs: [{name: http-port-metrics, names: [a], key: b}]", labelled(), "mutate")


OWN_RULE = "- {name: mine, selector: {matchLabels: {app: spans}}, annotations: {%s}}\n"


@pytest.mark.parametrize(("rules", "key", "value"), [
    ("services:\n" + OWN_RULE % "prometheus.io/scrape: 'false'", "prometheus.io/scrape", "false"),
    ("services:\n" + OWN_RULE % "prometheus.io/port: '9400'", "prometheus.io/port", "9400"),
    ("commonAnnotations: {prometheus.io/path: /stats}\nservices:\n" + OWN_RULE % "", "prometheus.io/path", "/stats"),
    ("commonAnnotations: {prometheus.io/path: /stats, prometheus.io/port: '9400', prometheus.io/scrape: 'true'}\n",
     "prometheus.io/port", "9400"),
    ("services:\n" + OWN_RULE % "prometheus.io/path: /stats" + "- {name: http-port-metrics, annotations: {prometheus.io/path: /named}}\n",
     "prometheus.io/path", "/named"),
], ids=["opt-out", "port", "common path", "only common values", "named"])
def test_the_rule_displaces_no_value_of_the_policy(answer, policy, rules, key, value):
    assert annotations_added(answer(DEFAULT + rules, labelled(), "mutate"))[key] == value
    assert "'http-port-metrics' can both match" not in run("policy", "validate", policy(DEFAULT + rules)).stdout.decode()


def test_check_has_the_same_cure_and_leads_to_no_other_port():
    def left_out(service):
        return check_json("-", stdin=json.dumps(service))[1]["unselectedServices"][0]

    assert left_out(labelled(HEADLESS))["hint"].endswith("prometheus.io/port=3200")
    assert "http-metrics" not in str(left_out(labelled(with_spec(ports=[{"name": "otlp", "port": 4317}]))))


@pytest.mark.parametrize(("ports", "template"), [("0", "1"), ("65536", "1"), ("1", "0"), ("1", "3200x"), ("1", "1 70000"), ("1", "")])
def test_a_number_that_no_port_has_is_an_error(policy, ports, template):
    rule = f"services: [{{name: a, selector: {{}}, ports: [{ports}], annotations: {{a: '{{{{ port {template} }}}}'}}}}]"
    assert b"65535" in run("policy", "validate", policy(rule)).stdout
