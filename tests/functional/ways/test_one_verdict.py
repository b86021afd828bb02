"""A drawn change gets one verdict as a write and as a pull request, except where docs/design.md says otherwise."""

import json
import random
from dataclasses import dataclass, field, replace

import pytest
from changed_installations import PullRequest, below, printed_suppressions, s3
from guarded_cluster import GuardedCluster
from repositories import flux, text, write
from support.draws import draws
from support.objects import config_map, in_namespace, modified, mounting, named, with_labels, workload
from support.program import ROOT, run
from support.writes import rate

RATE = "ingestion.rate_limit_bytes"
KEYS = ["overrides.yaml", "teams.yaml"]
RELEASE = with_labels({"app.kubernetes.io/instance": "mill", "app.kubernetes.io/version": "2.10.8"})
WRITES = {"one ConfigMap", "two ConfigMaps"}
TIERS = [{"max": "40d", "except": ["vault-*"]}, {"min": "200d", "tenants": ["vault-*"]}]


def kept(days):
    return {"compaction": {"block_retention": f"{days * 24}h"}}


@dataclass(frozen=True)
class State:
    days: int = 20
    tenants: dict = field(default_factory=lambda: {"vault-a": rate(4, **kept(300)), "web": rate(4, **kept(30)), "jobs": rate(4)})
    key: str = KEYS[0]

    def with_entry(self, name, entry):
        """None removes the entry."""
        return replace(self, tenants={tenant: block for tenant, block in (self.tenants | {name: entry}).items() if block})

    def config_maps(self):
        config = {"multitenancy_enabled": True, "storage": {"trace": s3()}, "compactor": kept(self.days),
                  "overrides": {"per_tenant_override_config": f"/runtime-config/{self.key}"}}
        return [config_map({self.key: text({"overrides": self.tenants})}, named("mill-runtime"), RELEASE),
                config_map({"tempo.yaml": text(config)}, named("mill-config"), RELEASE)]

    def one_config_map(self):
        runtime, config = self.config_maps()
        return [config_map(runtime["data"] | config["data"], named("mill"), RELEASE)]

    def objects(self):
        return [*self.config_maps(), workload(RELEASE, mounting({"conf": "mill-config", "runtime-config": "mill-runtime"}))]


def kustomized(objects):
    return {"all.yaml": text(*(modified(each, in_namespace(None)) for each in objects)),
            "kustomization.yaml": {"namespace": "tempo", "resources": ["all.yaml"]}}


def in_east_and_west(objects):
    overlays = {f"{name}/kustomization.yaml": {"namespace": name, "resources": ["../base"]} for name in ("east", "west")}
    return below("base", kustomized(objects)) | overlays


def values(state):
    return {"release.yaml": flux("2.26.2", "mill", "tempo", values={
        "multitenancyEnabled": True, "storage": {"trace": s3()}, "compactor": {"config": kept(state.days)},
        "per_tenant_overrides": state.tenants})}


FORMS = {"manifests": lambda state: {"all.yaml": text(*state.objects())}, "values": values,
         "kustomization": lambda state: kustomized(state.objects()),
         "kustomization without a workload": lambda state: kustomized(state.one_config_map())}


def refusing_ways(certs, folder, policy, before, after):
    """Returns the ways that refuse the change, and the confirmations that a pull request offers."""
    folder.mkdir()
    rules = {"extends": "recommended", "tempo": {"neighbours": [{"config": "mill-config", "overrides": "mill-runtime"}]}} | policy
    suppressions = rules.pop("suppressions", [])
    refusing, offered = set(), []
    with GuardedCluster(certs, folder, text(rules), suppressions=suppressions) as cluster:
        for way, objects_of in (("one ConfigMap", State.one_config_map), ("two ConfigMaps", State.config_maps)):
            cluster.store(*objects_of(before))
            if not all(cluster.write(written).is_allowed for written in objects_of(after)):
                refusing.add(way)
    for way, files_of in FORMS.items():
        change = PullRequest(folder / way, files_of(before), files_of(after))
        for result in change.report("check", ".", "--policy", cluster.policy_file)["results"]:
            refusing |= set() if result["allowed"] else {way}
            offered = offered or [entry for finding in result["findings"] for entry in printed_suppressions(finding.get("hint", ""))]
    return refusing, offered


def limited(*limits, **rule):
    return {"tenants": [{"name": "overrides", "keys": KEYS, "limits": list(limits), **rule}]}


def policies(namespaces):
    """Has a policy for each key that takes namespaces, with the edits that the key decides."""
    where, cap = {"namespaces": namespaces}, {"path": RATE, "max": "16MB"}
    return {
        "limit": (limited(cap | where), ["rate"]),
        "exception": (limited(cap, cap | where | {"max": "60MB", "exception": True}), ["rate"]),
        "tenant rule": (limited(cap, **where), ["rate", "typo"]),
        "config rule": ({"configs": [{"name": "config", "limits": [{"path": "compactor.compaction.block_retention", "max": "960h"}]}
                                     | where]}, ["longer default"]),
        "minimum": ({"retention": [limit | where for limit in TIERS]}, ["removal"]),
        "maximum": ({"retention": [limit | where for limit in TIERS]}, ["longer", "longer default", "inheritance"]),
        "audited typo": (limited(mode="audit") | {"retention": [TIERS[0] | where]}, ["longer beside a typo"]),
        "suppression": (limited(cap) | {"suppressions": [{"code": "tenants/above-maximum", "reason": "agreed"} | where]}, ["rate"]),
        "confirmation": ({"suppressions": [{"code": "change/loses-traces", "tenants": ["web"], "reason": "agreed"} | where]}, ["shorter"]),
        "exempt": (limited(cap) | {"exempt": where}, ["rate", "typo", "shorter"]),
        "namespaceModes": (limited(cap) | {"namespaceModes": [{"mode": "warn"} | where]}, ["rate", "removal", "shorter default"]),
    }


def edits(draw, state):
    typo = {"raed": {"max_search_duration": "1h"}}
    return {"rate": state.with_entry("jobs", rate(draw.randint(17, 20))),
            "typo": state.with_entry("jobs", rate(4, **typo)),
            "removal": state.with_entry("vault-a", None),
            "inheritance": state.with_entry(draw.choice(["vault-a", "web"]), rate(4)),
            "shorter": state.with_entry("web", rate(4, **kept(draw.randint(1, 29)))),
            "longer": state.with_entry("web", rate(4, **kept(draw.randint(41, 90)))),
            "longer beside a typo": state.with_entry("web", rate(4, **kept(draw.randint(41, 90)), **typo)),
            "shorter default": replace(state, days=draw.randint(1, 19)),
            "longer default": replace(state, days=draw.randint(41, 90))}


@pytest.mark.parametrize("seed", range(draws(2, 12)))
@pytest.mark.parametrize("subject", policies([]))
def test_all_ways_agree_before_and_after_a_confirmation(certs, tmp_path, subject, seed):
    draw = random.Random(f"{subject} {seed}")
    rules, telling_edits = policies([["tempo"], ["elsewhere"]][seed % 2])[subject]
    policy, before = limited() | rules, State(key=draw.choice(KEYS))
    edit = draw.choice(telling_edits)
    after = edits(draw, before)[edit]
    refusing, offered = refusing_ways(certs, tmp_path / "plain", policy, before, after)
    assert refusing in (set(), WRITES | set(FORMS)), (edit, before.key, refusing, json.dumps(policy))
    if offered:
        confirmed = policy | {"suppressions": policy.get("suppressions", []) + offered}
        assert refusing_ways(certs, tmp_path / "confirmed", confirmed, before, after)[0] == set(), (edit, offered)


def test_a_confirmation_does_not_lift_a_minimum(certs, tmp_path):
    change = State(), State().with_entry("vault-a", None)
    refusing, offered = refusing_ways(certs, tmp_path / "plain", {}, *change)
    assert offered
    assert refusing_ways(certs, tmp_path / "minimum", {"retention": TIERS, "suppressions": offered}, *change) == (refusing, [])


def test_a_typo_hides_no_retention(certs, tmp_path):
    after = edits(random.Random(0), State())["longer beside a typo"]
    assert refusing_ways(certs, tmp_path / "typo", limited(mode="audit") | {"retention": TIERS}, State(), after)[0] == WRITES | set(FORMS)


@pytest.mark.parametrize("objects_of", [State.objects, State.config_maps, State.one_config_map])
@pytest.mark.parametrize(("namespace", "exit_code"), [("east", 1), ("west", 1), ("north", 0)])
def test_each_overlay_of_a_base_has_its_namespace(tmp_path, policy, objects_of, namespace, exit_code):
    write(tmp_path / "tree", in_east_and_west(objects_of(State())))
    rules = {"extends": "recommended"} | limited({"path": RATE, "max": "3MB", "namespaces": [namespace]})
    assert run("check", tmp_path / "tree", "--policy", policy(text(rules))).returncode == exit_code


@pytest.mark.parametrize("objects_of", [State.objects, State.config_maps, State.one_config_map])
@pytest.mark.parametrize(("namespace", "breaches"), [("east", 1), ("west", 1), ("north", 0)])
def test_a_change_of_a_base_is_compared_in_each_namespace(tmp_path, policy, objects_of, namespace, breaches):
    states = State(), State().with_entry("vault-a", None)
    change = PullRequest(tmp_path / "change", *(in_east_and_west(objects_of(state)) for state in states))
    rules = {"extends": "recommended", "retention": [limit | {"namespaces": [namespace]} for limit in TIERS]}
    results = change.report("check", ".", "--policy", policy(text(rules)))["results"]
    assert [finding["code"] for result in results for finding in result["findings"]].count("tenants/below-minimum") == breaches


def intended_differences():
    section = (ROOT / "docs/design.md").read_text().partition("\n## Where verdicts on a change differ\n")[2].partition("\n## ")[0]
    rows = [line.strip("| ").split(" | ") for line in section.splitlines() if line.startswith("|")][2:]
    return {change: set(ways.split(", ")) for change, ways, _ in rows}


COVERED = State(tenants={"*": rate(4, **kept(30))})
EXAMPLES = {
    "A tenant's retention moves to `tempo.yaml` in one step.": ({}, State(), State(days=30).with_entry("web", rate(4))),
    'The default retention breaks a limit, and the `"*"` entry replaces it.': (
        {"retention": TIERS[:1]}, COVERED, replace(COVERED, days=50)),
}


@pytest.mark.parametrize("change", sorted(EXAMPLES | intended_differences()))
def test_each_intended_difference_is_real(certs, tmp_path, change):
    assert refusing_ways(certs, tmp_path / "change", *EXAMPLES[change])[0] == intended_differences()[change]
