"""The guide's first policy, its trial, and its pages on Services and tenants, typed in as they are."""

import re

import pytest
from harness.documented import Reader, sections, shell_blocks
from harness.documented_steps import INSTALL, OPERATE, SCAN, add_values, follow, install_with_helm, uninstall
from harness.objects import GOOD_OVERRIDES, service, tenants
from harness.processes import wait_until

BLOCK = re.compile(r"^```(sh)?\n(.*?)^```$", re.DOTALL | re.MULTILINE)
SERVICES, TENANTS = sections("annotating-services.md"), sections("validating-tenants.md")


@pytest.fixture
def installation(documented_installation):
    yield documented_installation
    uninstall(documented_installation)


@pytest.fixture
def reader(cluster, installation):
    """Has installed the first policy in audit mode."""
    reader = Reader(cluster, installation.folder / "reader", installation.port)
    install_with_helm(reader, installation)
    installation.run_pods()
    return reader


def type_and_compare(section, reader):
    """Each block is a command, or a part of what that printed. Returns what the last command printed."""
    printed = ""
    for is_command, block in BLOCK.findall(section):
        if is_command:
            printed = reader.type(block, exit_codes=(0, 1))
        else:
            assert block.strip("\n") in printed
    return printed


def test_the_trial_prints_what_the_pages_show(cluster, reader, installation):
    follow(INSTALL["4. Enforce"], reader, installation)
    type_and_compare(INSTALL["Try it"], reader)
    show_limits, = shell_blocks(TENANTS["What the built-in rules refuse"])
    assert re.search(r"shop .*15 MB/s", reader.type(f"{show_limits.strip()} --namespace tempo-trial"))
    type_and_compare(TENANTS["Read a refusal"], reader)

    shortening = TENANTS["Shorten a retention on purpose"]
    rejection = type_and_compare(shortening, reader)
    reader.type(re.search(r"kubectl -n \S+ create configmap .*?--field-manager=[\w-]+", rejection)[0])
    wait_until(lambda: "replaced" in reader.type(*shell_blocks(shortening), exit_codes=(0, 1)), "the confirmed update to pass")
    reader.type(re.search(r"`(kubectl delete .*?)`", INSTALL["Try it"])[1])
    cluster.finalize_namespace("tempo-trial")


def test_the_first_policy_is_audited_enforced_and_extended(cluster, reader, installation):
    def fast_tenant(name):
        return tenants(namespace, GOOD_OVERRIDES.replace("1000000", "60000000").replace("team-a", name))

    namespace = cluster.create_namespace("first-policy")
    only_ours = f" --namespace {namespace}"  # Other tests leave their objects.
    for component in ("distributor", "querier"):
        assert cluster.api.create(service(namespace, f"tempo-{component}", component)).ok
    assert cluster.api.create(fast_tenant("shop")).ok
    assert re.search(rf"{namespace} .* tenant shop .* not ready", reader.type(SCAN, exit_codes=(1,)))
    recent_write = rf"Writes that were refused.*\n(.*\n)*.*{namespace}.* tenants/above-maximum"
    wait_until(lambda: re.search(recent_write, reader.type(SCAN, exit_codes=(1,))), "the report to list the write")
    reader.type(f"kubectl delete configmaps --all{only_ours}")

    notes = follow(INSTALL["4. Enforce"], reader, installation)
    assert "tenants/above-maximum" in cluster.api.create(fast_tenant("checkout")).message

    ask_why, = shell_blocks(SERVICES["Why was my Service not patched?"])
    assert "+ example.com/owner" in reader.type(ask_why.replace("NAMESPACE", namespace).replace("NAME", "tempo-querier"))
    existing = SERVICES["Annotate existing Services"]
    annotate, show = shell_blocks(existing)[0].split("\n", 1)
    show = show.replace(" -A", only_ours)
    assert "tracing" not in reader.type(show)
    assert annotate in notes
    reader.type(shell_blocks(existing)[1].replace("NAMESPACE", namespace))
    assert reader.type(show).count("tracing") == 1
    assert "annotated 1 Service\n" in reader.type(annotate + only_ours)
    assert f"```console\n{reader.type(show)}```" in existing
    reader.type(f"kubectl delete services --all{only_ours}")

    add_values(SERVICES["Add your own annotations"] + TENANTS["Set your own limits"], reader)
    follow(OPERATE["Changing the policy"], reader, installation)
    added = cluster.api.create(service(namespace, component="distributor"), dry_run=True).annotations
    assert [added[f"example.com/{key}"] for key in ("owner", "team", "environment")] == ["tracing", "ingest", namespace]
    assert cluster.api.create(fast_tenant("checkout"), dry_run=True).ok
    assert "ask the tracing team for more" in cluster.api.create(fast_tenant("shop")).message
