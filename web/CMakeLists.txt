set(write_notices "${PROJECT_SOURCE_DIR}/package/notices.py" --emscripten "${EMSCRIPTEN_ROOT_PATH}")

# The preset `node` builds the whole command as an npm package, in build/node/npm.
if(ACKBOARD_FOR_NODE)
  set(package "${PROJECT_BINARY_DIR}/npm")
  target_link_options(ackboard PRIVATE -sNODERAWFS=1 -sALLOW_MEMORY_GROWTH=1 -sMAXIMUM_MEMORY=4GB -sENVIRONMENT=node -sEXIT_RUNTIME=1
    -sMODULARIZE=1 -sEXPORTED_RUNTIME_METHODS=ENV,FS -sSTACK_SIZE=8MB)
  set_target_properties(ackboard PROPERTIES OUTPUT_NAME engine RUNTIME_OUTPUT_DIRECTORY "${package}")
  configure_file("${PROJECT_SOURCE_DIR}/package/npm/package.json.in" "${package}/package.json" @ONLY)
  foreach(file package/npm/ackboard.cjs package/npm/README.md LICENSE)
    configure_file("${PROJECT_SOURCE_DIR}/${file}" "${package}" COPYONLY)
  endforeach()
  add_custom_target(notices COMMAND ${write_notices} node --out "${package}/licenses.txt" VERBATIM)
  add_dependencies(ackboard notices)
  return()
endif()

# The rest of this file builds what a browser gets, in build/web/site.
set(site "${PROJECT_BINARY_DIR}/site")
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${site}")
file(MAKE_DIRECTORY "${site}")

# The libraries are compiled for size. Linking the engine for size too would make it a third slower.
set(CMAKE_CXX_FLAGS_RELEASE "-O3 -DNDEBUG")
add_compile_options(-Oz)
add_link_options(--no-entry -fexceptions -sMODULARIZE=1 -sEXPORT_ES6=1 -sALLOW_MEMORY_GROWTH=1
                 -sENVIRONMENT=web,worker -sEXPORTED_RUNTIME_METHODS=ccall -sSTACK_SIZE=5MB)

# Support for catching exceptions makes code a third larger, so only the files that must catch have it. Any other
# exception is a bug or a lack of memory, and ends the call from JavaScript.
set_source_files_properties(engine.cpp ../levels/level/board_code.cpp DIRECTORY . ../levels PROPERTIES COMPILE_OPTIONS -fexceptions)

# A scenario may come from a link, so these limits keep it to a few hundred megabytes and a few seconds.
target_compile_definitions(ackboard_explain PUBLIC ACKBOARD_MOST_SHOWN_JOBS=20000 ACKBOARD_MOST_SHOWN_EVENTS=200000)

# Links a program for the smallest download, and optimizes the finished file once more. That pass sorts the functions by
# name, so the instances of a template are neighbors, which gzip compresses better.
function(web_link_for_size target)
  set(file "$<TARGET_FILE_DIR:${target}>/${target}.wasm")
  target_link_options(${target} PRIVATE -Oz --profiling-funcs)
  add_custom_command(TARGET ${target} POST_BUILD
                     COMMAND "${WASM_OPT}" --enable-bulk-memory --enable-sign-ext --enable-mutable-globals
                             --enable-nontrapping-float-to-int --flatten --rereloop -Oz -Oz --reorder-functions-by-name
                             --strip-debug "${file}" -o "${file}")
endfunction()

# `engine` is the JavaScript API. `runner` has only run(), for a page that needs nothing else.
foreach(engine engine runner)
  add_executable(${engine} engine.cpp)
  ackboard_target(${engine})
  target_link_libraries(${engine} PRIVATE ackboard_report)
  target_link_options(${engine} PRIVATE -sFILESYSTEM=0)
endforeach()
target_compile_definitions(runner PRIVATE ACKBOARD_RUNS_ONLY)
web_link_for_size(runner)
# The first link compiles Emscripten's own libraries. A second link would only wait for that, and then warn about the wait.
add_dependencies(engine runner)

# Adds a target that installs the packages of an npm project, and adds them to the site's license notices.
find_program(NPM_PROGRAM npm REQUIRED)
function(web_npm_project target folder)
  set(installed "${folder}/node_modules/.package-lock.json")
  add_custom_command(OUTPUT "${installed}" COMMAND "${NPM_PROGRAM}" ci --no-audit --no-fund --ignore-scripts
    DEPENDS "${folder}/package-lock.json" WORKING_DIRECTORY "${folder}" VERBATIM)
  add_custom_target(${target} DEPENDS "${installed}")
  add_dependencies(notices ${target})
  set_property(TARGET notices APPEND PROPERTY npm_projects "${folder}")
endfunction()
add_custom_target(notices ALL COMMAND ${write_notices} site --out "${site}/licenses.txt" --npm "$<TARGET_PROPERTY:notices,npm_projects>"
  COMMAND_EXPAND_LISTS VERBATIM)
web_npm_project(theme_packages "${PROJECT_SOURCE_DIR}/package/theme")

if(ackboard_has_player)
  add_executable(player player.cpp page_files.cpp background_search.cpp catalogs.cpp no_iconv.cpp)
  ackboard_target(player)
  set_target_properties(player PROPERTIES UNITY_BUILD OFF)
  target_link_libraries(player PRIVATE ackboard_player_views)
  target_link_options(player PRIVATE -sFILESYSTEM=0 -sINITIAL_MEMORY=33554432 -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2)
  web_link_for_size(player)
  # Emscripten leaves out the functions that EM_JS calls, unless they are listed.
  file(WRITE "${PROJECT_BINARY_DIR}/js-functions.json" [=[["$stringToNewUTF8"]]=])
  target_link_options(player PRIVATE -sEXPORTED_RUNTIME_METHODS=ccall,UTF8ToString
                                     "-sDEFAULT_LIBRARY_FUNCS_TO_INCLUDE=@${PROJECT_BINARY_DIR}/js-functions.json")

  # The player brings its own versions of these files, and has no command line. The linker can skip a file only if it is a unit of its own.
  set_source_files_properties(../io/files/whole_file.cpp ../gui/logic/background_search.cpp "${PROJECT_BINARY_DIR}/gui/catalog_files.cpp"
                              ../gui/logic/command_line.cpp DIRECTORY ../io ../gui PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

  # A browser downloads a translation only when it is chosen.
  list(TRANSFORM compiled_catalogs REPLACE ".*/(.*)\\.mo" "\"\\1\"" OUTPUT_VARIABLE codes)
  list(JOIN codes "," codes)
  set_source_files_properties(catalogs.cpp PROPERTIES COMPILE_DEFINITIONS "ACKBOARD_LANGUAGES=${codes}")

  # The fonts keep only Latin letters and the signs that the player shows.
  find_program(SUBSET_PROGRAM pyftsubset REQUIRED)
  string(CONCAT signs "U+0020-007E,U+00A0-00FF,U+2010-2026,U+2190-2193,U+21E4,U+2212,U+2264-2265,U+25A0,U+25B2,"
                      "U+25B6,U+25C0,U+25C6,U+2605-2606,U+2713,U+2717")
  foreach(path opentype/inter/Inter-Regular.otf opentype/inter/Inter-SemiBold.otf truetype/dejavu/DejaVuSansMono.ttf)
    get_filename_component(font "${path}" NAME)
    if(font MATCHES Mono)
      set(signs U+0020-007E)  # code is in ASCII
    endif()
    add_custom_command(OUTPUT "${PROJECT_BINARY_DIR}/${font}"
      COMMAND "${SUBSET_PROGRAM}" "/usr/share/fonts/${path}" "--unicodes=${signs}" "--layout-features=" --no-hinting --desubroutinize --no-glyph-names
              --drop-tables+=MATH,GDEF,GPOS,GSUB,FFTM "--output-file=${PROJECT_BINARY_DIR}/${font}"
      DEPENDS "${CMAKE_CURRENT_LIST_FILE}" VERBATIM)
    list(APPEND fonts "${PROJECT_BINARY_DIR}/${font}")
  endforeach()
  ackboard_generate(player font_files embed_files.cmake ${fonts})

  # The playground has an engine of its own, with repairs and diagrams and without levels.
  add_executable(playground-engine playground/engine.cpp ../gui/logic/board_link.cpp ../gui/logic/deflate.cpp)
  ackboard_target(playground-engine)
  target_link_libraries(playground-engine PRIVATE ackboard_report ZLIB::ZLIB)
  target_link_options(playground-engine PRIVATE -sFILESYSTEM=0 -sEXPORTED_FUNCTIONS=_playground_call)

  set(playground "${CMAKE_CURRENT_SOURCE_DIR}/playground")
  web_npm_project(playground_packages "${playground}")
  add_custom_target(playground ALL COMMAND node bundle.js "${site}" WORKING_DIRECTORY "${playground}" VERBATIM)
  add_dependencies(playground playground_packages)
  add_dependencies(player runner)
  add_dependencies(playground-engine runner)
endif()

# These files are served unchanged.
file(GLOB served CONFIGURE_DEPENDS *.js *.d.ts *.html)
add_custom_target(web_files ALL COMMAND "${CMAKE_COMMAND}" -E copy_if_different ${served} ${compiled_catalogs} "${site}"
  COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/pack_runner.py" "${site}"
  DEPENDS ${compiled_catalogs} runner VERBATIM)
add_dependencies(web_files notices)
