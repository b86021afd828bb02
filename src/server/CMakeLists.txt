add_room(server
  HOT
    asio.cpp
    http/body_buffer.cpp
    tls/client_names.cpp
    health_port.cpp
    health_server.cpp
    listener.cpp
    tls/pem.cpp
    http/request_head.cpp
    http/request_parser.cpp
    http/response_head.cpp
    http/turns.cpp
    server.cpp
    tls/context.cpp
    tls/identity.cpp
    tls/stream.cpp
    worker.cpp
  PUBLIC base
  PRIVATE Boost::headers OpenSSL::SSL OpenSSL::Crypto Threads::Threads)
# Asio and Beast are compiled in asio.cpp only. Public, as one program must agree on these.
# A request opens a handful of coroutine frames within each other; by itself Asio keeps the memory of two.
target_compile_definitions(server PUBLIC BOOST_ASIO_SEPARATE_COMPILATION BOOST_BEAST_SEPARATE_COMPILATION
                                         BOOST_ASIO_NO_DEPRECATED BOOST_ASIO_RECYCLING_ALLOCATOR_CACHE_SIZE=8)
