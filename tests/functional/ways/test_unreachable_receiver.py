"""`config/unreachable-receiver` reports a release in which nothing receives spans."""

from components import STORAGE, component, config, found, warnings_of
from components import cluster as cluster
from repositories import flux
from support.objects import named, with_args, with_sidecars

UNREACHABLE = "config/unreachable-receiver"


def test_a_release_without_a_receiver_is_told_the_charts_key(tmp_path):
    (warning,) = found(tmp_path, UNREACHABLE, flux("2.26.2", values=STORAGE))
    assert "traces.otlp.grpc.enabled' to true" in warning
    for traces in ({"otlp": {"grpc": {"enabled": True}}}, {"zipkin": {"enabled": True}}):
        assert not found(tmp_path, UNREACHABLE, flux("2.26.2", values=STORAGE | {"traces": traces}))
    assert not found(tmp_path, UNREACHABLE, flux("2.26.2", values=STORAGE, valuesFrom=[{"kind": "Secret", "name": "unseen"}]))


def test_only_a_first_install_of_a_lone_distributor_is_warned(cluster):
    assert len(warnings_of(cluster, UNREACHABLE, config({}), component("query-frontend"), component("distributor"))) == 1
    assert not warnings_of(cluster, UNREACHABLE, component("distributor", with_args("-log.level=warn")), component("all"),
                           component("distributor", named("other"), with_sidecars({"name": "collector"})))
