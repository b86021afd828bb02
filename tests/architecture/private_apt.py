"""The base of the tests of scripts/setup.sh, which run the real apt and dpkg on a system in a temporary folder."""

import re
import shutil
import unittest

from in_folder import InFolder
from rooms import ROOT

APT_CONFIG = """\
Dir "{system}";
Dir::State::status "{system}/var/lib/dpkg/status";
DPkg::Options {{ "--root={system}"; "--log=/dev/null"; "--force-not-root"; "--force-bad-path"; "--force-script-chrootless"; }};
APT::Sandbox::User "root";
"""
SYSTEM_FOLDERS = ["etc/apt/apt.conf.d", "etc/apt/preferences.d", "etc/apt/sources.list.d", "var/cache/apt/archives/partial",
                  "var/lib/apt/lists/partial", "var/lib/dpkg/updates", "var/log/apt", "usr/sbin", "enabled", "active"]
# A service is enabled or active if it has a file in the folder of that name.
SYSTEMCTL = """\
#!/bin/sh
case $1 in
    is-*) test -e "{system}/${{1#is-}}/$2" ;;
    disable) rm "{system}/enabled/$2" ;;
    stop) rm "{system}/active/$2" ;;
    *) exit 2 ;;
esac
"""


@unittest.skipUnless(shutil.which("apt-get"), "this system has no apt")
class PrivateApt(InFolder):
    """The folder has a copy of the set-up, a repository of packages, and the system in which apt installs them."""

    def setUp(self):
        super().setUp()
        self.system, self.repository = self.folder / "system", self.folder / "repository"
        self.policy_file = self.system / "usr/sbin/policy-rc.d"
        for folder in (self.repository, *(self.system / name for name in SYSTEM_FOLDERS)):
            folder.mkdir(parents=True)
        for script in ROOT.glob("scripts/setup*.sh"):
            self.write(f"scripts/{script.name}", script.read_text().replace("/usr/sbin/policy-rc.d", str(self.policy_file)))
        self.write("apt.conf", APT_CONFIG.format(system=self.system))
        self.write("system/etc/apt/sources.list", f"deb [trusted=yes] copy:{self.repository} ./\n")
        self.write("system/var/lib/dpkg/status", "")
        self.write("bin/sudo", '#!/bin/sh\nexec "$@"\n')
        self.write("bin/systemctl", SYSTEMCTL.format(system=self.system))
        self.write("repository/Packages", "")

    def variables(self, path=None):
        return super().variables(path) | {"APT_CONFIG": str(self.folder / "apt.conf"), "DPKG_ADMINDIR": str(self.system / "var/lib/dpkg")}

    def require(self, **entries_by_group):
        """Replaces the packages of groups in the copy of the set-up."""
        script = (self.folder / "scripts/setup.sh").read_text()
        for group, entries in entries_by_group.items():
            script = re.sub(rf'\[{group}\]="[^"]*"', f'[{group}]="{entries}"', script)
        self.write("scripts/setup.sh", script)

    def publish(self, name, version="1", files=None, **fields):
        """Builds a package, and adds it to the repository."""
        tree, package = self.folder / f"{name}_{version}", self.repository / f"{name}_{version}.deb"
        fields = {"Package": name, "Version": version, "Architecture": "all", "Maintainer": "a", "Description": "a"} | fields
        control = "".join(f"{key}: {text}\n" for key, text in fields.items())
        for path, text in {"DEBIAN/control": control, **(files or {})}.items():
            self.write(tree / path, text)
        (tree / "DEBIAN").chmod(0o755)
        self.call("dpkg-deb", "--root-owner-group", "-Znone", "--build", tree, package).check_returncode()
        digest = self.call("sha256sum", package).stdout.split()[0]
        with (self.repository / "Packages").open("a") as index:
            index.write(f"{control}Filename: ./{package.name}\nSize: {package.stat().st_size}\nSHA256: {digest}\n\n")

    def apt_get(self, *arguments):
        self.call("apt-get", "update").check_returncode()
        done = self.call("apt-get", "--yes", *arguments)
        self.assertEqual(0, done.returncode, done.stderr)

    def installed(self):
        """Returns the version of each package that is completely installed."""
        listing = self.call("dpkg-query", "--show", "--showformat=${db:Status-Status} ${Package} ${Version}\n").stdout
        return dict(re.findall(r"(?m)^installed (\S+) (\S+)", listing))

    def set_up(self, *groups, exit_code=0):
        """Runs the set-up, and returns all its output."""
        done = self.call("scripts/setup.sh", *groups)
        self.assertEqual(exit_code, done.returncode, done.stdout + done.stderr)
        return done.stdout + done.stderr
