# Profile-guided optimisation of the protocol and the simulator. tools/package/optimise takes a build through both phases.
set(BELLWETHER_PROFILE "" CACHE STRING "generate: the program writes a profile; use: it is optimised by that")
if(BELLWETHER_PROFILE STREQUAL generate)
  set(flags -fprofile-generate -fprofile-update=single)
elseif(BELLWETHER_PROFILE STREQUAL use)
  # Code that the training has not reached is optimised as usual.
  set(flags -fprofile-use -fprofile-partial-training -fprofile-correction -flto=auto -ffat-lto-objects
    --param=max-inline-insns-auto=150 --param=max-inline-insns-single=300 --param=inline-unit-growth=100
    --param=large-function-growth=400 --param=large-stack-frame=2048)
  # Only the same version of g++ can read the intermediate code, so the installed libraries keep only the machine code.
  install(CODE "set(objcopy ${CMAKE_OBJCOPY})")
  install(CODE [[
    foreach(file ${CMAKE_INSTALL_MANIFEST_FILES})
      if(file MATCHES "\\.a$")
        execute_process(COMMAND ${objcopy} --remove-section=.gnu.lto_* $ENV{DESTDIR}${file} COMMAND_ERROR_IS_FATAL ANY)
      endif()
    endforeach()
  ]])
else()
  return()
endif()

with_all_used(profiled bellwether_sim_run_world bellwether_tools_search_coverage)
list(REMOVE_ITEM profiled bellwether_core_json)
foreach(target ${profiled})
  get_target_property(hot ${target} BELLWETHER_HOT)
  if(hot)
    # The ordinary build checks the warnings; with so much inlining, g++ gives false ones.
    target_compile_options(${target} PRIVATE ${flags} -w)
    target_link_options(${target} INTERFACE "$<BUILD_INTERFACE:${flags};-w>")
    set_target_properties(${target} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON CXX_COMPILER_LAUNCHER "")
  endif()
endforeach()
