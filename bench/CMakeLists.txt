# The limit server uses Beast and OpenSSL and none of our code.
add_executable(limit_server limit_server.cpp)
target_link_libraries(limit_server PRIVATE build_settings Boost::headers OpenSSL::SSL OpenSSL::Crypto Threads::Threads)

add_executable(constant_server constant_server.cpp)
target_link_libraries(constant_server PRIVATE build_settings server)

add_executable(admission_benchmark admission_benchmark.cpp input.cpp)
target_link_libraries(admission_benchmark PRIVATE build_settings admission benchmark::benchmark)

add_executable(rollout_benchmark rollout_benchmark.cpp input.cpp)
target_link_libraries(rollout_benchmark PRIVATE build_settings admission benchmark::benchmark)

add_executable(overrides_benchmark overrides_benchmark.cpp input.cpp)
target_link_libraries(overrides_benchmark PRIVATE build_settings policy PkgConfig::libyaml benchmark::benchmark)
