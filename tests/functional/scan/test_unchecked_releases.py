"""The scan names the Helm releases of Tempo that are not checked as a whole, and nothing fails for it."""

import re

import pytest
from stored_objects import GOOD, overrides, webhook

ENFORCING = ("--mode=enforce", "--read-configmaps")


def of_release(name, namespace="tempo", labels=None, marks=None):
    one = overrides(GOOD)
    annotations = {"meta.helm.sh/release-name": name, "meta.helm.sh/release-namespace": namespace} if name else {}
    annotations |= marks or {}
    return one | {"metadata": one["metadata"] | {"annotations": annotations, "labels": one["metadata"]["labels"] | (labels or {})}}


@pytest.mark.parametrize(("stored", "rules", "flags", "reason"), [
    (of_release("my-tempo"), "", ENFORCING, None),
    (of_release("my-tempo"), "", ["--mode=audit"], None),
    (of_release(None), "", ENFORCING, None),
    (of_release("traces", labels={"helm.sh/chart": "tempo-tenants-0.8.0"}), "", ENFORCING, None),
    (of_release("traces", marks={"tempo-admission.io/limits": "5f1c"}), "", ENFORCING, None),
    (of_release("traces"), "tempo: {releases: [traces]}\n", ENFORCING, None),
    (of_release("traces"), "exempt: {namespaces: [tempo]}\n", ENFORCING, None),
    (of_release("traces"), "", ENFORCING, "tempo.releases"),
    (of_release("traces"), "", ["--mode=audit"], "tempo.releases"),
    (of_release("my-tempo"), "", ["--mode=enforce"], "receives no releases"),
    (of_release("my-tempo", namespace="charts"), "", ENFORCING, "another namespace"),
    (of_release("my-tempo", labels={"helm.toolkit.fluxcd.io/namespace": "flux-system"}), "", ENFORCING, "HelmRelease")])
def test_the_note_names_the_release_and_the_reason(api, stored, rules, flags, reason):
    api.store(stored, *webhook("guard", rules, flags))
    done = api.scan("--fail-on", "warning")
    notes = re.findall(r"Helm release tempo/\S+ half applied\. It is not checked as a whole, because (.*?)\.(?: |$)",
                       " ".join(done.stdout.decode().split()))
    assert done.returncode == 0 and [reason in note for note in notes] == ([True] if reason else []), done.stdout.decode()


def test_configurations_without_the_webhook_for_releases_get_only_that_note(api):
    *others, validating = webhook("guard", "", ENFORCING)
    validating["webhooks"] = [one for one in validating["webhooks"] if one["name"] != "releases.tempo-admission.io"]
    api.store(of_release("my-tempo"), *others, validating)
    report = " ".join(api.scan().stdout.decode().split())
    assert "receives no releases" in report and "missing" not in report and "bypass" not in report, report
