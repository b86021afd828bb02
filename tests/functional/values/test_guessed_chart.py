"""Which chart is assumed for values that name none, or no version of it."""

import pytest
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
