"""What the webhook finally says of each finding's bad example in the manual. TEMPO_ADMISSION_UPDATE_CASES=1 renews the record."""

import contextlib
import copy
import os
import re
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path

import yaml
from guarded_cluster import GuardedCluster
from reviews import review
from support.objects import config_map, named, pod_of, tempo_version, with_labels, workload

ROOT = Path(__file__).parents[3]
RECORD = ROOT / "tests/messages/webhook.out"
KEYS = {"overrides": "overrides.yaml", "yaml": "overrides.yaml", "env": "overrides.yaml", "tenants": "overrides.yaml",
        "config": "tempo.yaml", "declared": "tenants.yaml"}
PAGES = [*KEYS, "annotation", "change", "configmap", "manifest", "service", "tempo"]
REVIEWED_KINDS = {"ConfigMap", "Secret", "Service", "Deployment", "StatefulSet", "TempoStack", "TempoMonolithic"}
DATE = re.compile(r"\d{4}-\d\d-\d\d")
EVERY_FILE = {"name": "example", "selector": {}, "key": "overrides.yaml", "format": "overrides"}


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
    keys = {"backend": options.get("backend"), "secretNamespaces": options.get("secret-namespaces", "").split(),
            "maxLifetimeDays": int(options.get("max-lifetime-days", 0))}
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
    if "container" in example.options:
        scene.written.append(workload(named("pods"), tempo_version("3.0.3")))
    return scene


def earlier_workload(written, options):
    stored = copy.deepcopy(written)
    if "stored-mount" in options:
        pod_of(stored)["volumes"][0]["configMap"]["name"] = options["stored-mount"]
    else:
        metadata = stored["spec"]["template"]["metadata"]
        metadata["annotations"] = dict.fromkeys(metadata["annotations"], options["stored-checksum"])
    return stored


def scene_of_manifests(example):
    scene = Scene()
    for document in example.documents:
        tree = yaml.safe_load(document.replace("PADDING", "x" * int(example.options.get("padded-to", 0))))
        if document.startswith("# the rule\n"):
            scene.policy = {"mode": example.options.get("mode", "enforce"), "services": [{"name": "example", "selector": {}} | tree]}
        elif document.startswith("# the policy\n"):
            scene.policy = {"mode": "enforce"} | tree | ({} if "extends" in tree else {"tenants": [EVERY_FILE]})
        elif isinstance(tree, dict) and tree.get("kind") in REVIEWED_KINDS and "name" in tree.get("metadata", {}):
            tree["metadata"].setdefault("namespace", "tempo")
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
        request = review(one, operation, old, userInfo={"username": example.options.get("user", "jane@example.com")})
        group, _, version = one["apiVersion"].rpartition("/")
        for part in ("kind", "resource"):
            request["request"][part] |= {"group": group, "version": version}
        if operation == "DELETE":
            request["request"] |= {"object": None, "oldObject": one}
        phase = example.options.get("phase", "mutate" if one["kind"] == "Service" else "validate")
        answer = cluster.server.post(phase, request, cluster.connection).review
        if one["kind"] == "ConfigMap":
            cluster.store(one)
        mark = "" if example.page in ("service", "annotation") else f"[{example.code}]"  # A Service's warning has no code.
        yield from (f"  warns: {line}" for line in answer.get("warnings", []) if mark in line)
        refusal = answer.get("status", {}).get("message", "")
        yield from (f"  refuses: {line.strip()}" for line in refusal.splitlines() if f"[{example.code}]" in line)


def test_the_answers_are_as_recorded(certs, tmp_path_factory):
    lines, clusters = [], {}
    with contextlib.ExitStack() as servers:
        for example in bad_examples():
            scene = scene_of_file(example) if example.page in KEYS else scene_of_manifests(example)
            policy = yaml.safe_dump(scene.policy | policy_keys(example.options))
            if policy not in clusters:
                clusters[policy] = servers.enter_context(GuardedCluster(certs, tmp_path_factory.mktemp("server"), policy))
            lines += [example.code, *(list(lines_of_answers(clusters[policy], scene, example))[:2] or ["  says nothing"])]
    record = DATE.sub("DATE", "\n".join(lines)) + "\n"
    if os.environ.get("TEMPO_ADMISSION_UPDATE_CASES"):
        RECORD.write_text(record)
    assert record == RECORD.read_text()
