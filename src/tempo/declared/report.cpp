#include "tempo/declared/report.hpp"

#include <utility>

#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::string_view unspoken = "error in a value that looks like a credential (not shown)";

}  // namespace

void DeclaredReport::add(const FindingInfo& code, const Location& location, std::string message,
                         std::string hint, std::optional<yaml::ScalarFix> fix, Detail detail) {
  if (DeclaredItem item = item_at(location); items_.empty() || items_.back() != item)
    items_.push_back(std::move(item));
  report_.set_tenant(static_cast<std::uint32_t>(items_.size() - 1));
  if (admits(code)) {
    const bool is_unspoken = looks_like_secret(message);
    if (is_unspoken) message = unspoken;
    report_.set_part(location.part);
    report_.keep(code, location.position, location.path,
                 Message{.message = std::move(message),
                         .hint = std::move(hint),
                         .fix = std::move(fix),
                         .detail = detail,
                         .offending_value = std::string(location.subject)}
                     .quoting({is_unspoken ? "" : location.quoted_value}));
  }
  report_.set_tenant(no_tenant);
}

void DeclaredReport::add(std::size_t part, Diagnostic diagnostic) {
  // The declaration is our own format: Tempo never reads it.
  diagnostic.tempo_rejects = false;
  if (looks_like_secret(diagnostic.message)) diagnostic.message = unspoken;
  report_.set_part(part);
  report_.add(std::move(diagnostic));
}

std::string DeclaredReport::describe(const Location& location) const {
  return location.path + " (" + parts_[location.part].key + ":" +
         std::to_string(location.position.line) + ":" + std::to_string(location.position.column) +
         ")";
}

void DeclaredReport::finish(DeclaredTenantsJudgement& judgement, const ItemOwners& owners) {
  std::vector<std::string_view> texts;
  for (const auto& [key, text] : parts_) {
    judgement.keys.push_back(key);
    texts.push_back(text);
  }
  report_.finish(texts, judgement);
  const auto owner_of = [&](std::uint32_t item) {
    const auto owner = item < items_.size() ? owners.find(items_[item]) : owners.end();
    return owner == owners.end() ? no_tenant : owner->second;
  };
  for (auto& what : judgement.diagnostics) {
    what.tenant = owner_of(what.tenant);
    if (what.tenant != no_tenant) what.tenant_name = judgement.tenants[what.tenant];
  }
  for (auto& finding : judgement.unlisted) finding.tenant = owner_of(finding.tenant);
  // An unlisted finding does not say in which part its position is.
  for (auto& finding : judgement.unlisted) finding.position = {};
}

}  // namespace tempo_admission::tempo
