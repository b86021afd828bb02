"""A Secret with Helm values that is in the repository is read. It hides no loss, and no report shows what is in it."""

import base64
import re

import pytest
import yaml
from changed_installations import KAFKA, LOSS, PullRequest, about_losses, kept, s3
from repositories import an_object, flux

SECRETS = re.compile(r"hunter2|vault-of-\w+|\b(1272h|53d|264h|11d|quarry|7171717)\b")
STORE = {"storage": {"trace": s3("vault-of-spans")}, "multitenancyEnabled": True} | KAFKA


def retention(hours):
    return {"backendScheduler": {"config": {"provider": {"compaction": {"compaction": kept(hours)}}}}}


def with_password(values, chart="tempo-distributed", version="4.7.0", path="storage.trace.s3.secret_key"):
    source = {"kind": "Secret", "name": "store", "valuesKey": "password", "targetPath": path}
    return {"release.yaml": flux(version, chart=chart, values=values, valuesFrom=[source]),
            "secret.yaml": an_object("v1", "Secret", name="store", stringData={"password": "hunter2"})}


def all_in_secret(values):
    tenants = {"per_tenant_overrides": {"quarry": {"ingestion": {"rate_limit_bytes": 7171717, "burst_size_bytes": 7171717}}}}
    text = base64.b64encode(yaml.safe_dump(values | tenants).encode()).decode()
    return {"release.yaml": flux("4.7.0", valuesFrom=[{"kind": "Secret", "name": "store"}]),
            "secret.yaml": an_object("v1", "Secret", name="store", data={"values.yaml": text})}


CHANGES = {"a removed retention": ({}, True), "a shorter retention": (retention("264h"), True),
           "another bucket": (retention("1272h") | {"storage": {"trace": s3("vault-of-others")}}, True),
           "a longer retention": (retention("2000h"), False)}


@pytest.mark.parametrize("files", [with_password, all_in_secret])
@pytest.mark.parametrize(("values", "is_loss"), CHANGES.values(), ids=CHANGES)
def test_a_loss_fails_and_no_report_quotes_the_values(tmp_path, files, values, is_loss):
    change = PullRequest(tmp_path, files(STORE | retention("1272h")), files(STORE | values))
    assert {code for code, _ in about_losses(change.findings())} == ({LOSS} if is_loss else set())
    assert change.run("check", ".", "--fail-on", "loss").returncode == is_loss
    runs = [("check", "--format", name) for name in ("text", "json", "sarif", "markdown", "html")]
    runs += [("tenants", "--format", name) for name in ("text", "json")]
    for command, *flags in runs:
        done = change.run(command, ".", *flags)
        assert done.returncode in (0, 1) and not SECRETS.findall((done.stdout + done.stderr).decode()), (command, flags)


def test_the_first_object_store_only_announces_the_webhooks_question(tmp_path):
    before, after = (with_password({"tempo": {"storage": {"trace": trace}}}, "tempo", "3.2.2", "tempo.storage.trace.s3.secret_key")
                     for trace in ({"backend": "local"}, s3()))
    without_secret = [{"release.yaml": side["release.yaml"]} for side in (before, after)]
    found = about_losses(PullRequest(tmp_path / "a", before, after).findings())
    assert found == about_losses(PullRequest(tmp_path / "b", *without_secret).findings())
    (_, message), = found
    assert message.startswith("an enforcing webhook will ask you to confirm the new storage")
