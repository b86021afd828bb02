#include "tempo/overrides/file_checks.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "tempo/findings/quoting.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/scoped_edit.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr auto is_about_format = [](const auto& finding) {
  return finding.code == code::overrides_legacy_format.code ||
         finding.code == code::overrides_mixed_formats.code ||
         finding.code == code::overrides_legacy_deprecated.code;
};

// The block is a whole entry of a block mapping, and its text holds nothing but keys and values.
bool can_be_rewritten(std::string_view line_before, std::string_view block) {
  constexpr std::array<std::string_view, 4> lost = {"#", "&", " *", "<<"};
  const auto has = [&](std::string_view piece) { return block.find(piece) != block.npos; };
  const bool is_first_on_line = line_before.find_first_not_of(' ') == line_before.npos;
  const bool is_balanced =
      std::count(block.begin(), block.end(), '{') == std::count(block.begin(), block.end(), '}');
  return is_first_on_line && is_balanced && !block.ends_with(',') &&
         std::none_of(lost.begin(), lost.end(), has);
}

// "a: {b: c}" of "a: {b: c}  # d"; the comment stays behind what is written instead.
std::string_view without_last_comment(std::string_view block) {
  const auto brace = block.rfind('}');
  if (brace == block.npos) return block;
  const auto rest = without_blanks_around(block.substr(brace + 1));
  const bool is_comment = rest.starts_with('#') && rest.find('\n') == rest.npos;
  return is_comment ? block.substr(0, brace + 1) : block;
}

bool has_secret(const Tenant& tenant) {
  return std::any_of(tenant.fields.begin(), tenant.fields.end(),
                     [](const Field& field) { return field.value.secret; });
}

// The scoped form loses no value.
bool is_complete(const Tenant& tenant) {
  return !tenant.is_null && !tenant.block.empty() && tenant.unread_fields.empty() &&
         !has_secret(tenant);
}

class FormatEdits {
 public:
  FormatEdits(std::string_view text, OverridesJudgement& judgement)
      : text_(text), lines_(text), blocks_(lines_), judgement_(judgement) {
    for (const Tenant& tenant : judgement.tenants)
      if (const auto value = value_on_first_line(tenant); value.starts_with('&'))
        anchors_.insert(value.substr(1));
  }

  // A file has one format: all tenants change at once, with the first finding that asks for it.
  void add() {
    std::set<std::uint32_t> written_flat;
    Diagnostic* first = nullptr;
    for (auto& found : judgement_.diagnostics) {
      if (!is_about_format(found)) {
        if (found.severity == Severity::error) faulty_.insert(found.tenant);
        continue;
      }
      if (first == nullptr) first = &found;
      written_flat.insert(found.tenant);
    }
    for (const auto& found : judgement_.unlisted)
      if (found.stops_tempo())
        (is_about_format(found) ? written_flat : faulty_).insert(found.tenant);
    if (first->code ==
        code::overrides_legacy_deprecated.code)  // which is said once for all of them
      for (std::uint32_t i = 0; i < judgement_.tenants.size(); ++i) written_flat.insert(i);
    first->edits = edits_of(written_flat, first->no_edits_because);
  }

 private:
  [[nodiscard]] std::vector<Edit> edits_of(const std::set<std::uint32_t>& tenants,
                                           std::string& obstacle) const {
    // Another error may be about a field that the scoped form lacks.
    if (faulty_.contains(no_tenant)) {
      obstacle = "the file has other errors";
      return {};
    }
    std::vector<Edit> edits;
    for (const std::uint32_t tenant : tenants) {
      if (is_alias_of_tenant(tenant)) continue;  // which changes
      auto edit = faulty_.contains(tenant) ? std::nullopt : edit_of(tenant);
      if (!edit) {
        obstacle = obstacle_of(tenant);
        return {};
      }
      edits.push_back(*std::move(edit));
    }
    return edits;
  }

  [[nodiscard]] std::string obstacle_of(std::uint32_t index) const {
    const auto* tenant = judgement_.tenant_of(index);
    const auto name = tenant == nullptr ? "a tenant" : "tenant " + quoted_excerpt(tenant->name);
    return name + (faulty_.contains(index) ? " has other errors"
                                           : " has merge keys, anchors or comments to be kept");
  }

  // True of `b: *limits` where `a: &limits` is another tenant.
  [[nodiscard]] bool is_alias_of_tenant(std::uint32_t index) const {
    const auto* tenant = judgement_.tenant_of(index);
    const auto value = tenant == nullptr ? std::string_view() : value_on_first_line(*tenant);
    return value.starts_with('*') && anchors_.contains(value.substr(1));
  }

  static std::string_view value_on_first_line(const Tenant& tenant) {
    const auto line = tenant.block.substr(0, tenant.block.find('\n'));
    const auto colon = line.rfind(": ");
    return colon == line.npos ? std::string_view() : without_blanks_around(line.substr(colon + 2));
  }

  [[nodiscard]] std::optional<Edit> edit_of(std::uint32_t index) const {
    const auto* tenant = judgement_.tenant_of(index);
    if (tenant == nullptr) return std::nullopt;
    if (auto edit = scoped_edit(lines_, blocks_, tenant->position, LimitsOf::tenant)) {
      edit->may_have_secrets = has_secret(*tenant);
      return edit;
    }
    if (!is_complete(*tenant)) return std::nullopt;
    const auto begin = lines_.offset_of(tenant->position);
    const auto line = lines_.offset_of_line(tenant->position.line);
    const auto block = without_last_comment(tenant->block);
    if (!can_be_rewritten(text_.substr(line, begin - line), block)) return std::nullopt;
    return Edit{tenant->position, lines_.position(begin + block.size()), indented_form(*tenant)};
  }

  // The first line takes the place of the tenant's key; the others are as far to the right.
  static std::string indented_form(const Tenant& tenant) {
    auto form = scoped_form(tenant);
    form.pop_back();  // the last line break
    const std::string indent(tenant.position.column - 1, ' ');
    for (auto at = form.find('\n'); at != form.npos; at = form.find('\n', at + 1))
      form.insert(at + 1, indent);
    return form;
  }

  std::string_view text_;
  LineIndex lines_;
  yaml::BlockLines blocks_;
  OverridesJudgement& judgement_;
  std::set<std::uint32_t> faulty_;      // tenants with errors about something else
  std::set<std::string_view> anchors_;  // of whole tenants
};

}  // namespace

void add_format_edits(std::string_view text, std::size_t max_tenants,
                      OverridesJudgement& judgement) {
  const auto& found = judgement.diagnostics;
  if (judgement.tenants.size() > max_tenants ||
      std::none_of(found.begin(), found.end(), is_about_format))
    return;
  FormatEdits(text, judgement).add();
}

}  // namespace tempo_admission::tempo
