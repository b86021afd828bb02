"""What users wrote stays text in every page of Markdown."""

import json
import re

import pytest
from support import objects
from support.objects import (
    in_namespace,
    named,
    with_spec,
)
from support.program import run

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
