"""The C++ linters with the real clang-tidy and clang-query: neither a batch nor a stamp hides a finding. `make lint` runs this."""

import json
import re
import shutil
import sys
import unittest

import yaml
from in_folder import InFolder
from rooms import ROOT

CONFIGURATION = (ROOT / ".clang-tidy").read_text()
MORE_CHECKS = "misc-include-cleaner"
# The checks know the standard library by its names. The real headers would make each of the many runs take seconds.
STANDARD_NAMES = """#pragma once
namespace std {
template <class T> struct remove_reference { using type = T; };
template <class T> struct remove_reference<T&> { using type = T; };
template <class T> typename remove_reference<T>::type&& move(T&&);
template <class C> struct basic_string_view { const C* data() const; };
template <class C> struct basic_string {
  basic_string(); basic_string(const basic_string&); basic_string(basic_string&&); basic_string(unsigned long, C); ~basic_string();
  operator basic_string_view<C>() const;
  int size() const;
};
using string = basic_string<char>;
using string_view = basic_string_view<char>;
template <class T> struct optional { optional(const T&); const T& operator*() const; };
template <class T> struct vector {
  T* begin() const; T* end() const; void erase(T*); void push_back(T&&);
  template <class... A> void emplace_back(A&&...);
};
template <class T> T* remove(T*, T*, const T&);
}
"""
FAULTS = {
    "bugprone-dangling-handle": "inline void f() { std::string_view view = std::string(); }",
    "bugprone-inaccurate-erase": "inline void f(std::vector<int>& v) { v.erase(std::remove(v.begin(), v.end(), 1)); }",
    "bugprone-infinite-loop": "inline void f() { int i = 0; while (i < 1) {} }",
    "bugprone-move-forwarding-reference": "template <class T> void f(T&& t) { g(std::move(t)); }",
    "bugprone-optional-value-conversion": "inline std::optional<int> f(std::optional<int> o) { return *o; }",
    "bugprone-return-const-ref-from-parameter": "inline const int& f(const int& i) { return i; }",
    "bugprone-string-constructor": "inline std::string f() { return std::string('x', 5); }",
    "bugprone-suspicious-stringview-data-usage": "void g(const char*); inline void f(std::string_view v) { g(v.data()); }",
    "bugprone-swapped-arguments": "void g(int, double); inline void f() { g(1.0, 2); }",
    "bugprone-undelegated-constructor": "struct A { A(int); A() { A(1); } };",
    "bugprone-unused-local-non-trivial-variable": "inline void f() { std::string s; }",
    "bugprone-unused-raii": "struct A { A(int); ~A(); }; inline void f() { A(1); f(); }",
    "bugprone-unused-return-value": "inline void f(int* p) { std::remove(p, p, 1); }",
    "bugprone-use-after-move": "void g(std::string); inline int f(std::string s) { g(std::move(s)); return s.size(); }",
    "clang-diagnostic-error": "inline int f() { return neighbour(); }",  # It compiles only in its batch.
    "clang-diagnostic-shadow": "inline int f(int i) { { int i = 1; return i; } }",
    "misc-definitions-in-headers": "int f() { return 1; }",
    "misc-include-cleaner": "#include <standard_names>",
    "misc-unused-using-decls": "namespace a { struct B {}; } using a::B;",
    "modernize-use-emplace": "struct A { A(int, int); }; inline void f(std::vector<A>& v) { v.push_back(A(1, 2)); }",
    "modernize-use-override": "struct A { virtual void f(); }; struct B : A { virtual void f(); };",
    "performance-for-range-copy": "inline void f(std::vector<std::string>& v) { for (const auto s : v) s.size(); }",
    "performance-implicit-conversion-in-loop": "struct A {}; struct B { operator A() const; };\n"
                                               "inline void f(std::vector<B>& v) { for (const A& a : v) {} }",
    "performance-move-const-arg": "inline int f(const int i) { return std::move(i); }",
    "performance-no-automatic-move": "struct A { A(const std::string&); A(std::string&&); };\n"
                                     "inline A f() { const std::string s; return s; }",
    "performance-noexcept-move-constructor": "struct A { A(A&&) {} };",
    "performance-unnecessary-copy-initialization": "inline int f(const std::string& s) { const std::string t = s; return t.size(); }",
    "readability-identifier-naming": "inline int Answer() { return 1; }",
}
NO_FAULT_THERE = {("misc-definitions-in-headers", "cpp"), ("misc-unused-using-decls", "hpp")}
BAD_NAME = FAULTS["readability-identifier-naming"]


class InProject(InFolder):
    """Each folder of src/ is a library. clang-tidy is behind a script that notes its arguments."""

    def setUp(self):
        super().setUp()
        # IgnoreHeaders matches any part of a path, so the random name of this folder could hide the planted include.
        self.write(".clang-tidy", re.sub(r"(?m)^  misc-include-cleaner.IgnoreHeaders: >-\n.*\n", "", CONFIGURATION))
        self.write("cmake/build_settings.cmake", "")
        self.write("system/standard_names", STANDARD_NAMES)
        self.install_tool("19.1")

    def install_tool(self, version):
        self.write("bin/clang-tidy-19", f'#!/bin/sh\n[ "$1" != --version ] || exec echo {version}\n'
                   f'echo "$*" >>runs\nexec {shutil.which("clang-tidy-19")} "$@"\n')

    def write_sources(self, files):
        for name, text in files.items():
            self.write(name, text)
        compiler = f"c++ -std=c++20 -Wshadow -isystem {self.folder}/system"
        self.write("build/compile_commands.json", json.dumps([
            {"directory": str(self.folder), "file": str(source), "command": f"{compiler} -o {source.parent}.dir/a.o -c {source}"}
            for source in sorted(self.folder.glob("src/**/*.cpp"))]))

    def findings(self, files, *options):
        """Writes and lints the files. Returns pairs of a file and a check."""
        self.write_sources(files)
        self.write("runs", "")
        done = self.call(sys.executable, ROOT / "scripts/tidy.py", *options, "build", *files)
        found = set(re.findall(r"(?m)(src/\S+):\d+:\d+: error: .*\[([\w-]+)\S*]$", done.stdout))
        self.assertEqual((int(bool(found)), ""), (done.returncode, done.stderr), done.stdout)
        return found

    def runs(self):
        return (self.folder / "runs").read_text().splitlines()

    def runs_with_most_checks(self):
        return [run for run in self.runs() if "--checks=-*" not in run]


class Batches(InProject):
    def test_every_check_has_a_fault(self):
        checks = {*yaml.safe_load(CONFIGURATION)["Checks"].split(", "), MORE_CHECKS} - {"-*"}
        self.assertEqual(set(), checks - set(FAULTS))

    def test_each_fault_is_found_in_a_source_and_in_a_header_of_an_otherwise_clean_batch(self):
        files, planted = {}, set()
        for check, fault in FAULTS.items():
            for suffix in ("cpp", "hpp"):
                files[f"src/{check}/clean.{suffix}"] = "int neighbour();"
                files[f"src/{check}/faulty.{suffix}"] = f"#include <standard_names>\n{fault}" if "std::" in fault else fault
                if (check, suffix) not in NO_FAULT_THERE:
                    planted.add((f"src/{check}/faulty.{suffix}", check))
        self.assertEqual(set(), planted - self.findings(files, f"--more-checks={MORE_CHECKS}"))

    def test_most_checks_run_once_for_the_sources_of_a_library_and_once_for_its_headers(self):
        names = ("src/a/b.cpp", "src/a/c.cpp", "src/a/b.hpp", "include/tempo_admission/a/c.hpp")
        self.assertEqual(set(), self.findings(dict.fromkeys(names, "")))
        self.assertEqual(2, len(self.runs_with_most_checks()))

    def test_headers_outside_a_library_are_not_tried_as_a_batch(self):
        files = {"src/a.cpp": "", "src/b.hpp": "", "src/c.hpp": BAD_NAME}
        self.assertEqual({("src/c.hpp", "readability-identifier-naming")}, self.findings(files))
        self.assertEqual(len(files), len(self.runs()))

    def test_a_file_that_is_not_given_is_spared_unless_the_filter_has_it(self):
        self.write("src/a/old.cpp", BAD_NAME)
        self.write("src/a/old.hpp", f"#pragma once\n{BAD_NAME}")
        files = dict.fromkeys(("src/a/b.cpp", "src/a/c.cpp"), '#include "old.hpp"')
        self.assertEqual(set(), self.findings(files))
        self.assertEqual(1, len(self.runs_with_most_checks()))
        self.assertEqual({("src/a/old.hpp", "readability-identifier-naming")}, self.findings(files, "--header-filter=/src/"))

    def test_files_that_compile_only_apart_pass(self):
        self.assertEqual(set(), self.findings(dict.fromkeys(("src/a/b.cpp", "src/a/c.cpp"), "int main() {}")))


class Stamps(InProject):
    FILES = dict.fromkeys(("src/a/b.cpp", "src/a/b.hpp", "src/a/c.cpp"), "int answer();")
    STAMPED = "--stamps=stamps"

    def linted(self, files, *options):
        self.findings(files, *options)
        return {run.split()[-1] for run in self.runs()} & set(files)

    def test_a_file_that_has_passed_is_skipped_only_with_stamps(self):
        self.assertEqual(set(self.FILES), self.linted(self.FILES, self.STAMPED))
        self.assertEqual(set(), self.linted(self.FILES, self.STAMPED))
        self.assertEqual(set(self.FILES), self.linted(self.FILES))

    def test_a_planted_finding_fails_every_run_and_its_neighbours_get_their_stamps(self):
        for name in self.FILES:
            for _ in range(2):
                self.assertEqual({(name, "readability-identifier-naming")}, self.findings(self.FILES | {name: BAD_NAME}, self.STAMPED))
            self.assertEqual(1, len(self.runs()))

    def test_another_configuration_or_tool_lints_everything_again(self):
        self.findings(self.FILES, self.STAMPED)
        for change in (lambda: self.write(".clang-tidy", CONFIGURATION + "# changed\n"),
                       lambda: self.write("cmake/build_settings.cmake", "# changed\n"), lambda: self.install_tool("19.2")):
            change()
            self.assertEqual(set(self.FILES), self.linted(self.FILES, self.STAMPED))


class InRepository(InProject):
    """Runs scripts/lint.sh, which owns the folder of stamps. Git sees only src/, so the other linters have no files."""

    def setUp(self):
        super().setUp()
        for script in ("scripts/lint.sh", "scripts/new-files.sh", "scripts/tidy.py", "scripts/vague_names.py"):
            self.write(script, (ROOT / script).read_text())
        self.write("scripts/lint-spared.txt", "")
        self.write(".venv/bin/python", f'#!/bin/sh\nexec "{sys.executable}" "$@"\n')
        self.write(".clang-format", "DisableFormat: true\n")
        self.write(".gitignore", "/*\n!/src\n")
        self.call("git", "init")
        self.write_sources({"src/a/b.hpp": "int answer();", "src/a/b.cpp": '#include "b.hpp"\nint f() { return answer(); }'})

    def lint(self, *options):
        self.write("runs", "")
        return self.call("env", f"HOME={self.folder}", "scripts/lint.sh", "build", *options)

    def lint_passes(self, *options):
        return self.lint(*options).returncode == 0


class FullLint(InRepository):
    def test_the_next_lint_repeats_nothing(self):
        self.assertTrue(self.lint_passes("--full"))
        self.assertTrue(self.lint_passes())
        self.assertEqual([], self.runs())

    def test_a_source_that_its_header_broke_fails_the_next_lint_too(self):
        self.assertTrue(self.lint_passes())
        self.write("src/a/b.hpp", "int renamed();")
        self.assertFalse(self.lint_passes("--full"))
        self.assertFalse(self.lint_passes())


class LastRelease(InRepository):
    """The release has a finding in an unchanged file, which shows whether that file is linted."""

    def setUp(self):
        super().setUp()
        self.write(".gitignore", "/*\n!/src\n!/CHANGELOG.md\n!/.clang-tidy\n")
        self.write_sources({"src/a/released.cpp": BAD_NAME})
        self.commit("## [Unreleased]\n")
        self.commit("## [0.1.0]\n")

    def commit(self, changelog):
        self.write("CHANGELOG.md", changelog)
        self.call("git", "add", "--all")
        self.call("git", "-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "--message=a").check_returncode()

    def reported(self, *options):
        return set(re.findall(r"src/a/(\w+)\.cpp:\d+:\d+: error", self.lint(*options).stdout))

    def test_only_a_full_run_lints_what_has_not_changed_since(self):
        self.assertTrue(self.lint_passes())
        self.assertEqual({"released"}, self.reported("--full"))

    def test_every_kind_of_change_is_linted(self):
        self.write_sources({"src/a/committed.cpp": BAD_NAME})
        self.commit("## [Unreleased]\n## [0.1.0]\n")
        self.write_sources({"src/a/untracked.cpp": BAD_NAME, "src/a/b.cpp": BAD_NAME})
        self.assertEqual({"committed", "untracked", "b"}, self.reported())

    def test_other_checks_lint_everything(self):
        self.write(".clang-tidy", CONFIGURATION + "# changed\n")
        self.assertEqual({"released"}, self.reported())

    def test_a_shallow_clone_lints_everything(self):
        self.write(".git/shallow", self.call("git", "rev-parse", "HEAD").stdout)
        self.assertEqual({"released"}, self.reported())


class VagueNames(InRepository):
    FAULTS = ("inline int local() { const int one = 1; return one; }",
              "int parameter(int what);",
              "inline int loop(const int (&numbers)[2]) { for (const int made : numbers) return made; return 0; }",
              "inline auto lambda() { return [](auto said) { return said; }; }",
              "inline int binding(const int (&pair)[2]) { const auto& [told, other] = pair; return told + other; }",
              "inline auto capture() { return [one = 1] { return one; }; }",
              "template <class T> T unused_template(T one) { return one; }")

    def reported_lines(self):
        done = self.lint()
        lines = re.findall(r"(?m)^(\S+:\d+):\d+: error: vague variable name", done.stdout)
        self.assertEqual(int(bool(lines)), done.returncode, done.stdout + done.stderr)
        return lines

    def test_each_planted_name_fails_every_run(self):
        for name in ("src/a/c.cpp", "src/a/c.hpp"):
            self.write_sources({"src/a/c.cpp": "", name: "\n".join(self.FAULTS)})
            for _ in range(2):
                self.assertEqual([f"{name}:{line}" for line, _ in enumerate(self.FAULTS, 1)], self.reported_lines())

    def test_a_spared_file_a_data_member_and_the_result_of_a_search_pass(self):
        self.write("scripts/lint-spared.txt", "src/a/old.hpp\n")
        self.write_sources({"src/a/old.hpp": "struct Finding { int what; };\nint search(int one);",
                            "src/a/c.cpp": '#include "old.hpp"\nint g(Finding f) { const int found = search(f.what); return found; }'})
        self.assertEqual([], self.reported_lines())

    def test_a_source_that_does_not_compile_is_not_taken_for_clean(self):
        self.write_sources({"src/a/c.cpp": '#include "missing.hpp"'})
        self.assertIn("lint: vague names: NOT clean", self.lint().stdout)


if __name__ == "__main__":
    unittest.main()
