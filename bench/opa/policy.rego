# The two rules of values.yaml, as somebody would write them for OPA. docs/performance.md says what this leaves out.
package system

written := input.request.object

is_tempo(kind) if {
	input.request.kind.kind == kind
	written.metadata.labels["app.kubernetes.io/name"] == "tempo"
}

wanted["example.com/owner"] := "tracing" if is_tempo("Service")

wanted[key] := value if {
	is_tempo("Service")
	some port in written.spec.ports
	port.name == "http-metrics"
	some key, value in {
		"prometheus.io/scrape": "true",
		"prometheus.io/port": format_int(port.port, 10),
		"prometheus.io/path": "/metrics",
	}
}

violations contains sprintf("tenant %s: the rate is above 50MB", [name]) if {
	is_tempo("ConfigMap")
	some name, tenant in yaml.unmarshal(written.data["overrides.yaml"]).overrides
	tenant.ingestion.rate_limit_bytes > 50000000
}

verdict := {"allowed": false, "status": {"message": concat(", ", violations)}} if {
	count(violations) > 0
} else := {"allowed": true, "patchType": "JSONPatch", "patch": base64.encode(json.marshal(patch))} if {
	own := object.get(written.metadata, "annotations", {})
	annotations := object.union(wanted, own)
	annotations != own
	patch := [{"op": "add", "path": "/metadata/annotations", "value": annotations}]
} else := {"allowed": true}

main := {
	"apiVersion": "admission.k8s.io/v1",
	"kind": "AdmissionReview",
	"response": object.union(verdict, {"uid": input.request.uid}),
}
