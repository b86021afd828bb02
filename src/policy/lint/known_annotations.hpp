// Annotations that other programs read from a Service: who reads them, which values they accept,
// and the page that says so. Knows nothing of objects or findings.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "policy/lint/value_grammar.hpp"

namespace tempo_admission::policy {

// What has to be there for an annotation to work.
enum class ReadOn : std::uint8_t {
  service,        // any Service
  load_balancer,  // a Service that gets a load balancer: never a headless one
  dns_record,     // a Service with an address of its own
  ingress,        // an Ingress, never a Service
  pod,            // a pod or namespace, never a Service
  nothing         // a controller writes it, and nobody else should
};

// What a reader does with a bad value.
enum class BadValue : std::uint8_t {
  ignored,  // it goes on as if the annotation were absent
  rejected  // it reports an error, and does not apply the Service's settings
};

struct KnownAnnotation {
  std::string name;  // what follows the prefix; with a final '*': whatever follows
  Grammar grammar;
  // What to write instead of this annotation, or of `old_value` alone; empty: it is not deprecated.
  std::string successor;
  std::string old_value;
  ReadOn read_on = ReadOn::service;
  BadValue bad_value = BadValue::ignored;
  bool is_fixed = false;  // must not be added, changed or removed once the Service exists
  // AWS has several readers. With one of these values of aws-load-balancer-type, `narrower` takes
  // the place of `grammar`.
  std::vector<std::string> aws_types;
  Grammar narrower;
};

// The annotations with one prefix, and who reads them.
struct AnnotationFamily {
  std::string prefix;
  std::string reader;   // "Prometheus"
  std::string address;  // of the documentation that the rows come from
  std::vector<KnownAnnotation> annotations;
  std::string ignored_since;  // the first version of the reader without these keys
  std::string new_prefix;     // under which that version reads the same names
};

struct AnnotationEntry {
  const AnnotationFamily* family = nullptr;
  const KnownAnnotation* annotation = nullptr;
};

// What known_annotations.yaml says; valid for the life of the program.
[[nodiscard]] std::span<const AnnotationFamily> annotation_families();
// nullopt if nothing is known about the key. Its cost is bounded by the table.
[[nodiscard]] std::optional<AnnotationEntry> find_annotation(std::string_view key);

}  // namespace tempo_admission::policy
