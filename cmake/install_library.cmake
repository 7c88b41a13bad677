# Installs the library, its one header and its CMake package. The names `ackboard`, `ackboard::ackboard` and
# <ackboard/ackboard.hpp> are a promise to users.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
set(package_folder "${CMAKE_INSTALL_LIBDIR}/cmake/ackboard")

install(TARGETS ackboard_api EXPORT ackboard ARCHIVE INCLUDES DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}")
install(DIRECTORY api/include/ackboard TYPE INCLUDE)
install(EXPORT ackboard NAMESPACE ackboard:: FILE ackboard-targets.cmake DESTINATION "${package_folder}")

file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/ackboard-config.cmake" @ONLY CONTENT [[
include(CMakeFindDependencyMacro)
find_dependency(Threads)
include("${CMAKE_CURRENT_LIST_DIR}/ackboard-targets.cmake")
]])
write_basic_package_version_file("${PROJECT_BINARY_DIR}/ackboard-config-version.cmake" COMPATIBILITY AnyNewerVersion)
install(FILES "${PROJECT_BINARY_DIR}/ackboard-config.cmake" "${PROJECT_BINARY_DIR}/ackboard-config-version.cmake"
        DESTINATION "${package_folder}")
