"""Reviews that cost time beyond the text of one file: losses, retention, workloads, the operator's resources, and what is read
from the API server for them. REVIEWS[name] has the policy, the sizes to try, and the shape at about so many bytes.
"""

import functools
from base64 import b64encode
from collections.abc import Callable
from dataclasses import dataclass, field

import shapes
import yaml

LABELS = {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/version": "3.0.3"}
KINDS = {"ConfigMap": ("", "v1"), "Deployment": ("apps", "v1"), "TempoStack": ("tempo.grafana.com", "v1alpha1")}
POLICY = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: recommended\n"

# The largest size is just below the limit for that kind of input, which docs/limits.md gives.
OF_A_FILE = (52_000, 208_000, 832_000)
OF_A_MOUNTED_FILE = (12_000, 96_000, 768_000)
OF_A_POD = (2_000, 8_000, 32_000)
OF_A_RESOURCE = (1_200, 6_000, 9_900)  # in values, whose limit comes before that of bytes


@dataclass
class Update:
    """An object, the one that it replaces if there is one, and the ConfigMaps that the API server holds beside it."""

    new: dict
    old: dict | None = None
    stored: list[dict] = field(default_factory=list)

    def review(self):
        kind = self.new["kind"]
        group, version = KINDS[kind]
        request = {"uid": "1", "kind": {"group": group, "version": version, "kind": kind},
                   "resource": {"group": group, "version": version, "resource": f"{kind.lower()}s"},
                   "name": self.new["metadata"]["name"], "namespace": "tempo", "userInfo": {"username": "somebody"},
                   "operation": "UPDATE" if self.old else "CREATE", "object": self.new, "oldObject": self.old}
        return {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": request}


@dataclass
class Shape:
    at: Callable[[int], Update]
    sizes: tuple[int, ...]
    policy: str = POLICY


def manifest(kind, name, **content):
    return {"apiVersion": "/".join(filter(None, KINDS[kind])), "kind": kind, **content,
            "metadata": {"name": name, "namespace": "tempo", "labels": LABELS}}


def config(retention="720h", more=""):
    return ("multitenancy_enabled: true\noverrides: {per_tenant_override_config: /runtime-config/overrides.yaml}\n"
            "storage: {trace: {backend: s3, s3: {bucket: traces, endpoint: s3.example.com}}}\n"
            f"backend_worker: {{compaction: {{block_retention: {retention}}}}}\n{more}")


def keeping(size, retention):
    return shapes.overrides(shapes.repeat(size, f"  t{{n}}: {{compaction: {{block_retention: {retention}}}}}\n"))


def inheriting(size):
    return shapes.overrides(shapes.repeat(size, "  t{n}: {read: {}}\n"))


def tenants_file(text):
    return manifest("ConfigMap", "tempo-runtime", data={"overrides.yaml": text})


def config_file(text):
    return manifest("ConfigMap", "tempo-config", data={"tempo.yaml": text})


def both_files(tenants, retention):
    return manifest("ConfigMap", "tempo", data={"overrides.yaml": tenants, "tempo.yaml": config(retention)})


def shortened(size):
    return Update(tenants_file(keeping(size, "148h")), tenants_file(keeping(size, "900h")), [config_file(config())])


def removed(size):
    return Update(tenants_file(shapes.GOOD), tenants_file(keeping(size, "900h")), [config_file(config())])


def inherited(size):
    return Update(both_files(inheriting(size), "148h"), both_files(inheriting(size), "900h"))


def inherited_by_the_neighbour(size):
    """The defaults replace this retention, so it matters only to tenants with a block."""
    new, old = (config(retention).replace("overrides: {", "overrides: {defaults: {compaction: {block_retention: 1h}}, ")
                for retention in ("148h", "900h"))
    return Update(config_file(new), config_file(old), [tenants_file(inheriting(size))])


def copied(size):
    update = shortened(size)
    update.new["metadata"] |= {"name": "tempo-runtime-preflight", "annotations": {"tempo-admission.io/copy-of": "tempo-runtime"}}
    return Update(update.new, stored=[update.old, *update.stored])


def entries(key, entry, count):
    return f"{POLICY}{key}:\n" + "".join(f"- {entry}\n".replace("{n}", str(n)) for n in range(count))


def tempo_3_1(start, piece, end):
    def shape(size):
        text = shapes.repeat(size, piece, start, end + "\n")
        return Update(config_file(text + "# new\n"), config_file(text), [tenants_file(shapes.GOOD)])

    return Shape(shape, OF_A_FILE, POLICY + "tempo: {version: '3.1'}\n")


def deployment(tag, containers=1, args=(), env=(), mounts=()):
    mounts = [{"name": "config", "mountPath": "/conf"}, {"name": "runtime", "mountPath": "/runtime-config"}, *mounts]
    pod = {"containers": [{"name": f"tempo-{n}", "image": f"grafana/tempo:{tag}", "env": list(env), "volumeMounts": mounts,
                           "args": ["-target=querier", "-config.file=/conf/tempo.yaml", "-config.expand-env=true", *args]}
                          for n in range(containers)],
           "volumes": [{"name": name, "configMap": {"name": f"tempo-{name}"}} for name in ("config", "runtime")]}
    return manifest("Deployment", "tempo-querier", spec={"template": {"metadata": {"labels": LABELS}, "spec": pod}})


def new_image(tempo_yaml=None, tenants=shapes.GOOD, **pod):
    stored = [config_file(tempo_yaml or config()), tenants_file(tenants)]
    return Update(deployment("3.0.3", **pod), deployment("2.10.8", **pod), stored)


def unknown_flags(size):
    return new_image(args=[f"-q.flag{n}" for n in range(size // 16)])


def shortened_by_a_flag(size):
    new, old = (deployment("3.0.3", args=["-target=backend-worker", f"-backend-worker.compaction.block-retention={retention}"])
                for retention in ("148h", "900h"))
    return Update(new, old, [config_file(config()), tenants_file(inheriting(size))])


def variables_in_flags(size):
    count = size // 96
    return new_image(args=[f"-server.http-listen-port=$(V{n})" for n in range(count)],
                     env=[{"name": f"V{n}", "value": f"$(V{n - 1})$(V{n - 1})"} for n in range(count)])


def variables_in_the_file(size):
    count = size // 32
    headers = "".join(f"H{n}: '${{V{n % count}}}', " for n in range(8 * count))
    return new_image(config(more=f"{shapes.REMOTE_WRITE}{{url: 'http://a', headers: {{{headers}}}}}]}}}}\n"),
                     env=[{"name": f"V{n}", "value": "v"} for n in range(count)])


def variables_in_tenants(size):
    env = [{"name": f"V{n}", "value": "148h"} for n in range(100)]
    tenants = shapes.overrides(shapes.repeat(size, "  t{n}:\n    compaction:\n      block_retention: ${V1:-{n}h}\n"))
    return new_image(tenants=tenants, env=env, args=["-target=backend-worker"])


def other_tenants(name, size):
    update = new_image(tenants=shapes.SHAPES[name](size), args=["-target=backend-worker"])
    update.new["spec"]["template"]["spec"]["volumes"][1]["configMap"]["name"] = "other"
    update.stored.append(manifest("ConfigMap", "other", data={"overrides.yaml": shapes.SHAPES[name](size + 99)}))
    return update


def aliases_of_a_string(size):
    return f"exporters: {{otlp: &a {'x' * (size // 2)}, b: [{'*a,' * (size // 6)}]}}\n"


def towers_of_aliases(size):
    floors = "".join(f"  f{n + 1}: &f{n + 1} [{f'*f{n},' * 9}]\n" for n in range(5))
    return shapes.repeat(size, f"---\nexporters:\n  otlp: &f0 x\n{floors}")


def in_a_variable(text, size):
    return new_image(env=[{"name": "V", "value": text(size)}])


def in_binary_data(text, size):
    update = new_image()
    packed = b64encode((config() + text(size)).encode()).decode()
    update.stored[0] = manifest("ConfigMap", "tempo-config", binaryData={"tempo.yaml": packed})
    return update


def in_a_stack(text, size):
    return Update(manifest("TempoStack", "tempo", spec={"serviceAccount": text(size)}))


def many_mounts(size):
    return new_image(mounts=[{"name": "runtime", "mountPath": f"/m{n}"} for n in range(size // 40)])


def mounted_tenants(name, containers, size):
    return new_image(tenants=shapes.SHAPES[name](size), containers=containers)


def mounted_config(name, size):
    start, piece, end = shapes.CONFIGS[name]
    return new_image(shapes.repeat(size, piece, start, end + "\n"))


def stack_of_tenants(values):
    def stack(retention):
        tenants = {f"t{n}": {"traces": retention} for n in range(values // 2)}
        return manifest("TempoStack", "tempo", spec={"tenants": {"mode": "static"}, "retention": {"perTenant": tenants}})

    return Update(stack("48h"), stack("720h"))


def values_in(value):
    members = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return 1 + sum(map(values_in, members))


def stack_with_config(name, values):
    start, piece, end = shapes.CONFIGS[name]

    def config(pieces):
        return yaml.safe_load(start + "".join(piece.replace("{n}", str(n)) for n in range(pieces)) + end)

    extra = {"tempo": config(values // (values_in(config(2)) - values_in(config(1))))}
    return Update(*(manifest("TempoStack", "tempo", spec={"replicationFactor": n, "extraConfig": extra}) for n in (1, 2)))


STACK_CONFIGS = ("unknown fields", "extensions", "credentials", "references", "caches", "unknown receivers", "relabelings")
MOUNTED_TENANTS = ("ordinary tenants", "null tenants", "misspelled fields", "aliases of a wide tenant", "flow list", "documents")
MOUNTED_CONFIGS = ("unknown fields", "relabelings", "references", "aliases of a long string")
REVIEWS = {
    "losses: shortened tenants": Shape(shortened, OF_A_FILE),
    "losses: removed tenants": Shape(removed, OF_A_FILE),
    "losses: tenants that inherit": Shape(inherited, OF_A_FILE),
    "losses: tenants of the neighbour": Shape(inherited_by_the_neighbour, OF_A_FILE),
    "losses: a copy": Shape(copied, OF_A_FILE),
    "losses: many confirmations": Shape(shortened, OF_A_FILE, entries(
        "suppressions", "{code: change/loses-traces, tenants: [t{n}], newValue: 148h, reason: intended}", 100)),
    "retention: many limits that hold": Shape(shortened, OF_A_FILE, entries("retention", "{max: 100{n}d}", 30)),
    "retention: many limits that do not": Shape(inherited, OF_A_FILE, entries("retention", "{min: 100{n}d, mode: warn}", 30)),
    "retention: many names": Shape(inherited, OF_A_FILE, entries("retention", "{max: 1d, tenants: ['*{n}*x', a{n}]}", 30)),
    "Tempo 3.1: caches": tempo_3_1(*shapes.CONFIGS["caches"]),
    "Tempo 3.1: queues": tempo_3_1(shapes.REMOTE_WRITE, "{queue_config: {max_shards: 0, capacity: 0}}, ", "]}}"),
    "workload: unknown flags": Shape(unknown_flags, OF_A_POD),
    "workload: a shorter retention": Shape(shortened_by_a_flag, OF_A_MOUNTED_FILE),
    "workload: variables in flags": Shape(variables_in_flags, OF_A_POD),
    "workload: variables in the file": Shape(variables_in_the_file, OF_A_POD),
    "workload: variables in tenants": Shape(variables_in_tenants, OF_A_MOUNTED_FILE),
    **{f"workload with other {name}": Shape(functools.partial(other_tenants, name), (1_000_000,)) for name in MOUNTED_TENANTS[:3]},
    "workload: many mounts": Shape(many_mounts, OF_A_POD),
    "workload: four containers": Shape(functools.partial(mounted_tenants, "ordinary tenants", 4), OF_A_MOUNTED_FILE),
    **{f"workload: {name}": Shape(functools.partial(mounted_tenants, name, 1), OF_A_MOUNTED_FILE) for name in MOUNTED_TENANTS},
    **{f"workload's tempo.yaml: {name}": Shape(functools.partial(mounted_config, name), OF_A_MOUNTED_FILE) for name in MOUNTED_CONFIGS},
    **{f"{text.__name__} {place.__name__}".replace("_", " "): Shape(functools.partial(place, text), OF_A_POD)
       for text in (aliases_of_a_string, towers_of_aliases) for place in (in_a_variable, in_binary_data, in_a_stack)},
    "TempoStack: shortened tenants": Shape(stack_of_tenants, OF_A_RESOURCE),
    **{f"TempoStack: {name}": Shape(functools.partial(stack_with_config, name), OF_A_RESOURCE) for name in STACK_CONFIGS},
}
