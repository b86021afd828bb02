"""What Helm renders from the chart without a cluster, and the webhooks that the program prints."""

import base64
import json
import subprocess

from support import fast_yaml

from harness.release import CHART
from harness.tools import binary, tool

NAME = "tempo-admission"
CONFIGURATIONS = ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"]
KUBERNETES = ["--kube-version", "1.34"]  # without one, a Helm that `go build` made believes in 1.20
GIVEN = ["--set", "certificates.source=secret", "--set", "certificates.secret.name=given",
         "--set", "certificates.secret.caBundle=-----BEGIN CERTIFICATE-----"]
# Only the chart splits the webhooks for workloads and for releases, so that one half can fail closed.
AS_PRINTED = ["--set", "rolloutsFailClosed=false"]


def template(*arguments, release=NAME, namespace=NAME):
    return subprocess.run([tool("helm"), "template", release, CHART, "--namespace", namespace, *KUBERNETES, *map(str, arguments)],
                          text=True, capture_output=True)


def rendered(*arguments, **names):
    """{(kind, name): object}."""
    done = template(*arguments, **names)
    assert done.returncode == 0, done.stderr
    return {(o["kind"], o["metadata"]["name"]): o for o in fast_yaml.load_all(done.stdout) if o}


def refusal(*arguments):
    done = template(*arguments)
    assert done.returncode == 1 and not done.stdout, done.stdout
    return done.stderr


def webhooks(objects, name=NAME):
    """Both lists in the order of the program, which a patch of kustomize changes, and without the CA."""
    order = {webhook["name"]: place for place, webhook in enumerate(printed()[1])}
    lists = [sorted(objects[kind, name]["webhooks"], key=lambda w: (order.get(w["name"], len(order)), w["name"]))
             for kind in CONFIGURATIONS]
    for webhook in (webhook for webhooks in lists for webhook in webhooks):
        webhook["clientConfig"].pop("caBundle", None)
    return lists


def printed(*arguments):
    done = subprocess.run([binary(), "policy", "webhooks", *map(str, arguments)], check=True, text=True, capture_output=True)
    return [configuration["webhooks"] for configuration in fast_yaml.load_all(done.stdout)]


def sending_no_releases(lists):
    """The webhooks as an installation has them that does not enforce, or reads no ConfigMaps."""
    return [[{key: value for key, value in webhook.items() if (webhook["name"], key) != ("releases.tempo-admission.io", "rules")}
             for webhook in each] for each in lists]


def included(name, *arguments):
    """What one of the chart's templates gives."""
    text = f'{{{{ include "{name}" . | b64enc }}}}'
    extra = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "included"}, "data": {"text": text}}
    objects = rendered(*GIVEN, *arguments, "--set-json", f"extraObjects={json.dumps([extra])}")
    return base64.b64decode(objects["ConfigMap", "included"]["data"]["text"]).decode()


def notes(*arguments):
    """What Helm prints after an installation, which `helm template` leaves out."""
    return included("tempo-admission/templates/NOTES.txt", *arguments)
