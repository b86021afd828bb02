"""`manifest/unknown-flag` reports a value that Tempo's flag does not take."""

import pytest
from components import OTLP, component, config, found
from components import cluster as cluster
from repositories import argo, flux
from support.objects import tempo_version, with_args

FLAG = "manifest/unknown-flag"
RATE_FLAG = "distributor.ingestion-rate-limit-bytes"


# Tempo 3.0.3 was given each of these values.
@pytest.mark.parametrize(("flag", "taken", "refused"), [
    (RATE_FLAG, ["30_000", "0x10", "010", "-5", "+5"], ["3e+07", "2MB", "08", "", "1.0", "9223372036854775808"]),
    ("auth.enabled", ["T"], ["yes", ""]),
    ("config.expand-env", ["yes"], []),
    ("backend-worker.compaction.block-retention", ["0", "1h30m"], ["7d", "10"]),
    ("backend-worker.compaction.max-block-bytes", ["18446744073709551615"], ["-1", "+1"]),
])
def test_a_flags_value_must_have_its_type(tmp_path, flag, taken, refused):
    def is_refused(value):
        return found(tmp_path, FLAG, config(OTLP), component("all", tempo_version("3.0.3"), with_args(f"-{flag}={value}")))

    assert [value for value in [*taken, *refused, "$(VALUE)"] if is_refused(value)] == refused


@pytest.mark.parametrize(("value", "needs_quotes"), [(1_000_000, True), (0, True), (999_999, False), ("1000000", False), ("0", False)])
def test_a_number_in_values_is_read_as_helm_renders_it(tmp_path, value, needs_quotes):
    release = flux("2.2.4", chart="tempo", values={"tempo": {"extraArgs": {RATE_FLAG: value}}})
    assert ["quote" in one for one in found(tmp_path, FLAG, release)] == [True] * needs_quotes


def test_a_parameter_and_another_image_are_left_alone(tmp_path):
    parameter = {"name": "tempo.extraArgs." + RATE_FLAG.replace(".", r"\."), "value": "4000000"}
    assert not found(tmp_path, FLAG, argo("tempo", "2.2.4", parameters=[parameter]))
    values = {"tempo": {"repository": "example/traces", "extraArgs": {RATE_FLAG: "2MB"}}}
    assert not found(tmp_path, FLAG, flux("2.2.4", chart="tempo", values=values))


def test_the_webhook_refuses_such_a_value(cluster):
    cluster.write(config(OTLP))
    assert "Quote the number" in cluster.write(component("all", with_args(f"-{RATE_FLAG}=4e+06"))).refusal
