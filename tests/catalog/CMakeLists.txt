add_room_test(catalog SOURCES findings_test.cpp pages_test.cpp)
