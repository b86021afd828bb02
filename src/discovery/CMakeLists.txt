add_room(discovery
  SOURCES
    commands.cpp
    containers.cpp
    examine.cpp
    file_facts.cpp
    file_groups.cpp
    file_names.cpp
    layers.cpp
    references.cpp
    releases.cpp
    survey.cpp
  PUBLIC helm)
