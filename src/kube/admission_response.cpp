#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/status.hpp"

namespace tempo_admission::kube {
namespace {

constexpr std::size_t usual_answer_bytes = 1024;

std::string_view api_version(ReviewVersion version) {
  return version == ReviewVersion::v1 ? "admission.k8s.io/v1" : "admission.k8s.io/v1beta1";
}

void add_details(JsonWriter& json, const Status& status) {
  json.begin_object("details");
  if (!status.name.empty()) json.text("name", status.name);
  if (!status.kind.empty()) json.text("kind", status.kind);
  if (!status.causes.empty()) {
    json.begin_list("causes");
    for (const auto& cause : status.causes) {
      json.begin_object().text("reason", cause.reason).text("message", cause.message);
      json.text("field", cause.field).end_object();
    }
    json.end_list();
  }
  json.end_object();
}

// Adds the members of a Status to an object that is open, and ends it.
void end_with_status(JsonWriter& json, const Status& status) {
  json.begin_object("metadata").end_object().text("status", "Failure");
  json.text("message", status.message).text("reason", status.reason);
  if (!status.causes.empty() || !status.kind.empty() || !status.name.empty())
    add_details(json, status);
  json.number("code", status.code).end_object();
}

void add_response(JsonWriter& json, const AdmissionResponse& response) {
  json.begin_object("response").text("uid", response.uid).boolean("allowed", response.allowed);
  if (response.status) end_with_status(json.begin_object("status"), *response.status);
  // Both or neither: the API server rejects an answer that has only one of them.
  if (response.allowed && !response.patch.empty())
    json.base64("patch", encode_patch(response.patch)).text("patchType", "JSONPatch");
  if (!response.audit_annotations.empty()) {
    json.begin_object("auditAnnotations");
    for (const auto& [key, value] : response.audit_annotations) json.key(key).item(value);
    json.end_object();
  }
  if (!response.warnings.empty()) {
    json.begin_list("warnings");
    for (const auto& warning : response.warnings) json.item(warning);
    json.end_list();
  }
  json.end_object();
}

}  // namespace

std::string encode_status(const Status& status) {
  TextBuffer out;
  JsonWriter json(out);
  end_with_status(json.begin_object().text("kind", "Status").text("apiVersion", "v1"), status);
  return out.take();
}

std::string encode_review(ReviewVersion version, const AdmissionResponse& response) {
  TextBuffer out(usual_answer_bytes);
  JsonWriter json(out);
  json.begin_object().text("kind", "AdmissionReview").text("apiVersion", api_version(version));
  add_response(json, response);
  json.end_object();
  return out.take();
}

}  // namespace tempo_admission::kube
