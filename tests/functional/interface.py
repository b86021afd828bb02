"""What the program and the charts offer to other programs, as one line for each thing.

record_release.py writes the lines of the last release to released/interface.txt.
"""

import json
import re
import shutil
import tempfile
from pathlib import Path

from fake_api_server import FakeApiServer, Handler, Scanner
from program import ROOT, Serve, make_certificates, run
from support import objects
from support.objects import (
    with_metadata,
)
from support.recordings import CHARTS, lines

LIST = Path(__file__).with_name("released") / "interface.txt"
CHART_SCHEMAS = {"chart": ROOT / "charts/tempo-admission/values.schema.json",
                 "tenants-chart": ROOT / "charts/tempo-tenants/values.schema.json"}
GOLDEN = sorted(ROOT.glob("tests/golden/*/review.json"))
TYPO = "overrides:\n  a:\n    ingestion: {rate_limit_byte: 1}\n"
RELEASE = """
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: tempo, namespace: tempo}
spec: {chart: {spec: {chart: tempo, version: 2.2.4}}, values: {tempo: {retention: 14d}}}
"""
DECLARATION = """
tenants: [{name: team-a}]
access_policies: [{name: write-a, realms: [{tenant: team-a}], scopes: [traces:write]}]
tokens: [{name: collector, access_policy: write-a, status: active}, {name: taken, access_policy: write-a, status: active}]
"""
OWN_POLICY = """
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
configs: [{name: config, secrets: false}]
tenants:
- name: overrides
  limits:
  - {path: ingestion.rate_limit_bytes, max: 50MB}
  - {path: ingestion.rate_limit_bytes, max: 90MB, tenants: [shop], until: 2099-01-01, reason: a sale}
"""
PROBES = ("/livez", "/readyz", "/metrics")
PROVISION_MESSAGES = ("action", "finding", "problem", "everything is as declared", "not everything is as declared")
JSON_TYPES = {str: "string", bool: "boolean", int: "number", float: "number", list: "array", dict: "object"}


def printed(*arguments, stdin=""):
    return run(*arguments, stdin=stdin).stdout.decode()


def command_line(*command):
    options, _, commands = printed(*command, "--help").partition("\nSubcommands:")
    name = " ".join(["command", *command])
    yield name
    for names, rest in re.findall(r"(?m)^  (-\S+)(.*)", options):
        choices = re.match(r" ((?:[a-z-]+\|)+[a-z-]+)(?: |$)", rest)
        for flag in names.split(","):
            yield f"{name} {flag}"
            yield from (f"{name} {flag} ${variable}" for variable in re.findall(r"\[(TEMPO_ADMISSION_\w+)\]", rest))
            yield from (f"{name} {flag}={choice}" for choice in (choices[1].split("|") if choices else []))
    for below in re.findall(r"(?m)^  ([a-z-]+)  ", commands.partition("\n\n")[0]):
        yield from command_line(*command, below)


def schema_keys(path, schema, root):
    if not isinstance(schema, dict):
        return
    alternatives = [part for keyword in ("allOf", "anyOf", "oneOf") for part in schema.get(keyword, [])]
    if "$ref" in schema:
        _, folder, name = schema["$ref"].split("/")
        alternatives.append(root[folder][name])
    for part in alternatives:
        yield from schema_keys(path, part, root)
    yield from (f"{path}={value}" for value in schema.get("enum", []))
    for key, below in schema.get("properties", {}).items():
        yield f"{path}.{key}"
        yield from schema_keys(f"{path}.{key}", below, root)
    yield from schema_keys(f"{path}[]", schema.get("items"), root)
    yield from schema_keys(f"{path}.*", schema.get("additionalProperties"), root)


def json_fields(path, value):
    if value is not None:
        yield f"{path}: {JSON_TYPES[type(value)]}"
    if isinstance(value, list):
        for item in value:
            yield from json_fields(f"{path}[]", item)
    elif isinstance(value, dict) and not path.endswith(".value"):  # the value of a patch has the user's keys
        for key, member in value.items():
            yield from json_fields(f"{path}.{key}", member)


def reports():
    for review in GOLDEN:
        policy = [f"--policy={file}" for file in review.parent.glob("policy.yaml")]
        yield from json_fields("json check ", json.loads(printed("check", "--format=json", *policy, review)))
        for phase in ("mutate", "validate"):
            yield from json_fields("json review ", json.loads(printed("review", "--phase", phase, *policy, review)))
    yield from json_fields("json check ", json.loads(printed("check", "--format=json", "-", stdin=RELEASE)))
    charts = "---\n".join(chart["yaml"] for chart in lines(CHARTS))
    for name, flags in {"check": [], "upgrade": ["--upgrade=3.0"]}.items():
        yield from json_fields(f"json {name} ", json.loads(printed("check", "--format=json", "--overrides", *flags, "-", stdin=TYPO)))
    for name, flags in {"check": [], "upgrade": ["--upgrade=3.0"], "endpoints": ["--endpoints"]}.items():
        yield from json_fields(f"json {name} ", json.loads(printed("check", "--format=json", *flags, "-", stdin=charts)))


def comparisons(folder):
    """A shorter retention and an ignored key, as `tenants` and `check` report it. Tempo 2 has fields that 3 lacks."""
    changed = shutil.copytree(ROOT / "examples/tempo-2", folder / "changed")
    values = changed / "values.yaml"
    values.write_text(re.sub(r"block_retention: \S+", "block_retention: 24h", values.read_text()) + "colour: red\n")
    yield from json_fields("json tenants ", json.loads(printed("tenants", "--format=json", changed)))
    for command in ("tenants", "check"):
        done = run(command, "--format=json", "--base", ROOT / "examples/tempo-2", ".", cwd=changed)
        yield from json_fields(f"json {command} --base ", json.loads(done.stdout))


def metrics(page):
    yield from (f"metric {name}: {kind}" for name, kind in re.findall(r"(?m)^# TYPE (\S+) (\S+)", page))
    for name, labels in re.findall(r"(?m)^(\w+)\{(.*)\}", page):
        yield from (f"metric {name} label {label}" for label in re.findall(r'(\w+)="', labels))


def log_fields(records, messages):
    for record in records:
        if record["message"] in messages:
            yield from json_fields(f"log '{record['message']}' ", record)


def config_map(name, labels, data):
    return objects.config_map(data, with_metadata(name=name, labels=labels, resourceVersion="2"))


def ingester(labels):
    """Its tempo.yaml is in a Secret, which `scan` lists as not judged."""
    container = {"name": "tempo", "image": "grafana/tempo:2.9.0", "args": ["-config.file=/conf/tempo.yaml"],
                 "volumeMounts": [{"name": "config", "mountPath": "/conf"}]}
    pod = {"containers": [container], "volumes": [{"name": "config", "secret": {"secretName": "config"}}]}
    return {"kind": "StatefulSet", "metadata": {"name": "ingester", "labels": labels}, "spec": {"template": {"spec": pod}}}


def served(folder, certs, mode):
    with Serve(certs, folder / f"{mode}.log", "--drain-delay=0s", f"--mode={mode}") as server:
        for phase in ("mutate", "validate"):
            if all(server.post(phase, review.read_bytes()).status == 200 for review in GOLDEN):
                yield f"route POST /{phase}"
        yield from (f"route GET {path}" for path in PROBES if server.get(path).status == 200)
        yield from metrics(server.get("/metrics").bytes.decode())
        server.terminate()
    yield from log_fields(server.lines(), ("serving", "admission decision"))


def scanned(folder):
    labels = {"app.kubernetes.io/name": "tempo"}
    with FakeApiServer(folder / "certs", folder) as api:
        api.store(config_map("runtime", labels, {"overrides.yaml": TYPO}), ingester(labels))
        done = api.scan("--format=json")
        yield f"exit scan with an error: {done.returncode}"
        yield from json_fields("json scan ", json.loads(done.stdout))
        (folder / "own-policy.yaml").write_text(OWN_POLICY)
        yield from json_fields("json scan ", json.loads(api.scan("--format=json", f"--policy={folder / 'own-policy.yaml'}").stdout))
        with Scanner(api, folder / "scan.log") as scanner:
            yield from (f"route of scan GET {path}" for path in PROBES if scanner.get(path).status == 200)
            yield from metrics(scanner.get("/metrics").bytes.decode())
            api.store(config_map("runtime", labels, {"overrides.yaml": "overrides: {}\n"}))
            scanner.again()
    yield from log_fields(scanner.lines(), ("scanning", "scanned"))
    yield from (f"event {event['type']} {event['reason']}" for event in api.events)


class NamedObjects(Handler):
    """Keeps objects by their names, for `provision`."""

    def name(self):
        return self.path.partition("?")[0].rsplit("/", 1)[1]

    def do_GET(self):
        found = self.server.api.objects.get(self.name())
        self.answer(200 if found else 404, found or {"kind": "Status"})

    def do_PATCH(self):
        written = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        written["metadata"] |= {"uid": self.name(), "resourceVersion": str(int(written["metadata"]["resourceVersion"]) + 1)}
        self.server.api.objects[self.name()] = written
        self.answer(200, written)


def provisioned(folder):
    """One token is created. The Secret of the other belongs to somebody else, which is a problem."""
    with FakeApiServer(folder / "certs", folder, handler=NamedObjects) as api:
        api.objects["tenants"] = config_map("tenants", {"tempo-admission.io/tenants": "true"}, {"tenants.yaml": DECLARATION})
        api.objects["tempo-token-taken"] = {"metadata": {"resourceVersion": "2"}}
        command = ["provision", "--backend=gateway", "--namespace=tempo", "--config-map=tenants", *api.flags]
        yield from json_fields("json provision ", json.loads(printed(*command, "--format=json")))
        for state in ("a problem", "no problem"):
            done = run(*command, "--apply")
            yield f"exit provision with {state}: {done.returncode}"
            yield from log_fields(map(json.loads, done.stdout.splitlines()), PROVISION_MESSAGES)
            api.objects.pop("tempo-token-taken", None)
    for name in ("tempo-token-collector", "tempo-gateway-htpasswd"):
        yield from (f"secret {name} key {key}" for key in api.objects[name]["data"])
        yield from (f"secret {name} label {key}={value}" for key, value in api.objects[name]["metadata"]["labels"].items())


def offered():
    schemas = {name: json.loads(file.read_text()) for name, file in CHART_SCHEMAS.items()}
    schemas["policy"] = json.loads(printed("policy", "schema"))
    schemas |= {name: json.loads(printed("schema", name)) for name in ("settings", "tests")}
    keys = [key for name, schema in schemas.items() for key in schema_keys(f"{name} ", schema, schema)]
    codes = re.findall(r"(?m)^([a-z]+/[a-z0-9-]+):", printed("check", "--explain", "all"))
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        certs = make_certificates(folder / "certs")
        return {*command_line(), *keys, *(f"finding {code}" for code in codes), *reports(), *comparisons(folder),
                *served(folder, certs, "enforce"), *served(folder, certs, "audit"), *scanned(folder), *provisioned(folder)}


def listed():
    return set(LIST.read_text().splitlines())
