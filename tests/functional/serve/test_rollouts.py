"""`review` of workloads and of the operator's resources: what the object alone shows."""

import json

import pytest
import yaml
from rollouts import resource, review_of, workload
from support.objects import modified, pod_of
from support.program import run

DIFFERS = "[manifest/version-differs]"
BALLAST = ["-mem-ballast-size-mbs=512"]
TYPO = {"tempo": {"distributor": {"log_recieved_spans": {"enabled": True}}}}


def ask(new, old=None, *flags, phase="validate", **request):
    done = run("review", "--phase", phase, *flags, stdin=review_of(new, old, **request))
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)["response"]


def warnings(*arguments, **request):
    answer = ask(*arguments, **request)
    assert answer["allowed"], answer
    return answer.get("warnings", [])


@pytest.mark.parametrize("kind", ["Deployment", "StatefulSet", "DaemonSet"])
@pytest.mark.parametrize("tag", ["3.0.3", "2.9.0", "v3.0.3@sha256:" + "a" * 64])
def test_an_image_that_the_label_contradicts_is_a_warning(kind, tag):
    for old in (workload(kind=kind), None):
        (warning,) = warnings(workload(tag, kind=kind), old)
        assert "lake-all" in warning and tag.split("@")[0] in warning and warning.endswith(DIFFERS)


@pytest.mark.parametrize(
    ("new", "old"),
    [
        (workload("2.10.8"), workload()),
        (workload("3.0.3", "3.0.2"), workload()),
        (workload("3.0.3"), workload("3.0.2")),
        (workload("main-1a2b3c"), workload()),
        (workload("3.0.3", "stable"), workload()),
    ],
)
def test_a_patch_release_and_what_is_not_a_version_are_quiet(new, old):
    assert warnings(new, old) == []


def test_a_flag_that_the_image_lacks_is_only_a_warning():
    assert warnings(workload(args=BALLAST), workload()) == []
    (warning,) = warnings(workload("3.0.3", "3.0.3", BALLAST), workload(args=BALLAST))
    assert "'-mem-ballast-size-mbs'" in warning and warning.endswith("[manifest/unknown-flag]")


BROKEN = workload("3.0.3", args=BALLAST)
HARMLESS = {
    "scaling": lambda o: o["spec"].update(replicas=9),
    "restart": lambda o: o["spec"]["template"]["metadata"].update(annotations={"kubectl.kubernetes.io/restartedAt": "now"}),
    "resources": lambda o: pod_of(o)["containers"][0].update(resources={"limits": {"memory": "2Gi"}}),
    "sidecar": lambda o: pod_of(o)["containers"].append({"name": "proxy", "image": "envoy:1.30"}),
    "nodes": lambda o: pod_of(o).update(nodeSelector={"pool": "b"}),
}
JUDGED = {
    "image": lambda o: pod_of(o)["containers"][0].update(image="mirror.example/tempo:3.0.3"),
    "arguments": lambda o: pod_of(o)["containers"][0]["args"].append("-log.level=debug"),
    "environment": lambda o: pod_of(o)["containers"][0].update(env=[{"name": "A", "value": "b"}]),
    "whole environment": lambda o: pod_of(o)["containers"][0].update(envFrom=[{"secretRef": {"name": "a"}}]),
    "volume": lambda o: pod_of(o)["volumes"][0]["configMap"].update(name="other"),
    "mount": lambda o: pod_of(o)["containers"][0]["volumeMounts"][1].update(mountPath="/other"),
}


@pytest.mark.parametrize("change", [*HARMLESS, *JUDGED])
def test_only_a_change_to_what_tempo_runs_with_is_judged(change):
    assert bool(warnings(modified(BROKEN, (HARMLESS | JUDGED)[change]), BROKEN)) == (change in JUDGED)


def test_deletion_subresources_the_other_phase_and_exempt_namespaces_pass():
    assert warnings(None, BROKEN) == []
    assert warnings(BROKEN, workload(), subResource="status") == []
    assert warnings(BROKEN, phase="mutate") == []
    assert warnings(BROKEN, namespace="kube-system") == []


@pytest.mark.parametrize(
    ("labels", "is_tempos"),
    [({"app.kubernetes.io/name": "loki"}, False), ({"app.kubernetes.io/name": "traces", "helm.sh/chart": "tempo-distributed-3.3.0"}, True)],
)
def test_a_workload_is_tempos_by_its_name_label_or_its_chart(labels, is_tempos):
    assert bool(warnings(modified(BROKEN, lambda o: o["metadata"]["labels"].update(labels)))) == is_tempos


@pytest.mark.parametrize(
    "setting",
    [
        'workloadMode: "off"',
        "workloadMode: audit",
        "mode: audit",
        "exempt: {users: [alice]}",
        "suppressions: [{code: manifest/version-differs, reason: our charts lag}]",
    ],
)
def test_a_policy_can_silence_it(policy, setting):
    assert warnings(workload("3.0.3"), workload(), "--policy", policy(f"extends: default\n{setting}\n")) == []


def test_a_policy_can_make_it_a_refusal(policy):
    strict = policy("extends: default\nseverity: {manifest/version-differs: error}\n")
    assert not ask(workload("3.0.3"), workload(), "--policy", strict)["allowed"]


def test_a_workload_beyond_the_bounds_says_that_it_is_not_judged():
    large = modified(workload(), lambda o: pod_of(o)["containers"][0]["args"].extend(["-log.level=info"] * 5000))
    (warning,) = warnings(large)
    assert warning.endswith("[yaml/too-large]")
    assert "[change/not-known]" in ask(large, workload())["status"]["message"]
    assert warnings(modified(large, HARMLESS["scaling"]), large) == []


TOWER = "---\nexporters:\n  otlp: &f0 x\n" + "".join(f"  f{n + 1}: &f{n + 1} [{f'*f{n},' * 9}]\n" for n in range(5))
MULTIPLIED = {
    "values": TOWER * 20,
    "text": f"exporters: {{otlp: &a {'x' * 20_000}, b: [{'*a,' * 5000}]}}",
    "inner string": json.dumps({"exporters": TOWER * 20}).replace("*", "\\x2a"),
}


@pytest.mark.parametrize("text", MULTIPLIED.values(), ids=MULTIPLIED)
def test_aliases_in_a_string_count_towards_the_bounds(text):
    """The engine looks for clients of Tempo in any string that may hold YAML."""
    with_variable = modified(workload(), lambda o: pod_of(o)["containers"][0].update(env=[{"name": "A", "value": text}]))
    for new in (with_variable, modified(resource(), lambda o: o["spec"].update(serviceAccount=text))):
        (warning,) = warnings(new)
        assert warning.endswith("[yaml/too-large]")


@pytest.mark.parametrize("spec", [None, 1, [], {"template": "x"}, {"template": {"spec": {"containers": [1, None, {}]}}}])
def test_a_malformed_object_passes_unless_it_may_lose_traces(spec):
    assert warnings({**workload(), "spec": spec}, workload()) == []
    assert ask({**resource(), "spec": spec})["allowed"]
    assert "[change/" in ask({**resource(), "spec": spec}, resource())["status"]["message"]


RESOURCES = [
    resource(),
    resource(extraConfig=TYPO),
    resource("TempoMonolithic", extraConfig=TYPO),
    resource(limits={"perTenant": {"dev": {"ingestion": {"maxTracesPerUser": 7}}}}),
    resource(extraConfig={"tempo": {"querier": {"max_concurrent_queries": "many"}}}),
]


@pytest.mark.parametrize("obj", RESOURCES)
def test_a_resource_gets_the_findings_of_check(policy, obj):
    report = json.loads(run("check", "--format", "json", "-", stdin=yaml.safe_dump(obj)).stdout)
    codes = {found["code"] for result in report["results"] for found in result["findings"]}
    warned = warnings(obj, None, "--policy", policy("extends: default\noperatorMode: warn\n"))
    assert {warning.rsplit("[", 1)[1][:-1] for warning in warned} == codes
    assert bool(codes) == (obj != resource())


def test_only_the_errors_that_a_change_brings_are_refused():
    bad = resource(extraConfig=TYPO)
    assert "log_recieved_spans" in ask(bad, resource())["status"]["message"]
    assert warnings(resource(extraConfig=TYPO, replicationFactor=2), bad)
    assert warnings(modified(bad, lambda o: o["metadata"].update(finalizers=[])), bad) == []


def test_a_fraction_reaches_the_judge_as_it_is_written():
    assert "1.25" in ask(resource(extraConfig={"tempo": {"multitenancy_enabled": 1.25}}))["status"]["message"]


def kept_for(time):
    return resource(retention={"global": {"traces": time}})


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (kept_for("720h"), kept_for("24h")),
        (kept_for("720h"), resource()),
        (resource("TempoMonolithic"), resource("TempoMonolithic", storage={"traces": {"backend": "memory"}})),
    ],
)
def test_an_update_that_loses_traces_is_refused_or_a_warning_as_other_losses_are(policy, old, new):
    assert "[change/loses-traces]" in ask(new, old)["status"]["message"]
    warned = warnings(new, old, "--policy", policy("extends: default\nlossMode: warn\n"))
    assert any(warning.endswith("[change/loses-traces]") for warning in warned)


def test_a_longer_retention_is_quiet():
    assert warnings(kept_for("720h"), kept_for("24h")) == []


def test_a_loss_is_found_among_as_many_tenants_as_fit_into_a_resource(policy):
    kept = {f"t{n}": {"traces": "720h"} for n in range(4_990)}
    shortened = kept | {"t999": {"traces": "24h"}}
    old, new = (resource(tenants={"mode": "static"}, retention={"perTenant": tenants}) for tenants in (kept, shortened))
    assert "'t999' would fall from 30d to 1d" in ask(new, old, "--policy", policy("extends: recommended\n"))["status"]["message"]


@pytest.mark.parametrize(("relabelings", "code"), [(20, "change/loses-traces"), (700, "change/not-known")])
def test_a_loss_is_refused_even_if_the_resources_are_too_costly_to_compare(policy, relabelings, code):
    drops = [{"action": "drop", "regex": f"(a|b{n}){{99}}"} for n in range(relabelings)]
    extra = {"tempo": {"metrics_generator": {"storage": {"remote_write": [{"url": "http://a", "write_relabel_configs": drops}]}}}}
    old, new = (resource(extraConfig=extra, retention={"global": {"traces": time}}) for time in ("720h", "24h"))
    answer = ask(new, old, "--policy", policy("extends: recommended\n"))
    assert not answer["allowed"]
    assert f"[{code}]" in answer["status"]["message"]
