"""A refusal prints a suppression that confirms this loss and no other, in the webhook and in the pull request."""

from dataclasses import replace

import pytest
import yaml
from changed_installations import (
    DEFAULT,
    LOSS,
    PullRequest,
    Tempo,
    compose_project,
    config_map_of,
    helm_release,
    kept,
    manifests,
    printed_suppressions,
    s3,
    update,
)
from repositories import text
from support.program import run

NOW = "2031-03-10T09:00:00Z"
BEFORE = Tempo(tenants={"maps": kept("2400h"), "ads": kept("2400h"), "*": kept("2400h")})
PLAIN = Tempo()


def shortened(tempo=BEFORE, **retentions):
    return replace(tempo, tenants=tempo.tenants | {name: kept(value) for name, value in retentions.items()})


def answer(before, after, policy_file, now=NOW):
    return update(config_map_of(before), config_map_of(after), "--policy", policy_file, "--now", now)


@pytest.fixture
def confirm(policy):
    """confirm(before, after) is the policy with the entries that the refusal prints."""

    def with_entries(before, after):
        entries = printed_suppressions(answer(before, after, policy(DEFAULT))["status"]["message"])
        assert entries
        return policy(DEFAULT + text({"suppressions": entries}), "confirmed.yaml")

    return with_entries


def test_the_entry_names_the_namespace_the_tenant_the_value_and_a_day(policy):
    [entry] = printed_suppressions(answer(BEFORE, shortened(maps="96h"), policy(DEFAULT))["status"]["message"])
    assert entry == {
        "code": LOSS,
        "namespaces": ["observe"],
        "configMap": "traces",
        "oldValue": "100d",
        "tenants": ["maps"],
        "newValue": "4d",
        "until": "2031-03-17",
        "reason": "intended",
    }


INTENDED = {
    "a tenant": (BEFORE, shortened(maps="96h")),
    "the wildcard": (BEFORE, shortened(**{"*": "96h"})),
    "two values": (BEFORE, shortened(maps="96h", ads="90m")),
    "more tenants than an entry names": tuple(Tempo(tenants={f"t{n}": kept(value) for n in range(60)}) for value in ("2400h", "96h")),
    "the process": (PLAIN, Tempo(retention="96h")),
    "the 0 of the process": (PLAIN, Tempo(retention="0s")),
    "a bucket": (PLAIN, Tempo(storage=s3("spans-2"))),
    "multitenancy": (PLAIN, Tempo(multitenancy=False)),
}


@pytest.mark.parametrize(("before", "after"), INTENDED.values(), ids=INTENDED)
def test_the_same_entry_passes_the_update_and_the_pull_request(tmp_path, confirm, before, after):
    confirmed = confirm(before, after)
    assert answer(before, after, confirmed)["allowed"]
    for form, command in ((helm_release, "check"), (manifests, "tenants")):
        done = PullRequest(tmp_path / command, form(before), form(after)).run(
            command, ".", "--policy", confirmed, "--fail-on", "loss", "--now", NOW
        )
        assert done.returncode == 0, done.stdout.decode()


ELSEWHERE = replace(BEFORE, namespace="observe-2")
OTHERS = {
    "another namespace": ("a tenant", ELSEWHERE, shortened(ELSEWHERE, maps="96h")),
    "another tenant": ("a tenant", BEFORE, shortened(ads="96h")),
    "one tenant more": ("a tenant", BEFORE, shortened(maps="96h", ads="96h")),
    "a shorter value": ("a tenant", BEFORE, shortened(maps="95h")),
    "a longer old value": ("a tenant", shortened(maps="9000h"), shortened(maps="96h")),
    "the process for a tenant": ("a tenant", Tempo(tenants={"maps": {}}), Tempo(tenants={"maps": {}}, retention="96h")),
    "the storage for a tenant": ("a tenant", BEFORE, replace(BEFORE, storage=s3("spans-2"))),
    "a tenant for the wildcard": ("the wildcard", BEFORE, shortened(maps="96h")),
    "a tenant for the process": ("the process", BEFORE, shortened(maps="96h")),
    "another bucket": ("a bucket", PLAIN, Tempo(storage=s3("spans-3"))),
    "a retention with the bucket": ("a bucket", PLAIN, Tempo(storage=s3("spans-2"), retention="96h")),
    "the switch back": ("multitenancy", Tempo(multitenancy=False), PLAIN),
}


@pytest.mark.parametrize(("intended", "before", "after"), OTHERS.values(), ids=OTHERS)
def test_a_forgotten_entry_confirms_nothing_else(tmp_path, confirm, intended, before, after):
    confirmed = confirm(*INTENDED[intended])
    assert not answer(before, after, confirmed)["allowed"]
    findings = PullRequest(tmp_path, helm_release(before), helm_release(after)).findings(".", "--policy", confirmed, "--now", NOW)
    assert [found["code"] for found in findings if found["severity"] == "error"] == [LOSS]


def test_the_flag_gives_a_compose_project_its_namespace(tmp_path, confirm):
    before, after = INTENDED["a tenant"]
    request = PullRequest(tmp_path, compose_project(before), compose_project(after))
    assert request.run("check", ".", "--policy", confirm(before, after), "--now", NOW, "--namespace", "trial").returncode == 1


@pytest.mark.parametrize(("now", "is_confirmed"), [("2031-03-17T23:59:00Z", True), ("2031-03-18T00:01:00Z", False)])
def test_an_entry_expires(tmp_path, confirm, now, is_confirmed):
    before, after = INTENDED["a tenant"]
    confirmed = confirm(before, after)
    assert answer(before, after, confirmed, now)["allowed"] == is_confirmed
    done = PullRequest(tmp_path, manifests(before), manifests(after)).run("check", ".", "--policy", confirmed, "--now", now)
    assert done.returncode == (0 if is_confirmed else 1)


def test_the_pull_request_prints_the_entry_that_the_webhook_needs(tmp_path, policy):
    before, after = INTENDED["two values"]
    refusing = policy(DEFAULT)
    done = PullRequest(tmp_path, helm_release(before), helm_release(after)).run("check", ".", "--policy", refusing, "--now", NOW)
    entries = printed_suppressions(done.stdout.decode())
    printed = printed_suppressions(answer(before, after, refusing)["status"]["message"])
    assert [one.pop("configMap") for one in printed] == ["traces"] * 2
    assert len(entries) == 2 and sorted(entries, key=str) == sorted(printed, key=str)
    assert run("policy", "validate", policy(DEFAULT + text({"suppressions": entries}))).returncode == 0


def test_an_entry_that_cannot_name_all_tenants_says_so(tmp_path):
    before, after = (Tempo(tenants={f"tenant-{n:03}": kept(value) for n in range(400)}) for value in ("2400h", "96h"))
    [found] = [one for one in PullRequest(tmp_path, manifests(before), manifests(after)).findings() if one["code"] == LOSS]
    line = found["hint"].splitlines()[-1]
    [entry] = yaml.safe_load(line)
    assert line.endswith(f"# the next run prints an entry for {400 - len(entry['tenants'])} other tenants")
