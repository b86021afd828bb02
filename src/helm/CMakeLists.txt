embed_texts(
  OUT ${CMAKE_CURRENT_BINARY_DIR}/embedded_text.cpp
  NAMESPACE tempo_admission::helm
  FILES charts/tempo.yaml charts/tempo-distributed.yaml charts/tempo.shapes.yaml charts/tempo-distributed.shapes.yaml
        charts/tempo-operator.yaml charts/tempo-operator.keys.yaml)
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/embedded_text.cpp PROPERTIES COMPILE_OPTIONS -Wno-overlength-strings)

add_room(helm
  SOURCES
    ${CMAKE_CURRENT_BINARY_DIR}/embedded_text.cpp
    carried_values.cpp
    chart_config.cpp
    chart_data.cpp
    chart_pods.cpp
    charts.cpp
    duplicate_keys.cpp
    extra_objects.cpp
    ignored_keys.cpp
    images.cpp
    installed_config.cpp
    move_outcome.cpp
    other_chart.cpp
    operator_files.cpp
    operator_resource.cpp
    own_config.cpp
    passage.cpp
    pod_spec.cpp
    running_tempo.cpp
    search.cpp
    template_reads.cpp
    tenant_files.cpp
    tenants_chart.cpp
    tenants_gateway.cpp
    gateway_bypasses.cpp
    nginx_config.cpp
    object_metadata.cpp
    opt_outs.cpp
    texts.cpp
    unusable_values.cpp
    value_trees.cpp
  PUBLIC yaml
  PRIVATE kube)
