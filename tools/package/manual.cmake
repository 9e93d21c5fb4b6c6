# Runs at installation. Copies the manual and every file that its links lead to, each under its path in the repository.
# It needs: source, the repository; docdir, for the manual; datadir, which already has the scenarios.
foreach(directory docdir datadir)
  cmake_path(ABSOLUTE_PATH ${directory} BASE_DIRECTORY "${CMAKE_INSTALL_PREFIX}/")
  cmake_path(ABSOLUTE_PATH ${directory} BASE_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}" NORMALIZE)  # a relative --prefix
endforeach()

# The paths that a page links to, from the root of the repository.
function(links_of page result)
  file(READ "${source}/${page}" text)
  string(REPLACE "](" "src=\"" text "${text}")  # a list cannot hold a single bracket
  string(REGEX MATCHALL "(src|srcset)=\"[A-Za-z0-9_./-]+[#)\"]" links "${text}")
  cmake_path(GET page PARENT_PATH folder)
  list(TRANSFORM links REPLACE "^[a-z]+=\"(.*).$" "./${folder}/\\1")
  set(${result} ${links} PARENT_SCOPE)
endfunction()

# Makes `folder` of the directory `real` appear in the directory `other` too.
function(link_folder folder real other)
  cmake_path(RELATIVE_PATH real BASE_DIRECTORY "${other}")
  if(NOT real STREQUAL ".")
    file(CREATE_LINK "${real}/${folder}" "$ENV{DESTDIR}${other}/${folder}" SYMBOLIC)
    set(CMAKE_INSTALL_MANIFEST_FILES ${CMAKE_INSTALL_MANIFEST_FILES} "${other}/${folder}" PARENT_SCOPE)
  endif()
endfunction()

set(waiting README.md SECURITY.md CHANGELOG.md tools/docs scenarios/README.md)
set(seen "")
while(waiting)
  list(POP_FRONT waiting path)
  cmake_path(NORMAL_PATH path)
  list(FIND seen "${path}" index)
  if(index GREATER -1 OR NOT EXISTS "${source}/${path}")  # tests/guides reports a link that is dead in the repository
    continue()
  endif()
  list(APPEND seen "${path}")
  set(next "")
  if(IS_DIRECTORY "${source}/${path}")
    file(GLOB next LIST_DIRECTORIES false RELATIVE "${source}" "${source}/${path}/*")
  else()
    if(path MATCHES "\\.md$")
      links_of("${path}" next)
    endif()
    if(NOT path MATCHES "^(scenarios|tools/examples)/")  # these are installed whole
      cmake_path(GET path PARENT_PATH folder)
      cmake_path(APPEND docdir ${folder} OUTPUT_VARIABLE destination)
      file(INSTALL "${source}/${path}" DESTINATION "${destination}")
    endif()
  endif()
  list(APPEND waiting ${next})
endwhile()

link_folder(scenarios "${datadir}" "${docdir}")
link_folder(tools "${docdir}" "${datadir}")
