#!/usr/bin/env python3
"""Sends an installation of planted_faults.py through each way in. As a program, it records what the real charts' output gets.

    tests/functional/ways_in.py DIRECTORY [HELM]

DIRECTORY has each chart of CHARTS, unpacked as NAME-VERSION. Record again after a change to the faults, or to a rule that they meet.
"""

import json
import re
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

from fake_api_server import FakeApiServer
from generated_values import findings_in, with_key
from planted_faults import STRICT_POLICY, TENANTS_FILE, cases
from program import run
from repositories import an_object, flux, text, write
from reviews import review
from support import fast_yaml

RECORDED = Path(__file__).with_name("rendered_answers.jsonl")
CONFIG_FILE = "/conf/tempo.yaml"
# The keys of values below which the paths of Tempo's own files begin.
KEYS_OF_VALUES = re.compile(r"^(spec\.values\.)?(tempo\.)?(structuredConfig\.|per_tenant_overrides(\.|$))?")


@dataclass(frozen=True)
class Answer:
    findings: frozenset  # of (severity, code, path); the path is None if the way tells none
    suppressed: int | None  # None if the way tells no count


def answer_of(*runs):
    """Of the reports together. Services are left out: only some installations have any. Only a scan looks at a restore."""
    findings, suppressed = set(), 0
    for done in runs:
        assert done.returncode in (0, 1), done.stderr.decode()
        report = json.loads(done.stdout)
        findings |= {(found["severity"], found["code"], KEYS_OF_VALUES.sub("", found["path"] or ""))
                     for found in findings_in(report) if not found["code"].startswith(("service/", "annotation/", "scan/not-restorable"))}
        suppressed += report["summary"]["suppressed"]
    return Answer(frozenset(findings), suppressed)


def policy_flags(name, folder):
    if name == "default":
        return []
    (folder / "policy.yaml").write_text(STRICT_POLICY)
    return ["--policy", folder / "policy.yaml"]


def check(folder, files, *arguments, **options):
    write(folder, files)
    return run("check", "--format", "json", *arguments, cwd=folder, **options)


def files_of(installation):
    """With sorted keys, as Helm writes them: some findings are at the first of several keys."""
    return {"tempo.yaml": fast_yaml.dump(with_key(installation.config, "overrides.per_tenant_override_config", TENANTS_FILE)),
            "overrides.yaml": fast_yaml.dump({"overrides": installation.tenants})}


def values_of(installation):
    """The charts' own keys where they have one for a whole block, and `structuredConfig` for the rest."""
    config = dict(installation.config)
    values = {"multitenancyEnabled": config.pop("multitenancy_enabled"), "per_tenant_overrides": installation.tenants}
    values |= {key: config.pop(key) for key in ("overrides", "ingest") if key in config}
    trace = config["storage"]["trace"]
    values["storage"] = {"trace": {key: trace[key] for key in ("backend", trace["backend"])}}
    if installation.is_single_binary:
        values["receivers"] = config.pop("distributor")["receivers"]
        return {"tempo": values | {key.replace("query_frontend", "queryFrontend"): block for key, block in config.items()}}
    if "metrics_generator" in config:
        values["metricsGenerator"] = {"enabled": True}
    held_back = {"querier": {"image": {"tag": installation.querier_tag}}} if installation.querier_tag else {}
    return values | {"tempo": {"structuredConfig": config}} | held_back


def labels_of(installation):
    return {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/instance": "traces", "app.kubernetes.io/version": installation.tag}


def labelled(installation, api, kind, name, **rest):
    return with_key(an_object(api, kind, name, installation.namespace, **rest), "metadata.labels", labels_of(installation))


def config_maps_of(installation):
    return [labelled(installation, "v1", "ConfigMap", Path(key).stem, data={key: content})
            for key, content in files_of(installation).items()]


def arguments_of(target):
    return [f"-config.file={CONFIG_FILE}", f"-target={target}"]


def workloads_of(installation):
    def pod(target, tag):
        mounts = [{"name": Path(file).stem, "mountPath": str(Path(file).parent)} for file in (CONFIG_FILE, TENANTS_FILE)]
        return {"containers": [{"name": "tempo", "image": f"grafana/tempo:{tag}", "args": arguments_of(target), "volumeMounts": mounts}],
                "volumes": [{"name": mount["name"], "configMap": {"name": mount["name"]}} for mount in mounts]}

    return [labelled(installation, "apps/v1", "Deployment", target, spec={"template": {"spec": pod(target, tag)}})
            for target, tag in installation.processes.items()]


def objects_of(installation):
    return config_maps_of(installation) + workloads_of(installation)


def as_manifests(installation, folder, flags):
    return answer_of(check(folder, {"all.yaml": text(*objects_of(installation))}, ".", *flags))


def as_values(installation, folder, flags):
    return answer_of(check(folder, {"values.yaml": values_of(installation)}, "--values", "values.yaml", "--chart", installation.chart,
                           "--namespace", installation.namespace, *flags))


def as_flux_release(installation, folder, flags):
    chart, version = installation.chart.split("@")
    release = flux(version, namespace=installation.namespace, chart=chart, values=values_of(installation))
    return answer_of(check(folder, {"release.yaml": release}, ".", *flags))


def as_kustomization(installation, folder, flags):
    files = files_of(installation)
    kustomization = {"namespace": installation.namespace, "resources": ["workloads.yaml"],
                     "generatorOptions": {"labels": labels_of(installation)},
                     "configMapGenerator": [{"name": Path(file).stem, "files": [file]} for file in files]}
    files |= {"kustomization.yaml": kustomization, "workloads.yaml": text(*workloads_of(installation))}
    return answer_of(check(folder, files, ".", *flags))


def as_compose_project(installation, folder, flags):
    services = {target: {"image": f"grafana/tempo:{tag}", "command": arguments_of(target),
                         "volumes": [f"./{Path(file).name}:{file}" for file in (CONFIG_FILE, TENANTS_FILE)]}
                for target, tag in installation.processes.items()}
    files = files_of(installation) | {"compose.yaml": {"services": services}}
    return answer_of(check(folder, files, ".", "--namespace", installation.namespace, *flags))


def as_bare_files(installation, folder, flags):
    flags = ["--tempo-version", installation.tag, "--namespace", installation.namespace, *flags]
    targets = [f"--target={target}" for target in installation.processes]
    return answer_of(check(folder, files_of(installation), "--config", "tempo.yaml", *targets, *flags),
                     check(folder, {}, "--overrides", "overrides.yaml", *flags))


def as_render(installation, folder, flags):
    """A chart of one's own, and a script in place of Helm that prints the manifests."""
    write(folder, {"output": text(*objects_of(installation)), "bin/helm": f"#!/bin/sh\nexec /bin/cat '{folder}/output'\n"})
    (folder / "bin/helm").chmod(0o755)
    chart = {"Chart.yaml": {"apiVersion": "v2", "name": "own", "version": "1.0.0"},
             "values.yaml": {"image": f"grafana/tempo:{installation.tag}"}, "templates/all.yaml": '{{ include "all" . }}\n'}
    return answer_of(check(folder / "chart", chart, ".", "--render", *flags, env={"PATH": str(folder / "bin")}))


def scanned(objects, folder, flags):
    folder.mkdir(exist_ok=True)
    with FakeApiServer(None, folder) as api:
        api.store(*objects)
        return answer_of(api.scan("--allow-plain-http", "--format", "json", *flags))


def as_stored_objects(installation, folder, flags):
    return scanned(objects_of(installation), folder, flags)


def reviewed(objects, flags):
    """The audit annotations name every code, and those that deny or would deny."""
    findings = set()
    for config_map in (one for one in objects if one["kind"] == "ConfigMap"):
        done = run("review", "--phase", "validate", *flags, stdin=review(config_map))
        assert done.returncode == 0, done.stderr.decode()
        notes = json.loads(done.stdout)["response"].get("auditAnnotations", {})
        errors = re.findall(r"\[([a-z]+/[a-z0-9-]+)\]$", notes.get("denied", "") + "\n" + notes.get("would-deny", ""), re.MULTILINE)
        codes = re.findall(r"([^,]+)=\d+", notes.get("findings", ""))
        findings |= {("error" if code in errors else "warning", code, None) for code in codes}
    return Answer(frozenset(findings), None)


def as_reviews(installation, _folder, flags):
    return reviewed(config_maps_of(installation), flags)


# Each is compared with as_manifests. The names are those of the table in docs/design.md.
WAYS = {"Helm values": as_values, "Flux": as_flux_release, "kustomize": as_kustomization, "Compose": as_compose_project,
        "a single file": as_bare_files, "`--render`": as_render, "`scan`": as_stored_objects, "the webhook": as_reviews}


def real_output(installation, directory, helm):
    """What the published chart makes of the values, or None if it refuses them."""
    done = subprocess.run([helm, "template", "traces", Path(directory, installation.chart.replace("@", "-")), "--values", "-",
                           "--namespace", installation.namespace], input=text(values_of(installation)),
                          capture_output=True, text=True, check=False)
    return done.stdout if done.returncode == 0 else None


def record(directory, helm="helm"):
    with RECORDED.open("w") as file, tempfile.TemporaryDirectory() as folder:
        for installation, policy in cases():
            output, flags = real_output(installation, directory, helm), policy_flags(policy, Path(folder))
            assert output, f"the chart refuses {installation.name}"
            checked = answer_of(run("check", "--format", "json", "-", *flags, stdin=output))
            webhook = reviewed(filter(None, fast_yaml.load_all(output)), flags)
            print(json.dumps({"installation": installation.name, "policy": policy, "check": sorted(checked.findings),
                              "suppressed": checked.suppressed, "webhook": sorted(webhook.findings)}), file=file)


if __name__ == "__main__":
    record(*sys.argv[1:])
