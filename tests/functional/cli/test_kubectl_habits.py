"""The short flags and the short help that a user of kubectl tries first."""

import json
import re

import pytest
from fake_api_server import FakeApiServer
from support.objects import service
from support.program import run

COMMANDS = ["check", "scan", "tenants", "serve", "review", "provision", "policy validate", "policy test", "policy webhooks"]


def help_of(command, flag):
    text = run(*command.split(), flag).stdout.decode()
    assert f"Usage: tempo-admission {command}" in text
    return text


def flags_of(command):
    return set(re.findall(r"(?m)^ {1,10}(?:-\w, *)?(--[a-z-]+)", help_of(command, "--help")))


@pytest.mark.parametrize("command", COMMANDS)
def test_the_short_help_fits_a_screen_and_has_two_examples(command):
    short = help_of(command, "-h")
    examples = re.findall(rf"tempo-admission {command}\b([^|\n]*)", short.partition("Examples")[2].split("\n\n")[0])
    assert len(short.splitlines()) <= 40 and len(examples) == 2
    assert set(re.findall(r"--[a-z-]+", " ".join(examples))) <= flags_of(command)


@pytest.mark.parametrize("command", COMMANDS)
def test_a_help_names_another_commands_flag_only_with_that_command(command):
    text = re.sub(r"\b(serve|check|scan|helm \w+)\s+--[a-z-]+", "", help_of(command, "--help").partition("Examples")[0])
    assert set(re.findall(r"--[a-z-]+", text)) - flags_of(command) == set()


def test_o_is_the_format_or_the_output():
    assert json.loads(run("check", "-", "-o", "json", stdin=json.dumps(service())).stdout)["summary"]["patched"] == 1
    assert run("policy", "webhooks", "-o", "helm").stdout == run("policy", "webhooks", "--output", "helm").stdout != b""


def test_all_namespaces_are_the_default_and_win_over_one(tmp_path):
    with FakeApiServer(None, tmp_path) as api:
        api.store(service())
        default, both, one = (api.scan("--allow-plain-http", *flags).stdout for flags in ([], ["-A", "-n", "other"], ["-n", "other"]))
    assert default == both != one
