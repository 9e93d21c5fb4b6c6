# How suites and builds become jobs of CTest. Its configurations choose among them: a plain `ctest` has the quick suites,
# `-C all` has all suites, and `-C gate` also has the builds that they need and the jobs of gate.cmake.
execute_process(COMMAND unshare --net --mount --map-root-user true RESULT_VARIABLE no_namespaces OUTPUT_QUIET ERROR_QUIET)
execute_process(COMMAND chrt --idle 0 true RESULT_VARIABLE no_idle_priority OUTPUT_QUIET ERROR_QUIET)

# tools/test gives CTest two slots for each core. The gate has one more, for the background job.
execute_process(COMMAND nproc OUTPUT_VARIABLE cores OUTPUT_STRIP_TRAILING_WHITESPACE)
math(EXPR all_slots "2 * ${cores}")

# CTest begins with the jobs of the highest cost, and passes over a job that lacks slots. So costs put the jobs in this
# order: the background job; suites in real time, those with most slots first; all others, the longest first.
set(cost_of_real_time_slot 1000)
math(EXPR cost_of_background "(${all_slots} + 1) * ${cost_of_real_time_slot}")

set(seconds_of_a_day 86400)  # for no timeout: CTest 3.25 takes 0 for the timeout of the preset

# job(NAME CONFIGURATIONS COMMAND...): runs in the root of the repository, and prints its CPU time. Exit code 77: skipped.
function(job name configurations)
  add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/timed ${ARGN} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
    CONFIGURATIONS ${configurations})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77)
endfunction()

# background_job(NAME COMMAND...): takes only the CPU time that the suites leave. One runs at a time, since each can keep
# all cores busy. Only the gate's own time limit ends it.
function(background_job name)
  set(prefix chrt --idle 0)
  if(no_idle_priority)
    set(prefix nice -n 19)
  endif()
  job(${name} gate ${prefix} ${ARGN})
  set_tests_properties(${name} PROPERTIES RESOURCE_LOCK background COST ${cost_of_background} TIMEOUT ${seconds_of_a_day})
endfunction()

# build_job(NAME FOLDER TARGET...): the job build_NAME. Choosing a job that requires the fixture NAME chooses it too.
function(build_job name folder)
  background_job(build_${name} ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/build ${folder} ${ARGN})
  set_tests_properties(build_${name} PROPERTIES FIXTURES_SETUP ${name})
endfunction()

# Lets the suite NAME require the targets that its command names by $<TARGET_FILE:...>, or else the program.
function(require_targets name)
  string(REGEX MATCHALL "TARGET_FILE:[^>]+" targets "${ARGN}")
  list(TRANSFORM targets REPLACE "TARGET_FILE:" "")
  if(NOT targets)
    set(targets bellwether)
  endif()
  foreach(target ${targets})
    if(NOT TEST build_${target})
      build_job(${target} ${PROJECT_BINARY_DIR} ${target})
      set_property(GLOBAL APPEND PROPERTY bellwether_build_jobs build_${target})
    endif()
  endforeach()
  set_property(TEST ${name} APPEND PROPERTY FIXTURES_REQUIRED ${targets})
endfunction()

# suite(NAME STAGE SECONDS [REAL_TIME] [PORTS] [SLOTS N] COMMAND...)
#   STAGE      its label: the stage of .ci/run that runs it, or `rest`. A plain `tools/test` runs those of `quick`
#   SECONDS    roughly how long it takes
#   REAL_TIME  its nodes have short timeouts, so all other suites get a lower priority
#   PORTS      it uses loopback ports: in a network of its own, or else while no other such suite runs
#   SLOTS      it takes the place of N suites
function(suite name stage seconds)
  cmake_parse_arguments(PARSE_ARGV 3 arg "REAL_TIME;PORTS" "SLOTS" "")
  if(NOT arg_SLOTS)
    set(arg_SLOTS 1)
  endif()
  set(niceness 10)
  set(cost ${seconds})
  if(arg_REAL_TIME)
    set(niceness 0)
    math(EXPR cost "${seconds} + ${arg_SLOTS} * ${cost_of_real_time_slot}")
  endif()
  set(prefix nice -n ${niceness})
  if(arg_PORTS AND NOT stage STREQUAL quick AND NOT no_namespaces)
    list(APPEND prefix ${isolated})
  elseif(arg_PORTS)
    list(APPEND properties RESOURCE_LOCK loopback)
  endif()

  set(configurations all gate)
  if(stage STREQUAL quick)
    set(configurations "")
  elseif(stage STREQUAL asan)
    set(configurations gate)
  endif()
  job(${name} "${configurations}" ${prefix} ${arg_UNPARSED_ARGUMENTS})
  set_tests_properties(${name} PROPERTIES LABELS ${stage} COST ${cost} PROCESSORS ${arg_SLOTS} ${properties})
  set_property(TEST ${name} PROPERTY ENVIRONMENT_MODIFICATION
    XDG_STATE_HOME=set:${PROJECT_BINARY_DIR}/state  # nodes without --key store one there
    PATH=path_list_append:${PROJECT_SOURCE_DIR}/build/servers/bin  # see tests/unpack_servers
    COLUMNS=unset: FORCE_COLOR=unset: GITHUB_ACTIONS=unset:)  # they would change what the program prints
  if(NOT stage STREQUAL asan)
    require_targets(${name} ${arg_UNPARSED_ARGUMENTS})
  endif()
endfunction()
