# The suites that CTest runs. README.md says what each checks, and runner/jobs.cmake explains suite().
# A NAME_sample repeats a part of others.
find_package(Python3 COMPONENTS Interpreter REQUIRED)
set(python ${Python3_EXECUTABLE})
set(program $<TARGET_FILE:bellwether>)
set(tests ${CMAKE_CURRENT_SOURCE_DIR})
set(isolated ${tests}/isolated)
set(with_ptrace ${tests}/with_ptrace ${program})

# Catch2. The cases marked [long] take minutes under a sanitizer, and so does each half of `tools`.
set(units ~[long]~[survey]~[programs]~[live])
suite(core quick 10 $<TARGET_FILE:core_tests> ${units})
suite(core_long quick 10 $<TARGET_FILE:core_tests> [long])
suite(sim quick 20 $<TARGET_FILE:sim_tests> ${units})
suite(sim_long quick 30 $<TARGET_FILE:sim_tests> [long])
suite(house quick 5 $<TARGET_FILE:house_tests>)
suite(net rest 40 REAL_TIME PORTS $<TARGET_FILE:net_tests> ${units})
suite(tools commands 30 PORTS $<TARGET_FILE:tools_tests> "${units}~\"a*\"~\"t*\"")
suite(tools_2 commands 30 PORTS $<TARGET_FILE:tools_tests> "${units}a*,${units}t*")
suite(tools_long commands 20 $<TARGET_FILE:tools_tests> [long])

# Whether the tests and the judge find what they should. A case marked [survey] takes statistics over many runs.
suite(mutants mutants 60 ${tests}/mutants/run --program $<TARGET_FILE:bellwether-mutants>)
suite(mutants_checker mutants 2 ${python} -B ${tests}/mutants/catch_test.py $<TARGET_FILE:bellwether-mutants>)
suite(surveys mutants 100 $<TARGET_FILE:sim_tests> [survey])

# The simulator's commands.
suite(scenarios quick 6 ${tests}/scenarios $<TARGET_FILE:bellwether-first>)
suite(first quick 2 ${tests}/first $<TARGET_FILE:bellwether-first> ${program})
suite(fuzz quick 5 ${tests}/fuzz ${program})
suite(determinism commands 60 ${tests}/determinism --quick --binary ${program})
suite(corpora commands 10 ${tests}/fuzzers/run $<TARGET_FILE:fuzzers>)

# The price of each feature in instructions.
if(CMAKE_BUILD_TYPE STREQUAL Release)
  suite(instructions speed 60 ${tests}/instructions/run ${program})
  suite(instructions_growth speed 60 ${isolated} ${tests}/sweep/growth ${program})
  suite(instructions_checker speed 2 ${python} -B ${tests}/instructions/budget_test.py ${program})
endif()

# Programs and servers under virtual time.
suite(one_program quick 5 ${with_ptrace} ${program} run scenarios/programs/broadcast.yaml scenarios/programs/broadcast-once.yaml)
suite(programs rest 150 ${with_ptrace} $<TARGET_FILE:tools_tests> [programs])
suite(planted programs 100 ${with_ptrace} ${tests}/planted/run ${program} --quick)
suite(findings programs 20 ${with_ptrace} ${python} ${tests}/tools/findings.py ${program})
suite(shrunk_sample programs 15 ${with_ptrace} ${tests}/planted/run ${program} --shrink raft-votes-twice)
suite(wrong programs 60 ${with_ptrace} ${tests}/wrong/run ${program} --sample 12)
suite(wrong_commits programs 5 ${with_ptrace} ${tests}/wrong/run ${program} --only "forgets-commits fuzz --program")
if(NOT CMAKE_CXX_FLAGS MATCHES sanitize)  # a node cannot bring a second sanitizer into the simulator's process
  set(sanitized_nodes Sanitizers)
endif()
suite(own programs 50 PORTS ${with_ptrace} ${tests}/own/run ${program} Commands Leaders Shrunk Nodes Monitors Ordinary Released
  ReleasedMonitor Variants LaterSaves ${sanitized_nodes})
suite(own_objects programs 40 ${with_ptrace} ${tests}/own/run ${program} Variables Files)
suite(own_examples rest 200 ${with_ptrace} ${tests}/own/run ${program} Examples LaterRaft)
suite(servers rest 400 ${tests}/servers/run ${program} -k "[a-k]*")
suite(servers_2 rest 400 ${tests}/servers/run ${program} -k "[!a-k]*")
suite(kernel programs 30 ${with_ptrace} ${python} -B ${tests}/kernel/run ${program})
suite(stores programs 10 ${with_ptrace} ${tests}/disks/stores ${program} --stores sqlite-wal sqlite-delete --runs 2)
suite(failed_calls programs 15 ${with_ptrace} ${tests}/disks/failed_calls/run ${program} --out ${PROJECT_BINARY_DIR}/failed-calls
  --sizes 1 --stories first-start --only "(sync of data/store.db-wal|history/).*I/O error \\(")
suite(programs_sample programs 40 ${with_ptrace} $<TARGET_FILE:tools_tests> --filenames-as-tags
  "[#virtual_process_test],[#program_calls_test],[#program_actor_test]")
suite(servers_sample programs 100 ${tests}/servers/run ${program}
  -k computer_test -k disk_test -k loss_test -k kernel_test -k network_test -k etcd_with -k empty_pass_test
  -k node_timing_test -k own_files_test -k overtime_test -k textbook_test.Steps -k textbook_test.TypedLines
  -k just_the_absent -k only_a_chain -k test_sample_of)

# Real nodes.
# Deadlines, counts and the final leader are judged where the same file is simulated.
set(untimed "settle: 3s, tolerated: [bully, liveness, progress, stability], delivered: all")
suite(live quick 12 REAL_TIME PORTS ${program} live scenarios/live/leader-crash.yaml
  --set "expect={${untimed}, at_least: {ack: 150, crash: 1, restart: 1}}")
suite(live_faults nodes 10 REAL_TIME PORTS ${python} ${tests}/tools/live_faults.py ${program})
suite(live_servers nodes 10 REAL_TIME ${with_ptrace} ${python} ${tests}/tools/live_servers.py ${program} Quick)
suite(live_restarts rest 35 REAL_TIME ${with_ptrace} ${python} ${tests}/tools/live_servers.py ${program} Slow)
suite(live_groups nodes 120 REAL_TIME PORTS $<TARGET_FILE:tools_tests> [live])
suite(original_clients nodes 20 REAL_TIME PORTS ${python} tests/tools/original_client.py ${program})
suite(original_light nodes 20 REAL_TIME PORTS ${python} tests/tools/original_light.py ${program})
suite(amnesia nodes 20 REAL_TIME PORTS ${python} tests/tools/amnesia.py ${program})
# These load their groups at a fixed rate, so nodes that get too little CPU time never catch up.
suite(torture nodes 35 REAL_TIME PORTS SLOTS 2 ${python} tests/tools/torture.py ${program} --seconds 30)
suite(attacks nodes 90 REAL_TIME SLOTS 2 ${isolated} ${python} tests/tools/attacks.py ${program})
suite(soak nodes 70 REAL_TIME SLOTS 2 ${isolated} ${python} tests/tools/soak.py ${program} --seconds 30)
suite(campaign nodes 30 REAL_TIME SLOTS 2 ${python} ${tests}/operations/campaign ${program} --runs 3)
suite(operations nodes 480 REAL_TIME SLOTS ${all_slots} ${python} ${tests}/operations/run ${program})  # six groups at once

# The simulator in the playground, and the pages in a real browser: in three parts that take about as long.
set(pages ${tests}/pages/run ${program})
file(GLOB others CONFIGURE_DEPENDS pages/*.test.mjs)
list(FILTER others EXCLUDE REGEX "/(engine|playground|report|view|access)\\.test\\.mjs$")
suite(engine pages 40 ${pages} tests/pages/engine.test.mjs)
suite(pages_playground rest 200 ${pages} tests/pages/playground.test.mjs)
suite(pages_report rest 200 ${pages} tests/pages/report.test.mjs tests/pages/view.test.mjs tests/pages/access.test.mjs)
suite(pages_diagram rest 200 ${pages} ${others})
suite(pages_copies rest 400 ${pages} tests/pages/copies_all.mjs)
suite(pages_sample pages 80 ${pages} tests/pages/copies.test.mjs tests/pages/facts.test.mjs
  tests/pages/playground.test.mjs tests/pages/view.test.mjs tests/pages/live.test.mjs)
set_tests_properties(pages_playground pages_report pages_diagram pages_sample PROPERTIES RESOURCE_LOCK browser)  # it uses two cores

# What a user types, reads and installs.
suite(answers commands 3 ${python} ${tests}/tools/answers.py ${program})
suite(regress_with_clients commands 10 ${python} ${tests}/tools/regress_with_clients.py ${program})
suite(untested commands 3 ${python} ${tests}/tools/untested.py ${program})
suite(stories commands 4 ${python} ${tests}/tools/stories.py ${program})
suite(studies commands 4 ${python} ${tests}/tools/studies.py ${program})
suite(command_line commands 40 ${isolated} ${python} ${tests}/tools/command_line.py ${program})
suite(help commands 60 ${with_ptrace} ${tests}/help/run ${program})
if(CMAKE_CXX_FLAGS MATCHES sanitize)  # limits_test.py leaves too little address space for a sanitizer
  set(without_limits -k "[!l]*" -k "l[!i]*")
endif()
suite(input commands 60 ${tests}/input/run ${program} ${without_limits})
suite(guides manual 180 ${with_ptrace} ${tests}/guides ${program})
suite(package manual 45 ${PROJECT_SOURCE_DIR}/tools/package/build --no-pgo ${PROJECT_BINARY_DIR}/package-${PROJECT_VERSION})
suite(install manual 45 ${tests}/install ${PROJECT_BINARY_DIR}/package-${PROJECT_VERSION})
suite(archive manual 15 ${PROJECT_SOURCE_DIR}/tools/package/archive --no-pgo ${PROJECT_BINARY_DIR}/package-${PROJECT_VERSION})
set_tests_properties(package PROPERTIES FIXTURES_SETUP package)
set_tests_properties(install PROPERTIES FIXTURES_REQUIRED package)
if(NOT CMAKE_CXX_FLAGS MATCHES sanitize)  # other projects are built without
  suite(library manual 60 PORTS ${tests}/library ${PROJECT_BINARY_DIR})
endif()

# The scripts that run the tests.
suite(runner quick 5 ${python} -B -m unittest discover -v -s tests/runner -p *_test.py)
