"""`check --fix` makes the same changes to a file however it is encoded, and keeps the encoding."""

import codecs
import itertools
import random

import pytest
import yaml
from support.draws import draws
from support.program import run

ENCODINGS = {"utf-8": ("utf-8", b""), "utf-8-bom": ("utf-8", codecs.BOM_UTF8),
             "utf-16-le": ("utf-16-le", codecs.BOM_UTF16_LE), "utf-16-be": ("utf-16-be", codecs.BOM_UTF16_BE)}
LINE_ENDS = {"lf": ["\n"], "crlf": ["\r\n"], "cr": ["\r"], "mixed": ["\n", "\r\n"]}
WORDS = ["plain", "Größe", "租户", "🦀🦀", "\u0a0d\u0d0a"]  # the bytes of the last one look like line ends in UTF-16
LIMITS = {"rate_limit_bytes": 30_000_000, "burst_size_bytes": 900}
ANNOTATIONS = {"prometheus.io/path": "/metrics", "prometheus.io/port": "3200", "prometheus.io/scrape": "true"}


# Each maker returns a text with errors, and the documents that the fixed text must have.
def tenants(rng):
    blocks = [
        "ingestion: {rate_limit_byte: 30000000, burst_size_bytes: 900}",
        "ingestion:\n      rate_limit_bytes: 30MB\n      burst_size_bytes: 900",
        "rate_limit_bytes: 30000000\n    ingestion:\n      burst_size_bytes: 900",
    ]
    names = [f"t{n}" for n in range(rng.randint(1, 4))]
    text = "overrides:\n" + "".join(f"  # {rng.choice(WORDS)}\n  {name}:\n    {rng.choice(blocks)}\n" for name in names)
    return text, [{"overrides": {name: {"ingestion": LIMITS} for name in names}}]


def config(rng):
    word = rng.choice(WORDS)
    parts = [f"server: {{http_path_prefix: {word}, http_listen_prot: 3200}}\n",
             f"compactor:\n  compaction:\n    block_retention: 2160h  # {word}\n"]
    rng.shuffle(parts)
    kept = {"compaction": {"block_retention": "2160h"}}
    return "".join(parts), [{"server": {"http_path_prefix": word, "http_listen_port": 3200}, "backend_worker": kept,
                             "backend_scheduler": {"provider": {"compaction": kept}}}]


def service(rng):
    word = rng.choice(WORDS)
    labels = "labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: querier}"
    metadata = rng.choice([f"\n  name: s\n  {labels}", f" {{name: s, {labels}, annotations: {{note: {word}}}}}",
                           f"  # {word}\n  name: s\n  annotations:\n  {labels}"])
    text = f"apiVersion: v1\nkind: Service\nmetadata:{metadata}\nspec:\n  ports: [{{name: http-metrics, port: 3200}}]\n"
    fixed = yaml.safe_load(text)
    fixed["metadata"]["annotations"] = (fixed["metadata"].get("annotations") or {}) | ANNOTATIONS
    return text, [fixed]


def config_map(rng):
    inner, [fixed_inner] = tenants(rng)
    head = ("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: c\n  labels: {app.kubernetes.io/name: tempo}\n"
            f"data:\n  note: {rng.choice(WORDS)}\n")
    fixed = yaml.safe_load(head)
    fixed["data"]["overrides.yaml"] = fixed_inner
    return head + "  overrides.yaml: |\n" + "".join(f"    {line}\n" for line in inner.splitlines()), [fixed]


def manifests(rng):
    made = [make(rng) for make in rng.sample([service, config_map], 2)]
    return "---\n".join(text for text, _ in made), [document for _, documents in made for document in documents]


def values(rng):
    word = rng.choice(WORDS)
    text = f"note: {word}\nper_tenant_overrides:\n  t: {{ingestion: {{rate_limit_byte: 30000000, burst_size_bytes: 900}}}}\n"
    return text, [{"note": word, "per_tenant_overrides": {"t": {"ingestion": LIMITS}}}]


KINDS = {manifests: [], tenants: ["--overrides"], config: ["--config"], values: ["--values"]}


def documents_in(text):
    documents = list(yaml.safe_load_all(text))
    for data in (document.get("data", {}) for document in documents):
        if "overrides.yaml" in data:
            data["overrides.yaml"] = yaml.safe_load(data["overrides.yaml"])
    return documents


@pytest.mark.parametrize(("encoding", "line_ends"), itertools.product(ENCODINGS, LINE_ENDS))
@pytest.mark.parametrize("make", KINDS, ids=lambda make: make.__name__)
def test_a_fixed_file_has_the_intended_values_in_its_own_encoding(tmp_path, make, encoding, line_ends):
    codec, mark = ENCODINGS[encoding]
    ends = LINE_ENDS[line_ends]
    for seed in range(draws(1, 3)):
        rng = random.Random(f"{seed} {encoding} {line_ends}")
        text, intended = make(rng)
        text = "".join(line + rng.choice(ends) for line in text.split("\n")[:-1])
        path = tmp_path / "file.yaml"
        path.write_bytes(mark + (text if rng.random() < 0.7 else text.rstrip()).encode(codec))
        done = run("check", "--fix", "--tempo-version", "3.0", *KINDS[make], path)
        assert done.returncode == 0, (text, done.stdout, done.stderr)
        written = path.read_bytes()
        assert written.startswith(mark)
        fixed = written.removeprefix(mark).decode(codec)
        assert documents_in(fixed) == intended, text
        assert {line[len(line.rstrip("\r\n")):] for line in fixed.splitlines(keepends=True)} <= {"", *ends}


@pytest.mark.parametrize("end", [b"\x00", b"\x00\xd8", b"\x00\xdc\n\x00", b"\x00\xd8\n\x00"])
def test_broken_utf_16_is_left(tmp_path, end):
    path = tmp_path / "overrides.yaml"
    before = codecs.BOM_UTF16_LE + (tenants(random.Random(0))[0] + "# ").encode("utf-16-le") + end
    path.write_bytes(before)
    done = run("check", "--fix", "--overrides", path)
    assert path.read_bytes() == before
    assert done.returncode != 0
    assert b"not fixed: not valid UTF-16" in done.stderr


def test_the_checksum_of_sops_is_seen_in_utf_16(tmp_path):
    path = tmp_path / "service.yaml"
    before = (service(random.Random(0))[0] + "sops: {mac: 'ENC[AES256_GCM,data:Zm9v,type:str]'}\n").encode("utf-16")
    path.write_bytes(before)
    assert b"encrypted with SOPS" in run("check", "--fix", path).stderr
    assert path.read_bytes() == before
