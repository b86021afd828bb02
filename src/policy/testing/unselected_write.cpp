// Explains to the author of a policy's test why no rule selects the object that the test writes.
#include "tempo_admission/policy/policy_tests.hpp"

#include <string>

#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/deletion.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// Returns the first reason that applies, or else general advice. The caller already knows that no
// rule has selected the request.
std::string explain_why_not_selected(const Policy& policy, const kube::AdmissionRequest& request) {
  const Exemptions& exempt = policy.model().exempt;
  if (matches_any(exempt.namespaces, request.namespace_name))
    return "the namespace " + in_quotes(request.namespace_name) + " is exempt";
  if (is_made_by(exempt.users, request)) return "its user is exempt";
  if (strictest_mode(in_namespace(policy, request.namespace_name)) == Mode::off)
    return "the mode is off in the namespace " + in_quotes(request.namespace_name);
  if (only_serves_deletion(request)) return "an update of only finalizers or owners is exempt";
  if (request.operation == kube::Operation::remove)
    return "a deletion is judged only under a rule with deleteProtection, allowedChangers or "
           "removalAnnotation";
  return "check its labels and its namespace";
}

}  // namespace tempo_admission::policy
