"""Types the pages' commands on a real node, and looks at what only a kubelet can show. Runs inside the virtual machine.

Between two steps of a page, only the page's own commands wait for the webhook.
"""

import json
import re
import subprocess
import time
from pathlib import Path

BLOCK = re.compile(r"^```(sh)?\n(.*?)^```$", re.DOTALL | re.MULTILINE)
PATIENCE_SECONDS = 1200
VALUES = Path("policy-values.yaml")
RAISE_RATE = "sed s/15000000/{}/ tempo-runtime.yaml | kubectl replace --dry-run=server -f -\n".format
PREPARE_CLUSTER = """\
kubectl create namespace tempo
kubectl create namespace tempo-admission
kubectl label namespace tempo-admission pod-security.kubernetes.io/enforce=restricted
"""
STORE_TENANTS = """\
kubectl -n tempo create configmap tenants --from-literal 'overrides.yaml=overrides: {}'
kubectl -n tempo label configmap tenants app.kubernetes.io/name=tempo
"""
# Tempo 3.0 has no `ingester`. Without replicas, the node needs no image of Tempo.
UPGRADED_TEMPO = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: old-config}
data: {tempo.yaml: "{ingester: {max_block_duration: 9m}, storage: {trace: {backend: local, local: {path: /var/tempo}}}}"}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: upgraded, labels: {app.kubernetes.io/name: tempo}}
spec:
  replicas: 0
  selector: {matchLabels: {app: upgraded}}
  template:
    metadata: {labels: {app: upgraded}}
    spec:
      containers:
        - {name: tempo, image: "grafana/tempo:3.0.3", args: [-config.file=/conf/tempo.yaml], volumeMounts: [{name: conf, mountPath: /conf}]}
      volumes: [{name: conf, configMap: {name: old-config}}]
"""


def sections(page):
    parts = re.split(r"(?m)^##+ (.*)$", Path(page).read_text())
    return dict(zip(parts[1::2], parts[2::2], strict=True))


def commands_of(page, heading):
    return re.findall(r"(?ms)^```sh\n(.*?)^```$", sections(page)[heading])


def shell(commands):
    return subprocess.run(["bash", "-ec", commands.replace("REGISTRY", "localhost")], text=True, timeout=PATIENCE_SECONDS,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)


def run(commands):
    return shell(commands).stdout


def tried(commands):
    """Shows the commands and returns their output, also if they fail."""
    printed = run(commands)
    print(f"$ {commands}{printed}")
    return printed


def typed(commands):
    """Shows the commands and returns their output. They must succeed."""
    done = shell(commands)
    print(f"$ {commands}{done.stdout}")
    assert done.returncode == 0
    return done.stdout


def wait_until(condition, what):
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        assert time.monotonic() < deadline, f"waited in vain until {what}"
        time.sleep(5)
    print(f"node: {what}")


def objects(kind):
    return json.loads(subprocess.check_output(["kubectl", "-n", "tempo-admission", "get", kind, "-o", "json"]))["items"]


def names(kinds):
    return subprocess.check_output(["kubectl", "-n", "tempo-admission", "get", kinds, "-o", "name"], text=True)


def follow(section):
    """Each block of the section is a command, or a part of what that printed."""
    printed = ""
    for is_command, block in BLOCK.findall(section):
        if not is_command:
            assert block.strip("\n") in printed, f"the page shows\n{block}"
            continue
        printed = tried(block)


def upgrade_with(page, heading, more_values=""):
    """Appends the section's values, whose keys must be new to the file, and types its commands."""
    values, commands = re.search(r"(?s)# Add to \S+\n(.*?)```\n\n```sh\n(.*?)```", sections(page)[heading]).groups()
    VALUES.write_text(VALUES.read_text() + values + more_values)
    typed(commands)


def requirements():
    return sections("docs/production.md")["Resource quotas"]


def set_quota(column):
    """Gives the webhook's namespace exactly the quota in that column of the manual's table."""
    heading, _, *rows = ([cell.strip("` ") for cell in row.split("|")] for row in re.findall(r"(?m)^ *\|(.*)\|$", requirements()))
    totals = ",".join(f"{row[0]}={row[heading.index(column)]}" for row in rows)
    typed(f"kubectl -n tempo-admission create quota documented --hard {totals} --dry-run=client -o yaml | kubectl apply -f -\n")


def install():
    typed(*commands_of("docs/install.md", "2. Write your first policy"))
    helm, scan = commands_of("docs/install.md", "3. Install in audit mode")
    typed(helm)
    assert "May I enforce? Yes." in typed(scan)


def check_scan_in_a_pod():
    scan, clean_up = commands_of("docs/scan.md", "In a pod")
    report = typed(scan)
    assert "May I enforce? Not known." in report and "Every namespace is ready." in report
    answer = typed(*commands_of("docs/scan.md", "Test the webhook with kubectl"))
    assert re.findall(r"probe: phase=(\w+) mode=audit", answer) == ["mutate", "validate"]
    typed(clean_up)
    assert "scan-by-hand" not in names("pods,serviceaccounts,clusterroles,clusterrolebindings")


def check_scanner():
    """The quota is on `limits.cpu` too, so the scanner gets the limit that the requirements give."""
    set_quota("with the scanner")
    resources = re.search(r"`scan: \{(resources: .*)\}`", requirements())[1]
    upgrade_with("docs/scan.md", "In the background", f"  {resources}\n")
    address, = (pod["status"]["podIP"] for pod in objects("pods") if "scan" in pod["metadata"]["name"])
    wanted = ("tempo_admission_scan_complete 1\n", "tempo_admission_scan_judged_objects 3\n")
    wait_until(lambda: all(line in run(f"curl -s http://{address}:8080/metrics") for line in wanted),
               "the scanner has judged the three stored objects with its service account")


def check_reload():
    """The new cap stays above Tempo's default rate, or it would refuse each tempo.yaml of the later steps."""
    upgrade, = commands_of("docs/operations.md", "Changing the policy")
    confirm, = commands_of("docs/operations.md", "Confirm that the policy is loaded")
    before = names("pods")
    started = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime())
    typed(f"sed -i 's/max: 50MB/max: 40MB/' policy-values.yaml\n{upgrade}")

    def pods_with_a_newer_line():
        return {pod for pod, logged in re.findall(r'(?m)^\[(\S+)\] .*"time":"([^"]+)"', tried(confirm)) if logged > started}

    wait_until(lambda: len(pods_with_a_newer_line()) == 2, "the page's command shows that both pods have loaded the policy")
    assert "at most 40MB" in tried(RAISE_RATE(45000000))
    assert names("pods") == before


def check_logs_beside_a_waiting_pod():
    """A wrong image leaves a new pod waiting, while the old ones serve. "Try it" has created the tenant `shop`."""
    def is_waiting(pod):
        return any("waiting" in container["state"] for container in pod["status"].get("containerStatuses", []))

    typed("kubectl -n tempo-admission set image deployment/tempo-admission tempo-admission=localhost/tempo-admission:missing\n")
    wait_until(lambda: any(map(is_waiting, objects("pods"))), "a pod waits for its image")
    command, = commands_of("docs/operations.md", "Who changed a limit")
    assert "BadRequest" in tried(command.replace(" --ignore-errors", ""))
    assert '"namespace":"tempo-trial"' in typed(f"set -o pipefail\n{command}")
    typed("kubectl -n tempo-admission rollout undo deployment/tempo-admission\n")
    wait_until(lambda: not any(map(is_waiting, objects("pods"))), "the waiting pod is gone")


def check_deleted_pods():
    """The webhook fails closed, but must not stand in the way of its own pods. The cordon makes the outage last."""
    typed("kubectl cordon node\nkubectl -n tempo-admission delete pods -l app.kubernetes.io/component=webhook\n")
    assert "failed calling webhook" in tried(RAISE_RATE(60000000))
    typed("kubectl uncordon node\n")
    wait_until(lambda: "[tenants/" in run(RAISE_RATE(60000000)), "new pods enforce the policy, without any repair")
    wait_until(lambda: all(one["status"].get("readyReplicas") == one["spec"]["replicas"] for one in objects("deployments")),
               "all pods are back")


def go_back_to_audit_mode():
    """Each dry run may reach another pod, so it is sent several times."""
    VALUES.write_text(re.sub(r"(?m)^mode: .*\n", "", VALUES.read_text()))
    typed(*commands_of("docs/install.md", "4. Enforce"))
    typed(RAISE_RATE(60000000) * 3)
    assert "mode=audit" in typed(*commands_of("docs/scan.md", "Test the webhook with kubectl"))


def check_rollout():
    """An emulated processor may miss the deadline for reading a ConfigMap, so the workload is created until it is refused."""
    Path("upgraded.yaml").write_text(UPGRADED_TEMPO)
    create = "kubectl -n tempo delete deployment upgraded --ignore-not-found; kubectl -n tempo apply -f upgraded.yaml\n"
    wait_until(lambda: re.search(r"is invalid: .*manifest/would-not-start", tried(create)),
               "the webhook has read a ConfigMap with its service account, and refused the workload")


def check_retry():
    """A refused file leaves the pod alone, and the upgrade after its confirmation starts one on the new file."""
    upgrade = "helm upgrade --install printer node/printer --namespace tempo --set retention={}\n".format
    pods = "kubectl -n tempo get pods,replicasets -l app=printer -o name"
    typed(upgrade("720h"))
    wait_until(lambda: "720h" in run("kubectl -n tempo logs deployment/printer"), "the pod has printed its file")
    before = run(pods)
    refusal = tried(upgrade("168h"))
    assert "manifest/config-not-stored" in refusal and run(pods) == before
    typed(re.search(r"kubectl -n \S+ create configmap .*?--field-manager=[\w-]+", refusal)[0] + "\n")
    wait_until(lambda: "STATUS: deployed" in run(upgrade("168h")), "the confirmed upgrade has passed")
    wait_until(lambda: "168h" in run("kubectl -n tempo logs deployment/printer"), "a new pod has printed the new file")


def check_provisioning():
    commands, secrets = (block for _, block in BLOCK.findall(sections("docs/provisioning.md")["Walk-through with the gateway"])[:2])
    assert secrets in typed(commands)


def processes():
    return [Path("/proc", pid) for pid in run("busybox pidof tempo-admission").split()]


def check_tokens():
    """A process has a token of its service account only if it reads from the API server."""
    assert processes()
    for process in processes():
        command = (process / "cmdline").read_bytes()
        reads = b"scan" in command or b"--read-configmaps" in command
        assert ("serviceaccount" in (process / "mounts").read_text()) == reads, command


def check_restrictions():
    """No container was restarted, and each process is as restricted as the chart says."""
    containers = [one for pod in objects("pods") for one in pod["status"]["containerStatuses"]]
    assert [one["restartCount"] for one in containers] == [0, 0, 0]
    assert len(processes()) == len(containers)
    for process in processes():
        for line in ("Uid:\t65532", "CapEff:\t0000000000000000", "NoNewPrivs:\t1", "Seccomp:\t2"):
            assert line in (process / "status").read_text(), line
        assert re.search(r"(?m)^\S+ / \S+ ro,", (process / "mounts").read_text())
    check_tokens()


def main():
    typed(PREPARE_CLUSTER + STORE_TENANTS)
    set_quota("without the scanner")
    install()
    check_tokens()
    check_scan_in_a_pod()
    upgrade_with("docs/install.md", "4. Enforce")
    follow(sections("docs/install.md")["Try it"])
    follow(sections("docs/validating-tenants.md")["Shorten a retention on purpose"])
    check_logs_beside_a_waiting_pod()
    check_scanner()
    check_reload()
    check_rollout()
    check_retry()
    check_provisioning()
    check_restrictions()
    check_deleted_pods()
    go_back_to_audit_mode()
    typed(*commands_of("docs/install.md", "5. Go back or uninstall"))
    typed("kubectl delete namespace tempo tempo-trial tempo-admission\n")
    assert objects("pods") == []


main()
