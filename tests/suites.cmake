# The suites that CTest runs. tools/docs/testing.md says what each checks.
find_package(Python3 COMPONENTS Interpreter REQUIRED)
set(python ${Python3_EXECUTABLE})
set(program $<TARGET_FILE:bellwether>)
set(tests ${CMAKE_CURRENT_SOURCE_DIR})
set(isolated ${tests}/isolated)
set(with_ptrace ${tests}/with_ptrace ${program})
execute_process(COMMAND unshare --net --mount --map-root-user true RESULT_VARIABLE no_namespaces OUTPUT_QUIET ERROR_QUIET)

# suite(NAME SECONDS [QUICK] [REAL_TIME] [PORTS] COMMAND...): runs in the root of the repository. Exit code 77: skipped.
#   SECONDS    roughly how long it takes; the longest begin first
#   QUICK      a plain `tools/test` runs it
#   REAL_TIME  its nodes have short timeouts, so all other suites get a lower priority
#   PORTS      it uses loopback ports: in a network of its own, or else while no other such suite runs
function(suite name seconds)
  cmake_parse_arguments(PARSE_ARGV 2 arg "QUICK;REAL_TIME;PORTS" "" "")
  set(niceness 10)
  if(arg_REAL_TIME)
    set(niceness 0)
  endif()
  set(prefix nice -n ${niceness})
  if(arg_PORTS AND NOT arg_QUICK AND NOT no_namespaces)
    list(APPEND prefix ${isolated})
  elseif(arg_PORTS)
    list(APPEND properties RESOURCE_LOCK loopback)
  endif()
  if(arg_QUICK)
    list(APPEND properties LABELS quick)
  endif()
  add_test(NAME ${name} COMMAND ${prefix} ${arg_UNPARSED_ARGUMENTS} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77 COST ${seconds} ${properties})
  set_property(TEST ${name} PROPERTY ENVIRONMENT_MODIFICATION
    XDG_STATE_HOME=set:${PROJECT_BINARY_DIR}/state  # nodes without --key store one there
    PATH=path_list_append:${PROJECT_SOURCE_DIR}/build/servers/bin  # see tests/unpack_servers
    COLUMNS=unset: FORCE_COLOR=unset: GITHUB_ACTIONS=unset:)  # they would change what the program prints
endfunction()

# Catch2. The cases marked [long] take minutes under a sanitizer, and so does each half of `tools`.
set(units ~[long]~[programs]~[live])
suite(core 10 QUICK $<TARGET_FILE:core_tests> ${units})
suite(core_long 10 QUICK $<TARGET_FILE:core_tests> [long])
suite(sim 20 QUICK $<TARGET_FILE:sim_tests> ${units})
suite(sim_long 60 QUICK $<TARGET_FILE:sim_tests> [long])
suite(house 5 QUICK $<TARGET_FILE:house_tests>)
suite(net 40 REAL_TIME PORTS $<TARGET_FILE:net_tests> ${units})
suite(tools 30 PORTS $<TARGET_FILE:tools_tests> "${units}~\"a*\"~\"t*\"")
suite(tools_2 30 PORTS $<TARGET_FILE:tools_tests> "${units}a*,${units}t*")
suite(tools_long 20 $<TARGET_FILE:tools_tests> [long])

# The simulator's commands.
suite(fuzz 5 QUICK ${tests}/fuzz ${program})
suite(determinism 60 ${tests}/determinism --quick --binary ${program})
suite(corpora 10 ${tests}/fuzzers/run $<TARGET_FILE:fuzzers>)

# Programs and servers under virtual time.
suite(one_program 5 QUICK ${with_ptrace} ${program} run scenarios/programs/broadcast.yaml scenarios/programs/broadcast-once.yaml)
suite(programs 150 ${with_ptrace} $<TARGET_FILE:tools_tests> [programs])
suite(planted 100 ${with_ptrace} ${tests}/planted/run ${program} --quick)
suite(wrong 60 ${with_ptrace} ${tests}/wrong/run ${program} --sample 20)
suite(servers 400 ${tests}/servers/run ${program} -k "[a-k]*")
suite(servers_2 400 ${tests}/servers/run ${program} -k "[!a-k]*")
suite(kernel 30 ${with_ptrace} ${python} -B ${tests}/kernel/run ${program})
suite(stores 10 ${with_ptrace} ${tests}/disks/stores ${program} --stores sqlite-wal sqlite-delete --runs 2)
suite(failed_calls 15 ${with_ptrace} ${tests}/disks/failed_calls/run ${program} --out ${PROJECT_BINARY_DIR}/failed-calls
  --sizes 1 --stories first-start --only "(sync of data/store.db-wal|history/).*I/O error \\(")
if(CMAKE_CXX_FLAGS MATCHES sanitize)  # what CI has time for
  suite(programs_sample 100 ${with_ptrace} $<TARGET_FILE:tools_tests> --filenames-as-tags
    "[programs][#virtual_process_test],[programs][#program_calls_test],[programs][#program_actor_test]")
  suite(servers_sample 100 ${tests}/servers/run ${program} -k computer_test -k disk_test -k loss_test -k kernel_test -k network_test -k etcd_with)
endif()

# Real nodes.
suite(live 12 QUICK REAL_TIME PORTS ${program} live scenarios/live/leader-crash.yaml)
suite(live_groups 120 REAL_TIME PORTS $<TARGET_FILE:tools_tests> [live])
suite(original_clients 20 REAL_TIME PORTS ${python} tests/tools/original_client.py ${program})
suite(original_light 20 REAL_TIME PORTS ${python} tests/tools/original_light.py ${program})
suite(amnesia 20 REAL_TIME PORTS ${python} tests/tools/amnesia.py ${program})
suite(torture 35 REAL_TIME PORTS ${python} tests/tools/torture.py ${program} --seconds 30)
suite(attacks 90 REAL_TIME ${isolated} ${python} tests/tools/attacks.py ${program})
suite(soak 40 REAL_TIME ${isolated} ${python} tests/tools/soak.py ${program} --seconds 30)
suite(operations 130 ${python} ${tests}/operations/run ${program})
suite(campaign 30 ${python} ${tests}/operations/campaign ${program} --runs 3)

# The simulator in the playground, and the pages in a real browser: in three parts that take about as long.
set(pages ${tests}/pages/run ${program})
file(GLOB others CONFIGURE_DEPENDS pages/*.test.mjs)
list(FILTER others EXCLUDE REGEX "/(engine|playground|report|view|access)\\.test\\.mjs$")
suite(engine 40 ${pages} tests/pages/engine.test.mjs)
suite(pages_playground 200 ${pages} tests/pages/playground.test.mjs)
suite(pages_report 200 ${pages} tests/pages/report.test.mjs tests/pages/view.test.mjs tests/pages/access.test.mjs)
suite(pages_diagram 200 ${pages} ${others})
set_tests_properties(pages_playground pages_report pages_diagram PROPERTIES RESOURCE_LOCK browser)  # it uses two cores

# What a user types, reads and installs.
suite(command_line 40 ${isolated} ${python} ${tests}/tools/command_line.py ${program})
suite(help 60 ${with_ptrace} ${tests}/help/run ${program})
suite(input 60 ${tests}/input/run ${program})
suite(guides 180 ${with_ptrace} ${tests}/guides ${program})
suite(package 45 ${PROJECT_SOURCE_DIR}/tools/package/build ${PROJECT_BINARY_DIR}/package-${PROJECT_VERSION})
suite(install 45 ${tests}/install ${PROJECT_BINARY_DIR}/package-${PROJECT_VERSION})
set_tests_properties(package PROPERTIES FIXTURES_SETUP package)
set_tests_properties(install PROPERTIES FIXTURES_REQUIRED package)
if(NOT CMAKE_CXX_FLAGS MATCHES sanitize)  # other projects are built without
  suite(library 60 PORTS ${tests}/library ${PROJECT_BINARY_DIR})
endif()

# The scripts that run the tests.
suite(runner 5 QUICK ${python} -B -m unittest discover -v -s tests/runner -p *_test.py)
