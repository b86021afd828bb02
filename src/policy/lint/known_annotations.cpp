#include "policy/lint/known_annotations.hpp"

#include <stdexcept>

#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

std::string_view embedded_text(std::string_view name);

namespace {

Grammar read_grammar(const Section& section) {
  const auto* kind = section.find("kind");
  Grammar grammar = kind ? grammar_of_kind(kind->node.text()) : Grammar{};
  grammar.ignores_case = section.find("caselessWords") != nullptr;
  section.read(grammar.ignores_case ? "caselessWords" : "words", grammar.words, read_strings);
  section.read("from", grammar.least, read_integer, INT64_MIN, INT64_MAX);
  section.read("to", grammar.most, read_integer, INT64_MIN, INT64_MAX);
  section.read("expected", grammar.expected, read_string);
  section.read("padded", grammar.is_padded, read_bool);
  return grammar;
}

KnownAnnotation read_known_annotation(const MapEntry& entry, const Section& family) {
  const Section row(entry.value, {"kind", "words", "caselessWords", "from", "to", "expected",
                                  "padded", "successor", "oldValue", "readOn", "badValue", "fixed",
                                  "awsTypes", "narrower"});
  KnownAnnotation known;
  known.name = entry.key;
  known.grammar = read_grammar(row);
  for (const Section* section : {&family, &row}) {
    section->read("readOn", known.read_on, read_choice,
                  Words{"service", "load-balancer", "dns-record", "ingress", "pod", "nothing"});
    section->read("badValue", known.bad_value, read_choice, Words{"ignored", "rejected"});
  }
  row.read("successor", known.successor, read_string);
  row.read("oldValue", known.old_value, read_string);
  row.read("fixed", known.is_fixed, read_bool);
  row.read("awsTypes", known.aws_types, read_strings);
  if (const auto* p = row.find("narrower")) known.narrower = read_grammar({*p, {"kind", "words"}});
  return known;
}

// The file is part of the program, so a mistake in it is a broken promise.
std::vector<AnnotationFamily> read_families() {
  const auto document = yaml::read(embedded_text("known_annotations.yaml")).value();
  LoadReport report;
  std::vector<AnnotationFamily> families;
  for (const auto& item : read_list({document.root(), "", &report})) {
    const Section section(item, {"prefix", "reader", "address", "readOn", "badValue",
                                 "ignoredSince", "newPrefix", "annotations"});
    AnnotationFamily& family = families.emplace_back();
    section.read("prefix", family.prefix, read_string);
    section.read("reader", family.reader, read_string);
    section.read("address", family.address, read_string);
    section.read("ignoredSince", family.ignored_since, read_string);
    section.read("newPrefix", family.new_prefix, read_string);
    if (const auto* rows = section.require("annotations"))
      for (const auto& row : read_map(*rows))
        family.annotations.push_back(read_known_annotation(row, section));
  }
  if (report.errors.empty()) return families;
  throw std::logic_error(describe("known_annotations.yaml", report.errors.front()));
}

bool has_name(const KnownAnnotation& annotation, std::string_view name) {
  const std::string_view own = annotation.name;
  return own.ends_with('*') ? name.starts_with(own.substr(0, own.size() - 1)) : own == name;
}

}  // namespace

std::span<const AnnotationFamily> annotation_families() {
  static const auto families = read_families();
  return families;
}

std::optional<AnnotationEntry> find_annotation(std::string_view key) {
  for (const auto& family : annotation_families()) {
    if (!key.starts_with(family.prefix)) continue;
    for (const auto& annotation : family.annotations)
      if (has_name(annotation, key.substr(family.prefix.size())))
        return AnnotationEntry{&family, &annotation};
  }
  return std::nullopt;
}

}  // namespace tempo_admission::policy
