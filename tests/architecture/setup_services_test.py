"""The set-up leaves the machine's services and its policy-rc.d as they were."""

import os
import signal
import unittest

from in_folder import PATIENCE_SECONDS
from private_apt import PrivateApt

# Like Debian's own scripts, this enables the service, and starts it unless policy-rc.d forbids that.
POSTINST = """\
#!/bin/sh
cd "{system}"
{before}
touch enabled/{name}
if [ ! -x usr/sbin/policy-rc.d ] || usr/sbin/policy-rc.d {name} start; then touch active/{name}; fi
ls active >> ever-active
"""
PAUSE = "touch paused; while [ -e paused ]; do sleep 0.01; done"


class Services(PrivateApt):
    def require_service(self, name, group="e2e", before=""):
        self.require(**{group: name})
        self.publish(name, files={"DEBIAN/postinst": POSTINST.format(system=self.system, name=name, before=before)})

    def services(self):
        return {f"{file.parent.name} {file.name}" for state in ("enabled", "active") for file in (self.system / state).iterdir()}

    def test_a_new_service_is_neither_started_nor_enabled(self):
        for name, group in (("nginx", "e2e"), ("prometheus", "e2e"), ("docker-registry", "release")):
            self.require_service(name, group)
            self.set_up(group)
        self.assertEqual((set(), "", False), (self.services(), (self.system / "ever-active").read_text(), self.policy_file.exists()))

    def test_the_users_own_service_stays_enabled_and_running(self):
        for state in ("enabled", "active"):
            self.write(f"system/{state}/nginx", "")
        self.require_service("nginx")
        self.set_up("e2e")
        self.assertEqual({"enabled nginx", "active nginx"}, self.services())

    def test_the_hook_of_needrestart_is_suspended(self):
        # needrestart's hook, apt-pinvoke, does nothing if this variable is set. Like the real sudo, this one drops the variable.
        hook = f"echo ${{NEEDRESTART_SUSPEND:-restart}} >> {self.system}/needrestart"
        self.write("system/etc/apt/apt.conf.d/99needrestart", f'DPkg::Post-Invoke {{ "{hook}"; }};\n')
        self.write("bin/sudo", '#!/bin/sh\nexec env --unset NEEDRESTART_SUSPEND "$@"\n')
        self.require(build="viewer")
        self.publish("viewer")
        self.set_up("build")
        self.assertEqual({"1"}, set((self.system / "needrestart").read_text().split()))

    def test_the_groups_of_the_readme_write_no_policy(self):
        self.require(build="viewer", run="viewer", test="viewer")
        self.publish("viewer", files={"DEBIAN/postinst": f'#!/bin/sh\ntest ! -e "{self.policy_file}"\n'})
        for name in ("tests/requirements.txt", ".venv/tests-requirements.txt"):
            self.write(name, "")
        self.set_up("build", "run", "test")
        self.assertIn("viewer", self.installed())

    def test_the_users_own_policy_is_kept_and_a_service_that_it_allows_is_stopped(self):
        self.write(self.policy_file, "#!/bin/sh\n")
        self.require_service("nginx")
        self.set_up("e2e")
        self.assertEqual(("#!/bin/sh\n", set()), (self.policy_file.read_text(), self.services()))

    def test_a_policy_that_replaces_ours_is_kept(self):
        self.require_service("nginx", before="echo 'exit 101' > usr/sbin/policy-rc.d")
        self.set_up("e2e")
        self.assertEqual("exit 101\n", self.policy_file.read_text())

    def test_an_interrupted_installation_is_completed_and_cleaned_up(self):
        self.require_service("nginx", before=PAUSE)
        for number in (signal.SIGINT, signal.SIGHUP, signal.SIGTERM):
            with self.subTest(number.name):
                process = self.start("scripts/setup.sh", "e2e")
                self.wait_while_running(process, (self.system / "paused").exists)
                os.killpg(process.pid, number)
                (self.system / "paused").unlink()
                self.assertEqual(128 + number, process.wait(PATIENCE_SECONDS))
                self.assertEqual(({"nginx": "1"}, set(), False), (self.installed(), self.services(), self.policy_file.exists()))
                self.apt_get("purge", "nginx")

    def test_a_policy_that_a_power_cut_leaves_behind_blocks_no_other_program(self):
        self.require_service("nginx", before="cp usr/sbin/policy-rc.d leftover")
        self.set_up("e2e")
        # invoke-rc.d puts the action in parentheses if the service is disabled.
        self.assertEqual([0, 101], [self.call(self.system / "leftover", "cron", action).returncode for action in ("restart", "(start)")])


if __name__ == "__main__":
    unittest.main()
