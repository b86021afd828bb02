add_room(admission
  SOURCES
    admitter.cpp
    config_checksum.cpp
    failing_probes.cpp
    helm_release.cpp
    kinds.cpp
    manifest.cpp
    mounted_files.cpp
    moved_config.cpp
    operator_resource.cpp
    parsing_cost.cpp
    planned_workloads.cpp
    pod_template.cpp
    release_review.cpp
    rollout.cpp
    running_pods.cpp
    test_run.cpp
    unguarded_files.cpp
    unstored_config.cpp
    workload.cpp
    workload_limits.cpp
    workload_losses.cpp
    workload_warnings.cpp
    written_config_map.cpp
  PUBLIC check
  PRIVATE crypto nlohmann_json::nlohmann_json)
