cmake_minimum_required(VERSION 3.21)

# What a build without a build type gets. These come before project(), so that they win over CMake's own default (-O3)
# and lose to a preset or a -D. NDEBUG changes nothing that matters: the invariants of the engine are checked in
# release builds too and do not use assert.
set(CMAKE_BUILD_TYPE Release CACHE STRING "Release or Debug")
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG" CACHE STRING "Flags of a release build")

project(Ackboard VERSION 0.1.0 LANGUAGES CXX
        DESCRIPTION "A deterministic simulator of message-delivery boards")

option(ACKBOARD_TESTS "Build the tests" ON)
option(ACKBOARD_BENCHMARKS "Build the benchmarks" OFF)
option(ACKBOARD_FUZZERS "Build the fuzzers, which need clang++ and flags of their own: see the preset `fuzz`" OFF)
option(ACKBOARD_FAST_BUILD "Compile small files many at a time" ON)
option(ACKBOARD_STATIC "Link ackboard so that it needs no library of the system" OFF)
option(ACKBOARD_WERROR "Treat warnings as errors" OFF)
set(ACKBOARD_PLAYER AUTO CACHE STRING "Build the player: ON, OFF, or AUTO if what it needs is there")
set_property(CACHE ACKBOARD_PLAYER PROPERTY STRINGS AUTO ON OFF)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

# A fused multiply-add rounds once where a product and a sum round twice. Compilers differ in whether they fuse, and so
# do processors; the last bit of a result would differ between machines, and with it the fingerprint of a run. For the
# same reason: never -march=native, never -ffast-math.
add_compile_options(-ffp-contract=off)

find_program(CCACHE_PROGRAM ccache)
mark_as_advanced(CCACHE_PROGRAM)
if(CCACHE_PROGRAM AND NOT DEFINED CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER "${CCACHE_PROGRAM}")
endif()

# A browser has none of this machine's packages: there they are headers and sources that are compiled along.
if(EMSCRIPTEN)
  include(web/packages.cmake)
else()
  include(cmake/packages.cmake)
endif()

# ---- targets ----------------------------------------------------------------------------------------------------------

add_library(ackboard_warnings INTERFACE)
target_compile_options(ackboard_warnings INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wshadow -Wold-style-cast -Wnon-virtual-dtor
  $<$<BOOL:${ACKBOARD_WERROR}>:-Werror>)
# g++ 12 sees overlaps and values that were never set in std::string and std::variant, where there are none (GCC bugs
# 105329, 105593, 105651). clang++ and later g++ check the same code.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 13)
  target_compile_options(ackboard_warnings INTERFACE -Wno-restrict -Wno-array-bounds -Wno-maybe-uninitialized)
endif()

# A static library. Without a source it is an empty interface, so that a folder may come after the build file.
function(ackboard_library name)
  cmake_parse_arguments(ARG "" "" "SOURCES;LINK" ${ARGN})
  if(ARG_SOURCES)
    add_library(${name} STATIC ${ARG_SOURCES})
    target_include_directories(${name} PUBLIC "${PROJECT_SOURCE_DIR}")
    target_link_libraries(${name} PUBLIC ${ARG_LINK} PRIVATE ackboard_warnings)
  else()
    message(STATUS "${name}: no source yet")
    add_library(${name} INTERFACE)
    target_include_directories(${name} INTERFACE "${PROJECT_SOURCE_DIR}")
    target_link_libraries(${name} INTERFACE ${ARG_LINK})
  endif()
endfunction()

# sim <- levels <- cli: nothing points back.
file(GLOB_RECURSE sim_sources CONFIGURE_DEPENDS sim/*.cpp)
file(GLOB_RECURSE levels_sources CONFIGURE_DEPENDS levels/*.cpp)
file(GLOB_RECURSE cli_sources CONFIGURE_DEPENDS cli/*.cpp)
file(GLOB test_sources CONFIGURE_DEPENDS tests/*.cpp tests/*/*.cpp)
file(GLOB benchmark_sources CONFIGURE_DEPENDS tests/benchmarks/*.cpp)
list(FILTER test_sources EXCLUDE REGEX "/tests/(allocations|benchmarks|fuzz|instructions|player|try)/")

# All of cli but its main is a library, so that tests can reach it.
set(main_source "${PROJECT_SOURCE_DIR}/cli/main.cpp")
list(REMOVE_ITEM cli_sources "${main_source}")

add_library(ackboard_headers INTERFACE)
target_include_directories(ackboard_headers SYSTEM INTERFACE "${XXHASH_INCLUDE_DIR}" "${RANDOM123_INCLUDE_DIR}")

ackboard_library(ackboard_sim SOURCES ${sim_sources} LINK ackboard_headers Threads::Threads)
# The engine alone is what takes time. More inlining, and no vectors for loops of two or three rounds, save one in ten of its
# instructions.
target_compile_options(ackboard_sim PRIVATE
  $<$<CONFIG:Release>:$<IF:$<BOOL:${EMSCRIPTEN}>,-O2,-O3 -fno-tree-vectorize>>
  $<$<AND:$<CONFIG:Release>,$<CXX_COMPILER_ID:GNU>>:--param=inline-unit-growth=80 --param=max-inline-insns-auto=60>)
# What is read before a run, and not in it, or only on few boards, only has to be small where it is sent to browsers.
if(EMSCRIPTEN)
  set(before_a_run ${sim_sources})
  list(FILTER before_a_run INCLUDE REGEX
       "/sim/(board|entry|goals|handler|measures|protocols|report|selector_params|steps|faults/.*|queues/(products|offset)|parts/(broker|broker_params|broker_sources|consumer_group|consumer_layout|consumer_params|payment_provider|relay|users|machine))[.]cpp$")
  set_source_files_properties(${before_a_run} PROPERTIES COMPILE_OPTIONS -Oz)
endif()
ackboard_library(ackboard_levels SOURCES ${levels_sources} LINK ackboard_sim nlohmann_json::nlohmann_json)

# The levels become part of the library: it reads no file at run time, so a build for the web has them too.
file(GLOB level_data CONFIGURE_DEPENDS levels/data/*.json)
set(level_files "${PROJECT_BINARY_DIR}/level_files.cpp")
add_custom_command(
  OUTPUT "${level_files}"
  COMMAND "${CMAKE_COMMAND}" -D "FOLDER=${PROJECT_SOURCE_DIR}/levels/data" -D "OUTPUT=${level_files}"
          -P "${PROJECT_SOURCE_DIR}/cmake/embed_levels.cmake"
  DEPENDS ${level_data} levels/data/levels.txt cmake/embed_levels.cmake
  COMMENT "Embedding the levels"
  VERBATIM)
target_sources(ackboard_levels PRIVATE "${level_files}")

# The same for other files, each list with a function that gives it.
function(ackboard_embed target function)
  set(output "${PROJECT_BINARY_DIR}/${function}.cpp")
  add_custom_command(
    OUTPUT "${output}"
    COMMAND "${CMAKE_COMMAND}" -D "FILES=${ARGN}" -D "FUNCTION=${function}" -D "OUTPUT=${output}"
            -P "${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake"
    DEPENDS ${ARGN} "${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake"
    COMMENT "Embedding ${function}"
    VERBATIM)
  target_sources(${target} PRIVATE "${output}")
endfunction()
file(GLOB design_files CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/scenarios/designs/*.json")
ackboard_embed(ackboard_levels design_files ${design_files})
ackboard_embed(ackboard_levels census_files "${PROJECT_SOURCE_DIR}/levels/data/census.json")

# A guest's program under every fault: a library beside cli. Where it cannot be built, a file of cli says how to get it.
set(try_libraries)
if(ackboard_has_try)
  file(GLOB try_sources CONFIGURE_DEPENDS try/*.cpp)
  ackboard_library(ackboard_try SOURCES ${try_sources} LINK ackboard_levels OpenSSL::Crypto)
  ackboard_embed(ackboard_try own_worker_files "${PROJECT_SOURCE_DIR}/try/steps_worker.py")
  # It waits for processes and networks: an optimiser would take most of the time to build it, and save none.
  target_compile_options(ackboard_try PRIVATE -O0)
  # The frame of a coroutine holds its lambdas, of which g++ says that they have no linkage where a file is included.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(ackboard_try PRIVATE -Wno-subobject-linkage)
  endif()
  set(try_libraries ackboard_try)
  list(FILTER cli_sources EXCLUDE REGEX "/cli/without_try[.]cpp$")
else()
  list(FILTER cli_sources EXCLUDE REGEX "/cli/try_[a-z_]+[.]cpp$")
endif()

ackboard_library(ackboard_cli SOURCES ${cli_sources} LINK ackboard_levels ${try_libraries} CLI11::CLI11)
file(GLOB page_files CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/web/page/*")
ackboard_embed(ackboard_cli page_files ${page_files})
ackboard_embed(ackboard_cli starter_files "${PROJECT_SOURCE_DIR}/cli/new/starter.json")

# Most of the time to compile a file goes into the headers that all share (CLI11's make code in every file that sees
# them). So files are compiled many at a time; names in unnamed namespaces must therefore differ within a library. One
# build of CI compiles each file by itself, so that a missing include shows.
function(ackboard_fast_build)
  if(ACKBOARD_FAST_BUILD)
    set_target_properties(${ARGN} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 16)
  endif()
endfunction()
ackboard_fast_build(ackboard_sim ackboard_levels ackboard_cli ${try_libraries})
# These need the headers of `try`, and nobody else does.
file(GLOB try_command_sources CONFIGURE_DEPENDS cli/try_*.cpp)
set_source_files_properties(${try_command_sources} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON COMPILE_OPTIONS -O0)
if(ACKBOARD_FAST_BUILD)
  set_target_properties(ackboard_sim PROPERTIES UNITY_BUILD_BATCH_SIZE 0)  # as one, so that all can be inlined
endif()

foreach(target ackboard_levels ackboard_cli)
  get_target_property(type ${target} TYPE)
  if(type STREQUAL STATIC_LIBRARY)
    target_compile_definitions(${target} PRIVATE ACKBOARD_VERSION="${PROJECT_VERSION}")
  endif()
endforeach()

if(EXISTS "${main_source}")
  add_executable(ackboard "${main_source}")
  target_compile_definitions(ackboard PRIVATE ACKBOARD_VERSION="${PROJECT_VERSION}")
  target_link_libraries(ackboard PRIVATE ackboard_cli ackboard_warnings)
else()
  message(STATUS "ackboard: no cli/main.cpp yet")
endif()

# The player: logic <- views <- app. Its logic knows no ImGui, its views know no window.
if(ackboard_has_player)
  file(GLOB player_logic_sources CONFIGURE_DEPENDS gui/logic/*.cpp)
  file(GLOB player_view_sources CONFIGURE_DEPENDS gui/views/*.cpp)
  ackboard_library(ackboard_player_logic SOURCES ${player_logic_sources} LINK ackboard_levels Boost::program_options Boost::locale)
  ackboard_library(ackboard_player_views SOURCES ${player_view_sources} LINK ackboard_player_logic PkgConfig::IMGUI)
  ackboard_fast_build(ackboard_player_logic ackboard_player_views)

  # What the player says, in other languages: checked and compiled by gettext, and part of the program.
  file(GLOB catalogs CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/gui/texts/*.po")
  set(compiled_catalogs)
  foreach(catalog IN LISTS catalogs)
    get_filename_component(code "${catalog}" NAME_WE)
    set(compiled "${PROJECT_BINARY_DIR}/texts/${code}.mo")
    add_custom_command(OUTPUT "${compiled}"
      COMMAND "${CMAKE_COMMAND}" -E make_directory "${PROJECT_BINARY_DIR}/texts"
      COMMAND "${MSGFMT_PROGRAM}" --check-format --check-header -o "${compiled}" "${catalog}"
      DEPENDS "${catalog}" VERBATIM)
    list(APPEND compiled_catalogs "${compiled}")
  endforeach()
  ackboard_embed(ackboard_player_logic catalog_files ${compiled_catalogs})
endif()

# What is around them: a window, or in a browser a page.
if(EMSCRIPTEN)
  add_subdirectory(web)
elseif(ackboard_has_player)
  file(GLOB player_app_sources CONFIGURE_DEPENDS gui/app/*.cpp)
  set(player_main_source "${PROJECT_SOURCE_DIR}/gui/app/main.cpp")
  list(REMOVE_ITEM player_app_sources "${player_main_source}")
  ackboard_library(ackboard_player_app SOURCES ${player_app_sources}
                   LINK ackboard_player_views glfw OpenGL::OpenGL OpenGL::EGL ${CMAKE_DL_LIBS})
  target_compile_definitions(ackboard_player_app PRIVATE ACKBOARD_VERSION="${PROJECT_VERSION}")
  add_executable(ackboard-player "${player_main_source}")
  target_link_libraries(ackboard-player PRIVATE ackboard_player_app ackboard_warnings)
endif()

if(ACKBOARD_STATIC)
  target_link_options(ackboard PRIVATE -static)
endif()
if(NOT EMSCRIPTEN)
  include(cmake/install.cmake)
endif()

# ---- tests and benchmarks ---------------------------------------------------------------------------------------------

if(ACKBOARD_TESTS AND test_sources)
  enable_testing()
  include(Catch)
  string(TOUPPER "${CMAKE_BUILD_TYPE}" build_type)
  set(ackboard_is_sanitized OFF)
  if("${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_${build_type}}" MATCHES "-fsanitize")
    set(ackboard_is_sanitized ON)
  endif()

  # What is tested lies in the libraries; the tests themselves need no optimiser, which would take most of the time. They are
  # compiled many at a time, so a file of tests has a namespace of its own.
  function(ackboard_fast_tests target)
    target_compile_options(${target} PRIVATE -O0)
    ackboard_fast_build(${target})
  endfunction()

  add_executable(ackboard_tests ${test_sources})
  target_link_libraries(ackboard_tests PRIVATE ackboard_cli Catch2::Catch2WithMain ackboard_warnings)
  target_compile_definitions(ackboard_tests PRIVATE ACKBOARD_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
  target_include_directories(ackboard_tests SYSTEM PRIVATE "${VALIJSON_INCLUDE_DIR}")
  ackboard_fast_tests(ackboard_tests)
  if(TARGET ackboard)
    add_dependencies(ackboard_tests ackboard)
    target_compile_definitions(ackboard_tests PRIVATE ACKBOARD_COMMAND="$<TARGET_FILE:ackboard>")
  endif()

  # What docs/levels.md says is proved of every level; the last one takes most of the time.
  if(TARGET ackboard)
    add_test(NAME "every level is a good one" COMMAND ackboard levels check --threads 2)
    set_tests_properties("every level is a good one" PROPERTIES TIMEOUT 1200)
  endif()

  # What CI runs in every build is a program of its own, so that those builds compile nothing else.
  set(determinism_sources tests/fingerprint_test.cpp tests/random_test.cpp tests/boards.cpp tests/drafts.cpp
                          tests/random_boards.cpp)
  add_executable(ackboard_determinism_tests EXCLUDE_FROM_ALL ${determinism_sources})
  target_link_libraries(ackboard_determinism_tests PRIVATE ackboard_levels Catch2::Catch2WithMain ackboard_warnings)
  target_compile_definitions(ackboard_determinism_tests PRIVATE ACKBOARD_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

  # What CI runs with ThreadSanitizer. It needs the engine only, so that build is a small one.
  add_executable(ackboard_search_thread_tests EXCLUDE_FROM_ALL tests/search_threads_test.cpp tests/drafts.cpp
                                              tests/random_boards.cpp)
  target_link_libraries(ackboard_search_thread_tests PRIVATE ackboard_sim Catch2::Catch2WithMain ackboard_warnings)

  # It replaces operator new, which the other tests should not live with, and which a sanitizer replaces itself.
  if(NOT ackboard_is_sanitized)
    add_executable(ackboard_allocation_tests tests/allocations/allocation_test.cpp)
    target_link_libraries(ackboard_allocation_tests PRIVATE ackboard_levels Catch2::Catch2WithMain ackboard_warnings)
    target_compile_definitions(ackboard_allocation_tests PRIVATE ACKBOARD_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
  endif()

  # Two Catch tags become CTest labels: [long], which the test presets leave out, and [determinism], which CI runs in
  # every build. A name that Catch reads as a pattern matches nothing, and Catch 2 calls that a success: it is a failure.
  set(never_empty FAIL_REGULAR_EXPRESSION "No tests ran")
  catch_discover_tests(ackboard_tests TEST_SPEC "~[long]~[determinism]" PROPERTIES TIMEOUT 300 ${never_empty})
  catch_discover_tests(ackboard_tests TEST_SPEC "~[long][determinism]"
                       PROPERTIES LABELS determinism TIMEOUT 300 ${never_empty})
  if(TARGET ackboard_allocation_tests)
    catch_discover_tests(ackboard_allocation_tests PROPERTIES TIMEOUT 300 ${never_empty})
  endif()
  catch_discover_tests(ackboard_tests TEST_SPEC "[long]" PROPERTIES LABELS long TIMEOUT 7200 ${never_empty})

  # Trials start processes and wait for them.
  if(ackboard_has_try)
    file(GLOB try_test_sources CONFIGURE_DEPENDS tests/try/*.cpp)
    add_executable(ackboard_try_tests ${try_test_sources})
    ackboard_fast_tests(ackboard_try_tests)
    target_link_libraries(ackboard_try_tests PRIVATE ackboard_try Catch2::Catch2WithMain ackboard_warnings)
    target_compile_definitions(ackboard_try_tests PRIVATE ACKBOARD_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                               ACKBOARD_COMMAND="$<TARGET_FILE:ackboard>")
    add_dependencies(ackboard_try_tests ackboard)
    catch_discover_tests(ackboard_try_tests TEST_SPEC "~[long]" PROPERTIES LABELS try TIMEOUT 300 ${never_empty})
    catch_discover_tests(ackboard_try_tests TEST_SPEC "[long]" PROPERTIES LABELS long TIMEOUT 7200 ${never_empty})
  endif()

  # The player's tests are a program of their own, so that the others need no ImGui.
  if(ackboard_has_player)
    file(GLOB player_test_sources CONFIGURE_DEPENDS tests/player/*.cpp)
    add_executable(ackboard_player_tests ${player_test_sources})
    target_link_libraries(ackboard_player_tests PRIVATE ackboard_player_app Catch2::Catch2WithMain ackboard_warnings)
    target_compile_definitions(ackboard_player_tests PRIVATE ACKBOARD_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                               ACKBOARD_PLAYER="$<TARGET_FILE:ackboard-player>")
    ackboard_fast_tests(ackboard_player_tests)
    add_dependencies(ackboard_player_tests ackboard-player)
    catch_discover_tests(ackboard_player_tests TEST_SPEC "~[long]~[picture]"
                         PROPERTIES LABELS player TIMEOUT 300 ${never_empty})
    # A driver for OpenGL keeps a little memory when it is unloaded; what draws without one is checked for leaks above.
    catch_discover_tests(ackboard_player_tests TEST_SPEC "[picture]~[long]"
                         PROPERTIES LABELS player TIMEOUT 300 ENVIRONMENT "LSAN_OPTIONS=detect_leaks=0" ${never_empty})
    add_test(NAME "the player in a real window is clicked"
             COMMAND "${PROJECT_SOURCE_DIR}/tests/player/window.sh" $<TARGET_FILE:ackboard-player>)
    set_tests_properties("the player in a real window is clicked"
                         PROPERTIES LABELS player SKIP_RETURN_CODE 77 TIMEOUT 240)
  endif()

  # What `./dev package` makes is installed into an empty root, where the mini board is run.
  if(NOT ackboard_is_sanitized)
    add_test(NAME "packages run where nothing else is installed"
             COMMAND "${PROJECT_SOURCE_DIR}/tests/package/install.sh" "${PROJECT_SOURCE_DIR}")
    set_tests_properties("packages run where nothing else is installed" PROPERTIES LABELS long TIMEOUT 1800)
  endif()

  # The figure holds for the compiler and the flags that it was recorded with.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION MATCHES "^12\\." AND
     CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64" AND CMAKE_BUILD_TYPE STREQUAL "Release" AND
     CMAKE_CXX_FLAGS_RELEASE MATCHES "-O2" AND NOT ackboard_is_sanitized)
    add_executable(ackboard_run_again tests/instructions/run_again.cpp)
    target_link_libraries(ackboard_run_again PRIVATE ackboard_levels ackboard_warnings)
    add_test(NAME "a run of the mini board takes the recorded instructions"
             COMMAND "${PROJECT_SOURCE_DIR}/tests/instructions/instructions.sh" $<TARGET_FILE:ackboard_run_again>
                     "${PROJECT_SOURCE_DIR}/scenarios/mini-board.json"
                     "${PROJECT_SOURCE_DIR}/tests/instructions/recorded.txt")
    set_tests_properties("a run of the mini board takes the recorded instructions" PROPERTIES SKIP_RETURN_CODE 77)
  endif()
elseif(ACKBOARD_TESTS)
  message(STATUS "ackboard_tests: no source yet")
endif()

# Each is a program that tries inputs until it is stopped; as a test it does so for a minute.
if(ACKBOARD_FUZZERS)
  enable_testing()
  add_library(ackboard_fuzz_harness OBJECT tests/fuzz/dealer.cpp tests/fuzz/harness.cpp tests/trace_measures.cpp
                                           tests/trace_attempts.cpp tests/trace_jobs.cpp)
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

if(ACKBOARD_BENCHMARKS AND benchmark_sources)
  add_executable(ackboard_benchmarks ${benchmark_sources})
  target_link_libraries(ackboard_benchmarks PRIVATE ackboard_levels benchmark::benchmark_main ackboard_warnings)
  target_compile_definitions(ackboard_benchmarks PRIVATE ACKBOARD_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                             ACKBOARD_COMMAND="$<TARGET_FILE:ackboard>")
  add_dependencies(ackboard_benchmarks ackboard)
elseif(ACKBOARD_BENCHMARKS)
  message(STATUS "ackboard_benchmarks: no source yet")
endif()
