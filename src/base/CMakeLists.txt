add_room(base HOT base64.cpp clean_text.cpp container_directory.cpp go_duration.cpp ip_address.cpp json_writer.cpp line_index.cpp nearest_name.cpp rfc3339.cpp tempo_flags.cpp
  PUBLIC tl::expected)
