# How a directory becomes a target. Nothing here changes the settings of a project that includes this one.
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})

# The sources of a directory share most of their headers and templates. So they are compiled as one (a unity
# build), and names in anonymous namespaces are unique in a directory. -DCMAKE_UNITY_BUILD=OFF compiles each by itself.
if(NOT DEFINED CMAKE_UNITY_BUILD)
  set(CMAKE_UNITY_BUILD ON)
endif()
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)

# For all of our sources: no fused multiply-add, so that floating point gives the same everywhere.
add_library(bellwether_options INTERFACE)
target_compile_options(bellwether_options INTERFACE -ffp-contract=off)
# The libraries are position independent, for users' shared libraries. Their functions may be inlined all the same.
target_compile_options(bellwether_options INTERFACE -fno-semantic-interposition)
target_link_libraries(bellwether_options INTERFACE Threads::Threads)  # a precompiled header needs -pthread if its users do
if(PROJECT_IS_TOP_LEVEL)
  set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
  target_compile_options(bellwether_options INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion
    $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict>)  # g++ 12 is wrong about "a" + std::string (GCC bug 105651)
  # g++ collects its garbage only beyond twice this many kB, which saves time: see README.md
  target_compile_options(bellwether_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=500000>)
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 16)
    target_compile_options(bellwether_options INTERFACE -Wno-conversion)  # it warns of each Json that becomes an optional<Json>
  endif()
endif()

# tune(TARGET KIND): adds the flags of BELLWETHER_TUNE_<KIND>, which presets set, to those of the build type. HOT has none.
function(tune target kind)
  separate_arguments(flags UNIX_COMMAND "${BELLWETHER_TUNE_${kind}}")
  target_compile_options(${target} PRIVATE ${flags})
  target_link_libraries(${target} PRIVATE $<BUILD_INTERFACE:bellwether_options>)
endfunction()

# In `out`: these targets of directories and all that they use, from the bottom up.
function(with_all_used out)
  set(all "")
  foreach(target ${ARGN})
    get_target_property(used ${target} BELLWETHER_USES)
    list(APPEND all ${used} ${target})
  endforeach()
  list(REMOVE_DUPLICATES all)
  set(${out} ${all} PARENT_SCOPE)
endfunction()

# folder(NAME [HOT] [NO_DECODER] [WITHOUT SOURCE...] [LINKS LIBRARY...] [USES DIRECTORY...]): the target of a directory
# below the present one, as bellwether_net_mesh for net/mesh. It is a static library of the sources that lie directly in it.
#   HOT         it runs for each event or message, and is tuned so; all others are of the kind REST
#   NO_DECODER  it decodes no bytes, so the gate builds it with fewer checks of the sanitizers
#   WITHOUT     sources that this build leaves out
#   LINKS       libraries of others
#   USES        directories that it includes, from the root, but not those that these use already
function(folder name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "HOT;NO_DECODER" "" "WITHOUT;LINKS;USES")
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME top)
  list(TRANSFORM arg_USES REPLACE "/" "_")
  list(TRANSFORM arg_USES PREPEND bellwether_)
  string(REPLACE "/" "_" target bellwether_${top}_${name})
  file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS ${name}/*.cpp)
  list(REMOVE_ITEM sources ${arg_WITHOUT})
  with_all_used(used ${arg_USES})
  if(sources)
    set(scope PUBLIC)
    add_library(${target} STATIC ${sources})
    set_target_properties(${target} PROPERTIES POSITION_INDEPENDENT_CODE ON)
    if(NOT PROJECT_IS_TOP_LEVEL)  # another project builds what it links
      set_target_properties(${target} PROPERTIES EXCLUDE_FROM_ALL ON)
    endif()
    set(kind REST)
    if(arg_HOT AND "${top}/${name}" MATCHES "^(${BELLWETHER_ONLY_HOT})")  # a preset may narrow them
      set(kind HOT)
    endif()
    tune(${target} ${kind})
    if(arg_NO_DECODER)
      tune(${target} NO_DECODER)
    endif()
    precompile(${target} ${kind} ${used})
  else()
    set(scope INTERFACE)
    add_library(${target} INTERFACE)
  endif()
  set_target_properties(${target} PROPERTIES BELLWETHER_USES "${used}" BELLWETHER_HOT ${arg_HOT})
  target_compile_features(${target} ${scope} cxx_std_20)
  target_include_directories(${target} ${scope} $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)
  target_link_libraries(${target} ${scope} ${arg_USES} ${arg_LINKS})
  set_property(GLOBAL APPEND PROPERTY bellwether_folders_${top} ${target})
endfunction()

# program(NAME SOURCE TARGET...): an executable of SOURCE, these directories and all that they use. The HOT ones come
# first: each source has its own copy of an inline function, and the linker keeps the first, which should be fast.
function(program name source)
  add_executable(${name})
  with_all_used(used ${ARGN})
  foreach(target ${used})
    get_target_property(hot ${target} BELLWETHER_HOT)
    if(hot)
      target_sources(${name} PRIVATE $<TARGET_OBJECTS:${target}>)
    endif()
  endforeach()
  target_sources(${name} PRIVATE ${source})
  target_link_libraries(${name} PRIVATE ${ARGN})
  tune(${name} REST)
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
endfunction()

# public_library(NAME...): bellwether::core, ::sim or ::net, which is these directories and the headers in include/. The
# first is the lowest that needs those headers. All directories listed so far are installed with it.
function(public_library first)
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME top)
  set(folders ${first} ${ARGN})
  list(TRANSFORM folders PREPEND bellwether_${top}_)
  target_include_directories(bellwether_${top}_${first} PUBLIC $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include>)
  add_library(bellwether_${top} INTERFACE)
  target_link_libraries(bellwether_${top} INTERFACE ${folders})
  set_target_properties(bellwether_${top} PROPERTIES EXPORT_NAME ${top})
  add_library(bellwether::${top} ALIAS bellwether_${top})
  get_property(listed GLOBAL PROPERTY bellwether_folders_${top})
  set_property(GLOBAL APPEND PROPERTY bellwether_installed bellwether_${top} ${listed})
endfunction()
