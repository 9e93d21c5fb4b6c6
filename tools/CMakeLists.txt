# The commands. A directory uses only those before it.
folder(base LINKS Threads::Threads USES sim/scenario)
target_compile_definitions(bellwether_tools_base PUBLIC
  BELLWETHER_VERSION="${PROJECT_VERSION}" BELLWETHER_COMPILER="${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}")
folder(jobs TUNE RECORDS USES sim/world tools/base)
folder(trace TUNE RECORDS USES sim/scenario/json sim/world tools/base)
folder(report USES tools/jobs tools/trace)
folder(explain USES tools/report)
folder(page LINKS ZLIB::ZLIB USES tools/explain)
folder(statistics USES tools/page)
folder(runner USES tools/statistics)

if(ALL_COMMANDS)
  folder(statistics/compare USES tools/statistics)
  folder(trace/read USES tools/trace)
  folder(schema USES sim/scenario/write tools/trace)
  folder(export USES tools/trace/read tools/report)
  folder(view USES tools/trace/read tools/page)
  folder(history USES sim/workload tools/base)
  folder(maelstrom USES sim/search sim/process/debug tools/history tools/runner)
  folder(fuzz USES sim/scenario/write tools/maelstrom)
  folder(check USES tools/fuzz)
  folder(grade LINKS LibArchive::LibArchive USES tools/maelstrom)
  folder(remote TUNE NET USES sim/text net/member tools/base)
  folder(backup USES tools/remote)
  folder(node/stdio USES sim/workload net/member tools/base)
  folder(node USES sim/process net/city net/library net/status tools/page tools/node/stdio)
  folder(client USES net/city/client tools/remote)
  folder(live USES sim/scenario/write tools/jobs tools/trace tools/client)
  folder(replay USES sim/scenario/write net/record tools/report)
  folder(city USES tools/live)
  folder(bench LINKS benchmark::benchmark USES tools/base)
  folder(bench/suites TUNE RECORDS LINKS benchmark::benchmark USES tools/live tools/remote tools/bench tools/fuzz tools/grade tools/trace/read)
  set_target_properties(bellwether_tools_bench_suites PROPERTIES UNITY_BUILD_BATCH_SIZE 9)  # suites use the same names
  set_source_files_properties(fuzz/coverage.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON  # it sees each record
    SKIP_PRECOMPILE_HEADERS ON COMPILE_OPTIONS $<$<CONFIG:Release>:-O2>)
endif()

if(ALL_COMMANDS)
  folder(cli WITHOUT cli/first_build.cpp LINKS CLI11::CLI11
    USES tools/bench tools/schema tools/export tools/statistics/compare tools/view tools/replay tools/grade tools/check
         tools/city tools/node tools/backup)
else()
  file(GLOB later_commands RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} cli/*.cpp)
  list(FILTER later_commands EXCLUDE REGEX "/(command_line|commands|cmd_(run|explain|diff|validate))\\.cpp$")
  folder (cli WITHOUT ${later_commands} LINKS CLI11::CLI11 USES tools/runner)
  set_source_files_properties(cli/commands.cpp PROPERTIES COMPILE_DEFINITIONS FIRST_BUILD)
endif()

# The pages are built from web/src by npm and committed, so building the program needs no npm.
set(pages ${CMAKE_CURRENT_SOURCE_DIR}/web/dist)
set_source_files_properties(page/pages.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
  COMPILE_DEFINITIONS PAGES="${pages}"
  OBJECT_DEPENDS "${PROJECT_SOURCE_DIR}/scenarios/playground.html;${pages}/live.html;${pages}/../src/style.css")

# The table of record kinds, which the pages read too.
set(records ${CMAKE_CURRENT_SOURCE_DIR}/trace/records.json)
set_source_files_properties(trace/records_json.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
  COMPILE_DEFINITIONS RECORDS="${records}" OBJECT_DEPENDS "${records}")

# For --version. The log of HEAD changes with each commit and checkout.
execute_process(COMMAND git --git-dir=.git rev-parse --git-path logs/HEAD --short=12 HEAD
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} OUTPUT_VARIABLE head ERROR_QUIET)
set(commit unknown)
if(head MATCHES "^([^\n]+)\n([0-9a-f]+)\n$")
  set(commit ${CMAKE_MATCH_2})
  cmake_path(ABSOLUTE_PATH CMAKE_MATCH_1 BASE_DIRECTORY ${PROJECT_SOURCE_DIR} OUTPUT_VARIABLE log)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${log})
endif()
set_source_files_properties(base/commit.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON COMPILE_DEFINITIONS COMMIT="${commit}")

# The tuned objects come first: of an inline function that several sources have, the linker takes the first copy. Those of
# bench/suites are also needed because nothing refers to them; each enters itself into a list.
get_property(objects GLOBAL PROPERTY bellwether_tuned_objects)
if(ALL_COMMANDS)
  set(program bellwether)
  add_executable(${program} ${objects} main.cpp)
  target_link_libraries(${program} PRIVATE bellwether_tools_bench_suites)
  add_dependencies(${program} bellwether_sim_library)  # which it does not use, but is installed with
  # The program writes its own manual and completions.
  add_custom_command(TARGET ${program} POST_BUILD VERBATIM
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/package/write_help $<TARGET_FILE:${program}> ${PROJECT_BINARY_DIR}/share)
else()
  set(program bellwether-first)
  add_executable(${program} ${objects} main.cpp cli/first_build.cpp)
  add_custom_command(OUTPUT ${PROJECT_BINARY_DIR}/bellwether DEPENDS ${program} cli/launcher VERBATIM
    COMMAND ${CMAKE_COMMAND} -E copy ${CMAKE_CURRENT_SOURCE_DIR}/cli/launcher ${PROJECT_BINARY_DIR}/bellwether)
  add_custom_target(launcher ALL DEPENDS ${PROJECT_BINARY_DIR}/bellwether)
endif()
target_link_libraries(${program} PRIVATE bellwether_tools_cli)
tune(${program} REST)
set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
