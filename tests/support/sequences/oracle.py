"""What a pod of Tempo keeps, by Tempo's source. It shares no code with the program."""

import functools
from dataclasses import dataclass

from support import fast_yaml

TENANTS = ("billing", "shop", "unlisted")
DEFAULT_DAYS = 14
SECTIONS = {"compactor": "compactor", "backend-worker": "backend_worker"}  # of tempo.yaml, by the target that deletes traces

parsed = functools.cache(fast_yaml.load)


def days_of(duration):
    return int(duration.removesuffix("h")) // 24


def days_in(block):
    return days_of(block["compaction"]["block_retention"]) if "compaction" in block else None


@dataclass
class Pod:
    """It has read tempo.yaml at its start, and reloads the tenants."""

    flags: dict
    config: dict
    runtime_name: str

    @property
    def deletes(self):
        return self.flags["-target"] in SECTIONS

    @property
    def days_of_flag(self):
        return next((days_of(value) for name, value in self.flags.items() if name.endswith("block-retention")), None)

    @property
    def is_on_file_of_other_major(self):
        return self.deletes and SECTIONS[self.flags["-target"]] not in self.config

    @property
    def bucket(self):
        return self.config["storage"]["trace"]["gcs"]["bucket_name"]

    def keeps(self, tenant, stored):
        blocks = parsed(stored[self.runtime_name]["data"]["overrides.yaml"])["overrides"]
        block = blocks.get(tenant, blocks.get("*", self.config["overrides"]["defaults"]))
        return days_in(block) or self.days_of_flag or days_in(self.config.get(SECTIONS[self.flags["-target"]], {})) or DEFAULT_DAYS


def started(workload, stored):
    """The pod of the workload beside the objects in `stored`, by name; None if it does not start."""
    spec = workload["spec"]["template"]["spec"]
    (container,) = spec["containers"]
    names = [volume["configMap"]["name"] for volume in spec["volumes"]]
    if not all(name in stored for name in names):
        return None
    config, runtime = parsed(stored[names[0]]["data"]["tempo.yaml"]), parsed(stored[names[1]]["data"]["overrides.yaml"])
    flags = dict(argument.split("=") for argument in container["args"])
    is_refused = "typo" in config or "typo" in runtime or "-typo" in flags or (":3." in container["image"] and "compactor" in config)
    return None if is_refused else Pod(flags, config, names[1])


def restarted(stored):
    """The pods that would start now, by the name of their workload."""
    pods = {name: started(one, stored) for name, one in stored.items() if one["kind"] != "ConfigMap"}
    return {name: pod for name, pod in pods.items() if pod}


def kept_by(pods, stored):
    """The days of each tenant; empty if none of the pods deletes traces."""
    deleters = [pod for pod in pods if pod.deletes]
    return {tenant: min(pod.keeps(tenant, stored) for pod in deleters) for tenant in TENANTS if deleters}
