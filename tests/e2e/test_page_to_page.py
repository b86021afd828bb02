"""The manual's steps add up: each page is typed in the state that the one before it leaves."""

import re

import pytest
import yaml
from harness.documented import Reader, sections, shell_blocks
from harness.documented_steps import (
    HELM_INSTALL,
    HELM_UNINSTALL,
    SCAN,
    TURN_OFF,
    UPGRADE,
    WAIT_FOR_PODS,
    WRITE_POLICY,
    add_values,
    edit_values,
    load_policy_if_confirmed,
    uninstall,
)
from harness.installation import NAME, NAMESPACE
from harness.objects import BAD_OVERRIDES, tenants
from harness.policy_check import checking_policies
from harness.processes import wait_until

AUDIT, TESTING = sections("audit-mode.md"), sections("recipes/test-your-policy.md")
LIST_RULES = f"helm get values {NAME} -n {NAMESPACE} --all -o yaml | tempo-admission policy validate -"
PROD, STAGING = "tempo-prod", "tempo-staging"


@pytest.fixture(params=[NAME, f"platform-{NAME}"])
def installation(cluster, documented_installation, request):
    for namespace in (PROD, STAGING):
        cluster.kubectl("create", "namespace", namespace, check=False)
    documented_installation.name = request.param
    yield documented_installation
    uninstall(documented_installation)
    cluster.kubectl("delete", "configmaps", "--all", "--namespace", STAGING)


def with_rate(tenant):
    return f"overrides: {{{tenant}: {{ingestion: {{rate_limit_bytes: 30000000, burst_size_bytes: 30000000}}}}}}"


def test_from_audit_over_a_policy_of_ones_own_to_the_uninstall(cluster, installation):
    def type_(command, exit_codes=(0,)):
        with checking_policies(cluster, NAMESPACE, reader.folder / "hook"):
            renamed = re.sub(rf"(helm \w+ (?:--install |values )?|deployment/){NAME}", rf"\g<1>{installation.name}", command)
            return reader.type(renamed, exit_codes)

    def upgrade(command):
        type_(command)
        if WAIT_FOR_PODS.search(command):
            installation.roll_out()

    def refusing(text):
        return [name for name in (PROD, STAGING) if not cluster.api.create(tenants(name, text, "probe"), dry_run=True).ok]

    def scan(exit_code):
        return type_(f"{SCAN} -n {STAGING}", (exit_code,))

    reader = Reader(cluster, installation.folder / "reader", installation.port)
    type_(WRITE_POLICY + HELM_INSTALL)
    installation.run_pods()
    assert cluster.api.create(tenants(STAGING, with_rate("shop"))).ok
    assert refusing(BAD_OVERRIDES) == [] and re.search(r"audit .*  ready", scan(0))

    add_values(AUDIT["Enforce in some namespaces only"], reader)
    upgrade(shell_blocks(AUDIT["Enforce in some namespaces only"])[0])
    assert refusing(BAD_OVERRIDES) == [STAGING]

    type_(shell_blocks(TESTING["1. Write the limit"])[0].split("\n", 1)[1])
    edit_values(reader, yaml.safe_load((reader.folder / "values.yaml").read_text()))
    upgrade(shell_blocks(TESTING["3. Install it"])[0])
    load_policy_if_confirmed(TESTING["3. Install it"], installation)
    assert refusing(with_rate("shop")) == [STAGING] and "not ready" in scan(1)
    assert "above 20MB" in type_(LIST_RULES)
    assert "the installed one differs" in type_(f"tempo-admission scan --policy preset:default -n {STAGING}")

    (reader.folder / "policy.yaml").write_text(
        "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: default\nexempt: {namespaces: [sandbox]}\n"
        "tenants:\n- name: overrides\n  limits:\n  - {path: ingestion.rate_limit_bytes, max: 20MB, namespaces: [tempo-staging]}\n"
        "  - {path: ingestion.rate_limit_bytes, max: 40MB, tenants: [shop], until: 2099-01-01}\n")
    reusing = f"helm upgrade {NAME} charts/{NAME} --namespace {NAMESPACE} --reuse-values"
    type_(f"{reusing} --set policy.exempt.namespaces={{other}}")
    give_file = f"{reusing} --set-file policy.inline=policy.yaml"
    flag, new, old = re.search(r"(--set-json '.*?') and with (\S+) in place of (\S+)", type_(give_file, (1,))).groups()
    type_(f"{reusing.replace(old, new)} {flag}")
    type_(give_file + " " + re.search(r"--set-json '.*?'", type_(give_file, (1,)))[0])
    installation.sync_and_wait("policy")
    assert [refusing(with_rate(name)) for name in ("shop", "ads")] == [[], [STAGING]] and re.search(r"enforce .*  ready", scan(0))

    type_(*shell_blocks(sections("upgrading.md")["If you installed with `--set`"]))
    type_(WRITE_POLICY)  # It must keep the saved values.
    edit_values(reader, {"failurePolicy": "Fail", "policy": {"namespaceModes": None}})
    upgrade(UPGRADE)
    assert refusing(BAD_OVERRIDES) == [PROD, STAGING] and refusing(with_rate("ads")) == [STAGING]

    type_(TURN_OFF)
    wait_until(lambda: refusing(BAD_OVERRIDES) == [], "the calls to stop")
    type_(HELM_UNINSTALL)
    assert not cluster.api.list("Deployment", NAMESPACE)
