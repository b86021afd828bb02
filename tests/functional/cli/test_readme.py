"""The output that the README shows is what the program prints."""

import json
import re

import yaml
from program import ROOT, run
from reviews import annotations_added, overrides, review

TENANTS = """overrides:
  shop:
    ingestion:
      rate_limit_bytes: 60000000
      burst_size_bytes: 60000000
      max_trace_per_user: 10000
"""


def block(language):
    return re.search(rf"```{language}\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL)[1]


def answer(folder, obj, cap="50MB"):
    (folder / "policy.yaml").write_text(block("yaml").replace("50MB", cap))
    phase = "mutate" if obj["kind"] == "Service" else "validate"
    printed = run("review", "--phase", phase, "--policy", folder / "policy.yaml", "-", stdin=review(obj)).stdout
    return json.loads(printed)["response"]


def test_the_service_gets_the_marked_lines(tmp_path):
    lines = block("diff").splitlines(keepends=True)
    before, after = (yaml.safe_load("".join(line[1:] for line in lines if line[0] in marks)) for marks in (" ", " +"))
    before["metadata"]["namespace"] = "tempo"
    assert annotations_added(answer(tmp_path, before | {"apiVersion": "v1"})) == after["metadata"]["annotations"]
    rule, = yaml.safe_load(block("yaml"))["policy"]["services"]
    assert rule["annotations"] and rule["annotations"].items() < after["metadata"]["annotations"].items()


def test_the_policy_gives_the_refusal_beside_it(tmp_path):
    assert answer(tmp_path, overrides(TENANTS, version="3.1.2"))["status"]["message"] == block("text").rstrip()


def test_the_policy_admits_the_defaults_of_tempo_3_and_a_lower_cap_does_not(tmp_path):
    stock = overrides("", version="3.1.2") | {"data": {"tempo.yaml": "storage: {trace: {backend: local, local: {path: /var/tempo}}}"}}
    assert answer(tmp_path, stock)["allowed"]
    refusal = answer(tmp_path, stock, cap="20MB")["status"]["message"]
    assert "Tempo 3.1" in refusal and "configmap/defaults-above-limit" in refusal
    stock["data"]["tempo.yaml"] += "\noverrides: {defaults: {ingestion: {rate_limit_bytes: 20000000}}}"
    assert answer(tmp_path, stock, cap="20MB")["allowed"]


def joined(text):
    """Joins continued lines, because the README wraps its commands for a narrower screen than the other pages."""
    return re.sub(r"\\\n *", "", text)


def commands_of_the_readme():
    return re.split(r"(?m)^#.*\n", joined(block("sh")))[1:]


def test_the_commands_are_those_that_the_tests_of_the_install_page_type():
    page = joined((ROOT / "docs/install.md").read_text())
    assert [command in page for command in commands_of_the_readme()] == [True] * 3


def test_the_charts_page_installs_as_the_readme_does():
    assert commands_of_the_readme()[0] in joined((ROOT / "charts/tempo-admission/README.md").read_text())


def test_only_an_emergency_installs_without_the_one_values_file():
    install = commands_of_the_readme()[0].split()
    for page in [*ROOT.glob("docs/**/*.md"), *ROOT.glob("charts/*/README.md")]:
        text = page.read_text().replace("--values tempo-admission/values.yaml", "--values policy-values.yaml")
        commands = re.findall(r"helm (?:install|upgrade)(?: --install)? tempo-admission (?:.*\\\n)*.*", text)
        assert page.name == "emergencies.md" or all(joined(command).split() == install for command in commands), page
        assert not re.search(r"(?m)^(cat|echo .*) > \S*policy-values.yaml", text), page


def test_the_first_policy_is_that_of_the_readme():
    assert block("yaml") in (ROOT / "docs/install.md").read_text()


def test_the_budgets_and_the_benchmark_use_the_policy_of_the_readme():
    assert yaml.safe_load((ROOT / "bench/opa/values.yaml").read_text())["policy"] == yaml.safe_load(block("yaml"))["policy"]


def test_the_readme_shows_what_check_prints_for_the_example():
    command, shown = re.search(r"```\n\$ tempo-admission (check \S+)\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL).groups()
    result = run(*command.split(), cwd=ROOT)
    assert (result.returncode, result.stderr.decode(), result.stdout.decode()) == (1, "", shown)
