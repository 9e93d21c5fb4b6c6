# Finds the libraries that this build needs.
find_package(Threads REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(yaml-cpp REQUIRED)

# The name of the target depends on the version.
set(yaml_library yaml-cpp)
if(TARGET yaml-cpp::yaml-cpp)
  set(yaml_library yaml-cpp::yaml-cpp)
endif()

if(whole_library)
  find_package(SQLite3 3.35 REQUIRED)  # RETURNING
  find_package(GnuTLS 3.7 REQUIRED)
  find_path(BELLWETHER_BOOST_DIR boost/asio.hpp REQUIRED)  # headers only
  set(sqlite_library SQLite::SQLite3)
  if(TARGET SQLite3::SQLite3)
    set(sqlite_library SQLite3::SQLite3)
  endif()
endif()

if(BELLWETHER_PROGRAM)
  find_package(CLI11 REQUIRED)
  find_package(ZLIB REQUIRED)
endif()

if(BELLWETHER_PROGRAM AND ALL_COMMANDS)
  find_library(BELLWETHER_PCRE2 pcre2-8 REQUIRED)
  find_path(BELLWETHER_PCRE2_DIR pcre2.h REQUIRED)
  find_library(BELLWETHER_SECCOMP seccomp REQUIRED)
  find_path(BELLWETHER_SECCOMP_DIR seccomp.h REQUIRED)
  find_library(BELLWETHER_DW dw REQUIRED)
  find_path(BELLWETHER_DW_DIR elfutils/libdwfl.h REQUIRED)
  find_library(BELLWETHER_ELF elf REQUIRED)  # of elfutils too
  if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
    find_library(BELLWETHER_ZYDIS Zydis REQUIRED)
    find_path(BELLWETHER_ZYDIS_DIR Zydis/Decoder.h REQUIRED)
  endif()
  find_package(LibArchive REQUIRED)
  find_package(simdjson REQUIRED)
  find_package(benchmark QUIET)
  if(NOT benchmark_FOUND)
    message(FATAL_ERROR "Google Benchmark is missing, which `bellwether bench` needs: apt-get install libbenchmark-dev")
  endif()
endif()
