// Sources: docs/resources/release.md of terraform-provider-helm, and Terraform's documentation of
// input variables.
#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/hcl.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/text/variables.hpp"
#include "discovery/tools/commands.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layer.hpp"

namespace tempo_admission::discovery {
namespace {

constexpr std::string_view harmless_arguments =
    "name chart version repository namespace create_namespace depends_on count for_each provider "
    "lifecycle timeout timeouts wait wait_for_jobs atomic cleanup_on_fail max_history force_update "
    "recreate_pods reset_values dependency_update replace description lint devel verify keyring "
    "skip_crds disable_webhooks disable_crd_hooks disable_openapi_validation render_subchart_notes "
    "upgrade_install take_ownership pass_credentials repository_username repository_password "
    "repository_ca_file repository_cert_file repository_key_file";
constexpr std::string_view unknown_expression = "${expression}";
constexpr int max_references = 8;  // the longest chain of local values that is followed

// All Terraform files, and the variable values that tfvars files and module calls assign.
struct TerraformFiles {
  explicit TerraformFiles(Repository& repository) {
    for (const std::string_view name : repository.names.files_with_prefix("")) {
      if (!name.ends_with(".tf") && !name.ends_with(".tfvars")) continue;
      const auto text = repository.documents.text(std::string(name)).value_or("");
      for (const Hcl& block : files[directory_of(name)][name] = read_hcl(text).items) {
        if (name.ends_with(".tfvars")) assignments.emplace(block.key, &block);
        if (!block.key.starts_with("module.")) continue;
        for (const Hcl& item : block.items) assignments.emplace(item.key, &item);
      }
    }
  }

  // Returns whether `value` is certainly the variable's value: no tfvars file or module call
  // assigns a different one to that name.
  [[nodiscard]] bool has_no_conflicting_assignment(const std::string& name,
                                                   const Hcl& value) const {
    const auto [first, end] = assignments.equal_range(name);
    return std::all_of(first, end, [&](const auto& assignment) {
      return assignment.second->items.empty() && assignment.second->text == value.text;
    });
  }

  std::map<std::string_view, std::map<std::string_view, std::vector<Hcl>>> files;  // by directory
  std::multimap<std::string, const Hcl*> assignments;
};

// The variables and local values of the files in one directory.
class Module {
 public:
  Module(std::string_view directory, const TerraformFiles& terraform_files) {
    for (const auto& [file, blocks] : terraform_files.files.at(directory))
      for (const Hcl& block : blocks) add_block(block, terraform_files);
    for (const auto& [file, blocks] : terraform_files.files.at(directory))
      if (name_of(file) == "terraform.tfvars" || file.ends_with(".auto.tfvars"))
        for (const Hcl& value : blocks) add_tfvars_value(value, terraform_files);
    variables_->defined = {{"path.module", "."}, {"path.root", "."}};
    for (int round = 0; round < 2; ++round)
      for (const auto& [name, value] : values_) define_variable_if_known(name, *value, *variables_);
  }

  [[nodiscard]] const std::shared_ptr<Variables>& variables() const { return variables_; }

  [[nodiscard]] const Hcl& resolve_reference(const Hcl& value) const {
    const Hcl* current = &value;
    for (int step = 0; step < max_references && current->kind == Hcl::Kind::word; ++step)
      if (const auto found = values_.find(current->text); found != values_.end())
        current = found->second;
    return *current;
  }

  // Returns the value as a string in which every non-literal part is a "${...}" variable.
  [[nodiscard]] std::string to_template_string(const Hcl* expression) const {
    if (expression == nullptr) return {};
    const Hcl& value = resolve_reference(*expression);
    if (value.kind == Hcl::Kind::string || is_literal(value)) return value.text;
    return value.kind == Hcl::Kind::word ? "${" + value.text + '}'
                                         : std::string(unknown_expression);
  }

  [[nodiscard]] std::string to_expanded_string(const Hcl* value) const {
    return expand(to_template_string(value), *variables_).text;
  }

  void define_variable_if_known(const std::string& name, const Hcl& value,
                                Variables& target) const {
    auto [text, unknown] = expand(to_template_string(&value), *variables_);
    if (unknown.empty()) target.defined[name] = std::move(text);
  }

  // Returns the YAML that yamlencode() would produce. References to scalars are always followed,
  // but references to lists and objects only one level deep, so that the text cannot grow
  // exponentially.
  [[nodiscard]] std::string to_yaml(const Hcl& expression, bool follow_references = true) const {
    const Hcl& value = resolve_reference(expression);
    const bool is_reference = &value != &expression;
    const bool is_list = value.kind == Hcl::Kind::list;
    const bool has_items = is_list || value.kind == Hcl::Kind::object;
    if (!has_items || (is_reference && !follow_references))
      return is_literal(value) ? value.text : quote_for_yaml(to_template_string(&value));
    std::vector<std::string> items;
    for (const Hcl& item : value.items) {
      const std::string text = to_yaml(item, follow_references && !is_reference);
      items.push_back(is_list ? text : quote_for_yaml(item.key) + ": " + text);
    }
    return is_list ? '[' + joined(items) + ']' : '{' + joined(items) + '}';
  }

 private:
  static bool is_literal(const Hcl& value) {
    return value.kind == Hcl::Kind::word &&
           (is_digit(value.text.back()) ? value.text.find_first_of("-0123456789") == 0
                                        : is_listed(value.text, "true false null"));
  }

  void add_block(const Hcl& block, const TerraformFiles& terraform_files) {
    const auto name = block.key.substr(block.key.find('.') + 1);
    for (const Hcl& item : block.items) {
      if (item.key == "sensitive" && item.text != "false") sensitive_.insert(name);
      if (block.key == "locals") add_value("local." + item.key, item);
      if (block.key.starts_with("variable.") && item.key == "default" &&
          terraform_files.has_no_conflicting_assignment(name, item))
        add_value("var." + name, item);
    }
  }

  // Adds a value from a tfvars file that Terraform loads automatically. A sensitive value stays
  // unknown, so that no finding reveals it.
  void add_tfvars_value(const Hcl& value, const TerraformFiles& terraform_files) {
    if (terraform_files.has_no_conflicting_assignment(value.key, value) &&
        !sensitive_.contains(value.key))
      add_value("var." + value.key, value);
  }

  void add_value(const std::string& name, const Hcl& value) {
    values_[name] = &value;
    for (const Hcl& item : value.items)
      if (value.kind == Hcl::Kind::object) values_[name + '.' + item.key] = &item;
  }

  std::map<std::string, const Hcl*> values_;
  std::set<std::string> sensitive_;  // names of variables
  std::shared_ptr<Variables> variables_ =
      std::make_shared<Variables>(Variables{.has_braces = true});
};

class HelmResource {
 public:
  HelmResource(const Module& module, Place place)
      : module_(module), release_{.tool = Tool::terraform, .origin = {std::move(place)}} {}

  ReleaseReference read(const Hcl& block) {
    release_.name = module_.to_expanded_string(block.find("name"));
    release_.chart.version = module_.to_expanded_string(block.find("version"));
    release_.chart.repository = module_.to_expanded_string(block.find("repository"));
    release_.directory = module_.to_expanded_string(block.find("chart"));
    if (!has_any_word(release_.directory, {"${"})) set_chart_name(release_.directory, release_);
    for (const Hcl& argument : block.items) read_argument(argument);
    return std::move(release_);
  }

 private:
  void read_argument(const Hcl& argument) {
    const Hcl& value = module_.resolve_reference(argument);
    const bool is_set = is_listed(argument.key, "set set_sensitive");
    if (is_set && value.kind == Hcl::Kind::object) return add_parameter(value, argument);
    if (value.kind == Hcl::Kind::list && (is_set || argument.key == "values")) {
      for (const Hcl& item : value.items)
        is_set ? add_parameter(item, argument)
               : add_values(module_.resolve_reference(item), item.line);
    } else if (!is_listed(argument.key, harmless_arguments)) {
      add_gap(argument.line, argument.key, kind_of_unlisted_key(argument.key));
    }
  }

  void add_parameter(const Hcl& set, const Hcl& argument) {
    Layer layer = build_inline_layer(module_.to_template_string(set.find("value")), set.line);
    layer.parameter = module_.to_expanded_string(set.find("name"));
    if (layer.parameter.empty() || has_any_word(layer.parameter, {"${"}))
      return add_gap(set.line, argument.key);
    if (module_.to_expanded_string(set.find("type")) == "string")
      layer.typing = Layer::Typing::string;
    if (argument.key != "set") layer.holder = Layer::Holder::secret;
    release_.layers.push_back({.layer = std::move(layer)});
  }

  void add_values(const Hcl& value, std::uint32_t line) {
    const bool is_call = value.kind == Hcl::Kind::call && !value.items.empty();
    if (is_call && is_listed(value.text, "file templatefile"))
      add_file(value);
    else if (is_call && is_listed(value.text, "yamlencode jsonencode"))
      release_.layers.push_back(
          {.layer = build_inline_layer(module_.to_yaml(value.items[0]), line)});
    else if (value.kind != Hcl::Kind::string)
      add_gap(line, "values");
    else if (const Hcl inner = parse_interpolated_call(value.text); inner.kind == Hcl::Kind::call)
      add_values(inner, line);
    else
      release_.layers.push_back({.layer = build_inline_layer(value.text, line)});
  }

  // Parses the call inside a string, because older files write "${file("a")}" for file("a").
  // Returns an empty node for any other string.
  static Hcl parse_interpolated_call(const std::string& text) {
    if (!text.starts_with("${") || !text.ends_with(")}")) return {};
    return read_hcl("a = " + text.substr(2, text.size() - 3)).items.front();
  }

  void add_file(const Hcl& call) {
    ValuesLayerReference file{ValuesLayerReference::By::any_file,
                              module_.to_expanded_string(call.items.data())};
    if (call.text == "templatefile") {
      Variables template_variables{.has_braces = true};
      for (const Hcl& item : module_.resolve_reference(call.items.back()).items)
        module_.define_variable_if_known(item.key, item, template_variables);
      file.layer.variables = std::make_shared<const Variables>(std::move(template_variables));
    }
    release_.layers.push_back(std::move(file));
  }

  // Builds a layer of Helm values from text in the Terraform file. A "${...}" that cannot be
  // evaluated and contains spaces or quotes could break the YAML, so it is replaced by a
  // placeholder.
  [[nodiscard]] Layer build_inline_layer(std::string text, std::uint32_t line) const {
    for (const std::string& expression : expand(text, *module_.variables()).unknown)
      if (const auto offset = text.find(expression);
          offset != text.npos && has_any_word(expression, {" ", "\""}))
        text.replace(offset, expression.size(), unknown_expression);
    return {.address = {release_.origin.place.file},
            .text = std::move(text),
            .line = line,
            .variables = module_.variables()};
  }

  void add_gap(std::uint32_t line, const std::string& key, GapKind kind = GapKind::values) {
    release_.origin.gaps.push_back(make_unsupported_key_gap(
        {release_.origin.place.file, line}, key, key == "postrender" ? GapKind::patch : kind));
  }

  const Module& module_;
  ReleaseReference release_;
};

}  // namespace

std::vector<ReleaseReference> find_releases_in_terraform(std::span<const std::string> files,
                                                         Repository& repository) {
  std::vector<ReleaseReference> releases;
  if (files.empty()) return releases;
  const TerraformFiles terraform_files(repository);
  std::map<std::string_view, Module> modules;
  for (const std::string& file : files) {
    const auto directory = directory_of(file);
    const Module& module = modules.try_emplace(directory, directory, terraform_files).first->second;
    for (const Hcl& block : terraform_files.files.at(directory).at(file))
      if (block.key.starts_with("resource.helm_release."))
        releases.push_back(HelmResource(module, {file, block.line}).read(block));
  }
  return releases;
}

}  // namespace tempo_admission::discovery
