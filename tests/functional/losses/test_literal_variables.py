"""A variable that the pod sets to a plain word has that value for `check` and for the webhook alike."""

import copy
import itertools
import json

import pytest
from changed_installations import PullRequest, codes, printed_suppressions
from guarded_cluster import GuardedCluster
from support.objects import pod_of
from support.sequences.releases import START, objects_of

# What the files have in place of the variable, and values that the variable takes.
SETTINGS = {"720h": ["720h", "168h"], "2160h": ["2160h", "48h"], "spans": ["spans", "other"]}


def release(written, value):
    """Without a value, the setting is written out."""
    objects = copy.deepcopy(objects_of(START))
    for one in objects[:2]:
        one["data"] = {key: text.replace(written, "${VALUE}" if value else written) for key, text in one["data"].items()}
    for one in objects[2:]:
        container = pod_of(one)["containers"][0]
        container["args"].append("-config.expand-env=true")
        container["env"] = [{"name": "VALUE", "value": value}] if value else []
    return objects


def pull_request(folder, before, after):
    return PullRequest(folder, *({"all.yaml": "\n---\n".join(map(json.dumps, objects))} for objects in (before, after)))


@pytest.mark.parametrize(("written", "old", "new"), [(written, *pair) for written, values in SETTINGS.items()
                                                     for pair in itertools.permutations([None, *values], 2)])
def test_a_change_passes_the_webhook_with_the_entries_that_check_prints(certs, tmp_path, written, old, new):
    before, after = release(written, old), release(written, new)
    entries = printed_suppressions(pull_request(tmp_path, before, after).run("check").stdout.decode())
    with GuardedCluster(certs, tmp_path) as cluster:
        def refusals():
            cluster.stored.update({one["metadata"]["name"]: one for one in before})
            return "".join(cluster.write(one).refusal for one in after)

        assert bool(refusals()) == bool(entries)
        cluster.confirm(entries)
        assert not refusals()


def test_an_entry_for_an_unknown_value_confirms_no_known_cut(tmp_path, policy):
    confirming = policy("extends: default\nsuppressions: [{code: change/not-known, newValue: unknown, reason: intended}]")
    variable = pull_request(tmp_path / "variable", release("720h", "720h"), release("720h", "168h"))
    assert codes(variable.said()) == codes(variable.said(".", "--policy", confirming)) == ["change/loses-traces"]
    written = pull_request(tmp_path / "written", release("720h", "900h"), release("720h", None))
    assert "change/loses-traces" in codes(written.said(".", "--policy", confirming))


@pytest.mark.parametrize(("component", "code"), [("compactor", "change/loses-traces"), ("querier", "change/not-known")])
def test_only_the_value_of_the_component_that_deletes_counts(tmp_path, component, code):
    def files(keep):
        values = {"compactor": {"config": {"compaction": {"block_retention": "${KEEP:-500h}"}}}, "querier": {},
                  "global": {"extraArgs": ["-config.expand-env=true"]}}
        values[component]["extraEnv"] = [{"name": "KEEP", "value": keep}]
        return {"helmfile.yaml": json.dumps({"releases": [
            {"name": "t", "chart": "grafana/tempo-distributed", "version": "2.26.2", "values": [values]}]})}

    assert codes(PullRequest(tmp_path, files("720h"), files("168h")).said()) == [code]
