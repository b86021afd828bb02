"""`policy validate` merges files of values, and names what a later one drops. tests/e2e compares the merge with Helm's."""

import re

import pytest
from support.program import run

SHARED = """policy:
  retention: [{max: 30d}]
  services:
  - {name: pager, selector: {}, annotations: {a: b}}
  tenants:
  - name: overrides
    maxTenants: 5
    limits:
    - {path: ingestion.rate_limit_bytes, max: 40MB}
    - {path: global.max_bytes_per_trace, max: 9MB}
"""
OWN = """policy:
  retention: [{min: 1d}]
  services: []
  tenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 60MB}]}]
"""


@pytest.fixture
def validate(tmp_path):
    def merged(*texts, encoding="utf-8"):
        for number, text in enumerate(texts):
            (tmp_path / f"{number}.yaml").write_bytes(text.encode(encoding))
        done = run("policy", "validate", *(f"{number}.yaml" for number in range(len(texts))), cwd=tmp_path)
        return done.returncode, done.stdout.decode()
    return merged


@pytest.mark.parametrize(("encoding", "line_end"), [("utf-8", "\n"), ("utf-8-sig", "\r\n"), ("utf-16", "\n"), ("utf-8", "\r")])
def test_each_dropped_part_is_named_at_its_line(validate, encoding, line_end):
    code, printed = validate("mode: enforce", SHARED.replace("\n", line_end), "", OWN, encoding=encoding)
    assert re.findall(r"(\d.yaml:\d+):\d+: (.*) is dropped", printed) == [
        ("1.yaml:2", "the limit {max: 30d}"), ("1.yaml:4", "your rule 'pager'"), ("1.yaml:6", "'maxTenants' of rule 'overrides'"),
        ("1.yaml:10", "the limit {path: global.max_bytes_per_trace, max: 9MB}")]
    assert code == 0 and "above 60MB" in printed and "These values set enforce mode" in printed


def test_what_a_last_file_repeats_or_leaves_alone_is_not_dropped(validate):
    code, printed = validate(SHARED, "policy: {tenants: []}", SHARED, "policy: {preset: recommended}")
    assert code == 0 and "above 40MB" in printed and "warning" not in printed


def with_limit(limit):
    return f"tenants: [{{name: overrides, limits: [{{path: ingestion.rate_strategy, {limit}}}]}}]"


@pytest.mark.parametrize(("earlier", "later", "dropped"), [
    ("namespaceModes: [{namespaces: [lab], mode: audit}]", "namespaceModes: [{namespaces: [dev], mode: warn}]", ["lab"]),
    ("namespaceModes: [{namespaces: [lab], mode: audit}]", "namespaceModes: [{namespaces: [dev, lab], mode: warn}]", []),
    ("exempt: {users: [ada, bo], namespaces: [lab]}", "exempt: {users: [bo]}", ["ada"]),
    ("exempt: {namespaces: [lab]}", "exempt: null", ["lab"]),
    ("suppressions: [{code: overrides/no-rate-limit, reason: a}]", "suppressions: []", ["overrides/no-rate-limit"]),
    ("suppressions: [{code: overrides/no-rate-limit, reason: a}]", "suppressions: [{code: overrides/no-rate-limit, reason: b}]", []),
    (with_limit("forbidden: [local, global]"), with_limit("forbidden: [global]"), ["local"]),
    (with_limit("forbidden: [local]"), with_limit("forbidden: true"), []),
    ("tenants: [{name: overrides, tenantIds: {deny: [test, demo]}}]", "tenants: [{name: overrides, tenantIds: {deny: [demo]}}]", ["test"]),
])
def test_each_entry_that_a_later_file_drops_from_any_list_is_named(validate, earlier, later, dropped):
    code, printed = validate(f"policy: {{{earlier}}}", f"policy: {{{later}}}")
    entries = re.findall(r"0.yaml:1:\d+: the entry (.*) is dropped", printed)
    assert code == 0 and printed.count("is dropped") == len(dropped), printed
    assert all(name in entry for name, entry in zip(dropped, entries, strict=True))


@pytest.mark.parametrize("text", ["policy: {mode: loud}", "a: ]", "kind: Policy", "[a]", "a: b\n---\nc: d"])
def test_an_error_names_its_own_file(validate, text):
    code, printed = validate(SHARED, text, "mode: audit")
    assert code == 1 and printed.startswith("1.yaml:1:")
