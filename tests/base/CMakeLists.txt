add_room_test(base
  SOURCES
    base64_test.cpp
    blanks_test.cpp
    clean_text_test.cpp
    effort_test.cpp
    go_duration_test.cpp
    ip_address_test.cpp
    json_text_test.cpp json_writer_test.cpp
    line_index_test.cpp
    nearest_name_test.cpp
    rfc3339_test.cpp
    text_buffer_test.cpp
    ascii_test.cpp
    diagnostic_test.cpp
    utf8_test.cpp
    words_test.cpp
    tempo_container_test.cpp)
