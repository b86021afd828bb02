"""An ordinary user with sudo runs the project's commands on a workstation that is already in use.

This program changes packages, services and users, so it only runs in the temporary system that run.sh creates.
"""

import contextlib
import json
import os
import pty
import re
import select
import subprocess
import sys
from pathlib import Path

USER = "ann"
HOME = Path("/home") / USER
PROJECT = HOME / "My Projects/tempo-admission"
POLICY_FILE = Path("/usr/sbin/policy-rc.d")
AS_USER = ["runuser", "--user", USER, "--", "env", f"--chdir={PROJECT}", "PATH=/usr/local/bin:/usr/bin", "NO_COLOR=1"]
SILENCE_SECONDS = 600

# The instructions of the Go yq tell users to download it to this path, where no package owns it.
OTHER_YQ = Path("/usr/bin/yq")
USERS_FILES = {
    OTHER_YQ: '#!/bin/sh\necho "Error: lexer: invalid input text" >&2\nexit 1\n',
    HOME / ".gitconfig": "[tag]\ngpgSign = true\n[commit]\ngpgSign = true\n",
    Path("/etc/apt/sources.list.d/vendor.list"): "deb file:/srv/retired-vendor stable main\n",
    Path("/etc/systemd/system/prometheus.service"): "[Service]\nExecStart=/opt/prometheus\n[Install]\nWantedBy=multi-user.target\n",
}


def output_of(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def require(condition, problem):
    if not condition:
        sys.exit(f"workstation: {problem}")


def installed_packages():
    return set(re.findall(r"(?m)^ii +(\S+)", output_of("dpkg-query", "--show", "--showformat=${db:Status-Abbrev} ${Package}\n")))


def enabled_services():
    return set(re.findall(r"(?m)^\S+\.service", output_of("systemctl", "list-unit-files", "--state=enabled")))


def prepare_workstation():
    output_of("useradd", "--create-home", USER)
    Path("/etc/sudoers.d/user").write_text(f'Defaults env_keep += "http_proxy https_proxy no_proxy"\n{USER} ALL=(ALL) NOPASSWD: ALL\n')
    for path, text in USERS_FILES.items():
        path.write_text(text)
    OTHER_YQ.chmod(0o755)
    output_of("systemctl", "enable", "--quiet", "prometheus")

    # The archive has no .git, and Git writes the commit into one of its files, as in a download from GitHub.
    output_of("git", "add", "--all")
    output_of("git", "-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "--allow-empty", "--message=Add the work tree")
    output_of("git", "archive", "--output=/tmp/download.zip", "HEAD")
    PROJECT.mkdir(parents=True)
    output_of("unzip", "/tmp/download.zip", "-d", PROJECT)
    output_of("chown", "--recursive", f"{USER}:", HOME)


@contextlib.contextmanager
def step(title):
    """Checks that the step leaves the user's packages, services and files as they were, even if the step fails."""
    print(f"workstation: {title}")
    packages, services = installed_packages(), enabled_services()
    try:
        yield
    finally:
        removed = packages - installed_packages()
        require(not removed, f"these packages were removed: {' '.join(sorted(removed))}")
        changed = services ^ enabled_services()
        require(not changed, f"these services were enabled or disabled: {' '.join(sorted(changed))}")
        require(not POLICY_FILE.exists(), f"{POLICY_FILE} was left behind")
        require(not output_of("dpkg", "--audit"), "packages were left half installed")
        for path, text in USERS_FILES.items():
            require(path.read_text() == text, f"{path} was overwritten")


def run_as_user(*command):
    """Shows the command's output while it runs, and returns it."""
    lines = []
    with subprocess.Popen([*AS_USER, *command], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace") as process:
        for line in process.stdout:
            print(line, end="")
            lines.append(line)
    require(process.returncode == 0, f"'{' '.join(command)}' exited with {process.returncode}")
    return "".join(lines)


def check_demo():
    output = run_as_user("make", "run", "DEMO=--once")
    decisions = re.findall(r"(?m)^   (allowed|refused)", output)
    require(decisions == ["allowed", "allowed", "refused", "allowed"], f"the demo showed the decisions {decisions}")


def check_compiled_boost():
    included = output_of(*AS_USER, "ninja", "-C", "build/release", "-t", "deps")
    require("boost/beast" in included and not re.search(r"(?m)^ */usr/include/boost/", included), "the build included the system's Boost")
    sbom = json.loads(output_of(*AS_USER, "scripts/sbom.py", "build/release/tempo-admission"))
    versions = [component["version"] for component in sbom["components"] if "boost" in component["name"]]
    require(len(versions) == 1 and versions[0].startswith("1.81."), f"the SBOM lists Boost {versions}")


def check_installation():
    run_as_user("sudo", "make", "install")
    run_as_user("tempo-admission", "version")
    not_owned = output_of("find", PROJECT, "!", "-user", USER)
    require(not not_owned, f"these files do not belong to the user:\n{not_owned}")


def read_terminal(terminal):
    """Returns the next output, or nothing if every process has closed the terminal."""
    require(select.select([terminal], [], [], SILENCE_SECONDS)[0], f"the set-up printed nothing for {SILENCE_SECONDS} s")
    try:
        return os.read(terminal, 65536)
    except OSError:
        return b""


def interrupt_setup(how):
    """Interrupts the set-up of the group e2e in a terminal, after nginx is unpacked and before it is configured."""
    # The set-up inherits the writing end of this pipe, so the reading end becomes readable when the set-up has exited.
    all_exited, held_by_setup = os.pipe()
    os.set_inheritable(held_by_setup, True)
    child, terminal = pty.fork()
    if child == 0:
        # runuser would handle the signals itself, and a job in the background starts with SIGINT ignored.
        as_user = ["setpriv", f"--reuid={USER}", f"--regid={USER}", "--init-groups", "env", "--default-signal"]
        os.execvp(as_user[0], [*as_user, PROJECT / "scripts/setup.sh", "e2e"])
    os.close(held_by_setup)
    shown = b""
    while b"Unpacking nginx" not in shown:
        require(output := read_terminal(terminal), f"apt's progress did not appear:\n{shown.decode(errors='replace')}")
        shown += output
    require(POLICY_FILE.exists(), "nothing kept the new services from starting")
    if how == "Ctrl-C":
        os.write(terminal, b"\x03")
        while read_terminal(terminal):
            pass
    os.close(terminal)
    require(select.select([all_exited], [], [], SILENCE_SECONDS)[0], "the set-up did not end")
    require(os.waitpid(child, 0)[1] != 0, "the set-up ignored the interruption")


def main():
    require(Path("/.temporary-system").exists(), "start this program with tests/workstation/run.sh")
    prepare_workstation()
    with step("make run"):
        check_demo()
    with step("sudo make install"):
        check_installation()
    with step("make test"):
        run_as_user("make", "test")
        check_compiled_boost()
    # These steps come last, because their packages could hide one that the commands above fail to install.
    for how in ("Ctrl-C", "a closed terminal"):
        with step(f"the group e2e, interrupted by {how}"):
            interrupt_setup(how)
        output_of("apt-get", "purge", "--yes", "nginx", "nginx-common", "prometheus")
        output_of("systemctl", "enable", "--quiet", "prometheus")
    with step("the group release"):
        run_as_user("scripts/setup.sh", "release")
    print("workstation: all steps passed")


if __name__ == "__main__":
    main()
