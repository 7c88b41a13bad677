# What is installed, and the packages: `./dev package`. From a build with ACKBOARD_STATIC a .tar.gz with a program that needs
# nothing, from any other a .deb with both programs.
include(GNUInstallDirs)
set(documents "${CMAKE_INSTALL_DATADIR}/doc/ackboard")

# Installs a program if it was built, with a man page that is written from its own help.
function(ackboard_install_program program meaning)
  install(TARGETS ${program} OPTIONAL RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}")
  set(page "${PROJECT_BINARY_DIR}/${program}.1.gz")
  install(CODE "
    if(EXISTS [[$<TARGET_FILE:${program}>]])
      execute_process(COMMAND bash [[${PROJECT_SOURCE_DIR}/package/man-page.sh]] [[$<TARGET_FILE:${program}>]] [[${meaning}]]
                              ${CMAKE_CROSSCOMPILING_EMULATOR}
                      COMMAND gzip -9 -n OUTPUT_FILE [[${page}]] COMMAND_ERROR_IS_FATAL ANY)
    endif()")
  install(FILES "${page}" OPTIONAL DESTINATION "${CMAKE_INSTALL_MANDIR}/man1")
endfunction()

ackboard_install_program(ackboard "find duplicate and lost side effects under at-least-once message delivery")
if(TARGET ackboard-player)
  ackboard_install_program(ackboard-player "play Ackboard's levels and watch scenarios run")
  install(CODE "if(EXISTS [[$<TARGET_FILE:ackboard-player>]])")
  install(FILES package/ackboard-player.desktop DESTINATION "${CMAKE_INSTALL_DATADIR}/applications")
  install(FILES package/ackboard.svg DESTINATION "${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps")
  install(CODE "endif()")
endif()

install(FILES package/completions.bash RENAME ackboard DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions")
install(FILES LICENSE RENAME copyright DESTINATION "${documents}")
install(FILES README.md CHANGELOG.md DESTINATION "${documents}")
# Side by side as in the checkout, so that the schema which a scenario names is there.
install(DIRECTORY scenarios DESTINATION "${documents}")
install(DIRECTORY docs DESTINATION "${documents}")
install(DIRECTORY examples DESTINATION "${documents}" USE_SOURCE_PERMISSIONS REGEX "/(__pycache__|node_modules|target)$" EXCLUDE)
install(SCRIPT cmake/address.cmake CODE [[
  foreach(file IN LISTS CMAKE_INSTALL_MANIFEST_FILES)
    if(file MATCHES "/doc/ackboard/.*[.](md|yml)$")
      ackboard_copy_with_address("$ENV{DESTDIR}${file}" "$ENV{DESTDIR}${file}")
    endif()
  endforeach()]])

set(CPACK_PACKAGE_NAME ackboard)
set(CPACK_PACKAGE_VENDOR "Ackboard contributors")
set(CPACK_PACKAGE_CONTACT "Ackboard contributors")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "${PROJECT_DESCRIPTION}")
set(CPACK_PACKAGE_DIRECTORY "${PROJECT_SOURCE_DIR}/build/packages")
set(CPACK_STRIP_FILES ON)
set(CPACK_PRE_BUILD_SCRIPTS "${CMAKE_CURRENT_LIST_DIR}/package_notices.cmake")
set(CPACK_ACKBOARD_DOCUMENTS "${documents}")
set(CPACK_ACKBOARD_NOTICES "${PROJECT_BINARY_DIR}/licenses.txt")  # package/pack.py reads it too
if(ACKBOARD_STATIC)
  set(CPACK_ACKBOARD_NOTICE_ARGUMENTS static --compiler "${CMAKE_CXX_COMPILER}" --sysroot=${CMAKE_SYSROOT})
  configure_file(package/npm/package.json.in package.json @ONLY)  # for package/pack.py
  set(CPACK_GENERATOR TGZ)
  string(TOLOWER "${CMAKE_SYSTEM_NAME}-${CMAKE_SYSTEM_PROCESSOR}" system)
  set(CPACK_PACKAGE_FILE_NAME "ackboard-${PROJECT_VERSION}-${system}")
else()
  set(CPACK_ACKBOARD_NOTICE_ARGUMENTS deb)
  set(CPACK_GENERATOR DEB)
  set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
  # The player links this system's libraries, so the package installs on this release only, and its name says which.
  execute_process(COMMAND sh -c ". /etc/os-release && printf %s \"$ID$VERSION_ID\"_\"$(dpkg --print-architecture)\""
                  OUTPUT_VARIABLE system ERROR_QUIET)
  set(CPACK_DEBIAN_FILE_NAME "ackboard_${PROJECT_VERSION}_${system}.deb")
  set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
  set(CPACK_DEBIAN_PACKAGE_DEPENDS "fonts-inter, fonts-dejavu-core")
  set(CPACK_DEBIAN_PACKAGE_SECTION devel)
  set(CPACK_DEBIAN_PACKAGE_DESCRIPTION
      "Ackboard finds duplicate and lost side effects, such as a double charge, in systems with at-least-once message
 delivery. It simulates a design or tests a real consumer, and can fail a CI job. ackboard-player is its graphical player.")
endif()
include(CPack)
