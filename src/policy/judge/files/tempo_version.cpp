#include "policy/judge/files/tempo_version.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/pinned_version.hpp"
#include "tempo_admission/tempo/later_release.hpp"

namespace tempo_admission::policy {
namespace {

using tempo::Fit;

constexpr std::size_t max_label = 63;

std::string label_text(std::string_view value) {
  return "the label " + std::string(kube::version_label) + " is \"" +
         std::string(value.substr(0, max_label)) + "\"";
}

std::string judged_as(const ChosenVersion& chosen) {
  return chosen.other_versions.empty()
             ? "judged as Tempo " + std::string(tempo::to_string(chosen.version))
             : "judged as every Tempo that may run";
}

Diagnostic unreadable_label(std::string_view value, const ChosenVersion& chosen) {
  return diagnostic(code::tempo_version_unreadable, {},
                    label_text(value) + ", which is not a version: " + judged_as(chosen),
                    "set tempoVersion in the rule, or --tempo-version, to the version that runs");
}

Diagnostic not_allowed(const TempoSettings& settings, std::string_view value,
                       const ChosenVersion& chosen) {
  return diagnostic(code::tempo_version_not_allowed, {},
                    label_text(value) + ", which is not in the policy's tempo.versions (" +
                        joined(settings.releases) + "): " + judged_as(chosen),
                    "write the version of the Tempo that reads this ConfigMap");
}

// `source` says where the version is from: "the label ... is "2.3.0"".
std::optional<Diagnostic> doubt_about(const tempo::ParsedVersion& parsed,
                                      const std::string& source) {
  if (const auto remark = tempo::remark_if_later(parsed))
    return diagnostic(code::tempo_version_newer, {}, source + ", " + *remark,
                      "update tempo-admission for a full verdict");
  if (parsed.fit != Fit::older) return std::nullopt;
  const std::string oldest(tempo::to_string(parsed.version));
  return diagnostic(code::tempo_version_older, {},
                    source + ", older than any known version: judged as Tempo " + oldest,
                    "upgrade Tempo to " + oldest + " or later for a full verdict");
}

// No object has such a label: it stands for the one that an unknown chart will write.
bool is_of_unknown_chart(std::string_view label) {
  return label.ends_with(tempo::or_later);
}

Diagnostic unknown_chart(std::string_view label) {
  return diagnostic(code::tempo_version_newer, {},
                    "the chart is newer than any known one, and runs Tempo " +
                        std::string(label.substr(0, max_label)) +
                        ": names that a later Tempo may have added are only warnings",
                    "for a full verdict, pass --render, which runs Helm on the real chart");
}

// The report already lists such a chart as not judged.
Diagnostic old_chart() {
  Diagnostic doubt = diagnostic(
      code::tempo_version_older, {},
      "the chart installs a Tempo that is older than any known version: judged as Tempo " +
          std::string(tempo::to_string(tempo::known_versions.front())));
  doubt.impact = Impact::minor;
  return doubt;
}

// The newer of two that are equally near, whose rules are stricter.
tempo::Version nearest(const std::vector<tempo::Version>& versions, tempo::Version wanted) {
  const auto place = [](tempo::Version version) {
    return std::ranges::find(tempo::known_versions, minor_of(version));
  };
  const auto distance = [&](tempo::Version version) {
    return std::abs(place(version) - place(wanted));
  };
  return *std::ranges::min_element(versions.rbegin(), versions.rend(), {}, distance);
}

ChosenVersion chosen_from(VersionSource from, const tempo::ParsedVersion& release) {
  ChosenVersion chosen{release.version, from, {}, {}};
  chosen.fit = release.fit;
  chosen.is_foreign = is_of_unknown_minor(release.fit);
  return chosen;
}

// Returns how the newest release in tempo.versions that is judged as `version` fits it.
Fit listed_fit(const TempoSettings& settings, tempo::Version version) {
  const auto later = settings.later_fits.find(version);
  return later == settings.later_fits.end() ? Fit::exact : later->second;
}

ChosenVersion without_label(const TempoSettings& settings) {
  if (settings.fallback) return chosen_from(VersionSource::fallback, *settings.fallback);
  std::vector<tempo::Version> may_run = settings.versions;
  if (may_run.empty()) may_run.assign(tempo::known_versions.begin(), tempo::known_versions.end());
  const auto newest = may_run.back();
  may_run.pop_back();
  const auto from = may_run.empty() ? VersionSource::fallback : VersionSource::unknown;
  ChosenVersion chosen{newest, from, {}, std::move(may_run)};
  chosen.fit = std::max(listed_fit(settings, newest),
                        from == VersionSource::unknown ? Fit::unknown : Fit::exact);
  chosen.is_foreign = std::ranges::any_of(settings.releases, [](const auto& release) {
    const auto parsed = tempo::parse_version(release);
    return parsed && is_of_unknown_minor(parsed->fit);
  });
  return chosen;
}

// What a label has chosen, held to tempo.versions.
ChosenVersion among_listed(const TempoSettings& settings, std::string_view label,
                           ChosenVersion chosen) {
  const bool is_listed = is_one_of(tempo::release_of(label), settings.releases);
  chosen.doubt.reset();  // the policy's own warning says it
  const bool names_the_patch = chosen.version != minor_of(chosen.version);
  if (is_listed && (names_the_patch || chosen.is_foreign)) return chosen;
  chosen.version = nearest(settings.versions, chosen.version);
  chosen.fit = std::min(listed_fit(settings, chosen.version), Fit::later_patch);
  if (!is_listed) chosen.doubt = not_allowed(settings, label, chosen);
  return chosen;
}

ChosenVersion by_label(const TempoSettings& settings, std::string_view label) {
  const auto parsed = tempo::parse_version(label);
  if (!parsed) {
    auto chosen = without_label(settings);
    if (chosen.from == VersionSource::unknown && settings.versions.empty())
      chosen.is_foreign = true;
    chosen.fit = std::max(chosen.fit, Fit::unknown);
    chosen.doubted = label.substr(0, max_label);
    chosen.doubt = settings.versions.empty() ? unreadable_label(label, chosen)
                                             : not_allowed(settings, label, chosen);
    return chosen;
  }
  auto chosen = chosen_from(VersionSource::label, *parsed);
  chosen.doubted = label.substr(0, max_label);
  chosen.doubt =
      is_of_unknown_chart(label) ? unknown_chart(label) : doubt_about(*parsed, label_text(label));
  if (label == tempo::before_records) chosen.doubt = old_chart();
  if (settings.versions.empty() || is_of_unknown_chart(label)) return chosen;
  return among_listed(settings, label, std::move(chosen));
}

// The label and the image name the same minor version, but the image may also tell the patch.
ChosenVersion with_patch_of(const ChosenVersion& image, ChosenVersion labelled) {
  if (image.is_foreign || image.version == minor_of(image.version)) return labelled;
  labelled.version = image.version;
  labelled.fit = image.fit;
  if (!labelled.doubt || labelled.doubt->severity != Severity::error) {
    labelled.doubt = image.doubt;
    labelled.doubted = image.doubted;
  }
  return labelled;
}

// The image reads the file. The label still matters, for the webhook sees nothing else.
ChosenVersion by_image(const TempoSettings& settings, const tempo::ParsedVersion& image,
                       const std::string& tag, std::optional<std::string_view> label) {
  auto chosen = chosen_from(VersionSource::image, image);
  chosen.doubt = doubt_about(image, "the image is Tempo " + tag);
  chosen.doubted = tag;
  if (!label || is_of_unknown_chart(*label)) return chosen;
  auto labelled = by_label(settings, *label);
  if (labelled.from == VersionSource::label && tempo::release_of(*label) == tempo::release_of(tag))
    return with_patch_of(chosen, std::move(labelled));
  const auto remark = tempo::remark_if_later(image);
  chosen.doubted = tag + ' ' + labelled.doubted;
  if (labelled.doubt && labelled.doubt->severity == Severity::error)
    chosen.doubt = not_allowed(settings, *label, chosen);
  else if (labelled.from == VersionSource::label)
    chosen.doubt = diagnostic(code::manifest_version_differs, {},
                              "the image is Tempo " + tag + ", but " + label_text(*label) + ": " +
                                  (remark ? "the image is " + *remark : judged_as(chosen)),
                              "the webhook goes by the label; set tempoVersion in its rule, or use "
                              "the chart for this Tempo");
  else
    chosen.doubt = unreadable_label(*label, chosen);
  return chosen;
}

// What the operator has fixed.
std::optional<ChosenVersion> fixed_version(const VersionFacts& facts, const TextRule& rule) {
  const TempoSettings& settings = facts.settings;
  if (facts.terms.version) return chosen_from(VersionSource::flag, *facts.terms.version);
  if (settings.from_flag) return chosen_from(VersionSource::flag, *settings.from_flag);
  if (rule.tempo_version) return chosen_from(VersionSource::rule, *rule.tempo_version);
  if (settings.from_policy) return chosen_from(VersionSource::rule, *settings.from_policy);
  return std::nullopt;
}

std::optional<tempo::ParsedVersion> image_of(const Setup& setup) {
  if (setup.image_tag.empty()) return std::nullopt;
  const auto parsed = tempo::parse_version(setup.image_tag);
  return parsed ? std::optional(*parsed) : std::nullopt;
}

void take_patch(const tempo::ParsedVersion& release, ChosenVersion& chosen) {
  const bool are_known = !is_of_unknown_minor(release.fit) && !chosen.is_foreign;
  if (!are_known || minor_of(release.version) != chosen.version) return;
  chosen.version = release.version;
  if (release.fit == Fit::later_patch) chosen.fit = release.fit;
}

}  // namespace

ChosenVersion choose_version(const VersionFacts& facts, const TextRule& rule,
                             const kube::Object& config_map) {
  const auto& [settings, setup, terms] = facts;
  if (setup.version) return *setup.version;
  auto label = config_map.labels().find(pinned_version_label);
  if (!label) label = config_map.labels().find(kube::version_label);
  if (!label && !setup.version_label.empty()) label = setup.version_label;
  const auto image = image_of(setup);
  auto fixed = fixed_version(facts, rule);
  if (!fixed && image) return by_image(settings, *image, setup.image_tag, label);
  if (!fixed) return label ? by_label(settings, *label) : without_label(settings);
  if (image) take_patch(*image, *fixed);
  if (const auto parsed = tempo::parse_version(label.value_or(""))) take_patch(*parsed, *fixed);
  return *std::move(fixed);
}

Diagnostics check_lowered(const TempoSettings& settings, const ChosenVersion& before,
                          const ChosenVersion& after) {
  const bool is_lower =
      after.from != VersionSource::label || minor_of(after.version) < minor_of(before.version);
  if (!settings.versions.empty() || before.from != VersionSource::label || !is_lower) return {};
  return {diagnostic(code::tempo_version_lowered, {},
                     "version label lowered from " + std::string(tempo::to_string(before.version)) +
                         ": " + judged_as(after),
                     "list the versions that run in tempo.versions of the policy")};
}

}  // namespace tempo_admission::policy
