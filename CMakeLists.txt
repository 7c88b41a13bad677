cmake_minimum_required(VERSION 4.4)

# These defaults come before project(), so that they override CMake's own (-O3) and yield to a preset or a -D.
if(CMAKE_SOURCE_DIR STREQUAL CMAKE_CURRENT_SOURCE_DIR)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release or Debug")
  set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG" CACHE STRING "Flags of a release build")
endif()

project(Ackboard VERSION 0.4.0 LANGUAGES CXX
        DESCRIPTION "A deterministic simulator of at-least-once message delivery")

if(NOT ackboard_oldest_gcc)  # cmake/linux_arm64.cmake names its own
  set(ackboard_oldest_gcc 16)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS ackboard_oldest_gcc)
  message(FATAL_ERROR "Ackboard needs GCC ${ackboard_oldest_gcc} or later, and ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}. "
                      "docs/install.md shows how to get it. Then configure a new build folder.")
endif()

# A project that adds Ackboard with FetchContent gets only the library.
option(ACKBOARD_PROGRAMS "Build the programs, and not only the library" ${PROJECT_IS_TOP_LEVEL})
option(ACKBOARD_TESTS "Build the tests" ${ACKBOARD_PROGRAMS})
option(ACKBOARD_BENCHMARKS "Build the benchmarks" OFF)
option(ACKBOARD_FUZZERS "Build the fuzzers, which need the compiler and the flags of the preset `fuzz`" OFF)
option(ACKBOARD_FAST_BUILD "Compile many files as one unit, with precompiled headers" ON)
option(ACKBOARD_OPTIMIZE_ALL "Optimize everything fully; OFF uses -Og outside the engine and compiles much faster" ON)
option(ACKBOARD_STATIC "Link ackboard so that it needs no library of the system" OFF)
option(ACKBOARD_WERROR "Treat warnings as errors" OFF)
option(ACKBOARD_FOR_NODE "With Emscripten: build the command for Node, and nothing for browsers" OFF)
set(ACKBOARD_PLAYER AUTO CACHE STRING "Build the player: ON, OFF, or AUTO if its libraries are installed")
set(ACKBOARD_TRY AUTO CACHE STRING "Build the command `try`: ON, OFF, or AUTO if its libraries are installed")
set_property(CACHE ACKBOARD_PLAYER ACKBOARD_TRY PROPERTY STRINGS AUTO ON OFF)
if(NOT ACKBOARD_PROGRAMS)
  set(ACKBOARD_PLAYER OFF)
  set(ACKBOARD_TRY OFF)
  set(ACKBOARD_TESTS OFF)
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are no modules, and a scanned file cannot join a unity batch
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")

# Compilers and processors differ in whether they fuse a multiplication and an addition. That changes the last bit of a
# result, and so the fingerprint of a run. For the same reason, never use -march=native or -ffast-math.
add_compile_options(-ffp-contract=off)
# Linux on ARM has an unsigned char. The tests run where it is signed, so bytes above 127 must compare as they do there.
if(CMAKE_SYSTEM_PROCESSOR MATCHES "^(aarch64|arm)")
  add_compile_options(-fsigned-char)
endif()

if(EMSCRIPTEN)
  include(web/packages.cmake)
else()
  include(cmake/packages.cmake)
endif()
include(cmake/targets.cmake)
include(cmake/address.cmake)

# A folder may use only the folders above it. tests/repository/layers_test.cpp checks the includes.
add_subdirectory(sim)
add_subdirectory(io)
add_subdirectory(explain)
add_subdirectory(verdict)
if(NOT EMSCRIPTEN)
  add_subdirectory(api)
endif()
if(NOT ACKBOARD_PROGRAMS)
  return()
endif()

add_subdirectory(levels)
if(ackboard_has_try)
  add_subdirectory(try)
endif()
add_subdirectory(report)
if(NOT EMSCRIPTEN OR ACKBOARD_FOR_NODE)
  add_subdirectory(cli)
endif()
if(ackboard_has_player)
  add_subdirectory(gui)
endif()

if(EMSCRIPTEN)
  add_subdirectory(web)
else()
  include(cmake/install.cmake)
  enable_testing()
  add_subdirectory(tests)
endif()
