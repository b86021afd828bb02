"""The scripts that record a release and that report a missing one, with a stand-in for Tempo and local git repositories."""

import re
import sys
import unittest

import yaml
from in_folder import InFolder
from rooms import ROOT

sys.path.insert(0, str(ROOT / "scripts"))
import record


class MissingReleases(InFolder):
    def repository(self, name, tags):
        git = ["git", "-C", self.folder / name, "-c", "user.name=test", "-c", "user.email=test@example.com"]
        (self.folder / name).mkdir()
        for command in (["init"], ["commit", "--allow-empty", "-m", "start"], *(["tag", tag] for tag in tags)):
            self.call(*git, *command).check_returncode()
        return self.folder / name

    def ask(self, tempo=("v2.10.8",), charts=()):
        repositories = self.repository("tempo", tempo), self.repository("charts", ["tempo-2.2.4", "tempo-distributed-1.61.3", *charts])
        done = self.call(sys.executable, ROOT / "scripts/missing_releases.py", *repositories)
        return done.returncode, done.stdout.splitlines()

    def test_candidates_other_charts_and_releases_before_the_records_are_not_missing(self):
        self.assertEqual((0, ["Every release is recorded."]),
                         self.ask(["v2.3.1", "v2.4.0", "v3.0.3", "v9.0.0-rc.1"], ["tempo-0.1.0", "tempo-vulture-9.0.0", "loki-9.0.0"]))

    def test_a_minor_a_patch_of_an_old_minor_and_each_chart_are_reported(self):
        self.assertEqual((1, ["Tempo: not recorded: 2.9.40, 9.2.0, 9.10.0", "chart tempo: not recorded: 2.2.40",
                              "chart tempo-distributed: not recorded: 90.0.0"]),
                         self.ask(["v9.10.0", "v9.2.0", "v2.9.40"], ["tempo-2.2.40", "tempo-distributed-90.0.0"]))

    def test_a_repository_without_a_release_is_an_error(self):
        self.assertEqual((2, []), self.ask(["release-1"]))

    def test_a_workflow_runs_it_on_a_schedule(self):
        text = (ROOT / ".github/workflows/missing-releases.yml").read_text()
        self.assertIn("schedule", yaml.load(text, yaml.BaseLoader)["on"])
        self.assertIn("scripts/missing_releases.py https://", text)


class Record(InFolder):
    def tempo(self, says, code=1):
        """A program that answers every question with these words, which are in the forms of Tempo 3.0."""
        (self.folder / "says").write_text(says)
        binary = self.folder / "tempo"
        binary.write_text(f"#!/bin/sh\ncat says >&2\nexit {code}\n")
        binary.chmod(0o755)
        return record.Tempo(binary, self.folder)

    def test_a_refusal_has_tempos_words_on_one_line(self):
        tempo = self.tempo("failed parsing config: failed to parse configFile tempo.yaml: yaml:\n  line 1: no\n")
        self.assertEqual("reject: yaml: line 1: no", tempo.on_config(b"").verdict())

    def test_warnings_are_no_refusal_in_either_format_of_the_log(self):
        for line in ('level=warn msg="{}" explain="why"\n', '{{"level":"warn","msg":"{}"}}\n'):
            tempo = self.tempo(line.format("-- CONFIGURATION WARNINGS --") + line.format(r"a \"b\""))
            self.assertEqual((None, ('a "b"',)), tempo.on_config(b""))

    def test_an_answer_that_is_not_understood_is_no_verdict(self):
        tempo = self.tempo("flag provided but not defined: -log.level\n", code=2)
        for ask in (tempo.on_config, tempo.on_overrides, lambda _: tempo.flags()):
            self.assertRaises(OSError, ask, b"")

    def test_a_flag_without_a_type_is_a_boolean(self):
        tempo = self.tempo("Usage:\n  -on\n    \tA switch -x\n  -size int\n    \tA number\n")
        self.assertEqual({"h": "boolean", "help": "boolean", "on": "boolean", "size": "integer"}, tempo.flags())

    def test_flags_come_go_and_return(self):
        table = ('// About.\nFLAG("back", VersionSet::between(v2_4, v2_6))\nFLAG("goes", VersionSet::since(v2_4), boolean)\n'
                 'FLAG("stays", VersionSet::since(v2_9))\n')
        flags = {"back": "", "comes": "boolean", "stays": ""}
        written = record.with_flags(table, "4.0", flags)
        self.assertEqual(["// About.", 'FLAG("back", VersionSet::between(v2_4, v2_6) | VersionSet::since(v4_0))',
                          'FLAG("comes", VersionSet::since(v4_0), boolean)', 'FLAG("goes", VersionSet::between(v2_4, v4_0), boolean)',
                          'FLAG("stays", VersionSet::since(v2_9))'], written.splitlines())
        self.assertEqual(written, record.with_flags(written, "4.0", flags))

    def test_the_committed_flags_are_in_the_form_that_the_script_writes(self):
        table = record.FLAGS.read_text()
        newest = dict(re.findall(r'FLAG\("(.+?)", .*since\(\w+\)(?:, (\w+))?\)', table))
        self.assertEqual(table, record.with_flags(table, "99.0", newest))

    def test_each_input_gets_a_verdict_and_only_a_changed_one_is_listed(self):
        cases = [{"name": "same", "yaml": "a", "tempo": {"3.0": "accept"}},
                 {"name": "refused", "yaml_base64": "/w==", "tempo": {"3.0": "accept"}},
                 {"name": "warned", "yaml": "c", "tempo": {"3.0": "accept"}}]
        ask = {b"a": record.Answer(None), b"\xff": record.Answer("no"), b"c": record.Answer(None, ("odd",))}.get
        self.assertEqual(["refused", "warned"], [line.split(":")[0] for line in record.update_verdicts(cases, "4.0", "3.0", ask)])
        self.assertEqual(["accept", "reject: no", "accept"], [case["tempo"]["4.0"] for case in cases])
        self.assertEqual({"4.0": ["odd"]}, cases[2]["warnings"])
        self.assertEqual([], list(record.update_verdicts(cases, "4.0", "3.0", ask)))


if __name__ == "__main__":
    unittest.main()
