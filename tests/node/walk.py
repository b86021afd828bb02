"""Types the pages' commands on a real node, and looks at what only a kubelet can show. Runs inside the virtual machine."""

import json
import re
import subprocess
import time
from pathlib import Path

BLOCK = re.compile(r"^```(sh)?\n(.*?)^```$", re.DOTALL | re.MULTILINE)
PATIENCE_SECONDS = 600
CLEAN_UP = """\
kubectl delete mutatingwebhookconfiguration,validatingwebhookconfiguration tempo-admission
helm uninstall tempo-admission --namespace tempo-admission
kubectl delete namespace tempo tempo-trial tempo-admission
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
    return dict(section.split("\n", 1) for section in Path(page).read_text().split("\n## ")[1:])


def first_commands(page, heading):
    return BLOCK.search(sections(page)[heading])[2]


def run(commands):
    done = subprocess.run(["bash", "-ec", commands.replace("REGISTRY", "localhost")], text=True, timeout=PATIENCE_SECONDS,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    return done.stdout


def typed(commands):
    printed = run(commands)
    print(f"$ {commands}{printed}")
    return printed


def wait_until(condition, what):
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        assert time.monotonic() < deadline, f"waited in vain until {what}"
        time.sleep(5)
    print(f"node: {what}")


def objects(kind):
    return json.loads(subprocess.check_output(["kubectl", "-n", "tempo-admission", "get", kind, "-o", "json"]))["items"]


def settled_pods():
    """Returns the pods once each Deployment has rolled out and its old pods have drained."""
    typed("kubectl -n tempo-admission rollout status deployment\n")
    wait_until(lambda: not any("deletionTimestamp" in pod["metadata"] for pod in objects("pods")), "no pod drains")
    return objects("pods")


def follow(section):
    """Each block of the section is a command, or a part of what that printed."""
    printed = ""
    for is_command, block in BLOCK.findall(section):
        if not is_command:
            assert block.strip("\n") in printed, f"the page shows\n{block}"
            continue
        printed = typed(block)


def upgrade_with(page, heading):
    """Appends the section's values, whose keys must be new to the file, and types its command."""
    values, command = re.search(r"(?s)# Add to \S+\n(.*?)```\n\n```sh\n(.*?)```", sections(page)[heading]).groups()
    file = Path("policy-values.yaml")
    file.write_text(file.read_text() + values)
    typed(command)


def check_scan():
    upgrade_with("docs/scan.md", "In the background")
    address, = (pod["status"]["podIP"] for pod in settled_pods() if "scan" in pod["metadata"]["name"])
    wanted = ("tempo_admission_scan_complete 1\n", "tempo_admission_scan_judged_objects 2\n")
    wait_until(lambda: all(line in run(f"curl -s http://{address}:8080/metrics") for line in wanted),
               "the scanner has judged the install page's two objects with its service account")


def check_reload():
    """The line `severity` is deleted, or the low cap would refuse each tempo.yaml of the later steps."""
    upgrade = first_commands("docs/install.md", "3. Install in audit mode")
    before = {pod["metadata"]["uid"] for pod in settled_pods()}
    typed(f"sed -i 's/max: 50MB/max: 1000/; /severity:/d' policy-values.yaml\n{upgrade}")
    raise_rate = "sed s/15000000/16000000/ tempo-runtime.yaml | kubectl replace --dry-run=server -f -"
    wait_until(lambda: "[tenants/" in run(raise_rate), "the kubelet's update of the policy has an effect")
    assert {pod["metadata"]["uid"] for pod in objects("pods")} == before


def check_rollout():
    """An emulated processor may miss the deadline for reading a ConfigMap, so the workload is created until it is refused."""
    Path("upgraded.yaml").write_text(UPGRADED_TEMPO)
    create = "kubectl -n tempo delete deployment upgraded --ignore-not-found; kubectl -n tempo apply -f upgraded.yaml\n"
    wait_until(lambda: re.search(r"is invalid: .*manifest/would-not-start", typed(create)),
               "the webhook has read a ConfigMap with its service account, and refused the workload")


def check_retry():
    """A refused file leaves the pod alone, and the upgrade after its confirmation starts one on the new file."""
    upgrade = "helm upgrade --install printer node/printer --namespace tempo --set retention={}\n".format
    pods = "kubectl -n tempo get pods,replicasets -l app=printer -o name"
    typed(upgrade("720h"))
    wait_until(lambda: "720h" in run("kubectl -n tempo logs deployment/printer"), "the pod has printed its file")
    before = run(pods)
    refusal = typed(upgrade("168h"))
    assert "manifest/config-not-stored" in refusal and run(pods) == before
    typed(re.search(r"kubectl -n \S+ create configmap .*?--field-manager=[\w-]+", refusal)[0] + "\n")
    wait_until(lambda: "STATUS: deployed" in run(upgrade("168h")), "the confirmed upgrade has passed")
    wait_until(lambda: "168h" in run("kubectl -n tempo logs deployment/printer"), "a new pod has printed the new file")


def check_provisioning():
    install, secrets = (block for _, block in BLOCK.findall(sections("docs/provisioning.md")["Walk-through with the gateway"])[:2])
    assert secrets in typed(install)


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
    typed("kubectl create namespace tempo\n")
    for heading in ("2. Write your first policy", "3. Install in audit mode"):
        typed(first_commands("docs/install.md", heading))
    settled_pods()
    check_tokens()
    upgrade_with("docs/install.md", "4. Enforce")
    settled_pods()
    check_tokens()
    follow(sections("docs/install.md")["Try it"])
    follow(sections("docs/validating-tenants.md")["Shorten a retention on purpose"])
    check_scan()
    check_reload()
    check_rollout()
    check_retry()
    check_provisioning()
    check_restrictions()
    typed(CLEAN_UP)
    assert objects("pods") == []


main()
