# The functions with which tests/ declares its programs and registers them with CTest.
include(Catch)

string(TOUPPER "${CMAKE_BUILD_TYPE}" build_type)
string(REGEX MATCH "fsanitize" ackboard_is_sanitized "${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_${build_type}}")

# The code under test is in the libraries, so the tests themselves need no optimizer.
add_library(ackboard_test_flags INTERFACE)
target_compile_options(ackboard_test_flags INTERFACE -O0)
target_compile_definitions(ackboard_test_flags INTERFACE _GLIBCXX_ASSERTIONS ACKBOARD_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
target_link_libraries(ackboard_test_flags INTERFACE Catch2::Catch2WithMain nlohmann_json::nlohmann_json)
ackboard_precompile(ackboard_test_precompiled tests/support/precompiled.hpp ackboard_test_flags)

# ackboard_test_program(TARGET SOURCE...)
function(ackboard_test_program target)
  add_executable(${target} ${ARGN})
  ackboard_target(${target})
  target_link_libraries(${target} PRIVATE ackboard_test_flags)
  target_precompile_headers(${target} REUSE_FROM ackboard_test_precompiled)
endfunction()

# ackboard_tests(FOLDER LIBRARY...)
#
# Builds a folder as the program ackboard_FOLDER_tests. Each test case becomes a CTest test, labeled FOLDER or `long`.
function(ackboard_tests folder)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  ackboard_test_program(ackboard_${folder}_tests ${sources})
  target_link_libraries(ackboard_${folder}_tests PRIVATE ${ARGN} ackboard_test_support)

  set(quick "~[long]")
  set(long "[long]")
  if(ackboard_is_sanitized)
    set(quick "~[long]~[large]")
    set(long "[long],[large]")
  endif()
  # Catch2 2 reports success if a name matches no test. A test counts as skipped only if Catch2's last line reports no
  # failure, because CTest would otherwise let SKIP_TEST hide a failed assertion or a leak.
  set(outcomes FAIL_REGULAR_EXPRESSION "No tests ran"
               SKIP_REGULAR_EXPRESSION "SKIPPED: .*(in 1 test case.|assertions: - none -)..$")
  catch_discover_tests(ackboard_${folder}_tests TEST_SPEC "${quick}" PROPERTIES LABELS ${folder} TIMEOUT 900 ${outcomes})
  catch_discover_tests(ackboard_${folder}_tests TEST_SPEC "${long}" PROPERTIES LABELS long TIMEOUT 7200 ${outcomes})
endfunction()

# ackboard_script_test(NAME LABEL SCRIPT ARGUMENT...)
#
# A script that cannot run its test exits with status 77.
function(ackboard_script_test name label script)
  add_test(NAME "${name}" COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/${script}" ${ARGN})
  set_tests_properties("${name}" PROPERTIES LABELS ${label} TIMEOUT 3600 SKIP_RETURN_CODE 77)
endfunction()
