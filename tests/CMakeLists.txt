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

# One test program per folder, so that a change in one part rebuilds only its own tests.
function(folder_tests name)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.cpp)
  if(NOT sources)
    return()
  endif()
  set(tests ${sources})
  list(FILTER tests INCLUDE REGEX "_test\\.cpp$")
  list(FILTER sources EXCLUDE REGEX "_test\\.cpp$")
  tests_together(tests ${name} ${tests})
  add_executable(${name}_tests ${sources} ${tests})
  set_source_files_properties(${tests} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  target_link_libraries(${name}_tests PRIVATE catch_main ${ARGN})
  target_include_directories(${name}_tests PRIVATE ${PROJECT_SOURCE_DIR})
  tune(${name}_tests REST)
  # Catch2's header alone takes longer than most tests.
  if(name STREQUAL core)
    target_precompile_headers(${name}_tests PRIVATE <catch2/catch.hpp> ${standard_headers})
  elseif(name STREQUAL net)
    target_precompile_headers(${name}_tests PRIVATE <catch2/catch.hpp> ${standard_headers} ${asio_headers})
  elseif(name STREQUAL tools)
    target_precompile_headers(${name}_tests REUSE_FROM net_tests)
  else()
    target_precompile_headers(${name}_tests REUSE_FROM core_tests)
  endif()
  # What is tested is hot, the tests are not: to optimise them takes longer than to run them as they are.
  target_compile_options(${name}_tests PRIVATE ${without_false_warnings})
  target_compile_definitions(${name}_tests PRIVATE SOURCE_DIR="${PROJECT_SOURCE_DIR}" BINARY_DIR="${PROJECT_BINARY_DIR}")
endfunction()

foreach(top core sim net)
  get_property(${top}_folders GLOBAL PROPERTY bellwether_folders_${top})
endforeach()
folder_tests(core ${core_folders})  # first: the others use its precompiled header
folder_tests(sim ${sim_folders})
target_sources(sim_tests PRIVATE ../tools/check/worker_threads.cpp)  # one source, not all of tools/
set_source_files_properties(../tools/check/worker_threads.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
folder_tests(net ${net_folders} OpenSSL::SSL)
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
target_link_libraries(fuzzers PRIVATE ${net_folders} bellwether_tools_export bellwether_tools_history
  bellwether_sim_scenario_write)
tune(fuzzers REST)
if(LIBFUZZER)
  target_compile_definitions(fuzzers PRIVATE WITH_LIBFUZZER)
  target_link_options(fuzzers PRIVATE -fsanitize=fuzzer)
endif()

include(suites.cmake)
add_subdirectory(mutants)
