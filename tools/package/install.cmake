# What `cmake --install` copies, and the Debian package of the same.
include(GNUInstallDirs)
set(data ${CMAKE_INSTALL_DATADIR})

# For a project with nodes in C++: bellwether::bellwether is the program, and bellwether::node has the headers.
add_library(bellwether_node INTERFACE)
set_target_properties(bellwether_node PROPERTIES EXPORT_NAME node)
target_compile_features(bellwether_node INTERFACE cxx_std_20)
target_include_directories(bellwether_node INTERFACE $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
install(TARGETS bellwether bellwether_node EXPORT bellwether-program)
install(EXPORT bellwether-program NAMESPACE bellwether:: DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/bellwether)
install(DIRECTORY scenarios DESTINATION ${data}/bellwether USE_SOURCE_PERMISSIONS PATTERN __pycache__ EXCLUDE)
install(FILES LICENSE TYPE DOC RENAME copyright)
install(FILES tools/package/program-licences.txt tools/web/dist/page-licences.txt tools/web/dist/engine-licences.txt
  DESTINATION ${CMAKE_INSTALL_DOCDIR}/licences)
install(DIRECTORY tools/examples DESTINATION ${CMAKE_INSTALL_DOCDIR}/tools)
install(CODE "
  set(source [[${PROJECT_SOURCE_DIR}]])
  set(docdir [[${CMAKE_INSTALL_DOCDIR}]])
  set(datadir [[${data}/bellwether]])
  include([[${CMAKE_CURRENT_LIST_DIR}/manual.cmake]])")
install(FILES tools/node/example.yaml tools/node/bellwether.service DESTINATION ${CMAKE_INSTALL_DOCDIR}/examples)

# The package installs what is built: it does not build the tests.
set(made ${PROJECT_BINARY_DIR}/share)
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)
install(DIRECTORY ${made}/man1 TYPE MAN)
install(FILES ${made}/bash DESTINATION ${data}/bash-completion/completions RENAME bellwether)
install(FILES ${made}/fish DESTINATION ${data}/fish/vendor_completions.d RENAME bellwether.fish)
foreach(folder site-functions vendor-completions)  # Debian's zsh reads the first in /usr/local, the second in /usr
  install(FILES ${made}/zsh DESTINATION ${data}/zsh/${folder} RENAME _bellwether)
endforeach()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT "The bellwether maintainers <maintainers@bellwether.invalid>" CACHE STRING "Who makes the package")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "simulator and live emulator for distributed protocols")
set(CPACK_PACKAGE_DESCRIPTION "Replays crashes and partitions in virtual time, checks invariants, and\nshrinks failures. Tests its own protocol and programs in any language.")
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "python3, libyaml-cpp-dev, libsqlite3-dev, libgnutls28-dev")
include(CPack)
