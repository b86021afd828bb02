"""Version constraints: `check` takes the release of a chart that Helm takes from a repository with the same releases."""

import json
import random
import re
import subprocess

import pytest
import yaml
from harness.tools import REPOSITORY, binary, tool

CHART = "tempo-distributed"
RECORDS = yaml.load((REPOSITORY / "src" / "helm" / "charts" / f"{CHART}.yaml").read_text(), yaml.BaseLoader)
TEMPO_OF = {release: tempo for tempo, releases in RECORDS["releases"].items() for release in releases}
SIGNS = ["", "", "=", "!=", ">", "<", "<", ">=", "=>", "<=", "<=", "=<", "~", "~>", "^"]
CHOSEN = ["~>1.32.0", "1.20 - 1.48", "^1.20.0 >=1.30.0", "*", "^*", "<=*", "!=*", ">*", "~0.0.0", "~0", "01.020.1", "1.x.3",
          "1.20.xx", "1.x.xx", "<1.30.0-01", "<2 1.20 - 1.30", "<2, 1.20 - 1.30", "1.10 - 1.40 1.20 - 1.30", "1.20 -1.30",
          ">= 1.20 - 1.30", "1.20 - <1.30", "1.20,", "1.20 ||", "1.20|1.30", ">1.20<1.30", "<2 !=1.64-rc", "1.20.1+a.b",
          "V1.20.1", "1.20.1.0", "latest"]


def version(rng):
    numbers = rng.choice(list(TEMPO_OF)).split(".")[:rng.choice([1, 2, 2, 3, 3, 3])]
    if rng.random() < 0.2:
        numbers[rng.randrange(len(numbers))] = rng.choice("xX*0")
    return rng.choice(["", "", "", "v"]) + ".".join(numbers) + rng.choice([""] * 8 + ["-0", "-rc.1", "+build"])


def term(rng):
    if rng.random() < 0.15:
        return f"{version(rng)} - {version(rng)}"
    return rng.choice(SIGNS) + rng.choice(["", "", " "]) + version(rng)


def constraint(rng):
    text = term(rng)
    for _ in range(rng.choice([0, 0, 1, 1, 2])):
        text += rng.choice([" ", ",", ", ", " , ", "||", " || "]) + term(rng)
    if rng.random() < 0.15:
        at = rng.randrange(len(text) + 1)
        text = text[:at] + rng.choice(" ,-.|=x0+") + text[at:]
    return text


@pytest.fixture(scope="module")
def ask_helm(tmp_path_factory):
    """ask_helm(constraint) is the newest release that meets it, or None. Helm reads only the index in its cache."""
    home = tmp_path_factory.mktemp("helm")
    entries = [{"apiVersion": "v2", "name": CHART, "version": release, "urls": ["a.tgz"]} for release in TEMPO_OF]
    (home / "local-index.yaml").write_text(json.dumps({"apiVersion": "v1", "entries": {CHART: entries}}))
    (home / "repositories.yaml").write_text(json.dumps({"repositories": [{"name": "local", "url": home.as_uri()}]}))

    def ask(text):
        done = subprocess.run([tool("helm"), "search", "repo", CHART, f"--version={text}", "--output", "json",
                               "--repository-cache", home, "--repository-config", home / "repositories.yaml"],
                              capture_output=True, text=True, check=False)
        assert done.returncode == 0 or "invalid version/constraint" in done.stderr, done.stderr
        found = json.loads(done.stdout) if done.returncode == 0 else []
        return found[0]["version"] if found else None

    return ask


def ask_check(text):
    """The recorded release that the values are judged for, or None. The report names it for a key that it does not read."""
    done = subprocess.run([binary(), "check", "--format", "json", "--values", f"--chart={CHART}@{text}", "-"],
                          input="multitenancyEnable: true\n", capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), done.stderr
    named = re.search(rf"the chart {CHART}-([0-9.]+) does not read", done.stdout)
    if named:
        return named[1]
    # No key is reported if a later release may meet the constraint, too.
    newest = list(TEMPO_OF)[-1]
    return newest if json.loads(done.stdout)["installations"][0]["tempoVersion"] == TEMPO_OF[newest] else None


def is_left_unknown(text):
    """Helm misreads a range beside a "||" without blanks."""
    return " -" in text and re.search(r"\S\|\||\|\|\S", text)


def test_check_takes_the_release_that_helm_takes(ask_helm):
    rng = random.Random(1)
    answers = {text: ask_helm(text) for text in CHOSEN + [constraint(rng) for _ in range(250)]}
    assert len(set(answers.values())) > 50 and list(answers.values()).count(None) > 20
    wrong = {text: (ours, answer) for text, answer in answers.items()
             if (ours := ask_check(text)) != answer and not (ours is None and is_left_unknown(text))}
    assert not wrong, wrong
