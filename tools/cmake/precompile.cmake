# Precompiled headers for the directories that are tuned as REST, where parsing takes most of the time.

# With a precompiled <string>, g++ 12 gives these warnings wrongly for "a" + std::string (GCC bug 105651).
set(without_false_warnings "")
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  set(without_false_warnings -Wno-array-bounds -Wno-stringop-overflow -Wno-stringop-overread)
endif()

# precompile(TARGET LAYER KIND): TARGET uses precompiled/LAYER.hpp, if it can.
function(precompile target layer kind)
  # g++ accepts a header that was precompiled with other optimisation flags, and then generates other code or crashes.
  if(layer STREQUAL core OR NOT "${BELLWETHER_TUNE_${kind}}" STREQUAL "${BELLWETHER_TUNE_REST}")
    return()
  endif()
  # A build of single files must show a missing #include.
  if(NOT PROJECT_IS_TOP_LEVEL OR NOT CMAKE_UNITY_BUILD)
    return()
  endif()
  set(header precompiled_${layer})
  if(NOT TARGET ${header})
    file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/empty.cpp CONTENT "")
    add_library(${header} OBJECT ${PROJECT_BINARY_DIR}/empty.cpp)
    set_target_properties(${header} PROPERTIES POSITION_INDEPENDENT_CODE ON)
    target_precompile_headers(${header} PRIVATE ${PROJECT_SOURCE_DIR}/tools/cmake/precompiled/${layer}.hpp)
    target_include_directories(${header} PRIVATE ${PROJECT_SOURCE_DIR})
    target_link_libraries(${header} PRIVATE nlohmann_json::nlohmann_json)
    if(layer STREQUAL net)
      target_include_directories(${header} SYSTEM PRIVATE ${BELLWETHER_BOOST_DIR})
    endif()
    tune(${header} REST)
  endif()
  target_precompile_headers(${target} REUSE_FROM ${header})
  target_compile_options(${target} PRIVATE ${without_false_warnings})
endfunction()

# In `out`: the layer whose precompiled header suits a directory of TOP that uses these targets.
function(layer_of out top)
  string(REPLACE tools sim layer ${top})
  foreach(used ${ARGN})
    get_target_property(its_layer ${used} BELLWETHER_LAYER)
    if(its_layer STREQUAL net)
      set(layer net)
    endif()
  endforeach()
  set(${out} ${layer} PARENT_SCOPE)
endfunction()
