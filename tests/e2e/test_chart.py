"""What the chart renders: the webhooks that the program prints, names that agree, and refusals that say what to do."""

import json
import re
import shlex
import shutil
import subprocess

import pytest
import yaml

from harness.chart_output import (
    AS_PRINTED,
    CONFIGURATIONS,
    GIVEN,
    KUBERNETES,
    NAME,
    notes,
    printed,
    refusal,
    rendered,
    sending_no_releases,
    template,
    webhooks,
)
from harness.release import CHART
from harness.tools import MANIFESTS, binary, tool

WITH_CERT_MANAGER = ["--set", "certificates.source=cert-manager", "--api-versions", "cert-manager.io/v1"]
WITHOUT_READS = ["--set", "readConfigMaps.enabled=false"]  # The manifests read only with a component.
OWN_POLICY = ("apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\ntenants:\n- name: limits\n  format: overrides\n"
              "  key: limits.yaml\n  selector: {matchLabels: {tier: gold}}\n  deleteProtection: true\n")


def kustomized(overlay):
    done = subprocess.run([tool("kubectl"), "kustomize", MANIFESTS / "overlays" / overlay], check=True, text=True,
                          capture_output=True)
    return {(o["kind"], o["metadata"]["name"]): o for o in yaml.safe_load_all(done.stdout)}


@pytest.fixture
def own_policy(tmp_path):
    (tmp_path / "policy.yaml").write_text(OWN_POLICY)
    return tmp_path / "policy.yaml"


@pytest.mark.parametrize(("mode", "flags", "overlay"), [("enforce", ["--fail-closed"], "enforce"), ("audit", [], "audit-only")])
def test_chart_manifests_and_program_have_the_same_webhooks(mode, flags, overlay):
    of_chart = webhooks(rendered(*GIVEN, *AS_PRINTED, "--set", f"mode={mode}"))
    assert of_chart == (printed(*flags) if mode == "enforce" else sending_no_releases(printed(*flags)))
    assert webhooks(kustomized(overlay)) == sending_no_releases(printed(*flags))


@pytest.mark.parametrize("preset", ["default", "recommended", "scrape-gossip-ring"])
def test_webhooks_of_a_preset_are_for_the_releases_own_names(preset):
    objects = rendered(*GIVEN, *AS_PRINTED, "--set", f"policy.preset={preset}", release="a", namespace="b")
    expected = printed("--policy", f"preset:{preset}", "--service", "a-tempo-admission", "--namespace", "b")
    assert webhooks(objects, "a-tempo-admission") == sending_no_releases(expected)


def test_a_policy_that_the_chart_cannot_read_is_refused_with_the_command_that_it_needs(own_policy):
    policy = ["--set", "policy.existingConfigMap=mine"]
    command, = re.findall("`(tempo-admission .*?)`", refusal(*GIVEN, *policy))
    subprocess.run(["bash", "-c", command.replace(NAME, shlex.quote(binary()), 1)], cwd=own_policy.parent, check=True)
    objects = rendered(*GIVEN, *AS_PRINTED, *policy, "--values", own_policy.parent / "webhooks.yaml")
    assert webhooks(objects) == sending_no_releases(printed("--policy", own_policy))
    files = objects["ConfigMap", NAME]["data"]
    registered = own_policy.parent / "registered.yaml"
    registered.write_text(files["webhooks.yaml"])
    done = subprocess.run([binary(), "policy", "validate", own_policy, "--webhooks", registered], capture_output=True)
    assert done.returncode == 0, done.stdout


@pytest.mark.parametrize("flags,value,why", [
    (["--namespace", "elsewhere"], "failurePolicy=Ignore", "Service elsewhere/tempo-admission, not for tempo-admission/"),
    (["--fail-open"], "failurePolicy=Fail", "none of these webhooks can fail closed"),
], ids=lambda value: value if isinstance(value, str) else None)
def test_webhooks_that_were_printed_for_something_else_are_refused(tmp_path, flags, value, why):
    (tmp_path / "webhooks.yaml").write_text(subprocess.run(
        [binary(), "policy", "webhooks", "--output", "helm", *flags], check=True, text=True, capture_output=True).stdout)
    said = refusal(*GIVEN, "--set", f"policy.existingConfigMap=mine,{value}", "--values", tmp_path / "webhooks.yaml")
    assert why in said and "`tempo-admission policy webhooks" in said


def test_selectors_only_narrow():
    narrower = {"namespaceSelector": {"matchLabels": {"team": "a"}},
                "objectSelector": {"matchLabels": {"app.kubernetes.io/name": "other"},
                                   "matchExpressions": [{"key": "x", "operator": "Exists"}]}}
    arguments = [word for field, selector in narrower.items() for word in ("--set-json", f"{field}={json.dumps(selector)}")]
    for narrow, whole in zip(sum(webhooks(rendered(*GIVEN, *AS_PRINTED, *arguments)), []), sum(printed(), [])):
        assert narrow["namespaceSelector"]["matchExpressions"] == [
            *whole["namespaceSelector"]["matchExpressions"], {"key": "team", "operator": "In", "values": ["a"]}]
        assert narrow["objectSelector"] == {**whole["objectSelector"], "matchExpressions": [
            *whole["objectSelector"].get("matchExpressions", []),
            {"key": "x", "operator": "Exists"}, {"key": "app.kubernetes.io/name", "operator": "In", "values": ["other"]}]}


def test_helm_makes_no_certificate_without_a_cluster():
    said = refusal()
    assert all(word in said for word in ("cert-manager", "secret", "openshift", "--dry-run=server", "default/kubernetes"))


def test_cert_manager_is_asked_for_only_where_it_is():
    said = refusal("--set", "certificates.source=cert-manager")
    assert "install cert-manager first" in said and "--api-versions cert-manager.io/v1" in said


@pytest.mark.parametrize("missing,given", [("certificates.secret.name", "caBundle=-----BEGIN CERTIFICATE-----"),
                                           ("certificates.secret.caBundle", "name=given")])
def test_a_secret_is_named_together_with_its_ca(missing, given):
    assert missing in refusal("--set", "certificates.source=secret", "--set", f"certificates.secret.{given}")


@pytest.mark.parametrize("names", [[], ["--set", "nameOverride=guard"], ["--set", "fullnameOverride=guard"],
                                   ["--set", "namespaceOverride=elsewhere"]], ids=" ".join)
@pytest.mark.parametrize("release", ["tempo-admission", "r" * 53])
def test_certificate_service_and_webhooks_have_one_name(names, release):
    objects = rendered(*WITH_CERT_MANAGER, *names, release=release)
    of_kind = {kind: o for (kind, _), o in objects.items()}
    service = of_kind["Service"]["metadata"]
    leaf, = [o["spec"] for (kind, _), o in objects.items() if kind == "Certificate" and not o["spec"].get("isCA")]
    assert leaf["dnsNames"] == [f"{service['name']}.{service['namespace']}.svc"]
    for kind in CONFIGURATIONS:
        for webhook in of_kind[kind]["webhooks"]:
            called = webhook["clientConfig"]["service"]
            assert (called["name"], called["namespace"]) == (service["name"], service["namespace"])
            assert service["namespace"] in webhook["namespaceSelector"]["matchExpressions"][0]["values"]


def test_the_same_values_render_the_same_bytes():
    for source in (GIVEN, WITH_CERT_MANAGER, ["--set", "certificates.source=openshift"]):
        assert template(*source).stdout == template(*source).stdout


def scalars(tree):
    if isinstance(tree, dict):
        tree = [*tree, *tree.values()]
    return {s for branch in tree for s in scalars(branch)} if isinstance(tree, list) else {tree}


def test_names_that_yaml_reads_as_something_else_stay_strings():
    names = {"fullnameOverride": "null", "nameOverride": 1001, "serviceAccount.name": 1002, "policy.valuesSecret": 1003,
             "certificates.secret.name": 1004}
    arguments = [word for name, value in names.items() for word in ("--set-string", f"{name}={value}")]

    def objects(*more):
        return rendered(*more, *arguments, release="1005", namespace="1006")

    of_preset = objects(*GIVEN)
    own = json.dumps(of_preset["ValidatingWebhookConfiguration", "null"]["webhooks"])
    of_own_policy = objects(*GIVEN, "--set-string", "policy.existingConfigMap=1007", "--set-json", f"webhooks.validating={own}")
    for found in (of_preset, of_own_policy, objects(*WITH_CERT_MANAGER)):
        assert not scalars(list(found.values())) & {None, *range(1001, 1008)}


@pytest.mark.parametrize("release,override,why", [
    ("a.b", None, "'a.b-tempo-admission' is not a valid Service name; set fullnameOverride"),
    ("2tempo", None, "'2tempo-tempo-admission' is not a valid Service name; set fullnameOverride"),
    (NAME, "a" * 64, "fullnameOverride has 64 characters"),
])
def test_a_name_that_no_service_can_have_is_refused(release, override, why):
    done = template(*GIVEN, "--set", f"fullnameOverride={override or ''}", release=release)
    assert done.returncode == 1 and why in done.stderr, done.stderr


@pytest.mark.parametrize("value,why", [("service.port=8080", "service.port=8080 is"), ("containerPort=8080", "are both 8080"),
                                       ("metricsPort=8443", "are both 8443")])
def test_a_port_that_is_taken_is_refused(value, why):
    assert why in refusal(*GIVEN, "--set", value)


@pytest.mark.parametrize("key", yaml.safe_load((CHART / "values.yaml").read_text()))
def test_a_value_that_is_left_empty_does_no_harm_or_is_named(key):
    done = template(*([] if key == "certificates" else GIVEN), "--set", f"{key}=null")
    assert "executing" not in done.stderr and "error calling" not in done.stderr and (done.returncode == 0 or key in done.stderr), done.stderr
    assert "<nil>" not in done.stdout and "<no value>" not in done.stdout and "timeoutSeconds: 0" not in done.stdout


def test_an_empty_mode_is_refused_with_its_choices():
    assert "mode is empty: write audit, warn, enforce or" in refusal(*GIVEN, "--set", "mode=null")


@pytest.mark.parametrize("suffix", ["helm-tls", "helm-ca"])
def test_a_secret_that_helm_deletes_cannot_be_ones_own(suffix):
    assert "give yours another name" in refusal(*GIVEN, "--set", f"certificates.secret.name={NAME}-{suffix}")


@pytest.mark.parametrize("mode,does", [
    ("off", "checks no object and reports nothing."),
    ("audit", "changes nothing and refuses nothing."),
    ("warn", "changes nothing and refuses nothing, but warns the user of each violation."),
    ("enforce", "adds missing annotations to Services, refuses bad tenant ConfigMaps, refuses a bad tempo.yaml and refuses updates that"),
])
def test_the_notes_say_what_the_mode_does(mode, does):
    paragraphs = notes("--set", f"mode={mode}").strip().split("\n\n")
    assert paragraphs[0].endswith(f"is set to {mode} mode.")
    assert paragraphs[3].startswith(f"Once its new pods run, it {does}")
    commands = [text.split()[:2] for text in paragraphs if text.startswith("  ")]
    scans = {"off": 0, "enforce": 2}.get(mode, 1)  # The second one annotates.
    assert commands == [["kubectl", "-n"]] + [[NAME, "scan"]] * scans + [["kubectl", "delete"]]


def without(fields, obj):
    return {key: value for key, value in obj.items() if key not in fields}


def shared_parts(deployment):
    """What both ways of installing have in common: not the release's labels, files and flags."""
    pod, metadata = deployment["spec"]["template"]["spec"], deployment["spec"]["template"]["metadata"]
    return {"deployment": without({"selector", "template"}, deployment["spec"]),
            "pod": without({"containers", "volumes", "topologySpreadConstraints"}, pod),
            "meshes": {key: value for key, value in (metadata["labels"] | metadata["annotations"]).items() if not key.startswith("app.")},
            "spread": [without({"labelSelector"}, constraint) for constraint in pod["topologySpreadConstraints"]],
            "container": without({"args", "image", "imagePullPolicy", "volumeMounts"}, pod["containers"][0])}


def test_pods_are_those_of_the_manifests():
    assert (shared_parts(rendered(*GIVEN, *WITHOUT_READS)["Deployment", NAME])
            == shared_parts(kustomized("audit-only")["Deployment", NAME]))


def test_on_openshift_the_namespace_chooses_the_user():
    for arguments in (["--set", "certificates.source=openshift"], [*GIVEN, "--api-versions", "security.openshift.io/v1"]):
        pod = rendered(*arguments)["Deployment", NAME]["spec"]["template"]["spec"]
        assert pod["securityContext"] == {"runAsNonRoot": True, "seccompProfile": {"type": "RuntimeDefault"}}


def test_the_component_for_openshift_gives_the_pods_of_the_chart(tmp_path):
    shutil.copytree(MANIFESTS, tmp_path / "manifests")
    (tmp_path / "kustomization.yaml").write_text(
        "resources: [manifests/overlays/enforce]\ncomponents: [manifests/components/openshift]\n")
    assert (shared_parts(rendered("--set", "certificates.source=openshift", *WITHOUT_READS)["Deployment", NAME])
            == shared_parts(kustomized(tmp_path)["Deployment", NAME]))


@pytest.mark.parametrize("moved,namespace", [("", NAME), ("namespace: elsewhere\n", "elsewhere")])
def test_the_component_for_reading_gives_the_pods_and_rights_of_the_chart(tmp_path, moved, namespace):
    shutil.copytree(MANIFESTS, tmp_path / "manifests")
    (tmp_path / "kustomization.yaml").write_text(
        f"{moved}resources: [manifests/overlays/enforce]\ncomponents: [manifests/components/read-configmaps]\n")

    def parts(objects):
        deployment = objects["Deployment", NAME]
        assert "--read-configmaps" in deployment["spec"]["template"]["spec"]["containers"][0]["args"]
        return [shared_parts(deployment), objects["NetworkPolicy", NAME]["spec"]["egress"],
                *(without({"metadata"}, objects[kind, NAME]) for kind in ("ClusterRole", "ClusterRoleBinding"))]

    assert parts(rendered(*GIVEN, namespace=namespace)) == parts(kustomized(tmp_path))


@pytest.mark.parametrize(("moved", "namespace"), [("", NAME), ("namespace: guard\n", "guard")])
def test_the_components_for_events_and_scans_give_the_rights_of_the_chart(tmp_path, moved, namespace):
    shutil.copytree(MANIFESTS, tmp_path / "manifests")
    components = [f"manifests/components/{name}"
                  for name in ("events", "scan", "scan-network", "scan-operator", "scan-pod-monitors", "scan-reports", "scan-annotate")]
    (tmp_path / "kustomization.yaml").write_text(f"{moved}resources: [manifests/overlays/enforce]\ncomponents: {components}\n")

    def parts(objects, role):
        scanner = f"{NAME}-scan"
        for name, flags in ((NAME, {"--events"}), (scanner, {"--reports", "--annotate"})):
            assert flags <= set(objects["Deployment", name]["spec"]["template"]["spec"]["containers"][0]["args"])
        assert {webhook["sideEffects"] for one in objects.values() for webhook in one.get("webhooks", [])} == {"NoneOnDryRun"}
        return [shared_parts(objects["Deployment", NAME]), objects["NetworkPolicy", NAME]["spec"]["egress"],
                without({"matchConditions"}, objects["ValidatingAdmissionPolicy", scanner]["spec"]),
                *((objects["ClusterRole", name]["rules"], objects["ClusterRoleBinding", name]["subjects"]) for name in (role, scanner))]

    values = "events.enabled=true,scan.enabled=true,scan.network=true,scan.operator=true,scan.reports=true,scan.annotate=true"
    values += ",scan.podMonitors=true"
    assert parts(rendered(*GIVEN, *WITHOUT_READS, "--set", values, namespace=namespace), NAME) == parts(kustomized(tmp_path), f"{NAME}-events")


@pytest.mark.parametrize(("mode", "entries", "idle", "unlisted"), [
    ("enforce", {"staging": "enforce", "*": "audit"}, [], "audit"),
    ("enforce", {"a-1": "enforce", "a-*": "off"}, [], "enforce"),
    ("enforce", {"staging": "enforce"}, ["staging"], "enforce"),
    ("audit", {"staging": "enforce"}, ["staging"], "audit"),
    ("enforce", {"*": "audit", "staging": "enforce"}, ["staging"], "audit"),
])
def test_the_notes_name_the_mode_of_unlisted_namespaces_and_the_entries_without_effect(mode, entries, idle, unlisted):
    listed = json.dumps([{"namespaces": [name], "mode": own} for name, own in entries.items()])
    text = notes("--set", f"mode={mode}", "--set-json", f"policy.namespaceModes={listed}")
    assert [line.split(":")[0].strip() for line in text.splitlines() if "entry changes nothing" in line] == idle
    assert f"all unlisted namespaces: {unlisted}" in text


def test_the_notes_say_what_is_not_guarded():
    assert f"Keep Tempo out of the {NAME} namespace" in notes()
    assert "WARNING" not in notes() + notes("--set", "mode=enforce")
    assert "set readConfigMaps.enabled=true" in notes(*WITHOUT_READS)
    assert "set serviceAccount.name to an account other than `default`" in notes("--set", "serviceAccount.create=false")


def test_nothing_is_scraped_twice():
    def scraped(*arguments):
        return "prometheus.io/scrape" in rendered(*GIVEN, *arguments)["Service", NAME]["metadata"].get("annotations", {})

    assert scraped() and not scraped("--set", "scrapeAnnotations=false")
    assert not scraped("--set", "serviceMonitor.enabled=true")


def test_alerts_and_dashboard_are_those_of_the_manifests():
    objects = rendered(*GIVEN, "--set", "prometheusRule.enabled=true", "--set", "dashboard.enabled=true")
    monitoring = MANIFESTS / "monitoring"
    assert objects["PrometheusRule", NAME]["spec"] == yaml.safe_load((monitoring / "prometheus-rules.yaml").read_text())
    dashboard = objects["ConfigMap", f"{NAME}-dashboard"]["data"]["tempo-admission.json"]
    assert json.loads(dashboard) == json.loads((monitoring / "dashboard.json").read_text())


@pytest.mark.parametrize("value", ["replicas=3", "mode=deny", "failurePolicy=fail", "image.digest=latest", "policy.preset=x",
                                   "certificates.source=self-signed", "certificates.secret.caBundle=x", "containerPort=0",
                                   "certificates.helm.validityDays=0", "certificates.helm.validityDays=3651"])
def test_a_misspelt_value_is_refused(value):
    assert "values don't meet the specifications of the schema" in refusal(*GIVEN, "--set", value)


def test_a_chart_may_have_this_one_as_a_dependency():
    rendered(*GIVEN, "--set", "enabled=true", "--set", "global.anything=x")


@pytest.mark.parametrize("values", sorted(path.name for path in (CHART / "ci").glob("*-values.yaml")))
def test_values_of_ci(cluster, cert_manager, values):
    """Helm lints them, the API server accepts every object strictly, and the program knows every flag."""
    given = ["--values", str(CHART / "ci" / values), *KUBERNETES]
    assert "0 chart(s) failed" in cluster.helm("lint", "--strict", str(CHART), *given).stdout
    namespace = cluster.create_namespace("ci")
    text = cluster.helm("template", "ci", str(CHART), *given, "--namespace", namespace, "--dry-run=server").stdout
    done = cluster.kubectl("apply", "-f", "-", "--dry-run=server", "--validate=strict", stdin=text)
    assert "Warning" not in done.stderr, done.stderr
    containers = [o["spec"]["template"]["spec"]["containers"][0] for o in yaml.safe_load_all(text) if o["kind"] == "Deployment"]
    assert containers
    for container in containers:
        started = subprocess.run([binary(), *container["args"]], text=True, capture_output=True, timeout=60, env={})
        lacks_its_pod = "tempo-admission: /etc/tempo-admission/" in started.stderr or "not running in a pod" in started.stderr
        assert started.returncode == 2 and lacks_its_pod, started.stderr


@pytest.mark.parametrize("mode", ["audit", "enforce"])
def test_the_only_permission_by_default_is_to_get_config_maps(mode):
    roles = [role for (kind, _), role in rendered(*GIVEN, "--set", f"mode={mode}").items() if kind.endswith("Role")]
    assert [role["rules"] for role in roles] == [[{"apiGroups": [""], "resources": ["configmaps"], "verbs": ["get"]}]]


def test_the_mode_of_a_namespace_does_not_change_what_fails_closed():
    closed, registration = (*GIVEN, "--set", "mode=enforce,failurePolicy=Fail"), ("ValidatingWebhookConfiguration", NAME)
    auditing = rendered(*closed, "--set-json", 'policy.namespaceModes=[{"namespaces": ["staging"], "mode": "audit"}]')
    assert auditing[registration] == rendered(*closed)[registration]
