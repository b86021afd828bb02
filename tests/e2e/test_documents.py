"""The guide, docs/kustomize.md and the chart's page, typed in as they are: two stories, each in its order."""

import re

import pytest
from harness.documented import Reader, sections, shell_blocks
from harness.documented_steps import (
    HELM_UNINSTALL,
    INSTALL,
    KUSTOMIZE,
    OPERATE,
    TURN_OFF,
    apply_folder,
    edit_values,
    follow,
    has_first_annotations,
    install_with_helm,
    install_with_kustomize,
    upgrade,
)
from harness.installation import CONFIGURATIONS, NAME, NAMESPACE
from harness.objects import BAD_OVERRIDES, GOOD_OVERRIDES, SERVES_METRICS, service, tenants
from harness.processes import wait_until
from harness.release import INSTALLED
from harness.tools import DOCUMENTS

TROUBLESHOOTING, CHART_PAGE = sections("troubleshooting.md"), sections("../charts/tempo-admission/README.md")
CERTIFICATES = sections("certificates.md")
PAGES = [INSTALL, OPERATE, KUSTOMIZE, CERTIFICATES, TROUBLESHOOTING, CHART_PAGE,
         *map(sections, ("audit-mode.md", "annotating-services.md", "validating-tenants.md"))]
FOLDER = "my-tempo-admission"
TYPED = {"1. Build the image", "2. Write your first policy", "3. Install in audit mode", "4. Enforce", "5. Go back or uninstall",
         "Create a certificate", "Start the pods", "Add your policy", "Apply each change", "Renew the certificate",
         "Changing the policy", "A custom policy file", "Is the webhook called?", "If the webhook is down"}
TYPED_IN_GITOPS = {"A refused helm upgrade", "A stuck helm uninstall"}
TYPED_IN_TUTORIAL = {"Try it", "Annotate existing Services", "Why was my Service not patched?", "What the built-in rules refuse",
                     "Read a refusal", "Shorten a retention on purpose"}
TYPED_IN_PROVISIONING = {"A release of tempo-tenants is locked"}
TYPED_IN_DOCUMENTED_VALUES = {"Confirm that the policy is loaded", "See what was refused", "Who changed a limit", "Alerts and dashboard"}
TYPED_IN_AUDIT_TO_ENFORCE = {"Get the report", "Share the report", "Enforce in some namespaces only"}
AGAIN = f"kubectl apply -k {FOLDER}"


@pytest.fixture
def installation(cluster, documented_installation):
    """What the cluster does once a command has installed the program."""
    cluster.api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "tempo"}})
    return documented_installation


def test_helm_works_as_written_from_the_first_command_to_the_last(cluster, folder, installation):
    reader = Reader(cluster, folder / "helm-reader", installation.port)
    for step in (install_to_look_first, enforce, add_a_limit, use_a_policy_of_ones_own,
                 back_to_audit, turn_it_off, uninstall):
        step(cluster, reader, installation)


def test_kustomize_works_as_written_from_the_first_command_to_the_last(cluster, folder, installation):
    reader = Reader(cluster, folder / "kustomize-reader", installation.port)
    for step in (apply_audit_only, apply_enforce, renew_the_certificate, rotate_the_ca_in_the_order_of_the_table,
                 change_the_policy, register_for_it, restart, apply_audit_again, turn_it_off, remove_everything):
        step(cluster, reader, installation)


def test_every_section_with_commands_is_typed_in_here():
    found = {heading for page in PAGES for heading, text in page.items() if shell_blocks(text)}
    assert found == (TYPED | TYPED_IN_GITOPS | TYPED_IN_TUTORIAL | TYPED_IN_PROVISIONING | TYPED_IN_DOCUMENTED_VALUES
                     | TYPED_IN_AUDIT_TO_ENFORCE)


def test_no_command_escapes_the_tests_in_a_block_without_a_language():
    assert not [heading for page in PAGES for heading, text in page.items()
                if re.search(r"(?m)^```\n(helm|kubectl|tempo-admission) ", text)]


def install_to_look_first(cluster, reader, installation):
    image, = shell_blocks(INSTALL["1. Build the image"])
    reader.type(image)
    install_with_helm(reader, installation)
    installation.run_pods()
    reader.type(*shell_blocks(TROUBLESHOOTING["Is the webhook called?"]))
    about_probe = wait_until(lambda: decisions_about("probe", "tempo", installation), "two lines in the log")
    assert sorted(record["phase"] for record in about_probe) == ["mutate", "validate"]


def decisions_about(name, namespace, installation):
    """The decisions on that object, once there are two."""
    found = [record for replica in installation.replicas for record in replica.log_records()
             if (record.get("name"), record.get("namespace")) == (name, namespace)]
    return found if len(found) == 2 else None


def enforce(cluster, reader, installation):
    follow(INSTALL["4. Enforce"], reader, installation)
    assert cluster.api.create(tenants("tempo", BAD_OVERRIDES), dry_run=True).code == 422


def wait_until_refused(cluster):
    wait_until(lambda: cluster.api.create(tenants("tempo", BAD_OVERRIDES), dry_run=True).code == 422,
               "a bad tenant ConfigMap to be refused")


def add_a_limit(cluster, reader, installation):
    edit_values(reader, {"policy": {"tenants": [{"name": "overrides", "limits": [{"path": "ingestion.rate_limit_bytes", "max": "40MB"}]}]}})
    notes = follow(OPERATE["Changing the policy"], reader, installation)
    assert "Once its pods have loaded the policy, it enforces your policy" in notes
    assert cluster.api.create(tenants("tempo", GOOD_OVERRIDES), dry_run=True).ok
    assert cluster.api.create(tenants("tempo", GOOD_OVERRIDES.replace("1000000", "40000001")), dry_run=True).code == 422
    assert has_first_annotations(cluster.api.create(service("tempo"), dry_run=True))


def use_a_policy_of_ones_own(cluster, reader, installation):
    text = reader.type("tempo-admission policy default").replace("prometheus.io/path: /metrics", "prometheus.io/path: /other")
    edit_values(reader, {"policy": {"services": None, "tenants": None, "preset": "default", "inline": text}})
    follow(OPERATE["Changing the policy"], reader, installation)
    answer = cluster.api.create(service("tempo"), dry_run=True)
    assert answer.annotations.items() >= {**SERVES_METRICS, "prometheus.io/path": "/other"}.items()


def back_to_audit(cluster, reader, installation):
    edit_values(reader, {"mode": None, "failurePolicy": None})
    assert "all three commands of [step 4](#4-enforce)" in INSTALL["5. Go back or uninstall"]
    upgrade(reader, installation)
    assert cluster.api.create(tenants("tempo", BAD_OVERRIDES), dry_run=True).ok


def uninstall(cluster, reader, installation):
    reader.type(HELM_UNINSTALL)
    assert not cluster.kubectl("get", INSTALLED, "--namespace", NAMESPACE, "--output", "name").stdout


def apply_audit_only(cluster, reader, installation):
    install_with_kustomize(reader, installation)
    assert cluster.api.create(tenants("tempo", BAD_OVERRIDES), dry_run=True).ok


def apply_enforce(cluster, reader, installation):
    reader.edit(f"{FOLDER}/policy.yaml", "mode: audit", "mode: enforce")
    apply_folder(reader, installation)
    installation.sync_and_wait("policy")
    wait_until_refused(cluster)


def renew_the_certificate(cluster, reader, installation):
    status, renew = shell_blocks(CERTIFICATES["Renew the certificate"])
    assert "bundle: 1 CA" in reader.type(status)
    serial = reader.type(f"openssl x509 -noout -serial -in {FOLDER}/certificates/tls.crt")
    reader.type(renew)
    installation.sync_and_wait("certificate")
    assert reader.type(f"openssl x509 -noout -serial -in {FOLDER}/certificates/tls.crt") != serial


def rotate_the_ca_in_the_order_of_the_table(cluster, reader, installation):
    steps = re.findall(r"`(certs/make-certs\.sh rotate \S+ \S+)`", CERTIFICATES["Rotate the CA"])
    assert [step.split()[-1] for step in steps] == ["add-ca", "swap-leaf", "drop-ca"]
    for step in steps:
        reader.type(step.replace("DIR", f"{FOLDER}/certificates"))
        reader.type(AGAIN)
        if step.endswith("swap-leaf"):
            installation.sync_and_wait("certificate")
    wait_until(lambda: cluster.api.create(service("tempo"), dry_run=True).annotations == SERVES_METRICS,
               "the API server to call by the new CA alone")


def change_the_policy(cluster, reader, installation):
    reader.edit(f"{FOLDER}/policy.yaml", "ownersConfirm: true",
                "ownersConfirm: true\nservices: [{name: component-metrics, annotations: {prometheus.io/path: /other}}]")
    apply_folder(reader, installation)
    installation.sync_and_wait("policy")
    answer = cluster.api.create(service("tempo"), dry_run=True)
    assert answer.annotations.items() >= {**SERVES_METRICS, "prometheus.io/path": "/other"}.items()


def register_for_it(cluster, reader, installation):
    compare = (f"kubectl get {','.join(CONFIGURATIONS)} {NAME} -o yaml |"
               f" tempo-admission policy validate {FOLDER}/policy.yaml --webhooks -")
    reader.edit(f"{FOLDER}/policy.yaml", "services:", "tenants: [{name: overrides, deleteProtection: true}]\nservices:")
    assert "no webhook is called for DELETE" in reader.type(compare, exit_codes=(1,))
    apply_folder(reader, installation)
    installation.sync_and_wait("policy")
    assert "sends everything that the policy judges" in reader.type(compare)
    made = tenants("tempo", GOOD_OVERRIDES)
    assert cluster.api.create(made).ok
    wait_until(lambda: cluster.api.delete("ConfigMap", "tempo", made["metadata"]["name"], dry_run=True).code == 403,
               "deletions to be judged")


def restart(cluster, reader, installation):
    command, = re.findall(r"`(kubectl [^`]*rollout restart [^`]*)`", OPERATE["Restarts and upgrades"])
    assert "restarted" in reader.type(command)


def apply_audit_again(cluster, reader, installation):
    reader.edit(f"{FOLDER}/policy.yaml", "mode: enforce", "mode: audit")
    apply_folder(reader, installation)
    installation.sync_and_wait("policy")
    assert cluster.api.create(tenants("tempo", BAD_OVERRIDES), dry_run=True).ok


def turn_it_off(cluster, reader, installation):
    out, = shell_blocks(sections("emergencies.md")["Disable the webhook"])
    assert out.strip() == TURN_OFF and shell_blocks(OPERATE["If the webhook is down"]) == [out]
    reader.type(out)
    assert all(cluster.api.get(kind, None, NAME).code == 404 for kind in CONFIGURATIONS)


def remove_everything(cluster, reader, installation):
    command = f"kubectl delete -k {FOLDER} --ignore-not-found"
    assert f"`{command}`" in sections("uninstall.md")["1. Remove the webhook"]
    reader.type(f"{command} --wait=false")  # a namespace is removed when its controller has emptied it
    assert cluster.api.get("Deployment", NAMESPACE, NAME).code == 404
    cluster.finalize_namespace(NAMESPACE)


def test_pages_name_only_files_that_exist():
    for page in ("install.md", "kustomize.md", "operations.md", "troubleshooting.md", "emergencies.md", "production.md",
                 "certificates.md"):
        for word in re.findall(r"\b(?:manifests|certs|charts)/[\w./-]+\w", (DOCUMENTS / page).read_text()):
            assert (DOCUMENTS.parent / word).exists(), f"{page} names {word}"
