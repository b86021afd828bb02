"""Drawn installations with their scrapers, and the targets that Prometheus has for them, computed without the program."""

import random

from support import fast_yaml, objects
from support.objects import mounting, selecting, with_container, with_metadata

SCRAPE, PORT, SCHEME = (f"prometheus.io/{name}" for name in ("scrape", "port", "scheme"))
TEMPO = {"app.kubernetes.io/name": "tempo"}


def made(api, kind, name, labels, **rest):
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name, "namespace": "tempo", "labels": dict(labels)}, **rest}


def service(name, labels, port, target):
    ports = [{"name": "http-metrics", "port": port, "targetPort": target}, {"name": "grpc", "port": 9095, "targetPort": 9095}]
    return made("v1", "Service", name, labels, spec={"selector": dict(labels), "ports": ports})


def workload(name, labels, port, annotations):
    one = objects.workload(
        with_metadata(name=name, labels=labels), selecting({"workload": name}), mounting({"conf": "conf"}),
        with_container(ports=[{"name": "web", "containerPort": port}, {"name": "grpc", "containerPort": 9095}]))
    one["spec"]["template"]["metadata"] = {"labels": labels | {"workload": name}, "annotations": annotations}
    return one


def drawn(seed):
    """Returns the objects, and the scheme and the port that Tempo serves."""
    draw = random.Random(seed)
    scheme, port = draw.choice(["http"] * 4 + ["https"]), draw.choice([3200, 3200, 3100])
    server = {"http_listen_port": port} | ({"http_tls_config": {"cert_file": "/tls/c", "key_file": "/tls/k"}} if scheme == "https" else {})
    config = {"server": server, "storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "b"}}}}
    objects = [made("v1", "ConfigMap", "conf", TEMPO, data={"tempo.yaml": fast_yaml.dump(config)})]
    for name, zones in (("read", "a"), ("write", "ab")):
        labels = TEMPO | {"part": name}
        for zone in zones:
            annotations = draw.choice([{}] * 12 + [{SCRAPE: "true", PORT: str(port)}, {SCRAPE: "true"}, {SCRAPE: "false"}])
            objects.append(workload(f"{name}-{zone}", labels, port, annotations))
        objects.append(service(name, labels, *draw.choice([(port, "web")] * 4 + [(3100, "web"), (80, port)])))
        for kind, key, named in (("ServiceMonitor", "endpoints", "http-metrics"), ("PodMonitor", "podMetricsEndpoints", "web")):
            if draw.random() < 0.15:
                spec = {"selector": {"matchLabels": dict(labels)}, key: [{"port": named, "scheme": scheme}]}
                objects.append(made("monitoring.coreos.com/v1", kind, name, {}, spec=spec))
    if draw.random() < 0.2:
        objects.insert(1, service("all", TEMPO, port, port))
    return objects, (scheme, port)


def annotated(metadata, ports):
    annotations = metadata.get("annotations", {})
    wanted = [int(annotations[PORT])] if PORT in annotations else ports
    return [(annotations.get(SCHEME, "http"), port) for port in wanted] if annotations.get(SCRAPE) == "true" else []


def targets(objects):
    """The scheme and the port of each target, by workload."""
    def of_kind(kind):
        return [one for one in objects if one["kind"] == kind]

    def monitored(kind, key, labels, ports):
        return [(endpoint["scheme"], ports[endpoint["port"]]) for one in of_kind(kind) for endpoint in one["spec"][key]
                if one["spec"]["selector"]["matchLabels"].items() <= labels.items()]

    found = {}
    for owner in of_kind("Deployment"):
        pod = owner["spec"]["template"]
        labels = pod["metadata"]["labels"]
        ports = {one["name"]: one["containerPort"] for one in pod["spec"]["containers"][0]["ports"]}
        own = annotated(pod["metadata"], ports.values()) + monitored("PodMonitor", "podMetricsEndpoints", labels, ports)
        for one in of_kind("Service"):
            if one["spec"]["selector"].items() <= labels.items():
                behind = {port["name"]: ports.get(port["targetPort"], port["targetPort"]) for port in one["spec"]["ports"]}
                own += annotated(one["metadata"], behind.values())
                own += monitored("ServiceMonitor", "endpoints", one["metadata"]["labels"], behind)
        found[owner["metadata"]["name"]] = own
    return found
