# The player's logic does not use ImGui, and its views do not use a window.
ackboard_library(player_logic SOURCES logic/*.cpp LINK ackboard_levels Boost::program_options Boost::locale ZLIB::ZLIB)
ackboard_library(player_views SOURCES views/*.cpp LINK ackboard_player_logic PkgConfig::IMGUI)
set_source_files_properties(views/fonts.cpp PROPERTIES COMPILE_DEFINITIONS
                            "ACKBOARD_FONT_DIR=\"${ACKBOARD_INTER_DIR}\";ACKBOARD_CODE_FONT_DIR=\"${ACKBOARD_CODE_FONT_DIR}\"")
ackboard_embed(ackboard_player_logic mini_board_files ../scenarios/mini-board.json)

# gettext checks and compiles the translations.
file(GLOB catalogs CONFIGURE_DEPENDS texts/*.po)
foreach(catalog IN LISTS catalogs)
  get_filename_component(language "${catalog}" NAME_WE)
  set(compiled "${CMAKE_CURRENT_BINARY_DIR}/${language}.mo")
  add_custom_command(OUTPUT "${compiled}" DEPENDS "${catalog}"
                     COMMAND "${MSGFMT_PROGRAM}" --check-format --check-header -o "${compiled}" "${catalog}" VERBATIM)
  list(APPEND compiled_catalogs "${compiled}")
endforeach()
ackboard_generate(ackboard_player_logic catalog_files embed_files.cmake ${compiled_catalogs})

# In a browser, web/ takes the place of app/.
if(EMSCRIPTEN)
  set(compiled_catalogs ${compiled_catalogs} PARENT_SCOPE)
  return()
endif()
ackboard_library(player_app SOURCES app/*.cpp EXCEPT app/main.cpp
                 LINK ackboard_player_views glfw OpenGL::GL PNG::PNG ${CMAKE_DL_LIBS})
# Only --screenshot needs EGL, which macOS lacks.
if(TARGET OpenGL::EGL)
  target_link_libraries(ackboard_player_app PUBLIC OpenGL::EGL)
  target_compile_definitions(ackboard_player_app PRIVATE ACKBOARD_HAS_EGL)
endif()
target_compile_definitions(ackboard_player_app PRIVATE ACKBOARD_VERSION="${PROJECT_VERSION}")
add_executable(ackboard-player app/main.cpp)
ackboard_target(ackboard-player)
target_link_libraries(ackboard-player PRIVATE ackboard_player_app)
