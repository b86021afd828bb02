"""Each client shows the cause of a refusal, with the rule's reason, and a warning repeats it only where Helm may hide it."""

import json
import re
import subprocess
from dataclasses import replace

import pytest
from harness.objects import unique
from harness.release import GUARDED, Release
from harness.tempo_release import Tempo
from harness.tools import tool
from support.sequences.releases import START, config_of, runtime_of

CONTACT = "write to #spans"
RULES = [{"name": "overrides", "reason": CONTACT, "limits": [{"path": "ingestion.rate_limit_bytes", "max": "40MB"}]}]
WITHIN, ABOVE = "rate_limit_bytes: 5000000", "rate_limit_bytes: 50000000"


@pytest.fixture(scope="module")
def webhook(cluster, folder):
    policy = ("--set", "policy.ownersConfirm=true", "--set-json", f"policy.tenants={json.dumps(RULES)}")
    with Release(cluster, folder / unique("clients"), *GUARDED, *policy) as release:
        yield release


@pytest.fixture
def tempo(cluster, webhook, tmp_path):
    return Tempo(cluster, tmp_path)


def refusal_by_kubectl(tempo, *arguments, stdin=None):
    environment = tempo.cluster.environment() | {"KUBE_EDITOR": f"sed -i 's/{WITHIN}/{ABOVE}/'", "TMPDIR": str(tempo.chart)}
    done = subprocess.run([tool("kubectl"), "-n", tempo.namespace, *arguments], input=stdin, env=environment,
                          text=True, capture_output=True, timeout=60, check=False)
    assert done.returncode == 1, done.stderr
    return done.stderr


def test_each_verb_of_kubectl_shows_a_refusal_once(tempo):
    too_fast = json.dumps(runtime_of(START)).replace(WITHIN, ABOVE)
    refusals = [refusal_by_kubectl(tempo, verb, "-f", "-", stdin=too_fast) for verb in ("create", "apply")]
    assert [(text.count("billing"), text.count("rate_limit_bytes")) for text in refusals] == [(1, 1)] * 2, refusals
    assert tempo.deploy(START).returncode == 0
    refusals += [refusal_by_kubectl(tempo, verb, "-f", "-", stdin=too_fast) for verb in ("replace", "apply")]
    refusals.append(refusal_by_kubectl(tempo, "edit", "configmap", "pier-runtime"))
    for text in refusals:
        assert (text.count("is 50MB, but the policy allows at most 40MB"), text.count(CONTACT)) == (1, 1), text

    typo = json.dumps(config_of(replace(START, typo="config")))
    assert refusal_by_kubectl(tempo, "replace", "-f", "-", stdin=typo).count("[config/unknown-field]") == 1


@pytest.mark.parametrize("helm", ["helm", "helm4"])
def test_helm_shows_a_removal_once_and_its_command_confirms_it(tempo, helm):
    tempo.program = helm
    assert tempo.deploy(START).returncode == 0
    without_billing = replace(START, tenants={})
    before, error = tempo.deploy(without_billing).stderr.split("Error: ")
    assert not re.search("Warning: .*(loses-traces|refused)", before)
    assert "Removing tenant 'billing' would cut its retention from 90d to the default" in error and error.count(CONTACT) == 1
    command, = (line for line in error.splitlines() if "kubectl -n" in line)
    subprocess.run(["sh", "-c", command.replace("kubectl ", f"{tool('kubectl')} ")], env=tempo.cluster.environment(), check=True)
    assert tempo.deploy(without_billing).returncode == 0


@pytest.mark.parametrize("helm", ["helm", "helm4"])
def test_a_warning_has_the_cause_that_a_failed_creation_hides(tempo, helm):
    tempo.program = helm
    assert tempo.deploy(START).returncode == 0
    warnings, error = tempo.deploy(replace(START, major=3, typo="config")).stderr.split("Error: ")
    assert "pier-backend-worker" in error and "'typo'" not in error
    assert warnings.count("was refused: ") == 1 and "pier-config was refused: Unknown field 'typo'" in warnings
