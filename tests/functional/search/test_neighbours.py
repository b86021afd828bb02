"""How an installation fits its clients, its Services, Kafka and other rings."""

import pytest
from chart_releases import PARTS_2, SINGLE_2, by_flux, found_in
from repositories import (
    CONFIG,
    FLAG,
    Report,
    an_object,
    argo,
    compose,
    config_map,
    container,
    deployment,
    flux,
    helm_charts,
    helmfile,
    overlay,
    run,
    service,
    text,
)

PORT, TENANT, RING, HEADLESS, KAFKA = (
    "manifest/client-port",
    "manifest/client-without-tenant",
    "manifest/unlabelled-ring",
    "manifest/not-headless",
    "config/kafka-partitions",
)
TENANTS = CONFIG + "multitenancy_enabled: true\n"
GOSSIP = CONFIG + 'memberlist: {join_members: ["dns+gossip:7946"]}\n'
LOKI = {"schema_config": {"configs": []}, "memberlist": {"join_members": ["logs:7946"]}}
HEADER = {"jsonData": {"httpHeaderName1": "X-Scope-OrgID"}, "secureJsonData": {"httpHeaderValue1": "a"}}


def found(root, files, *arguments):
    return [one for one in Report(root, files, *arguments).findings if one["code"] in (PORT, TENANT, RING, HEADLESS, KAFKA)]


def codes(root, files, *arguments):
    return [one["code"] for one in found(root, files, *arguments)]


def workload(name="spans", namespace="", target="", replicas=1, flags=(), image="grafana/tempo:2.9.0", sidecars=()):
    one = deployment(
        container(image, args=[FLAG, *([f"-target={target}"] if target else []), *flags]), *sidecars, name=name, namespace=namespace
    )
    one["spec"]["replicas"], one["spec"]["template"]["metadata"] = replicas, {"labels": {"app": name}}
    return one


def door(name="spans", namespace="", ports=((3200, 3200), (4317, 4317)), app="spans", **spec):
    return an_object(
        "v1",
        "Service",
        name,
        namespace,
        spec={"selector": {"app": app}, "ports": [{"port": own, "targetPort": target} for own, target in ports]} | spec,
    )


def tempo(config=CONFIG, namespace="", spec=None, **keys):
    return text(
        config_map({"main.yaml": config}, namespace=namespace),
        workload(namespace=namespace, **keys),
        door(namespace=namespace, **spec or {}),
    )


def source(url, **keys):
    return {"apiVersion": 1, "datasources": [{"name": "Spans", "type": "tempo", "url": url} | keys]}


def collector(endpoint, name="otlp/spans", used=True, **keys):
    return {
        "exporters": {name: {"endpoint": endpoint} | keys},
        "service": {"pipelines": {"traces": {"exporters": [name if used else "debug"]}}},
    }


def held(content, namespace=""):
    return config_map({"file.yaml": text(content)}, "client", namespace)


@pytest.mark.parametrize(
    ("own", "clients", "url", "counts"),
    [
        ("", "", "http://spans:3100", True),
        ("", "", "http://spans", True),
        ("a", "a", "http://spans:3100/", True),
        ("a", "b", "http://spans.a:3100", True),
        ("a", "b", "http://spans.a.svc:3100", True),
        ("a", "b", "http://SPANS.a.svc.cluster.local.:3100", True),
        ("", "b", "http://spans.a.svc:3100", True),
        ("a", "b", "http://spans:3100", False),
        ("a", "a", "http://spans.b.svc:3100", False),
        ("", "", "http://spans.internal:3100", False),
        ("a", "a", "https://spans.a.example.com", False),
        ("", "", "http://spans-gateway:3100", False),
        ("", "", "http://spans:${PORT}", False),
        ("", "", "http://spans:3200", False),
    ],
)
def test_an_address_counts_only_if_it_names_the_service(tmp_path, own, clients, url, counts):
    assert codes(tmp_path, {"t.yaml": tempo(namespace=own), "g.yaml": held(source(url), clients)}) == [PORT] * counts


@pytest.mark.parametrize(
    ("client", "right"),
    [
        (source, 3200),
        (lambda url: held(source(url)), 3200),
        (lambda url: {"grafana": {"additionalDataSources": source(url)["datasources"]}}, 3200),
        (lambda url: an_object("v1", "Secret", "s", stringData={"a": text(source(url))}), 3200),
        (
            lambda url: an_object(
                "grafana.integreatly.org/v1beta1", "GrafanaDatasource", spec={"datasource": source(url)["datasources"][0]}
            ),
            3200,
        ),
        (lambda url: argo("grafana", values=text({"datasources": {"d.yaml": source(url)}})), 3200),
        (collector, 4317),
        (lambda url: held(collector(url)), 4317),
        (lambda url: {"config": collector(url)}, 4317),
    ],
)
def test_the_finding_is_at_the_address_and_its_hint_works(tmp_path, client, right):
    (one,) = found(tmp_path, {"t.yaml": tempo(), "g.yaml": client("http://spans:3100")})
    assert (one["file"], one["severity"], one["hint"]) == ("g.yaml", "warning", f"write port {right}")
    assert codes(tmp_path, {"g.yaml": client(f"http://spans:{right}")}) == []


@pytest.mark.parametrize(
    ("spec", "client", "hint"),
    [
        ({"ports": [(80, 3200)]}, source("http://spans:3200"), "write port 80"),
        ({"ports": [(80, 3200)]}, source("http://spans"), None),
        ({}, source("http://spans:4317"), "write port 3200"),
        ({}, collector("spans:3200"), "write port 4317"),
        ({"clusterIP": "None", "ports": [(7946, 7946)]}, source("http://spans:3200"), None),
        ({"clusterIP": "None", "ports": [(80, 3200)]}, source("http://spans"), "write port 3200"),
        ({"app": "other"}, source("http://spans:3100"), None),
        ({}, collector("spans:1", used=False), None),
        ({}, source("http://spans:16686", type="jaeger"), None),
    ],
)
def test_a_port_is_followed_to_what_listens_there(tmp_path, spec, client, hint):
    assert [one["hint"] for one in found(tmp_path, {"t.yaml": tempo(spec=spec), "g.yaml": client})] == [hint] * bool(hint)


@pytest.mark.parametrize(
    ("client", "is_missing"),
    [
        (source("http://spans:3200"), True),
        (source("http://spans:3200", **HEADER), False),
        (source("http://spans:3200", jsonData={"httpHeaderName1": "Authorization", "query": "$${__span}"}), True),
        (source("http://spans:3200", jsonData={"httpHeaderName1": "${NAME}"}), False),
        (source("http://spans-gateway"), False),
        (collector("spans:4317"), True),
        (collector("spans:4317", headers={"x-scope-orgid": "a"}), False),
        (collector("spans:4317", headers=[{"name": "X-Scope-OrgID", "value": "a"}]), False),
        (collector("spans:4317", auth={"authenticator": "headers_setter"}), False),
    ],
)
def test_a_client_must_name_its_tenant(tmp_path, client, is_missing):
    assert codes(tmp_path, {"t.yaml": tempo(TENANTS), "g.yaml": client}) == [TENANT] * is_missing
    assert codes(tmp_path, {"t.yaml": tempo()}) == []


@pytest.mark.parametrize(
    ("installation", "is_missing"),
    [
        (tempo(flags=["-multitenancy.enabled"]), True),
        (tempo(flags=["-auth.enabled"]), True),
        (tempo(CONFIG + "auth_enabled: true\n"), True),
        (tempo(CONFIG + "auth_enabled: true\n", flags=["-multitenancy.enabled=false"]), True),
        (tempo(TENANTS, flags=["-multitenancy.enabled=false"]), False),
        (tempo(TENANTS, flags=["$(MORE)"]), False),
        (tempo(TENANTS + "auth: {type: enterprise}\n"), False),
        (tempo(TENANTS, spec={"ports": [(3200, 8080)]}, sidecars=[{"name": "proxy", "image": "nginx"}]), False),
        (text(workload(), door()), False),
    ],
)
def test_a_tenant_is_missed_only_where_tempo_surely_needs_it(tmp_path, installation, is_missing):
    assert codes(tmp_path, {"t.yaml": installation, "g.yaml": source("http://spans:3200")}) == [TENANT] * is_missing


@pytest.mark.parametrize("form", ["text", "json", "sarif"])
def test_no_credential_is_repeated(tmp_path, form):
    client = source("http://jane:hunter2@spans:3100/?key=hunter2", basicAuthPassword="hunter2")
    said = run(tmp_path, {"t.yaml": tempo(TENANTS), "g.yaml": client}, "--format", form, ".").stdout
    assert PORT in said and TENANT in said and "hunter2" not in said


def test_the_nearest_cluster_decides_and_each_overlay_has_its_own_verdict(tmp_path):
    old = {"ports": [(3100, 3200)]}
    files = {f"clusters/{name}/g.yaml": source("http://spans:3100") for name in "abc"}
    hits = found(tmp_path / "1", files | {"clusters/a/t.yaml": tempo(), "clusters/b/t.yaml": tempo(spec=old)})
    assert [one["file"] for one in hits] == ["clusters/a/g.yaml"]
    base = {"t.yaml": tempo(), "g.yaml": held(source("http://spans:3100"))}
    assert codes(tmp_path / "2", overlay("one", base) | overlay("two", base)) == [PORT]
    patch = {"target": {"kind": "Service"}, "patch": text([{"op": "replace", "path": "/spec/ports/0/port", "value": 3100}])}
    [unpatched] = found(tmp_path / "2", overlay("two", base, patches=[patch]))
    assert unpatched["installations"] == ["one/kustomization.yaml:1"]
    assert codes(tmp_path / "3", overlay("one", base, patches=[{"patch": text(held(source("http://spans:3200")))}])) == []


def test_values_beside_their_render_do_not_hide_it(tmp_path):
    render = text(config_map({"main.yaml": CONFIG}), workload(), door("tempo"))
    files = {"tempo/all.yaml": render, "tempo/values.yaml": {"tempo": {"retention": "1h"}}, "g.yaml": source("http://tempo:3100")}
    assert codes(tmp_path, files) == [PORT]


@pytest.mark.parametrize(
    ("mount", "client", "wanted"),
    [
        ("./grafana:/etc/grafana", source("http://spans:3100"), [PORT, TENANT]),
        ("./grafana/g.yaml:/g.yaml:ro", collector("spans:4317"), [TENANT]),
        ("./grafana:/etc/grafana", source("http://spans:3200", **HEADER), []),
        ("./other:/etc/grafana", source("http://spans:3100"), []),
        ("./grafana:/etc/grafana", source("http://localhost:3100"), []),
    ],
)
def test_in_compose_a_client_is_a_file_that_the_project_mounts(tmp_path, mount, client, wanted):
    project = compose(spans=service(ports=["3100:3200"]), grafana={"image": "grafana/grafana", "volumes": [mount]})
    assert codes(tmp_path, {"compose.yaml": project, "main.yaml": TENANTS, "grafana/g.yaml": client}) == wanted


@pytest.mark.parametrize(
    ("release", "client", "wanted"),
    [
        (flux("1.24.4", "tempo", "a", "tempo"), source("http://tempo.a:3100"), [PORT]),
        (flux("1.24.4", "tempo", "a", "tempo"), source("http://tempo.b:3100"), []),
        (flux("1.23.0", "tempo", "a", "tempo"), source("http://tempo.a:3100"), []),
        (flux("", "tempo", "a", "tempo"), source("http://tempo.a:3100"), []),
        (flux(targetNamespace="b"), source("http://b-traces-tempo-query-frontend.b:3100"), [PORT]),
        (flux(releaseName="tempo"), source("http://tempo-query-frontend:3100"), [PORT]),
        (flux(values={"fullnameOverride": "x"}), source("http://x-query-frontend:3100"), [PORT]),
        (flux(values={"fullnameOverride": "x"}), source("http://traces-tempo-query-frontend:3100"), []),
        (flux(valuesFrom=[{"kind": "Secret", "name": "more"}]), source("http://traces-tempo-query-frontend:3100"), []),
        (argo(releaseName="tempo"), collector("tempo-distributor:4317"), [PORT]),
        (argo(valuesObject={"traces": {"otlp": {"grpc": {"enabled": True}}}}), collector("traces-tempo-distributor:4317"), []),
        (helmfile(namespace="a", values=[{"multitenancyEnabled": True}]), source("http://traces-tempo-query-frontend.a:3200"), [TENANT]),
        (helmfile(values=[{"multitenancyEnabled": True, "gateway": {"enabled": True}}]), source("http://traces-tempo-gateway"), []),
        (helm_charts(), source("http://tempo-query-frontend:3100"), [PORT]),
    ],
)
def test_the_services_of_a_release_follow_from_its_name_and_values(tmp_path, release, client, wanted):
    name = "kustomization.yaml" if "helmCharts" in release else "helmfile.yaml" if "releases" in release else "release.yaml"
    assert codes(tmp_path, {name: release, "g.yaml": client}) == wanted


@pytest.mark.parametrize(
    ("setting", "replicas", "spec", "counts"),
    [
        ("querier: {frontend_worker: {frontend_address: 'spans:9095'}}", 3, {}, True),
        ("querier: {frontend_worker: {frontend_address: 'spans.a.svc.cluster.local:9095'}}", 2, {}, True),
        ("querier: {frontend_worker: {frontend_address: 'spans:9095'}}", 1, {}, False),
        ("querier: {frontend_worker: {frontend_address: 'spans:9095'}}", 3, {"clusterIP": "None"}, False),
        ("querier: {frontend_worker: {frontend_address: 'spans.b:9095'}}", 3, {}, False),
        ("memberlist: {join_members: ['dns+spans:7946']}", 3, {}, True),
        ("memberlist: {join_members: ['dns+other:7946']}", 3, {}, False),
    ],
)
def test_tempo_finds_several_pods_only_through_a_headless_service(tmp_path, setting, replicas, spec, counts):
    assert (
        codes(tmp_path, {"t.yaml": tempo(CONFIG + setting, "a", spec, target="query-frontend", replicas=replicas)}) == [HEADLESS] * counts
    )


@pytest.mark.parametrize(("name", "counts"), [("traces-tempo-query-frontend", True), ("traces-tempo-query-frontend-discovery", False)])
def test_values_may_name_the_wrong_service_of_the_chart(tmp_path, name, counts):
    own = {"structuredConfig": {"querier": {"frontend_worker": {"frontend_address": f"{name}:9095"}}}}
    assert codes(tmp_path, {"r.yaml": flux(values={"queryFrontend": {"replicas": 2}, "tempo": own})}) == [HEADLESS] * counts


def ring(config=GOSSIP, namespace="", **keys):
    return tempo(config, namespace, target="distributor", **keys)


@pytest.mark.parametrize(
    ("files", "count"),
    [
        ({"t.yaml": ring()}, 0),
        ({"t.yaml": ring(), "l.yaml": held(LOKI)}, 1),
        ({"apps/tempo/t.yaml": ring(), "apps/loki/l.yaml": held(LOKI, "logs")}, 1),
        ({"t.yaml": ring(), "m.yaml": held({"blocks_storage": {}, "memberlist": LOKI["memberlist"]})}, 1),
        ({"t.yaml": ring(), "l.yaml": held(LOKI | {"memberlist": LOKI["memberlist"] | {"cluster_label": "logs"}})}, 0),
        ({"t.yaml": ring(GOSSIP.replace("{join", "{cluster_label: a, join")), "l.yaml": held(LOKI)}, 0),
        (
            {
                "t.yaml": ring(),
                "l.yaml": held(LOKI),
                "w.yaml": deployment(container("loki", args=["-memberlist.cluster-label=a"]), name="logs"),
            },
            0,
        ),
        ({"t.yaml": tempo(GOSSIP), "l.yaml": held(LOKI)}, 0),
        ({"clusters/a/t.yaml": ring(), "clusters/b/l.yaml": held(LOKI)}, 0),
        ({"a.yaml": ring(namespace="a"), "b.yaml": ring(namespace="b")}, 2),
        ({"eu/t.yaml": ring(), "us/t.yaml": ring()}, 0),
        ({"r.yaml": flux(), "l.yaml": held(LOKI)}, 0),
        ({"r.yaml": flux(values={"memberlist": {"cluster_label": ""}}), "l.yaml": held(LOKI)}, 1),
    ],
)
def test_rings_without_labels_are_reported_if_two_can_meet(tmp_path, files, count):
    assert codes(tmp_path, files) == [RING] * count


@pytest.mark.parametrize(
    ("kafka", "stores", "builders", "each", "count"),
    [
        ({}, 3, 3, 1, 0),
        ({"auto_create_topic_default_partitions": 2}, 5, 5, 1, 1),
        ({"auto_create_topic_default_partitions": 8}, 5, 5, 1, 0),
        ({"auto_create_topic_enabled": False}, 5, 5, 1, 0),
        ({}, 3, 2, 1, 1),
        ({}, 3, 2, 2, 0),
        ({}, 2, 3, 1, 1),
        ({}, 4, 3, 1, 2),
    ],
)
def test_partitions_fit_alike_in_values_and_workloads(tmp_path, kafka, stores, builders, each, count):
    ingest = {"ingest": {"kafka": {"address": "kafka:9092", "topic": "spans", "auto_create_topic_default_partitions": 3} | kafka}}
    values = ingest | {
        "liveStore": {"replicas": stores},
        "blockBuilder": {"replicas": builders, "config": {"partitions_per_instance": each}},
    }
    assert codes(tmp_path / "values", {"r.yaml": flux("3.3.0", values=values)}) == [KAFKA] * count
    pods = [
        workload(name, target=target, replicas=replicas, image="grafana/tempo:3.0.3")
        for name, target, replicas in [
            ("zone-a", "live-store", stores),
            ("zone-b", "live-store", stores),
            ("builder", "block-builder", builders),
        ]
    ]
    config = config_map({"main.yaml": CONFIG + text(ingest | {"block_builder": {"partitions_per_instance": each}})})
    assert codes(tmp_path / "pods", {"t.yaml": text(config, *pods)}) == [KAFKA] * count


@pytest.mark.parametrize(("chart", "host", "count"), [
    (SINGLE_2, "tempo-query-frontend.tracing", 1), (PARTS_2, "tempo.tracing.svc", 1), (SINGLE_2, "tempo.tracing", 0),
    (SINGLE_2, "tempo-query-frontend.elsewhere.svc", 0), (SINGLE_2, "tempo-gateway.tracing", 0)])
def test_a_client_that_names_a_service_of_the_other_chart(tmp_path, chart, host, count):
    source = {"apiVersion": 1, "datasources": [{"name": "a", "type": "tempo", "url": f"http://{host}:3200"}]}
    own = an_object("v1", "Service", "tempo-gateway", "tracing", spec={"ports": [{"port": 3200}]})
    assert len(found_in(tmp_path, {"a.yaml": by_flux(chart), "b.yaml": source, "c.yaml": own})) == count
