"""A refused tempo.yaml in a Secret: the printed confirmation works, and none of the Secret's values is shown."""

import base64
import json
import re

import pytest
import yaml
from harness.objects import tempo_labels
from harness.owners import Owner, printed_commands
from harness.processes import wait_until
from harness.release import ENFORCING, Release
from support.sequences.releases import kept_for

LOSS = "[change/loses-traces]"
CREDENTIAL = "lantern-over-the-harbour"
# Each retention is written in hours, and a message would show it in days.
DAYS = STORED, RAISED, CUT, DEEPER_CUT = 173, 419, 131, 113
VALUES = (CREDENTIAL, "quayside", *(f"{days}d" for days in DAYS), *(f"{days * 24}h" for days in DAYS))
# The accepted retentions of a Secret, and then the refused one.
LOSSES = {"a cut": ([STORED], CUT), "the revert of a raise": ([STORED, RAISED], STORED)}


def config_text(days):
    s3 = {"bucket": "quayside", "endpoint": "s3.example.com", "access_key": "tempo", "secret_key": CREDENTIAL}
    return yaml.safe_dump({"storage": {"trace": {"backend": "s3", "s3": s3}}, "compactor": kept_for(days)})


def config(namespace, text, kind="Secret", key="stringData"):
    metadata = {"name": "tempo-config", "namespace": namespace, "labels": tempo_labels(**{"app.kubernetes.io/version": "2.10.8"})}
    return {"apiVersion": "v1", "kind": kind, "metadata": metadata, key: {"tempo.yaml": text}}


def shown_values(text):
    """A value such as 113d does not count inside a digest or a UID."""
    return [value for value in VALUES if re.search(rf"(?<![0-9a-f-]){value}", text)]


@pytest.fixture(scope="module", params=["policy", "owner"])
def confirmer(request):
    """With `ownersConfirm`, a refusal prints a command for the namespace's owner instead of an entry for the policy."""
    return request.param


@pytest.fixture(scope="module")
def webhook(cluster, folder, confirmer):
    values = "--set", f"events.enabled=true,policy.ownersConfirm={json.dumps(confirmer == 'owner')}"
    with Release(cluster, folder / f"secret-refusals-{confirmer}", *ENFORCING, *values, "--no-hooks", replicas=1) as release:
        yield release


@pytest.fixture
def namespace(cluster, webhook):
    return cluster.create_namespace("secret")


@pytest.fixture
def confirm(cluster, webhook, namespace, confirmer):
    def confirm_as_owner(refusal):
        (command,) = printed_commands(refusal)
        done = Owner(cluster, namespace, webhook.folder).run(command)
        assert done.returncode == 0, done.stderr

    return confirm_as_owner if confirmer == "owner" else webhook.confirm


@pytest.mark.parametrize(("accepted", "refused"), LOSSES.values(), ids=LOSSES)
def test_the_printed_confirmation_allows_this_loss_and_shows_no_value(cluster, webhook, namespace, confirm, accepted, refused):
    def write(days):
        answers.append(cluster.api.apply(config(namespace, config_text(days))))
        return answers[-1]

    def events():
        return cluster.api.request("GET", f"/api/v1/namespaces/{namespace}/events").body["items"]

    answers, first_replica = [], webhook.replicas[0]
    assert all(write(days).ok for days in accepted)
    refusal = write(refused).message
    assert LOSS in refusal
    wait_until(events, "the Event of the refusal")
    confirm(refusal)
    assert LOSS in write(DEEPER_CUT).message
    assert write(refused).ok, answers[-1].message

    logs = first_replica.process.output() + webhook.replicas[0].process.output()
    assert namespace in logs
    assert shown_values(logs) == []
    assert shown_values(json.dumps(events())) == []
    assert shown_values(json.dumps([(answer.warnings, answer.annotations if answer.ok else answer.body) for answer in answers])) == []


@pytest.mark.parametrize(("kind", "key"), [("ConfigMap", "data"), ("Secret", "stringData"), ("Secret", "data")])
def test_only_client_side_apply_prints_a_refused_file(cluster, namespace, kind, key):
    def written(text):
        return base64.b64encode(text.encode()).decode() if (kind, key) == ("Secret", "data") else text

    def apply(text, *flags):
        done = cluster.kubectl("apply", "-f", "-", *flags, stdin=json.dumps(config(namespace, written(text), kind, key)), check=False)
        return done.stdout + done.stderr

    broken = config_text(STORED) + "servr: {}\n"
    assert "created" in apply(config_text(STORED))
    for flags, prints_file in ((["--server-side"], False), ([], True)):
        output = apply(broken, *flags)
        assert "[config/unknown-field]" in output
        assert (CREDENTIAL in output or base64.b64encode(broken.encode()).decode() in output) == prints_file, output
