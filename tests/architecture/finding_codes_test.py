"""Every finding code has one row in the catalog and one section in a page; nothing else in the sources spells one, and no page invents one."""

import re
import unittest

from rooms import ROOT, sources, without_comments

CODE = r"[a-z]+(?:-[a-z]+)*/[a-z0-9]+(?:-[a-z0-9]+)*"
NOT_A_CODE = {"application", "text"}  # media types
RETIRED = {"config/leaving-field"}  # Stored policies may name these, so the loader spells them.
ROWS = ROOT / "include/tempo_admission/catalog/findings.inc"


def spelled_codes(text):
    """String literals of the form room/what-is-wrong."""
    code = without_comments(text)
    code = re.sub(r"^\s*#\s*include[^\n]*", "", code, flags=re.MULTILINE)
    found = set(re.findall(rf'(?<![\w"])"({CODE})"', code))
    return {code for code in found if code.split("/")[0] not in NOT_A_CODE}


def mentioned_codes(markdown, prefixes):
    return {c for c in re.findall(rf"`({CODE})`", markdown) if c.split("/")[0] in prefixes}


class FindingCodes(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.rows = re.findall(rf'FINDING\((\w+),\s+"({CODE})"', ROWS.read_text(encoding="utf-8"))
        cls.declared = [code for _, code in cls.rows]
        cls.spelled = {}
        for path in sources("src", "include"):
            text = (ROOT / path).read_text(encoding="utf-8")
            for code in spelled_codes(text):
                cls.spelled[code] = path

    def test_there_are_declarations_at_all(self):
        self.assertGreater(len(self.declared), 100)

    def test_each_constant_is_named_after_its_code_and_is_used(self):
        used = {name for path in sources("src") for name in re.findall(r"code::(\w+)", (ROOT / path).read_text(encoding="utf-8"))}
        self.assertEqual([], [name for name, code in self.rows if name != re.sub("[/-]", "_", code) or name not in used])

    def test_each_code_has_one_section(self):
        pages = "".join(page.read_text(encoding="utf-8") for page in ROOT.glob("docs/findings/*.md"))
        self.assertEqual(sorted(self.declared), sorted(re.findall(r"(?m)^### (.*)", pages)))

    def test_nothing_else_spells_a_code(self):
        rooms = {code.split("/")[0] for code in self.declared}
        spelled = {code: path for code, path in self.spelled.items() if code.split("/")[0] in rooms}
        self.assertEqual(RETIRED, set(spelled), spelled)
        self.assertEqual(set(), RETIRED & set(self.declared))

    def test_no_page_mentions_a_code_that_does_not_exist(self):
        prefixes = {code.split("/")[0] for code in self.declared}
        for page in sorted([*(ROOT / "docs").rglob("*.md"), ROOT / "README.md"]):
            with self.subTest(page=page.name):
                mentioned = mentioned_codes(page.read_text(encoding="utf-8"), prefixes)
                self.assertEqual(set(), mentioned - set(self.declared))


class TheReaders(unittest.TestCase):
    def test_a_literal_elsewhere_is_spelled(self):
        self.assertEqual({"overrides/null-tenant"}, spelled_codes('add("overrides/null-tenant", where);'))

    def test_a_media_type_a_path_and_an_include_are_not(self):
        text = '#include "kube/object.hpp"\nauto t = "application/json"; auto p = "/metadata/labels"; auto d = "a/b.yaml";'
        self.assertEqual(set(), spelled_codes(text))

    def test_a_code_in_a_comment_is_not(self):
        self.assertEqual(set(), spelled_codes('// like "yaml/syntax"'))


if __name__ == "__main__":
    unittest.main()
