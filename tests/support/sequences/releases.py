"""The objects of a small release of Tempo, as tempo-distributed or kustomize would make them, and series of its changes."""

import hashlib
from dataclasses import dataclass, field, replace

from support import fast_yaml, objects
from support.objects import with_metadata

TAGS = {2: "2.10.8", 3: "3.0.3"}
CHARTS = {"tempo": "2.2.4", "tempo-distributed": "2.26.2"}
# With `is_latest`, Tempo 3 comes from today's charts.
LATEST_TAG, LATEST_CHARTS = "3.1.2", {"tempo": "3.2.2", "tempo-distributed": "4.7.0"}
RETENTION_FLAGS = {2: "-compactor.compaction.compaction.block-retention", 3: "-backend-worker.compaction.block-retention"}


@dataclass(frozen=True)
class Values:
    """Retentions are in days. A tenant with None has a block without one."""

    major: int = 2
    retention: int = 30
    defaults: int | None = None
    tenants: dict = field(default_factory=dict)
    bucket: str = "spans"
    flag: int | None = None
    typo: str = ""  # in "config", "tenants" or "flags"
    is_hashed: bool = False
    chart: str = ""  # a key of CHARTS, whose ConfigMap and checksum the release then has
    namespace: str = "tempo"
    hashes_data: bool = False  # as later releases of tempo-distributed do
    label_of_values: str = ""
    label_of_tool: str = ""  # added after Helm has rendered the chart
    is_latest: bool = False
    settings: dict = field(default_factory=dict)  # replace sections of tempo.yaml
    arguments: tuple = ()  # of every workload
    probed_port: int | None = None

    @property
    def has_latest_chart(self):
        return self.is_latest and self.major == 3

    @property
    def tag(self):
        return LATEST_TAG if self.has_latest_chart else TAGS[self.major]


def kept_for(days):
    return {} if days is None else {"compaction": {"block_retention": f"{days * 24}h"}}


def digest(text):
    return hashlib.sha256(text.encode()).hexdigest()[:8]


def metadata(name, values):
    labels = {"name": "tempo", "instance": "pier", "version": values.tag}
    return {"name": name, "labels": {f"app.kubernetes.io/{key}": value for key, value in labels.items()}}


def config_map(name, key, tree, values):
    text = fast_yaml.dump(tree)
    name += f"-{digest(text)}" if values.is_hashed else ""
    return objects.config_map({key: text}, with_metadata(namespace=None, **metadata(name, values)))


def runtime_of(values):
    blocks = {name: {"ingestion": {"rate_limit_bytes": 5000000, "burst_size_bytes": 5000000}} | kept_for(days)
              for name, days in values.tenants.items()}
    return config_map("pier-runtime", "overrides.yaml", {"overrides": blocks} | ({"typo": 1} if values.typo == "tenants" else {}), values)


def plain_config_of(values):
    tree = {
        "multitenancy_enabled": True,
        "storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": values.bucket}}},
        "overrides": {"per_tenant_override_config": "/runtime-config/overrides.yaml", "defaults": kept_for(values.defaults)},
    }
    if values.major == 2:
        tree["compactor"] = kept_for(values.retention)
    else:
        tree["backend_worker"] = kept_for(values.retention) | {"backend_scheduler_addr": "scheduler:9095"}
    return config_map("pier-config", "tempo.yaml", tree | values.settings | ({"typo": 1} if values.typo == "config" else {}), values)


def rendered_config(values):
    """The text that the chart hashes. tests/admission/checksums.json has what the real charts do."""
    def block(key, text):
        return f"  {key}: |\n" + "".join(f"    {line}\n" for line in text.splitlines())

    head = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: pier-config\n"
    version = (LATEST_CHARTS if values.has_latest_chart else CHARTS)[values.chart]
    labels = f"  labels:\n    helm.sh/chart: {values.chart}-{version}\n" + "".join(
        f"    app.kubernetes.io/{label}\n"
        for label in ("name: tempo", "instance: pier", f'version: "{values.tag}"', "managed-by: Helm"))
    labels += f"    team: {values.label_of_values}\n" if values.label_of_values else ""
    config = block(*plain_config_of(values)["data"].popitem())
    if values.chart == "tempo":
        return f"{head}  namespace: {values.namespace}\n{labels}data:\n{block(*runtime_of(values)['data'].popitem())}{config}"
    return f'\n{head}{labels}  namespace: "{values.namespace}"\ndata:\n{block("tempo-query.yaml", "backend: tempo")}    \n{config}'


def config_of(values):
    config = fast_yaml.load(rendered_config(values)) if values.chart else plain_config_of(values)
    config["metadata"]["labels"] |= {"example.com/tool": values.label_of_tool} if values.label_of_tool else {}
    return config


def config_maps_of(values):
    return [config_of(values)] if values.chart == "tempo" else [runtime_of(values), config_of(values)]


def checksum_of(values):
    if values.hashes_data or (values.has_latest_chart and values.chart == "tempo-distributed"):
        files = (f"{key}: |\n" + "".join(f"  {line}\n" for line in text.splitlines())
                 for key, text in sorted(config_of(values)["data"].items()))
        return hashlib.sha256("".join(files).removesuffix("\n").encode()).hexdigest()
    return hashlib.sha256(rendered_config(values).encode()).hexdigest() if values.chart else digest(str(config_of(values)))


def workload_of(target, flags, values):
    files = config_maps_of(values)
    mounted = {"conf": files[-1], "runtime-config": files[0]}
    container = {
        "name": "tempo",
        "image": f"grafana/tempo:{values.tag}",
        "args": [f"-target={target}", "-config.file=/conf/tempo.yaml", *flags, *values.arguments,
                 *(["-typo=1"] if values.typo == "flags" else [])],
        "volumeMounts": [{"name": name, "mountPath": f"/{name}"} for name in mounted],
    }
    if values.probed_port:
        container["readinessProbe"] = {"httpGet": {"path": "/ready", "port": values.probed_port}}
    volumes = [{"name": name, "configMap": {"name": one["metadata"]["name"]}} for name, one in mounted.items()]
    template = {
        "metadata": {"labels": {"target": target}, "annotations": {"checksum/config": checksum_of(values)}},
        "spec": {"containers": [container], "volumes": volumes},
    }
    spec = {"selector": {"matchLabels": {"target": target}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata(f"pier-{target}", values), "spec": spec}


def objects_of(values):
    """In the order in which Helm writes them."""
    flags = [f"{RETENTION_FLAGS[values.major]}={values.flag * 24}h"] if values.flag else []
    deleter = workload_of("compactor" if values.major == 2 else "backend-worker", flags, values)
    return [*config_maps_of(values), deleter, workload_of("query-frontend", [], values)]


START = Values(tenants={"billing": 90})
HASHED = replace(START, is_hashed=True)
# The values of an install, and then each step with whether it passes. 1 rolls back to the first revision.
SERIES = {
    "a prompt rollback across a major": (START, [(replace(START, major=3, retention=31), True), (1, True)]),
    "a late rollback across a major": (
        START, [(replace(START, major=3, retention=31), True), (replace(START, major=3, retention=32), True), (1, False)]),
    "a rate limit for a new tenant": (
        Values(retention=2, defaults=90), [(Values(retention=2, defaults=90, tenants={"shop": None}), False)]),
    "a forgotten values file": (START, [(Values(retention=2), False), (START, True)]),
    "a loss behind a typo": (START, [(replace(START, retention=2, typo="config"), False), (replace(START, retention=2), False)]),
    "a loss by a flag": (START, [(replace(START, flag=1), False), (replace(START, flag=60), True)]),
    "a hashed ConfigMap": (HASHED, [(replace(HASHED, typo="config"), False), (replace(HASHED, retention=1), False)]),
    "both files raised and rolled back": (START, [(replace(START, retention=60, tenants={"billing": 120, "shop": 90}), True), (1, True)]),
    "a retention moves to the process": (
        START, [(replace(START, retention=90), True), (Values(retention=90), True), (Values(retention=30), False)]),
}
