"""Replays the rule for later releases on recorded ones.

"2.9 or later" is judged by the records of 2.9 alone, so it shows what the program would have said before it knew 2.10.
"""

import functools
import gzip
import json
import random
import re
from itertools import pairwise

import pytest
from support import objects, recordings
from support.draws import draws
from support.objects import named, with_labels
from support.program import check_json

DATA = recordings.TESTS / "tempo" / "data"
CONFIG_FIELDS = json.loads(gzip.decompress((DATA / "config_fields.json.gz").read_bytes()))
TENANT_FIELDS = json.loads(gzip.decompress((DATA / "fields.json.gz").read_bytes()))
MINORS = sorted(CONFIG_FIELDS, key=lambda minor: [int(number) for number in minor.split(".")])
NEWEST_PATCHES = dict(re.findall(r"^PATCH\((\d+, \d+), (\d+)\)", (recordings.TESTS.parent / "include/tempo_admission/tempo/releases.inc")
                                 .read_text(), re.MULTILINE))
FILES = [("overrides.yaml", "cases.jsonl.gz"), ("tempo.yaml", "config_cases.jsonl.gz"), ("tempo.yaml", "config_starts.jsonl.gz")]
# The errors that can be about a name, and what a later minor version makes of one.
ABOUT_FIELDS = {"config/unknown-field", "config/invalid-receiver", "overrides/unknown-field", "overrides/foreign-field",
                "overrides/misplaced-field", "overrides/field-of-other-version"}
ABOUT_VALUES = {"config/unknown-value", "config/wrong-type", "config/invalid-block", "config/dedicated-column",
                "overrides/histogram-mode", "overrides/span-name-sanitization", "overrides/dedicated-column"}


def newest_patch_of(minor):
    return f"{minor}.{NEWEST_PATCHES[minor.replace('.', ', ')]}"


def results_for(key, texts, version):
    """Returns the result for each text, in a ConfigMap with this version label."""
    label = with_labels({"app.kubernetes.io/version": "3.0.3" if " " in version else version})
    manifests = [objects.config_map({key: text}, named(f"tempo-{number}"), label) for number, text in enumerate(texts)]
    flags = ["--tempo-version", version] if " " in version else []
    stream = "\n---\n".join(json.dumps(manifest, ensure_ascii=False) for manifest in manifests)
    _, report = check_json(*flags, "--expand-env=false", "-", stdin=stream)
    by_name = {result["name"]: result for result in report["results"]}
    return [by_name[f"tempo-{number}"] for number in range(len(texts))]


def errors_in(result):
    return {(finding["code"], finding["path"]) for finding in result["findings"] if finding["severity"] == "error"}


def with_key(path, value=None):
    """Returns a document that has only this field."""
    for name in reversed(path.split(".")):
        value = {name.removesuffix("[]"): [value] if name.endswith("[]") else value}
    return value


def merged(base, more):
    if not (isinstance(base, dict) and isinstance(more, dict)):
        return more
    return base | {key: merged(base.get(key), value) for key, value in more.items()}


def file_of_start(start):
    config = {"storage": {"trace": {"backend": "local", "wal": {"path": "/w"}, "local": {"path": "/b"}}}}
    for path, value in (start.get("with", {}) | {start["path"]: start["value"]}).items():
        config = merged(config, with_key(path, value))
    return json.dumps(config)


@functools.cache
def sample_of(file):
    rows = list(recordings.lines(DATA / file))
    if "starts" in file:
        return [file_of_start(row) for row in rows if row["result"] == "exits"]
    # A manifest cannot hold every text of the corpus.
    texts = [row["yaml"] for row in rows if "yaml" in row and len(row["yaml"]) < 4000 and row["yaml"].replace("\n", "").isprintable()]
    return random.Random(0).sample(texts, draws(500, len(texts)))


@functools.cache
def recorded_results(key, file, minor):
    return results_for(key, sample_of(file), newest_patch_of(minor))


@pytest.mark.parametrize("minor", MINORS[-3:])
@pytest.mark.parametrize(("key", "file"), FILES)
def test_an_unknown_patch_gets_the_verdict_of_the_last_known_one(key, file, minor):
    known = recorded_results(key, file, minor)
    assert {result["allowed"] for result in known} >= {False}
    for text, expected, result in zip(sample_of(file), known, results_for(key, sample_of(file), f"{minor}.99"), strict=True):
        assert (result["allowed"], result["tempoAccepts"]) == (expected["allowed"], expected["tempoAccepts"]), text
        assert {path for _, path in errors_in(result)} >= {path for _, path in errors_in(expected)}, text
        assert not [finding for finding in result["findings"] if finding["code"].startswith("tempo/")], text


@pytest.mark.parametrize("version", ["3.99.0", "99.0.0"])
@pytest.mark.parametrize(("key", "file"), FILES)
def test_an_unknown_version_differs_only_in_names(key, file, version):
    lowered = 0
    for text, expected, result in zip(sample_of(file), recorded_results(key, file, MINORS[-1]),
                                      results_for(key, sample_of(file), version), strict=True):
        assert result["allowed"] or not expected["allowed"], text
        by_path = {finding["path"]: finding for finding in reversed(result["findings"]) if "later one" in finding["message"]
                   or finding["code"].endswith("/newer-field")}
        for code, path in errors_in(expected) - errors_in(result):
            lowered += 1
            if by_path[path]["code"].endswith("/newer-field"):
                assert code in ABOUT_FIELDS, text
            else:
                assert code in ABOUT_VALUES and re.search(r"'[A-Za-z][\w.-]*'|expected", by_path[path]["message"]), text
    assert lowered > 0


def added(before, after):
    return sorted({row["path"] for row in after} - {row["path"] for row in before})


@pytest.mark.parametrize(("known", "hidden"), pairwise(MINORS))
def test_no_field_that_a_version_added_is_an_error_without_its_records(known, hidden):
    configs = [with_key(path) for path in added(CONFIG_FIELDS[known], CONFIG_FIELDS[hidden]) if "<" not in path]
    sections = {row["path"].split(".")[0] for row in TENANT_FIELDS[known]["scoped"]}
    tenants = [{"overrides": {"a": with_key(path)}} for path in added(TENANT_FIELDS[known]["scoped"], TENANT_FIELDS[hidden]["scoped"])
               if path.split(".")[0] in sections]
    for key, documents in (("tempo.yaml", configs), ("overrides.yaml", [{"overrides": {}}, *tenants])):
        texts = [json.dumps(document) for document in documents]
        results = zip(texts, results_for(key, texts, f"{known} or later"), results_for(key, texts, newest_patch_of(hidden)), strict=True)
        assert [text for text, doubted, true in results if errors_in(doubted) and not errors_in(true)] == []
