"""docs/first-policy.md and the trial of docs/install.md, typed in as they are."""

import re

import pytest
from harness.documented import Reader, sections, shell_blocks
from harness.documented_steps import INSTALL, follow, uninstall
from harness.installation import NAMESPACE
from harness.objects import service
from harness.policy_check import checking_policies
from harness.processes import wait_until

BLOCK = re.compile(r"^```(sh)?\n(.*?)^```$", re.DOTALL | re.MULTILINE)
FIRST_POLICY = sections("first-policy.md")


@pytest.fixture
def installation(documented_installation):
    yield documented_installation
    uninstall(documented_installation)


@pytest.fixture
def reader(cluster, installation):
    return Reader(cluster, installation.folder / "reader", installation.port)


def test_the_trial_of_the_install_page_prints_what_it_shows(cluster, reader, installation):
    reader.type(shell_blocks(INSTALL["2. Install in audit mode"])[0])
    installation.run_pods()
    follow(INSTALL["4. Enforce"], reader, installation)
    printed = ""
    for is_command, block in BLOCK.findall(INSTALL["Try it"]):
        if is_command:
            printed = reader.type(block, exit_codes=(0, 1))
        else:
            assert block.strip("\n") in printed
    reader.type(re.search(r"`(kubectl delete .*?)`", INSTALL["Try it"])[1])
    cluster.finalize_namespace("tempo-trial")


def test_the_first_policy_is_audited_enforced_and_reaches_existing_services(cluster, reader, installation):
    reader.type(*shell_blocks(FIRST_POLICY["1. Write the policy"]))
    check, test = shell_blocks(FIRST_POLICY["2. Test it"])
    reader.type(check, exit_codes=(1,))
    reader.type(test)
    existing = cluster.create_namespace("existing-services")
    for component in ("distributor", "querier"):
        assert cluster.api.create(service(existing, f"tempo-{component}")).ok
    install, scan = shell_blocks(FIRST_POLICY["3. Audit"])
    with checking_policies(cluster, NAMESPACE, reader.folder / "hook"):
        reader.type(install)
    installation.run_pods()
    reader.type(shell_blocks(INSTALL["2. Install in audit mode"])[0])  # The other page keeps the policy.

    namespace = cluster.create_namespace("first-policy")
    create = f"kubectl create --namespace {namespace} -f objects.yaml -o yaml"
    assert "example.com/owner" not in reader.type(create)
    assert re.search(rf"{namespace} .* not ready", reader.type(scan, exit_codes=(1,)))
    recent_write = rf"These writes were refused.*\n(.*\n)*.*{namespace}.* tenants/above-maximum"
    wait_until(lambda: re.search(recent_write, reader.type(scan, exit_codes=(1,))), "the report to list the write")
    reader.type(f"kubectl delete --namespace {namespace} -f objects.yaml")

    follow(FIRST_POLICY["4. Enforce"], reader, installation)
    printed = reader.type(f"{create} --dry-run=server", exit_codes=(1,))
    assert "example.com/owner: tracing" in printed and "tenants/above-maximum" in printed

    last_step = FIRST_POLICY["5. Annotate the existing Services"]
    annotate, show = shell_blocks(last_step)[0].split("\n", 1)
    only_ours = f" --namespace {existing}"  # Other tests leave their Services.
    show = show.replace(" -A", only_ours)
    assert "tracing" not in reader.type(show)
    reader.type(annotate + only_ours)
    assert f"```console\n{reader.type(show)}```" in last_step
    reader.type(f"kubectl delete services --all{only_ours}")
