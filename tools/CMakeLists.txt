# The commands. A directory uses only those before it.
folder(base/heap HOT LINKS ${CMAKE_DL_LIBS})
if(CMAKE_CXX_FLAGS MATCHES sanitize)
  target_compile_definitions(bellwether_tools_base_heap PRIVATE WITH_SANITIZER)
endif()
folder(base LINKS Threads::Threads USES sim/scenario tools/base/heap)
target_compile_definitions(bellwether_tools_base PUBLIC
  BELLWETHER_VERSION="${PROJECT_VERSION}" BELLWETHER_COMPILER="${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}")
folder(runs/jobs USES sim/run/world tools/base)
folder(runs/trace HOT USES sim/scenario/json sim/run/world tools/base)
folder(runs/figures HOT USES tools/runs/jobs)
folder(runs/report USES tools/runs/figures tools/runs/trace)
folder(runs/explain USES tools/runs/report)
folder(runs/page LINKS ZLIB::ZLIB USES tools/runs/explain)
folder(runs/statistics USES sim/scenario/write tools/runs/page)
folder(runs/runner USES tools/runs/statistics)
folder(cli/base LINKS CLI11::CLI11 USES tools/runs/runner)

if(ALL_COMMANDS)
  folder(base/quick_json HOT LINKS simdjson::simdjson USES core/json)
  folder(runs/statistics/compare USES tools/runs/statistics)
  folder(runs/trace/read HOT USES tools/base/quick_json tools/runs/trace)
  folder(runs/schema USES sim/scenario/write tools/runs/trace)
  folder(runs/export HOT USES tools/runs/trace/read tools/runs/report)
  folder(runs/view USES tools/runs/trace/read tools/runs/page)

  folder(programs/history HOT USES sim/programs/clients tools/base tools/base/quick_json)
  folder(programs/hosted HOT LINKS ${CMAKE_DL_LIBS} USES sim/scenario/write sim/programs/computer tools/base)
  if(CMAKE_CXX_FLAGS MATCHES sanitize)
    target_compile_definitions(bellwether_tools_programs_hosted PRIVATE WITH_SANITIZER)
  else()  # for the sanitizers of nodes
    target_link_options(bellwether_tools_programs_hosted INTERFACE
      LINKER:--export-dynamic-symbol=__asan_*,--export-dynamic-symbol=__ubsan_*)
  endif()
  target_include_directories(bellwether_tools_programs_hosted PRIVATE ${PROJECT_SOURCE_DIR}/net/include)
  folder(programs/launch USES sim/search/styles sim/programs/debug sim/programs/live tools/programs/hosted
    tools/programs/history tools/runs/runner)
  folder(programs/debug USES tools/programs/launch)
  folder(programs/maelstrom USES tools/programs/launch)
  folder(programs/grade LINKS LibArchive::LibArchive USES tools/programs/launch)

  folder(search/coverage HOT USES sim/search/shrinking)
  folder(search/fuzz USES sim/scenario/write tools/search/coverage tools/programs/launch)
  folder(search/check USES sim/search/states tools/search/fuzz)

  folder(live/remote HOT USES net/status tools/base tools/base/quick_json)
  folder(live/backup USES tools/live/remote)
  folder(live/node/stdio USES sim/programs/clients net/member tools/base)
  folder(live/node USES sim/programs/actor net/city net/library net/status tools/runs/page tools/live/node/stdio)
  folder(live/client USES net/city/client tools/live/remote)
  folder(live/emulator USES sim/scenario/write tools/runs/jobs tools/runs/trace tools/live/client)
  folder(live/replay USES net/record tools/programs/launch)
  folder(live/city USES tools/live/emulator tools/live/node)

  folder(bench LINKS benchmark::benchmark USES tools/base)
  folder(bench/suites HOT LINKS benchmark::benchmark USES tools/live/emulator tools/live/remote tools/bench
    tools/programs/maelstrom tools/search/fuzz tools/programs/grade tools/runs/trace/read)
  set_target_properties(bellwether_tools_bench_suites PROPERTIES UNITY_BUILD_BATCH_SIZE 9)  # suites use the same names
  folder(cli USES tools/cli/base tools/bench
    tools/runs/schema tools/runs/export tools/runs/statistics/compare tools/runs/view
    tools/programs/debug tools/programs/maelstrom tools/programs/grade tools/search/check
    tools/live/replay tools/live/city tools/live/node tools/live/backup)
endif()

# The pages are built from web/src by npm and committed, so building the program needs no npm.
set(pages ${CMAKE_CURRENT_SOURCE_DIR}/web/dist)
set_source_files_properties(runs/page/pages.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
  COMPILE_DEFINITIONS PAGES="${pages}"
  OBJECT_DEPENDS "${PROJECT_SOURCE_DIR}/scenarios/playground.html;${pages}/live.html;${pages}/study.html;${pages}/../src/style.css")

# The table of record kinds, which the pages read too.
set(records ${CMAKE_CURRENT_SOURCE_DIR}/runs/trace/records.json)
set_source_files_properties(runs/trace/records_json.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
  COMPILE_DEFINITIONS RECORDS="${records}" OBJECT_DEPENDS "${records}")

# The files of `init --node`.
file(GLOB project_files examples/nodes/* ../net/include/bellwether/node.hpp ../net/include/bellwether/monitor.hpp)
set_source_files_properties(cli/node_project.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
  COMPILE_DEFINITIONS SOURCE_ROOT="${PROJECT_SOURCE_DIR}" OBJECT_DEPENDS "${project_files}")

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

program(bellwether-first cli/first/main.cpp bellwether_tools_cli_base)
if(ALL_COMMANDS)
  # Nothing refers to the benchmarks: each enters itself into a list. They are linked whole, like all that is HOT.
  program(bellwether main.cpp bellwether_tools_cli bellwether_tools_bench_suites)
  add_dependencies(bellwether bellwether_sim_library)  # which it does not use, but is installed with
  # The program writes its own manual and completions.
  add_custom_command(TARGET bellwether POST_BUILD VERBATIM
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/package/write_help $<TARGET_FILE:bellwether> ${PROJECT_BINARY_DIR}/share)
else()
  add_custom_command(OUTPUT ${PROJECT_BINARY_DIR}/bellwether DEPENDS bellwether-first cli/first/launcher VERBATIM
    COMMAND ${CMAKE_COMMAND} -E copy ${CMAKE_CURRENT_SOURCE_DIR}/cli/first/launcher ${PROJECT_BINARY_DIR}/bellwether)
  add_custom_target(launcher ALL DEPENDS ${PROJECT_BINARY_DIR}/bellwether)
endif()
