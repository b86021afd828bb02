"""Stored objects behind the real server: each write passes both phases, as it does in an API server."""

import copy
import itertools
import json
import signal
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from changed_installations import printed_suppressions
from fake_api_server import FakeApiServer, Getter
from program import Serve, wait_until
from reviews import overrides, patch_of, review
from rollouts import review_of

RECOMMENDED = "extends: recommended\n"
RECORD = "tempo-admission.io/last-change"


@dataclass
class Written:
    is_allowed: bool
    refusal: str
    warnings: list
    annotations: dict = field(default_factory=dict, compare=False)

    @property
    def confirmations(self):
        return printed_suppressions(self.refusal)

    @property
    def says_to_restart(self):
        return any("do not restart by themselves" in warning for warning in self.warnings)


def edited(one, old, new):
    assert old in json.dumps(one)
    return json.loads(json.dumps(one).replace(old, new))


def preflight_copy_of(one):
    name = one["metadata"]["name"]
    return one | {"metadata": one["metadata"] | {"name": f"{name}-preflight", "annotations": {"tempo-admission.io/copy-of": name}}}


def owning(manager, **more):
    """An entry of managedFields for the files of a ConfigMap, or for the checksum of a workload."""
    checksums = {"f:checksum/config": {}, "f:tempo.grafana.com/config.hash": {}}
    fields = {"f:data": {"f:tempo.yaml": {}}, "f:spec": {"f:template": {"f:metadata": {"f:annotations": checksums}}}}
    return {"manager": manager, "operation": "Update", "fieldsV1": fields, **more}


def apply_patch(response, one):
    for operation in patch_of(response):
        *parents, last = (part.replace("~1", "/") for part in operation["path"].split("/")[1:])
        holder = one
        for key in parents:
            holder = holder[key]
        holder[last] = operation["value"]


class GuardedCluster:
    def __init__(self, certs, folder, rules=RECOMMENDED, flags=(), suppressions=(), timeout_seconds=10, reads_config_maps=True):
        self.timeout_seconds = timeout_seconds
        self.rules, self.policy_file = rules, folder / "policy.yaml"
        self.seconds = itertools.count()
        self.write_policy(suppressions)
        self.api = FakeApiServer(certs, folder, handler=Getter).__enter__()
        self.stored = self.api.objects
        reading = ["--read-configmaps", *self.api.flags] if reads_config_maps else []
        self.server = Serve(certs, folder / "serve.log", "--policy", self.policy_file, *reading, *flags)
        self.connection = self.server.connect(2 * timeout_seconds)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.connection.close()
        self.server.__exit__()
        self.api.__exit__()

    def store(self, *objects):
        """Stores them without a review."""
        self.stored |= {one["metadata"]["name"]: one for one in objects}

    def write_policy(self, suppressions):
        head = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\n"
        draft = self.policy_file.with_suffix(".new")
        draft.write_text(f"{head}{self.rules}suppressions: {json.dumps(suppressions)}\n")
        draft.replace(self.policy_file)

    def confirm(self, suppressions):
        """Returns once the worker of our connection has the policy. A last suppression, of a probe's finding, shows that."""
        tenant = f"probe-{abs(hash(str(suppressions)))}"
        self.write_policy([*suppressions, {"code": "overrides/no-rate-limit", "tenants": [tenant], "reason": "probe"}])
        self.server.signal(signal.SIGHUP)
        probe = review(overrides(f"overrides: {{{tenant}: {{}}}}", "probe"))
        wait_until(lambda: b"no-rate-limit]" not in self.server.post("validate", probe, self.connection).bytes, "the policy is loaded")

    def time_of_write(self, new, old):
        """Each write is a second later. The API server keeps the time if nothing changes."""
        def content(one):
            return one.get("data"), one.get("spec"), one["metadata"].get("labels")

        if old and "managedFields" in old["metadata"] and content(old) == content(new):
            return old["metadata"]["managedFields"][0].get("time")
        return f"{datetime(2026, 1, 1) + timedelta(seconds=next(self.seconds)):%FT%TZ}"

    def write(self, manifest, phases=("mutate", "validate"), dry_run=False, between=None, manager="helm", user="alice", store=True):
        """Creates or updates the object. Annotations that the manifest lacks stay, as with Helm and kubectl apply.

        `between` is called with the object after the mutating phase, and may change it as a later webhook does.
        """
        new = copy.deepcopy(manifest)
        name = new["metadata"]["name"]
        old = self.stored.get(name)
        if old and "annotations" in old["metadata"]:
            new["metadata"]["annotations"] = old["metadata"]["annotations"] | new["metadata"].get("annotations", {})
        new["metadata"]["managedFields"] = [owning(manager, time=self.time_of_write(new, old))]
        warnings, annotations = [], {}
        for phase in phases:
            if new["apiVersion"] == "v1":
                request = review(new, "UPDATE" if old else "CREATE", old, dryRun=dry_run,
                                 userInfo={"username": user, "groups": ["system:authenticated"]})
            else:
                request = review_of(new, old, dryRun=dry_run)
            response = self.server.post(phase, request, self.connection, self.timeout_seconds).review
            warnings += [one for one in response.get("warnings", []) if one not in warnings]
            if not response["allowed"]:
                return Written(False, response["status"]["message"], warnings)
            annotations = response.get("auditAnnotations", {}) | annotations
            apply_patch(response, new)
            if between and phase == "mutate":
                between(new)
        if store and not dry_run and not name.endswith("-preflight"):
            self.stored[name] = new
        return Written(True, "", warnings, annotations)
