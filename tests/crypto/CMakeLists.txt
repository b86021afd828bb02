add_room_test(crypto SOURCES digest_test.cpp)
