"""Releases of Tempo's charts in each tool's files, and what `check` and `tenants` say of them."""

import json
import subprocess

from generated_values import findings_in, with_key
from repositories import BUCKET, Report, an_object, argo, flux, helm_charts, helmfile, umbrella, write
from support.program import BINARY, check_json, clean_environment, run

SINGLE_2 = ("tempo", "2.2.4")
PARTS_2 = ("tempo-distributed", "2.26.2")
STORED = with_key(BUCKET, "storage.trace.backend", "s3") | {"traces": {"otlp": {"grpc": {"enabled": True}}}}
SINGLE = "tempo"
PARTS = "tempo-distributed"
KAFKA = {"ingest": {"kafka": {"address": "kafka:9092"}}}
TOOLS = {
    "Flux": lambda chart, version, values: {"a.yaml": flux(version, chart=chart, values=values)},
    "Argo CD": lambda chart, version, values: {"a.yaml": argo(chart, version, valuesObject=values)},
    "helmfile": lambda chart, version, values: {"helmfile.yaml": helmfile(chart=f"mirror/{chart}", version=version, values=[values])},
    "kustomize": lambda chart, version, values: {"kustomization.yaml": helm_charts(name=chart, version=version, valuesInline=values)},
    "umbrella": lambda chart, version, values: {"Chart.yaml": umbrella(version, name=chart), "values.yaml": {"spans": values}},
}
RETENTION = "compaction.block_retention"
LIMIT = "ingestion.rate_limit_bytes"
BURST = "ingestion.burst_size_bytes"


def by_flux(chart, changes=()):
    values = {"persistence": {"enabled": True}} if chart[0] == "tempo" else STORED
    for path, value in dict(changes).items():
        values = with_key(values, path, value)
    return flux(chart[1], "tempo", "tracing", chart[0], values=values)


def found_in(folder, files):
    write(folder, files)
    return findings_in(check_json(folder)[1])


def fails_gate(folder, before, after):
    write(folder, {"a/tempo.yaml": before, "b/tempo.yaml": after})
    return run("check", ".", "--base", "../a", "--fail-on", "loss", cwd=folder / "b").returncode


def with_code(root, files, code):
    return [one for one in Report(root, files).findings if one["code"].endswith(code)]


def application_set(elements, **source):
    template = {"spec": {"source": {"repoURL": "https://example.com"} | source}}
    generators = [{"matrix": {"generators": [{"clusters": {}}, {"list": {"elements": elements}}]}}]
    return an_object("argoproj.io/v1alpha1", "ApplicationSet", spec={"generators": generators, "template": template})


def tenants_report(root, files, *arguments):
    write(root, files)
    command = [BINARY, "tenants", ".", "--format", "json", *arguments]
    return json.loads(subprocess.run(command, cwd=root, capture_output=True, text=True, env=clean_environment(), check=False).stdout)


def limits_of(root, files, tenant="*"):
    [row] = [row for one in tenants_report(root, files)["installations"] for row in one["tenants"] if row["name"] == tenant]
    return {name: field.get("value") for name, field in row["fields"].items()}
