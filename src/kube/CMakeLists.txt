add_room(kube
  HOT
    admission_request.cpp
    admission_response.cpp
    annotations.cpp
    chart_range.cpp
    config_map_request.cpp
    deletion.cpp
    json_comparison.cpp
    json_patch.cpp
    json_text.cpp
    json_value.cpp
    label_selector.cpp
    managed_fields.cpp
    object.cpp
    qualified_name.cpp
    status.cpp
    workload_status.cpp
  PUBLIC base
  PRIVATE simdjson::simdjson)
