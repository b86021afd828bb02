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
constexpr std::string_view computed = "${expression}";
constexpr int max_references = 8;  // from one local value to the next

// All of Terraform's files, and the values that some of them give to variables.
struct Configuration {
  explicit Configuration(Repository& repository) {
    for (const std::string_view name : repository.names.below("")) {
      if (!name.ends_with(".tf") && !name.ends_with(".tfvars")) continue;
      const auto text = repository.documents.text(std::string(name)).value_or("");
      for (const Hcl& block : files[directory_of(name)][name] = read_hcl(text).items) {
        if (name.ends_with(".tfvars")) given.emplace(block.key, &block);
        if (!block.key.starts_with("module.")) continue;
        for (const Hcl& item : block.items) given.emplace(item.key, &item);
      }
    }
  }

  // A default holds unless a tfvars file or the call of a module has another value for its name.
  [[nodiscard]] bool holds(const std::string& name, const Hcl& value) const {
    const auto [first, end] = given.equal_range(name);
    return std::all_of(first, end, [&](const auto& one) {
      return one.second->items.empty() && one.second->text == value.text;
    });
  }

  std::map<std::string_view, std::map<std::string_view, std::vector<Hcl>>> files;  // by directory
  std::multimap<std::string, const Hcl*> given;
};

// The variables and local values of the files in one directory.
class Module {
 public:
  Module(std::string_view directory, const Configuration& all) {
    for (const auto& [file, blocks] : all.files.at(directory))
      for (const Hcl& block : blocks) add_block(block, all);
    for (const auto& [file, blocks] : all.files.at(directory))
      if (name_of(file) == "terraform.tfvars" || file.ends_with(".auto.tfvars"))
        for (const Hcl& value : blocks) add_given(value, all);
    variables_->defined = {{"path.module", "."}, {"path.root", "."}};
    for (int round = 0; round < 2; ++round)
      for (const auto& [name, value] : values_) define(name, *value, *variables_);
  }

  [[nodiscard]] const std::shared_ptr<Variables>& variables() const { return variables_; }

  [[nodiscard]] const Hcl& resolved(const Hcl& value) const {
    const Hcl* at = &value;
    for (int step = 0; step < max_references && at->kind == Hcl::Kind::word; ++step)
      if (const auto known = values_.find(at->text); known != values_.end()) at = known->second;
    return *at;
  }

  // As a string in which what is not literal is a variable.
  [[nodiscard]] std::string template_of(const Hcl* written) const {
    if (written == nullptr) return {};
    const Hcl& value = resolved(*written);
    if (value.kind == Hcl::Kind::string || is_literal(value)) return value.text;
    return value.kind == Hcl::Kind::word ? "${" + value.text + '}' : std::string(computed);
  }

  [[nodiscard]] std::string text_of(const Hcl* value) const {
    return expand(template_of(value), *variables_).text;
  }

  void define(const std::string& name, const Hcl& value, Variables& to) const {
    auto [text, unknown] = expand(template_of(&value), *variables_);
    if (unknown.empty()) to.defined[name] = std::move(text);
  }

  // What yamlencode() makes of it. A reference is followed only to a scalar or once to more, so
  // that the text cannot grow exponentially.
  [[nodiscard]] std::string yaml_of(const Hcl& written, bool follows = true) const {
    const Hcl& value = resolved(written);
    const bool is_reference = &value != &written;
    const bool is_list = value.kind == Hcl::Kind::list;
    const bool has_items = is_list || value.kind == Hcl::Kind::object;
    if (!has_items || (is_reference && !follows))
      return is_literal(value) ? value.text : quote_for_yaml(template_of(&value));
    std::vector<std::string> items;
    for (const Hcl& item : value.items) {
      const std::string text = yaml_of(item, follows && !is_reference);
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

  void add_block(const Hcl& block, const Configuration& all) {
    const auto name = block.key.substr(block.key.find('.') + 1);
    for (const Hcl& item : block.items) {
      if (item.key == "sensitive" && item.text != "false") sensitive_.insert(name);
      if (block.key == "locals") add_value("local." + item.key, item);
      if (block.key.starts_with("variable.") && item.key == "default" && all.holds(name, item))
        add_value("var." + name, item);
    }
  }

  // Terraform loads these files by itself. A sensitive value stays unknown, so that no finding has
  // it.
  void add_given(const Hcl& value, const Configuration& all) {
    if (all.holds(value.key, value) && !sensitive_.contains(value.key))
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
    release_.name = module_.text_of(block.find("name"));
    release_.chart.version = module_.text_of(block.find("version"));
    release_.chart.repository = module_.text_of(block.find("repository"));
    release_.directory = module_.text_of(block.find("chart"));
    if (!has_any_word(release_.directory, {"${"})) set_chart_name(release_.directory, release_);
    for (const Hcl& argument : block.items) read_argument(argument);
    return std::move(release_);
  }

 private:
  void read_argument(const Hcl& argument) {
    const Hcl& value = module_.resolved(argument);
    const bool is_set = is_listed(argument.key, "set set_sensitive");
    if (is_set && value.kind == Hcl::Kind::object) return add_parameter(value, argument);
    if (value.kind == Hcl::Kind::list && (is_set || argument.key == "values")) {
      for (const Hcl& item : value.items)
        is_set ? add_parameter(item, argument) : add_values(module_.resolved(item), item.line);
    } else if (!is_listed(argument.key, harmless_arguments)) {
      add_gap(argument.line, argument.key);
    }
  }

  void add_parameter(const Hcl& set, const Hcl& argument) {
    Layer layer = written(module_.template_of(set.find("value")), set.line);
    layer.parameter = module_.text_of(set.find("name"));
    if (layer.parameter.empty() || has_any_word(layer.parameter, {"${"}))
      return add_gap(set.line, argument.key);
    if (module_.text_of(set.find("type")) == "string") layer.typing = Layer::Typing::string;
    if (argument.key != "set") layer.holder = Layer::Holder::secret;
    release_.layers.push_back({.layer = std::move(layer)});
  }

  void add_values(const Hcl& value, std::uint32_t line) {
    const bool is_call = value.kind == Hcl::Kind::call && !value.items.empty();
    if (is_call && is_listed(value.text, "file templatefile"))
      add_file(value);
    else if (is_call && is_listed(value.text, "yamlencode jsonencode"))
      release_.layers.push_back({.layer = written(module_.yaml_of(value.items[0]), line)});
    else if (value.kind != Hcl::Kind::string)
      add_gap(line, "values");
    else if (const Hcl inner = unwrapped(value.text); inner.kind == Hcl::Kind::call)
      add_values(inner, line);
    else
      release_.layers.push_back({.layer = written(value.text, line)});
  }

  // Older files have "${file("a")}" for file("a").
  static Hcl unwrapped(const std::string& text) {
    if (!text.starts_with("${") || !text.ends_with(")}")) return {};
    return read_hcl("a = " + text.substr(2, text.size() - 3)).items.front();
  }

  void add_file(const Hcl& call) {
    LayerReference file{LayerReference::By::any_file, module_.text_of(call.items.data())};
    if (call.text == "templatefile") {
      Variables given{.has_braces = true};
      for (const Hcl& item : module_.resolved(call.items.back()).items)
        module_.define(item.key, item, given);
      file.layer.variables = std::make_shared<const Variables>(std::move(given));
    }
    release_.layers.push_back(std::move(file));
  }

  // An expression may have characters that mean something to YAML.
  [[nodiscard]] Layer written(std::string text, std::uint32_t line) const {
    for (const std::string& expression : expand(text, *module_.variables()).unknown)
      if (const auto at = text.find(expression);
          at != text.npos && has_any_word(expression, {" ", "\""}))
        text.replace(at, expression.size(), computed);
    return {.address = {release_.origin.place.file},
            .text = std::move(text),
            .line = line,
            .variables = module_.variables()};
  }

  void add_gap(std::uint32_t line, const std::string& key) {
    release_.origin.gaps.push_back(
        unfollowed_key_gap({release_.origin.place.file, line}, key,
                           key == "postrender" ? GapKind::patch : GapKind::values));
  }

  const Module& module_;
  ReleaseReference release_;
};

}  // namespace

std::vector<ReleaseReference> find_releases_in_terraform(std::span<const std::string> files,
                                                         Repository& repository) {
  std::vector<ReleaseReference> releases;
  if (files.empty()) return releases;
  const Configuration all(repository);
  std::map<std::string_view, Module> modules;
  for (const std::string& file : files) {
    const auto directory = directory_of(file);
    const Module& module = modules.try_emplace(directory, directory, all).first->second;
    for (const Hcl& block : all.files.at(directory).at(file))
      if (block.key.starts_with("resource.helm_release."))
        releases.push_back(HelmResource(module, {file, block.line}).read(block));
  }
  return releases;
}

}  // namespace tempo_admission::discovery
