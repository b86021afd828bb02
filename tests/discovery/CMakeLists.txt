add_room_test(discovery SOURCES file_groups_test.cpp)
