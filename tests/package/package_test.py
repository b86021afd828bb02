"""What scripts/package.sh makes runs where nothing but glibc is installed.

usage: tests/package/package_test.py DIRECTORY [ROOT]
    DIRECTORY: where the packages are; ROOT: Debian's arm64 libraries, to test the arm64 packages under qemu-user
"""

import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest
from pathlib import Path

GLIBC = re.compile(r"(ld-linux.*|lib(c|m|dl|rt|pthread|resolv|util))\.so\.\d+")
REFUSED = """
apiVersion: v1
kind: ConfigMap
metadata: {name: tempo-runtime, namespace: tempo, labels: {app.kubernetes.io/name: tempo}}
data:
  overrides.yaml: |
    overrides:
      team-a:
        ingestion: {rate_limit_byte: 1}
"""
EMULATOR = "qemu-aarch64-static"
packages = Path("build/package")
arm64_root = None


def architecture():
    if arm64_root:
        return "arm64"
    return subprocess.run(["dpkg", "--print-architecture"], capture_output=True, text=True, check=True).stdout.strip()


def the_one(pattern):
    found = sorted(packages.glob(pattern))
    assert len(found) == 1, f"expected one {pattern} in {packages}, found {len(found)}"
    return found[0]


def run(program, *arguments, **environment):
    emulator = [shutil.which(EMULATOR), "-L", arm64_root] if arm64_root else []
    command = [*emulator, program, *arguments]
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=True).stdout


def loaded_libraries(program):
    """Name and path of what the loader finds, with no help from the environment."""
    lines = run(program, LD_TRACE_LOADED_OBJECTS="1")
    return dict(re.findall(r"^\s*(?:(\S+) => )?(/\S+|not found)", lines, re.MULTILINE))


class Tarball(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)
        with tarfile.open(the_one(f"*-linux-{architecture()}-*.tar.gz")) as archive:
            archive.extractall(self.root)
        (self.home,) = self.root.iterdir()
        self.program = self.home / "tempo-admission"

    def lay_out_glibc(self):
        for name, path in loaded_libraries(self.program).items():
            if GLIBC.fullmatch(Path(name or path).name):
                self.lay_out((arm64_root or Path("/")) / path.lstrip("/"), path)

    def lay_out(self, file, inside):
        copy = self.root / inside.lstrip("/")
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_bytes(file.read_bytes())
        copy.chmod(0o755)

    def run_in_bare_root(self, *arguments, stdin=""):
        inside = "/" + str(self.program.relative_to(self.root))
        # The loader reads this link to learn what $ORIGIN is; a real /proc would need a privilege to mount it.
        link = self.root / "proc/self/exe"
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(inside)
        as_root = [] if os.geteuid() == 0 else ["unshare", "--map-root-user"]
        emulator = []
        if arm64_root:
            self.lay_out(Path(shutil.which(EMULATOR)), EMULATOR)
            emulator = ["/" + EMULATOR]
        command = [*as_root, "chroot", self.root, *emulator, inside, *arguments]
        environment = {"PATH": os.environ["PATH"]}
        return subprocess.run(command, env=environment, input=stdin, capture_output=True, text=True, timeout=60)

    def test_every_library_but_glibcs_comes_from_its_own_folder(self):
        elsewhere = {
            name: path
            for name, path in loaded_libraries(self.program).items()
            if not GLIBC.fullmatch(Path(name or path).name) and Path(path).parent.resolve() != (self.home / "lib").resolve()
        }
        self.assertEqual({}, elsewhere)

    def test_no_library_is_bundled_that_the_program_does_not_load(self):
        self.assertLessEqual({library.name for library in (self.home / "lib").iterdir()}, set(loaded_libraries(self.program)))

    def test_reports_its_version_where_only_glibc_is_installed(self):
        self.lay_out_glibc()
        result = self.run_in_bare_root("version")
        self.assertEqual((0, ""), (result.returncode, result.stderr))
        self.assertIn(result.stdout.split()[1], self.home.name)

    def test_refuses_a_manifest_where_only_glibc_is_installed(self):
        self.lay_out_glibc()
        result = self.run_in_bare_root("check", "-", stdin=REFUSED)
        self.assertEqual(1, result.returncode, result.stderr)
        self.assertIn("[overrides/unknown-field]", result.stdout)

    def test_brings_a_license_for_every_library(self):
        self.assertTrue((self.home / "LICENSE").is_file())
        self.assertTrue(list((self.home / "licenses").iterdir()))

    def test_names_the_oldest_glibc_that_every_file_runs_on(self):
        files = [self.program, *(self.home / "lib").iterdir()]
        symbols = subprocess.run(["readelf", "--version-info", "--wide", *files], capture_output=True, text=True, check=True)
        wanted = {tuple(map(int, v.split("."))) for v in re.findall(r"GLIBC_([\d.]+)", symbols.stdout)}
        named = tuple(map(int, re.search(r"-glibc([\d.]+)$", self.home.name).group(1).split(".")))
        self.assertEqual(max(wanted), named)


class DebianPackage(unittest.TestCase):
    def setUp(self):
        self.package = the_one(f"*_{architecture()}.deb")

    def test_depends_on_debians_own_library_packages(self):
        depends = subprocess.run(
            ["dpkg-deb", "--field", self.package, "Depends"], capture_output=True, text=True, check=True
        ).stdout
        names = {entry.split()[0] for entry in depends.split(",")}
        for library in ("libc6", "libssl3", "libyaml-0-2", "libre2-"):  # the rest of a name depends on the release
            self.assertTrue(any(name.startswith(library) for name in names), f"{library} in {names}")

    def test_the_packed_program_runs(self):
        with tempfile.TemporaryDirectory() as root:
            subprocess.run(["dpkg-deb", "--extract", self.package, root], check=True)
            said = run(f"{root}/usr/bin/tempo-admission", "version")
            self.assertTrue(said.startswith("tempo-admission "), said)


if __name__ == "__main__":
    if len(sys.argv) > 1:
        packages = Path(sys.argv.pop(1))
    if len(sys.argv) > 1:
        arm64_root = Path(sys.argv.pop(1))
    unittest.main()
