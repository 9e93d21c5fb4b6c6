# find_package(bellwether) gives the program as bellwether::bellwether, and bellwether::node for nodes in C++.
include(${CMAKE_CURRENT_LIST_DIR}/bellwether-program.cmake OPTIONAL)
if(bellwether_FIND_COMPONENTS STREQUAL "node")
  return()
endif()

# Without `COMPONENTS node`, it also gives bellwether::core, bellwether::sim and bellwether::net.
# On Debian they need libyaml-cpp-dev, libsqlite3-dev and libgnutls28-dev.
include(CMakeFindDependencyMacro)
find_dependency(Threads)
find_dependency(yaml-cpp)
find_dependency(SQLite3 3.35)
find_dependency(GnuTLS 3.7)
include(${CMAKE_CURRENT_LIST_DIR}/bellwether-targets.cmake)
