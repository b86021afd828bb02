"""A policy raises and suppresses the codes of values/, manifest/ and scan/ like any other, except what stops Tempo."""

import json
import re

import pytest
from fake_api_server import FakeApiServer
from generated_values import LIMITS, S3, findings_in, with_key
from repositories import FLAG, an_object, config_map, container, deployment, k3s, text, write
from stored_objects import TEMPO, monitor, querier
from support.program import ROOT, run
from teams import FLAWS, USER_OVERRIDES, releases, stack_with_limits_by_name

STORAGE = {"storage": {"trace": S3}}
TENANT = json.dumps(LIMITS)
BASE_POLICY = "extends: default\ntenants: [{name: overrides, limits: [{path: cost_attribution.dimensions, forbidden: true}]}]\n"
STOP_TEMPO = {"manifest/unknown-flag", "manifest/read-only-path", "manifest/unmounted-overrides"}
# Only the review of a workload finds these.
OF_THE_WEBHOOK = {"manifest/config-not-stored", "manifest/leaves-policy", "manifest/would-not-start"}
# These are no findings of a run that ends well: the file could not be judged, and the exit code is 2.
UNREAD = {"manifest/unreadable": "kind: Service\nmetadata: traces\n",
          "manifest/not-json": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {? [b] : c}\n"}


def values(content, *flags):
    return {"values.yaml": text(STORAGE) + content}, ["--values", "values.yaml", *(flags or ["--chart", "tempo-distributed@2.26.2"])]


def manifests(*objects):
    return {"all.yaml": "---\n".join(one if isinstance(one, str) else text(one) for one in objects)}, ["all.yaml"]


def labelled(obj, version="2.9.0"):
    return with_key(obj, "metadata.labels", TEMPO | {"app.kubernetes.io/version": version})


def tenants(tenant=LIMITS, name="traces", version="2.9.0"):
    return labelled(config_map({"overrides.yaml": text({"overrides": {"shop": tenant}})}, name), version)


def running(config, target="all", replicas=1, **service):
    """A tempo.yaml, its workload, and a Service in front of that."""
    workload = deployment(container(args=["-config.file=/conf/main.yaml", f"-target={target}"]))
    workload = with_key(with_key(workload, "spec.template.metadata.labels.app", "traces"), "spec.replicas", replicas)
    spec = {"selector": {"app": "traces"}, "ports": [{"port": 3200}]} | service
    return config_map({"main.yaml": text(STORAGE | config)}), workload, an_object("v1", "Service", spec=spec)


def data_source(port):
    return config_map({"sources.yaml": text({"datasources": [{"name": "a", "type": "tempo", "url": f"http://traces:{port}"}]})}, "grafana")


GATEWAY = [config_map({"nginx.conf": 'http { server { auth_basic "a"; auth_basic_user_file /etc/nginx/secrets/.htpasswd; } }'}, "gate"),
           an_object("apps/v1", "Deployment", "gate", spec={"template": {"spec": {"volumes": [
               {"name": "a", "configMap": {"name": "gate"}}, {"name": "b", "secret": {"secretName": "tempo-gateway-htpasswd"}}]}}})]
LOKI = config_map({"loki.yaml": text({"schema_config": {}, "memberlist": {"join_members": ["logs:7946"]}})}, "logs")
OTLP = {"otlp": {"protocols": {"grpc": {"endpoint": "0.0.0.0:4317"}}}}
COLLECTOR = config_map({"agent.yaml": text({"exporters": {"otlp": {"endpoint": "traces:4317"}},
                                            "service": {"pipelines": {"traces": {"exporters": ["otlp"]}}}})}, "agent")
WRITES = {"path": "/var/tempo/generator", "remote_write": [{"url": "http://prometheus-operated:9090/api/v1/write"}]}
LEFT_BY_FIX = text(STORAGE) + "# tempo-admission: remove the block; write its 'compaction' in ...\n# compactor: {}\n"
NEWER_TEMPO = deployment(container("grafana/tempo:2.10.8"))
NEWER_TENANT = LIMITS | {"metrics_generator": {"max_active_entities": 10}}


def on_one_bucket(name, keep):
    config = {"storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "b"}}}, "compactor": {"compaction": {"block_retention": keep}}}
    return config_map({"main.yaml": text(config)}, name), deployment(name=name, source=name)


CHECKED = {
    "manifest/scrape-fails": manifests(config_map({"main.yaml": text(STORAGE)}), with_key(
        deployment(), "spec.template.metadata", {"annotations": {"prometheus.io/scrape": "true", "prometheus.io/port": "81"}})),
    "manifest/shared-storage": manifests(*on_one_bucket("long", "900h"), *on_one_bucket("short", "90h")),
    "manifest/reinstalled-on-failure": manifests(k3s(failurePolicy="reinstall")),
    "manifest/tenant-name": manifests(stack_with_limits_by_name()),
    **{code: manifests(*releases(changes)) for code, changes in FLAWS.items()},
    "manifest/user-configurable-limit": manifests(*releases(USER_OVERRIDES)),
    "values/ignored-key": values("querier: {replica: 2}\n"),
    "values/one-string": values(f"overrides: |\n  overrides:\n    shop: {TENANT}\n", "--namespace", "traces"),
    "values/second-document": values(f"per_tenant_overrides: {{a: {TENANT}}}\n---\nper_tenant_overrides: {{b: {TENANT}}}\n"),
    "values/changed-key": values(f"per_tenant_overrides:\n  off: {TENANT}\n"),
    "values/changed-value": values("per_tenant_overrides:\n  shop:\n    forwarders: [yes]\n"),
    "values/lost-value": values(f"per_tenant_overrides:\n  shop: {TENANT}\n  shop: {TENANT}\n"),
    "values/not-rendered": values(f'per_tenant_overrides:\n  "shop\\x7F": {TENANT}\n'),
    "manifest/not-a-string": manifests(labelled(config_map({"overrides.yaml": {"overrides": {}}}))),
    "manifest/quoted-port": manifests(with_key(querier(), "spec.ports", [{"name": "http-metrics", "port": "3200"}])),
    "manifest/unknown-kind": manifests(tenants() | {"kind": "configMap"}),
    "manifest/unknown-field": manifests(tenants() | {"Data": {"a": "b"}}),
    "manifest/too-large": manifests(json.dumps(with_key(tenants(), "data.notes", "x" * 2**20)) + "\n"),
    "manifest/scraped-twice": manifests(querier(), monitor("all", TEMPO)),
    "manifest/tenant-twice": manifests(tenants(), tenants(name="left-over")),
    "manifest/open-gateway": manifests(*GATEWAY),
    "manifest/version-differs": manifests(tenants(), NEWER_TEMPO),
    "manifest/webhook-refuses": manifests(tenants(NEWER_TENANT), NEWER_TEMPO),
    "manifest/unfinished-fix": manifests("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, labels: {app.kubernetes.io/name: tempo}}\n"
                                         "data:\n  tempo.yaml: |\n" + "".join(f"    {line}\n" for line in LEFT_BY_FIX.splitlines())),
    "manifest/client-port": manifests(*running({}), data_source(3100)),
    "manifest/client-without-tenant": manifests(*running({"multitenancy_enabled": True}), data_source(3200)),
    "manifest/client-tls": manifests(*running({"distributor": {"receivers": OTLP}}, ports=[{"port": 4317}]), COLLECTOR),
    "manifest/health-check": manifests(config_map({"main.yaml": text(STORAGE)}),
                                       deployment(container(readinessProbe={"exec": {"command": ["curl"]}}))),
    "manifest/swallowed-flag": manifests(config_map({"main.yaml": text(STORAGE)}),
                                         deployment(container(args=[FLAG, "-config.expand-env", "-log.level=warn"]))),
    "manifest/flag-as-command": manifests(config_map({"main.yaml": text(STORAGE)}), deployment(container(command=[FLAG], args=[]))),
    "manifest/memory-ballast": manifests(config_map({"main.yaml": text(STORAGE)}), deployment(
        container(args=[FLAG, "-mem-ballast-size-mbs=64"], resources={"limits": {"memory": "64Mi"}}))),
    "manifest/no-volume": manifests(*running({"compactor": {"compaction": {"block_retention": "90h"}},
                                              "storage": {"trace": {"backend": "local", "local": {"path": "/var/tempo/blocks"}}}})),
    "manifest/remote-write": manifests(*running({"metrics_generator": {"storage": WRITES}}),
                                       an_object("monitoring.coreos.com/v1", "Prometheus", spec={})),
    "manifest/unlabelled-ring": manifests(*running({"memberlist": {"join_members": ["dns+ring:7946"]}}, "distributor"), LOKI),
    "manifest/not-headless": manifests(*running({"querier": {"frontend_worker": {"frontend_address": "traces:9095"}}},
                                                "query-frontend", 2, ports=[{"port": 9095}])),
}


def written_on(day, one):
    fields = {"f:data": {"f:main.yaml": {}}, "f:spec": {"f:template": {}}}
    return one | {"metadata": one["metadata"] | {"managedFields": [{"time": f"2026-01-{day}T00:00:00Z", "fieldsV1": fields}]}}


SCANNED = {
    "scan/leftover-annotation": [written_on(10, with_key(querier(), "metadata.annotations", {"prometheus.io/scrape": "true"}))
                                 | {"spec": {"ports": []}}],
    "scan/not-restarted": [written_on(20, config_map({"main.yaml": text(STORAGE)})), written_on(10, deployment())],
    "scan/not-restorable": [labelled(config_map({"overrides.yaml": "overrides: {a: {cost_attribution: {dimensions: {b: c}}}}"}))],
    "scan/not-annotated": [querier(), monitor("all", TEMPO)],
    "scan/missing-file": [labelled(config_map({"other.yaml": ""})), deployment()],
    "scan/unread-retention": [config_map({"main.yaml": text(STORAGE | {"backend_worker": {"compaction": {"block_retention": "900h"}}})}),
                              deployment()],
    "scan/unguarded": [config_map({"main.yaml": text(STORAGE | {"overrides": {"per_tenant_override_config": "/conf/tenants.yaml"}}),
                                   "tenants.yaml": "overrides: {}"}), deployment()],
}
CODES = [*CHECKED, *SCANNED]


@pytest.fixture
def report_of(tmp_path, policy):
    """report_of(code, rules) is the exit code and the report for the input that has this code."""

    def ask(code, rules=""):
        flags = ["--format", "json", "--fail-on", "error", "--policy", policy(BASE_POLICY + rules)]
        if code in SCANNED:
            with FakeApiServer(None, tmp_path) as api:
                api.store(*SCANNED[code])
                done = api.scan("--annotate", "--allow-plain-http", *flags)
        else:
            files, arguments = CHECKED[code]
            write(tmp_path / "repository", files)
            done = run("check", *arguments, *flags, cwd=tmp_path / "repository")
        assert done.returncode in (0, 1), done.stderr.decode()
        return done.returncode, json.loads(done.stdout)

    return ask


def severities(report, code):
    return {found["severity"] for found in findings_in(report) if found["code"] == code}


def others(report, code):
    return [(found["code"], found["severity"]) for found in findings_in(report) if found["code"] != code]


def test_the_tables_have_every_code():
    catalog = (ROOT / "include/tempo_admission/catalog/findings.inc").read_text()
    assert set(re.findall(r'"((?:values|manifest|scan)/[a-z-]+)"', catalog)) == {*CODES, *STOP_TEMPO, *UNREAD, *OF_THE_WEBHOOK}


@pytest.mark.parametrize("code", CODES)
def test_a_code_is_raised_and_no_other(report_of, code):
    exit_code, raised = report_of(code, f"severity: {{{code}: error}}\n")
    assert (exit_code, severities(raised, code)) == (1, {"error"})
    assert others(raised, code) == others(report_of(code)[1], code)


@pytest.mark.parametrize("code", CODES)
def test_a_code_is_lowered(report_of, code):
    exit_code, lowered = report_of(code, f"severity: {{{code}: warning}}\n")
    assert severities(lowered, code) == {"warning"}
    assert exit_code == any(severity == "error" for _, severity in others(lowered, code))


@pytest.mark.parametrize("code", CODES)
def test_a_code_is_suppressed_and_counted(report_of, code):
    before = report_of(code)[1]
    exit_code, after = report_of(code, f"suppressions: [{{code: {code}, reason: it is intended}}]\n")
    assert severities(before, code) and not severities(after, code)
    assert after["summary"]["suppressed"] == len(findings_in(before)) - len(findings_in(after))
    assert others(after, code) == others(before, code)
    assert exit_code == any(severity == "error" for _, severity in others(after, code))


@pytest.mark.parametrize("code", sorted(STOP_TEMPO))
def test_what_stops_tempo_cannot_be_suppressed(policy, code):
    done = run("policy", "validate", policy(f"extends: default\nsuppressions: [{{code: {code}, reason: it is intended}}]\n"))
    assert done.returncode == 1 and b"cannot be turned off" in done.stdout


@pytest.mark.parametrize("code", UNREAD)
def test_no_suppression_passes_a_file_that_was_not_judged(policy, code):
    suppressing = policy(f"extends: default\nsuppressions: [{{code: {code}, reason: it is intended}}]\n")
    assert run("check", "-", "--policy", suppressing, stdin=UNREAD[code]).returncode == 2
