"""A client does not lose its access unannounced: Events tell of an expiry or a lost password, and Helm's notes of a restart."""

import json
import random
import re
import subprocess

import pytest
import yaml
from harness.gateway import Gateway
from harness.provisioning import NAME, Tenants, in_days, tokens_in_notes
from harness.scanner import access_flags, scan
from harness.tools import binary
from support.draws import draws

# `scan` shows each finding without a position at line 1.
GENERATED_PLACE = re.compile(r"tenants\.yaml:(?!1: )\d|tokens\[|line \d")
TEAMS = ["maps", "mail", "shop"]


def events(release):
    listed = release.cluster.kubectl("events", "--for", f"configmap/{NAME}", "--namespace", release.namespace, "--output", "json")
    return sorted((event["reason"], event["message"]) for event in json.loads(listed.stdout or "{}").get("items") or [])


def ending(run):
    assert "cannot write an Event" not in run.output
    return run.code, json.loads(run.output.splitlines()[-1])["message"]


def test_an_expiry_is_announced_once_before_and_once_after(cluster, folder, install):
    install("enforce", replicas=1)
    soon, past = in_days(3), in_days(-1)

    def teams(expiration):
        return {"maps": {"expiration": in_days(60), "write": {"expiration": expiration}},
                "gone": {"expiration": past, "status": "inactive"}}

    release = Tenants(cluster, folder)
    helm, (run,) = release.upgrade(tenantsByName=teams(soon))
    scanned = scan(f"--namespace={release.namespace}", *access_flags(cluster, release.folder / "scan-token"))
    for printed in (helm.stderr, run.output, scanned.stdout):
        assert f"'write-maps' expires soon, at '{soon}' (tenant 'maps')" in printed
        assert not GENERATED_PLACE.search(printed) and "-gone" not in printed, printed
    assert ending(release.run_cron_job()) == (0, "tokens expire soon")
    (reason, message), = events(release)
    assert reason == "TokenExpiresSoon" and message.startswith(f"token 'write-maps' expires at {soon} (tenant 'maps'); extend")

    login = release.login("write-maps")
    assert ending(release.declare(tenantsByName=teams(in_days(60))).run()) == (0, "everything is as declared")
    assert release.login("write-maps") == login

    release.declare(tenantsByName=teams(past))
    assert [ending(release.run_cron_job()) for _ in range(2)] == [(0, "tokens have expired")] * 2
    assert [reason for reason, _ in events(release)] == ["TokenExpired", "TokenExpiresSoon"]
    assert ending(release.declare(strict=True).run()) == (0, "tokens have expired")


def test_many_tokens_share_one_event_that_starts_with_the_most_urgent(cluster, folder):
    teams = {f"team-{number}": {"expiration": in_days(10)} for number in range(60)} | {"zoo": {"expiration": in_days(1)}}
    release = Tenants(cluster, folder, tenantsByName=teams)
    assert release.declare().run().code == 0
    (_, message), = events(release)
    assert message.startswith("token 'read-zoo'") and message.endswith("keeps its password")
    assert message.count("token '") + int(re.search(r"and (\d+) more", message)[1]) == 122


@pytest.mark.parametrize("strict", [False, True])
def test_passwords_that_replace_those_of_a_lost_password_file_are_announced_once(cluster, folder, strict):
    teams = {f"{'t' * 55}-{number:02}": {} for number in range(10)}
    release = Tenants(cluster, folder, strict=strict, tenantsByName=teams)
    helm, (run,) = release.upgrade()
    assert run.lines("passwords were replaced") == [] and ("kubectl events" in helm.stdout) != strict
    cluster.api.delete("Secret", release.namespace, "tempo-gateway-htpasswd")
    first, second = release.run_cron_job(), release.run_cron_job()
    assert [ending(first), ending(second)] == [(0, "everything is as declared")] * 2
    warning, = first.lines("passwords were replaced") + second.lines("passwords were replaced")
    assert (warning["level"], len(warning["tokens"])) == ("warn", 20) and "restart the clients" in warning["hint"]
    written = [(reason, message.endswith(" and 8 more")) for reason, message in events(release)]
    assert written == ([] if strict else [("PasswordsReplaced", True)])


def test_the_command_in_the_notes_shows_a_missing_secret(cluster, folder):
    release = Tenants(cluster, folder, tenantsByName={"maps": {}})
    release.upgrade()
    cluster.api.delete("Secret", release.namespace, "tempo-token-read-maps")
    command = re.search(r"kubectl (events .*)", release.upgrade()[0].stdout)[1]
    assert "tempo-token-read-maps does not hold it" in cluster.kubectl(*command.split()).stdout


def drawn_values(draw, generations):
    values = {"tenants": [{"name": name, "status": draw.choice(["active"] * 4 + ["inactive"])} for name in TEAMS],
              "access_policies": [], "tokens": []}
    for name in generations:
        generations[name] += draw.random() < 0.1
        scopes = ["traces:write"] if name.startswith("writer") else ["traces:read", "traces:write"][:draw.randint(1, 2)]
        realms = [{"tenant": tenant} for tenant in draw.sample(TEAMS, draw.randint(1, 3))]
        values["access_policies"].append({"name": name, "realms": realms, "scopes": scopes})
        ended = draw.choice([{}] * 10 + [{"status": "inactive"}, {"expiration": in_days(-1)}])
        rotation = {"generation": generations[name], "oldValueUntil": "2020-01-01T00:00:00Z"}
        values["tokens"].append({"name": name, "access_policy": name, "rotation": rotation} | ended)
    return values


def test_the_notes_and_the_comparison_name_exactly_the_tokens_that_a_restart_helps(cluster, folder):
    draw, generations = random.Random(0), {f"{kind}-{number}": 2 for kind in ("reader", "writer") for number in range(4)}
    release, held, reasons = Tenants(cluster, folder), {}, set()
    with Gateway(release.folder / "nginx") as gateway:
        def served(login):
            answers = {"read": gateway.ask(login, "/api/search")} | {team: gateway.ask(login, "/v1/traces", team) for team in TEAMS}
            return {request: answer for request, answer in answers.items() if answer.startswith("200")}

        for turn in range(draws(5, 30)):
            helm, _ = release.upgrade(**drawn_values(draw, generations))
            assert helm.returncode == 0, helm.stderr
            (release.folder / str(turn)).mkdir()
            (release.folder / f"{turn}/tenants.yaml").write_text(yaml.safe_dump(release.values | {"backend": "gateway"}))
            gateway.mount(release.secret("tempo-gateway-htpasswd"))
            fresh = {name: release.login(name) for name in generations if release.secret(f"tempo-token-{name}")}
            noted = dict(re.findall(r"(?m)^  (\w+-\d): (.*)", helm.stdout))
            if turn > 0:
                assert set(noted) == {name for name in fresh if served(fresh[name]) != served(held.get(name))}
                compared = subprocess.run([binary(), "tenants", str(turn), "--base", str(turn - 1)], cwd=release.folder,
                                          capture_output=True, text=True, check=True)
                assert dict(re.findall(r"restart the clients of token (\S+): (.*)", compared.stdout)) == noted
            held = fresh
            reasons |= set(noted.values())
    assert len(reasons) == 3


def test_the_notes_list_exactly_the_tokens_that_the_job_issues_and_revokes(cluster, folder):
    draw, release = random.Random(1), Tenants(cluster, folder)
    names = [f"{kind}-{number}" for kind in ("reader", "writer") for number in range(6)]
    release.upgrade(tenantsByName={"first": {}})
    for _ in range(draws(5, 30)):
        helm, (run,) = release.upgrade(tenantsByName={}, **drawn_values(draw, dict.fromkeys(draw.sample(names, 9), 2)))
        issued, revoked = ({line["name"] for line in run.lines("action") if line["action"] == verb} for verb in ("issue", "revoke"))
        # A token that is revoked and issued again only gets a new password, so the notes ask for a restart of its clients.
        assert issued and tokens_in_notes(helm.stdout) == {"issues": issued - revoked, "revokes": revoked - issued}


def test_the_notes_do_not_fail_a_revocation_over_a_mistake_in_the_stored_declaration(cluster, folder):
    release = Tenants(cluster, folder, tenantsByName={"maps": {}, "mail": {}}).declare()
    stored = yaml.safe_load(cluster.api.get("ConfigMap", release.namespace, NAME).body["data"]["tenants.yaml"])
    stored["access_policies"][0] |= {"realms": ["maps", "mail"], "scopes": None}
    stored["access_policies"][1] |= {"realms": "maps", "scopes": "traces:read"}
    stored["tokens"][2] |= {"rotation": 2, "expiration": 7, "access_policy": "gone"}
    cluster.api.merge("ConfigMap", release.namespace, NAME, {"data": {"tenants.yaml": json.dumps(stored)}})
    helm, _ = release.upgrade(tenantsByName={"maps": {}, "mail": {"status": "inactive"}})
    assert (helm.returncode, set(release.writers())) == (0, {"maps"}), helm.stderr
