"""A mistake is named, and doing what its hint says leaves no finding."""

import re

import pytest
import yaml
from support.objects import config_map, named, service, tempo_version, with_args, with_spec, workload
from support.program import check_json, run

STORAGE = {"storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}}}
VALUES = STORAGE | {"traces": {"otlp": {"grpc": {"enabled": True}}}, "ingest": {"kafka": {"address": "broker:9092"}}}


def hints(*documents, flags=()):
    _, report = check_json(*flags, "-", stdin=yaml.safe_dump_all(documents))
    return {finding["code"]: finding.get("hint") for result in report["results"] for finding in result["findings"]}


def hints_on_values(values, chart="tempo-distributed@3.3.0"):
    return hints(values, flags=("--chart", chart, "--values"))


def config(settings):
    return config_map({"tempo.yaml": yaml.safe_dump(STORAGE | settings)})


def followed(hint, tree):
    """Applies the first "set 'PATH' to VALUE" of the hint."""
    def with_value(holder, names):
        return holder | {names[0]: with_value(holder.get(names[0], {}), names[1:]) if names[1:] else yaml.safe_load(value)}

    path, value = re.search(r"(?:set|lower) '(.*?)' to ([\w.:]+)", hint).groups()
    return with_value(tree, path.split("."))


def test_the_flag_for_a_credential_can_come_last():
    def with_key(key):
        return config({"storage": {"trace": {"backend": "s3", "s3": {"bucket": "a", "endpoint": "store:9000", "secret_key": key}}}})

    flag = re.search(r"-config\.[\w=-]+", hints(with_key("hunter2"), workload())["configmap/plaintext-credential"])[0]
    assert hints(with_key("${KEY}"), workload(with_args(flag))) == {}


@pytest.mark.parametrize(("arguments", "codes"), [
    (["-config.expand-env"], ["manifest/unknown-flag"]), (["-log.level"], ["manifest/unknown-flag"]), (["-multitenancy.enabled"], []),
    (["-config.expand-env", "-target=all"], ["manifest/swallowed-flag"]), (["-config.expand-env", "-config.file=/conf/tempo.yaml"], []),
    (["-config.expand-env", "true"], [])])
def test_a_flag_needs_its_value(arguments, codes):
    assert list(hints(config({}), workload(with_args(*arguments)))) == codes


@pytest.mark.parametrize(("chart", "values"), [
    ("tempo@2.2.4", {"tempo": {"server": {"http_listen_port": 3100}}}),
    ("tempo@2.2.4", {"tempo": {"server": {"http_listen_port": 8080}}}),
    ("tempo-distributed@3.3.0", VALUES | {"server": {"httpListenPort": 3100}})])
def test_a_chart_is_led_back_to_its_port(chart, values):
    hint = hints_on_values(values, chart)["config/closed-port"]
    assert re.findall(r"\d+", hint) == ["3200"]
    assert hints_on_values(followed(hint, values), chart) == {}


@pytest.mark.parametrize(("beside", "key"), [({}, "global"), ({"memcachedBloom": {"enabled": True}}, "defaults"),
                                             ({"queryFrontend": {"query": {"enabled": True}}}, "defaults")])
def test_a_flag_for_tempo_reaches_no_other_program(beside, key):
    values = VALUES | beside | {"storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "${BUCKET}"}}}}
    assert f"'{key}.extraArgs'" in hints_on_values(values)["config/unexpanded-env"]
    assert hints_on_values(values | {key: {"extraArgs": ["-config.expand-env=true"]}}) == {}


@pytest.mark.parametrize("server", [{"grpcListenPort": 9096}, {"http_listen_port": 3100}])
def test_an_ignored_port_is_not_put_into_effect(server):
    assert hints_on_values(VALUES | {"server": server})["values/ignored-key"].startswith("remove it")


@pytest.mark.parametrize(("values", "hint"), [
    ({"tempo": {"extraArgs": {"server.http-listen-port": 8080}}}, "set the flag -server.http-listen-port to 3200"),
    ({"tempo": {"extraArgs": {"config.expand-env": False}}}, "write -config.expand-env=true, or remove the flag"),
    ({"tempo": {"readinessProbe": {"httpGet": {"port": 3100}}}}, "give every probe the port 3200"),
    ({"tempo": {"receivers": {"otlp": {"protocols": {"http": {"endpoint": "0.0.0.0:4317"}}}}}}, "write its usual port 4318 here"),
    ({"persistence": {"enabled": True}, "securityContext": {"fsGroup": None}},
     "set fsGroup: 10001 in the securityContext of the pod, except on OpenShift, which assigns one")])
def test_a_hint_offers_no_key_that_would_not_help(values, hint):
    assert hint in hints_on_values(values, "tempo@2.2.4").values()


def test_a_moved_receiver_is_led_back_to_the_port_of_its_service():
    values = VALUES | {"traces": {"otlp": {"grpc": {"enabled": True, "receiverConfig": {"endpoint": "0.0.0.0:5317"}}}}}
    assert hints_on_values(followed(hints_on_values(values)["config/closed-port"], values)) == {}


def test_a_receiver_of_ones_own_is_told_how_to_get_a_port():
    receivers = {"distributor": {"receivers": {"otlp": {"protocols": {"http": {}}}}}}
    assert "below 'traces'" in hints_on_values(VALUES | {"tempo": {"structuredConfig": receivers}})["config/unreachable-receiver"]


def test_the_hint_for_remote_write_shows_an_item():
    values = VALUES | {"overrides": {"defaults": {"metrics_generator": {"processors": ["span-metrics"]}}}}
    hint = hints_on_values(values | {"metricsGenerator": {"enabled": True}})["config/idle-generator"]
    item = yaml.safe_load(re.search("{.*}", hint)[0].replace("URL", "http://metrics/write"))
    assert hints_on_values(values | {"metricsGenerator": {"enabled": True, "config": {"storage": {"remote_write": [item]}}}}) == {}


def test_a_service_of_ones_own_is_led_to_tempo():
    assert hints(config({}), workload(), service(with_spec(ports=[{"port": 3100}]))) == {
        "config/closed-port": "target port 3200 in Service 'tempo'",
        "manifest/scrape-fails": 'set the annotation prometheus.io/port: "3200" on Service tempo'}


def test_receivers_are_led_to_the_values_that_open_a_port():
    hint = hints_on_values(VALUES | {"distributor": {"receivers": {"otlp": {"protocols": {"http": {}}}}}})["values/ignored-key"]
    assert "traces.otlp.grpc.enabled" in hint and "structuredConfig" not in hint


@pytest.mark.parametrize("replicas", [0, 1])
def test_only_a_running_distributor_needs_a_receiver(replicas):
    assert len(hints_on_values(VALUES | {"traces": {}, "distributor": {"replicas": replicas}})) == replicas


@pytest.mark.parametrize(("host", "cluster_ip", "is_reported"), [
    ("inlet", None, True), ("inlet.tempo.svc", None, True), ("inlet", "None", False), ("0.0.0.0", None, False)])
def test_a_receiver_cannot_bind_a_cluster_ip(host, cluster_ip, is_reported):
    receivers = {"distributor": {"receivers": {"otlp": {"protocols": {"http": {"endpoint": f"{host}:4318"}}}}}}
    inlet = service(named("inlet"), with_spec(ports=[{"port": 4318}], clusterIP=cluster_ip))
    expected = {"config/unreachable-receiver": "write endpoint: 0.0.0.0:4318"} if is_reported else {}
    assert hints(config(receivers), workload(), inlet) == expected


@pytest.mark.parametrize(("code", "settings", "modifiers"), [
    ("config/kafka-partitions", {"ingest": {"kafka": {"address": "broker:9092", "topic": "spans"}}},
     [tempo_version("3.0.3"), with_args("-target=block-builder")]),
    ("config/metrics-window", {"query_frontend": {"metrics": {"query_backend_after": "3h"}},
                               "overrides": {"defaults": {"metrics_generator": {"processors": ["local-blocks"]}}}}, [])])
def test_setting_the_field_ends_the_finding(code, settings, modifiers):
    hint = hints(config(settings), workload(*modifiers))[code]
    assert code not in hints(config(followed(hint, settings)), workload(*modifiers))


def test_an_address_is_left_whole():
    generator = {"metrics_generator": {"storage": {"remote_write": ["http://mimir/push"]}}}
    assert "space" not in hints(config(generator))["config/wrong-type"]


@pytest.mark.parametrize(("chart", "values", "key"), [
    ("tempo@2.2.4", {}, "tempo"), ("tempo-distributed@3.3.0", VALUES, "structuredConfig")])
def test_a_tcp_probe_takes_the_place_of_the_charts_http_probe(chart, values, key):
    tls = {"cert_file": "/tls/a", "key_file": "/tls/b", "client_ca_file": "/tls/c", "client_auth_type": "RequireAnyClientCert"}
    server = {"server": {"http_tls_config": tls}}
    tempo = server if key == "tempo" else {key: server}
    hint = hints_on_values(values | {"tempo": tempo}, chart)["config/closed-port"]
    probe = {"tcpSocket": {"port": 3200}} | yaml.safe_load(re.search(r"httpGet: \w+", hint)[0])
    probes = {"readinessProbe": probe, "livenessProbe": dict(probe)}
    assert "config/closed-port" not in hints_on_values(values | {"tempo": tempo | probes}, chart)


def test_assigned_partitions_turn_off_the_charts_number_of_partitions():
    def hints_on(block_builder):
        return hints_on_values(VALUES | {"tempo": {"structuredConfig": {"block_builder": block_builder}}})

    assigned = {"assigned_partitions": {"builder-0": [0, 1]}}
    assert hints_on(followed(hints_on(assigned)["config/partition-assignment"], assigned)) == {}


@pytest.mark.parametrize(("text", "advice"), [
    ("tenants: {dock: ENTRY}", "rename it to overrides:"), ("per_tenant_overrides: {dock: ENTRY}", "rename it to overrides:"),
    ("{overrides: {pier: ENTRY}, teams: {dock: ENTRY}}", "move its tenants under overrides:"),
    ("dock: ENTRY", "if it is a tenant, put it under overrides:")])
def test_tenants_under_another_key_are_not_taken_for_one_tenant(text, advice):
    file = text.replace("ENTRY", "{ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 2000000}}")
    assert hints(config_map({"overrides.yaml": file}))["overrides/unknown-field"].startswith(advice)


@pytest.mark.parametrize("field", ["grpc_server_max_recv_msg_size", "grpc_server_max_send_msg_size"])
def test_a_misplaced_grpc_size_is_offered_the_main_server_first(field):
    assert hints(config({"querier": {field: 8000000}}))["config/unknown-field"].startswith(f"move it to 'server.{field}'")


@pytest.mark.parametrize("tag", ["2.9.0", "latest", "nightly"])
@pytest.mark.parametrize("settings", [{}, {"server": {"http_listen_port": 3200}}])
@pytest.mark.parametrize("spec", [{}, {"clusterIP": "None"}])
def test_no_advice_names_a_closed_port(tmp_path, tag, settings, spec):
    pods = workload(tempo_version(tag))
    exposed = service(with_spec(ports=[{"name": "query", "port": 3100}], selector=pods["spec"]["template"]["metadata"]["labels"], **spec))
    (tmp_path / "tempo.yaml").write_text(yaml.safe_dump_all([config(settings), pods, exposed]))
    report = run("check", tmp_path).stdout.decode()
    assert "config/closed-port" in report and re.findall(r"prometheus.io/port\W+(\d+)", report) == ["3200"]


def test_an_old_version_is_not_asked_for_again():
    hint = hints(config({}), workload(tempo_version("2.2.1")))["tempo/version-older"]
    assert hint.startswith("upgrade Tempo") and "tempoVersion" not in hint


@pytest.mark.parametrize(("steps", "limits", "blames_policy"), [(100_000, 400, True), (500, 1, False)])
def test_a_spent_budget_blames_the_policy_only_if_the_file_was_read(tmp_path, steps, limits, blames_policy):
    rule = {"name": "overrides",
            "limits": [{"path": "ingestion.rate_limit_bytes", "max": "5MB", "tenants": [f"z{number}-*"]} for number in range(limits)]}
    policy = tmp_path / "policy.yaml"
    policy.write_text(yaml.safe_dump({"policy": {"textLimits": {"steps": steps}, "tenants": [rule]}}))
    tenants = {f"t{number}": {"ingestion": {"rate_limit_bytes": 1000000, "burst_size_bytes": 2000000}} for number in range(100)}
    hint = hints(config_map({"overrides.yaml": yaml.safe_dump({"overrides": tenants})}), flags=("--policy", policy))["yaml/too-costly"]
    assert ("textLimits.steps" in hint, "block style" in hint) == (blames_policy, not blames_policy)
