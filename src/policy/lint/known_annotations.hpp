// Annotations that other programs read from a Service: who reads them, which values they accept,
// and the page that says so. Knows nothing of objects or findings.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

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
  std::string_view name;  // what follows the prefix; "" or a final '*': whatever follows
  Grammar grammar = {};
  // What to write instead of this annotation, or of `old_value` alone; empty: it is not deprecated.
  std::string_view successor = {};
  ReadOn read_on = ReadOn::service;
  bool is_fixed = false;  // must not be added, changed or removed once the Service exists
  std::string_view old_value = {};
  std::optional<BadValue> bad_value = {};  // nullopt: as its family says
  // AWS has several readers. With one of these values of aws-load-balancer-type, separated by '|',
  // `narrower` takes the place of `grammar`.
  std::string_view aws_types = {};
  Grammar narrower = {};
};

// The annotations with one prefix, and who reads them.
struct AnnotationFamily {
  std::string_view prefix;
  std::string_view reader;   // "Prometheus"
  std::string_view address;  // of the documentation that the rows come from
  std::span<const KnownAnnotation> annotations;
  BadValue bad_value = BadValue::ignored;
  std::string_view ignored_since = {};  // the first version of the reader without these keys
  std::string_view new_prefix = {};     // under which that version reads the same names
};

struct AnnotationEntry {
  const AnnotationFamily* family = nullptr;
  const KnownAnnotation* annotation = nullptr;
};

// Points to static data.
[[nodiscard]] std::span<const AnnotationFamily> annotation_families();
// nullopt if nothing is known about the key. Its cost is bounded by the table.
[[nodiscard]] std::optional<AnnotationEntry> find_annotation(std::string_view key);

}  // namespace tempo_admission::policy
