# What Ackboard is built with, for a browser: the same packages as on this machine, but their headers by links (the
# folder that holds them has this machine's C library too), and their libraries from source. `./dev setup web` brings
# the sources; -D IMGUI_SOURCE=... and -D BOOST_SOURCE=... take others.

# With -Oz, Emscripten turns inlining off, which leaves a function for each small wrapper of the standard library. With
# inlining the code is smaller, runs faster and links faster.
add_compile_options(-finline-functions)

# Link-time optimization makes the player's download 6% smaller.
if(NOT ACKBOARD_FOR_NODE)
  add_compile_options(-flto)
  add_link_options(-flto)
endif()

# Binaryen 121 is the newest on conda-forge. Emscripten expects 123, but passes no option that 121 lacks.
add_link_options(-Wno-version-check)

# Boost 1.74 does not know that libc++ has removed std::unary_function.
add_compile_definitions(BOOST_NO_CXX98_FUNCTION_BASE=)

set(web_headers "${PROJECT_BINARY_DIR}/include")
file(MAKE_DIRECTORY "${web_headers}")
foreach(header xxhash.h utf8cpp nlohmann CLI boost)
  find_path(folder_of_${header} "${header}" PATHS /usr/include /usr/local/include /opt/homebrew/include
            NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH REQUIRED)
  file(CREATE_LINK "${folder_of_${header}}/${header}" "${web_headers}/${header}" SYMBOLIC)
endforeach()

set(XXHASH_INCLUDE_DIR "${web_headers}")
set(UTFCPP_INCLUDE_DIR "${web_headers}/utf8cpp")
foreach(name nlohmann_json::nlohmann_json CLI11::CLI11 Threads::Threads)
  add_library(${name} INTERFACE IMPORTED)
endforeach()

set(web_packages "${PROJECT_SOURCE_DIR}/build/sources" CACHE PATH "Where `./dev setup web` puts sources")
file(GLOB found_imgui "${web_packages}/imgui-*")
file(GLOB found_boost "${web_packages}/boost")
set(IMGUI_SOURCE "${found_imgui}" CACHE PATH "Dear ImGui: the folder that has imgui.cpp")
set(BOOST_SOURCE "${found_boost}" CACHE PATH "Boost: the folder that has libs/program_options/src")

function(web_package name)
  cmake_parse_arguments(ARG "" "" "SOURCES;INCLUDE;PRIVATE_INCLUDE;DEFINE" ${ARGN})
  string(REPLACE "::" "_" target "web_${name}")
  add_library(${target} STATIC ${ARG_SOURCES})
  target_include_directories(${target} SYSTEM PUBLIC "${web_headers}" ${ARG_INCLUDE} PRIVATE ${ARG_PRIVATE_INCLUDE})
  target_compile_definitions(${target} PUBLIC ${ARG_DEFINE})
  target_compile_options(${target} PRIVATE -w)
  add_library(${name} ALIAS ${target})
endfunction()

# Only the command reads YAML. The sources of LibYAML expect their version from their own build system.
if(ACKBOARD_FOR_NODE)
  set(YAML_SOURCE "${web_packages}/libyaml" CACHE PATH "LibYAML: the folder that has src/parser.c")
  if(NOT EXISTS "${YAML_SOURCE}/src/parser.c")
    message(FATAL_ERROR "The sources of LibYAML are not in ${YAML_SOURCE}. `./dev package` fetches them.")
  endif()
  enable_language(C)
  web_package(yaml::yaml INCLUDE "${YAML_SOURCE}/include" SOURCES "${YAML_SOURCE}/src/api.c"
              "${YAML_SOURCE}/src/reader.c" "${YAML_SOURCE}/src/scanner.c" "${YAML_SOURCE}/src/parser.c")
  target_compile_definitions(web_yaml_yaml PRIVATE YAML_VERSION_MAJOR=0 YAML_VERSION_MINOR=2 YAML_VERSION_PATCH=0
                                                   YAML_VERSION_STRING="0.2")
endif()

set(ackboard_has_player OFF)
if(IMGUI_SOURCE AND BOOST_SOURCE)
  include("${PROJECT_SOURCE_DIR}/cmake/supported_versions.cmake")
  ackboard_imgui_version(imgui_version "${IMGUI_SOURCE}")
  ackboard_version_problem(problem ImGui "${imgui_version}" "${IMGUI_SOURCE}")
  if(problem AND NOT ACKBOARD_PLAYER STREQUAL "OFF")
    message(FATAL_ERROR "${problem}. Pass other sources with -D IMGUI_SOURCE=FOLDER.")
  endif()
  set(ackboard_has_player ON)
  enable_language(C)
  set(zlib "${web_packages}/zlib")
  file(GLOB zlib_sources "${zlib}/*.c")
  list(FILTER zlib_sources EXCLUDE REGEX "/gz[a-z]*[.]c$")
  web_package(ZLIB::ZLIB INCLUDE "${zlib}" SOURCES ${zlib_sources} DEFINE NO_GZIP)  # gzip would add 9 kB of tables
  target_compile_options(web_ZLIB_ZLIB PRIVATE -Oz)
  find_program(MSGFMT_PROGRAM msgfmt REQUIRED)
  file(GLOB options_sources "${BOOST_SOURCE}/libs/program_options/src/*.cpp")
  web_package(Boost::program_options SOURCES ${options_sources})
  set_target_properties(web_Boost_program_options PROPERTIES UNITY_BUILD ${ACKBOARD_FAST_BUILD} UNITY_BUILD_BATCH_SIZE 16)
  # Its catalogs and what they need; no backend for the languages of an operating system.
  set(locale "${BOOST_SOURCE}/libs/locale/src")
  # Boost 1.80 to 1.87 keep the sources two folders deeper. Older releases have no util/encoding.cpp.
  set(locale_sources "${locale}")
  if(EXISTS "${locale}/boost/locale")
    set(locale_sources "${locale}/boost/locale")
  endif()
  file(GLOB locale_encoding "${locale_sources}/util/encoding.cpp")
  web_package(Boost::locale PRIVATE_INCLUDE "${locale}" SOURCES
              "${locale_sources}/shared/message.cpp" "${locale_sources}/shared/mo_lambda.cpp"
              "${locale_sources}/shared/ids.cpp" "${locale_sources}/encoding/codepage.cpp" ${locale_encoding})
  target_compile_definitions(web_Boost_locale PRIVATE BOOST_LOCALE_WITH_ICONV)  # see no_iconv.cpp
  set_target_properties(web_Boost_locale PROPERTIES UNITY_BUILD ${ACKBOARD_FAST_BUILD} UNITY_BUILD_BATCH_SIZE 16)
  # The player always loads its own fonts. ImGui's fallback font takes 10 kB of the download, and older releases have no
  # switch for it, so this copy lacks the one call that keeps it.
  file(READ "${IMGUI_SOURCE}/imgui_draw.cpp" imgui_draw)
  string(REPLACE "        AddFontDefault();" "        return false;" imgui_draw "${imgui_draw}")
  file(WRITE "${PROJECT_BINARY_DIR}/imgui_draw.new" "${imgui_draw}")
  configure_file("${PROJECT_BINARY_DIR}/imgui_draw.new" "${PROJECT_BINARY_DIR}/imgui_draw.cpp" COPYONLY)
  web_package(PkgConfig::IMGUI INCLUDE "${IMGUI_SOURCE}" "${IMGUI_SOURCE}/backends"
              DEFINE IMGUI_IMPL_OPENGL_ES3 IMGUI_DISABLE_METRICS_WINDOW SOURCES
              "${IMGUI_SOURCE}/imgui.cpp" "${PROJECT_BINARY_DIR}/imgui_draw.cpp" "${IMGUI_SOURCE}/imgui_tables.cpp"
              "${IMGUI_SOURCE}/imgui_widgets.cpp" "${IMGUI_SOURCE}/backends/imgui_impl_opengl3.cpp")
  set_source_files_properties("${IMGUI_SOURCE}/backends/imgui_impl_opengl3.cpp" PROPERTIES
                              COMPILE_OPTIONS "-include;${PROJECT_SOURCE_DIR}/web/known_gl_state.hpp")
endif()
