// The webhook: turns the bytes of an AdmissionReview into the bytes of its answer. The server,
// `review`, the benchmarks and the fuzzers call this and nothing else.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::admission {

// Called at the end of each stage, so that the caller can measure time; this room has no clock. A
// request rejected with 400 does not reach the later stages.
class StageObserver {
 public:
  virtual ~StageObserver() = default;
  virtual void decoded() = 0;
  virtual void decided() = 0;
  virtual void encoded() = 0;
  // Asked after decoding and deciding: true if nobody waits for the answer any more. The remaining
  // stages are then left out.
  [[nodiscard]] virtual bool is_too_late() const { return false; }
};

struct HelmRelease;

struct Admission {
  // 200; 400 if the body is not an AdmissionReview; 504 if the observer said that it is too late.
  std::uint16_t http_status = 200;
  std::string body;                // AdmissionReview, or a Status if http_status is not 200
  std::string error;               // why it is not 200
  kube::AdmissionRequest request;  // views into the body; meaningless if not 200
  policy::Decision decision;       // meaningless if not 200
  // The ConfigMaps, in the request's namespace, without which there is no answer yet. If there are
  // any, `body` and `decision` are empty: ask again with an entry in Fetched for each name.
  std::vector<std::string> wanted;
  // Set if a Helm release is refused. `request` is then about one of its objects, which this owns.
  std::shared_ptr<const HelmRelease> release;
  std::string release_skipped;  // Says why a Helm release was not checked as a whole.
};

// Returns the body of the answer, for a caller that has edited the decision.
[[nodiscard]] std::string encode(const kube::AdmissionRequest& request, policy::Decision& decision);

// No review asks for more ConfigMaps than this.
inline constexpr std::size_t max_wanted_config_maps = 8;

// Owns the JSON reader and its memory. Not thread-safe: use one per worker.
class Admitter {
 public:
  explicit Admitter(kube::JsonLimits limits = {});
  // The views in the result are valid until the next call and only while `body` is. `observer` may
  // be null. `now`: see Question. Nothing is wanted unless `fetched` allows it and has no entry.
  [[nodiscard]] Admission admit(const policy::Policy& policy, kube::Phase phase,
                                kube::JsonText body, StageObserver* observer = nullptr,
                                std::optional<std::chrono::sys_seconds> now = std::nullopt,
                                const policy::Fetched& fetched = policy::nothing_fetched);

 private:
  kube::JsonReader reader_;
  // The last Helm release that has asked for ConfigMaps. Only one is kept, to bound the memory.
  std::shared_ptr<HelmRelease> waiting_release_;
};

}  // namespace tempo_admission::admission
