"""Follows a section of the guide, or of docs/kustomize.md, as a reader would.

This cluster has no kubelet. The pods are replaced, or get a changed policy, only where the page waits for that, so a test fails
if its page goes on too early.
"""

import re

import yaml

from harness.documented import sections, shell_blocks
from harness.installation import NAMESPACE
from harness.objects import SERVES_METRICS
from harness.policy_check import checking_policies

INSTALL, OPERATE, KUSTOMIZE = sections("install.md"), sections("operations.md"), sections("kustomize.md")
VALUES = "policy-values.yaml"
WRITE_POLICY, = shell_blocks(INSTALL["2. Write your first policy"])
HELM_INSTALL, SCAN = map(str.strip, shell_blocks(INSTALL["3. Install in audit mode"]))
UPGRADE, = shell_blocks(INSTALL["4. Enforce"])
WAIT_FOR_PODS = re.compile(r"rollout status deployment/tempo-admission\nwhile .* grep Terminating; ")
CONFIRM_POLICY = "confirm-that-the-policy-is-loaded"  # the anchor in docs/operations.md
TURN_OFF, HELM_UNINSTALL = shell_blocks(INSTALL["5. Go back or uninstall"])[0].splitlines()
FIRST_ANNOTATIONS = SERVES_METRICS | {"example.com/owner": "tracing"}
ADDED_VALUES = re.compile(r"^```yaml\n# Add to policy-values\.yaml\n(.*?)^```$", re.DOTALL | re.MULTILINE)


def install_with_helm(reader, installation):
    """Installs the first policy in audit mode. The caller starts the pods."""
    with checking_policies(installation.cluster, NAMESPACE, reader.folder / "hook"):
        reader.type(WRITE_POLICY + HELM_INSTALL)


def has_first_annotations(answer):
    """Whether the Service has all that the first policy adds."""
    return (answer.annotations or {}).items() >= FIRST_ANNOTATIONS.items()


def uninstall(installation):
    installation.remove()
    installation.cluster.helm("uninstall", installation.name, "--namespace", installation.namespace, "--ignore-not-found")


def merged(old, new):
    """None deletes a key."""
    both = old | {key: merged(old.get(key, {}), value) if isinstance(value, dict) else value for key, value in new.items()}
    return {key: value for key, value in both.items() if value is not None}


def edit_values(reader, changes, name=VALUES):
    file = reader.folder / name
    file.write_text(yaml.safe_dump(merged(yaml.safe_load(file.read_text()), changes)))


def add_values(section, reader):
    for text in ADDED_VALUES.findall(section):
        edit_values(reader, yaml.safe_load(text))


def upgrade(reader, installation, commands=UPGRADE):
    """Types the commands, and replaces the pods if the commands wait for that. Returns what the commands print."""
    with checking_policies(installation.cluster, NAMESPACE, reader.folder / "hook"):
        printed = reader.type(commands)
    if WAIT_FOR_PODS.search(commands):
        installation.roll_out()
    return printed


def load_policy_if_confirmed(text, installation):
    """Gives the pods a changed policy if this part of a page has the reader confirm that they have loaded it."""
    if CONFIRM_POLICY in text:
        installation.sync_and_wait("policy")


def follow(section, reader, installation):
    """Adds the section's values, and upgrades with its first commands."""
    add_values(section, reader)
    printed = upgrade(reader, installation, shell_blocks(section)[0])
    load_policy_if_confirmed(section, installation)
    return printed


def in_own_namespace(commands, installation):
    return re.sub(rf"(?m)(--namespace|^namespace:) {NAMESPACE}", rf"\1 {installation.namespace}", commands)


def apply_folder(reader, installation):
    """Types the page's commands for each change with kustomize, with the port of the test."""
    commands, = shell_blocks(KUSTOMIZE["Apply each change"])
    return reader.type(in_own_namespace(commands, installation).replace("> ", f"| sed 's/port: 443/port: {installation.port}/' > "))


def install_with_kustomize(reader, installation):
    for heading in ("Create a certificate", "Start the pods", "Add your policy"):
        reader.type(in_own_namespace(*shell_blocks(KUSTOMIZE[heading]), installation))
    apply_folder(reader, installation)
    installation.run_pods()
