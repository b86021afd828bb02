"""What users wrote stays text in every page of Markdown."""

import json
import re

import pytest
from support.program import run

NAMES = ["[x](y)", "<b>", "`a`", "*a*", "a|b", "&lt;", "~~a~~", "$a$", "https://a.example", "www.a.example"]


def config_map(name):
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c", "labels": {"app.kubernetes.io/name": "tempo"}},
            "data": {"overrides.yaml": json.dumps({"overrides": {"t": {name: 1}}})}}


def service(name):
    return {"apiVersion": "v1", "kind": "Service", "spec": {"ports": [{"name": "http-metrics", "port": 3200}]},
            "metadata": {"name": name, "labels": {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/component": "querier"}}}


@pytest.mark.parametrize("name", NAMES)
@pytest.mark.parametrize(("flags", "make"), [([], config_map), (["--upgrade", "3.0"], config_map), (["--endpoints"], service)])
def test_a_name_is_shown_and_is_not_markup(flags, make, name):
    page = run("check", "--format", "markdown", *flags, "-", stdin=json.dumps(make(name))).stdout.decode()
    assert name in re.sub(r"\\(\W)", r"\1", page)
    assert name not in re.sub(r"\\\W", "", page)
