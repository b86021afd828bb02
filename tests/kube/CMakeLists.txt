add_room_test(kube
  SOURCES
    admission_request_test.cpp
    admission_response_test.cpp
    annotations_test.cpp
    chart_range_test.cpp
    json_patch_test.cpp
    json_text_test.cpp
    json_value_test.cpp
    label_selector_test.cpp
    object_test.cpp
    recorded_reviews_test.cpp
    status_test.cpp
    qualified_name_test.cpp
  LINK nlohmann_json::nlohmann_json)
