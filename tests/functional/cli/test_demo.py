"""`make run`: the decisions that a newcomer sees first."""

import re
import shlex
import subprocess

from program import BINARY, ROOT, clean_environment


def run_in_checkout(*command):
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=60, check=False, env=clean_environment())


def demo(*flags):
    done = run_in_checkout("scripts/run-demo.sh", BINARY, "--once", "--port", "0", "--health-port", "0", *flags)
    assert done.returncode == 0, done.stderr
    return done.stdout


def test_the_demo_shows_patch_denial_and_how_to_try_it():
    shown = demo()
    for expected in ('+ prometheus.io/scrape: "false"', '+ prometheus.io/port: "3200"', '+ example.com/owner: "tracing"',
                     "refused: 422 Invalid", "[tenants/above-maximum]", "audit mode; enforcing would refuse", "memberlist",
                     "curl --cacert certs/dev/ca.crt"):
        assert expected in shown
    assert "\x1b[" not in shown
    pointer, command = shown.splitlines()[-2:]
    assert (ROOT / re.search(r"docs/\S+", pointer)[0]).is_file()
    assert "[overrides/unknown-field]" in run_in_checkout(*shlex.split(command.replace("YOUR-MANIFEST.yaml", "examples/typo"))).stdout


def test_the_demo_takes_the_flag_that_it_suggests():
    assert '+ prometheus.io/port: "7946"' in demo(*re.search("DEMO='(.*)'", demo())[1].split())


def test_the_demo_takes_a_mode():
    assert demo("--mode", "audit").count("enforcing would") == 4


def test_the_demo_serves_the_rules_of_the_readme():
    rules = re.search(r"(?s)\n(policy:\n.*?)```", (ROOT / "README.md").read_text())[1]
    assert rules in (ROOT / "scripts/demo-policy.yaml").read_text()
