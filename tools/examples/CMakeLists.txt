# A project of its own: copy this directory anywhere.
cmake_minimum_required(VERSION 3.25)
project(examples LANGUAGES CXX)

set(BELLWETHER_GIT "" CACHE STRING "The URL of a repository to build bellwether from; empty: use an installed one")
set(BELLWETHER_TAG main CACHE STRING "Its branch, tag or commit")
if(BELLWETHER_GIT)
  include(FetchContent)
  FetchContent_Declare(bellwether GIT_REPOSITORY ${BELLWETHER_GIT} GIT_TAG ${BELLWETHER_TAG})
  FetchContent_MakeAvailable(bellwether)
else()
  find_package(bellwether REQUIRED)
endif()

add_executable(counter counter_main.cpp)
target_link_libraries(counter PRIVATE bellwether::net)

add_executable(transport transport_main.cpp)
target_link_libraries(transport PRIVATE bellwether::net)

find_package(Catch2)
if(Catch2_FOUND)
  add_executable(counter_test counter_test.cpp)
  target_link_libraries(counter_test PRIVATE bellwether::sim
    $<IF:$<VERSION_LESS:${Catch2_VERSION},3>,Catch2::Catch2,Catch2::Catch2WithMain>)
  enable_testing()
  add_test(NAME counter COMMAND counter_test)
endif()
