# Defines the targets of Boost and prometheus-cpp if scripts/setup-headers.sh has unpacked their Debian packages below build/debian.

# Sets VARIABLE to the unpacked /usr of the package that matches the glob, and puts its headers on the include path.
# The path applies to all targets, so that no source can fall back on another version of the library in /usr/include.
function(use_unpacked_package variable package)
  file(GLOB prefix "${PROJECT_SOURCE_DIR}/build/debian/${package}_*/usr")
  if(prefix)
    include_directories(SYSTEM "${prefix}/include")
  endif()
  set(${variable} "${prefix}" PARENT_SCOPE)
endfunction()

use_unpacked_package(boost_prefix "libboost*-dev")
if(boost_prefix)
  add_library(Boost::headers INTERFACE IMPORTED)
endif()

# The package's own CMake files require curl and CivetWeb, which the core library does not use.
use_unpacked_package(prometheus_prefix prometheus-cpp-dev)
if(prometheus_prefix)
  # This link names the installed shared library that matches the headers.
  file(READ_SYMLINK "${prometheus_prefix}/lib/${CMAKE_LIBRARY_ARCHITECTURE}/libprometheus-cpp-core.so" prometheus_soname)
  find_library(prometheus_library NAMES "${prometheus_soname}" NO_CACHE REQUIRED)
  add_library(prometheus-cpp::core SHARED IMPORTED)
  set_target_properties(prometheus-cpp::core PROPERTIES IMPORTED_LOCATION "${prometheus_library}")
endif()
