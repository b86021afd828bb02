"""What Argo CD would see as drift between manifests and the cluster."""

import json

BY_ARGO_CD = ("--server-side", "--field-manager=argocd-controller")


def as_list(made):
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": made})


def difference(cluster, made):
    """What Argo CD's server-side diff compares: a dry run of the next apply with what is stored."""
    done = cluster.kubectl("diff", *BY_ARGO_CD, "-f", "-", stdin=as_list(made), check=False)
    return done.stdout + done.stderr
