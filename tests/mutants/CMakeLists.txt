# bellwether-mutants: the program, with the copy of core/ that combine.py writes.
set(copy ${CMAKE_CURRENT_BINARY_DIR})
file(GLOB patches CONFIGURE_DEPENDS *.patch)
file(CONFIGURE OUTPUT patches.txt CONTENT "${patches}")  # changes when a patch is added or deleted
file(GLOB_RECURSE files RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/core/*.[ch]pp)
list(TRANSFORM files PREPEND ${PROJECT_SOURCE_DIR}/ OUTPUT_VARIABLE originals)
list(TRANSFORM files PREPEND ${copy}/ OUTPUT_VARIABLE copies)
add_custom_command(OUTPUT switches.cpp ${copies} VERBATIM COMMENT "Combining the mutants"
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/combine.py ${copy}
  DEPENDS combine.py mutant.py ${copy}/patches.txt ${patches} ${originals})

list(FILTER copies INCLUDE REGEX "\\.cpp$")
foreach(source ${copies})
  cmake_path(GET source PARENT_PATH directory)
  cmake_path(GET directory FILENAME group)
  set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})
endforeach()
add_library(mutated_core OBJECT EXCLUDE_FROM_ALL switches.cpp ${copies})
set_target_properties(mutated_core PROPERTIES
  UNITY_BUILD_MODE GROUP POSITION_INDEPENDENT_CODE ON EXPORT_COMPILE_COMMANDS OFF)
target_include_directories(mutated_core PRIVATE ${copy} ${copy}/core/include ${PROJECT_SOURCE_DIR})
target_link_libraries(mutated_core PRIVATE nlohmann_json::nlohmann_json)
target_compile_options(mutated_core PRIVATE -w)
tune(mutated_core REST)
precompile(mutated_core REST)

# The linker takes nothing from the libraries of core/, since the objects before them define all of it.
add_executable(bellwether-mutants EXCLUDE_FROM_ALL $<TARGET_OBJECTS:mutated_core> ${PROJECT_SOURCE_DIR}/tools/main.cpp)
target_link_libraries(bellwether-mutants PRIVATE bellwether_tools_cli)
tune(bellwether-mutants REST)
set_target_properties(bellwether-mutants PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
