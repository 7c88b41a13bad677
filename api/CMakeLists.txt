# The installed library: a facade, in one archive with the code behind it.
ackboard_library(api)
target_link_libraries(ackboard_api PRIVATE $<BUILD_INTERFACE:ackboard_headers> Threads::Threads)
foreach(library sim sim_setup io explain verdict)
  target_sources(ackboard_api PRIVATE $<TARGET_OBJECTS:ackboard_${library}>)
endforeach()
add_library(ackboard::ackboard ALIAS ackboard_api)
set_target_properties(ackboard_api PROPERTIES OUTPUT_NAME ackboard EXPORT_NAME ackboard)
target_include_directories(ackboard_api PUBLIC "$<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include>")
target_compile_features(ackboard_api INTERFACE cxx_std_17)
target_compile_definitions(ackboard_api PRIVATE ACKBOARD_VERSION="${PROJECT_VERSION}")

# The names `ackboard`, `ackboard::ackboard` and <ackboard/ackboard.hpp> are a promise to users.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
set(package_folder "${CMAKE_INSTALL_LIBDIR}/cmake/ackboard")

install(TARGETS ackboard_api EXPORT ackboard ARCHIVE INCLUDES DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}")
install(DIRECTORY include/ackboard TYPE INCLUDE)
install(EXPORT ackboard NAMESPACE ackboard:: FILE ackboard-targets.cmake DESTINATION "${package_folder}")

file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/ackboard-config.cmake" @ONLY CONTENT [[
include(CMakeFindDependencyMacro)
find_dependency(Threads)
include("${CMAKE_CURRENT_LIST_DIR}/ackboard-targets.cmake")
]])
write_basic_package_version_file("${PROJECT_BINARY_DIR}/ackboard-config-version.cmake" COMPATIBILITY AnyNewerVersion)
install(FILES "${PROJECT_BINARY_DIR}/ackboard-config.cmake" "${PROJECT_BINARY_DIR}/ackboard-config-version.cmake"
        DESTINATION "${package_folder}")
