"""`scan` judges Tempo's own addresses and its ring, as `check` does."""

from stored_objects import TEMPO, manifest, report_of, workload

RING, HEADLESS = "manifest/unlabelled-ring", "manifest/not-headless"
STORAGE = "storage: {trace: {backend: s3, s3: {bucket: traces, endpoint: s3.example.com}}}\n"


def ring(namespace="tempo", label="", cluster_ip="None"):
    pods = workload({"configMap": {"name": "config"}})
    pods["spec"]["replicas"] = 2
    pods["spec"]["template"]["metadata"] = {"labels": {"app": "spans"}}
    pods["spec"]["template"]["spec"]["containers"][0]["args"].append("-target=ingester")
    members = f'memberlist: {{join_members: ["gossip:7946"], cluster_label: "{label}"}}\n'
    objects = [
        pods,
        manifest("ConfigMap", "config", TEMPO, data={"tempo.yaml": STORAGE + members}),
        manifest("Service", "gossip", {}, spec={"clusterIP": cluster_ip, "selector": {"app": "spans"}, "ports": [{"port": 7946}]}),
    ]
    for one in objects:
        one["metadata"] |= {"namespace": namespace, "uid": namespace + one["kind"]}
    return objects


def found(api, objects):
    api.store(*objects)
    return [
        (result["file"], one["code"], one["message"])
        for result in report_of(api)["results"]
        for one in result["findings"]
        if one["code"] in (RING, HEADLESS)
    ]


def test_one_ring_behind_a_headless_service_has_no_finding(api):
    assert found(api, ring()) == []


def test_members_are_joined_through_a_service_with_a_cluster_ip(api):
    assert [one[:2] for one in found(api, ring(cluster_ip="10.0.0.7"))] == [("tempo/configmap/config", HEADLESS)]


def test_rings_of_two_namespaces_meet_whatever_these_are_called(api):
    dev, prod = found(api, ring("dev") + ring("prod"))
    assert (dev[:2], prod[:2]) == (("dev/configmap/config", RING), ("prod/configmap/config", RING))
    assert "nor that of prod/configmap/config has" in dev[2]


def test_a_label_keeps_two_rings_apart(api):
    assert found(api, ring("dev", label="dev") + ring("prod")) == []
