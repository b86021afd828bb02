# All that `make run` and `make test` need, from conda-forge. It works on any Linux, and without root:
#   micromamba create --file environment.yml
#   micromamba run --name tempo-admission make test
name: tempo-admission
channels: [conda-forge, nodefaults]
dependencies:
# The build
- gxx
- make
- cmake
- ninja
- pkg-config
- ccache
- git
- libboost-devel
- openssl
- zlib
- yaml
- re2
- nlohmann_json
- simdjson
- spdlog
- cli11
- cpp-expected
- prometheus-cpp
- gtest
- gmock
# The demo and the tests
- python=3.13  # tests/requirements.txt has wheels for it
- pip
- bash
- curl
- jq
- zsh
- fish
- groff
- diffutils
- patch
- util-linux
- time
- valgrind
