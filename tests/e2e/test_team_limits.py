"""A team is one entry: the limits that Helm renders of it, that `check` sees the same, and what the webhook does with them."""

import json
import subprocess

import pytest
import yaml
from harness.provisioning import CHART, Tenants
from harness.tools import REPOSITORY, binary, tool

DEFAULT_POLICY = (REPOSITORY / "src/policy/presets/default.yaml").read_text()
RATES = {"rate_limit_bytes": 15000000, "burst_size_bytes": 20000000}
COMMON = """limits:
  configMap: tenant-limits
  tempoVersion: "2.10"
  common:
    ingestion: {rate_limit_bytes: 15000000, burst_size_bytes: 20000000}
    compaction: {compaction_disabled: true}
    metrics_generator: {processors: [span-metrics, service-graphs]}
"""
INHERITED = yaml.safe_load(COMMON)["limits"]["common"]
ONLY_ON = "limits: {configMap: tenant-limits, tempoVersion: '2.10'}"
# The layers of values, and the blocks that they give.
RENDERINGS = {
    "no limits of its own": ([COMMON, "tenantsByName: {a: {}, b: {limits: {}}, c: {limits: null}}"], dict.fromkeys("abc", INHERITED)),
    "no limits at all": ([ONLY_ON, "tenantsByName: {a: {}, b: {limits: {ingestion: null}}}"], {}),
    "zero, false and an empty list": (
        [
            COMMON,
            "tenantsByName: {b: {}, a: {limits: {ingestion: {rate_limit_bytes: 0}, compaction: {compaction_disabled: false},"
            " metrics_generator: {processors: []}}}}",
        ],
        {
            "a": {
                "ingestion": RATES | {"rate_limit_bytes": 0},
                "compaction": {"compaction_disabled": False},
                "metrics_generator": {"processors": []},
            },
            "b": INHERITED,
        },
    ),
    "a large number and a list": (
        [COMMON, "tenantsByName: {a: {limits: {ingestion: {burst_size_bytes: 9000000000}, metrics_generator: {processors: [host-info]}}}}"],
        {"a": INHERITED | {"ingestion": RATES | {"burst_size_bytes": 9000000000}, "metrics_generator": {"processors": ["host-info"]}}},
    ),
    "a null in a later file": (
        [
            COMMON,
            "tenantsByName: {a: {limits: {ingestion: {rate_limit_bytes: 1}}}}",
            "{tenantsByName: {a: {limits: {ingestion: {rate_limit_bytes: null}}}}, limits: {common: {compaction: null}}}",
        ],
        {"a": {key: INHERITED[key] for key in ("ingestion", "metrics_generator")}},
    ),
    "other tenants": (
        [
            COMMON,
            "limits: {otherTenants: {'*': {}, gone: null, '007': {}}}",
            "limits: {otherTenants: {a: {global: {max_bytes_per_trace: 1}, read: {max_search_duration: 1h}}}}",
            "tenantsByName: {a: {status: inactive, limits: {global: {max_bytes_per_trace: 2}}}}",
        ],
        {"*": INHERITED, "007": INHERITED, "a": INHERITED | {"global": {"max_bytes_per_trace": 2}, "read": {"max_search_duration": "1h"}}},
    ),
}


def command(*words, text=None):
    return subprocess.run(words, input=text, capture_output=True, text=True, timeout=60, check=False)


def values_flags(folder, layers):
    for number, text in enumerate(layers):
        (folder / f"{number}.yaml").write_text(text)
    return [word for number in range(len(layers)) for word in ("--values", f"{folder}/{number}.yaml")]


def limits_in(*arguments, text=None):
    """What `tenants` says that each field is, and whether the tenant's block sets it."""
    (installation,) = json.loads(command(binary(), "tenants", "--format=json", *arguments, text=text).stdout)["installations"]
    return {
        tenant["name"]: {path: (field["value"], field["from"]) for path, field in tenant["fields"].items()}
        for tenant in installation["tenants"]
    }


@pytest.mark.parametrize("helm", ["helm", "helm4"])
@pytest.mark.parametrize("case", RENDERINGS)
def test_a_tenant_inherits_what_it_does_not_set_and_the_program_agrees(tmp_path, helm, case):
    layers, blocks = RENDERINGS[case]
    flags = values_flags(tmp_path, layers)
    shown = [f"--show-only=templates/{name}.yaml" for name in ("configmap", "limits")]
    rendered = command(tool(helm), "template", "tenants", CHART, "--set=networkPolicy.enabled=false", *flags, *shown).stdout
    declaration, limits = (each["data"] for each in yaml.safe_load_all(rendered) if each)
    assert "limits" not in declaration["tenants.yaml"]
    # As JSON, 15000000 and 1.5e+07 differ, and so do 0 and false.
    assert json.dumps(yaml.safe_load(limits["overrides.yaml"]), sort_keys=True) == json.dumps({"overrides": blocks}, sort_keys=True)
    assert limits_in(*flags) == limits_in("-", text=rendered)


@pytest.mark.parametrize(
    "text",
    [
        "tenantsByName: {shop: {limits: {global: {max_bytes_per_trace: 1}}}}",
        "limits: {common: {global: {max_bytes_per_trace: 1}}}",
        "tenantsByName: {shop: {limits: 5}}",
        *(f"limits: {{configMap: a, {more}}}" for more in ("ingestion: {}", "common: []", "otherTenants: {a: b}", "tempoVersion: 2.10")),
        "limits: true",
    ],
)
def test_what_helm_refuses_is_an_error_for_check(tmp_path, text):
    flags = values_flags(tmp_path, ["tenantsByName: {shop: {}}", text])
    helm = command(tool("helm"), "template", "tenants", CHART, "--set=networkPolicy.enabled=false", *flags)
    assert (helm.returncode, command(binary(), "check", *flags).returncode) == (1, 1)


TEMPO_OBJECTS = """apiVersion: v1
kind: ConfigMap
metadata: {name: tempo, labels: {app.kubernetes.io/name: tempo}}
data:
  overrides.yaml: "overrides: {unread: {ingestion: {rate_limit_bytes: 1, burst_size_bytes: 1}}}"
  tempo.yaml: |
    storage: {trace: {backend: local, local: {path: /var/tempo}}}
    overrides: {per_tenant_override_config: /limits/overrides.yaml}
---
apiVersion: v1
kind: Pod
metadata: {name: tempo}
spec:
  containers:
  - name: tempo
    image: grafana/tempo:2.10.7
    args: [-config.file=/conf/tempo.yaml]
    volumeMounts: [{name: conf, mountPath: /conf}, {name: limits, mountPath: /limits}]
  volumes: [{name: conf, configMap: {name: tempo}}, {name: limits, configMap: {name: tenant-limits}}]
"""


def test_of_two_mounted_files_tempo_reads_the_one_that_its_config_names():
    rendered = command(tool("helm"), "template", "tenants", CHART, "--set=networkPolicy.enabled=false", "--values", "-",
                       text=COMMON + "tenantsByName: {shop: {}}").stdout
    limits = limits_in("-", text=f"{rendered}---\n{TEMPO_OBJECTS}")
    assert (sorted(limits), limits["shop"]["ingestion.rate_limit_bytes"]) == (["*", "shop"], (15000000, "tenant"))


def stored_blocks(tenants):
    return yaml.safe_load(tenants.cluster.api.get("ConfigMap", tenants.namespace, "tenant-limits").body["data"]["overrides.yaml"])[
        "overrides"
    ]


def has_login(tenants, token):
    return f".{token}:" in tenants.secret("tempo-gateway-htpasswd")[".htpasswd"]


@pytest.fixture
def teams(cluster, folder, install):
    """The webhook refuses losses. `shop` has a longer retention than all others."""
    webhook = install("enforce", policy=DEFAULT_POLICY, replicas=1)
    common = {"ingestion": RATES, "compaction": {"block_retention": "48h"}}
    limits = {"configMap": "tenant-limits", "common": common, "otherTenants": {"*": {}}}
    tenants = Tenants(cluster, folder, limits=limits, tenantsByName={"other": {}})
    assert tenants.upgrade()[0].returncode == 0
    # After a single step, removing `shop` would only revert the last change, which needs no confirmation.
    for retention in ("480h", "720h"):
        tenants.values["tenantsByName"]["shop"] = {"limits": {"compaction": {"block_retention": retention}}}
        assert tenants.upgrade()[0].returncode == 0
    return tenants, webhook


def test_an_entry_gives_limits_and_tokens_and_only_its_removal_is_a_loss(teams):
    tenants, _ = teams
    block = {"ingestion": RATES, "compaction": {"block_retention": "720h"}}
    assert (stored_blocks(tenants)["shop"], has_login(tenants, "write-shop")) == (block, True)
    tenants.values["tenantsByName"]["shop"]["status"] = "inactive"
    assert tenants.upgrade()[0].returncode == 0
    assert (stored_blocks(tenants)["shop"], has_login(tenants, "write-shop")) == (block, False)
    helm, _ = tenants.upgrade(tenantsByName={"other": {}})
    assert helm.returncode == 1 and "Removing tenant 'shop' would cut its retention from 30d to 2d" in helm.stderr
    tenants.helm("uninstall")
    assert stored_blocks(tenants)["shop"] == block


@pytest.mark.parametrize("stored", [{}, {"unknown_section": {"a": 1}}], ids=["against the policy", "unreadable for Tempo"])
def test_limits_that_the_webhook_refuses_hold_up_no_revocation(cluster, teams, stored):
    tenants, webhook = teams
    entries = tenants.values["tenantsByName"]
    webhook.use_policy(DEFAULT_POLICY.replace("mode: enforce", "mode: warn"))
    entries["shop"]["limits"] |= stored
    tenants.declare()
    tighter = "  format: overrides\n  limits: [{path: ingestion.rate_limit_bytes, max: 1000}]\n"
    webhook.use_policy(DEFAULT_POLICY.replace("  format: overrides\n", tighter))
    entries["shop"]["status"] = "inactive"
    assert (tenants.upgrade()[0].returncode, has_login(tenants, "write-shop")) == (0, False)
    # Server-side apply, as in Helm 4 and Argo CD, sends the unchanged ConfigMap to the webhook.
    rendered = tenants.helm("template", CHART, "--values", tenants.folder / "values.yaml", "--show-only=templates/limits.yaml")
    cluster.kubectl("apply", "--server-side", "--filename=-", stdin=rendered.stdout)

    # With a change of limits in the same upgrade, the declaration is stored all the same, and the next run revokes.
    entries["other"] = {"status": "inactive", "limits": {"ingestion": {"rate_limit_byte": 1}}}
    helm, runs = tenants.upgrade()
    assert (helm.returncode, runs, "denied" in helm.stderr) == (1, [], True)
    assert tenants.run().code == 0 and not has_login(tenants, "write-other")
