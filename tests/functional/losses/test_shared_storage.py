"""Of two Tempos on one bucket, the one that keeps less deletes the traces of the other."""

from dataclasses import replace

import pytest
from fake_api_server import FakeApiServer
from guarded_cluster import edited
from repositories import text, write
from support.program import run
from support.sequences.releases import START, objects_of

CODE = "manifest/shared-storage"
SHORT = replace(START, major=3, retention=2)


def release(name, values, *edits):
    objects = edited(objects_of(values), "pier-", f"{name}-")
    for old, new in edits:
        objects = edited(objects, old, new)
    return [one | {"metadata": one["metadata"] | {"namespace": name}} for one in objects]


def on_s3(endpoint):
    return ("gcs", "s3"), ("bucket_name", rf"endpoint: {endpoint}\n      bucket")


DISABLED = ("defaults: {}", "defaults: {compaction: {compaction_disabled: true}}")
BLUE = release("blue", START)
PAIRS = {
    "a shorter retention": (BLUE, release("green", SHORT), True),
    "a forgotten tenant": (BLUE, release("green", replace(START, tenants={})), True),
    "a tenant that escapes the switch": (BLUE, release("green", replace(SHORT, tenants={"billing": None}), DISABLED), True),
    "two spellings": (release("blue", START, *on_s3("blobs")), release("green", SHORT, *on_s3("blobs.blue.svc")), True),
    "the same retention": (BLUE, release("green", replace(START, major=3)), False),
    "no compaction": (BLUE, release("green", SHORT, DISABLED), False),
    "no pod": (BLUE, release("green", SHORT, ('"selector"', '"replicas": 0, "selector"')), False),
    "another bucket": (BLUE, release("green", replace(SHORT, bucket="other")), False),
    "another prefix": (BLUE, release("green", SHORT, ("spans", r"spans\n      prefix: green")), False),
    "a variable": (release("blue", replace(START, bucket="${B}")), release("green", replace(SHORT, bucket="${B}")), False),
    "a store in each namespace": (release("blue", START, *on_s3("blobs")), release("green", SHORT, *on_s3("blobs")), False),
}


@pytest.mark.parametrize("name", PAIRS)
def test_check_base_and_scan_agree(tmp_path, name):
    blue, green, loses = PAIRS[name]
    write(tmp_path, {"base/blue.yaml": text(*blue), "head/blue.yaml": text(*blue), "head/green.yaml": text(*green)})
    with FakeApiServer(None, tmp_path) as api:
        api.store(*blue, *green)
        scanned = api.scan("--allow-plain-http")
    for done in (run("check", "head", cwd=tmp_path), scanned):
        lines = [line for line in done.stdout.decode().splitlines() if f"[{CODE}]" in line]
        assert ["less than 'blue/" in line for line in lines] == [True] * loses, done
    for base, expected in (("base", loses), ("head", False)):
        assert (b"change/loses-traces" in run("check", "head", "--base", base, cwd=tmp_path).stdout) == expected


@pytest.mark.parametrize(("endpoint", "is_same"), [("blobs.files.svc", False), ("10.0.0.7:9000", False), ("s3.amazonaws.com", True)])
def test_two_folders_may_be_two_clusters(tmp_path, endpoint, is_same):
    write(tmp_path, {f"{name}/all.yaml": text(*release(name, one, *on_s3(endpoint))) for name, one in (("prod", START), ("dev", SHORT))})
    assert (CODE in run("check", ".", cwd=tmp_path).stdout.decode()) == is_same
