"""What the webhook finally says of each finding's bad example in the manual.

It says nothing of a finding that only `check` and `scan` can have. TEMPO_ADMISSION_UPDATE_CASES=1 renews the record.
"""

import contextlib
import copy
import os
import re
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path

import yaml
from components import OTLP, component, config
from guarded_cluster import GuardedCluster
from reviews import review
from rollouts import review_of
from support.objects import (
    TEMPO,
    config_map,
    named,
    pod_of,
    tempo_stack,
    tempo_version,
    with_args,
    with_container,
    with_labels,
    with_pod,
    with_spec,
    workload,
)

ROOT = Path(__file__).parents[3]
RECORD = ROOT / "tests/messages/webhook.out"
KEYS = {"overrides": "overrides.yaml", "yaml": "overrides.yaml", "env": "overrides.yaml", "tenants": "overrides.yaml",
        "config": "tempo.yaml", "declared": "tenants.yaml"}
PAGES = [*KEYS, "annotation", "change", "configmap", "manifest", "service", "tempo"]
REVIEWED_KINDS = {"ConfigMap", "Secret", "Service", "Deployment", "StatefulSet", "TempoStack", "TempoMonolithic"}
DATE = re.compile(r"\d{4}-\d\d-\d\d")
EVERY_FILE = {"name": "example", "selector": {}, "key": "overrides.yaml", "format": "overrides"}
VOLUMES = [{"name": "conf", "configMap": {"name": "tempo"}}, {"name": "data", "persistentVolumeClaim": {"claimName": "traces"}}]
MOUNTS = [{"name": "conf", "mountPath": "/conf"}, {"name": "data", "mountPath": "/var/tempo"}]
# The pod that an option of an example stands for.
PODS = {"container": [], "volume": [with_pod(volumes=VOLUMES), with_container(volumeMounts=MOUNTS)],
        "live-stores": [with_args("-target=live-store"), with_spec(replicas=5)]}


@dataclass
class Example:
    code: str
    options: dict
    text: str

    @property
    def page(self):
        return self.code.split("/")[0]

    @property
    def documents(self):
        return self.text.split("---\n")


@dataclass
class Scene:
    policy: dict = field(default_factory=lambda: {"extends": "recommended"})
    stored: list = field(default_factory=list)
    written: list = field(default_factory=list)


# The manual's examples of these are for `check`, and the webhook shows them for other writes.
OWN_SCENES = {
    "config/closed-port": Scene(written=[config(OTLP), component("all", with_container(readinessProbe={"httpGet": {"port": 3100}}))],
                                stored=[component("all") | {"status": {"replicas": 1, "readyReplicas": 1}}]),
    "configmap/not-read": Scene({"extends": "default", "configs": [{"name": "config", "secrets": False}]},
                                written=[workload(with_pod(volumes=[{"name": "conf", "secret": {"secretName": "tempo"}}]))]),
    "manifest/unknown-field": Scene(written=[tempo_stack(with_spec(retension={}))]),
    "manifest/version-differs": Scene(written=[workload(with_labels({"app.kubernetes.io/version": "2.9.0"}))]),
    "manifest/user-configurable-limit": Scene(
        {"extends": "recommended", "tenants": [{"name": "overrides", "limits": [{"path": "forwarders", "forbidden": True}]}]},
        written=[config_map({"tempo.yaml": "overrides: {user_configurable_overrides: {enabled: true}}"})]),
    "yaml/duplicate-key": Scene({"mode": "enforce", "tenants": [EVERY_FILE | {"format": "tenants"}]},
                                written=[config_map({"overrides.yaml": "tenants: [{name: shop, name: mail}]"})]),
    "yaml/encoding": Scene(written=[config_map({}) | {"binaryData": {"overrides.yaml": "/w=="}}]),
}


def bad_examples():
    for page in sorted(PAGES):
        for section in (ROOT / f"docs/findings/{page}.md").read_text().split("\n### ")[1:]:
            options, text = re.search(r"(?s)\n\nBad[^<]*?(?:<!-- (.*?) -->)?\n\n```yaml\n(.*?)```", section).groups("")
            yield Example(section.split()[0], dict(option.partition("=")[::2] for option in options.split()), text)


def policy_keys(options):
    """Turns the options of an example into the keys of a policy that say the same."""
    tempo = {"expandEnv": True} if "expand-env" in options else {}
    if "forwarders" in options:
        tempo["forwarders"] = options["forwarders"].split(",")
    if "replication-factor" in options:
        tempo["replicationFactor"] = int(options["replication-factor"])
    limits = {name.split(".")[1]: int(value) for name, value in options.items() if name.startswith("textLimits.")}
    return {key: value for key, value in {"tempo": tempo, "textLimits": limits}.items() if value}


def declared_keys(options):
    keys = {"secretNamespaces": options.get("secret-namespaces", "").split(), "maxLifetimeDays": int(options.get("max-lifetime-days", 0))}
    return {"declared": {key: value for key, value in keys.items() if value}}


def holding(text, example):
    options = example.options
    if "now" in options:  # The server reads its own clock, so the dates move along.
        shift = date.today() - date.fromisoformat(options["now"][:10])
        text = DATE.sub(lambda day: str(date.fromisoformat(day[0]) + shift), text)
    if "escaped" in options:
        text = text.encode().decode("unicode_escape")
    if "tenants" in options:
        start, tenant = text.rstrip().rsplit("\n", 1)
        text = "\n".join([start, *(tenant.replace("N", str(number), 1) for number in range(int(options["tenants"])))])
    text += "# padding\n" * (int(options.get("padded-to", 0)) // 10)
    return config_map({KEYS[example.page]: text}, with_labels({"app.kubernetes.io/version": options.get("version", "3.0.3")}))


def scene_of_file(example):
    if example.page == "tenants":
        rule, *stored, written = example.documents
        policy = {"mode": "enforce", "tenants": [EVERY_FILE | (yaml.safe_load(rule) or {})]}
        return Scene(policy, [holding(text, example) for text in stored], [holding(written, example)])
    scene = Scene(written=[holding(example.text, example)])
    if example.page == "declared":
        scene.policy = {"mode": "enforce", "tenants": [EVERY_FILE | {"key": "tenants.yaml", "format": "tenants"}]}
        scene.policy["tenants"][0] |= declared_keys(example.options)
    scene.written += [workload(named("pods"), tempo_version("3.0.3"), *PODS[option]) for option in PODS.keys() & example.options.keys()]
    return scene


def earlier_workload(written, options):
    stored = copy.deepcopy(written)
    if "stored-mount" in options:
        pod_of(stored)["volumes"][0]["configMap"]["name"] = options["stored-mount"]
    else:
        metadata = stored["spec"]["template"]["metadata"]
        metadata["annotations"] = dict.fromkeys(metadata["annotations"], options["stored-checksum"])
    return stored


def as_sent(tree):
    """Returns the object for a review, or None if no webhook gets one."""
    kind = tree.get("kind") if isinstance(tree, dict) else None
    if kind == "AdmissionReview":
        return as_sent({"apiVersion": "v1", "kind": "ConfigMap"} | tree["request"]["object"])
    if kind == "Pod":
        return workload(named("pods"), with_spec(template={"metadata": {"labels": TEMPO}, "spec": tree["spec"]}))
    if kind not in REVIEWED_KINDS or "name" not in tree.get("metadata", {}):
        return None
    return tree | {"metadata": {"namespace": "tempo"} | tree["metadata"]}


def scene_of_manifests(example):
    scene = Scene()
    if "mode" in example.options:  # In audit mode, the writer would hear nothing.
        scene.policy["mode"] = "warn"
    for document in example.documents:
        try:
            tree = yaml.safe_load(document.replace("PADDING", "x" * int(example.options.get("padded-to", 0))))
        except yaml.YAMLError:  # No client could send it.
            continue
        if document.startswith("# the rule\n"):
            scene.policy = {"mode": "enforce", "services": [{"name": "example", "selector": {}} | tree]}
        elif document.startswith("# the policy\n"):
            scene.policy = {"mode": "enforce"} | tree | ({} if "extends" in tree else {"tenants": [EVERY_FILE]})
        elif tree := as_sent(tree):
            (scene.stored if document.startswith("# the object before\n") else scene.written).append(tree)
    if {"stored-checksum", "stored-mount"} & example.options.keys():
        scene.stored.append(earlier_workload(scene.written[-1], example.options))
    return scene


def lines_of_answers(cluster, scene, example):
    """Every ConfigMap is stored even if it is refused, as in audit mode, so that the workloads meet it."""
    cluster.stored.clear()
    cluster.store(*(one for one in scene.stored if one["apiVersion"] == "v1"))
    for one in sorted(scene.written, key=lambda one: one["kind"] != "ConfigMap"):
        old = next((stored for stored in scene.stored if stored["kind"] == one["kind"]), None)
        operation = example.options.get("operation", "UPDATE" if old else "CREATE")
        user = {"username": example.options.get("user", "jane@example.com")}
        if operation == "DELETE":
            request = review(None, operation, one)
        else:
            request = review_of(one, old) if "/" in one["apiVersion"] else review(one, operation, old, userInfo=user)
        phase = example.options.get("phase", "mutate" if one["kind"] == "Service" else "validate")
        answer = cluster.server.post(phase, request, cluster.connection).review
        if one["kind"] == "ConfigMap":
            cluster.store(one)
        mark = "" if example.page in ("service", "annotation") else example.code  # A Service's warning has no code.
        yield from (f"  warns: {line}" for line in answer.get("warnings", []) if mark in line)
        refusal = answer.get("status", {}).get("message", "")
        yield from (f"  refuses: {line.strip()}" for line in refusal.splitlines() if example.code in line)


def test_the_answers_are_as_recorded(certs, tmp_path_factory):
    lines, clusters = [], {}
    with contextlib.ExitStack() as servers:
        for example in bad_examples():
            scene = scene_of_file(example) if example.page in KEYS else scene_of_manifests(example)
            scene = OWN_SCENES.get(example.code, scene)
            policy = yaml.safe_dump(scene.policy | policy_keys(example.options))
            if policy not in clusters:
                clusters[policy] = servers.enter_context(GuardedCluster(certs, tmp_path_factory.mktemp("server"), policy))
            lines += [example.code, *(list(lines_of_answers(clusters[policy], scene, example))[:2] or ["  says nothing"])]
    record = DATE.sub("DATE", "\n".join(lines)) + "\n"
    if os.environ.get("TEMPO_ADMISSION_UPDATE_CASES"):
        RECORD.write_text(record)
    assert record == RECORD.read_text()
