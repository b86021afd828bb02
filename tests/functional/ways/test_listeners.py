"""`manifest/client-tls` and `config/endpoint`: a client uses TLS if its receiver does, and a listen address is bare."""

import pytest
from deployed_tempos import TLS, codes, config, project
from generated_values import with_key
from repositories import Report


@pytest.mark.parametrize(
    ("kind", "exporter", "has_tls", "is_wrong"),
    [
        ("otlp", {"endpoint": "spans:4317"}, False, True),
        ("otlp", {"endpoint": "http://spans:4317"}, False, True),
        ("otlp", {"endpoint": "spans:4317", "tls": {"insecure_skip_verify": True}}, False, True),
        ("otlp", {"endpoint": "spans:4317", "tls": {"insecure": True}}, False, False),
        ("otlp", {"endpoint": "spans:4317", "tls": {"insecure": "${env:PLAIN}"}}, False, False),
        ("otlp", {"endpoint": "spans:4317", "tls": {"insecure": True}}, True, True),
        ("otlp", {"endpoint": "spans:4317"}, True, False),
        ("otlp", {"endpoint": "other:4317"}, False, False),
        ("otlphttp", {"endpoint": "http://spans:4318"}, False, False),
        ("otlphttp", {"endpoint": "https://spans:4318"}, False, True),
        ("otlphttp", {"endpoint": "http://spans:4318"}, True, True),
    ],
)
def test_both_ends_or_none_use_tls(tmp_path, kind, exporter, has_tls, is_wrong):
    settings = config()
    for protocol in ("grpc", "http") * has_tls:
        settings = with_key(settings, f"distributor.receivers.otlp.protocols.{protocol}.tls", {"cert_file": "/c", "key_file": "/k"})
    files = project(settings=settings, others={"agent": {"image": "otel/collector", "volumes": ["./agent.yaml:/agent.yaml"]}})
    files["agent.yaml"] = {"exporters": {kind: exporter}, "service": {"pipelines": {"traces": {"exporters": [kind]}}}}
    assert codes(tmp_path, files) == [TLS] * is_wrong


@pytest.mark.parametrize("field", ["http_listen_address", "grpc_listen_address"])
@pytest.mark.parametrize(
    ("address", "is_bare"), [("::", True), ("localhost", True), ("[::]", False), ("0.0.0.0:80", False), ("http://a", False)]
)
def test_a_listen_address_is_bare(tmp_path, field, address, is_bare):
    report = Report(tmp_path, project(settings=config(server={field: address})))
    assert report.errors == ["main.yaml config/endpoint"] * (not is_bare)
