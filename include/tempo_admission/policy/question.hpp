// A Question is the input of decide(), which applies the policy's rules to one object. The webhook
// asks about the request that it has received. The commands `check` and `scan` make up a request,
// and wrap a bare file such as tempo.yaml in a stand-in ConfigMap, so that the same rules apply.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/parse_cache.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {

// A Holder says how the object of a request holds Tempo's files.
struct Holder {
  enum class Is : std::uint8_t {
    object,  // The object is real. It comes from a manifest, a cluster or an AdmissionReview.
    config_map_to_be,  // A chart or kustomize will put the file into a ConfigMap.
    file               // No ConfigMap will hold the file; the object only stands for it.
  };

  Is is = Is::object;
  // Tempo is known to read these keys of the object's `data`, such as "tempo.yaml" for the format
  // `config`. Their files are checked even if no rule of the policy names them. A stand-in
  // ConfigMap has exactly one entry.
  std::map<TextFormat, std::string> keys = {};
  bool is_mounted = false;  // A container is known to mount this object's per-tenant overrides.
  // This is false for a stand-in whose file may end up in any namespace. The request's namespace is
  // then a placeholder, and the rules for every namespace apply.
  bool has_namespace = true;
  // For a file that is in no object yet, rules match their selectors against this future object.
  // Whatever is not known about the future object matches every selector.
  kube::PlannedObject planned = {};

  [[nodiscard]] bool is_known_to_be_read_by_tempo() const { return !keys.empty(); }

  friend bool operator==(const Holder&, const Holder&) = default;
};

// One review may parse a file several times, such as with and without variables expanded. These
// passes can share a cache and an Effort, which is a budget that bounds the work spent on untrusted
// input. Both are borrowed, and a cache needs an effort. If both are null, each pass has a budget
// of its own.
struct SharedWork {
  Effort* effort = nullptr;
  tempo::ParseCache* cache = nullptr;

  // A TempoProcess holds the options for parsing Tempo's files. Returns those options with this
  // budget and this cache filled in.
  [[nodiscard]] tempo::TempoProcess given_to(tempo::TempoProcess process) const {
    process.yaml.effort = effort;
    process.cache = cache;
    return process;
  }
};

// The asker is whoever wants the decision.
enum class Asker : std::uint8_t {
  command,     // `check` or `scan` has made up the request, which therefore has no user.
  api_server,  // The request is a real AdmissionReview, and names the user who writes the object.
  rollout  // The webhook reviews a Deployment, a TempoStack or the like, and asks about its files.
};

// Terms are the options that a caller adds to the policy.
struct Terms {
  Asker asker = Asker::command;

  // On the command line, the user may say how Tempo runs. These three values win over whatever the
  // manifests or the policy say.
  std::optional<bool> expand_env = {};    // This is Tempo's flag -config.expand-env.
  std::vector<std::string> targets = {};  // These are values of Tempo's flag -target.
  std::optional<tempo::ParsedVersion> version = {};

  // If the user checks an upgrade to `version`, this is the version that runs today.
  std::optional<tempo::Version> upgraded_from = {};
  std::size_t max_findings = 0;  // This caps the findings in one file. 0 keeps the usual cap.
  // A tenant with overrides of its own does not inherit the default limits of tempo.yaml, and gets
  // a finding that says so. This option (--keep-defaults) attaches the lost defaults to the
  // finding, so that --fix can copy them to the tenant.
  bool keeps_defaults = false;
  // The object is already in the cluster, so its next write will be an update. Rules that cover
  // only updates then apply too, although the made-up request is a creation.
  bool is_stored = false;
  // The made-up update changes nothing, but is judged as if it edited every tenant and kept all
  // faults. `scan` learns from it whose next edit the ratchet would not excuse.
  bool edits_every_tenant = false;
  // That update has no setup, but an earlier check has seen that Tempo's API for overrides is on.
  bool has_overrides_api = false;
  // The request's namespace is only a default, because neither the manifest nor the user has named
  // one. The default still selects the rules, but must not decide which tenants the object may own.
  bool assumes_namespace = false;
  // Hints print kubectl commands with this beginning, which may have flags that choose a cluster.
  ShellCommand kubectl{"kubectl"};
  // This pays for parsing the files of `request.object`. The files of `request.old_object` always
  // have a separate budget.
  SharedWork budget_and_cache = {};
};

inline const Holder default_holder;
inline const Terms api_server_terms{.asker = Asker::api_server};

// A Question borrows all that it refers to.
struct Question {
  const kube::AdmissionRequest& request;
  kube::Phase phase = kube::Phase::validate;
  // The time decides whether a suppression in the policy, or an access token that a ConfigMap
  // declares for a tenant, has expired. Without a time, no token counts as expired.
  std::optional<std::chrono::sys_seconds> now = {};
  // The setup is what is known of the Tempo that will read the object: its version, flags and
  // files.
  const Setup& setup = unknown_setup;
  const Holder& holder = default_holder;
  const Terms& terms = api_server_terms;
  // The webhook has fetched these other ConfigMaps from the cluster for this request.
  const Fetched& fetched = nothing_fetched;

  // Returns whether the request names the user who writes the object.
  [[nodiscard]] bool has_writer() const { return terms.asker == Asker::api_server; }
  [[nodiscard]] Write write() const { return request.dry_run ? Write::dry_run : Write::stored; }
};

}  // namespace tempo_admission::policy
