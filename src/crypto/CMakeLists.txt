add_room(crypto SOURCES digest.cpp PUBLIC base PRIVATE OpenSSL::Crypto)
