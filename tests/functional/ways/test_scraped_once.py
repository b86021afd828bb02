"""Each pod of Tempo has exactly one target that works, or there is a finding whose hint leads there."""

import copy
import json
import re

import pytest
import yaml
from fake_api_server import FakeApiServer
from guarded_cluster import GuardedCluster, apply_patch
from repositories import text, write
from reviews import review
from stored_objects import monitor, querier
from support import objects as built
from support.draws import draws
from support.program import Serve, run
from support.scrapes import SCRAPE, TEMPO, drawn, targets, workload

CODES = {"manifest/scraped-twice", "manifest/scrape-fails"}
SEEDS = range(40)


@pytest.fixture(scope="module")
def admitted(certs, tmp_path_factory):
    with Serve(certs, tmp_path_factory.mktemp("scrapes") / "log") as server:
        def admit(objects):
            stored = copy.deepcopy(objects)
            for one in stored:
                if one["kind"] == "Service":
                    apply_patch(server.post("mutate", review(one)).review, one)
            return stored
        yield admit


def hints(report, codes=CODES):
    return [one["hint"] for result in report["results"] for one in result["findings"] if one["code"] in codes]


def checked(objects, *arguments):
    return json.loads(run("check", "--format", "json", *arguments, "-", stdin=text(*objects)).stdout)


def is_right(objects, served):
    return all(own == [served] for own in targets(objects).values())


def follow(hint, objects):
    kind, name = re.search(r"(Service|Deployment|\w+Monitor) ([\w-]+)", hint).groups()
    (one,) = (one for one in objects if (one["kind"], one["metadata"]["name"]) == (kind, name))
    annotations = one["spec"].get("template", one)["metadata"].setdefault("annotations", {})
    if found := re.match(r'set the annotation (\S+): "(\w+)"', hint):
        annotations[found[1]] = found[2]
    elif hint.startswith(f"remove {SCRAPE}"):
        del annotations[SCRAPE]
    elif hint.startswith("narrow the selector of PodMonitor"):
        left_out = hint.partition("the pods of Deployment ")[2]
        assert left_out in [other["metadata"]["name"] for other in objects if other["kind"] == "Deployment"]
        one["spec"]["selector"]["matchLabels"]["example.com/monitored"] = "true"
    else:
        assert hint.startswith(f"remove {kind}")
        objects.remove(one)


def test_the_installations_vary(admitted):
    assert 5 <= sum(is_right(admitted(objects), served) for objects, served in map(drawn, SEEDS)) <= 20


@pytest.mark.parametrize("seed", SEEDS[:draws(10, 40)])
def test_a_finding_lasts_as_long_as_the_state_and_its_hint_ends_it(admitted, policy, seed):
    objects, served = drawn(seed)
    stored = admitted(objects)
    without_rule = policy("extends: default\nservices: [{name: component-metrics, mode: 'off'}]")
    assert bool(hints(checked(objects))) == bool(hints(checked(stored, "--policy", without_rule))) != is_right(stored, served)
    for _ in range(16):
        report = checked(stored)
        if not hints(report):
            break
        follow(hints(report)[0], stored)
        stored = admitted(stored)
    assert is_right(stored, served) and not hints(report, {"service/different-value"})


def assert_no_worse(before, after, served):
    for name, own in targets(after).items():
        assert own in (targets(before)[name], [served]) or served not in targets(before)[name] and own.count(served) == 1


@pytest.mark.parametrize("seed", SEEDS[:draws(6, 16)])
def test_neither_fix_nor_a_printed_command_causes_it(admitted, tmp_path, seed):
    objects, served = drawn(seed)
    write(tmp_path, {f"tempo/{i:02}.yaml": text(one) for i, one in enumerate(objects)})
    run("check", "--fix", "tempo", cwd=tmp_path)
    assert_no_worse(objects, [yaml.safe_load(file.read_text()) for file in sorted(tmp_path.glob("tempo/*"))], served)
    with FakeApiServer(None, tmp_path) as api:
        api.objects["servicemonitors"] = {}
        api.store(*objects)
        report = api.scan("--allow-plain-http").stdout.decode()
    names = " ".join(re.findall(r"patch service (.*?) --type", report)).split()
    assert_no_worse(objects, [admitted([one])[0] if one["metadata"]["name"] in names else one for one in objects], served)
    is_certain = any("scrape-fails" in line or ("scraped-twice" in line and "obeys both" not in line) for line in report.splitlines())
    assert ("not ready" in report) == is_certain and ("[manifest/scrape" in report) != is_right(admitted(objects), served)


def test_the_webhook_warns_once_of_pods_that_ask_to_be_scraped(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as cluster:
        said = [cluster.write(workload("read", TEMPO, 3200, one)).warnings for one in ({}, {SCRAPE: "true"}, {SCRAPE: "true", "a": "b"})]
    assert ["scraped-twice" in str(one) for one in said] == [False, True, False]


@pytest.mark.parametrize(("values", "is_said"), [("gateway: {service: {annotations: {a: b}}}", True), ("gateway: {replicas: 2}", False)])
def test_check_says_that_the_services_of_values_are_not_checked(tmp_path, values, is_said):
    write(tmp_path, {"values.yaml": values})
    done = run("check", "--values", "values.yaml", "--chart", "tempo-distributed@2.26.2", cwd=tmp_path)
    assert (b"values.yaml:1: the annotations of Services are not checked" in done.stderr) == is_said


def test_without_its_pods_a_service_is_compared_with_its_monitors(admitted):
    objects = [querier(), querier("other", TEMPO), monitor("m", {"app.kubernetes.io/instance": "t"})]
    for state, words in ((objects, "port 3200 would be scraped twice: by"), (admitted(objects), "port 3200 is scraped twice")):
        found = [(result["name"], words in one["message"]) for result in checked(state)["results"] for one in result["findings"]]
        assert found == [("querier", True)]


def installation(annotations=None, **endpoint):
    """A querier whose Service has its port by number, and the annotations or the endpoint that scrape it."""
    ports = [{"name": "metrics", "containerPort": 3200}, {"name": "gossip", "containerPort": 7946}]
    pods = built.workload(built.with_container(ports=ports))
    pods["spec"]["template"]["metadata"]["annotations"] = annotations or {}
    watcher = built.manifest("monitoring.coreos.com/v1", "ServiceMonitor",
                             spec={"selector": {"matchLabels": built.TEMPO}, "endpoints": [endpoint]})
    config = built.config_map({"tempo.yaml": "storage: {trace: {backend: gcs, gcs: {bucket_name: b}}}"})
    return [config, pods, *([watcher, built.service()] if endpoint else [])]


def messages(stored):
    return [one["message"] for result in checked(stored)["results"] for one in result["findings"] if one["code"] in CODES]


@pytest.mark.parametrize(("endpoint", "is_target"), [
    ({"targetPort": "metrics"}, True), ({"port": "http-.*"}, True), ({"path": "/metrics"}, True), ({"targetPort": 3200}, True),
    ({"targetPort": "http-metrics"}, False), ({"port": "http"}, False), ({"relabelings": [{"action": "keep"}]}, False)], ids=str)
def test_a_monitors_port_is_matched_as_by_the_operator(endpoint, is_target):
    assert ["if a collector obeys both" in one for one in messages(installation(**endpoint))] == [True] * is_target


def test_a_scrape_through_a_mesh_is_no_finding_and_one_of_the_gossip_port_is():
    meshed = installation(port="http-metrics", scheme="https")
    meshed[-1]["metadata"]["annotations"] = {SCRAPE: "false"}
    assert messages(meshed) == messages(installation(annotations={SCRAPE: "true", "prometheus.io/port": "4191"})) == []
    assert messages(installation(annotations={SCRAPE: "true"})) == [
        "the scrape by the pods' annotations fails: its port is 7946, and Tempo serves 3200"]


def test_a_monitor_beside_an_annotation_does_not_block_enforcing(tmp_path):
    with FakeApiServer(None, tmp_path) as api:
        api.objects["servicemonitors"] = {}
        api.store(*(built.modified(one, built.with_metadata(uid=one["kind"])) for one in installation(port="http-metrics")))
        report = api.scan("--allow-plain-http").stdout.decode()
    assert "manifest/scraped-twice" in report and "  ready\n" in report and "--annotate" not in report


def test_no_scrape_is_sent_to_a_port_that_tempo_is_told_to_leave():
    config = built.config_map({"tempo.yaml": "server: {http_listen_port: 8080}\nstorage: {trace: {backend: gcs, gcs: {bucket_name: a}}}\n"})
    report = run("check", "-", stdin=yaml.safe_dump_all([config, built.workload(), built.service()])).stdout.decode()
    assert "set 'server.http_listen_port' to 3200" in report and not re.search(r"hint:.*8080", report)


def twin_services(*modifiers):
    headless = (built.named("a-twin"), built.with_spec(clusterIP="None"), built.with_labels({"prometheus.io/service-monitor": "false"}))
    return [built.service(*headless, *modifiers), built.service(*modifiers), built.workload()]


def test_the_only_monitor_is_narrowed_and_not_removed():
    objects = [*twin_services(built.with_annotations({SCRAPE: "false"})), monitor("all", built.TEMPO)]
    assert hints(checked(objects)) == ["narrow the selector of ServiceMonitor all, so that it leaves out Service a-twin"]


def test_a_value_that_the_chart_gives_to_both_services_is_removed(admitted):
    of_chart = built.with_labels({"helm.sh/chart": "tempo-2.4.0"})
    report = checked(twin_services(of_chart, built.with_annotations({SCRAPE: "true"})))
    advice, = set(hints(report, {"manifest/scraped-twice", "service/different-value"}))
    assert advice.endswith(f"remove {SCRAPE} from the chart's value service.annotations")
    assert [one["metadata"]["annotations"][SCRAPE] for one in admitted(twin_services(of_chart))[:2]] == ["false", "true"]
