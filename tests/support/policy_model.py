"""What a policy promises, as the manual says it. This knows no code of the program.

A policy is the parsed file, and an object is its JSON, and so is a file of tenants.
The model judges only the keys that test_promise.py draws.
"""

import json
import re
from fnmatch import fnmatchcase
from itertools import product
from math import inf

WILDCARD, NAMESPACE = "*", "{{ namespace }}"
LATER_FIELDS = {"metrics_generator.max_cardinality_per_label": "3.0"}  # and the first Tempo that has them
RETENTION = "compaction.block_retention"
SCRAPE, BAD_SCRAPE = "prometheus.io/scrape", "yes"


def matches(globs, name):
    return any(fnmatchcase(name, glob) for glob in globs)


def annotations_of(service):
    return service["metadata"].get("annotations", {})


def is_load_balancer(service):
    return service is not None and service["spec"]["type"] == "LoadBalancer"


def counts_as_new(stored, service):
    return stored is None or (is_load_balancer(service) and not is_load_balancer(stored))


def rules_of(policy, service):
    """Those that select the Service, in the order in which they provide a key."""
    kind, labels = service["spec"]["type"], service["metadata"]["labels"]
    selecting = [rule for rule in policy["services"]
                 if rule["selector"]["matchLabels"].items() <= labels.items() and kind in rule.get("types", [kind])]
    return sorted(selecting, key=lambda rule: not rule.get("exact"))


def value_for(rule, key, service):
    """None if the template cannot be filled in."""
    label = re.fullmatch(r'\{\{ label "(.*)" }}', rule["annotations"][key])
    return service["metadata"]["labels"].get(label[1]) if label else rule["annotations"][key]


def adds(rule, stored, service):
    operations = rule.get("operations", ["CREATE", "UPDATE"])
    return (stored is not None and "UPDATE" in operations) or (counts_as_new(stored, service) and "CREATE" in operations)


def service_breaches(policy, service):
    """(rule, key, value) for each demand that the Service breaks; the value is None if it lacks the key."""
    found, decided = set(), set()
    for rule in rules_of(policy, service):
        for key in rule["annotations"]:
            value = annotations_of(service).get(key)
            if value is None and rule.get("required"):
                found.add((rule["name"], key, None))
            if value is not None and rule.get("exact") and key not in decided and value != value_for(rule, key, service):
                found.add((rule["name"], key, value))
            decided.add(key)
    if "annotation/bad-value" in policy.get("severity", {}) and annotations_of(service).get(SCRAPE) == BAD_SCRAPE:
        found.add(("well-known", SCRAPE, BAD_SCRAPE))
    return found


def new_service_breaches(policy, stored, service):
    return service_breaches(policy, service) - (set() if counts_as_new(stored, service) else service_breaches(policy, stored))


def tenants_of(config_map):
    """{tenant: {path: value}}"""
    if config_map is None:
        return {}
    entries = json.loads(config_map["data"]["overrides.yaml"])["overrides"]
    return {name: {f"{section}.{field}": value for section, fields in entry.items() for field, value in fields.items()}
            for name, entry in entries.items()}


def rule_for(policy, config_map):
    major = int(config_map["metadata"]["labels"]["helm.sh/chart"].rsplit("-", 1)[1].split(".")[0])
    takes = {None: True, "tempo-distributed <3": major < 3, "tempo-distributed >=3": major >= 3}
    return next(rule for rule in policy["tenants"] if takes[rule.get("chart")])


def is_for(limit, tenant, namespace):
    return (matches(limit.get("tenants", ["*"]), tenant) and not matches(limit.get("except", []), tenant)
            and matches(limit.get("namespaces", ["*"]), namespace))


def bounds_for(limits, path, tenant, namespace):
    """[(min or max, bound)]. Of each of the two, only the most specific limits count."""
    def rank(limit):
        return 0 if not limit.get("exception") else 2 if "tenants" in limit else 1

    found = []
    for side in ("min", "max"):
        applying = [one for one in limits if one["path"] == path and side in one and is_for(one, tenant, namespace)]
        found += [(side, one[side]) for one in applying if rank(one) == max(map(rank, applying))]
    return found


def is_beyond(value, side, bound):
    return value < bound if side == "min" else value > bound


def limit_breaches(rule, tenant, entry, config_map):
    metadata, limits, found = config_map["metadata"], rule.get("limits", []), set()
    for path in {limit["path"] for limit in limits}:
        if metadata["labels"]["app.kubernetes.io/version"] < LATER_FIELDS.get(path, ""):
            continue
        value = entry.get(path)  # No drawn tenant has processors, so an omitted cap of the generator breaks nothing.
        found |= {(tenant, path, side, value) for side, bound in bounds_for(limits, path, tenant, metadata["namespace"])
                  if value is not None and is_beyond(value, side, bound)}
    return found


def days(duration):
    return int(duration.removesuffix("d"))


def retention_breaches(policy, tenant, entry):
    limits = policy.get("retention", [])
    general = [one for one in limits if "tenants" not in one]

    def can_be_met(limit):
        together = [limit, *general]
        return max(days(one.get("min", "0d")) for one in together) <= min(days(one.get("max", "99999d")) for one in together)

    def binds(limit):
        if tenant == WILDCARD:
            return "tenants" not in limit or can_be_met(limit)
        return is_for(limit, tenant, "any")

    return {(tenant, "retention", side, entry[RETENTION]) for limit in limits for side in ("min", "max")
            if RETENTION in entry and side in limit and binds(limit) and is_beyond(days(entry[RETENTION]), side, days(limit[side]))}


def may_set(rule, path):
    return any(listed in (path, path.split(".")[0]) for listed in rule.get("allowedFields", [path]))


def state_breaches(policy, config_map):
    """(tenant, what, ...) for all that the ConfigMap breaks; the tenant is None for the whole file."""
    rule, tenants = rule_for(policy, config_map), tenants_of(config_map)
    found = set()
    for tenant, entry in tenants.items():
        found |= limit_breaches(rule, tenant, entry, config_map) | retention_breaches(policy, tenant, entry)
        found |= {(tenant, "allowedFields", path, value) for path, value in entry.items() if not may_set(rule, path)}
    names = rule.get("tenantIds", {})
    allowed = [form.replace(NAMESPACE, config_map["metadata"]["namespace"]) for form in names.get("allow", ["*"])]
    found |= {(tenant, "name") for tenant in tenants.keys() - {WILDCARD} if not matches(allowed, tenant)}
    wildcard = names.get("wildcard", "forbidden" if NAMESPACE in names.get("allow", []) else None)
    if wildcard == "forbidden" and WILDCARD in tenants:
        found.add((WILDCARD, "wildcard"))
    if wildcard == "required" and WILDCARD not in tenants:
        found.add((None, "wildcard"))
    return found


def range_of(policy, config_map, path, tenant):
    """The lowest and the highest value that the tenant's limits admit."""
    bounds = bounds_for(rule_for(policy, config_map).get("limits", []), path, tenant, config_map["metadata"]["namespace"])
    return (max((bound for side, bound in bounds if side == "min"), default=0),
            min((bound for side, bound in bounds if side == "max"), default=inf))


def changes_too_much(old, new, percent, lowest, highest):
    goes_to_nearest_bound = new == min(max(old, lowest), highest)
    rises_from_zero_under_a_cap = old == 0 and lowest <= new <= highest < inf
    return abs(new - old) * 100 > old * percent and not goes_to_nearest_bound and not rises_from_zero_under_a_cap


def change_breaches(policy, stored, config_map):
    """A write that takes the ConfigMap from one rule to another is under the `changes` of both."""
    before, found = tenants_of(stored), set()
    rules = [rule_for(policy, one) for one in (stored or config_map, config_map)]
    for rule, (tenant, entry) in product(rules, tenants_of(config_map).items()):
        changes, old = rule.get("changes", {}), before.get(tenant, before.get(WILDCARD, {}))
        left = "" if rule is rules[1] else " of the rule that is left"
        if tenant in before:
            found |= {(tenant, f"immutable{left}") for path in changes.get("immutable", []) if old.get(path) != entry.get(path)}
        for most in changes.get("maxChange", []):
            path = most["path"]
            if path in old and changes_too_much(old[path], entry[path], most["percent"], *range_of(policy, config_map, path, tenant)):
                found.add((tenant, f"maxChange{left}"))
    return found


def old_breaches(policy, stored, config_map):
    """Those that the ratchet knows: none if the write brings the ConfigMap under another rule."""
    is_same_rule = stored is not None and rule_for(policy, stored) is rule_for(policy, config_map)
    if not is_same_rule or not rule_for(policy, stored).get("ratchet", True):
        return set()
    old, newly_listed = state_breaches(policy, stored), tenants_of(config_map).keys() - tenants_of(stored).keys()
    return old | {(tenant, *breach[1:]) for breach in old for tenant in newly_listed if breach[:2] == (WILDCARD, "retention")}


def has_come_closer(breach, old):
    """The same bound was broken before, and by more."""
    return breach[2:3] in (("min",), ("max",)) and any(
        earlier[:3] == breach[:3] and is_beyond(days(str(earlier[3])), breach[2], days(str(breach[3]))) for earlier in old)


def new_tenant_breaches(policy, stored, config_map):
    old = old_breaches(policy, stored, config_map)
    new = {breach for breach in state_breaches(policy, config_map) - old if not has_come_closer(breach, old)}
    return new | change_breaches(policy, stored, config_map)


def edits_tenant_with_an_error(policy, stored, config_map):
    before, after = tenants_of(stored), tenants_of(config_map)
    return any(before.get(tenant) != after.get(tenant) for tenant, *_ in state_breaches(policy, config_map))


def removed_beyond_their_limits(policy, stored, config_map):
    after, rule = tenants_of(config_map), rule_for(policy, config_map)
    return {tenant for tenant in tenants_of(stored).keys() - after.keys()
            if WILDCARD in after and limit_breaches(rule, tenant, after[WILDCARD], config_map)}


MODES = ["off", "audit", "warn", "enforce"]
CONFIG_MAP, WORKLOAD, TEMPO_STACK = "ConfigMap", "workload", "TempoStack"


def mode_of_kind(policy, kind):
    return {CONFIG_MAP: "enforce", WORKLOAD: policy["workloadMode"], TEMPO_STACK: policy["operatorMode"]}[kind]


def refuses_breach(policy, kind, limit_mode, rule, stored, written):
    """Whether a value that breaks a limit is refused. `stored` is None in a creation.

    A flag of a workload differs from the other kinds in two ways. A new workload only gets a warning, because a refusal would leave
    an upgrade to Tempo 3 half applied. An update that keeps an existing violation passes even with `ratchet: false`.
    """
    if {limit_mode, mode_of_kind(policy, kind)} != {"enforce"}:
        return False
    if kind == WORKLOAD:
        return stored not in (None, written)
    return stored != written or (not rule["ratchet"] and rule["mode"] == "enforce")


def refuses_retention(policy, kind, stored, written):
    """The two retentions are in days, and are those of all tenants."""
    is_loss = stored is not None and written < stored
    if is_loss and policy["lossMode"] == "enforce" and mode_of_kind(policy, kind) in ("warn", "enforce"):
        return True
    return any(side in limit and is_beyond(written, side, days(limit[side]))
               and refuses_breach(policy, kind, limit["mode"], policy["configs"][0], stored, written)
               for limit in policy["retention"] for side in ("min", "max"))


def refuses_rate(policy, kind, stored, written):
    """The two rates are those of one tenant's entry. Every limit is a cap, so the ratchet admits any lower rate."""
    rule = policy["tenants"][0]
    if rule["ratchet"] and stored is not None and written < stored:
        return False
    return any(written > limit["max"]
               and refuses_breach(policy, kind, min(limit["mode"], rule["mode"], key=MODES.index), rule, stored, written)
               for limit in rule["limits"])
