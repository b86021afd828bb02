// Finds the values that Tempo's charts make files of among the values of a release, at any depth:
// they may be below the name of a subchart that nothing declares.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "helm/installation.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

struct Found {
  const yaml::Member* member = nullptr;
  std::string path = {};                // "spec.values.tempo.per_tenant_overrides"
  std::string root = {};                // of the chart's values: "" or "spec.values."
  std::string label;                    // the chart's
  bool is_assumed = false;              // nobody says which version it is
  bool is_secret = false;               // in a Secret
  const yaml::Value* values = nullptr;  // of its installation
  // Where Helm 3 stops reading the text of these values.
  std::optional<Position> ignored_document = {};
  const ChartKey* row = nullptr;  // null: this version of the chart does not read it
};

class Search {
 public:
  // `chart` is used where nothing in a file says which one it is.
  Search(Texts& texts, ChartVersion chart) : texts_(texts), chart_(std::move(chart)) {}

  // The values must outlive what is found.
  void run(const ReleaseValues& values);
  [[nodiscard]] const std::vector<Found>& found() const { return found_; }
  [[nodiscard]] const std::vector<Installation>& installations() const { return installations_; }
  // Values of which nobody says whose they are.
  [[nodiscard]] const std::vector<UnreadValue>& unread() const { return unread_; }
  // Keys outside of these that replace an equal one.
  [[nodiscard]] const std::vector<const yaml::Member*>& duplicates() const { return duplicates_; }

 private:
  struct Context {
    std::string path = {};         // ends with '.', if not empty
    std::string_view holder = {};  // the key of the mapping
    bool is_root = false;          // of a chart's values
    bool is_below_root = false;
    bool is_secret = false;
    bool names_chart = false;                   // the file itself says which chart it is
    bool is_chart_unknown = false;              // `chart` is only the name of a directory or object
    const yaml::Value* chart_values = nullptr;  // the mapping itself; in a block, the one above
    const yaml::Value* global_args = nullptr;
    ChartVersion chart = {};
    std::optional<Position> ignored_document = {};
  };

  void visit(const yaml::Value& value, Context context);
  void visit_items(const yaml::Value& value, const Context& context);
  static void recognize(const yaml::Value& value, Context& context);
  static void recognize_chart(const yaml::Value& value, Context& context);
  static bool are_tempos(const yaml::Value& values, const Context& context);
  static bool is_below_other_database(const Context& context);
  [[nodiscard]] std::optional<std::string> known_label(const ChartVersion& chart) const;
  bool add_keys(const yaml::Value& values, const Context& context);
  static const ChartKey* row_of(const yaml::Member& member, const yaml::Value& values,
                                const std::string& label, const Context& context);
  void add(const yaml::Member& member, const Context& context, Found found);
  static bool is_installation(const yaml::Value& values, const Context& context);
  void add_installation(const Context& context);
  static std::string root_of(const Context& context);
  void note_overrides(const yaml::Member& overrides, const Context& context);
  void note_config(const yaml::Value& values, const Context& context);
  void note_unclaimed(const yaml::Member& member, const std::string& advice,
                      const Context& context);

  Texts& texts_;
  ChartVersion chart_;
  std::vector<Found> found_;
  std::vector<Installation> installations_;
  std::vector<const yaml::Member*> duplicates_;
  std::vector<UnreadValue> unread_;
};

}  // namespace tempo_admission::helm
