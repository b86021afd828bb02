"""A server that reads ConfigMaps: when it refuses a workload, and that it quotes nothing of them."""

import json

import pytest
from fake_api_server import FakeApiServer, Handler
from reviews import GOOD_TENANT, TEMPO
from rollouts import STORAGE, resource, review_of, workload
from support.objects import modified, pod_of

REFUSED = "[manifest/would-not-start]"
CONFIG = STORAGE + "overrides: {per_tenant_override_config: /runtime/overrides.yaml}\n"
FLAT = "overrides:\n  hush-tenant: {ingestion_rate_limit_bytes: 4242424, ingestion_burst_size_bytes: 4242424}\n"
TYPO = CONFIG + "hush_key: hush-value\n"
OLD, PATCHED, NEW = workload(), workload("2.10.8"), workload("3.0.3", "3.0.3")


class StoredHandler(Handler):
    def do_GET(self):
        name = self.path.rsplit("/", 1)[1]
        data = self.server.api.stored.get(name)
        if data is None:
            self.answer(404, {"kind": "Status", "reason": "NotFound"})
        else:
            self.answer(
                200,
                {
                    "apiVersion": "v1",
                    "kind": "ConfigMap",
                    "data": data,
                    "metadata": {"name": name, "namespace": "tempo", "labels": self.server.api.labels},
                },
            )


class Cluster:
    def __init__(self, api, serve):
        self.api, self.serve = api, serve
        api.stored, api.labels = {}, TEMPO
        self.store()
        self.start()

    def start(self, *flags):
        self.server = self.serve("--read-configmaps", *self.api.flags, "--drain-delay", "0s", *flags)

    def store(self, config=CONFIG, tenants=GOOD_TENANT):
        self.api.stored |= {"lake-config": {"tempo.yaml": config}, "lake-runtime": {"overrides.yaml": tenants}}

    def ask(self, new, old=OLD, **request):
        return self.server.post("validate", review_of(new, old, **request), seconds=30).review

    def only_warns(self, *objects, of=REFUSED, **request):
        answer = self.ask(*objects, **request)
        return answer["allowed"] and any(warning.endswith(of) for warning in answer.get("warnings", []))

    def is_quiet(self, *objects):
        answer = self.ask(*objects)
        return answer["allowed"] and "warnings" not in answer


@pytest.fixture
def cluster(certs, tmp_path, serve):
    with FakeApiServer(certs, tmp_path, handler=StoredHandler) as api:
        yield Cluster(api, serve)


@pytest.mark.parametrize("labels", [TEMPO, {}])
@pytest.mark.parametrize(
    ("files", "place"),
    [
        ({"tenants": FLAT}, "'lake-runtime' (overrides, line 2)"),
        ({"config": TYPO}, "'lake-config' (tempo.yaml, line 3) because of config/unknown-field"),
        ({"config": CONFIG + "hush_key: [hush\n"}, "because of yaml/syntax"),
        ({"config": CONFIG.replace("overrides.yaml", "hush.yaml")}, "'lake-runtime' because of scan/missing-file"),
    ],
)
def test_a_refusal_has_the_code_the_line_and_a_command_and_nothing_of_the_file(cluster, labels, files, place):
    cluster.api.labels = labels
    cluster.store(**files)
    answer = cluster.ask(NEW)
    assert not answer["allowed"] and answer["status"]["code"] == 403
    assert place in answer["status"]["message"]
    assert "tempo-admission scan -n tempo --tempo-version 3.0.3" in answer["status"]["message"]
    dry_run = cluster.ask(NEW, dryRun=True)
    cluster.server.terminate()
    assert len(cluster.server.lines("admission decision")) == 2
    said = json.dumps([answer, dry_run, cluster.server.lines()])
    assert not any(word in said for word in ("hush", "4242424", "ingestion_"))


def test_the_flags_count_as_they_do_in_check(cluster):
    assert not cluster.ask(workload(args=["-no-such-flag"]))["allowed"]
    cluster.store(config=CONFIG + "server:\n  http_listen_port: ${PORT:-3200}\n")
    expanding = workload(args=["-config.expand-env=true"])
    assert cluster.is_quiet(expanding)
    assert not cluster.ask(OLD, expanding)["allowed"]


def test_a_workload_before_its_configmap_passes_at_the_second_apply(cluster):
    cluster.store(tenants=FLAT)
    assert not cluster.ask(NEW)["allowed"]
    assert not cluster.ask(NEW, None)["allowed"]
    assert cluster.only_warns(NEW, dryRun=True)
    cluster.store()
    assert cluster.is_quiet(NEW) and cluster.only_warns(NEW, None, of="[configmap/single-tenant]")


def test_pods_that_still_run_are_protected_although_they_would_not_start_again(cluster):
    cluster.store(config=TYPO)
    assert not cluster.ask(PATCHED, OLD | {"status": {"replicas": 3, "readyReplicas": 3}})["allowed"]
    assert cluster.is_quiet(modified(OLD, lambda o: o["spec"].update(replicas=0)))


@pytest.mark.parametrize("status", [{"unavailableReplicas": 1}, {"replicas": 3, "readyReplicas": 2}, {"numberUnavailable": 1}])
def test_a_workload_that_is_failing_can_be_changed_but_one_that_only_waits_is_protected(cluster, status):
    cluster.store(config=TYPO)
    assert cluster.only_warns(PATCHED, OLD | {"status": status})
    cluster.store(tenants=FLAT)
    assert not cluster.ask(NEW, OLD | {"status": status})["allowed"]


def test_the_way_back_is_open_from_a_tempo_that_would_not_start(cluster):
    cluster.store(tenants=FLAT)
    assert cluster.is_quiet(OLD, NEW)
    cluster.store(config=TYPO, tenants=FLAT)
    assert cluster.only_warns(OLD, NEW)
    cluster.store(config=CONFIG + "live_store: {fail_on_high_lag: true}\nbackend_worker: {}\n")
    assert not cluster.ask(workload("2.8.2", "2.8.2"), NEW)["allowed"]


@pytest.mark.parametrize("name", ["lake-config", "lake-runtime"])
def test_a_missing_configmap_lets_the_request_pass_with_a_warning(cluster, name):
    cluster.store(config=TYPO, tenants=FLAT)
    del cluster.api.stored[name]
    assert cluster.only_warns(NEW, of="[configmap/not-read]")


def test_files_that_this_tempo_does_not_read_do_not_count(cluster):
    cluster.store(config=STORAGE, tenants="overrides: [")
    assert cluster.is_quiet(workload(mounts={"conf": "lake-config", "runtime": "lake-runtime", "ca": "absent"}))
    cluster.api.stored["lake-config"] = {"tempo.yaml": STORAGE + "hush_key: 1\n", "own.yaml": STORAGE}
    with_own_file = modified(OLD, lambda o: pod_of(o)["containers"][0].update(args=["-config.file=/conf/own.yaml"]))
    assert cluster.only_warns(with_own_file, of="[manifest/leaves-policy]")


def test_a_file_beyond_the_budget_is_not_read(cluster):
    cluster.store(tenants="overrides: " + "[" * 5000 + "a," * 100_000)
    assert cluster.only_warns(NEW, of="[configmap/not-read]")


def test_a_warning_that_the_update_brings_is_given_once_and_without_a_quote(cluster):
    cluster.store(config=CONFIG.replace("/var/tempo/wal", '"/var/tempo/${HUSH}"'))
    answer = cluster.ask(OLD, workload(args=["-config.expand-env=true"]))
    assert answer["allowed"] and "HUSH" not in json.dumps(answer)
    assert [warning.split()[-1] for warning in answer["warnings"]] == ["[config/unexpanded-env]"]
    assert cluster.is_quiet(PATCHED)


@pytest.mark.parametrize(
    ("setting", "warns"),
    [
        ("workloadMode: warn", True),
        ("severity: {manifest/would-not-start: warning}", True),
        ("suppressions: [{code: manifest/would-not-start, reason: a fork}]", False),
    ],
)
def test_a_policy_can_lift_the_refusal(cluster, policy, setting, warns):
    cluster.store(tenants=FLAT)
    cluster.start("--policy", policy(f"extends: default\n{setting}\n"))
    assert cluster.only_warns(NEW) if warns else cluster.is_quiet(NEW)


def test_the_metrics_count_them_as_kinds_and_rules_of_their_own(cluster):
    cluster.store(tenants=FLAT)
    cluster.ask(NEW)
    cluster.ask(resource(), None)
    metric = cluster.server.metric
    assert metric("tempo_admission_requests_total", kind="workload", outcome="denied") == 1
    assert metric("tempo_admission_requests_total", kind="operator", outcome="allowed") == 1
    assert metric("tempo_admission_rule_decisions_total", rule="workloads", outcome="denied") == 1
    assert metric("tempo_admission_tempo_verdicts_total") == 0


def test_a_cause_does_not_repeat_its_field(cluster):
    cluster.store(config=TYPO)
    [cause] = cluster.ask(NEW, None)["status"]["details"]["causes"]
    assert cause["field"] == "spec.template" and cause["message"].startswith("Tempo 3.0.3 would not start")


def test_a_ballast_gets_its_cure_and_no_place_in_a_file(cluster):
    heavy = workload(args=["-mem-ballast-size-mbs=1024"])
    pod_of(heavy)["containers"][0]["resources"] = {"limits": {"memory": "512Mi"}}
    warning, = cluster.ask(heavy)["warnings"]
    assert "[manifest/memory-ballast]" in warning and "memBallastSizeMbs" in warning and "tempo.yaml" not in warning
