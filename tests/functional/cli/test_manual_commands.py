"""What every page's commands need on real pods. tests/node shows the reasons, but types only some of the pages."""

import re

import yaml
from support.program import ROOT

PAGES = [ROOT / "README.md", *sorted(ROOT.glob("docs/**/*.md")), ROOT / "charts/tempo-admission/README.md"]
SECTIONS = {f"{page.relative_to(ROOT)}: {text.splitlines()[0]}": text
            for page in PAGES for text in re.split(r"(?m)^##+ ", page.read_text())}
UPGRADE = "helm upgrade --install tempo-admission "
ROLLOUT = "kubectl -n tempo-admission rollout status deployment/tempo-admission"
DRAIN = "while kubectl -n tempo-admission get pods | grep Terminating; do sleep 2; done"


def upgrades_that_set(key):
    """The sections that add this value to the reader's file, and upgrade the release."""
    added = re.compile(r"(?s)```yaml\n# Add to policy-values.yaml\n(.*?)```")
    found = {name: text for name, text in SECTIONS.items()
             if UPGRADE in text and any(key in yaml.safe_load(values) for values in added.findall(text))}
    assert found
    return found


def test_a_change_of_the_mode_waits_for_the_new_pods_and_then_for_the_old_ones():
    sections = upgrades_that_set("mode") | {"README.md": (ROOT / "README.md").read_text()}
    assert [name for name, text in sections.items() if f"{ROLLOUT}\n{DRAIN}\n" not in text] == []


def test_a_change_of_only_the_policy_is_confirmed():
    only_policy = {name: text for name, text in upgrades_that_set("policy").items() if DRAIN not in text}
    assert only_policy and [name for name, text in only_policy.items() if "confirm-that-the-policy-is-loaded" not in text] == []


def test_a_page_that_enables_the_scanner_waits_for_its_pod():
    assert [name for name, text in upgrades_that_set("scan").items() if f"{ROLLOUT}-scan\n" not in text] == []


def test_a_command_that_reads_the_logs_of_several_pods_goes_past_a_waiting_one():
    commands = [line for text in SECTIONS.values() for line in re.findall(r"kubectl .*logs .*(?:-l|--selector|--all-pods)\b.*", text)]
    assert commands and [command for command in commands if "--ignore-errors" not in command] == []
