"""Tests reach shared code by the import path of pytest.ini, and never through another test module."""

import ast
import unittest

from rooms import ROOT

# People start these by their names, so pytest.ini does not apply to them. Each may extend the path once.
PROGRAMS = {
    "bench/burst.py",
    "bench/provision.py",
    "bench/releases.py",
    "bench/scan.py",
    "bench/unrelated.py",
    "bench/worst_case.py",
    "scripts/report_picture.py",
    "tests/architecture/records_test.py",
    "tests/budgets/rollout_ratio.py",
    "tests/functional/planted_changes.py",
    "tests/package/installed_test.py",
}
# Functions of libraries end in `_test` too, so these are known by name.
UNITTEST_MODULES = {file.stem for file in ROOT.glob("tests/*/*_test.py")}


def imported_names(node: ast.AST) -> list[str]:
    """Returns dotted names: `from a import b` gives `a.b`."""
    if isinstance(node, ast.Import):
        return [alias.name for alias in node.names]
    if isinstance(node, ast.ImportFrom):
        return [f"{node.module or ''}.{alias.name}" for alias in node.names]
    return []


def names_the_path(node: ast.AST) -> bool:
    return "sys.path" in imported_names(node) or (isinstance(node, ast.Attribute) and ast.unparse(node) == "sys.path")


def imports_a_test(node: ast.AST) -> bool:
    parts = [part for name in imported_names(node) for part in name.split(".")]
    return any(part.startswith("test_") or part == "conftest" or part in UNITTEST_MODULES for part in parts)


def faults(path: str, text: str) -> list[str]:
    nodes = list(ast.walk(ast.parse(text, path)))
    edits = [f"{path}:{node.lineno}: uses sys.path; pytest.ini has the import path" for node in nodes if names_the_path(node)]
    imports = [f"{path}:{node.lineno}: imports from a test; move that code to tests/support" for node in nodes if imports_a_test(node)]
    return edits[1 if path in PROGRAMS else 0 :] + imports


def unspared_files() -> dict[str, str]:
    spared = set((ROOT / "scripts/lint-spared.txt").read_text(encoding="utf-8").splitlines())
    paths = [file.relative_to(ROOT).as_posix() for folder in ("bench", "scripts", "tests") for file in (ROOT / folder).rglob("*.py")]
    # Hidden folders hold downloaded tools.
    return {path: (ROOT / path).read_text(encoding="utf-8") for path in sorted(paths) if path not in spared and "/." not in path}


class PythonImports(unittest.TestCase):
    def test_no_file_edits_the_path_or_imports_from_a_test(self):
        files = unspared_files()
        self.assertLessEqual(PROGRAMS | {"tests/support/objects.py"}, files.keys())
        found = [fault for path, text in files.items() for fault in faults(path, text)]
        self.assertFalse(found, "\n" + "\n".join(found))


class TheCheckItself(unittest.TestCase):
    def test_each_planted_fault_is_found(self):
        for text in (
            "sys.path.append('a')",
            "def f():\n    sys.path.insert(0, 'a')",
            "sys.path += ['a']",
            "from sys import path",
            "import test_chart",
            "from test_chart import NAME",
            "from serve import test_reload",
            "from chart_test import NAME",
            "from conftest import ROOT",
        ):
            with self.subTest(text):
                self.assertEqual(1, len(faults("tests/test_planted.py", text)))

    def test_a_program_may_extend_the_path_only_once(self):
        self.assertEqual([], faults("bench/scan.py", "sys.path.append('a')"))
        self.assertEqual(1, len(faults("bench/scan.py", "sys.path.append('a')\nsys.path.append('b')")))

    def test_shared_code_and_texts_are_left_alone(self):
        self.assertEqual([], faults("tests/test_planted.py", "import os.path\nfrom support.objects import service\nTEXT = 'sys.path'"))


if __name__ == "__main__":
    unittest.main()
