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

# ackboard_discover(TARGET SPEC PROPERTY...)
#
# Makes a CTest test of each test case that matches SPEC. Catch2 2 reports success if a name matches no test, so that
# output counts as a failure. A test counts as skipped only if Catch2's last line reports no failure: CTest would
# otherwise let SKIP_TEST hide a failed assertion or a leak.
function(ackboard_discover target spec)
  catch_discover_tests(${target} TEST_SPEC "${spec}" PROPERTIES ${ARGN} FAIL_REGULAR_EXPRESSION "No tests ran"
                       SKIP_REGULAR_EXPRESSION "SKIPPED: .*(in 1 test case.|assertions: - none -)..$")
endfunction()

# Sets `long` to the label of the slow tests in a folder or script. The label selects a stage of `./dev test --all`.
function(ackboard_long_label path)
  set(patterns "^try$" "^try/generated_" "^try/known_" "^(docs/|try/lesson_)" "^try/" "^package/install" ".")
  set(labels long-try long-generated long-known long-manual long-try-stacks long-packages long)
  foreach(pattern label IN ZIP_LISTS patterns labels)
    if(path MATCHES "${pattern}")
      set(long ${label} PARENT_SCOPE)
      return()
    endif()
  endforeach()
endfunction()

# ackboard_tests(FOLDER LIBRARY...)
#
# Builds a folder as the program ackboard_FOLDER_tests. Its tests get the label FOLDER, unless they are slow.
function(ackboard_tests folder)
  set(target ackboard_${folder}_tests)
  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp ${folder}/*/*.cpp)
  ackboard_test_program(${target} ${sources})
  target_link_libraries(${target} PRIVATE ${ARGN} ackboard_test_support)
  if(ackboard_is_sanitized)
    ackboard_discover(${target} "~[long]~[large]~[picture]" LABELS ${folder} TIMEOUT 900)
    ackboard_discover(${target} "[long]~[picture]" LABELS long TIMEOUT 7200)
    ackboard_discover(${target} "[large]~[long]~[picture]" LABELS long-large-${folder} TIMEOUT 3600)
    # An OpenGL driver leaks a little memory when it is unloaded.
    ackboard_discover(${target} "[picture]" LABELS ${folder} TIMEOUT 900 ENVIRONMENT LSAN_OPTIONS=detect_leaks=0)
  else()
    ackboard_discover(${target} "~[long]" LABELS ${folder} TIMEOUT 300)
    ackboard_long_label(${folder})
    ackboard_discover(${target} "[long]" LABELS ${long} TIMEOUT 7200)
  endif()
endfunction()

# ackboard_script_test(NAME LABEL SCRIPT ARGUMENT...)
#
# A script that cannot run its test exits with status 77.
function(ackboard_script_test name label script)
  if(label MATCHES "^long$")
    ackboard_long_label(${script})
    set(label ${long})
  endif()
  add_test(NAME "${name}" COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/${script}" ${ARGN})
  set_tests_properties("${name}" PROPERTIES LABELS ${label} TIMEOUT 3600 SKIP_RETURN_CODE 77)
endfunction()
