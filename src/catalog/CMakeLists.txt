file(GLOB pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/findings/*.md)
embed_texts(OUT ${CMAKE_CURRENT_BINARY_DIR}/embedded_text.cpp NAMESPACE tempo_admission FILES ${pages})

add_room(catalog SOURCES ${CMAKE_CURRENT_BINARY_DIR}/embedded_text.cpp findings.cpp pages.cpp PUBLIC base)
