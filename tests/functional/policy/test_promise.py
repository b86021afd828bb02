"""Drawn policies and series of writes, through both phases, against a model of the manual.

No admitted write newly breaks an enforced rule, and a write that breaks nothing passes. From every stored state, the object
can be deleted, and a few writes lead to a state that breaks nothing. POLICIES=1000 draws more.
"""

import json
import os
import random
import re
from collections import Counter
from copy import deepcopy
from functools import partial

import pytest
import yaml
from reviews import patch_of, review
from support import policy_model as model
from support.draws import draws
from support.objects import TEMPO, config_map, in_namespace, modified, service, with_annotations, with_labels, with_metadata, with_spec

POLICIES = int(os.environ.get("POLICIES", draws(20, 60)))
SERIES, WRITES = 8, 6
KEYS = ["example.com/scheme", "example.com/owner"]
RATE, SHARDS = "ingestion.rate_limit_bytes", "ingestion.tenant_shard_size"
(CARDINALITY,) = model.LATER_FIELDS
TENANTS = ["*", "shop", "archive-a", "dev"]


def some(draw, chance, **keys):
    return {key: value for key, value in keys.items() if draw.random() < chance}


class Webhook:
    """Sends a write as an API server does: it mutates, applies the patch, and validates."""

    def __init__(self, server):
        self.server, self.connection = server, server.connect()

    def write(self, stored, written):
        """Returns the object that would be stored, or None, and the warnings."""
        final, warnings = deepcopy(written), []
        for phase in ("mutate", "validate"):
            answer = self.server.post(phase, review(final, "UPDATE" if stored else "CREATE", stored), self.connection).review
            warnings += answer.get("warnings", [])
            if not answer["allowed"]:
                return None, [answer["status"]["message"]]
            for step in patch_of(answer):
                key = step["path"].removeprefix("/metadata/annotations").removeprefix("/").replace("~1", "/")
                final["metadata"].setdefault("annotations", {}).update({key: step["value"]} if key else step["value"])
        return final, warnings

    def lets_deletion_finish(self, stored):
        owner = {"apiVersion": "v1", "kind": "Secret", "name": "parent", "uid": "1"}
        waiting = modified(stored, with_metadata(finalizers=["example.com/cleanup"], ownerReferences=[owner]))
        return self.write(waiting, stored)[0] == stored


@pytest.fixture
def webhooks(serve, policy):
    """webhooks(draw_policy) yields (random numbers, policy, webhook) for each seed."""
    def each(draw_policy):
        for seed in range(POLICIES):
            draw = random.Random(seed)
            rules = {"mode": "enforce", "lossMode": "warn", **draw_policy(draw)}
            with serve("--policy", policy(yaml.safe_dump(rules))) as server:
                yield draw, rules, Webhook(server)
    return each


class Faults:
    """Keeps the first example of each kind, so that one run shows every kind."""

    def __init__(self):
        self.examples, self.seen = {}, Counter()

    def add_if(self, is_wrong, kind, *example):
        if is_wrong and kind not in self.examples:
            self.examples[kind] = json.dumps(example)

    def assert_none(self, *outcomes):
        assert not self.examples, "\n".join([*self.examples, "", *self.examples.values()])
        assert all(self.seen[outcome] > POLICIES / 10 for outcome in outcomes), self.seen


def draw_service_policy(draw):
    def rule(number):
        values = ["a", "b", '{{ label "team" }}']
        return {"name": f"rule-{number}", "selector": {"matchLabels": {**TEMPO, **some(draw, 0.4, tier="edge")}},
                "annotations": {key: draw.choice(values) for key in draw.sample(KEYS, draw.randint(1, 2))},
                **some(draw, 0.5, exact=True, required=True, operations=draw.choice([["CREATE"], ["CREATE"], ["UPDATE"]])),
                **some(draw, 0.3, types=["LoadBalancer"])}

    rules = [rule(number) for number in range(draw.randint(1, 3))]
    if draw.random() < 0.6:
        return {"services": rules}
    only_checks = {"name": "well-known", "selector": {"matchLabels": TEMPO}, "annotations": {}}
    return {"services": [only_checks, *rules], "severity": {"annotation/bad-value": "error"}}


def owned_by_client(one, keys):
    fields = {"f:metadata": {"f:annotations": {f"f:{key}": {} for key in keys}}}
    entry = {"manager": "helm", "operation": "Update", "fieldsType": "FieldsV1", "fieldsV1": fields}
    return modified(one, with_metadata(managedFields=[entry]))


def keys_of_client(one):
    (entry,) = one["metadata"]["managedFields"]
    return {key.removeprefix("f:") for key in entry["fieldsV1"]["f:metadata"]["f:annotations"]}


def draw_service_write(draw, stored):
    one = deepcopy(stored or owned_by_client(service(with_spec(type="ClusterIP")), []))
    owned, annotations, labels = keys_of_client(one), one["metadata"].setdefault("annotations", {}), one["metadata"]["labels"]
    for _ in range(draw.randint(1, 2) if stored else 5):
        edit = draw.choice(["type", "team", "tier", "note", model.SCRAPE, *KEYS, *KEYS])
        target, value = (annotations if edit in KEYS else labels), draw.choice(["edge" if edit == "tier" else "a", "b", None])
        if edit == "type":
            one["spec"]["type"] = draw.choice(["ClusterIP", "LoadBalancer", "LoadBalancer"])
        elif edit == model.SCRAPE:
            annotations[edit] = draw.choice(["true", model.BAD_SCRAPE])
        elif value is None:
            target.pop(edit, None)
        elif target.get(edit) != value:
            target[edit] = value
            owned.add(edit)
    return owned_by_client(one, owned & annotations.keys())


def must_pass(rules, stored, written):
    """The write breaks nothing, once the first rule for each missing key has added it."""
    patched = deepcopy(written)
    for key in set(KEYS) - model.annotations_of(written).keys():
        first = next((rule for rule in model.rules_of(rules, written) if key in rule["annotations"]), None)
        value = first and model.value_for(first, key, written)
        had = stored and model.annotations_of(stored).get(key)
        if had and had != value:
            return False  # Whether the stored value comes back depends on who wrote it.
        if value and (model.adds(first, stored, written) or (had and (first.get("exact") or first.get("required")))):
            patched["metadata"]["annotations"][key] = value
    return not model.new_service_breaches(rules, stored, patched)


def added_without_right(rules, stored, written, final):
    """A rule with `exact` may renew a value in any operation."""
    def may_write(rule, key):
        renews = rule.get("exact") and key in model.annotations_of(written)
        return key in rule["annotations"] and (renews or model.adds(rule, stored, written))

    kept = [model.annotations_of(one) for one in (written, stored or written)]
    return [key for key in KEYS if all(model.annotations_of(final).get(key) != one.get(key) for one in kept)
            and not any(may_write(rule, key) for rule in model.rules_of(rules, written))]


def write_service(rules, webhook, faults, stored, written):
    """Holds one write to the model, and returns the stored Service, or None."""
    final, said = webhook.write(stored, written)
    example = (rules, stored, written, said)
    faults.seen["refused" if final is None else "patched" if final != written else "unchanged"] += 1
    if final is None:
        faults.add_if(must_pass(rules, stored, written), "a harmless write is refused", *example)
        return None
    for _, _, value in model.new_service_breaches(rules, stored, final):
        faults.add_if(True, "required is newly broken" if value is None else "a value is newly wrong", *example)
    faults.add_if(added_without_right(rules, stored, written, final), "added outside operations", *example)
    faults.add_if(final != written and webhook.write(stored, final)[0] != final, "a second mutation changes more", *example)
    faults.seen["old breach"] += bool(model.service_breaches(rules, final))
    return final


def repaired_service(rules, stored):
    one = modified(stored, with_labels({"team": "a"}), with_annotations({model.SCRAPE: "true"}))
    for rule in reversed(model.rules_of(rules, one)):
        model.annotations_of(one).update({key: model.value_for(rule, key, one) for key in rule["annotations"]})
    return owned_by_client(one, KEYS)


def check_restore(rules, webhook, faults, stored):
    """A backup of what the webhook has added for one team is restored for another, and must end as a new Service does."""
    def fresh(team):
        return webhook.write(None, owned_by_client(modified(stored, with_labels({"team": team}), with_metadata(annotations={})), []))[0]

    backup, new = fresh("x"), fresh("y")
    if backup and new:
        restored, said = webhook.write(None, owned_by_client(modified(backup, with_labels({"team": "y"})), model.annotations_of(backup)))
        faults.seen["restored"] += model.annotations_of(backup) != model.annotations_of(new)
        faults.add_if(not restored or model.annotations_of(restored) != model.annotations_of(new), "a restore differs", rules, backup, said)


def test_services(webhooks):
    faults = Faults()
    for draw, rules, webhook in webhooks(draw_service_policy):
        write = partial(write_service, rules, webhook, faults)
        for _ in range(SERIES):
            stored = draw_service_write(draw, None) if draw.random() < 0.5 else None  # from before the policy
            for _ in range(WRITES):
                if stored and model.service_breaches(rules, stored):
                    faults.add_if(not webhook.lets_deletion_finish(stored), "a deletion hangs", rules, stored)
                    repaired = write(stored, repaired_service(rules, stored))
                    faults.add_if(not repaired or model.service_breaches(rules, repaired), "a dead end", rules, stored)
                stored = write(stored, draw_service_write(draw, stored)) or stored
            if stored:
                check_restore(rules, webhook, faults, stored)
    faults.assert_none("refused", "patched", "unchanged", "old breach", "restored")


def draw_tenant_rule(draw, name, **keys):
    limits = [{"path": RATE, "max": 40}, {"path": RATE, "min": 15, "except": ["dev"]}, {"path": RATE, "max": 10, "tenants": ["dev"]},
              {"path": CARDINALITY, "max": 100, "tenants": ["shop"]}]
    exceptions = [{"path": RATE, "max": 60, "namespaces": ["shop"], "exception": True},
                  {"path": RATE, "max": 90, "tenants": ["shop"], "exception": True}]
    changes = some(draw, 0.5, maxChange=[{"path": RATE, "percent": draw.choice([25, 100])}], immutable=[SHARDS])
    names = some(draw, 0.3, wildcard=draw.choice(["required", "forbidden"])) | some(draw, 0.25, allow=[model.NAMESPACE, "archive-*"])
    # No limit wins over `immutable`, so a field that cannot change is a listed one.
    ingestion = ["ingestion"] if "immutable" in changes else [RATE, "ingestion.burst_size_bytes"]
    return {"name": name, "selector": {"matchLabels": TEMPO}, "key": "overrides.yaml", "format": "overrides", **keys,
            "limits": [one for one in limits if draw.random() < 0.5] + [one for one in exceptions if draw.random() < 0.25],
            "changes": changes, **some(draw, 0.15, ratchet=False),
            "tenantIds": names, **some(draw, 0.3, allowedFields=[*ingestion, "compaction", CARDINALITY])}


def draw_tenant_policy(draw):
    by_chart = [draw_tenant_rule(draw, "before", chart="tempo-distributed <3"),
                draw_tenant_rule(draw, "since", chart="tempo-distributed >=3")]
    retention = [{"max": "30d", "except": ["archive-*"]}, {"min": draw.choice(["14d", "365d"]), "tenants": ["archive-*"]}]
    return {"tenants": by_chart if draw.random() < 0.3 else [draw_tenant_rule(draw, "only")], **some(draw, 0.4, retention=retention)}


def draw_entry(draw):
    return {"ingestion": {"rate_limit_bytes": draw.choice([0, 10, 20, 20, 20, 30, 50, 80]), "burst_size_bytes": 100,
                          **some(draw, 0.2, tenant_shard_size=3)},
            **some(draw, 0.3, compaction={"block_retention": draw.choice(["7d", "20d", "400d"])})}


def draw_tenant_write(draw, stored):
    one = stored or config_map({"overrides.yaml": '{"overrides": {}}'}, in_namespace(draw.choice(["shop", "dev"])), with_labels(
        {"helm.sh/chart": "tempo-distributed-2.0.0", "app.kubernetes.io/version": draw.choice(["2.10.8", "3.0.3"])}))
    entries = entries_of(one)
    if stored and draw.random() < 0.3:
        version = some(draw, 0.3, **{"app.kubernetes.io/version": "3.0.3"})
        one = modified(one, with_labels({"helm.sh/chart": f"tempo-distributed-{draw.randint(2, 3)}.1.0", **version}))
        if draw.random() < 0.4:
            return one
        if entries and draw.random() < 0.6:  # Only `changes` can object to this edit, so no other refusal hides a way around it.
            draw.choice(list(entries.values()))["ingestion"]["tenant_shard_size"] = 5
            return with_entries(one, entries)
    for tenant in draw.sample(TENANTS, 1 if stored else draw.randint(1, 4)):
        entries[tenant] = draw_entry(draw)
        if one["metadata"]["labels"]["app.kubernetes.io/version"] > "3" and draw.random() < 0.7:
            entries[tenant]["metrics_generator"] = {"max_cardinality_per_label": draw.choice([50, 50, 500])}
        if stored and draw.random() < 0.3:
            del entries[tenant]
    return with_entries(one, entries)


def entries_of(one):
    return json.loads(one["data"]["overrides.yaml"])["overrides"]


def with_entries(one, entries):
    return {**one, "data": {"overrides.yaml": json.dumps({"overrides": entries})}}


def write_tenants(rules, webhook, faults, stored, written):
    """Holds one write to the model, and returns the stored ConfigMap, or None."""
    final, said = webhook.write(stored, written)
    example = (rules, stored, written, said)
    breaches = model.new_tenant_breaches(rules, stored, written)
    faults.seen["refused" if final is None else "admitted"] += 1
    if final is None:
        is_harmless = not breaches and not model.edits_tenant_with_an_error(rules, stored, written)
        faults.add_if(is_harmless, "a harmless write is refused with " + re.findall(r"\[\w+/[\w-]+]", said[0])[0], *example)
        return None
    for _, what, *_ in breaches:
        faults.add_if(True, f"{what} is newly broken", *example)
    for tenant in model.removed_beyond_their_limits(rules, stored, written):
        faults.seen["removed"] += 1
        faults.add_if(not any(f"'{tenant}'" in one for one in said), "a removal gets no warning", *example)
    faults.seen["old breach"] += bool(model.state_breaches(rules, final))
    return final


def repaired_tenants(rules, stored, breaches):
    """Corrects these breaches. A tenant keeps its entry unless its name is refused."""
    entries = entries_of(stored)
    for tenant, what, *_ in breaches:
        name = tenant or model.WILDCARD
        entry = entries.setdefault(name, {"ingestion": {"rate_limit_bytes": 20, "burst_size_bytes": 100}})
        lowest, highest = model.range_of(rules, stored, RATE, name)
        entry["ingestion"]["rate_limit_bytes"] = min(max(entry["ingestion"]["rate_limit_bytes"], lowest), highest)
        if what == "retention":
            entry["compaction"] = {"block_retention": "400d" if name.startswith("archive") else "20d"}
        if what == "allowedFields":
            del entry["ingestion"]["tenant_shard_size"]
        if what == CARDINALITY:
            entry["metrics_generator"] = {"max_cardinality_per_label": 100}
    return with_entries(stored, {name: entry for name, entry in entries.items() if not {(name, "wildcard"), (name, "name")} & breaches})


def reaches_a_clean_state(rules, write, stored, depth=3):
    """Tries to correct one tenant in each write, and else all of them at once."""
    breaches = model.state_breaches(rules, stored)
    if not breaches or depth == 0:
        return not breaches
    first = min((tenant for tenant, *_ in breaches), key=str)
    states = (write(stored, repaired_tenants(rules, stored, chosen)) for chosen in ({one for one in breaches if one[0] == first}, breaches))
    return any(state and reaches_a_clean_state(rules, write, state, depth - 1) for state in states)


def test_tenants(webhooks):
    faults = Faults()
    for draw, rules, webhook in webhooks(draw_tenant_policy):
        write = partial(write_tenants, rules, webhook, faults)
        for _ in range(SERIES):
            stored = draw_tenant_write(draw, None) if draw.random() < 0.7 else None  # from before the policy
            searched = None
            for _ in range(WRITES):
                if stored is not searched and model.state_breaches(rules, stored):
                    faults.add_if(not webhook.lets_deletion_finish(stored), "a deletion hangs", rules, stored)
                    faults.add_if(not reaches_a_clean_state(rules, write, stored), "a dead end", rules, stored)
                searched, stored = stored, write(stored, draw_tenant_write(draw, stored)) or stored
    faults.assert_none("refused", "admitted", "removed", "old breach")
