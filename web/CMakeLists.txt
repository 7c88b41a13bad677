# Debian's emscripten does not find Debian's node packages by itself.
set(link_environment NODE_PATH=/usr/share/nodejs:/usr/lib/nodejs)
# wasm-opt takes most of a link. With jemalloc it is a quarter faster, and writes the same file.
set(jemalloc "/usr/lib/${CMAKE_HOST_SYSTEM_PROCESSOR}-linux-gnu/libjemalloc.so.2")
if(EXISTS "${jemalloc}")
  string(APPEND link_environment " LD_PRELOAD=${jemalloc}")
endif()
set_property(GLOBAL PROPERTY RULE_LAUNCH_LINK "${CMAKE_COMMAND} -E env ${link_environment}")

# The whole command as a package for npm, in build/node/npm: a build of its own, in which every file can catch exceptions.
option(ACKBOARD_FOR_NODE "Build the command for node, and nothing for browsers" OFF)
if(ACKBOARD_FOR_NODE)
  set(package "${PROJECT_BINARY_DIR}/npm")
  target_link_options(ackboard PRIVATE -sNODERAWFS=1 -sALLOW_MEMORY_GROWTH=1 -sMAXIMUM_MEMORY=4GB -sENVIRONMENT=node -sEXIT_RUNTIME=1
    -sMODULARIZE=1 -sEXPORTED_RUNTIME_METHODS=ENV,FS -sTOTAL_STACK=8MB)
  set_target_properties(ackboard PROPERTIES OUTPUT_NAME engine RUNTIME_OUTPUT_DIRECTORY "${package}")
  configure_file("${PROJECT_SOURCE_DIR}/package/npm/package.json.in" "${package}/package.json" @ONLY)
  foreach(file package/npm/ackboard.cjs package/npm/README.md LICENSE)
    configure_file("${PROJECT_SOURCE_DIR}/${file}" "${package}" COPYONLY)
  endforeach()
  return()
endif()

# The command is not built for browsers: ackboard_cli lacks most of it there.
set_target_properties(ackboard PROPERTIES EXCLUDE_FROM_ALL ON)

# Small, but for the engine: to link it for size as well would make it a third slower.
set(CMAKE_CXX_FLAGS_RELEASE "-O3 -DNDEBUG")

# What a browser gets, in build/web/site; all of Ackboard that differs there lies in this folder.
set(site "${PROJECT_BINARY_DIR}/site")
file(MAKE_DIRECTORY "${site}")

# To catch exceptions costs a third of the size, and in a browser time too. So only these files can; from all others an
# exception flies on to JavaScript, where it ends the call. Those that nobody catches are faults of ours, or no memory.
set(catching levels/level/board_code.cpp cli/progress.cpp gui/logic/settings.cpp)
set(others io/files/whole_file.cpp gui/logic/background_search.cpp)
list(TRANSFORM catching PREPEND "${PROJECT_SOURCE_DIR}/")
list(TRANSFORM others PREPEND "${PROJECT_SOURCE_DIR}/")
set(libraries ackboard_io ackboard_levels ackboard_cli)
if(ackboard_has_player)
  list(APPEND libraries ackboard_player_logic)
endif()
set_source_files_properties(${catching} TARGET_DIRECTORY ${libraries} PROPERTIES COMPILE_OPTIONS -fexceptions)
set_source_files_properties(engine.cpp PROPERTIES COMPILE_OPTIONS "-fexceptions;-Oz")
# Each by itself, so that it is left out where a program brings its own.
list(APPEND others "${PROJECT_BINARY_DIR}/catalog_files.cpp")
set_source_files_properties(${others} TARGET_DIRECTORY ${libraries} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
add_link_options(-fexceptions)
# A scenario may come from a link, and what it may take is a few hundred megabytes and seconds.
target_compile_definitions(ackboard_explain PUBLIC ACKBOARD_MOST_SHOWN_JOBS=20000 ACKBOARD_MOST_SHOWN_EVENTS=200000)

target_compile_definitions(ackboard_cli PUBLIC ACKBOARD_JSON_ONLY)

# The engine as a module for pages, for workers and for node; `runner` is the same with run() alone.
foreach(engine engine runner)
  add_executable(${engine} engine.cpp)
  target_link_libraries(${engine} PRIVATE ackboard_cli ackboard_warnings)
  target_link_options(${engine} PRIVATE --no-entry -sMODULARIZE=1 -sEXPORT_ES6=1 -sUSE_ES6_IMPORT_META=1 -sFILESYSTEM=0
    -sALLOW_MEMORY_GROWTH=1 -sENVIRONMENT=web,worker -sEXPORTED_RUNTIME_METHODS=ccall)
  set_target_properties(${engine} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${site}")
endforeach()
target_compile_definitions(runner PRIVATE ACKBOARD_RUNS_ONLY)
target_link_options(runner PRIVATE -Oz -sBINARYEN_EXTRA_PASSES=-Oz)  # A page loads it for a single run.

# The player. Its fonts have Latin letters and the signs that the player shows.
if(ackboard_has_player)
  find_program(SUBSET_PROGRAM pyftsubset REQUIRED)
  set(signs "U+0020-007E,U+00A0-00FF,U+2010-2026,U+2190-2193,U+21C4,U+21E4,U+2212,U+2264-2265,U+25A0,U+25B2,U+25B6,U+25C0"
      ",U+25C6,U+2605-2606,U+2713,U+2717")
  string(CONCAT signs ${signs})
  set(font_folder /usr/share/fonts/truetype/dejavu)
  add_executable(player player.cpp page_files.cpp background_search.cpp catalogs.cpp no_iconv.cpp)
  # Those who play in English need no catalog, so each is a file of its own.
  list(TRANSFORM catalogs REPLACE ".*/(.*)\\.po" "\"\\1\"" OUTPUT_VARIABLE codes)
  list(JOIN codes "," codes)
  set_source_files_properties(catalogs.cpp PROPERTIES COMPILE_DEFINITIONS "ACKBOARD_LANGUAGES=${codes}")
  target_include_directories(player PRIVATE "${PROJECT_SOURCE_DIR}")
  foreach(font DejaVuSans.ttf DejaVuSans-Bold.ttf)
    add_custom_command(OUTPUT "${PROJECT_BINARY_DIR}/${font}"
      COMMAND "${SUBSET_PROGRAM}" "${font_folder}/${font}" "--unicodes=${signs}" "--layout-features=" --no-hinting --no-glyph-names
              "--output-file=${PROJECT_BINARY_DIR}/${font}"
      DEPENDS "${CMAKE_CURRENT_LIST_FILE}" VERBATIM)
    target_sources(player PRIVATE "${PROJECT_BINARY_DIR}/${font}")
    target_link_options(player PRIVATE "--embed-file=${PROJECT_BINARY_DIR}/${font}@${font_folder}/${font}")
  endforeach()
  target_link_libraries(player PRIVATE ackboard_player_views ackboard_warnings)
  target_link_options(player PRIVATE --no-entry -sMODULARIZE=1 -sEXPORT_ES6=1 -sUSE_ES6_IMPORT_META=1 -sFILESYSTEM=1
    -sALLOW_MEMORY_GROWTH=1 -sINITIAL_MEMORY=33554432 -sENVIRONMENT=web,worker -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2
    -sEXPORTED_RUNTIME_METHODS=ccall -Oz -sBINARYEN_EXTRA_PASSES=-Oz)  # a second pass saves another 6 kB
  target_compile_options(player PRIVATE -Oz)
  set_target_properties(player PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${site}")
endif()

# What is served as it is.
file(GLOB served CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/*.js" "${CMAKE_CURRENT_SOURCE_DIR}/*.d.ts"
                                   "${CMAKE_CURRENT_SOURCE_DIR}/*.html")
add_custom_target(web_files ALL COMMAND "${CMAKE_COMMAND}" -E copy_if_different ${served} "${site}"
  COMMAND "${CMAKE_COMMAND}" -E copy_if_different ${compiled_catalogs} "${site}"
  COMMAND gzip -9nkf "${site}/runner.wasm"  # for pages that are one file
  DEPENDS ${compiled_catalogs} runner VERBATIM)
