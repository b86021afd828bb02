"""One Tempo in Compose or in Kubernetes, a Prometheus beside it, and the findings about how they run."""

import yaml
from repositories import FLAG, Report, an_object, compose, config_map, container, deployment, service

HEALTH = "manifest/health-check"
UNKEPT = "config/unkept-path"
UNWRITABLE = "config/unwritable-path"
WRITE = "manifest/remote-write"
TLS = "manifest/client-tls"
READ_ONLY = "manifest/read-only-path"
CAUSES = {HEALTH, UNKEPT, UNWRITABLE, WRITE, TLS, READ_ONLY}
RECEIVER = "--web.enable-remote-write-receiver"
OTLP = {"otlp": {"protocols": {"grpc": {"endpoint": "0.0.0.0:4317"}, "http": {"endpoint": "0.0.0.0:4318"}}}}


def config(top="/var/tempo", url="", **more):
    trace = {"backend": "local", "local": {"path": f"{top}/b"}, "wal": {"path": f"{top}/w"}}
    generator = {"metrics_generator": {"storage": {"path": f"{top}/g", "remote_write": [{"url": url}]}}} if url else {}
    return {"server": {"http_listen_port": 3200}, "distributor": {"receivers": OTLP}, "storage": {"trace": trace}} | generator | more


def found(root, files, *arguments):
    return [one for one in Report(root, files, *arguments).findings if one["code"] in CAUSES]


def codes(root, files, *arguments):
    return sorted(one["code"] for one in found(root, files, *arguments))


def project(tag="2.10.8", settings=None, mounts=(), others=None, **keys):
    image = tag if "/" in tag else f"grafana/tempo:{tag}"
    spans = service(image, volumes=["./main.yaml:/conf/main.yaml", *mounts], **keys)
    return {"main.yaml": settings or config(), "compose.yaml": compose(spans=spans, **others or {})}


def objects(tag="2.10.8", settings=None, claim="", pod=None, **keys):
    workload = deployment(container(f"grafana/tempo:{tag}", args=[FLAG], **keys), namespace="obs")
    spec = workload["spec"]["template"]["spec"]
    spec |= pod or {}
    if claim:
        spec["volumes"].append({"name": "kept", "persistentVolumeClaim": {"claimName": "kept"}})
        spec["containers"][0]["volumeMounts"].append({"name": "kept", "mountPath": claim})
    return [config_map({"main.yaml": yaml.safe_dump(settings or config())}, namespace="obs"), workload]


def prometheus(*flags, image="quay.io/prometheus/prometheus:v3.1.0", namespace="obs", target="web"):
    server = {"name": "main", "image": image, "args": ["--config.file=/p.yml", *flags], "ports": [{"name": "web", "containerPort": 9090}]}
    pod = {"metadata": {"labels": {"app": "prometheus"}}, "spec": {"containers": [server]}}
    door = {"selector": {"app": "prometheus"}, "ports": [{"port": 80, "targetPort": target}]}
    return [
        an_object("apps/v1", "Deployment", "db", namespace, spec={"template": pod}),
        an_object("v1", "Service", "db", namespace, spec=door),
    ]


WRITES = config(url="http://db/api/v1/write")
