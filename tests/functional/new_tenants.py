"""Builds the ConfigMaps of a release, and does what a response tells the owner of a new tenant to do."""

import copy
import re

import yaml
from support.objects import config_map, named, with_labels

PROCESSORS = {"metrics_generator": {"processors": ["span-metrics"]}}
RATE, BURST = {"rate_limit_bytes": 3_000_000}, {"burst_size_bytes": 6_000_000}


def tempo_yaml(defaults):
    return yaml.safe_dump({
        "multitenancy_enabled": True, "storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}},
        "metrics_generator": {"storage": {"path": "/var/tempo/wal"}},
        "overrides": {"per_tenant_override_config": "/conf/overrides.yaml", "defaults": defaults}})


def release(chart, entries, defaults=PROCESSORS, version="2.10.8"):
    """Returns the ConfigMaps that the chart makes. The last one has the tenants."""
    labels = with_labels({"app.kubernetes.io/instance": "dock", "app.kubernetes.io/version": version, "helm.sh/chart": f"{chart}-2.2.4"})
    config, tenants = {"tempo.yaml": tempo_yaml(defaults)}, {"overrides.yaml": yaml.safe_dump({"overrides": copy.deepcopy(entries)})}
    if chart == "tempo":
        return [config_map(config | tenants, named("dock"), labels)]
    return [config_map(config, named("dock-config"), labels), config_map(tenants, named("dock-runtime"), labels)]


def text_of(written):
    return "\n".join([written.refusal, *written.warnings])


def printed_entry(text, tenant="wiki"):
    line = re.search(rf"\b{tenant}: (\{{.*\}})", text)
    return line and yaml.safe_load(line[1])


def named_settings(text):
    """Returns the value of each setting that the text says to set, or None if it gives no value."""
    named = re.findall(r"(?<!eave out )'([a-z_.]+\.[a-z_]+)'(?: to ([\w.]+\b))?", text)
    return {path: yaml.safe_load(value) for path, value in named}


def following(text, entry, source):
    """Returns the entry that the text prints, or `entry` with the named settings. A missing value is taken from `source`."""
    if printed := printed_entry(text):
        return printed
    entry = copy.deepcopy(entry)
    for path, value in named_settings(text).items():
        section, name = path.split(".")
        entry.setdefault(section, {})[name] = source[section][name] if value is None else value
    return entry
