// A Question is the input of decide(), which applies the policy's rules to one object. The webhook
// passes the request that it has received. The commands `check` and `scan` build a synthetic
// request, and wrap a bare file such as tempo.yaml in a placeholder ConfigMap, so that the same
// rules apply.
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

// Describes how the object of a request holds Tempo's files.
struct Holder {
  enum class Is : std::uint8_t {
    object,  // The object is real. It comes from a manifest, a cluster or an AdmissionReview.
    config_map_to_be,  // A chart or kustomize will put the file into a ConfigMap.
    file               // No ConfigMap will hold the file; the object is only a placeholder.
  };

  Is is = Is::object;
  // Maps a kind of file to the key in the object's `data` that Tempo is known to read it from, such
  // as `config` to "tempo.yaml". These files are checked even if no rule of the policy lists their
  // keys. A placeholder ConfigMap has exactly one entry.
  std::map<TextFormat, std::string> keys = {};
  bool is_mounted = false;  // A container is known to mount this object's per-tenant overrides.
  // False if the object only wraps a bare file, which may end up in any namespace. The request's
  // namespace is then arbitrary, and the rules for every namespace apply.
  bool has_namespace = true;
  // If the file is not in an object yet, this describes the object that will hold it. Rules match
  // their selectors against it, and its unknown parts match every selector.
  kube::PlannedObject planned = {};

  [[nodiscard]] bool is_known_to_be_read_by_tempo() const { return !keys.empty(); }

  friend bool operator==(const Holder&, const Holder&) = default;
};

// Lets several passes over a file, such as with and without variables expanded, share one parse
// cache and one work budget (`effort`). The budget bounds the CPU time spent on untrusted input.
// Both pointers are borrowed, and `cache` may be set only if `effort` is. If both are null, each
// pass has a separate budget.
struct SharedWork {
  Effort* effort = nullptr;
  tempo::ParseCache* cache = nullptr;

  // Returns `process`, the options for parsing Tempo's files, with this budget and cache filled in.
  [[nodiscard]] tempo::TempoProcess given_to(tempo::TempoProcess process) const {
    process.yaml.effort = effort;
    process.cache = cache;
    return process;
  }
};

// Identifies the kind of caller that requests a decision.
enum class Asker : std::uint8_t {
  command,     // `check` or `scan` has built a synthetic request, which has no user.
  api_server,  // The request is a real AdmissionReview, and identifies the writing user.
  rollout      // The webhook checks the files of a Deployment, a TempoStack or the like.
};

// The caller's options for one decision, which apply in addition to the policy.
struct Terms {
  Asker asker = Asker::command;

  // The user can specify on the command line how Tempo runs. The next three members then override
  // the manifests and the policy.
  std::optional<bool> expand_env = {};    // Tempo's flag -config.expand-env.
  std::vector<std::string> targets = {};  // The values of Tempo's flag -target.
  std::optional<tempo::ParsedVersion> version = {};

  // If the user checks an upgrade to `version`, this is the version that runs today.
  std::optional<tempo::Version> upgraded_from = {};
  std::size_t max_findings = 0;  // The limit on findings in one file, or 0 for the default.
  // The option --keep-defaults, with which --fix copies the default limits of tempo.yaml to a
  // tenant. A tenant with an entry in the overrides file does not inherit those defaults. If this
  // is true, the finding about that carries the defaults to copy.
  bool keeps_defaults = false;
  // The object is already in the cluster, so its next write will be an update. Rules that cover
  // only updates then apply too, although the synthetic request is a creation.
  bool is_stored = false;
  // Treats the request as an edit of every tenant that fixes none of their errors, although it
  // changes nothing. `scan` uses this to find the tenants whose next edit would be refused.
  bool edits_every_tenant = false;
  // True if an earlier check found that Tempo's overrides API is enabled. It is needed with
  // `edits_every_tenant`, because that check has no `Setup` from which to learn this.
  bool has_overrides_api = false;
  // True if the request's namespace is only a default, because neither the manifest nor the user
  // specified one. The default is used to select rules. It is not used to decide which tenants the
  // object may define.
  bool assumes_namespace = false;
  // The start of each kubectl command that a hint prints. It may have flags that choose a cluster.
  ShellCommand kubectl{"kubectl"};
  // The budget and cache for parsing the files of `request.object`. The files of
  // `request.old_object` always have a separate budget.
  SharedWork budget_and_cache = {};
};

inline const Holder default_holder;
inline const Terms api_server_terms{.asker = Asker::api_server};

// The input of decide(). Its reference members are borrowed, and must outlive it.
struct Question {
  const kube::AdmissionRequest& request;
  kube::Phase phase = kube::Phase::validate;
  // The time decides whether a suppression in the policy, or an access token that a ConfigMap
  // declares for a tenant, has expired. Without a time, no token counts as expired.
  std::optional<std::chrono::sys_seconds> now = {};
  // The known version, flags and files of the Tempo installation that will read the object.
  const Setup& setup = unknown_setup;
  const Holder& holder = default_holder;
  const Terms& terms = api_server_terms;
  // The webhook has fetched these other ConfigMaps from the cluster for this request.
  const Fetched& fetched = nothing_fetched;

  // Returns whether the request identifies the user who writes the object.
  [[nodiscard]] bool has_writer() const { return terms.asker == Asker::api_server; }
  [[nodiscard]] Write write() const { return request.dry_run ? Write::dry_run : Write::stored; }
};

}  // namespace tempo_admission::policy
