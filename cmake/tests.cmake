# The functions with which tests/ declares its programs and registers them with CTest.
include(Catch)

# Most folders lack some tag, and Catch2 2 warns that a program "contains no tests" for each such tag.
if(Catch2_VERSION VERSION_LESS 3)
  file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/discover-quietly.cmake" @ONLY CONTENT [[
set(CMAKE_MESSAGE_LOG_LEVEL ERROR)
include("@_CATCH_DISCOVER_TESTS_SCRIPT@")
]])
  set(_CATCH_DISCOVER_TESTS_SCRIPT "${PROJECT_BINARY_DIR}/discover-quietly.cmake")
endif()

string(TOUPPER "${CMAKE_BUILD_TYPE}" build_type)
string(REGEX MATCH "fsanitize" ackboard_is_sanitized "${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_${build_type}}")

# A test takes a `core` if it computes, and one of the more numerous `waiting` slots if it runs trials in real time.
cmake_host_system_information(RESULT cores QUERY NUMBER_OF_LOGICAL_CORES)
# Starting consumers takes enough processor time that more trials at once would only slow each other.
math(EXPR waiting "2 * ${cores}")
set(CTEST_RESOURCE_SPEC_FILE "${PROJECT_BINARY_DIR}/test-slots.json" CACHE INTERNAL "")
file(CONFIGURE OUTPUT "${CTEST_RESOURCE_SPEC_FILE}" @ONLY CONTENT [[
{"version": {"major": 1, "minor": 0},
 "local": [{"core": [{"id": "0", "slots": @cores@}], "waiting": [{"id": "0", "slots": @waiting@}]}]}
]])
set(ackboard_computes RESOURCE_GROUPS core:1)
if(ackboard_is_sanitized)
  set(ackboard_waits ${ackboard_computes})
else()
  set(ackboard_waits RESOURCE_GROUPS waiting:1 COST 100)  # a higher cost starts earlier
endif()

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
  if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_precompile_headers(${target} REUSE_FROM ackboard_test_precompiled)
  endif()
endfunction()

# ackboard_discover(TARGET SPEC PROPERTY...)
#
# Makes a CTest test of each test case that matches SPEC. Catch2 2 reports success if a name matches no test, so that
# output counts as a failure. A test counts as skipped only if Catch2's last line reports no failure: CTest would
# otherwise let SKIP_TEST hide a failed assertion or a leak.
function(ackboard_discover target spec)
  catch_discover_tests(${target} TEST_SPEC "${spec}" EXTRA_ARGS --rng-seed 0  # Catch2 3 would choose a seed at random
                       PROPERTIES ${ARGN} FAIL_REGULAR_EXPRESSION "No tests ran"
                       SKIP_REGULAR_EXPRESSION "SKIPPED: .*(in 1 test case.|assertions: - none -)..$")
endfunction()

# Sets `long` to the label of the slow tests in a folder or script. The label selects a stage of `./dev test --all`.
function(ackboard_long_label path)
  set(patterns "^try$" "^try/generated_" "^try/known_" "^try/(applications|corpus)" "^try/other_stores" "^try/job_workers" "^(docs/|try/lesson_)" "^try/" "^package/install" ".")
  set(labels long-try long-generated long-known long-applications long-stores long-workers long-manual long-try-stacks long-packages long)
  foreach(pattern label IN ZIP_LISTS patterns labels)
    if(path MATCHES "${pattern}")
      set(long ${label} PARENT_SCOPE)
      return()
    endif()
  endforeach()
endfunction()

# ackboard_tests(FOLDER LIBRARY...)
#
# Builds a folder as the program ackboard_FOLDER_tests. By its tags, a test gets the label FOLDER, extended-FOLDER or that
# of a nightly stage. CONTRIBUTING.md describes the tags.
function(ackboard_tests folder)
  set(target ackboard_${folder}_tests)
  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp ${folder}/*/*.cpp)
  ackboard_test_program(${target} ${sources})
  target_link_libraries(${target} PRIVATE ${ARGN} ackboard_test_support)
  ackboard_long_label(${folder})
  set(quick LABELS ${folder} TIMEOUT 900)
  set(extended LABELS extended-${folder} TIMEOUT 1800)
  set(nightly LABELS ${long} TIMEOUT 7200)
  set(large ${extended})
  if(ackboard_is_sanitized)
    set(large LABELS long-large-${folder} TIMEOUT 3600)
  endif()
  # The first rule that matches a test decides.
  set(others "~[.]")  # a hidden test case is a tool
  ackboard_rule(picture ${extended} ${ackboard_computes} ENVIRONMENT LSAN_OPTIONS=detect_leaks=0)  # OpenGL drivers leak
  ackboard_discover(${target} "${others}[long][real]" ${nightly} ${ackboard_waits})
  ackboard_discover(${target} "${others}[long]~[real]" ${nightly} ${ackboard_computes})
  string(APPEND others "~[long]")
  ackboard_rule(large ${large} ${ackboard_computes} COST 10)
  ackboard_rule(slow ${extended} ${ackboard_computes})
  ackboard_rule(quick ${quick} ${ackboard_waits})
  ackboard_rule(real ${extended} ${ackboard_waits})
  ackboard_discover(${target} "${others}" ${quick} ${ackboard_computes})
endfunction()

# ackboard_rule(TAG PROPERTY...), for ackboard_tests()
macro(ackboard_rule tag)
  ackboard_discover(${target} "${others}[${tag}]" ${ARGN})
  string(APPEND others "~[${tag}]")
endmacro()

# ackboard_seeded_test(NAME LABEL FOLDER SEED ARGUMENT...)
#
# Runs some tests of a folder again, with another value of Catch::rngSeed(). SEED is a number, or `time`.
function(ackboard_seeded_test name label folder seed)
  add_test(NAME "${name}" COMMAND ackboard_${folder}_tests --rng-seed ${seed} ${ARGN})
  set_tests_properties("${name}" PROPERTIES LABELS ${label} TIMEOUT 900 FAIL_REGULAR_EXPRESSION "No tests ran" ${ackboard_computes})
endfunction()

# ackboard_script_test(NAME LABEL SCRIPT ARGUMENT...)
#
# The label `long` stands for the stage that ackboard_long_label() selects, and `long-STAGE` names a stage.
# A script that cannot run its test prints "SKIPPED: " and the reason, and exits with status 77.
function(ackboard_script_test name label script)
  if(label MATCHES "^long$")
    ackboard_long_label(${script})
    set(label ${long})
  endif()
  set(seconds 3600)
  if(script MATCHES "_trials[.]py$")  # several trials at once
    set(slots RESOURCE_GROUPS waiting:2 COST 200)
    set(seconds 7200)
  elseif(script MATCHES "^(try|docs)/")
    set(slots ${ackboard_waits})
  else()
    set(slots ${ackboard_computes} COST 10)
  endif()
  add_test(NAME "${name}" COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/${script}" ${ARGN})
  set_tests_properties("${name}" PROPERTIES LABELS ${label} TIMEOUT ${seconds} SKIP_RETURN_CODE 77 ${slots})
endfunction()
