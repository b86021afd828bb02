"""Which chart is assumed for values that name none, or no version of it."""

import pytest
from changed_installations import LOSS, PullRequest, codes
from chart_releases import by_flux, fails_gate, found_in, with_code
from generated_values import with_key
from repositories import Report


def test_a_leftover_key_makes_no_old_chart_and_hides_no_loss(tmp_path):
    def unpinned(leftover):
        values = {"overrides.defaults.read.max_search_duration": "9h", "global_overrides.defaults": leftover}
        return by_flux(("tempo-distributed", ""), values)

    assert [one["code"] for one in found_in(tmp_path / "c", {"a.yaml": unpinned({"forwarders": []})})] == ["values/ignored-key"]
    assert fails_gate(tmp_path, *(unpinned({"compaction": {"block_retention": hours}}) for hours in ("90h", "9h")))


@pytest.mark.parametrize(("beside", "has_components"), [
    ({"persistence": {"enabled": True}}, False), ({"tempo": {"retention": "9h"}}, False), ({"replicas": 2}, False),
    ({"podLabels": {"a": "b"}, "compactor": {"replicas": 1}}, False), ({"distributor": {"replicas": 2}}, True)])
def test_a_guessed_chart_has_components_only_if_it_reads_all_values(tmp_path, beside, has_components):
    files = {"tempo/values.yaml": with_key(beside, "storage.trace.backend", "local")}
    assert bool(with_code(tmp_path, files, "config/local-backend")) == has_components


@pytest.mark.parametrize("flags, is_complete", [([], False), (["--chart", "tempo@1.24.4"], True)])
def test_values_for_a_guessed_chart_are_not_complete(tmp_path, flags, is_complete):
    assert Report(tmp_path, {"tempo-values.yaml": {"tempo": {"retention": "72h"}}}, ".", *flags).complete == [is_complete]


def test_one_stray_block_does_not_change_the_guess(tmp_path):
    values = {"tempo": {"retention": "72h", "distributor": {"a": 1}, "server": {"no_such_field": 1}}}
    assert Report(tmp_path, {"tempo-values.yaml": values}).errors == ["tempo-values.yaml config/unknown-field"]


SINGLE = {"tempo": {"retention": "500h"}, "persistence": {"enabled": True}}
STRAYS = [{"distributor": {"replicas": 2}}, {"ingester": {"replicas": 2}, "compactor": {"replicas": 1}, "gateway": {"enabled": True}},
          {name: {"replicas": 2} for name in ("distributor", "ingester", "compactor", "querier", "queryFrontend")}]


@pytest.mark.parametrize("stray", STRAYS, ids=len)
def test_both_sides_of_a_comparison_get_one_guess(tmp_path, stray):
    def said(name, before, after):
        return codes(PullRequest(tmp_path / name, {"tempo-values.yaml": before}, {"tempo-values.yaml": after}).said())

    assert said("added", SINGLE, SINGLE | stray) == said("removed", SINGLE | stray, SINGLE) == []
    assert said("cut", SINGLE, with_key(SINGLE | stray, "tempo.retention", "50h")) == [LOSS]


def test_a_move_to_the_other_chart_gets_a_new_guess(tmp_path):
    after = STRAYS[1] | {"storage": {"trace": {"backend": "s3", "s3": {"bucket": "spans", "endpoint": "s3.example.com"}}}}
    assert LOSS in codes(PullRequest(tmp_path, {"tempo-values.yaml": SINGLE}, {"tempo-values.yaml": after}).said())
