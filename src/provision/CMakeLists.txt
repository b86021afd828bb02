add_room(provision
  SOURCES
    admin_api.cpp
    admin_plan.cpp
    cluster.cpp
    current_grants.cpp
    gateway_plan.cpp
    grant.cpp
    password_file.cpp
    provision.cpp
    survey.cpp
    token_record.cpp
    valueless_keys.cpp
    writes.cpp
  PUBLIC policy client crypto
  PRIVATE nlohmann_json::nlohmann_json)
