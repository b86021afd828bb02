"""Follows a section of docs/install.md or docs/operations.md as a reader would."""

import re

from harness.documented import sections, shell_blocks
from harness.installation import NAMESPACE
from harness.policy_check import checking_policies

INSTALL, OPERATE = sections("install.md"), sections("operations.md")
NAMED_FILE = re.compile(r"^```yaml\n# (\S+)\n(.*?)^```$", re.DOTALL | re.MULTILINE)


def uninstall(installation):
    installation.remove()
    installation.cluster.helm("uninstall", installation.name, "--namespace", installation.namespace, "--ignore-not-found")


def follow(section, reader, installation):
    """Saves the section's files, types its first commands, and replaces the pods."""
    for name, text in NAMED_FILE.findall(section):
        (reader.folder / name).write_text(text)
    with checking_policies(installation.cluster, NAMESPACE, reader.folder / "hook"):
        reader.type(shell_blocks(section)[0])
    installation.roll_out()
