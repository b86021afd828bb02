// A Question is the input of decide(): the request with its object, what is known of the Tempo that
// will read it, and the caller's options.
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
    object,            // It is a manifest, a stored object, or that of an AdmissionReview.
    config_map_to_be,  // A chart or kustomize will put the file into a ConfigMap.
    file               // No ConfigMap will hold the file; the object only stands for it.
  };

  Is is = Is::object;
  // Tempo reads each kind of file from this key. The rules for that kind check it, whatever their
  // selectors and keys are. Unless the holder is an object, there is exactly one key.
  std::map<TextFormat, std::string> keys = {};
  bool is_mounted = false;  // A container is known to read its tenants from here.
  // This is false if the request's namespace is only a guess. Rules for any namespace then apply.
  bool has_namespace = true;
  // For a file that is in no object yet, rules match their selectors against this future object. A
  // property of it that is not known matches every selector.
  kube::PlannedObject planned = {};

  friend bool operator==(const Holder&, const Holder&) = default;
};

// One review may read its files several times, such as with and without variables expanded. These
// readings share a budget of work (the effort) and a cache. Neither member is owned, and a cache
// needs an effort. Without them, each reading parses its files within a budget of its own.
struct SharedWork {
  Effort* effort = nullptr;
  tempo::ParseCache* cache = nullptr;

  // Returns the process, set to parse its files with this budget and this cache.
  [[nodiscard]] tempo::TempoProcess given_to(tempo::TempoProcess process) const {
    process.yaml.effort = effort;
    process.cache = cache;
    return process;
  }
};

// The asker is whoever wants the decision.
enum class Asker : std::uint8_t {
  command,     // `check` or `scan` asks about an object, and nobody is known to write it.
  api_server,  // The request is an AdmissionReview, whose user writes the object.
  rollout      // The webhook asks about a file of the workload or resource that it reviews.
};

// Terms are the options that a caller adds to the policy.
struct Terms {
  Asker asker = Asker::command;
  // These three are what the user says about Tempo, which wins over the setup and the policy.
  std::optional<bool> expand_env = {};
  std::vector<std::string> targets = {};
  std::optional<tempo::ParsedVersion> version = {};
  // This version runs before an upgrade to `version`.
  std::optional<tempo::Version> upgraded_from = {};
  std::size_t max_findings = 0;  // This caps the findings in one file. 0 keeps the usual cap.
  bool keeps_defaults = false;   // The finding configmap/defaults-lost says what to write.
  bool is_stored = false;  // The next write is an update, so the rules for updates judge it, too.
  bool assumes_namespace = false;  // Neither the manifest nor the user has named one.
  // Commands in hints start with this, which may have flags that choose a cluster.
  ShellCommand kubectl{"kubectl"};
  SharedWork work = {};  // Its effort replaces the budget for the new files.
};

inline const Holder plain_object;
inline const Terms terms_of_api_server{.asker = Asker::api_server};

// A Question borrows all that it refers to.
struct Question {
  const kube::AdmissionRequest& request;
  kube::Phase phase = kube::Phase::validate;
  // The time is compared with the expiry of tokens and suppressions. Without it, tokens do not
  // expire.
  std::optional<std::chrono::sys_seconds> now = {};
  const Setup& setup = unknown_setup;
  const Holder& holder = plain_object;
  const Terms& terms = terms_of_api_server;
  const Fetched& fetched = nothing_fetched;

  [[nodiscard]] bool has_writer() const { return terms.asker == Asker::api_server; }
  [[nodiscard]] Write write() const { return request.dry_run ? Write::dry_run : Write::stored; }
};

}  // namespace tempo_admission::policy
