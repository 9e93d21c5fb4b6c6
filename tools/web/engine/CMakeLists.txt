# The simulator in WebAssembly, from the same sources as the program. `build`, beside this file, sets it up.
cmake_minimum_required(VERSION 3.25)
set(CMAKE_SYSTEM_NAME Generic)
set(CMAKE_CXX_COMPILER clang++-19)
set(CMAKE_CXX_COMPILER_TARGET wasm32-wasi)
set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)
project(engine LANGUAGES CXX)

cmake_path(SET root NORMALIZE ${PROJECT_SOURCE_DIR}/../../../)
set(yaml ${PROJECT_BINARY_DIR}/yaml-cpp)
file(COPY /usr/include/nlohmann DESTINATION include)  # /usr/include itself has this machine's C library

add_executable(engine.wasm engine.cpp exceptions.cpp)
set_target_properties(engine.wasm PROPERTIES CXX_STANDARD 20 UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
target_include_directories(engine.wasm PRIVATE ${root} ${yaml}/include ${PROJECT_BINARY_DIR}/include)
target_compile_options(engine.wasm PRIVATE -Os -DNDEBUG -fwasm-exceptions -ffp-contract=off -ffile-prefix-map=${root}=)
# With the stack first, its overflow is a trap.
target_link_options(engine.wasm PRIVATE -mexec-model=reactor LINKER:--strip-all,--stack-first,-z,stack-size=1048576)

# unit(NAME PATTERN...): these sources are compiled as one. The linker drops what nothing calls.
function(unit name)
  list(TRANSFORM ARGN PREPEND ${root} REGEX "^[^/]")
  list(TRANSFORM ARGN APPEND .cpp)
  file(GLOB sources CONFIGURE_DEPENDS ${ARGN})
  list(FILTER sources EXCLUDE REGEX "/(diff_report|difference_text|record_reader|recurrence|seed_results|swarm[a-z_]*)\\.cpp$")
  target_sources(engine.wasm PRIVATE ${sources})
  set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${name})
endfunction()

foreach(folder core/base core/json core/group core/detect core/order core/message core/store core/app
    core/step core/replicate core/elect core/placement core/node core/client core/apps/city
    core/apps/key_value sim/base/text sim/scenario sim/scenario/json sim/scenario/write sim/hardware/network
    sim/hardware/machine sim/base/tcp sim/base/queue sim/judge/verdict sim/judge/facts sim/judge/safety
    sim/judge/deadlines sim/judge/ending sim/judge/expectations sim/judge sim/judge/steps sim/run/record sim/run/stepped
    sim/run/world sim/search/random sim/search/shrinking
    tools/runs/figures tools/runs/report tools/runs/explain)
  string(REPLACE / _ name ${folder})
  unit(${name} ${folder}/*)
endforeach()
unit(trace tools/runs/trace/json* tools/runs/trace/record_* tools/runs/trace/*_text tools/runs/trace/map_json
  tools/runs/page/account tools/runs/page/detector_history)
unit(jobs tools/base/inert_text tools/base/style tools/base/status_line tools/runs/jobs/*)
unit(shrink tools/search/fuzz/shrink_failure tools/search/fuzz/replay_oracle tools/search/fuzz/regress_file
  tools/search/fuzz/fair_shrinking tools/search/fuzz/excuses)
unit(probe sim/search/styles/probe sim/search/styles/failover_reader sim/search/styles/draft)
unit(yaml ${yaml}/src/d* ${yaml}/src/ex* ${yaml}/src/null ${yaml}/src/parser ${yaml}/src/r* ${yaml}/src/s* ${yaml}/src/tag)

# The program has this table from the assembler, whose directives differ here.
file(READ ${root}tools/runs/trace/records.json records)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${root}tools/runs/trace/records.json)
file(CONFIGURE OUTPUT records_json.cpp @ONLY CONTENT [[
#include "tools/runs/trace/records_json.hpp"
std::string_view tools::records_json() { return R"json(@records@)json"; }
]])
target_sources(engine.wasm PRIVATE ${PROJECT_BINARY_DIR}/records_json.cpp)
