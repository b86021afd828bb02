"""Each way to install the program gives one that works outside the checkout.

usage: tests/package/installed_test.py DIRECTORY     DIRECTORY: where scripts/package.sh put the packages
`make install` is run in a clone of HEAD, so it does not see uncommitted changes.
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests" / "functional"))
import program  # noqa: E402

TYPO = "overrides:\n  team-a:\n    ingestion: {rate_limit_byte: 1}\n"
REVIEW = ROOT / "tests/golden/component-gets-three-annotations/review.json"


def call(*command, **options):
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr
    return done.stdout


class Installed(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.architecture = call("dpkg", "--print-architecture").strip()

    def assert_works(self, binary):
        self.enterContext(mock.patch.object(program, "BINARY", str(binary)))
        for arguments in (["--version"], ["help"], ["help", "check"]):
            self.assertIn("tempo-admission", call(binary, *arguments, cwd=self.folder))
        self.assertEqual(call(binary, "version"), call(binary.with_name("kubectl-tempo_admission"), "version"))
        self.assertIn("commit " + call("git", "rev-parse", "HEAD", cwd=ROOT)[:8], call(binary, "version").splitlines())
        checked = program.run("check", "--overrides", "-", stdin=TYPO, cwd=self.folder)
        self.assertEqual(1, checked.returncode)
        self.assertIn(b"did you mean 'rate_limit_bytes'", checked.stdout)
        with program.Serve(program.make_certificates(self.folder / "certs"), self.folder / "log") as server:
            self.assertEqual("JSONPatch", server.post("mutate", REVIEW.read_bytes()).review["patchType"])

    def assert_documented(self, share):
        for pattern in ("man/man1/tempo-admission.1*", "bash-completion/*/tempo-admission", "zsh/*/_tempo-admission", "fish/*/*.fish"):
            (file,) = share.glob(pattern)
            self.assertGreater(file.stat().st_size, 1000, file)

    def test_the_deb(self):
        (package,) = packages.glob(f"*_{self.architecture}.deb")
        call("dpkg-deb", "--extract", package, self.folder)
        self.assert_works(self.folder / "usr/bin/tempo-admission")
        self.assert_documented(self.folder / "usr/share")

    def test_the_tarball(self):
        (package,) = packages.glob(f"*-linux-{self.architecture}-*.tar.gz")
        call("tar", "--extract", "--strip-components=1", "--file", package, "--directory", self.folder)
        self.assert_works(self.folder / "tempo-admission")

    def test_make_install_in_a_clone_that_is_then_removed(self):
        with tempfile.TemporaryDirectory() as clone:
            call("git", "clone", ROOT.as_uri(), clone)
            call("make", "install", "PREFIX=/opt/tempo", f"DESTDIR={self.folder}", cwd=clone)
        self.assert_works(self.folder / "opt/tempo/bin/tempo-admission")
        self.assert_documented(self.folder / "opt/tempo/share")

    def test_the_bill_of_materials_is_one_that_github_attests_and_trivy_reads(self):
        (package,) = packages.glob(f"*_{self.architecture}.deb")
        call("dpkg-deb", "--extract", package, self.folder)
        first, second = (call(ROOT / "scripts/sbom.py", self.folder / "usr/bin/tempo-admission") for _ in range(2))
        self.assertEqual(first, second)
        bill = json.loads(first)
        self.assertRegex(bill["serialNumber"], r"^urn:uuid:[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$")
        (system,) = (component for component in bill["components"] if component["type"] == "operating-system")
        (below,) = (entry["dependsOn"] for entry in bill["dependencies"] if entry["ref"] == system["bom-ref"])
        self.assertEqual({component["bom-ref"] for component in bill["components"]} - {system["bom-ref"]}, set(below))


if __name__ == "__main__":
    packages = Path(sys.argv.pop(1)).resolve()
    unittest.main()
