cmake_minimum_required(VERSION 3.21)

# What a build without a build type gets. These come before project(), so that they win over CMake's own default (-O3)
# and lose to a preset or a -D. NDEBUG changes nothing that matters: the invariants of the engine are checked in
# release builds too and do not use assert.
if(CMAKE_SOURCE_DIR STREQUAL CMAKE_CURRENT_SOURCE_DIR)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release or Debug")
  set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG" CACHE STRING "Flags of a release build")
endif()

project(Ackboard VERSION 0.2.0 LANGUAGES CXX
        DESCRIPTION "A deterministic simulator of at-least-once message delivery")

# A project that adds Ackboard with FetchContent gets the library alone.
option(ACKBOARD_PROGRAMS "Build the programs, and not only the library" ${PROJECT_IS_TOP_LEVEL})
option(ACKBOARD_TESTS "Build the tests" ${ACKBOARD_PROGRAMS})
option(ACKBOARD_BENCHMARKS "Build the benchmarks" OFF)
option(ACKBOARD_FUZZERS "Build the fuzzers, which need clang++ and flags of their own: see the preset `fuzz`" OFF)
option(ACKBOARD_FAST_BUILD "Compile each library as one translation unit" ON)
option(ACKBOARD_OPTIMIZE_ALL "Optimize everything fully; OFF compiles much faster and keeps only the engine at full speed" ON)
option(ACKBOARD_STATIC "Link ackboard so that it needs no library of the system" OFF)
option(ACKBOARD_WERROR "Treat warnings as errors" OFF)
set(ACKBOARD_QUICK_LEVEL "" CACHE STRING "Without ACKBOARD_OPTIMIZE_ALL: one optimization flag for all but the engine")
set(ACKBOARD_TEST_BATCH 48 CACHE STRING "Test files in one translation unit; more build faster from nothing, and slower after an edit")
set(ACKBOARD_TESTS_FROM "" CACHE PATH "A finished build of this checkout, whose compiled tests this build links instead of compiling them")
set(ACKBOARD_PLAYER AUTO CACHE STRING "Build the player: ON, OFF, or AUTO if what it needs is there")
set(ACKBOARD_TRY AUTO CACHE STRING "Build the command `try`: ON, OFF, or AUTO if what it needs is there")
set_property(CACHE ACKBOARD_PLAYER ACKBOARD_TRY PROPERTY STRINGS AUTO ON OFF)
if(NOT ACKBOARD_PROGRAMS)
  set(ACKBOARD_PLAYER OFF)
  set(ACKBOARD_TRY OFF)
  set(ACKBOARD_TESTS OFF)
endif()

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

# A fused multiply-add rounds once where a product and a sum round twice. Compilers differ in whether they fuse, and so
# do processors; the last bit of a result would differ between machines, and with it the fingerprint of a run. For the
# same reason: never -march=native, never -ffast-math.
add_compile_options(-ffp-contract=off)

# g++ collects garbage only above 2 GiB here. That saves time on large units and does not change the generated code.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND ACKBOARD_PROGRAMS)
  cmake_host_system_information(RESULT memory QUERY TOTAL_PHYSICAL_MEMORY)
  cmake_host_system_information(RESULT processors QUERY NUMBER_OF_LOGICAL_CORES)
  math(EXPR memory "${memory} / ${processors}")
  if(memory GREATER 6000)
    add_compile_options(--param=ggc-min-heapsize=2097152)
  endif()
endif()

# Without this, unoptimized code calls a function for each std::move and std::forward.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 12 AND NOT ACKBOARD_OPTIMIZE_ALL)
  add_compile_options(-ffold-simple-inlines)
endif()

find_program(CCACHE_PROGRAM ccache)
mark_as_advanced(CCACHE_PROGRAM)
if(CCACHE_PROGRAM AND PROJECT_IS_TOP_LEVEL AND NOT DEFINED CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER "${CCACHE_PROGRAM}")
endif()

# A browser has none of this machine's packages: there they are headers and sources that are compiled along.
if(EMSCRIPTEN)
  include(web/packages.cmake)
else()
  include(cmake/packages.cmake)
endif()

# ---- targets ----------------------------------------------------------------------------------------------------------

# The build in ACKBOARD_TESTS_FROM has checked the same code for warnings.
add_library(ackboard_warnings INTERFACE)
if(NOT ACKBOARD_TESTS_FROM)
  target_compile_options(ackboard_warnings INTERFACE
    -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wshadow -Wold-style-cast -Wnon-virtual-dtor
    $<$<BOOL:${ACKBOARD_WERROR}>:-Werror>)
endif()
# g++ 12 sees overlaps and values that were never set in std::string and std::variant, where there are none (GCC bugs
# 105329, 105593, 105651). clang++ and later g++ check the same code.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 13)
  target_compile_options(ackboard_warnings INTERFACE -Wno-restrict -Wno-array-bounds -Wno-maybe-uninitialized)
endif()

string(TOUPPER "${CMAKE_BUILD_TYPE}" build_type)
set(ackboard_is_sanitized OFF)
if("${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_${build_type}}" MATCHES "-fsanitize")
  set(ackboard_is_sanitized ON)
endif()

# Calls into a sanitizer's shared library cost a fifth of the tests' time.
if(ackboard_is_sanitized AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_link_options(-static-libasan -static-libubsan)
endif()
# CI builds this way. It makes the same checks and compiles a third faster, but its stack traces have no line numbers, and
# undefined behavior ends the program with SIGILL instead of a message.
if(ACKBOARD_TESTS_FROM)
  add_compile_options(-g0 -w -fno-pie -fsanitize-undefined-trap-on-error)
  add_link_options(-no-pie)
endif()
# gold links in half the time of the default linker.
if(NOT ACKBOARD_OPTIMIZE_ALL AND NOT CMAKE_EXE_LINKER_FLAGS MATCHES "-fuse-ld")
  find_program(GOLD_PROGRAM ld.gold)
  mark_as_advanced(GOLD_PROGRAM)
  if(GOLD_PROGRAM AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_link_options(-fuse-ld=gold)
  endif()
endif()

# A static library that is compiled as one translation unit. Most of a file's compile time goes into the headers and
# templates that all files share, so names in unnamed namespaces must differ within a library. CI also checks each
# file alone, so that a missing include shows.
#
# QUICK is the optimization level that the library gets without ACKBOARD_OPTIMIZE_ALL.
function(ackboard_library name)
  cmake_parse_arguments(ARG "" "QUICK" "SOURCES;LINK" ${ARGN})
  add_library(${name} STATIC ${ARG_SOURCES})
  target_include_directories(${name} PUBLIC "${PROJECT_SOURCE_DIR}")
  target_link_libraries(${name} PUBLIC ${ARG_LINK} PRIVATE ackboard_warnings)
  set_target_properties(${name} PROPERTIES UNITY_BUILD ${ACKBOARD_FAST_BUILD} UNITY_BUILD_BATCH_SIZE 0)
  if(NOT ACKBOARD_OPTIMIZE_ALL AND ARG_QUICK)
    target_compile_options(${name} PRIVATE "$<IF:$<BOOL:${ACKBOARD_QUICK_LEVEL}>,${ACKBOARD_QUICK_LEVEL},${ARG_QUICK}>")
  endif()
endfunction()

# Of the copies of an inline function, the linker keeps the first. This puts the named libraries before the program's own
# files, in the given order, so that an unoptimized or unsanitized copy does not replace theirs.
function(ackboard_link_first target)
  foreach(library IN LISTS ARGN)
    if(TARGET ackboard_${library} AND NOT EMSCRIPTEN)
      target_link_options(${target} PRIVATE $<TARGET_OBJECTS:ackboard_${library}>)
    endif()
  endforeach()
endfunction()
set(core sim io explain verdict levels)

# Adds the output of a custom command to a library. Without a target of its own, the command would wait for the libraries
# that this one links, and the libraries would compile one after the other.
function(ackboard_generated_source target source)
  get_filename_component(name "${source}" NAME_WE)
  add_custom_target(ackboard_${name} DEPENDS "${source}")
  add_dependencies(${target} ackboard_${name})
  target_sources(${target} PRIVATE "${source}")
endfunction()

# sim <- io <- explain <- verdict <- levels <- cli, gui. tests/repository/layers_test.cpp rejects an include that points back.
foreach(folder IN LISTS core)
  file(GLOB_RECURSE ${folder}_sources CONFIGURE_DEPENDS ${folder}/*.cpp)
endforeach()

add_library(ackboard_headers INTERFACE)
target_include_directories(ackboard_headers SYSTEM INTERFACE "${XXHASH_INCLUDE_DIR}" "${RANDOM123_INCLUDE_DIR}")
# Random123's SSE types are not used, and their header adds half a second to every file that includes the engine.
target_compile_definitions(ackboard_headers INTERFACE R123_USE_SSE=0)

# What is read before a run, and not in it, or only on few boards, only has to be small where it is sent to browsers.
if(EMSCRIPTEN)
  set(before_a_run ${sim_sources})
  list(FILTER before_a_run INCLUDE REGEX
       "/sim/(board|entry|goals|handler|measures|protocols|report|selector_params|delay|entities|moments|search/(search|search_options|assumptions|fault_places|margins|probes|timings)|stores/(all|store_kind|cache|load)|faults/.*|queues/(products|offset|webhook)|parts/(consumer_order|worker_params|broker|broker_params|broker_sources|subscription_offsets|consumer_layout|consumer_params|payment_provider|relay|users|machine))[.]cpp$")
  list(REMOVE_ITEM sim_sources ${before_a_run})
  ackboard_library(ackboard_sim_small SOURCES ${before_a_run} LINK ackboard_headers)
  target_compile_options(ackboard_sim_small PRIVATE -Oz)
  list(APPEND sim_sources $<TARGET_OBJECTS:ackboard_sim_small>)
endif()
ackboard_library(ackboard_sim SOURCES ${sim_sources} LINK ackboard_headers Threads::Threads)
# The engine alone is what takes time. More inlining, and no vectors for loops of two or three rounds, save one in ten of its
# instructions.
target_compile_options(ackboard_sim PRIVATE
  $<$<CONFIG:Release>:$<IF:$<BOOL:${EMSCRIPTEN}>,$<IF:$<BOOL:${ACKBOARD_FOR_NODE}>,-O2,-Os>,-O3 -fno-tree-vectorize>>
  $<$<AND:$<CONFIG:Release>,$<CXX_COMPILER_ID:GNU>>:--param=inline-unit-growth=80 --param=max-inline-insns-auto=60>)
# The preset `asan` leaves out the checks of pointers, which take long to compile. The engine has them. It lacks the check
# for uses of a stack frame after its return, which halves the speed of a search; the fuzzers' build has that one.
if(ackboard_is_sanitized AND CMAKE_CXX_FLAGS_DEBUG MATCHES "-fno-sanitize=null")
  target_compile_options(ackboard_sim PRIVATE -fsanitize=undefined --param=asan-use-after-return=0)
endif()
ackboard_library(ackboard_io QUICK -Og SOURCES ${io_sources} LINK ackboard_sim nlohmann_json::nlohmann_json)
ackboard_library(ackboard_explain QUICK -Og SOURCES ${explain_sources} LINK ackboard_io)
ackboard_library(ackboard_verdict QUICK -Og SOURCES ${verdict_sources} LINK ackboard_explain)
ackboard_library(ackboard_levels QUICK -Og SOURCES ${levels_sources} LINK ackboard_verdict)

# The levels become part of the library: it reads no file at run time, so a build for the web has them too.
file(GLOB level_data CONFIGURE_DEPENDS levels/data/*.json levels/retired/*.json)
set(level_files "${PROJECT_BINARY_DIR}/level_files.cpp")
add_custom_command(
  OUTPUT "${level_files}"
  COMMAND "${CMAKE_COMMAND}" -D "FOLDER=${PROJECT_SOURCE_DIR}/levels/data" -D "OUTPUT=${level_files}"
          -P "${PROJECT_SOURCE_DIR}/cmake/embed_levels.cmake"
  DEPENDS ${level_data} levels/data/levels.txt cmake/embed_levels.cmake
  COMMENT "Embedding the levels"
  VERBATIM)
ackboard_generated_source(ackboard_levels "${level_files}")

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
  ackboard_generated_source(${target} "${output}")
endfunction()
file(GLOB design_files CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/scenarios/designs/*.json")
ackboard_embed(ackboard_io design_files ${design_files})
ackboard_embed(ackboard_levels census_files "${PROJECT_SOURCE_DIR}/levels/data/census.json")

# The installed library: a facade, with the engine and the scenario reader in the same archive.
if(NOT EMSCRIPTEN)
  add_library(ackboard_api STATIC api/ackboard.cpp $<TARGET_OBJECTS:ackboard_sim> $<TARGET_OBJECTS:ackboard_io>
                                  $<TARGET_OBJECTS:ackboard_explain> $<TARGET_OBJECTS:ackboard_verdict>)
  add_library(ackboard::ackboard ALIAS ackboard_api)
  set_target_properties(ackboard_api PROPERTIES OUTPUT_NAME ackboard EXPORT_NAME ackboard)
  target_include_directories(ackboard_api PUBLIC "$<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/api/include>"
                             PRIVATE "${PROJECT_SOURCE_DIR}")
  target_include_directories(ackboard_api SYSTEM PRIVATE "${XXHASH_INCLUDE_DIR}" "${RANDOM123_INCLUDE_DIR}")
  target_compile_features(ackboard_api INTERFACE cxx_std_17)
  target_compile_definitions(ackboard_api PRIVATE ACKBOARD_VERSION="${PROJECT_VERSION}")
  target_compile_options(ackboard_api PRIVATE -O0)  # it only copies results
  target_link_libraries(ackboard_api PRIVATE Threads::Threads $<BUILD_INTERFACE:ackboard_warnings>)
endif()
if(NOT ACKBOARD_PROGRAMS)
  set_target_properties(ackboard_levels PROPERTIES EXCLUDE_FROM_ALL ON)
  include(cmake/install_library.cmake)
  return()
endif()

# All of cli but its main is a library, so that tests can reach it.
file(GLOB_RECURSE cli_sources CONFIGURE_DEPENDS cli/*.cpp)
list(FILTER cli_sources EXCLUDE REGEX "/cli/main[.]cpp$")

# `ackboard try` is a library beside cli. Where it is not built, a file of cli says how to get it.
set(try_libraries)
if(ackboard_has_try)
  file(GLOB_RECURSE try_sources CONFIGURE_DEPENDS try/*.cpp)
  ackboard_library(ackboard_try SOURCES ${try_sources} LINK ackboard_io OpenSSL::SSL OpenSSL::Crypto Boost::headers)
  ackboard_embed(ackboard_try own_worker_files "${PROJECT_SOURCE_DIR}/try/model/steps_worker.py")
  set(provider "${PROJECT_SOURCE_DIR}/try/services/provider")
  ackboard_embed(ackboard_try provider_files "${provider}/stripe_objects.json" "${provider}/redirect/stripe_to_mock.cjs"
                 "${provider}/redirect/sitecustomize.py")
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
# The JavaScript API has no command line, and writes no pages, schemas or catalogs.
set(for_browsers OFF)
if(EMSCRIPTEN AND NOT ACKBOARD_FOR_NODE)
  set(for_browsers ON)
  list(FILTER cli_sources EXCLUDE REGEX
       "/cli/((fix|import|new|page|schema|sweep)/.*|catalog.*|(check|page|parts/merge|trace/.*)_command|command_line|help_layout|without_try|report/html_report)[.]cpp$")
endif()

ackboard_library(ackboard_cli QUICK $<IF:$<BOOL:${ackboard_is_sanitized}>,-Og,-O0> SOURCES ${cli_sources}
                 LINK ackboard_levels ${try_libraries} CLI11::CLI11)
target_compile_definitions(ackboard_cli PRIVATE ACKBOARD_VERSION="${PROJECT_VERSION}")
if(NOT for_browsers)
  target_link_libraries(ackboard_cli PRIVATE yaml::yaml)
  file(GLOB page_files CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/web/page/*")
  ackboard_embed(ackboard_cli page_files ${page_files})
  ackboard_embed(ackboard_cli starter_files "${PROJECT_SOURCE_DIR}/cli/new/starter.json")
endif()

# As calls, ASan's checks compile faster and run slower than inline ones. The tests spend little time in these libraries.
if(ackboard_is_sanitized AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  foreach(library ackboard_cli ${try_libraries})
    target_compile_options(${library} PRIVATE --param=asan-instrumentation-with-call-threshold=0)
  endforeach()
endif()

add_executable(ackboard cli/main.cpp)
target_link_libraries(ackboard PRIVATE ackboard_cli ackboard_warnings)
ackboard_link_first(ackboard ${core})
if(TARGET ackboard_api)
  add_dependencies(ackboard ackboard_api)  # so that `cmake --install` works once the command is built
endif()

# The player: logic <- views <- app. Its logic knows no ImGui, its views know no window.
if(ackboard_has_player)
  file(GLOB player_logic_sources CONFIGURE_DEPENDS gui/logic/*.cpp)
  file(GLOB player_view_sources CONFIGURE_DEPENDS gui/views/*.cpp)
  ackboard_library(ackboard_player_logic QUICK -Og SOURCES ${player_logic_sources}
                   LINK ackboard_levels Boost::program_options Boost::locale)
  target_include_directories(ackboard_player_logic SYSTEM PRIVATE "${STB_INCLUDE_DIR}")
  ackboard_library(ackboard_player_views QUICK -Og SOURCES ${player_view_sources} LINK ackboard_player_logic PkgConfig::IMGUI)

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
  ackboard_library(ackboard_player_app QUICK -Og SOURCES ${player_app_sources}
                   LINK ackboard_player_views glfw OpenGL::OpenGL OpenGL::EGL ${CMAKE_DL_LIBS})
  target_compile_definitions(ackboard_player_app PRIVATE ACKBOARD_VERSION="${PROJECT_VERSION}")
  add_executable(ackboard-player "${player_main_source}")
  target_link_libraries(ackboard-player PRIVATE ackboard_player_app ackboard_warnings)
  ackboard_link_first(ackboard-player ${core})
endif()

if(ACKBOARD_STATIC)
  target_link_options(ackboard PRIVATE -static)
endif()
if(NOT EMSCRIPTEN)
  include(cmake/install_library.cmake)
  include(cmake/install.cmake)
endif()

include(cmake/tests.cmake)
