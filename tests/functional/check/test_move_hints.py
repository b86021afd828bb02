"""Whoever moves a field as a hint says loses that finding, and gets no new error."""

import json
import random
import re
from functools import cache

import pytest
from chart_releases import KAFKA, PARTS, RETENTION, SINGLE, STORED, TOOLS, limits_of
from generated_values import findings_in, with_key
from repositories import Report
from support.draws import draws
from support.fast_yaml import dump, load
from support.program import check_json, run

FILE = {"storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}}}
CLAIM = {"persistence": {"enabled": True}, "tempo": {"reportingEnabled": False}}
MISPLACED = {"config/unknown-field", "values/ignored-key"}
DESTINATION = re.compile(r"(?:move it to|move the rest to|move '[^']*' to|did you mean|tenants: set) '(\w+\.[\w.]+)'")
# Each way to write settings: its Tempo, its chart, its sound settings, and the blocks into which people misplace fields.
PLACES = {
    "file of 2.7": ("2.7", None, FILE, ["", "storage.trace", "storage.trace.gcs", "querier"]),
    "file of 2.10": ("2.10", None, FILE, ["", "storage.trace", "storage.trace.gcs", "compactor"]),
    "file of 3.0": ("3.0", None, FILE, ["", "storage.trace", "storage.trace.gcs", "querier"]),
    "tempo 2": ("2.10", f"{SINGLE}@2.2.4", CLAIM, ["", "tempo", "tempo.storage.trace"]),
    "tempo 3": ("3.0", f"{SINGLE}@3.0.0", CLAIM, ["", "tempo", "tempo.querier"]),
    "tempo-distributed 2": ("2.10", f"{PARTS}@2.26.2", STORED, ["", "tempo", "storage.trace.s3"]),
    "tempo-distributed 3": ("3.0", f"{PARTS}@3.3.0", STORED | KAFKA, ["", "tempo", "tempo.structuredConfig"]),
}


def defaults_below(schema, path=()):
    for name, field in schema.get("items", schema).get("properties", {}).items():
        if default := re.fullmatch(r"Default: ([1-9]\w*|true|false)", field.get("description", "")):
            yield (*path, name), load(default[1])
        yield from defaults_below(field, (*path, name))


@cache
def fields_of(version):
    """Each field with its default, which is a value that Tempo takes there."""
    return list(defaults_below(json.loads(run("schema", "config", "--tempo-version", version).stdout)))


def drawn_settings(chance, version, blocks):
    """The end of a field's path below a wrong block, sometimes beside a key of a pod."""
    names, value = chance.choice(fields_of(version))
    kept = chance.choice([names, names[-1:], names[-2:]])
    path = ".".join([chance.choice(blocks), *kept]).lstrip(".")
    return {path: value} | ({path.rpartition(".")[0] + ".replicas": 2} if len(kept) > 1 and chance.random() < 0.4 else {})


def findings_of(place, settings):
    version, chart, tree, _ = PLACES[place]
    for path, value in settings.items():
        tree = with_key(tree, path, value)
    kind = ["--values", "--chart", chart] if chart else ["--config", "--tempo-version", version]
    return findings_in(check_json(*kind, "-", stdin=dump(tree))[1])


def followed(finding, settings):
    """Returns the settings at their new paths, without those that the hint removes or leaves for a later hint."""
    hint = finding["hint"]
    named = re.search(r"\b(?:move|for) '([\w.]+)'", hint)
    source = re.escape(named[1] if named else finding["path"])
    removed = re.findall(r"'(.+?)'", hint.partition(", which Tempo")[0]) if ", which Tempo" in hint else []
    rests = {match[1]: value for path, value in settings.items() if (match := re.fullmatch(rf"(?:.*?\.)??{source}(|\..*)", path))}
    return {DESTINATION.search(hint)[1] + rest: value for rest, value in rests.items()
            if not any(f"{rest}.".startswith(f".{key}.") for key in removed)}


@pytest.mark.parametrize("place", PLACES)
def test_a_drawn_field_works_where_the_hint_moves_it(place):
    version, _, _, blocks = PLACES[place]
    chance, moves, attempts = random.Random(place), 0, draws(60, 500)
    for _ in range(attempts):
        settings = drawn_settings(chance, version, blocks)
        for finding in findings_of(place, settings):
            if finding["code"] not in MISPLACED or not DESTINATION.search(finding["hint"]) or "no key for it" in finding["hint"]:
                continue
            moved = followed(finding, settings)
            after = findings_of(place, moved)
            assert moved, (settings, finding["hint"])
            assert not [new["message"] for new in after if new["severity"] == "error"], (settings, finding["hint"])
            assert DESTINATION.search(finding["hint"])[1] not in [new["path"] for new in after if new["code"] in MISPLACED]
            moves += 1
    assert moves >= attempts // 20


def hint_for(config, *flags):
    found = findings_in(check_json("--config", *flags, "-", stdin=dump(FILE | config))[1])
    hint, = (finding["hint"] for finding in found if finding["code"] == "config/unknown-field")
    return hint


@pytest.mark.parametrize(("beside", "flags", "blocks"), [
    ({"ingester": {"max_block_bytes": 1000}}, [], ["compactor"]),
    ({"memory": {}}, [], ["backend_worker"]),
    ({}, ["--tempo-version", "2.9"], ["compactor"]),
    ({}, [], ["backend_worker", "compactor"])])
def test_a_retention_is_sent_where_the_fitting_tempo_reads_it(beside, flags, blocks):
    hint = hint_for(beside | {"block_retention": "960h"}, *flags)
    assert re.findall(r"'(.+?)'", hint) == [f"{block}.{RETENTION}" for block in blocks]


@pytest.mark.parametrize(("place", "block"), [("tempo 2", "tempo.storage.trace"), ("tempo 3", "tempo.storage.trace"),
                                              ("tempo-distributed 2", "storage.trace.s3"), ("tempo-distributed 3", "storage.trace.s3")])
def test_a_moved_retention_takes_effect_in_values(tmp_path, place, block):
    _, chart, sound, _ = PLACES[place]
    error, = (finding for finding in findings_of(place, {f"{block}.block_retention": "960h"}) if finding["severity"] == "error")
    values = with_key(sound, DESTINATION.search(error["hint"])[1], "960h")
    assert limits_of(tmp_path, TOOLS["Flux"](*chart.split("@"), values))[RETENTION] == "960h0m0s"


@pytest.mark.parametrize("field", ["role_arn", "profile", "cloud"])
def test_a_field_of_the_bucket_is_not_sent_to_remote_write(field):
    assert "remote_write" not in hint_for(with_key(FILE, f"storage.trace.gcs.{field}", "west"))


@pytest.mark.parametrize(("version", "is_offered"), [("2.10", True), ("3.0", False)])
def test_no_hint_sets_a_limit_that_tempo_ignores(version, is_offered):
    assert ("overrides.defaults" in hint_for({"max_global_traces_per_user": 500}, "--tempo-version", version)) == is_offered


@pytest.mark.parametrize(("chart", "version", "other", "values"), [
    (SINGLE, "1.24.4", PARTS, {"distributor": {"replicas": 2}, "querier": {"replicas": 2}, "gateway": {"enabled": True},
                               "compactor": {"config": {"compaction": {"block_retention": "960h"}}}}),
    (PARTS, "2.26.2", SINGLE, {"tempo": {"retention": "960h", "multitenancyEnabled": True}, "tempoQuery": {"enabled": True}})])
def test_values_of_the_other_chart_get_one_finding_that_names_the_lost_retention(tmp_path, chart, version, other, values):
    found = Report(tmp_path, TOOLS["Flux"](chart, version, values | {"nameOveride": "spans"})).findings
    typo, together = sorted(finding["message"] for finding in found if finding["code"] == "values/ignored-key")
    assert together.startswith(f"these values are for the chart {other}:") and "960h is written" in together
    assert "nameOveride" in typo


@pytest.mark.parametrize("place", ["tempo 2", "tempo-distributed 2"])
def test_a_retention_in_days_is_not_moved_as_it_is(place):
    hint, = (finding["hint"] for finding in findings_of(place, {"retention": "40d"}) if finding["code"] in MISPLACED)
    assert hint.startswith("write 40d in hours") and DESTINATION.search(hint)
