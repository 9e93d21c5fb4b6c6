# The jobs that only the gate has: the sanitized build with its suites, and lint. The background jobs run in this order:
# the program, which most suites need; the other builds for suites.cmake; the sanitized build; and lint. No job waits for
# lint, so it can fill the time to the end.
get_property(release_builds GLOBAL PROPERTY bellwether_build_jobs)
set(later_builds ${release_builds})
list(REMOVE_ITEM later_builds build_bellwether)
set_tests_properties(${later_builds} PROPERTIES DEPENDS build_bellwether)

# These suites call Ninja in the build directory, or install from it.
foreach(name guides package archive library)
  if(TEST ${name})
    set_property(TEST ${name} APPEND PROPERTY DEPENDS ${release_builds})
  endif()
endforeach()

set(sanitized ${PROJECT_SOURCE_DIR}/build/asan-gate)
build_job(asan ${sanitized} core_tests net_tests)
set_tests_properties(build_asan PROPERTIES DEPENDS "${release_builds}")

background_job(lint ${PROJECT_SOURCE_DIR}/.ci/lint)
set_tests_properties(lint PROPERTIES LABELS lint DEPENDS build_asan)

# sanitized_suite(NAME SECONDS ...): the suite asan_NAME. The other arguments are those of suite().
function(sanitized_suite name seconds)
  suite(asan_${name} asan ${seconds} ${ARGN})
  # Short stacks save a fifth of the time. Debian's clang comes without LLVM's symbolizer.
  set_tests_properties(asan_${name} PROPERTIES FIXTURES_REQUIRED asan
    ENVIRONMENT ASAN_OPTIONS=malloc_context_size=5:external_symbolizer_path=/usr/bin/addr2line)
endfunction()

sanitized_suite(core 120 ${sanitized}/tests/core_tests ${units})
sanitized_suite(net 100 REAL_TIME PORTS ${sanitized}/tests/net_tests ${units})
sanitized_suite(flags 10 ${tests}/sanitizers/run ${sanitized})
