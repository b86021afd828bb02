"""A policy that the program would not load never reaches the pods, and the way back to audit waits for no pod."""

import gzip
import json
import re
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml
from harness import objects
from harness.chart_output import GIVEN, rendered
from harness.documented_steps import UPGRADE
from harness.installation import NAME
from harness.objects import unique
from harness.policy_check import checking_policies, pod_of_job
from harness.release import CHART, Release
from harness.scanner import access_flags, scan
from harness.tools import REPOSITORY, binary, tool

JOB = f"{NAME}-policy-check"
HEAD = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: default\n"
FROM_FILE = HEAD + "commonAnnotations: {example.com/contact: {fromFile: contact}}\n"
CAUSE = "did you mean 'ingestion.rate_limit_bytes'?"
TO_AUDIT = ["--set", "mode=audit"]
TO_ENFORCE = ["--set", "mode=enforce"]
RELEASED_DEFAULTS = {
    file["release"]: file["text"]
    for file in map(json.loads, gzip.decompress((REPOSITORY / "tests/functional/released/files.jsonl.gz").read_bytes()).splitlines())
    if file["path"] == "charts/tempo-admission/values.yaml"}


def tenants(path="ingestion.rate_limit_bytes", **bounds):
    return [{"name": "overrides", "limits": [{"path": path, "max": 50_000_000, **bounds}]}]


def policy(**values):
    return [word for key, value in values.items() for word in ("--set-json", f"policy.{key}={json.dumps(value)}")]


MISSPELT = tenants("ingestion.rate_limit_byte")
GOOD, BAD = policy(tenants=tenants()), policy(tenants=MISSPELT)


class CheckedRelease(Release):
    """Each command leaves the runs of its Job in `runs`."""

    def run(self, verb, *arguments):
        with checking_policies(self.cluster, self.namespace, self.folder / "hook") as self.runs:
            return self.cluster.helm(verb, NAME, *arguments, "--namespace", self.namespace, "--timeout=60s", check=False)

    def change(self, *arguments, chart=CHART):
        return self.run("upgrade", chart, "--install", "--reuse-values", *arguments)

    def passes(self, *arguments, checks, **options):
        done = self.change(*arguments, **options)
        assert (done.returncode, len(self.runs)) == (0, checks), done.stderr
        return done.stdout

    def fails(self, *arguments):
        """Returns the log of the Job, and makes sure that Helm has written nothing that the pods read."""
        before = self.what_pods_read()
        done = self.change(*arguments)
        assert done.returncode == 1 and JOB in done.stderr, done.stderr
        assert self.what_pods_read() == before
        run, = self.runs
        return run.output

    def what_pods_read(self):
        return [self.cluster.api.get(kind, self.namespace, NAME).body for kind in ("ConfigMap", "Deployment")]

    def give(self, kind, name, data):
        given = {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "namespace": self.namespace}}
        assert self.cluster.api.create({**given, "stringData" if kind == "Secret" else "data": data}).ok

    def own_webhooks(self):
        (self.folder / "webhooks.yaml").write_bytes(subprocess.check_output(
            [binary(), "policy", "webhooks", "--namespace", self.namespace, "--fail-closed", "--output", "helm"]))
        return ["--values", self.folder / "webhooks.yaml"]


@pytest.fixture
def release(cluster, folder):
    release = CheckedRelease(cluster, folder / unique("check"))
    yield release
    release.stop()


def test_a_bad_policy_installs_nothing_and_helm_prints_the_cause(cluster, release, local_certificate):
    with pod_of_job(cluster, release.namespace, JOB, local_certificate, lambda: release.runs[-1].output):
        done = release.run("install", CHART, *BAD)
    assert done.returncode == 1 and CAUSE in done.stderr, done.stderr
    assert [name for name in release.left_behind() if "sh.helm.release" not in name] == []
    release.passes(*GOOD, checks=1)
    assert not cluster.kubectl("get", "jobs", "--namespace", release.namespace, "--output", "name").stdout


def test_a_bad_policy_fails_the_upgrade_and_the_pods_keep_the_old_one(cluster, release):
    release.passes(*TO_ENFORCE, *GOOD, checks=1)
    for bad, cause in ((BAD, CAUSE), (policy(tenants=tenants(min=60_000_000)), "min"), (policy(tenants=tenants(max="50Mb")), "50Mb"),
                       (policy(severity={"overrides/no-rate-limt": "error"}), "overrides/no-rate-limit"),
                       (policy(tenants=[], inline=HEAD + "tenants: [{name: overrides, limits: [5]}]\n"), "policy.yaml:4:")):
        assert cause in release.fails(*bad)
    release.passes(*TO_AUDIT, checks=0)
    assert "max: 50000000" in cluster.api.get("ConfigMap", release.namespace, NAME).body["data"]["policy.yaml"]


def test_mode_failure_policy_and_rollback_run_no_hook(release):
    release.passes(checks=0)
    release.passes("--values", CHART / "recommended-values.yaml", checks=0)
    release.passes(*GOOD, checks=1)
    release.passes(*TO_ENFORCE, checks=0)
    assert (release.run("rollback", "2").returncode, release.runs) == (0, [])
    release.passes(*policy(tenants=[]), checks=0)


def test_a_value_turns_the_hook_off_and_a_bad_policy_does_not_bar_the_way_back(release):
    said = release.passes(*TO_ENFORCE, *BAD, "--set", "policyCheck.enabled=false", checks=0)
    assert "The policy was not checked: policyCheck.enabled is false." in said
    release.passes(*TO_AUDIT, "--set", "policyCheck.enabled=true", checks=0)


def test_an_existing_config_map_is_checked_when_the_release_is_pointed_at_it(release):
    release.give("ConfigMap", "good", {"policy.yaml": HEAD})
    release.give("ConfigMap", "bad", {"policy.yaml": HEAD + yaml.safe_dump({"tenants": MISSPELT})})
    release.give("ConfigMap", "other-key", {"policy.yml": HEAD})
    release.passes(*policy(existingConfigMap="good"), *release.own_webhooks(), checks=1)
    release.passes(*TO_ENFORCE, checks=0)
    assert CAUSE in release.fails(*policy(existingConfigMap="bad"))
    assert "policy.yaml" in release.fails(*policy(existingConfigMap="other-key"))
    assert "not checked: the ConfigMap later does not exist yet" in release.passes(*policy(existingConfigMap="later"), checks=0)


def test_a_copy_of_the_webhooks_cannot_go_stale_unseen(cluster, release):
    def scanned():
        done = scan("--policy", "installed", "--namespace", guarded, *access_flags(cluster, release.folder / "token", token))
        return done.stdout

    guarded = cluster.create_namespace("stale")
    # No pod runs here. A user who may only read cannot probe the webhook, so the row depends on the registration alone.
    cluster.kubectl("create", "serviceaccount", "reader", "--namespace", guarded)
    cluster.kubectl("create", "clusterrole", guarded, "--verb=get,list", "--resource=*.*")
    cluster.kubectl("create", "clusterrolebinding", guarded, f"--clusterrole={guarded}", f"--serviceaccount={guarded}:reader")
    token = cluster.kubectl("create", "token", "reader", "--namespace", guarded).stdout
    assert cluster.api.create(objects.tenants(guarded, objects.GOOD_OVERRIDES)).ok
    protected = policy(tenants=[{"name": "overrides", "deleteProtection": True}])
    release.passes(*GOOD, *release.own_webhooks(), checks=1)
    assert "  ready\n" in scanned()
    assert "no webhook is called for DELETE" in release.fails(*protected)

    release.passes(*protected, "--no-hooks", checks=0)  # An earlier chart let that pass.
    assert "not ready: some writes bypass the webhook\n" in scanned()
    drop, = re.findall(r"--set-json '(.*)'", release.passes(*TO_ENFORCE, checks=0))
    release.passes("--set-json", drop, checks=0)
    assert "  ready\n" in scanned()


@pytest.mark.parametrize("source", [{"inline": HEAD}, {"existingConfigMap": "own"}], ids=["inline", "existingConfigMap"])
def test_webhooks_without_the_one_for_secrets_pass_the_hook_with_a_warning(release, source):
    warning = "a tempo.yaml in a Secret is not checked"
    release.give("ConfigMap", "own", {"policy.yaml": HEAD})
    _, file = release.own_webhooks()
    values = yaml.safe_load(file.read_text())
    values["webhooks"]["validating"] = [one for one in values["webhooks"]["validating"] if "secrets" not in one["name"]]
    file.write_text(yaml.safe_dump(values))
    assert warning in release.passes(*policy(**source), "--values", file, checks=1)
    assert warning in release.passes(checks=0)
    assert warning not in release.passes(*release.own_webhooks(), checks=0)


def test_the_hook_fails_if_the_chart_derives_too_little(release):
    chart = shutil.copytree(CHART, release.folder / "chart")
    template = chart / "templates" / "_rule-webhooks.tpl"
    template.write_text(template.read_text().replace("$.deleteProtection ", ""))
    protected = policy(tenants=[{"name": "overrides", "deleteProtection": True}])
    assert release.change(*protected, chart=chart).returncode == 1
    assert "no webhook is called for DELETE" in release.runs[0].output
    release.passes(*protected, checks=1)


def test_the_notes_of_an_upgrade_say_only_what_changes_or_needs_action(release):
    def paragraphs(*arguments, checks=0):
        return release.passes(*arguments, checks=checks).split("NOTES:\n")[1].strip().split("\n\n")[1:]

    assert "Keep Tempo out" in "\n".join(paragraphs("--values", CHART / "recommended-values.yaml"))
    assert paragraphs("--set", "replicaCount=3") == []
    enforcing = "\n".join(paragraphs(*TO_ENFORCE))
    assert "tempo-admission scan" in enforcing and "the API server refuses" in enforcing and "kubectl delete" in enforcing
    assert "Keep Tempo out" not in enforcing
    limited = "\n".join(paragraphs(*GOOD, checks=1))
    assert "tempo-admission scan" in limited and "While the webhook is down" not in limited
    assert "WARNING: an outage still refuses writes" in paragraphs("--set", "mode=audit,failurePolicy=Fail")[-1]
    still_closed, = paragraphs()
    assert "WARNING: an outage still refuses writes" in still_closed
    assert paragraphs("--set", "failurePolicy=auto") == [
        "failurePolicy is Ignore, because mode is audit.\nWhile the webhook is down, the API server stores every write unchecked."]
    assert paragraphs() == []


def test_the_notes_give_the_guides_wait_as_long_as_pods_may_be_in_another_mode(release):
    def notes(*arguments):
        return release.passes(*arguments, checks=0).split("NOTES:\n")[1].replace(f"-n {release.namespace}", f"-n {NAME}")

    def report_rollout(updated):
        status = {"observedGeneration": 1, "replicas": 2, "updatedReplicas": updated}
        assert release.cluster.api.merge("Deployment", release.namespace, NAME, {"status": status}, "status").ok

    wait = "".join(f"  {line}\n" for line in UPGRADE.splitlines()[-2:])
    notes(*TO_ENFORCE)
    back_to_audit = notes(*TO_AUDIT)
    assert wait in back_to_audit and "Once its new pods run, it changes nothing and refuses nothing" in back_to_audit
    report_rollout(updated=0)
    assert wait in notes()
    report_rollout(updated=2)
    assert "rollout status" not in notes()


def test_the_upgrade_after_a_failed_first_install_prints_the_notes_of_an_install(release):
    assert release.change(*BAD).returncode == 1
    printed = release.passes(*GOOD, checks=1)
    assert "REVISION: 2" in printed and "Keep Tempo out" in printed and "To turn the webhook off in an emergency" in printed


def test_the_hook_names_a_line_of_the_rendered_policy_and_the_program_one_of_the_values(release):
    values = release.folder / "policy-values.yaml"
    values.write_text("# a comment\n" * 50 + yaml.safe_dump({"policy": {"tenants": MISSPELT}}))
    assert release.change("--values", values).returncode == 1
    text = rendered(*GIVEN, "--values", values)["ConfigMap", NAME]["data"]["policy.yaml"]
    of_values = subprocess.run([binary(), "policy", "validate", values], text=True, capture_output=True, check=False)
    for output, file in ((release.runs[0].output, text), (of_values.stdout + of_values.stderr, values.read_text())):
        assert "rate_limit_byte" in file.splitlines()[int(re.search(r"\.yaml:(\d+):", output)[1]) - 1]


def test_check_says_why_the_installed_policy_leaves_a_live_service_alone(cluster, release):
    rule = {"name": "owner", "namespaces": ["prod-*"], "selector": {"matchLabels": objects.tempo_labels()}, "annotations": {"a": "b"}}
    release.passes(*policy(services=[rule]), checks=1)
    namespace = cluster.create_namespace("staging")
    assert cluster.api.create(objects.service(namespace, "querier", ports=[{"name": "web", "port": 80}])).ok
    live = cluster.kubectl("get", "service", "querier", "--namespace", namespace, "--output", "yaml").stdout
    context = {"KUBECONFIG": str(cluster.kubeconfig), "PATH": str(Path(tool("kubectl")).parent), "HOME": str(release.folder)}
    done = subprocess.run([binary(), "check", "-", "--policy", "installed"], env=context, input=live, text=True, capture_output=True,
                          check=False)
    assert f"{namespace}/querier: rule 'owner' is for other namespaces" in done.stdout, done.stdout + done.stderr


def test_values_from_a_secret_are_checked_too(release):
    release.give("Secret", "good", {"contact": "a"})
    release.give("Secret", "bad", {"contakt": "a"})
    release.passes(*policy(inline=FROM_FILE, valuesSecret="good"), checks=1)
    release.passes(*TO_ENFORCE, checks=0)
    assert "contact" in release.fails(*policy(valuesSecret="bad"))
    assert "'contact' is read from a file" in release.fails(*policy(valuesSecret=""))


def test_values_that_come_with_the_release_are_not_waited_for(release):
    def secret(*keys):
        made = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "own"}, "stringData": dict.fromkeys(keys, "a")}
        return ["--set-json", f"extraObjects={json.dumps([made])}"]

    assert "checked without the values" in release.passes(*policy(inline=FROM_FILE, valuesSecret="own"), *secret("contact"), checks=1)
    release.passes(*policy(inline=FROM_FILE.replace("File: contact", "File: team")), *secret("team"), checks=1)
    assert CAUSE in release.fails(*policy(inline=FROM_FILE + yaml.safe_dump({"tenants": MISSPELT})))


@pytest.mark.parametrize("earlier", RELEASED_DEFAULTS)
def test_with_the_values_of_an_earlier_release_the_hook_runs_and_the_scanner_has_resources(cluster, release, earlier):
    """With --reuse-values, Helm keeps the defaults of the installed chart."""
    chart = shutil.copytree(CHART, release.folder / "chart")
    (chart / "values.yaml").write_text(RELEASED_DEFAULTS[earlier])
    release.passes(*policy(inline=HEAD), "--no-hooks", chart=chart, checks=0)
    release.passes("--set", "scan.enabled=true", checks=0)
    scanner, = cluster.api.get("Deployment", release.namespace, f"{NAME}-scan").body["spec"]["template"]["spec"]["containers"]
    assert scanner["resources"] == yaml.safe_load((CHART / "values.yaml").read_text())["scan"]["resources"]
    assert CAUSE in release.fails(*policy(inline="", tenants=MISSPELT))


def test_the_notes_of_each_upgrade_say_what_reused_defaults_leave_unprotected(release):
    chart = shutil.copytree(CHART, release.folder / "chart")
    (chart / "values.yaml").write_text(RELEASED_DEFAULTS["0.6.0"])
    release.passes(*TO_ENFORCE, chart=chart, checks=0)
    reused = release.passes(checks=0)
    assert "the webhook reads no ConfigMaps" in reused and "To fail closed, set failurePolicy=auto" in reused
    renewed = release.run("upgrade", CHART, "--reset-then-reuse-values").stdout
    assert "WARNING" not in renewed and "failurePolicy is Fail" in renewed


def check_without_a_cluster(*arguments, namespace=NAME):
    """Returns the objects of the check, as Argo CD renders them."""
    return [obj for (_, name), obj in rendered(*GIVEN, *arguments, namespace=namespace).items() if name.startswith(JOB)]


def test_without_a_cluster_the_job_is_no_hook_and_changes_only_with_what_it_checks():
    _, job = made = check_without_a_cluster(*GOOD)
    assert made == check_without_a_cluster(*GOOD, *TO_ENFORCE)
    for obj in made:
        assert obj["metadata"]["annotations"]["argocd.argoproj.io/sync-wave"] == "-1"
        assert not [key for key in obj["metadata"]["annotations"] if "hook" in key]
    assert "ttlSecondsAfterFinished" not in job["spec"]  # Argo CD would run it again
    for other in (BAD, [*GOOD, "--set", "image.tag=other"]):  # the pod of a Job is immutable
        assert check_without_a_cluster(*other)[1]["metadata"]["name"] != job["metadata"]["name"]
    assert check_without_a_cluster() == check_without_a_cluster(*BAD, "--set", "policyCheck.enabled=false") == []


def test_without_a_cluster_the_job_fails_for_a_bad_policy(cluster, folder):
    namespace = cluster.create_namespace("argo")
    with checking_policies(cluster, namespace, folder / namespace) as runs:
        for arguments, condition in ((GOOD, "Complete"), (BAD, "Failed"), (GOOD, "Complete")):
            _, job = made = check_without_a_cluster(*arguments, namespace=namespace)
            cluster.kubectl("apply", "-f", "-", stdin=yaml.safe_dump_all(made))
            cluster.kubectl("wait", f"--for=condition={condition}", f"job/{job['metadata']['name']}", "--namespace", namespace)
    assert [CAUSE in run.output for run in runs] == [False, True]
