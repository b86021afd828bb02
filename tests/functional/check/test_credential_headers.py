"""A header is a plaintext credential in tempo.yaml exactly if it is one in the tenants' file."""

import json

import pytest
from reviews import overrides
from support.program import check_json

TENANT = "overrides: {a: {metrics_generator: {remote_write_headers: {NAME: abc}}}}"
REMOTE_WRITE = "metrics_generator: {storage: {remote_write: [{url: 'http://mimir/push', %s}]}}"
CONFIGS = [
    TENANT.replace("{a:", "{defaults:"),
    REMOTE_WRITE % "headers: {NAME: abc}",
    REMOTE_WRITE % "http_headers: {NAME: {values: [abc]}}",
    REMOTE_WRITE % "proxy_url: 'http://proxy', proxy_connect_header: {NAME: [abc]}",
]


def has_credential(key, text):
    config_map = {**overrides(""), "data": {key: text}}
    return "plaintext credential" in json.dumps(check_json("-", stdin=json.dumps(config_map))[1])


@pytest.mark.parametrize(("name", "is_credential"), [
    ("Cookie", True), ("X-Password", True), ("AuthToken", True), ("X-Api-Key", True), ("api_key", True), ("X-Team", False),
])
def test_both_files_agree(name, is_credential):
    assert has_credential("overrides.yaml", TENANT.replace("NAME", name)) == is_credential
    assert [has_credential("tempo.yaml", text.replace("NAME", name)) for text in CONFIGS] == [is_credential] * len(CONFIGS)


def test_a_field_that_only_points_to_a_credential_is_none():
    assert not has_credential("tempo.yaml", REMOTE_WRITE % "basic_auth: {username: a, password_file: /etc/password}")
