"""What the program and the chart offer to other programs, as one line for each thing.

Run it for a release, to add the new lines to released/interface.txt. It never removes one.
"""

import json
import re
import sys
import tempfile
from pathlib import Path

from program import ROOT, Serve, make_certificates, run

sys.path.append(str(ROOT / "tests"))
from recordings import CHARTS, lines  # noqa: E402

LIST = Path(__file__).with_name("released") / "interface.txt"
CHART_SCHEMA = ROOT / "charts/tempo-admission/values.schema.json"
GOLDEN = sorted(ROOT.glob("tests/golden/*/review.json"))
TYPO = "overrides:\n  a:\n    ingestion: {rate_limit_byte: 1}\n"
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
    charts = "---\n".join(chart["yaml"] for chart in lines(CHARTS))
    for name, flags in {"check": [], "upgrade": ["--upgrade=3.0"]}.items():
        yield from json_fields(f"json {name} ", json.loads(printed("check", "--format=json", "--overrides", *flags, "-", stdin=TYPO)))
    for name, flags in {"check": [], "upgrade": ["--upgrade=3.0"], "endpoints": ["--endpoints"]}.items():
        yield from json_fields(f"json {name} ", json.loads(printed("check", "--format=json", *flags, "-", stdin=charts)))


def served(folder):
    with Serve(make_certificates(folder / "certs"), folder / "log", "--drain-delay=0s") as server:
        for phase in ("mutate", "validate"):
            if all(server.post(phase, review.read_bytes()).status == 200 for review in GOLDEN):
                yield f"route POST /{phase}"
        yield from (f"route GET {path}" for path in ("/livez", "/readyz", "/metrics") if server.get(path).status == 200)
        page = server.get("/metrics").bytes.decode()
        server.terminate()
    yield from (f"metric {name}: {kind}" for name, kind in re.findall(r"(?m)^# TYPE (\S+) (\S+)", page))
    for name, labels in re.findall(r"(?m)^(\w+)\{(.*)\}", page):
        yield from (f"metric {name} label {label}" for label in re.findall(r'(\w+)="', labels))
    for message in ("serving", "admission decision"):
        for line in server.lines(message):
            yield from json_fields(f"log '{message}' ", line)


def offered():
    policy, chart = json.loads(printed("policy", "schema")), json.loads(CHART_SCHEMA.read_text())
    codes = re.findall(r"(?m)^([a-z]+/[a-z0-9-]+):", printed("check", "--explain", "all"))
    with tempfile.TemporaryDirectory() as folder:
        return {*command_line(), *schema_keys("policy ", policy, policy), *schema_keys("chart ", chart, chart),
                *(f"finding {code}" for code in codes), *reports(), *served(Path(folder))}


def listed():
    return set(LIST.read_text().splitlines())


if __name__ == "__main__":
    LIST.write_text("".join(f"{line}\n" for line in sorted(listed() | offered())))
