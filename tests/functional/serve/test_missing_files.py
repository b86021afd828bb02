"""What the webhook says if a ConfigMap or a key that Tempo reads is missing or empty."""

from dataclasses import replace

import pytest
from guarded_cluster import edited
from owned_cluster import VERSION, codes_in
from owned_cluster import owned as owned
from support.objects import config_map, modified, workload
from support.sequences.releases import START, config_of, objects_of, runtime_of


def test_a_missing_neighbour_may_be_a_secret(owned):
    owned.store(runtime_of(START))
    warnings = owned.write(runtime_of(replace(START, tenants=START.tenants | {"shop": 60}))).warnings
    assert "may be in a Secret" in str(warnings) and "does not exist" not in str(warnings)


@pytest.mark.parametrize("text", ["", "# all of it is a comment\n"])
def test_an_empty_file_is_judged_like_one_without_a_backend(owned, text):
    def verdicts(content):
        owned.stored.clear()
        answer = owned.write(config_map({"tempo.yaml": content}, VERSION))
        owned.store(config_map({"tempo.yaml": content}, VERSION))
        return answer.is_allowed, owned.write(workload()).is_allowed

    assert verdicts(text) == verdicts("{}") and not verdicts(text)[1]


@pytest.mark.parametrize(("ready", "is_allowed"), [(1, False), (0, True)])
def test_a_restart_without_the_configmap_is_refused_while_pods_are_ready(owned, ready, is_allowed):
    owned.store(workload() | {"status": {"replicas": 1, "readyReplicas": ready}})
    restarted = modified(workload(), lambda one: one["spec"]["template"]["metadata"].update(annotations={"restartedAt": "now"}))
    assert owned.write(restarted).is_allowed == is_allowed


@pytest.mark.parametrize("chart", ["tempo", ""])
def test_removing_the_key_that_the_config_names_gets_a_warning(owned, chart):
    values = replace(START, tenants={}, chart=chart)
    owned.store(*objects_of(values))
    written = owned.write(edited(config_of(values) if chart else runtime_of(values), '"overrides.yaml":', '"overides.yaml":'))
    assert written.is_allowed and "configmap/overrides-not-read" in codes_in(written)
