"""A file gets the same report in each encoding, unless Tempo itself treats the encodings differently."""

import codecs
import json

import pytest
from repositories import CONFIG
from support.program import run

ENCODINGS = ["utf-8", "utf-16-le", "utf-16-be"]
TENANT = "  shop:  # Größe 🦀\n    ingestion: {rate_limit_byte: 9000, burst_size_bytes: 9000}\n"
OVERRIDES = "overrides:\n" + TENANT
TYPO = CONFIG + "server:\n  http_listen_prot: 3200\n"
MANIFEST = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "data": {"overrides.yaml": OVERRIDES},
                       "metadata": {"name": "c", "labels": {"app.kubernetes.io/name": "tempo"}}})
POLICY = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: default\nmode: warn\n"


def compose(*flags):
    command = json.dumps(["-config.file=/etc/tempo.yaml", *flags])
    return f"services:\n  tempo:\n    image: grafana/tempo:2.9.0\n    command: {command}\n    volumes: [./tempo.yaml:/etc/tempo.yaml]\n"


# The files, and the arguments of `check`.
INPUTS = {
    "overrides": ({"a.yaml": OVERRIDES}, ["--overrides", "a.yaml"]),
    "second document": ({"a.yaml": OVERRIDES + "---\n" + OVERRIDES}, ["--overrides", "a.yaml"]),
    "tempo.yaml": ({"a.yaml": TYPO}, ["--config", "a.yaml"]),
    "values": ({"a.yaml": "per_tenant_overrides:\n" + TENANT}, ["--values", "a.yaml"]),
    "manifest": ({"a.yaml": "apiVersion: v1\nkind: Service\nmetadata: {name: tempo}\n"}, ["a.yaml"]),
    "JSON": ({"a.json": MANIFEST}, ["a.json"]),
    "manifest as overrides": ({"a.yaml": "apiVersion: v1\nkind: ConfigMap\n"}, ["--overrides", "a.yaml"]),
    "encrypted": ({"a.yaml": OVERRIDES + "sops: {mac: 'ENC[AES256_GCM,data:Zm9v]'}\n"}, ["--overrides", "a.yaml"]),
    "search": ({"compose.yaml": compose(), "tempo.yaml": TYPO}, ["."]),
    "unused policy": ({"a.json": MANIFEST, "policy.yaml": POLICY}, ["."]),
    "policy": ({"a.json": MANIFEST, "policy.yaml": POLICY}, ["--policy", "policy.yaml", "a.json"]),
}


def marked(text, encoding):
    return ("\ufeff" + text).encode(encoding)


def check(folder, files, *arguments):
    for name, content in files.items():
        (folder / name).write_bytes(content)
    done = run("check", *arguments, cwd=folder)
    return done.returncode, done.stdout.decode(), done.stderr.decode()


@pytest.mark.parametrize("report", ["text", "json"])
@pytest.mark.parametrize("encoding", ENCODINGS)
@pytest.mark.parametrize("name", INPUTS)
def test_the_report_does_not_depend_on_the_encoding(tmp_path, name, encoding, report):
    files, arguments = INPUTS[name]
    plain = check(tmp_path, {file: text.encode() for file, text in files.items()}, "--format", report, *arguments)
    assert plain[1] or plain[2]
    assert check(tmp_path, {file: marked(text, encoding) for file, text in files.items()}, "--format", report, *arguments) == plain


@pytest.mark.parametrize("end", [b"\x00", b"\x00\xd8", b"\x00\xdc\n\x00", b"\x00\xd8\n\x00"])
@pytest.mark.parametrize("name", ["overrides", "tempo.yaml", "values", "manifest", "search"])
def test_invalid_utf_16_is_reported_like_invalid_utf_8(tmp_path, name, end):
    files, arguments = INPUTS[name]
    *_, last = files
    files = {file: text.encode() for file, text in files.items()}
    broken = codecs.BOM_UTF16_LE + (files[last].decode() + "\n# ").encode("utf-16-le") + end
    code, report, errors = check(tmp_path, files | {last: broken}, *arguments)
    assert code == check(tmp_path, files | {last: files[last] + b"\n# \xff"}, *arguments)[0] != 0
    assert "yaml/encoding" in report or (code == 2 and "not valid UTF-8 or UTF-16" in errors)  # A failed run prints no code.


@pytest.mark.parametrize(("encoding", "code"), [("utf-8", 0), ("utf-16-le", 1), ("utf-16-be", 1)])
def test_expanding_variables_cuts_off_a_config_in_utf_16(tmp_path, encoding, code):
    files = {"compose.yaml": compose("-config.expand-env=true").encode(),
             "tempo.yaml": marked(CONFIG + "server:\n  log_level: ${LEVEL:-info}\n", encoding)}
    assert check(tmp_path, files, ".")[0] == code
