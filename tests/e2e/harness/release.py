"""tempo-admission as its chart installs it: a release of Helm, and what makes certificates for it."""

import json
import re

import yaml

from harness.installation import CONFIGURATIONS, NAME, Installation
from harness.tools import REPOSITORY, make_certs

CHART = REPOSITORY / "charts" / "tempo-admission"
INSTALLED = "secrets,configmaps,services,serviceaccounts,deployments,poddisruptionbudgets,networkpolicies"
ENFORCING = ("--set", "image.registry=registry.example.com,mode=enforce")
# Where the steps of docs/install.md end, without the Job that needs a kubelet.
GUARDED = ("--set", "mode=enforce", "--set", "policyCheck.enabled=false")


class Release(Installation):
    """In a namespace of its own. Its arguments are Helm's."""

    def __init__(self, cluster, folder, *arguments, replicas=2):
        super().__init__(cluster, folder, replicas=replicas)
        self.namespace = cluster.create_namespace("chart")
        self.arguments = arguments
        folder.mkdir(parents=True)

    def __enter__(self):
        try:
            self.start()
        except BaseException:
            self.stop()
            raise
        return self

    def __exit__(self, *_):
        self.stop()

    def start(self):
        self.install()
        self.run_pods()

    def stop(self):
        super().stop()
        self.helm("uninstall", "--ignore-not-found")

    def install(self):
        self.helm("install", str(CHART), *self.arguments)

    def upgrade(self, *arguments):
        self.helm("upgrade", str(CHART), *self.arguments, *arguments)

    def confirm(self, refusal):
        """Makes the entries that the refusal prints the policy's suppressions."""
        entries = [yaml.safe_load(entry) for entry in sorted(set(re.findall(r"\{code: [^\\}]*\}", refusal)))]
        assert entries, refusal
        self.upgrade("--set-json", f"policy.suppressions={json.dumps(entries)}")
        self.roll_out()
        self.wait_until_called()

    def helm(self, verb, *arguments):
        port = ["--set", f"service.port={self.port}"] if verb in ("install", "upgrade") else []
        return self.cluster.helm(verb, NAME, "--namespace", self.namespace, *arguments, *port).stdout

    def secret(self, suffix):
        return self._object("Secret", f"{NAME}-{suffix}")

    def ca_bundles(self):
        """Those of all webhooks; one, if they agree."""
        return {webhook["clientConfig"].get("caBundle") for kind in CONFIGURATIONS
                for webhook in self.cluster.api.get(kind, None, NAME).body["webhooks"]}

    def left_behind(self):
        """Names of what is in the namespace, and of the webhook configurations."""
        kinds = f"{INSTALLED},{','.join(CONFIGURATIONS)}"
        return self.cluster.kubectl("get", kinds, "--namespace", self.namespace, "--output", "name").stdout.split()

    def give_secret(self):
        """The source `secret`: an operator makes it. Returns Helm's arguments."""
        self._issue(NAME, "given")
        return ["--set", "certificates.source=secret", "--set", "certificates.secret.name=given",
                "--set-file", f"certificates.secret.caBundle={self.certificates / 'ca-bundle.crt'}"]

    def act_as_cert_manager(self):
        """As far as names go: a Secret for the Certificate, its CA for the configurations that are annotated."""
        certificate = json.loads(self._get("certificate", NAME))
        service, namespace, _ = certificate["spec"]["dnsNames"][0].split(".")
        assert namespace == self.namespace
        self._issue(service, certificate["spec"]["secretName"])
        self._inject("cert-manager.io/inject-ca-from", f"{self.namespace}/{certificate['metadata']['name']}")

    def act_as_service_ca(self):
        """The same for OpenShift, whose Secret has no CA in it."""
        service = json.loads(self._get("service", NAME))
        wanted = service["metadata"]["annotations"]["service.beta.openshift.io/serving-cert-secret-name"]
        self._issue(service["metadata"]["name"], wanted, left_out="ca.crt")
        self._inject("service.beta.openshift.io/inject-cabundle", "true")

    def _get(self, kind, name):
        return self.cluster.kubectl("get", kind, name, "--namespace", self.namespace, "--output", "json").stdout

    def _issue(self, service, secret, left_out=None):
        make_certs("issue", self.certificates, "--service", service, "--namespace", self.namespace, "--secret", secret)
        made = yaml.safe_load((self.certificates / "secret.yaml").read_text())
        made["data"].pop(left_out, None)
        assert self.cluster.api.create(made).ok

    def _inject(self, annotation, value):
        bundle = yaml.safe_load((self.certificates / "secret.yaml").read_text())["data"]["ca.crt"]
        for kind in CONFIGURATIONS:
            configuration = self.cluster.api.get(kind, None, NAME).body
            assert configuration["metadata"]["annotations"][annotation] == value
            for webhook in configuration["webhooks"]:
                webhook["clientConfig"]["caBundle"] = bundle
            assert self.cluster.api.replace(configuration).ok
