#include "tempo/config/config_document.hpp"

#include <memory>
#include <string_view>
#include <utility>

#include "tempo/findings/report.hpp"
#include "tempo_admission/tempo/parse_cache.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

ConfigDocument::ConfigDocument(std::string_view raw_text, const ConfigSettings& settings)
    : text(raw_text),
      report(settings.max_diagnostics, settings.max_diagnostics == 0 ? 0 : Report::max_errors),
      expanded(text, settings, report),
      tree(yaml::read_as_go_v2(expanded.text(), settings.yaml)),
      leaving(expanded.mark_references(tree)) {
  for (auto diagnostic : tree.diagnostics()) report.add(std::move(diagnostic));
}

std::shared_ptr<const ConfigDocument> parse_config(std::string_view text,
                                                   const ConfigSettings& settings) {
  if (settings.cache == nullptr) return std::make_shared<ConfigDocument>(text, settings);
  ParseCache::File& file = settings.cache->file_of(text, settings.expand_env);
  if (!file.as_config) file.as_config = std::make_shared<ConfigDocument>(file.text, settings);
  return file.as_config;
}

}  // namespace tempo_admission::tempo
