# The tests, the fuzzers and the benchmarks.
file(GLOB test_sources CONFIGURE_DEPENDS tests/*/*.cpp tests/sim/*/*.cpp tests/report/*/*.cpp)
file(GLOB benchmark_sources CONFIGURE_DEPENDS tests/benchmarks/*.cpp)
list(FILTER test_sources EXCLUDE REGEX "/tests/(allocations|benchmarks|fuzz|instructions|gui|try)/|/tests/support/this_build[.]cpp$")

if(ACKBOARD_TESTS)
  enable_testing()
  include(Catch)

  # ackboard_fast_tests(TARGET LIBRARY...): the code under test is in the libraries, so the tests themselves are compiled
  # without optimizer and sanitizers. They are compiled many at a time, so a file of tests has a namespace of its own.
  function(ackboard_fast_tests target)
    target_compile_options(${target} PRIVATE -O0)
    if(ackboard_is_sanitized)
      target_compile_options(${target} PRIVATE -fno-sanitize=all -g0)
    endif()
    target_compile_definitions(${target} PRIVATE ACKBOARD_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
    target_link_libraries(${target} PRIVATE ackboard_this_build Catch2::Catch2WithMain ackboard_warnings)
    if(ACKBOARD_TEST_BATCH GREATER 1)
      set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE ${ACKBOARD_TEST_BATCH})
    endif()
    ackboard_link_first(${target} ${ARGN})
  endfunction()

  # ackboard_shared_tests(TARGET SOURCE...): a test program that another build can link against its own libraries.
  # With ACKBOARD_TESTS_FROM, this is that other build, and it compiles none of the sources.
  function(ackboard_shared_tests target)
    if(ACKBOARD_TESTS_FROM)
      set(list "${ACKBOARD_TESTS_FROM}/${target}.objects")
      set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${list}")
      file(READ "${list}" objects)
      add_executable(${target} ${objects})
      set_target_properties(${target} PROPERTIES LINKER_LANGUAGE CXX)
    else()
      add_executable(${target} ${ARGN})
      target_compile_definitions(${target} PRIVATE _GLIBCXX_ASSERTIONS)
      set(objects ${ARGN})
      list(FILTER objects INCLUDE REGEX "TARGET_OBJECTS")
      list(APPEND objects "$<TARGET_OBJECTS:${target}>")
      file(GENERATE OUTPUT "${PROJECT_BINARY_DIR}/${target}.objects" CONTENT "${objects}")
    endif()
  endfunction()

  # Only this file may depend on the build: tests/support/this_build.hpp declares what it defines.
  add_library(ackboard_this_build STATIC tests/support/this_build.cpp)
  target_include_directories(ackboard_this_build PRIVATE "${PROJECT_SOURCE_DIR}")
  target_link_libraries(ackboard_this_build PRIVATE ackboard_warnings)
  target_compile_definitions(ackboard_this_build PRIVATE ACKBOARD_COMMAND="$<TARGET_FILE:ackboard>"
                             $<$<BOOL:${ackboard_is_sanitized}>:ACKBOARD_SANITIZED>)
  if(ackboard_has_player)
    target_compile_definitions(ackboard_this_build PRIVATE ACKBOARD_PLAYER="$<TARGET_FILE:ackboard-player>")
  endif()

  # These read millions of trace entries, so optimizing them saves more time than it takes.
  set(oracles "/tests/.*/(boards|plain_search|properties_of_(runs|traces)|trace_(attempts|jobs|measures))[.]cpp$")
  set(oracle_sources ${test_sources})
  list(FILTER oracle_sources INCLUDE REGEX "${oracles}")
  list(FILTER test_sources EXCLUDE REGEX "${oracles}")
  add_library(ackboard_test_oracles OBJECT EXCLUDE_FROM_ALL ${oracle_sources})
  target_link_libraries(ackboard_test_oracles PRIVATE ackboard_io)
  target_compile_definitions(ackboard_test_oracles PRIVATE _GLIBCXX_ASSERTIONS)
  ackboard_fast_tests(ackboard_test_oracles)
  target_compile_options(ackboard_test_oracles PRIVATE $<$<CONFIG:Release>:-O1>)

  ackboard_shared_tests(ackboard_tests ${test_sources} $<TARGET_OBJECTS:ackboard_test_oracles>)
  target_link_libraries(ackboard_tests PRIVATE ackboard_cli ackboard::ackboard)
  target_include_directories(ackboard_tests SYSTEM PRIVATE "${VALIJSON_INCLUDE_DIR}")
  ackboard_fast_tests(ackboard_tests ${core} cli try)
  add_dependencies(ackboard_tests ackboard)

  # `./dev test` gives CTest two slots for each processor. A test that computes takes both, and a test that mostly waits
  # for other processes takes one.
  set(computes PROCESSORS 2)

  # What docs/levels.md says is proved of every level; the last one takes most of the time.
  add_test(NAME "every level is a good one" COMMAND ackboard levels check --threads 2)
  set_tests_properties("every level is a good one" PROPERTIES TIMEOUT 1200 COST 100 ${computes})
  if(ackboard_is_sanitized)
    set_tests_properties("every level is a good one" PROPERTIES LABELS long)
    add_test(NAME "the second level is a good one" COMMAND ackboard levels check --level 2 --threads 2)
  endif()

  # What CI runs in every build is a program of its own, so that those builds compile nothing else.
  set(determinism_sources tests/sim/fingerprint_test.cpp tests/sim/random_test.cpp tests/support/boards.cpp tests/support/drafts.cpp
                          tests/support/random_boards.cpp)
  add_executable(ackboard_determinism_tests EXCLUDE_FROM_ALL ${determinism_sources})
  target_link_libraries(ackboard_determinism_tests PRIVATE ackboard_io)
  ackboard_fast_tests(ackboard_determinism_tests sim io)

  # What CI runs with ThreadSanitizer. It needs the engine only, so that build is a small one.
  add_executable(ackboard_search_thread_tests EXCLUDE_FROM_ALL tests/sim/search/search_threads_test.cpp tests/support/drafts.cpp
                                              tests/support/random_boards.cpp)
  target_link_libraries(ackboard_search_thread_tests PRIVATE ackboard_sim)
  ackboard_fast_tests(ackboard_search_thread_tests sim)

  # It replaces operator new, which the other tests should not live with, and which a sanitizer replaces itself.
  if(NOT ackboard_is_sanitized)
    add_executable(ackboard_allocation_tests tests/allocations/allocation_test.cpp)
    target_link_libraries(ackboard_allocation_tests PRIVATE ackboard_levels)
    ackboard_fast_tests(ackboard_allocation_tests ${core})
  endif()

  # Two Catch tags become CTest labels: [long], which the test presets leave out, and [determinism], which CI runs in
  # every build. A name that Catch reads as a pattern matches nothing, and Catch 2 calls that a success: it is a failure.
  set(never_empty FAIL_REGULAR_EXPRESSION "No tests ran")

  # ackboard_tests_by_files(TARGET LABEL SPEC SOURCE...): one process runs the tests of several files. A sanitized
  # program takes longer to start, and to read the levels, than most tests take.
  function(ackboard_tests_by_files target label spec)
    set(files ${ARGN})
    list(FILTER files INCLUDE REGEX "_test[.]cpp$")
    list(TRANSFORM files REPLACE ".*/(.*)[.]cpp$" "\\1")
    list(REMOVE_DUPLICATES files)
    while(files)
      list(SUBLIST files 0 6 group)
      list(REMOVE_ITEM files ${group})
      list(JOIN group ", " name)
      list(JOIN group "]${spec}~[.],[#" tags)
      add_test(NAME "${name}" COMMAND ${target} --filenames-as-tags --min-duration 3 "[#${tags}]${spec}~[.]")
      set_tests_properties("${name}" PROPERTIES LABELS "${label}" TIMEOUT 900 ${never_empty} ${computes})
    endwhile()
  endfunction()

  # [large] marks a test that is too slow with sanitizers. There it is a long test, and elsewhere a quick one.
  set(quick "~[long]")
  set(long "[long]")
  if(ackboard_is_sanitized)
    set(quick "~[long]~[large]")
    set(long "[long],[large]")
    ackboard_tests_by_files(ackboard_tests "" "${quick}" ${test_sources})
  else()
    catch_discover_tests(ackboard_tests TEST_SPEC "~[long]~[determinism]" PROPERTIES TIMEOUT 300 ${never_empty} ${computes})
    catch_discover_tests(ackboard_tests TEST_SPEC "~[long][determinism]"
                         PROPERTIES LABELS determinism TIMEOUT 300 ${never_empty} ${computes})
  endif()
  if(TARGET ackboard_allocation_tests)
    catch_discover_tests(ackboard_allocation_tests PROPERTIES TIMEOUT 300 ${never_empty} ${computes})
  endif()
  catch_discover_tests(ackboard_tests TEST_SPEC "${long}" PROPERTIES LABELS long TIMEOUT 7200 ${never_empty} ${computes})

  # Trials start processes and wait for them.
  if(ackboard_has_try)
    file(GLOB try_test_sources CONFIGURE_DEPENDS tests/try/*.cpp)
    ackboard_shared_tests(ackboard_try_tests ${try_test_sources})
    ackboard_fast_tests(ackboard_try_tests sim io try)
    target_link_libraries(ackboard_try_tests PRIVATE ackboard_try)
    add_dependencies(ackboard_try_tests ackboard)
    # Trials with real consumers run in real time. With sanitizers, one for each transport is a quick test.
    set(quick_trials "~[long]")
    if(ackboard_is_sanitized)
      set(quick_trials "~[long]~[real],[sanitized]")
      catch_discover_tests(ackboard_try_tests TEST_SPEC "[real]~[sanitized]~[long]"
                           PROPERTIES LABELS long TIMEOUT 300 ${never_empty})
    endif()
    catch_discover_tests(ackboard_try_tests TEST_SPEC "${quick_trials}" PROPERTIES LABELS try TIMEOUT 300 ${never_empty})
    catch_discover_tests(ackboard_try_tests TEST_SPEC "[long]" PROPERTIES LABELS long TIMEOUT 7200 ${never_empty})
  endif()

  # The player's tests are a program of their own, so that the others need no ImGui.
  if(ackboard_has_player)
    file(GLOB player_test_sources CONFIGURE_DEPENDS tests/gui/*.cpp)
    ackboard_shared_tests(ackboard_player_tests ${player_test_sources})
    target_link_libraries(ackboard_player_tests PRIVATE ackboard_player_app)
    ackboard_fast_tests(ackboard_player_tests ${core} player_logic player_views player_app)
    add_dependencies(ackboard_player_tests ackboard-player)
    if(ackboard_is_sanitized)
      ackboard_tests_by_files(ackboard_player_tests player "${quick}~[picture]" ${player_test_sources})
    else()
      catch_discover_tests(ackboard_player_tests TEST_SPEC "${quick}~[picture]"
                           PROPERTIES LABELS player TIMEOUT 300 ${never_empty} ${computes})
    endif()
    # A driver for OpenGL keeps a little memory when it is unloaded; what draws without one is checked for leaks above.
    catch_discover_tests(ackboard_player_tests TEST_SPEC "[picture]${quick}"
                         PROPERTIES LABELS player TIMEOUT 300 ENVIRONMENT "LSAN_OPTIONS=detect_leaks=0" ${never_empty} ${computes})
    if(ackboard_is_sanitized)
      catch_discover_tests(ackboard_player_tests TEST_SPEC "[large]"
                           PROPERTIES LABELS long TIMEOUT 1200 ${never_empty} ${computes})
    endif()
    add_test(NAME "the player in a real window is clicked"
             COMMAND "${PROJECT_SOURCE_DIR}/tests/gui/window.sh" $<TARGET_FILE:ackboard-player>)
    set_tests_properties("the player in a real window is clicked"
                         PROPERTIES LABELS player SKIP_RETURN_CODE 77 TIMEOUT 240)
  endif()

  # What `./dev package` makes is installed into an empty root, where the mini board is run.
  if(NOT ackboard_is_sanitized)
    add_test(NAME "files and scripts of earlier releases still work"
             COMMAND python3 -B "${PROJECT_SOURCE_DIR}/tests/compat/check.py" $<TARGET_FILE:ackboard>)
    add_test(NAME "an unsupported library version gets a clear message" COMMAND "${PROJECT_SOURCE_DIR}/tests/package/versions.sh")
    foreach(route find_package FetchContent)
      add_test(NAME "an outside project runs the mini board through ${route}"
               COMMAND "${PROJECT_SOURCE_DIR}/tests/package/library.sh" ${route} "${PROJECT_BINARY_DIR}")
      set_tests_properties("an outside project runs the mini board through ${route}"
                           PROPERTIES TIMEOUT 900 SKIP_RETURN_CODE 77 ${computes})
    endforeach()
    add_test(NAME "packages run where nothing else is installed"
             COMMAND "${PROJECT_SOURCE_DIR}/tests/package/install.sh" "${PROJECT_SOURCE_DIR}")
    set_tests_properties("packages run where nothing else is installed" PROPERTIES LABELS long TIMEOUT 1800)
  endif()

  # The figure holds for the compiler and the flags that it was recorded with.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION MATCHES "^12\\." AND
     CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64" AND CMAKE_BUILD_TYPE STREQUAL "Release" AND
     CMAKE_CXX_FLAGS_RELEASE MATCHES "-O2" AND NOT ackboard_is_sanitized)
    add_executable(ackboard_run_again tests/instructions/run_again.cpp)
    target_link_libraries(ackboard_run_again PRIVATE ackboard_io ackboard_warnings)
    add_test(NAME "a run of the mini board takes the recorded instructions"
             COMMAND "${PROJECT_SOURCE_DIR}/tests/instructions/instructions.sh" $<TARGET_FILE:ackboard_run_again>
                     "${PROJECT_SOURCE_DIR}/scenarios/mini-board.json"
                     "${PROJECT_SOURCE_DIR}/tests/instructions/recorded.txt")
    set_tests_properties("a run of the mini board takes the recorded instructions" PROPERTIES SKIP_RETURN_CODE 77)
  endif()
endif()

# Each is a program that tries inputs until it is stopped; as a test it does so for a minute.
if(ACKBOARD_FUZZERS)
  enable_testing()
  add_library(ackboard_fuzz_harness OBJECT tests/fuzz/dealer.cpp tests/fuzz/harness.cpp tests/support/trace_measures.cpp
                                           tests/support/trace_attempts.cpp tests/support/trace_jobs.cpp)
  target_link_libraries(ackboard_fuzz_harness PUBLIC ackboard_levels PRIVATE ackboard_warnings)
  foreach(subject scenario settings code)
    set(fuzzer ackboard_fuzz_${subject})
    add_executable(${fuzzer} tests/fuzz/${subject}_fuzzer.cpp)
    target_link_libraries(${fuzzer} PRIVATE ackboard_fuzz_harness ackboard_warnings -fsanitize=fuzzer)
    add_test(NAME "a minute of fuzzing: ${subject}"
             COMMAND ${fuzzer} -max_total_time=60 -timeout=20 -max_len=2000 -len_control=0 -entropic=0 -print_funcs=0
                     "-artifact_prefix=${PROJECT_BINARY_DIR}/${subject}-")
    set_tests_properties("a minute of fuzzing: ${subject}" PROPERTIES LABELS long TIMEOUT 300)
  endforeach()
endif()

if(ACKBOARD_BENCHMARKS)
  add_executable(ackboard_benchmarks ${benchmark_sources})
  target_link_libraries(ackboard_benchmarks PRIVATE ackboard_levels benchmark::benchmark_main ackboard_warnings)
  target_compile_definitions(ackboard_benchmarks PRIVATE ACKBOARD_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                             ACKBOARD_COMMAND="$<TARGET_FILE:ackboard>")
  add_dependencies(ackboard_benchmarks ackboard)
endif()
