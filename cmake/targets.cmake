# The functions with which each folder declares its targets.

# A build folder keeps its first choice. Otherwise installing ccache would rebuild everything.
if(NOT DEFINED CCACHE_PROGRAM)
  find_program(CCACHE_PROGRAM ccache)
endif()
mark_as_advanced(CCACHE_PROGRAM)
if(CCACHE_PROGRAM AND PROJECT_IS_TOP_LEVEL AND NOT DEFINED CMAKE_CXX_COMPILER_LAUNCHER)
  # ccache needs these settings to cache a file that uses a precompiled header, and to share it between clones.
  set(CMAKE_CXX_COMPILER_LAUNCHER env "CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}"
      CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime "${CCACHE_PROGRAM}")
  add_compile_options("$<$<CXX_COMPILER_ID:GNU>:-fpch-preprocess>"
                      "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")
endif()
if(NOT ACKBOARD_FAST_BUILD OR EMSCRIPTEN)
  set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
endif()
# xxHash forces inlining through function pointers, which g++ cannot do at -Og. Only the engine at -O3 turns that back on.
add_compile_definitions(XXH_NO_INLINE_HINTS)
if(NOT ACKBOARD_OPTIMIZE_ALL)
  add_compile_options(-Og)
  # To keep the first build short, g++ collects no garbage below 1 GiB. That saves 7% and does not change the code.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1048576>)
endif()

# Gives a target the project's include path, warnings and unity batches. The files of a batch are one translation unit,
# so names in unnamed namespaces must be unique within a target.
function(ackboard_target target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${ACKBOARD_FAST_BUILD} UNITY_BUILD_BATCH_SIZE 40)
  target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_compile_options(${target} PRIVATE -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wshadow
                                           -Wold-style-cast -Wnon-virtual-dtor $<$<BOOL:${ACKBOARD_WERROR}>:-Werror>)
  # WebAssembly has 32-bit iterator offsets, so each unsigned index would warn. No vector there is long enough to overflow one.
  if(EMSCRIPTEN)
    target_compile_options(${target} PRIVATE -Wno-sign-conversion)
  endif()
  # Older releases of Catch2 use __COUNTER__, which clang 22 reports as an extension at each test case.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 22)
    target_compile_options(${target} PRIVATE -Wno-c2y-extensions)
  endif()
endfunction()

# ackboard_library(NAME [SOURCES GLOB...] [EXCEPT GLOB...] [LINK LIBRARY...] [OPTIMIZE FLAG...] [PRECOMPILE HEADER...])
#
# Adds the static library ackboard_NAME. A glob also matches in subfolders, and the default is *.cpp.
# OPTIMIZE replaces the build's optimization level. Such a library cannot use the shared precompiled header.
# PRECOMPILE gives the library a precompiled header of its own.
function(ackboard_library name)
  cmake_parse_arguments(ARG "" "" "SOURCES;EXCEPT;LINK;OPTIMIZE;PRECOMPILE" ${ARGN})
  if(NOT ARG_SOURCES)
    set(ARG_SOURCES *.cpp)
  endif()
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${ARG_SOURCES})
  if(ARG_EXCEPT)
    file(GLOB_RECURSE excepted CONFIGURE_DEPENDS ${ARG_EXCEPT})
    list(REMOVE_ITEM sources ${excepted})
  endif()
  add_library(ackboard_${name} STATIC ${sources})
  ackboard_target(ackboard_${name})
  target_link_libraries(ackboard_${name} PUBLIC ${ARG_LINK})
  if(ARG_OPTIMIZE)
    target_compile_options(ackboard_${name} PRIVATE ${ARG_OPTIMIZE})
  elseif(ARG_PRECOMPILE)
    target_precompile_headers(ackboard_${name} PRIVATE ${ARG_PRECOMPILE})
  elseif(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_precompile_headers(ackboard_${name} REUSE_FROM ackboard_precompiled)
  endif()
endfunction()

# ackboard_hot_files(TARGET FILE...)
#
# Optimizes files outside the engine that run for each event or row, also in a release build without ACKBOARD_OPTIMIZE_ALL.
# They cannot use the precompiled header, so they form one unit, which reads the library headers only once.
function(ackboard_hot_files target)
  if(NOT CMAKE_BUILD_TYPE STREQUAL "Release" OR ACKBOARD_OPTIMIZE_ALL)
    return()
  endif()
  set(units ${ARGN})
  if(ACKBOARD_FAST_BUILD)
    set_source_files_properties(${ARGN} PROPERTIES HEADER_FILE_ONLY ON)
    list(TRANSFORM ARGN REPLACE ".+" "#include \"${CMAKE_CURRENT_SOURCE_DIR}/\\0\"\n" OUTPUT_VARIABLE includes)
    list(JOIN includes "" includes)
    set(units "${CMAKE_CURRENT_BINARY_DIR}/hot_files.cxx")
    file(CONFIGURE OUTPUT "${units}" CONTENT "${includes}")
    target_sources(${target} PRIVATE "${units}")
  endif()
  set_source_files_properties(${units} PROPERTIES COMPILE_OPTIONS -O2 SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

# ackboard_unity_groups(TARGET PATTERN...)
#
# Replaces the target's batches with one unit for each regular expression, which matches the start of a path in this folder.
function(ackboard_unity_groups target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  get_target_property(sources ${target} SOURCES)
  foreach(source IN LISTS sources)
    file(RELATIVE_PATH path "${CMAKE_CURRENT_SOURCE_DIR}" "${source}")
    set(group others)
    foreach(pattern IN LISTS ARGN)
      if(path MATCHES "^(${pattern})")
        string(MAKE_C_IDENTIFIER "${pattern}" group)
        break()
      endif()
    endforeach()
    set_source_files_properties("${source}" PROPERTIES UNITY_GROUP ${group})
  endforeach()
endfunction()

# ackboard_embed(TARGET FUNCTION GLOB...)
#
# Compiles files into a library, where FUNCTION returns them (io/files/embedded.hpp).
function(ackboard_embed target function)
  file(GLOB files CONFIGURE_DEPENDS ${ARGN})
  ackboard_generate(${target} ${function} embed_files.cmake ${files})
endfunction()

# ackboard_generate(TARGET NAME SCRIPT FILE...)
#
# Adds NAME.cpp to a library. The script, which is in this folder, writes it from the files.
function(ackboard_generate target name script)
  set(output "${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp")
  set(script "${PROJECT_SOURCE_DIR}/cmake/${script}")
  add_custom_command(OUTPUT "${output}"
    COMMAND "${CMAKE_COMMAND}" -D "FILES=${ARGN}" -D "FUNCTION=${name}" -D "OUTPUT=${output}" -P "${script}"
    DEPENDS ${ARGN} "${script}" COMMENT "Embedding ${name}" VERBATIM)
  target_sources(${target} PRIVATE "${output}")
  # Without a target of its own, the command would wait for every library that this one links.
  add_custom_target(ackboard_${name} DEPENDS "${output}")
  add_dependencies(${target} ackboard_${name})
endfunction()

# Adds a target that only precompiles a header, for other targets to reuse.
function(ackboard_precompile target header)
  file(CONFIGURE OUTPUT empty.cpp CONTENT "")
  add_library(${target} OBJECT EXCLUDE_FROM_ALL "${CMAKE_CURRENT_BINARY_DIR}/empty.cpp")
  ackboard_target(${target})
  target_link_libraries(${target} PRIVATE ackboard_headers ${ARGN})
  target_precompile_headers(${target} PRIVATE "<${header}>")
  # g++ recognizes a `#pragma once` file by its bytes, so ccache must not reuse this header after a comment has changed.
  if(CCACHE_PROGRAM AND CMAKE_CXX_COMPILER_LAUNCHER)
    set_target_properties(${target} PROPERTIES CXX_COMPILER_LAUNCHER "env;CCACHE_DEPEND=1;${CMAKE_CXX_COMPILER_LAUNCHER}")
  endif()
endfunction()

add_library(ackboard_headers INTERFACE)
target_include_directories(ackboard_headers SYSTEM INTERFACE "${XXHASH_INCLUDE_DIR}")
target_link_libraries(ackboard_headers INTERFACE Threads::Threads nlohmann_json::nlohmann_json)
ackboard_precompile(ackboard_precompiled cmake/precompiled.hpp)
