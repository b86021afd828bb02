# tests/functional/scan/test_scan_client.py has the tests that need a server.
add_room_test(client SOURCES list_splitter_test.cpp url_test.cpp)
