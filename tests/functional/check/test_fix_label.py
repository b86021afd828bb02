"""A finding is labelled "fixable with --fix" only if `--fix` then corrects it."""

import os
import re
from collections import Counter

import pytest
import yaml
from support.draws import draws, sample_of
from support.program import ROOT, run

FIXABLE = "fixable with --fix"
COMMENT = "--fix leaves a comment to resolve"
FINDING = re.compile(r"(?m)^  \S+?:(\d+)\S* (?:error|warning): (.*\[[a-z]+/[a-z0-9-]+\])\n((?: {4,}.*\n)*)")
TYPO = "overrides:\n  shop:\n    ingestion: {rate_limit_byte: 9000, burst_size_bytes: 9000}\n"
MANIFEST = ("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c, labels: {app.kubernetes.io/name: tempo}}\n"
            "data:\n  overrides.yaml: |\n" + re.sub("(?m)^(?=.)", "    ", TYPO))


def findings_in(done, label=""):
    return Counter(message for _, message, details in FINDING.findall(done.stdout.decode()) if label in details)


def fixable_lines(done, text):
    lines = text.splitlines()
    return [lines[int(number) - 1].strip() for number, _, details in FINDING.findall(done.stdout.decode()) if FIXABLE in details]


def spellings_of(text):
    """Yields the text, and the same text with braces around the value of each top-level key."""
    yield text
    try:
        document = yaml.safe_load(text)
    except (yaml.YAMLError, ValueError):
        return
    if isinstance(document, dict):
        yield "".join(f"{key}: {yaml.safe_dump([value], default_flow_style=True, width=10_000).strip()[1:-1]}\n"
                      for key, value in document.items())


def bad_examples(page):
    for options, example in re.findall(r"(?s)\n\nBad[^<]*?(?:<!-- (.*?) -->)?\n\n```yaml\n(.*?)```", page.read_text()):
        versions = {"3.0", *re.findall(r"\bversion=(\S+)", options)}
        chart = [f"--chart={name}" for name in re.findall(r"chart=(\S+)", options)]
        for text in (example, *example.split("\n---\n")[1:]):
            kind = [] if "apiVersion:" in text else [{"config": "--config", "values": "--values"}.get(page.stem, "--overrides")]
            for flags in [[], *([f"--tempo-version={version}"] for version in sorted(versions))]:
                yield from ((spelling, [*flags, *chart, *kind]) for spelling in spellings_of(text))


def test_the_label_holds_for_the_examples_of_all_findings(tmp_path):
    path = tmp_path / "example.yaml"
    labelled = 0
    for page in sorted((ROOT / "docs/findings").glob("*.md")):
        for text, flags in sample_of(list(bad_examples(page))):
            path.write_text(text)
            before = run("check", "--fail-on=warning", *flags, path)
            fixable = findings_in(before, FIXABLE)
            if not fixable:
                continue
            labelled += fixable.total()
            after = run("check", "--fail-on=warning", "--fix", *flags, path)
            assert findings_in(after) & fixable <= findings_in(before) - fixable, (text, flags)
            assert not findings_in(after, FIXABLE), (text, flags)
            assert not [line for line in fixable_lines(before, text) if f"# {line}\n" in path.read_text()], (text, flags)
    assert labelled >= draws(12, 50)


@pytest.mark.parametrize(("text", "labels"), [
    ("compactor:\n  compaction: {block_retention: 2160h}\n", [FIXABLE]),
    ("compactor: {compaction: {compaction_window: 2h}}\n", [COMMENT]),
    ("compactor: {compaction: {block_retention: 2160h}}\n", []),  # Commenting it out would lose traces.
])
def test_a_setting_in_braces_is_labelled_with_what_becomes_of_it(text, labels):
    report = run("check", "--tempo-version=3.0", "--config", "-", stdin=text + "target: all\n").stdout.decode()
    assert [label for label in (FIXABLE, COMMENT) if label in report] == labels


@pytest.mark.parametrize("protection", ["none", "sops", "git", "symbolic link", "hard link"])
def test_a_file_that_is_never_fixed_has_no_label(tmp_path, protection):
    path = tmp_path / "tempo.yaml"
    path.write_text(MANIFEST + ("---\nmac: ENC[AES256_GCM,data:Zm9v,type:str]\n" if protection == "sops" else ""))
    if protection == "git":
        (tmp_path / ".gitignore").write_text("tempo.yaml\n")
    if protection == "hard link":
        os.link(path, tmp_path / "other-name")
    if protection == "symbolic link":
        (tmp_path / "link.yaml").symlink_to(path)
    argument = "link.yaml" if protection == "symbolic link" else "."
    before = run("check", argument, cwd=tmp_path)
    assert findings_in(before) and "rate_limit_byte:" in path.read_text()
    run("check", "--fix", argument, cwd=tmp_path)
    assert bool(findings_in(before, FIXABLE)) == ("rate_limit_bytes:" in path.read_text()) == (protection == "none")
