"""Defaults that a tenant loses, in every form of input, and `--fix --keep-defaults`."""

import json
import textwrap

import pytest
import yaml
from policy_cases import both_files
from support.program import run
from support.writes import rate

LOST = "configmap/defaults-lost"
DEFAULTS = """\
compaction: {block_retention: 720h}
global: {max_bytes_per_trace: 8000000}
ingestion: {rate_strategy: global}
metrics_generator: {processors: [span-metrics], native_histogram_bucket_factor: 1.5}
cost_attribution: {dimensions: {}}
"""
FLAT_DEFAULTS = "block_retention: 720h\nmax_bytes_per_trace: 8000000\nmetrics_generator_processors: [span-metrics]\n"
RATES = "ingestion: {rate_limit_bytes: 50000000, burst_size_bytes: 60000000}"
SHOP = f"shop:  # the big one\n  # raised for the sale\n  {RATES}\n"
KEPT = {"compaction": {"block_retention": "720h"}, "global": {"max_bytes_per_trace": 8000000},
        "metrics_generator": {"processors": ["span-metrics"]}, **yaml.safe_load(RATES)}


def below(key, text, step=2):
    return f"{key}\n{textwrap.indent(text, ' ' * step)}"


def config(defaults=DEFAULTS):
    limits = defaults if defaults == FLAT_DEFAULTS else below("defaults:", defaults)
    return ("multitenancy_enabled: true\nstorage: {trace: {backend: local, local: {path: /b}, wal: {path: /w}}}\n"
            + below("overrides:", "per_tenant_override_config: /o/overrides.yaml\n" + limits))


def compose(tenants=SHOP, defaults=DEFAULTS, flags="", name=""):
    return {f"compose{name}.yaml": f"""services:
  tempo:
    image: grafana/tempo:2.10.8
    command: [-config.file=/tempo.yaml{flags}]
    volumes: ["./tempo{name}.yaml:/tempo.yaml", "./overrides.yaml:/o/overrides.yaml"]
""", f"tempo{name}.yaml": config(defaults), "overrides.yaml": below("overrides:", tenants)}


def store(name, labels="", kind="ConfigMap", **files):
    data = "".join(below(f"{key}.yaml: |", text) for key, text in files.items())
    return (f"apiVersion: v1\nkind: {kind}\nmetadata: {{name: {name}, labels: {{{labels}}}}}\n"
            + below("data:" if kind == "ConfigMap" else "stringData:", data))


def workload(volume):
    return f"""apiVersion: v1
kind: Pod
metadata: {{name: tempo}}
spec:
  containers:
    - name: tempo
      image: grafana/tempo:2.10.8
      args: [-config.file=/c/tempo.yaml]
      volumeMounts: [{{name: c, mountPath: /c}}, {{name: o, mountPath: /o}}]
  volumes: [{{name: c, {volume}}}, {{name: o, configMap: {{name: limits}}}}]
"""


TENANTS = below("overrides:", SHOP)
LABELS = "app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8, app.kubernetes.io/instance: a"
VALUES = ("multitenancyEnabled: true\ntempo: {image: {tag: 2.10.8}}\ndistributor: {replicas: 1}\n"
          + below("overrides:", below("defaults:", DEFAULTS)))
MOUNTED = {"pod.yaml": workload("configMap: {name: main}"), "main.yaml": store("main", tempo=config()),
           "limits.yaml": store("limits", overrides=TENANTS)}
FORMS = {
    "Compose": compose(),
    "flat defaults": compose(defaults=FLAT_DEFAULTS),
    "workload": MOUNTED,
    "workload in one file": {"all.yaml": "---\n".join(MOUNTED.values())},
    "kustomize": {"pod.yaml": MOUNTED["pod.yaml"], "tempo.yaml": config(), "overrides.yaml": TENANTS,
                  "kustomization.yaml": "resources: [pod.yaml]\nconfigMapGenerator:\n"
                  "  - {name: main, files: [tempo.yaml]}\n  - {name: limits, files: [overrides.yaml]}\n"},
    "release": {"a.yaml": store("a", LABELS, tempo=config()), "b.yaml": store("b", LABELS, overrides=TENANTS)},
    "one ConfigMap": {"a.yaml": store("a", LABELS, tempo=config(), overrides=TENANTS)},
    "tempo-distributed": {"values.yaml": VALUES + below("per_tenant_overrides:", SHOP)},
    "tempo": {"values.yaml": below("tempo:", "tag: 2.10.8\nmultitenancyEnabled: true\n"
                                   + below("overrides:", below("defaults:", DEFAULTS)) + below("per_tenant_overrides:", SHOP))},
}


class Tree:
    def __init__(self, folder):
        self.folder = folder

    def write(self, files):
        for name, text in files.items():
            (self.folder / name).write_bytes(text if isinstance(text, bytes) else text.encode())

    def read(self):
        return {file.name: file.read_bytes() for file in self.folder.iterdir()}

    def lost(self, *arguments):
        report = json.loads(run("check", "--format", "json", *(arguments or ["."]), cwd=self.folder).stdout)
        return [one for result in report["results"] for one in result["findings"] if one["code"] == LOST]

    def keep(self, *arguments):
        """Fixes twice, and returns what the first run printed."""
        command = ["check", "--fix", "--keep-defaults", *(arguments or ["."])]
        done = run(*command, cwd=self.folder)
        once = self.read()
        run(*command, cwd=self.folder)
        assert self.read() == once
        return (done.stdout + done.stderr).decode()

    def tenants(self):
        return yaml.safe_load(self.read()["overrides.yaml"])["overrides"]


@pytest.fixture
def tree(tmp_path):
    return Tree(tmp_path)


@pytest.mark.parametrize("form", FORMS)
def test_lost_defaults_are_named_and_written(tree, form):
    tree.write(FORMS[form])
    (lost,) = tree.lost()
    named = lost["message"].split(": ")[1].split(", ")
    assert sorted(named) == ["compaction.block_retention", "global.max_bytes_per_trace", "metrics_generator.processors"]
    assert "--fix --keep-defaults" in lost["hint"] and lost["edits"] == []
    run("check", "--fix", ".", cwd=tree.folder)
    assert len(tree.lost()) == 1
    before = tree.read()
    printed = tree.keep()
    assert tree.lost() == [], printed
    ((name, text),) = [(name, text) for name, text in tree.read().items() if text != before[name]]
    added = iter(text.splitlines())
    assert all(line in added for line in before[name].splitlines()) and f"{name}: 1 finding fixed" in printed


@pytest.mark.parametrize(("tenant", "fixed"), [
    (f"shop:\n    {RATES}\n", "shop:\n    compaction:\n        block_retention: \"720h\"\n    global:\n"),
    (f"shop: {{{RATES}}}\n", 'shop: {compaction: {block_retention: "720h"}, global: {max'),
    (f"shop:\n  {RATES}\n  compaction: {{}}\n  global:\n", "  global:\n    max_bytes_per_trace: 8000000\n"),
    (f"shop: &a\n  {RATES}\nsame: *a\nmore:\n  <<: *a\n", "shop: &a\n  compaction:\n"),
])
def test_the_style_of_the_tenant_is_kept(tree, tenant, fixed):
    tree.write(compose(tenant))
    printed = tree.keep()
    assert all(one == KEPT for one in tree.tenants().values()), printed
    assert textwrap.indent(fixed, "  ") in tree.read()["overrides.yaml"].decode()


def test_a_flat_tenant_gets_sections_or_else_flat_names(tree):
    flat = "  ingestion_rate_limit_bytes: 50000000\n  ingestion_burst_size_bytes: 60000000\n"
    tree.write(compose("shop:\n" + flat))
    assert len(tree.lost()) == 1
    tree.keep()
    assert tree.tenants()["shop"] == KEPT
    tree.write(compose("shop: &a\n" + flat + "more:\n  <<: *a\n"))
    tree.keep()
    assert tree.tenants()["shop"].items() >= yaml.safe_load(FLAT_DEFAULTS).items()


def test_what_the_tenant_sets_stays_even_if_it_is_misspelled(tree):
    tree.write(compose(SHOP + "  compaction: {block_retension: 960h}\n  global: {max_bytes_per_trace: 0}\n"))
    tree.keep()
    assert tree.tenants()["shop"] == {**KEPT, "compaction": {"block_retention": "960h"}, "global": {"max_bytes_per_trace": 0}}


def test_a_tenant_without_rates_gets_those_of_the_defaults(tree):
    tree.write(compose("shop:\n  compaction: {block_retention: 48h}\n", RATES + "\n"))
    tree.keep()
    assert tree.tenants()["shop"]["ingestion"] == KEPT["ingestion"] | {"max_traces_per_user": 10000}


def test_variables_are_copied_and_hide_nothing_else(tree):
    tree.write(compose(SHOP.replace(RATES, "ingestion:\n    rate_limit_bytes: ${RATE}\n    burst_size_bytes: 60000000"),
                       "compaction:\n  compaction_window: ${WINDOW:-2h}\n", ", -config.expand-env=true"))
    assert len(tree.lost()) == 1
    tree.keep()
    assert tree.tenants()["shop"]["compaction"] == {"compaction_window": "${WINDOW:-2h}"}


def test_the_encoding_and_the_line_ends_stay(tree):
    tree.write({**compose(), "overrides.yaml": TENANTS.replace("\n", "\r\n").encode("utf-16")})
    tree.keep()
    text = tree.read()["overrides.yaml"].decode("utf-16")
    assert yaml.safe_load(text)["overrides"]["shop"] == KEPT and text.count("\n") == text.count("\r\n")


def test_a_credential_is_neither_copied_nor_shown(tree):
    tree.write(compose(defaults="metrics_generator: {remote_write_headers: {Authorization: hunter2x}}\n"))
    for more in (["--diff"], ["--diff", "--format", "json"], ["--diff", "--format", "sarif"], []):
        printed = tree.keep(*more, ".")
        assert "a credential is never copied" in printed and "hunter2x" not in printed
    assert "metrics_generator" not in tree.tenants()["shop"]


def test_nothing_is_copied_from_a_secret(tree):
    tree.write({**MOUNTED, "pod.yaml": workload("secret: {secretName: main}"), "main.yaml": store("main", kind="Secret", tempo=config())})
    before = tree.read()
    tree.keep()
    assert tree.read() == before and len(tree.lost()) == 1


def test_tenants_of_two_tempos_with_other_defaults_are_left(tree):
    tree.write({**compose(), **compose(defaults=DEFAULTS.replace("720h", "24h"), name=".test")})
    assert "another Tempo reads this too" in tree.keep()
    assert tree.read()["overrides.yaml"].decode() == TENANTS


def test_a_tenant_that_is_spread_over_files_of_values(tree):
    tree.write({"a.yaml": VALUES + "per_tenant_overrides:\n  shop:\n    compaction: {compaction_window: 1h}\n",
                "b.yaml": below("per_tenant_overrides:", SHOP)})
    printed = tree.keep("--values", "a.yaml", "b.yaml")
    assert tree.lost("--values", "a.yaml", "b.yaml") == [], printed


def test_a_null_in_values_is_not_written_twice(tree):
    tree.write({"values.yaml": VALUES + below("per_tenant_overrides:", SHOP + "  compaction:\n    block_retention:\n")})
    assert LOST in tree.keep()
    assert tree.read()["values.yaml"].count(b"block_retention") == 2


def test_the_flag_needs_fix(tree):
    assert run("check", "--keep-defaults", ".", cwd=tree.folder).returncode == 2


def test_tempos_own_defaults_go_only_into_an_entry_that_refuses_every_span_by_omission(tmp_path):
    entries = {"bare": {"compaction": {"block_retention": "48h"}}, "working": rate(1), "blocked": {"ingestion": {"rate_limit_bytes": 0}}}
    (file := tmp_path / "tempo.yaml").write_text(both_files(entries))
    run("check", "--fix", "--keep-defaults", file)
    entries["bare"] |= {"ingestion": {"rate_limit_bytes": 15_000_000, "burst_size_bytes": 20_000_000, "max_traces_per_user": 10_000},
                        "global": {"max_bytes_per_trace": 5_000_000}}
    assert yaml.safe_load(yaml.safe_load(file.read_text())["data"]["overrides.yaml"])["overrides"] == entries


def test_a_default_that_is_not_known_is_not_guessed(tmp_path):
    text = both_files({"bare": {"compaction": {"block_retention": "48h"}}}, version="3.9.0")
    (file := tmp_path / "tempo.yaml").write_text(text)
    done = run("check", "--fix", "--keep-defaults", file)
    assert file.read_text() == text and b"not known" in done.stdout + done.stderr
