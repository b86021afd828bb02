add_room_test(provision
  SOURCES
    ended_tokens_test.cpp
    interleaving_test.cpp
    lost_passwords_test.cpp
    moved_tokens_test.cpp
    password_file_test.cpp
    provision_test.cpp
    removed_tokens_test.cpp
    rotation_test.cpp
  LINK nlohmann_json::nlohmann_json)
