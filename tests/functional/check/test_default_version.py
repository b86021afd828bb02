"""To know Tempo 3.1 makes no error of a file that names no version, and takes none away."""

import json

import pytest
from chart_releases import found_in
from repositories import OLD
from support import objects
from support.objects import (
    with_metadata,
)
from support.program import check_json, run
from support.recordings import TEMPO_MINORS

STORAGE = "storage: {trace: {backend: local, wal: {path: /w}, local: {path: /b}}}\n"
GONE_IN_3_1 = ["master_name: main", "sentinel_username: me", "sentinel_password: word", "idle_timeout: 1m", "max_connection_age: 1h"]


def with_redis(field):
    return STORAGE + f"cache: {{caches: [{{roles: [bloom], redis: {{endpoint: 'redis:6379', {field}}}}}]}}\n"


def config_map(text):
    return json.dumps(objects.config_map({"tempo.yaml": text}, with_metadata(namespace=None, labels=None)))


def errors_of(text, *flags):
    [result] = check_json(*flags, "-", stdin=text)[1]["results"]
    return [finding["code"] for finding in result["findings"] if finding["severity"] == "error"]


@pytest.mark.parametrize("field", GONE_IN_3_1)
def test_a_field_that_went_is_an_error_only_if_3_1_is_named(field):
    assert errors_of(with_redis(field), "--config") == []
    assert errors_of(config_map(with_redis(field))) == []
    assert errors_of(with_redis(field), "--config", "--tempo-version", "3.1") != []


def test_a_field_that_came_is_an_error_only_if_an_older_version_is_named():
    assert errors_of(with_redis("single_node: true"), "--config") == []
    assert errors_of(with_redis("single_node: true"), "--config", "--tempo-version", "3.0") == ["config/unknown-field"]


def test_a_field_that_no_version_has_stays_an_error():
    assert errors_of(with_redis("favourite_colour: red"), "--config") == ["config/unknown-field"]
    assert errors_of("overrides: {team: {favourite_colour: red}}\n", "--overrides") != []


def test_the_schema_is_that_of_the_newest_version_unless_another_is_named():
    old, new, newest = (run("schema", "config", "--tempo-version", version).stdout for version in ("3.0", "3.1", TEMPO_MINORS[-1]))
    assert run("schema", "config").stdout == newest
    assert (b'"master_name"' in old, b'"single_node"' in old) == (True, False)
    assert (b'"master_name"' in new, b'"single_node"' in new) == (False, True)


@pytest.mark.parametrize("older", ["", "querier: {search: {prefer_self: 2, external_hedge_requests_up_to: 2}}\n"])
@pytest.mark.parametrize("mistake", [OLD.replace("48h", "2d"), OLD + "server: {http_port: 1}\n"])
def test_a_file_is_read_as_the_version_that_fits_it_best(tmp_path, older, mistake):
    assert [one["severity"] for one in found_in(tmp_path, {"tempo.yaml": mistake + older})] == ["error"]
