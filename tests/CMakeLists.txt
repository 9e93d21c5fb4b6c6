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
    target_precompile_headers(${name}_tests PRIVATE <catch2/catch.hpp>)
  elseif(name STREQUAL net)
    target_precompile_headers(${name}_tests PRIVATE <catch2/catch.hpp> ../tools/cmake/precompiled/net.hpp)
  elseif(name STREQUAL tools)
    target_precompile_headers(${name}_tests REUSE_FROM net_tests)
  else()
    target_precompile_headers(${name}_tests REUSE_FROM core_tests)
  endif()
  # What is tested is hot, the tests are not: to optimise them takes longer than to run them as they are.
  target_compile_options(${name}_tests PRIVATE ${without_false_warnings})
  target_compile_definitions(${name}_tests PRIVATE SOURCE_DIR="${PROJECT_SOURCE_DIR}" BINARY_DIR="${PROJECT_BINARY_DIR}")
  set(units ~[long]~[programs]~[live])
  if(name STREQUAL tools)  # in two halves, by the first letters of their names: under a sanitizer each takes minutes
    add_test(NAME tools_2 COMMAND tools_tests "${units}a*,${units}t*" WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
    set(units "${units}~\"a*\"~\"t*\"")
  endif()
  add_test(NAME ${name} COMMAND ${name}_tests ${units} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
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
# Under a sanitizer, these take minutes.
add_test(NAME core_long COMMAND core_tests [long] WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
add_test(NAME sim_long COMMAND sim_tests [long] WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
# Programs under virtual time: others may run beside them.
add_test(NAME programs COMMAND tools_tests [programs] WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
# Real nodes: they run alone.
add_test(NAME live_groups COMMAND tools_tests [live] WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
if(TARGET house_tests)
  add_dependencies(house_tests ${core_folders})  # it reads the symbols of the libraries
endif()
if(TARGET tools_tests)
  add_dependencies(tools_tests bellwether)  # they run it
  target_sources(tools_tests PRIVATE ../tools/bench/suites/live_group.cpp)
  set_source_files_properties(../tools/bench/suites/live_group.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()

# The program itself, as a user has it; under sanitizers too.
add_test(NAME fuzz COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/fuzz $<TARGET_FILE:bellwether>)
add_test(NAME live COMMAND bellwether live ${PROJECT_SOURCE_DIR}/scenarios/live/leader-crash.yaml)
set_tests_properties(fuzz PROPERTIES PROCESSORS 2)
set_tests_properties(live live_groups net PROPERTIES RUN_SERIAL TRUE)  # real time passes in them

# Clients as the original dispatch system has them, written in its language.
find_package(Python3 COMPONENTS Interpreter REQUIRED)
add_test(NAME original_clients
         COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/tools/original_client.py $<TARGET_FILE:bellwether>)
add_test(NAME original_light
         COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/tools/original_light.py $<TARGET_FILE:bellwether>)
set_tests_properties(original_clients original_light PROPERTIES RUN_SERIAL TRUE)  # real time passes in them, too

# Real nodes that are killed, and whose disks fail.
add_test(NAME amnesia COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/tools/amnesia.py $<TARGET_FILE:bellwether>)
add_test(NAME torture COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/tools/torture.py $<TARGET_FILE:bellwether>
         --seconds 30)
set_tests_properties(amnesia torture PROPERTIES RUN_SERIAL TRUE)

# Strangers who attack real nodes, and a short soak. Each has a network of its own, with nothing but loopback.
set(isolated ${CMAKE_CURRENT_SOURCE_DIR}/isolated ${Python3_EXECUTABLE})
add_test(NAME attacks COMMAND ${isolated} ${CMAKE_CURRENT_SOURCE_DIR}/tools/attacks.py $<TARGET_FILE:bellwether>)
add_test(NAME soak COMMAND ${isolated} ${CMAKE_CURRENT_SOURCE_DIR}/tools/soak.py $<TARGET_FILE:bellwether> --seconds 30)
set_tests_properties(attacks soak PROPERTIES SKIP_RETURN_CODE 77)
set_tests_properties(attacks PROPERTIES RUN_SERIAL TRUE)  # a node that is starved of CPU would lose the lead

# Upgrades, restores, lost disks and firewalls, with real nodes.
add_test(NAME operations COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/operations/run $<TARGET_FILE:bellwether>)
set_tests_properties(operations PROPERTIES SKIP_RETURN_CODE 77 RUN_SERIAL TRUE)

# Servers in the simulator.
add_test(NAME servers COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/servers/run $<TARGET_FILE:bellwether>)
set_tests_properties(servers PROPERTIES SKIP_RETURN_CODE 77)

# `fuzz --program` finds planted bugs that need aimed faults, a loss of power, and switches of threads.
add_test(NAME planted COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/planted/run $<TARGET_FILE:bellwether> --quick)
set_tests_properties(planted PROPERTIES SKIP_RETURN_CODE 77)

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
add_test(NAME corpora COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/fuzzers/run $<TARGET_FILE:fuzzers>)

# The simulator in the playground, and the pages in a real browser: in three parts that take about as long.
set(pages ${CMAKE_CURRENT_SOURCE_DIR}/pages/run $<TARGET_FILE:bellwether>)
file(GLOB others CONFIGURE_DEPENDS pages/*.test.mjs)
list(FILTER others EXCLUDE REGEX "/(engine|playground|report|view|access)\\.test\\.mjs$")
add_test(NAME engine COMMAND ${pages} tests/pages/engine.test.mjs)
add_test(NAME pages_playground COMMAND ${pages} tests/pages/playground.test.mjs)
add_test(NAME pages_report
         COMMAND ${pages} tests/pages/report.test.mjs tests/pages/view.test.mjs tests/pages/access.test.mjs)
add_test(NAME pages_diagram COMMAND ${pages} ${others})
set_tests_properties(pages_playground pages_report pages_diagram PROPERTIES RESOURCE_LOCK browser)  # it uses both cores

# What a stranger types, reads and installs.
add_test(NAME command_line COMMAND ${isolated} ${CMAKE_CURRENT_SOURCE_DIR}/tools/command_line.py $<TARGET_FILE:bellwether>)
add_test(NAME input COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/input/run $<TARGET_FILE:bellwether>)
add_test(NAME guides COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/guides $<TARGET_FILE:bellwether>)
add_test(NAME install COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/install)
if(NOT CMAKE_CXX_FLAGS MATCHES sanitize)  # other projects are built without
  add_test(NAME library COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/library ${PROJECT_BINARY_DIR})
  set_tests_properties(library PROPERTIES RESOURCE_LOCK release_build)
endif()
set_tests_properties(command_line guides install PROPERTIES SKIP_RETURN_CODE 77)
set_tests_properties(guides install PROPERTIES RESOURCE_LOCK release_build)

# The part that needs no other build; the whole of it: tests/determinism.
add_test(NAME determinism COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/determinism --quick --binary $<TARGET_FILE:bellwether>)
set_tests_properties(determinism PROPERTIES PROCESSORS 2)

# They take the longest, so they begin first.
set_tests_properties(pages_playground pages_report pages_diagram programs servers guides install determinism
  PROPERTIES LABELS slow COST 200)
set_tests_properties(tools tools_2 engine PROPERTIES COST 100)

# Nodes without --key make one for all groups of a user. Tests leave nothing there.
get_property(all_tests DIRECTORY PROPERTY TESTS)
set_property(TEST ${all_tests} APPEND PROPERTY ENVIRONMENT XDG_STATE_HOME=${CMAKE_BINARY_DIR}/state)
# These would change what the program prints. They are unset: to Node.js, even an empty FORCE_COLOR means yes.
set_property(TEST ${all_tests} PROPERTY ENVIRONMENT_MODIFICATION COLUMNS=unset: FORCE_COLOR=unset: GITHUB_ACTIONS=unset:)
