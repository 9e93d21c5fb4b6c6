find_package(Catch2 REQUIRED)  # version 2 or 3
find_package(OpenSSL REQUIRED)  # the other side of TLS connections: not the library that the program uses

# Sixteen test files compiled as one take a third of the time. Who works on a test may prefer 1. They use the same names for
# different things, so each is in a namespace of its own.
set(TESTS_TOGETHER 16 CACHE STRING "Compile up to so many test files as one")

# In `out`: sources that include SOURCES in turn, each within a namespace of its own. Their headers come first, outside.
function(tests_together out name)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${ARGN})  # a new #include
  list(LENGTH ARGN left)
  math(EXPR batches "(${left} + ${TESTS_TOGETHER} - 1) / ${TESTS_TOGETHER}")
  math(EXPR size "(${left} + ${batches} - 1) / ${batches}")  # all about as large
  set(made "")
  while(left GREATER 0)
    list(LENGTH made number)
    list(SUBLIST ARGN 0 ${size} batch)
    list(REMOVE_ITEM ARGN ${batch})
    list(LENGTH ARGN left)
    set(headers "")
    set(text "")
    foreach(source ${batch})
      file(STRINGS ${source} lines REGEX "^#include ")
      list(APPEND headers ${lines})
      cmake_path(GET source STEM stem)
      string(APPEND text "namespace ${stem} {\n#include \"${source}\"\n}\n")
    endforeach()
    list(REMOVE_DUPLICATES headers)
    list(JOIN headers "\n" headers)
    file(CONFIGURE OUTPUT ${name}_${number}.cpp CONTENT "${headers}\n${text}" @ONLY)
    list(APPEND made ${CMAKE_CURRENT_BINARY_DIR}/${name}_${number}.cpp)
  endwhile()
  set(${out} ${made} PARENT_SCOPE)
endfunction()

if(Catch2_VERSION VERSION_GREATER_EQUAL 3)  # it has the main function, and other headers
  add_library(catch_main INTERFACE)
  target_link_libraries(catch_main INTERFACE Catch2::Catch2WithMain)
  target_include_directories(catch_main INTERFACE catch3)
else()
  add_library(catch_main STATIC main.cpp)
  target_link_libraries(catch_main PUBLIC Catch2::Catch2)
  tune(catch_main REST)
endif()

# Catch2's header alone takes longer than most tests. These are targets of their own, so that no test program waits for another.
function(precompiled_for_tests name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "HEADERS;LINKS")
  file(CONFIGURE OUTPUT empty.cpp CONTENT "")
  add_library(${name} OBJECT ${CMAKE_CURRENT_BINARY_DIR}/empty.cpp)
  target_link_libraries(${name} PRIVATE catch_main ${arg_LINKS})
  target_precompile_headers(${name} PRIVATE <catch2/catch.hpp> ${standard_headers} ${arg_HEADERS})
  tune(${name} REST)
endfunction()
precompiled_for_tests(precompiled_catch)
precompiled_for_tests(precompiled_catch_asio HEADERS ${asio_headers} LINKS bellwether_net_asio)

# test_program(NAME SOURCES FILE... [LINKS TARGET...]): the program NAME_tests.
function(test_program name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "SOURCES;LINKS")
  set(sources ${arg_SOURCES})
  set(tests ${arg_SOURCES})
  list(FILTER tests INCLUDE REGEX "_test\\.cpp$")
  list(FILTER sources EXCLUDE REGEX "_test\\.cpp$")
  tests_together(tests ${name} ${tests})
  add_executable(${name}_tests ${sources} ${tests})
  set_source_files_properties(${tests} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  target_link_libraries(${name}_tests PRIVATE catch_main ${arg_LINKS})
  target_include_directories(${name}_tests PRIVATE ${PROJECT_SOURCE_DIR})
  # What is tested is hot, the tests are not: to optimise them takes longer than to run them as they are.
  tune(${name}_tests REST)
  if(name MATCHES "^(net|tools)")
    target_precompile_headers(${name}_tests REUSE_FROM precompiled_catch_asio)
  else()
    target_precompile_headers(${name}_tests REUSE_FROM precompiled_catch)
  endif()
  target_compile_options(${name}_tests PRIVATE ${without_false_warnings})
  target_compile_definitions(${name}_tests PRIVATE SOURCE_DIR="${PROJECT_SOURCE_DIR}" BINARY_DIR="${PROJECT_BINARY_DIR}")
endfunction()

# One test program per folder, so that a change in one part rebuilds only its own tests.
function(folder_tests name)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.cpp)
  if(sources)
    test_program(${name} SOURCES ${sources} LINKS ${ARGN})
  endif()
endfunction()

foreach(top core net)
  get_property(${top}_folders GLOBAL PROPERTY bellwether_folders_${top})
endforeach()
folder_tests(core ${core_folders})
folder_tests(sim bellwether_sim_library bellwether_sim_kernel_tcp_ip bellwether_sim_search_states)
target_sources(sim_tests PRIVATE ../tools/search/check/worker_threads.cpp)  # one source, not all of tools/
set_source_files_properties(../tools/search/check/worker_threads.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
folder_tests(net ${net_folders} OpenSSL::SSL)
if(TARGET net_tests AND CMAKE_CXX_FLAGS MATCHES sanitize)
  target_compile_definitions(net_tests PRIVATE WITH_SANITIZER)
endif()
folder_tests(tools bellwether_tools_cli)
folder_tests(house)
if(TARGET house_tests)
  add_dependencies(house_tests ${core_folders})  # it reads the symbols of the libraries
endif()
if(TARGET tools_tests)
  add_dependencies(tools_tests bellwether)  # they run it
  target_sources(tools_tests PRIVATE ../tools/bench/suites/live_group.cpp)
  set_source_files_properties(../tools/bench/suites/live_group.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()

# The fuzz targets. Every build replays their corpora; that of the preset `fuzzers` can search, too.
option(LIBFUZZER "Link the fuzz targets with libFuzzer" OFF)
file(GLOB sources CONFIGURE_DEPENDS fuzzers/*.cpp)
add_executable(fuzzers ${sources} core/cluster.cpp)
target_link_libraries(fuzzers PRIVATE ${net_folders} bellwether_tools_runs_export bellwether_tools_programs_history
  bellwether_sim_scenario_write)
tune(fuzzers REST)
if(LIBFUZZER)
  target_compile_definitions(fuzzers PRIVATE WITH_LIBFUZZER)
  target_link_options(fuzzers PRIVATE -fsanitize=fuzzer)
endif()

include(runner/jobs.cmake)
include(suites.cmake)
include(gate.cmake)
add_subdirectory(mutants)
