add_room_test(provision
  SOURCES
    interleaving_test.cpp
    lost_passwords_test.cpp
    password_file_test.cpp
    provision_test.cpp
    rotation_test.cpp
  LINK nlohmann_json::nlohmann_json)
