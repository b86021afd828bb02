"""The chart tempo-tenants in a cluster without nodes: its Job's pod is a process, with its own service account."""

import base64
import contextlib
import datetime
import json
import os
import re
import subprocess
import threading

import yaml

from harness import volumes
from harness.tools import REPOSITORY, binary

CHART = REPOSITORY / "charts" / "tempo-tenants"
NAME = "tenants-tempo-tenants"
MOUNT = "/etc/tempo-tenants"
NO_NETWORK_POLICY = {"networkPolicy": {"enabled": False}}


def pod_command(cluster, job, folder):
    """Returns the command line of the Job's container, with its volume in `folder`."""
    namespace, pod = job["metadata"]["namespace"], job["spec"]["template"]["spec"]
    folder.mkdir(parents=True, exist_ok=True)
    for source in (source for volume in pod.get("volumes", []) for source in volume["projected"]["sources"]):
        (kind, named), = source.items()
        stored = volumes.contents(cluster.api.get(kind[0].upper() + kind[1:], namespace, named["name"]).body)
        for item in named["items"]:
            (folder / item["path"]).write_bytes(stored[item["key"]])
    path = f"/api/v1/namespaces/{namespace}/serviceaccounts/{pod['serviceAccountName']}/token"
    (folder / "token").write_text(cluster.api.request("POST", path, {"spec": {}}).body["status"]["token"])
    server = yaml.safe_load(cluster.kubeconfig.read_text())["clusters"][0]["cluster"]
    return [binary(), *(argument.replace(MOUNT, str(folder)) for argument in pod["containers"][0]["args"]),
            f"--kube-url={server['server']}", f"--kube-ca-file={server['certificate-authority']}",
            f"--kube-token-file={folder / 'token'}"]


class Run:
    """A process of `provision`."""

    def __init__(self, command):
        environment = {name: value for name, value in os.environ.items() if not name.startswith("TEMPO_ADMISSION_")}
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, env=environment)

    def finish(self):
        self.output = self.process.communicate(timeout=300)[0]
        self.code = self.process.returncode
        return self

    def lines(self, message):
        return [line for line in map(json.loads, self.output.splitlines()) if line["message"] == message]

    def actions(self):
        return [f"{line['action']} {line['kind']} {line['name']}" for line in self.lines("action")]

    def problems(self):
        return [f"{line['kind']} {line['name']}: {line['error']}; {line['hint']}" for line in self.lines("problem")]


@contextlib.contextmanager
def running_jobs(cluster, namespace, folder, command=pod_command):
    """Does what the Job controller and a kubelet would, so that Helm's hook ends. Yields the list of runs."""
    path, runs, seen, done = f"/apis/batch/v1/namespaces/{namespace}/jobs", [], set(), threading.Event()

    def work():
        while not done.wait(0.1):
            for job in cluster.api.request("GET", path).body["items"]:
                if job["metadata"]["uid"] not in seen and not job["status"]:
                    seen.add(job["metadata"]["uid"])
                    runs.append(Run(command(cluster, job, folder)).finish())
                    status = _job_status(cluster, job["metadata"]["creationTimestamp"], runs[-1].code)
                    cluster.api.request("PUT", f"{path}/{job['metadata']['name']}/status", {**job, "status": status})

    thread = threading.Thread(target=work)
    thread.start()
    try:
        yield runs
    finally:
        done.set()
        thread.join()


def _job_status(cluster, time, exit_code):
    kinds = ("FailureTarget", "Failed") if exit_code else ("SuccessCriteriaMet", "Complete")
    if int(cluster.api.request("GET", "/version").body["minor"]) < 31:  # Its controller sets no interim condition.
        kinds = kinds[1:]
    counts = {"failed": 1} if exit_code else {"succeeded": 1, "completionTime": time}
    return {"startTime": time, "conditions": [{"type": kind, "status": "True"} for kind in kinds], **counts}


class Tenants:
    """A release in a namespace of its own. The test starts its Job's command, as often as it likes."""

    def __init__(self, cluster, folder, namespace=None, **values):
        self.cluster, self.values = cluster, NO_NETWORK_POLICY | values
        self.namespace = namespace or cluster.create_namespace("tenants")
        self.folder = folder / self.namespace
        self.folder.mkdir()
        self.helm_flags = []
        self.helm_program = "helm"

    def use_admin_api(self, server, ca_file=None):
        metadata = {"name": "admin-token", "namespace": self.namespace}
        self.cluster.api.create({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": {"token": server.token}})
        api = {"url": server.url, "allowPlainHttp": not ca_file}
        if ca_file:
            self.cluster.api.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata,
                                     "data": {"ca.crt": ca_file.read_text()}})
            api["caConfigMap"] = "admin-token"
        self.values.update(backend="admin-api", adminApi=api)

    def declare(self, *arguments, **values):
        """Installs or upgrades the release without its hook."""
        self.values.update(values)
        (self.folder / "values.yaml").write_text(json.dumps(self.values))
        release = self.helm("upgrade", CHART, "--install", "--no-hooks", "--values", self.folder / "values.yaml",
                            "--output", "json", *arguments)
        job, = (yaml.safe_load(hook["manifest"]) for hook in json.loads(release.stdout)["hooks"] if "post-upgrade" in hook["events"])
        self.command = pod_command(self.cluster, job, self.folder)
        return self

    def upgrade(self, *arguments, **values):
        """Installs or upgrades the release with its hooks. Returns Helm's result and the runs of the Job."""
        self.values.update(values)
        (self.folder / "values.yaml").write_text(json.dumps(self.values))
        with running_jobs(self.cluster, self.namespace, self.folder / "hook") as runs:
            return self.helm("upgrade", CHART, "--install", "--values", self.folder / "values.yaml", *arguments, check=False), runs

    def roll_back(self, revision):
        """Returns Helm's result and the runs of the Job."""
        with running_jobs(self.cluster, self.namespace, self.folder / "hook") as runs:
            return self.helm("rollback", str(revision), check=False), runs

    def sync(self, **values):
        """Applies the output of `helm template` in Argo CD's order: PreSync hooks, then each wave until one fails, then the Job.

        Returns kubectl's last result, and the Job's run if it came to that.
        """
        self.values.update(values)
        (self.folder / "values.yaml").write_text(json.dumps(self.values))
        waves = {}
        for each in yaml.safe_load_all(self.helm("template", CHART, "--values", self.folder / "values.yaml").stdout):
            notes = each["metadata"].get("annotations", {})
            phase = {"PreSync": 0, None: 1, "Sync": 1}[notes.get("argocd.argoproj.io/hook")]
            waves.setdefault((phase, int(notes.get("argocd.argoproj.io/sync-wave", 0))), []).append(each)
        job, = waves.pop((1, 2))
        for _, objects in sorted(waves.items()):
            applied = self.cluster.kubectl("apply", "--filename", "-", stdin=yaml.safe_dump_all(objects), check=False)
            if applied.returncode:
                return applied, None
        self.command = pod_command(self.cluster, job, self.folder)
        return applied, self.run()

    def helm(self, verb, *arguments, check=True):
        return self.cluster.helm(verb, "tenants", *arguments, *self.helm_flags, "--namespace", self.namespace, check=check,
                                 program=self.helm_program)

    def run(self, timeout="60s"):
        return Run([f"--timeout={timeout}" if word.startswith("--timeout=") else word for word in self.command]).finish()

    def run_cron_job(self):
        stored = self.cluster.api.request("GET", f"/apis/batch/v1/namespaces/{self.namespace}/cronjobs/{NAME}").body
        return Run(pod_command(self.cluster, stored | {"spec": stored["spec"]["jobTemplate"]["spec"]}, self.folder)).finish()

    def writers(self):
        """Returns the hash of each working token write-NAME, by that name."""
        return dict(re.findall(r"\.write-(\w+):(\S+)", self.secret("tempo-gateway-htpasswd").get(".htpasswd", "")))

    def plan(self, *arguments):
        return Run([*(word for word in self.command if word != "--apply"), *arguments]).finish()

    def secret(self, name, namespace=None):
        data = self.cluster.api.get("Secret", namespace or self.namespace, name).body.get("data", {})
        return {key: base64.b64decode(value).decode() for key, value in data.items()}

    def login(self, token, namespace=None):
        secret = self.secret(f"tempo-token-{token}", namespace)
        return secret["username"], secret["password"]

    def versions(self):
        """Returns the resourceVersion of each Secret that the Job has written in the release's namespace."""
        return {secret["metadata"]["name"]: secret["metadata"]["resourceVersion"]
                for secret in self.cluster.api.list("Secret", self.namespace, "tempo-admission.io/owner")}


def revoking_editor(token):
    """Returns a line for the shell, after which `kubectl edit` sets a token to inactive in the stored declaration."""
    return rf"""export KUBE_EDITOR="sed -i '/^    tokens:/,\$s/^      name: {token}\$/&\n      status: inactive/'" """ + "\n"


def tokens_in_notes(notes):
    """Returns the sets of tokens that Helm's notes list, under the keys "issues" and "revokes"."""
    listed = dict(re.findall(r"(?m)^This upgrade (issues|revokes) .*these tokens: (.*)\.$", notes))
    return {verb: set(listed[verb].split(", ")) if verb in listed else set() for verb in ("issues", "revokes")}


def in_days(days):
    return f"{datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=days):%FT%TZ}"


def declaration(*tenants):
    """Returns values in which each tenant has the tokens read-NAME and write-NAME."""
    pairs = [(scope, tenant) for tenant in tenants for scope in ("read", "write")]
    return {"tenants": [{"name": tenant} for tenant in tenants],
            "access_policies": [{"name": f"{scope}-{tenant}", "realms": [{"tenant": tenant}], "scopes": [f"traces:{scope}"]}
                                for scope, tenant in pairs],
            "tokens": [{"name": f"{scope}-{tenant}", "access_policy": f"{scope}-{tenant}", "expiration": "2099-01-01T02:00:00+02:00"}
                       for scope, tenant in pairs]}


def policy_with_removal(annotation):
    """Returns the default policy, which also refuses limits from which a tenant is gone that the annotation does not name."""
    policy = yaml.safe_load((REPOSITORY / "src/policy/presets/default.yaml").read_text())
    next(rule for rule in policy["tenants"] if rule["name"] == "overrides")["changes"] = {"removalAnnotation": annotation}
    return yaml.safe_dump(policy)
