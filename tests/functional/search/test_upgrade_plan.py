"""`check --upgrade` names the limits that the new Tempo brings to an installation."""

import pytest
import repositories
from chart_releases import PARTS, SINGLE, SINGLE_2, TOOLS, by_flux
from generated_values import with_key
from repositories import CONFIG, compose, service, write
from support.program import run


def test_the_plan_for_tempo_3_allows_the_single_binary_one_replica(tmp_path):
    write(tmp_path, {"a.yaml": by_flux(SINGLE_2, {"replicas": 2, "tempo.extraArgs": {"target": "scalable-single-binary"}})})
    plan = run("check", tmp_path, "--upgrade", "3.0").stdout.decode()
    line, = (line for line in plan.splitlines() if "scalable" in line)
    assert "one replica" in line and "has no key" not in line


@pytest.mark.parametrize(("files", "goal", "field"), [
    (TOOLS["Flux"](SINGLE, "1.10.3", {}), "2.7", "max_span_attr_byte"),
    (TOOLS["helmfile"](PARTS, "1.18.0", {}), "2.10", "max_attribute_bytes"),
    ({"compose.yaml": compose(a=service("grafana/tempo:2.4.2")), "main.yaml": CONFIG}, "3.0", "max_attribute_bytes"),
    (TOOLS["Argo CD"](SINGLE, "1.20.0", {}), "2.8", None),
    (TOOLS["Flux"](PARTS, "1.18.0", with_key({}, "tempo.structuredConfig.distributor.max_attribute_bytes", 0)), "2.9", None)])
def test_a_plan_names_a_new_limit_unless_it_applies_already_or_is_set(tmp_path, files, goal, field):
    plan = repositories.run(tmp_path, files, ".", "--upgrade", goal).stdout
    assert [field in line for line in plan.splitlines() if "attributes are cut" in line] == ([True] if field else [])
