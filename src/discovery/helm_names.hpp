// What this library uses of the library `helm`.
#pragma once

#include "tempo_admission/helm/chart_data.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/operator_files.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/text_search.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::discovery {

using helm::AllValues;
using helm::base_name;
using helm::find_path;
using helm::has_any_word;
using helm::has_declaration;
using helm::has_form_of_declaration;
using helm::has_template;
using helm::is_for_operator;
using helm::is_in_table;
using helm::is_null;
using helm::is_object;
using helm::is_recorded;
using helm::is_tempo_config;
using helm::items_at;
using helm::label_at;
using helm::label_of;
using helm::merge;
using helm::names_tokens_passwords;
using helm::nearest_release;
using helm::objects_in;
using helm::offset_of;
using helm::Packing;
using helm::ReleaseValues;
using helm::tenants_chart;
using helm::text_at;
using helm::Texts;
using helm::Words;

}  // namespace tempo_admission::discovery
