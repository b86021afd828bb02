add_room_test(admission
  SOURCES
    admitter_test.cpp
    golden_test.cpp
    waiting_release_test.cpp
  LINK PkgConfig::zlib)
