add_room(provision
  SOURCES
    admin_api.cpp
    admin_plan.cpp
    cluster.cpp
    gateway_plan.cpp
    grant.cpp
    held_grants.cpp
    password_file.cpp
    provision.cpp
    survey.cpp
    valueless_keys.cpp
    writes.cpp
  PUBLIC policy client crypto
  PRIVATE nlohmann_json::nlohmann_json)
