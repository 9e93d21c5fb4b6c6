# Precompiled headers. They have only the headers of libraries, so no change of ours builds them again, and ccache can
# share them between clones.
set(standard_headers <algorithm> <array> <charconv> <chrono> <cmath> <deque> <filesystem> <functional> <map> <memory>
  <optional> <set> <span> <sstream> <string> <variant> <vector>)
set(asio_headers <boost/asio/io_context.hpp> <boost/asio/ip/tcp.hpp> <boost/asio/ip/udp.hpp> <boost/asio/post.hpp>
  <boost/asio/steady_timer.hpp> <boost/asio/write.hpp>)

# With a precompiled <string>, g++ 12 gives these warnings wrongly for "a" + std::string (GCC bug 105651).
set(without_false_warnings "")
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  set(without_false_warnings -Wno-array-bounds -Wno-stringop-overflow -Wno-stringop-overread)
endif()

# precompile(TARGET KIND [USED...]): TARGET gets the standard headers, and Asio's if it is among the targets USED.
# Each KIND has its own: g++ accepts a header that was precompiled with other flags, and then generates other code.
function(precompile target kind)
  # A build of single files must show a missing #include.
  if(NOT PROJECT_IS_TOP_LEVEL OR NOT CMAKE_UNITY_BUILD)
    return()
  endif()
  # So must this build of the library, which has the directories before each public_library().
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME top)
  if(BELLWETHER_CHECK_INCLUDES AND top MATCHES "^(core|sim|net)$" AND NOT TARGET bellwether::${top})
    return()
  endif()
  set(header precompiled_${kind})
  if(bellwether_net_asio IN_LIST ARGN)
    string(APPEND header _asio)
  endif()
  if(NOT TARGET ${header})
    file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/empty.cpp CONTENT "")
    add_library(${header} OBJECT ${PROJECT_BINARY_DIR}/empty.cpp)
    set_target_properties(${header} PROPERTIES POSITION_INDEPENDENT_CODE ON)
    target_precompile_headers(${header} PRIVATE ${standard_headers})
    if(bellwether_net_asio IN_LIST ARGN)
      target_precompile_headers(${header} PRIVATE ${asio_headers})
      target_link_libraries(${header} PRIVATE bellwether_net_asio)
    endif()
    tune(${header} ${kind})
  endif()
  target_precompile_headers(${target} REUSE_FROM ${header})
  target_compile_options(${target} PRIVATE ${without_false_warnings})
endfunction()
