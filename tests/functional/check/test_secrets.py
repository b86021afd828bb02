"""What is written in a value stays there: a marker in a text never gets out, by no command, format, log or metric."""

import base64
import itertools
import gzip
import json
import random
import re
import string
import textwrap

import pytest
import recordings
import yaml
from program import ROOT, run, wait_until
from reviews import TEMPO, overrides, review, service
from support.draws import draws

VERSIONS = list(recordings.lines(recordings.OVERRIDES)[0]["tempo"])
FORMATS = ["text", "json", "sarif", "junit"]
CHOICE = random.Random(12)  # of the marker and of the texts: the same ones in every run
# Fields that take one of a few names, and names that everybody may see: of processors, labels, attributes.
SHOWN = {"backend", "version", "codec", "limiter_type", "ring_mode", "store", "target", "roles", "role", "log_level",
         "http_listen_network", "grpc_listen_network", "tls_min_version", "tls_cipher_suites", "min_version",
         "max_version", "encoding", "skip_ast_transformations", "search_encoding", "v2_encoding", "action",
         "parquet_dedicated_columns", "processors", "dimensions", "level", "client_auth_type", "name"}


def tenant_fields(*formats):
    """{path: Go's type}, of all versions."""
    recorded = json.loads(gzip.decompress((ROOT / "tests/tempo/data/fields.json.gz").read_bytes()))
    return {row["path"]: row["type"] for version in recorded.values() for name in formats for row in version[name]}


def is_shown_in_tenants():
    """Names of the fields of a tenant whose text is not hidden."""
    for path, kind in tenant_fields("scoped", "legacy").items():
        if not kind.endswith(("int", "32", "64", "bool", "Duration", "RemoteWriteHeaders")):
            yield path.rsplit(".", 1)[-1]


SHOWN |= set(is_shown_in_tenants())


@pytest.fixture(scope="module")
def marker():
    """No credential by its looks, and near no word that Tempo knows."""
    word = "".join(CHOICE.choices(string.ascii_lowercase, k=12))
    print("the marker is", word)
    return word


def hidden_values(node, done):
    """The scalars that are values, without those of the fields above."""
    if id(node) in done:
        return
    done.add(id(node))
    if isinstance(node, yaml.ScalarNode):
        yield node
    elif isinstance(node, yaml.SequenceNode):
        for item in node.value:
            yield from hidden_values(item, done)
    else:
        for key, value in node.value:
            if key.value not in SHOWN:
                yield from hidden_values(value, done)


def marked(text, marker):
    """The text with the marker in place of each of its values, and in it, on one line and on more."""
    try:
        root = yaml.compose(text, Loader=yaml.SafeLoader)
    except (yaml.YAMLError, ValueError):
        return
    for node in hidden_values(root, set()) if root else ():
        written = text[node.start_mark.index:node.end_mark.index]
        if node.style in ("|", ">") or not written or written[0] in "*&!":
            continue
        quote = written[0] if written[0] in "'\"" else ""
        inner = written.strip(quote) if quote else written
        before, after = text[:node.start_mark.index], text[node.end_mark.index:]
        for new in (marker, inner + marker, marker + " " + inner):
            yield before + quote + new + quote + after
        further = "\n" + " " * (node.start_mark.column + 1)
        yield before + f'"{inner}{further}{marker}: {inner}"'.replace('""', '"') + after
        if after.startswith("\n"):
            yield before + f">-{further}{inner}{further}{marker}: {marker}" + after


def sample(cases, marker, count):
    """So many marked texts."""
    chosen = CHOICE.sample(cases, min(len(cases), count))
    texts = itertools.chain.from_iterable(marked(case.get("yaml") or "", marker) for case in chosen)
    return list(itertools.islice(texts, count))


@pytest.fixture(scope="module")
def texts(marker):
    """{key of a ConfigMap: marked texts}: valid ones, refused ones, and some that are no YAML."""
    configs = recordings.lines(recordings.OVERRIDES.with_name("config_cases.jsonl.gz"))
    found = {"tempo.yaml": sample(configs, marker, draws(100, 400)),
             "overrides.yaml": sample(recordings.overrides("committed"), marker, draws(100, 400))}
    for some in found.values():
        some += [text + tail for text in some[:20] for tail in ("\n\t- a: [b", "\n a: 'b")]
    return found


def config_map(key, text, index, version):
    return {"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": f"tempo-{index}", "namespace": "tempo",
                         "labels": {**TEMPO, "app.kubernetes.io/version": version}},
            "data": {key: text}}


def as_secret(obj, field):
    """A Secret shows no value at all, so its text may be any."""
    text = {key: base64.b64encode(value.encode()).decode() if field == "data" else value
            for key, value in obj["data"].items()}
    return {**{key: value for key, value in obj.items() if key != "data"}, "kind": "Secret", field: text}


@pytest.fixture(scope="module")
def objects(texts):
    versions = itertools.cycle(VERSIONS)
    return [config_map(key, text, i, next(versions))
            for key, some in texts.items() for i, text in enumerate(some)]


def lines_with(marker, output):
    return [line for line in output.decode().splitlines() if marker in line][:5]


@pytest.mark.parametrize("form", FORMATS)
def test_check_prints_no_value(objects, marker, form, tmp_path):
    file = tmp_path / "objects.yaml"
    file.write_text("\n---\n".join(json.dumps(obj) for obj in objects))
    done = run("check", "--format", form, "--all-configmaps", file)
    assert done.returncode == 1, done.stderr
    assert not lines_with(marker, done.stdout + done.stderr)


def test_an_excerpt_is_a_line_without_its_values(objects, marker, tmp_path):
    """As people write them: in block style, so that the lines of the file are those of the text."""
    file = tmp_path / "objects.yaml"
    file.write_text(yaml.safe_dump_all(objects[::7], default_style=None))
    done = run("check", file)
    assert done.returncode == 1, done.stderr
    assert not lines_with(marker, done.stdout)


@pytest.mark.parametrize("field", ["data", "stringData"])
def test_of_a_secret_nothing_is_printed(objects, marker, field, tmp_path):
    file = tmp_path / "objects.yaml"
    secrets = [as_secret(obj, field) for obj in objects if "tempo.yaml" in obj["data"]]
    secrets[0][field]["tempo.yaml"] = base64.b64encode(f"target: {marker}".encode()).decode()
    file.write_text("\n---\n".join(json.dumps(obj) for obj in secrets))
    for form in ("text", "json"):
        done = run("check", "--format", form, file)
        assert done.returncode == 1 and b"config/" in done.stdout, done.stderr
        assert not lines_with(marker, done.stdout + done.stderr)


@pytest.mark.parametrize(("flag", "key"), [("--config", "tempo.yaml"), ("--overrides", "overrides.yaml")])
def test_check_of_a_file_prints_no_value(texts, marker, flag, key, tmp_path):
    for text in CHOICE.sample(texts[key], 12):
        file = tmp_path / "file.yaml"
        file.write_text(text)
        done = run("check", flag, file)
        assert b"1 file: " in done.stdout, done.stderr
        assert not lines_with(marker, done.stdout + done.stderr), text


SECRET_FIELDS = re.findall(r'\{"(\w+)", \{field\b', (ROOT / "src/tempo/values/secret.cpp").read_text())
assert "password" in SECRET_FIELDS
# What people write behind "password:", with the marker; relative to the column of the key.
WAYS_TO_WRITE = ["MARK", "|-\n  MARK", ">-\n  a\n\n  MARK\n  b", "|\n  MARK: 1\n  a: MARK", '"a\n  MARK"', '"a\nb: MARK"',
                 "'it''s\n  MARK: 1'", "\n  MARK", "[a, MARK]", "\n- MARK", "\n  a: MARK", "{a: b,\n  c: MARK}", "!!str |\n  MARK",
                 "&pw MARK\npassword: *pw"]
# What --fix changes, with a place for the field: next to it, with the whole block, and when its own name is wrong.
CHANGES = ["storage:\n  trace:\n    backend: s3\n    s3:\n      bucket: b\n      FIELD\n      endpoint: e\n      insecure: 'yes'\n",
           "ingester:\n  lifecycler:\n    ring:\n      kvstore:\n        store: etcd\n        etcd:\n          FIELD\n"]


def changed_configs(marker):
    """tempo.yaml for each field, each way to write it and each change."""
    for name, way, change in itertools.product(SECRET_FIELDS, WAYS_TO_WRITE, CHANGES):
        indent = re.search(r"( *)FIELD", change)[1]
        for key in (name, name[:2] + name[3:]):
            field = f"{key}: {way}".replace("MARK", marker)
            yield change.replace(indent + "FIELD", textwrap.indent(field, indent))


def in_a_manifest(text):
    return yaml.safe_dump(config_map("tempo.yaml", "", 1, "3.0.3")).replace("tempo.yaml: ''", "tempo.yaml: |\n" + textwrap.indent(text, "    "))


def in_helm_values(text):
    return "tempo:\n  structuredConfig: {}\nconfig: |\n" + textwrap.indent(text, "  ")


@pytest.mark.parametrize(("flags", "wrap"), [(["--config"], str), ([], in_a_manifest), (["--values"], in_helm_values)],
                         ids=["config", "manifest", "values"])
def test_neither_a_diff_nor_a_report_shows_a_credential(marker, flags, wrap, tmp_path):
    files = {}
    configs = list(changed_configs(marker))
    for i, text in enumerate(CHOICE.sample(configs, draws(150, len(configs)))):
        files[tmp_path / f"{i}.yaml"] = wrap(text)
    for file, text in files.items():
        file.write_text(text)
    # Values are merged, so each file is one run.
    some = [[file] for file in CHOICE.sample(list(files), draws(10, 40))] if "--values" in flags else [list(files)]
    diffs = 0
    for names, form in itertools.product(some, FORMATS):
        done = run("check", *flags, "--tempo-version", "3.0", "--format", form, *names)
        assert not lines_with(marker, done.stdout + done.stderr)
    for names in some:
        done = run("check", *flags, "--tempo-version", "3.0", "--fix", "--diff", *names)
        output = done.stdout.decode() + done.stderr.decode()
        diffs += len(re.findall("^--- ", output, re.MULTILINE))
        shown = [part for part in re.split("^(?=--- )", output, flags=re.MULTILINE) if marker in part]
        assert not shown, shown[0]
    assert flags == ["--values"] or diffs > len(files) / 2, "most files can be fixed"


def limited_fields():
    """(path, a value with TEXT and KEY in it) of the fields of a tenant that are text."""
    text, texts = "'TEXT'", "['TEXT', b]"
    values = {"string": text, "histograms.HistogramMethod": text, "overrides.HistogramMethod": text,
              "[]string": texts, "listtomap.ListToMap": texts, "map[string]string": "{'KEY': 'TEXT'}",
              "map[string]bool": "{'KEY': true}", "overrides.RemoteWriteHeaders": "{'a': 'TEXT', 'KEY': b}"}
    for path, kind in tenant_fields("scoped").items():
        if kind in values and "[]" not in path:
            yield path, values[kind]


# What is a credential by its looks, in a field that is for something else.
CREDENTIALS = ["Bearer MARK", "Bearer Bearer MARK", "https://u:MARK@h/", "password:MARK", "a\n  Bearer MARK", "-----BEGIN PRIVATE KEY----- MARK"]


def tenants_with(credential):
    """An overrides file with a tenant for each of these fields, and one with the text as its name and its field's."""
    key = " ".join(credential.split())
    text = f"overrides:\n  '{key}': {{forwarders: [a], '{key}': 1}}\n"
    for i, (path, value) in enumerate(limited_fields()):
        *sections, name = path.split(".")
        field = "".join(f"{{{section}: " for section in sections)
        text += f"  t{i}: {field}{{{name}: {value.replace('TEXT', credential).replace('KEY', key)}}}{'}' * len(sections)}\n"
    return text


@pytest.fixture(scope="module")
def limits(tmp_path_factory):
    """A policy with every rule that repeats values, for all these fields."""
    paths = [path for path, value in limited_fields()]
    rule = {"name": "limits", "mode": "enforce", "selector": {}, "key": "overrides.yaml", "format": "overrides",
            "changes": {"immutable": paths},
            "limits": [{"path": path, "pattern": "x"} for path, value in limited_fields() if value[0] in "'["]}
    file = tmp_path_factory.mktemp("policy") / "policy.yaml"
    file.write_text(yaml.safe_dump({"apiVersion": "tempo-admission.io/v1alpha1", "kind": "Policy", "tenants": [rule]}))
    assert run("policy", "validate", file).returncode == 0, run("policy", "validate", file).stdout
    return file


@pytest.mark.parametrize("credential", CREDENTIALS)
def test_no_rule_repeats_a_credential(limits, marker, credential, tmp_path):
    new = tenants_with(credential.replace("MARK", marker))
    plain = tenants_with("x")
    for before, after in ((plain, new), (new, plain), (new, new.replace(marker, marker + "2"))):
        body = review(overrides(after), "UPDATE", overrides(before))
        done = run("review", "--phase", "validate", "--policy", limits, stdin=body)
        assert json.loads(done.stdout)["response"]["allowed"] is False
        assert not lines_with(marker, done.stdout + done.stderr)
        file = tmp_path / "review.json"
        file.write_text(body)
        for form in FORMATS:
            done = run("check", "--format", form, "--policy", limits, file)
            assert done.returncode == 1, done.stderr
            assert not lines_with(marker, done.stdout + done.stderr)


@pytest.mark.parametrize("credential", CREDENTIALS)
def test_no_finding_about_an_annotation_repeats_a_credential(marker, credential, tmp_path):
    value = credential.replace("MARK", marker)
    obj = service(annotations={f"prometheus.io/{name}": value for name in ("scrape", "port", "path", "scheme")})
    file = tmp_path / "service.yaml"
    file.write_text(json.dumps(obj))
    for form in FORMATS:
        done = run("check", "--format", form, file)
        assert b"annotation/bad-value" in done.stdout
        assert not lines_with(marker, done.stdout + done.stderr)
    answer = run("review", "--phase", "validate", stdin=review(obj)).stdout
    assert b"annotation/bad-value" in answer and not lines_with(marker, answer)


def test_the_server_neither_answers_nor_logs_nor_counts_a_value(objects, marker, serve):
    server = serve()
    connection = server.connect()
    for obj in CHOICE.sample(objects, 100):
        old = json.loads(json.dumps(obj).replace(marker, "before"))
        for phase, body in (("mutate", review(obj)), ("validate", review(obj, "UPDATE", old))):
            answer = server.post(phase, body, connection)
            assert answer.status == 200
            assert not lines_with(marker, answer.bytes), obj["data"]
    connection.close()
    wait_until(lambda: len(server.lines("admission decision")) >= 200, "all decisions are logged")
    assert not lines_with(marker, server.log_file.read_bytes())
    assert not lines_with(marker, server.get("/metrics").bytes)
