"""What users wrote stays text in every page of Markdown."""

import json
import re

import pytest
from policy_cases import capped
from repositories import write
from support import objects
from support.objects import (
    in_namespace,
    named,
    with_spec,
)
from support.program import run
from support.writes import tenants

NAMES = ["[x](y)", "<b>", "`a`", "*a*", "a|b", "&lt;", "~~a~~", "$a$", "https://a.example", "www.a.example"]


def config_map(name):
    return objects.config_map({"overrides.yaml": json.dumps({"overrides": {"t": {name: 1}}})}, named("c"), in_namespace(None))


def service(name):
    return objects.service(named(name), in_namespace(None), with_spec(selector=None))


@pytest.mark.parametrize("name", NAMES)
@pytest.mark.parametrize(("flags", "make"), [([], config_map), (["--upgrade", "3.0"], config_map), (["--endpoints"], service)])
def test_a_name_is_shown_and_is_not_markup(flags, make, name):
    page = run("check", "--format", "markdown", *flags, "-", stdin=json.dumps(make(name))).stdout.decode()
    assert name in re.sub(r"\\(\W)", r"\1", page)
    assert name not in re.sub(r"\\\W", "", page)


@pytest.mark.parametrize(("name", "shown"), [(":smile:", ":<span></span>smile:"), ("1. x", "1\\. x"), ("- x", "\\- x")])
def test_a_name_stays_text_in_markdown(tmp_path, name, shown):
    write(tmp_path, {f"{side}/overrides.yaml": {"overrides": {name: {"ingestion": {"rate_limit_bytes": rate}}}}
                     for rate, side in enumerate("ab", 1)})
    assert f"- {shown}" in run("tenants", ".", "--base", "../a", "--format=markdown", cwd=tmp_path / "b").stdout.decode()


def test_the_markdown_report_names_the_tenant(tmp_path):
    assert b"mill" in run("check", "--policy", capped(tmp_path), "--format", "markdown", "-", stdin=json.dumps(tenants({"mill": 1}))).stdout
