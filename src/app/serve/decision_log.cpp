#include "app/serve/decision_log.hpp"

#include <algorithm>
#include <variant>

#include "app/serve/outcome.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::app {
namespace {

// Together with the bound on each string this bounds the line for any object: docs/limits.md.
constexpr std::size_t max_items = 20;
// The lists for an auditor go on until the line has this size. The lines of both phases of a write
// then fit into the log's queue together.
constexpr std::size_t max_record_bytes = (LogChannel::limit_bytes / 2) - (std::size_t{64} << 10);
// Loki drops a line above 256 kB by default (max_line_size), and a collector may add to it.
constexpr std::size_t max_collected_line_bytes = 200'000;

bool has_room(const TextBuffer& written, std::size_t items) {
  return items < max_items || written.text().size() < max_record_bytes;
}

std::uint64_t microseconds(std::chrono::nanoseconds duration) {
  return static_cast<std::uint64_t>(
      std::chrono::duration_cast<std::chrono::microseconds>(duration).count());
}

void add_who_and_what(JsonWriter& line, const kube::AdmissionRequest& request) {
  line.text("uid", request.uid).text("operation", to_string(request.operation));
  line.text("kind", request.kind.kind);
  if (request.request_kind.kind != request.kind.kind ||
      request.request_kind.version != request.kind.version) {
    line.text("requestVersion", request.request_kind.version);
    line.text("requestKind", request.request_kind.kind);
  }
  if (!request.sub_resource.empty()) line.text("subResource", request.sub_resource);
  line.text("namespace", request.namespace_name);
  if (!request.name.empty()) {
    line.text("name", request.name);
  } else {
    line.text("generateName", request.object.generate_name());
  }
  line.text("user", request.username).boolean("dryRun", request.dry_run);
}

void add_rules(JsonWriter& line, const policy::Policy& policy, kube::Phase phase,
               const policy::Decision& decision) {
  line.begin_list("rules");
  std::size_t items = 0;
  for (const policy::RuleHit& hit : decision.rules) {
    if (hit.rule >= policy.rules().size() || items++ >= max_items) continue;
    line.begin_object();
    line.text("rule", policy.rules()[hit.rule].name).text("mode", to_string(hit.mode));
    line.text("outcome", to_string(outcome_of(hit, phase)));
    line.end_object();
  }
  line.end_list();
  if (items > max_items) line.number("ruleCount", items);
}

// Keys only: values may come from a Secret.
void add_patch_keys(JsonWriter& line, const JsonName& name,
                    const std::vector<kube::PatchOp>& patch) {
  if (patch.empty()) return;
  line.begin_list(name);
  std::size_t items = 0;
  for (const kube::PatchOp& op : patch) {
    if (const auto* map = std::get_if<std::map<std::string, std::string>>(&op.value)) {
      for (const auto& entry : *map) {
        if (items++ < max_items) line.item(entry.first);
      }
    } else if (items++ < max_items) {
      line.item(kube::last_token(op.path));
    }
  }
  line.end_list();
}

void add_finding(JsonWriter& line, const policy::Finding& finding) {
  line.begin_object();
  line.text("code", finding.what.code).text("rule", finding.rule);
  if (!finding.key.empty()) line.text("key", finding.key);
  line.text("severity", finding.what.severity == Severity::error ? "error" : "warning");
  if (finding.what.tempo_fatal != Fatal::never)
    line.text("tempoFatal", to_string(finding.what.tempo_fatal));
  if (!finding.what.path.empty()) line.text("path", finding.what.path);
  if (finding.what.position.known()) {
    line.number("line", finding.what.position.line);
    line.number("column", finding.what.position.column);
  }
  line.end_object();
}

void add_finding_count(JsonWriter& line, const policy::Decision& decision) {
  std::size_t count = 0;
  bool is_cut = false;
  for (const policy::Finding& finding : decision.findings) {
    count += finding.omitted ? finding.omitted->errors + finding.omitted->warnings : 1;
    is_cut |= finding.omitted && finding.omitted->is_cut;
  }
  line.number("findingCount", count);
  if (is_cut) line.boolean("atLeast", true);
}

// Losses come first, so that the line which an alert leads to has them however many others it cuts.
void add_findings(JsonWriter& line, const policy::Decision& decision) {
  if (decision.findings.empty()) return;
  line.begin_list("findings");
  std::size_t items = 0;
  for (const policy::Finding& finding : decision.findings)
    if (policy::is_about_loss(finding.what) && items++ < max_items) add_finding(line, finding);
  for (const policy::Finding& finding : decision.findings)
    if (!policy::is_about_loss(finding.what) && items++ < max_items) add_finding(line, finding);
  line.end_list();
  add_finding_count(line, decision);
}

bool is_of_access(const policy::TenantChange& change) {
  return change.what == policy::TenantChange::What::access;
}

std::size_t access_change_count(const policy::Decision& decision) {
  return static_cast<std::size_t>(std::ranges::count_if(decision.changes, is_of_access));
}

void add_tenant_change_count(JsonWriter& line, const policy::Decision& decision) {
  line.number("tenantChangeCount", full_count(decision.changes) - access_change_count(decision));
}

void add_excused(JsonWriter& line, const TextBuffer& written, const policy::Excused& excused) {
  if (excused.empty()) return;
  line.begin_object("excused");
  line.begin_list("violations");
  std::size_t items = 0;
  for (const policy::ExcusedViolation& one : excused.violations) {
    if (!has_room(written, items++)) break;
    line.begin_object();
    line.text("excuse", to_string(one.excuse));
    if (!one.code.empty()) line.text("code", one.code);
    if (!one.tenant.empty()) line.text("tenant", one.tenant);
    if (!one.field.empty()) line.text("field", one.field).text("new", one.value);
    line.end_object();
  }
  line.end_list();
  line.number("count", excused.violations.size()).number("oldCount", excused.old);
  if (excused.is_cut) line.boolean("atLeast", true);
  line.end_object();
}

void add_first_values(JsonWriter& line, const TextBuffer& written,
                      const policy::TenantChange& added) {
  const auto values = first_values_of(added);
  if (values.empty()) return;
  line.begin_list("values");
  auto value = values.begin();
  for (; value != values.end() && written.text().size() < max_record_bytes; ++value) {
    line.begin_object();
    line.text("field", value->field).text("new", value->after);
    line.end_object();
  }
  line.end_list();
  if (value != values.end()) line.number("valueCount", values.size());
}

void add_tenant_changes(JsonWriter& line, const TextBuffer& written,
                        const policy::Decision& decision) {
  using What = policy::TenantChange::What;
  if (std::ranges::all_of(decision.changes, is_of_access)) return;
  line.begin_list("tenantChanges");
  std::size_t items = 0;
  for (const policy::TenantChange& change : decision.changes) {
    if (is_of_access(change) || !has_room(written, items++)) continue;
    line.begin_object();
    line.text("tenant", change.tenant);
    line.text("change", change.what == What::added     ? "added"
                        : change.what == What::removed ? "removed"
                                                       : "changed");
    if (!change.field.empty()) {
      line.text("field", change.field).text("old", change.before).text("new", change.after);
    }
    add_first_values(line, written, change);
    line.end_object();
  }
  line.end_list();
  add_tenant_change_count(line, decision);
}

void add_access_changes(JsonWriter& line, const policy::Decision& decision) {
  if (std::ranges::none_of(decision.changes, is_of_access)) return;
  line.begin_list("accessChanges");
  for (const policy::TenantChange& change : decision.changes)
    if (is_of_access(change)) line.item(change.after);
  line.end_list();
}

// The kinds of files that Tempo would read.
void add_files(JsonWriter& line, const policy::Decision& decision) {
  if (decision.files.empty()) return;
  line.begin_list("files");
  for (const policy::FileVerdict& file : decision.files) line.item(to_string(file.kind));
  line.end_list();
}

void add_verdict(JsonWriter& line, const policy::Policy& policy, kube::Phase phase,
                 const policy::Decision& decision) {
  line.text("outcome", to_string(outcome_of(decision)));
  add_rules(line, policy, phase, decision);
  add_patch_keys(line, "patchKeys", decision.patch);
  add_patch_keys(line, "wouldPatchKeys", decision.would_patch);
  add_findings(line, decision);
  if (decision.suppressed_count > 0) line.number("suppressedCount", decision.suppressed_count);
  if (decision.tempo_version) {
    line.text("tempoVersion", to_string(*decision.tempo_version));
    line.text("tempoVersionFrom", to_string(decision.tempo_version_from));
  }
  add_files(line, decision);
  if (decision.tempo_accepts) line.boolean("tempoAccepts", *decision.tempo_accepts);
  if (decision.tempo_runs) line.boolean("tempoRuns", *decision.tempo_runs);
  if (decision.is_of_exempt_user)
    line.boolean("exemptUser", true).boolean("tenantsCompared", !decision.lacks_changes);
  add_access_changes(line, decision);
}

// Stands in for a line that a collector may drop. Queries select decisions by their message,
// `phase` or `outcome`, so it shares none of those with that line.
std::string summary_line(const admission::Admission& admission) {
  TextBuffer text;
  JsonWriter line = begin_line(text, LogLevel::info, "summary of a long line");
  add_who_and_what(line, admission.request);
  line.text("result", to_string(outcome_of(admission.decision)));
  add_tenant_change_count(line, admission.decision);
  if (const auto count = access_change_count(admission.decision))
    line.number("accessChangeCount", count);
  line.end_line();
  return text.take();
}

}  // namespace

void DecisionLog::write_fault(kube::Phase phase) {
  TextBuffer text;
  begin_line(text, LogLevel::error, "internal error, answered 500")
      .text("phase", to_string(phase))
      .end_line();
  channel_->append(text.text());
}

void DecisionLog::write(const policy::Policy& policy, kube::Phase phase,
                        const admission::Admission& admission, const StageTimes& times) {
  if (!wanted_) return;
  line_.clear();
  JsonWriter line(line_, log_text_limit_bytes);
  line.begin_object();
  line.text("time", time_.now()).text("level", "info");
  line.text("message", "admission decision").text("phase", to_string(phase));
  if (admission.http_status == 200) {
    add_who_and_what(line, admission.request);
    add_verdict(line, policy, phase, admission.decision);
    if (!admission.release_skipped.empty()) line.text("releaseSkipped", admission.release_skipped);
    add_excused(line, line_, admission.decision.excused);
    add_tenant_changes(line, line_, admission.decision);
  } else {
    line.number("status", admission.http_status).text("error", admission.error);
  }
  line.begin_object("microseconds");
  line.number("decode", microseconds(times.decode)).number("decide", microseconds(times.decide));
  line.number("encode", microseconds(times.encode));
  line.end_object();
  line.end_line();
  if (line_.text().size() > max_collected_line_bytes) channel_->append(summary_line(admission));
  channel_->append(line_.text());
}

}  // namespace tempo_admission::app
