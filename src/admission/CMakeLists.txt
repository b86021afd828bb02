add_room(admission
  SOURCES
    admitter.cpp
    kinds.cpp
    manifest.cpp
    mounted_files.cpp
    operator_resource.cpp
    pod_template.cpp
    reading_cost.cpp
    rollout.cpp
    workload.cpp
    workload_losses.cpp
  PUBLIC check
  PRIVATE nlohmann_json::nlohmann_json)
