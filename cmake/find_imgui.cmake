# Finds Dear ImGui. Sets imgui_version (empty if ImGui is missing) and defines the target PkgConfig::IMGUI.
#
# It looks for the files themselves because packagers differ: Debian ships only a pkg-config file, and conda-forge only a
# CMake package that also requires SDL2 and Vulkan. pkg-config adds places to look, after CMAKE_PREFIX_PATH.
find_package(PkgConfig QUIET)
if(PkgConfig_FOUND)
  pkg_check_modules(imgui_pc QUIET imgui)
endif()
find_path(IMGUI_INCLUDE_DIR imgui.h HINTS ${imgui_pc_INCLUDE_DIRS} PATH_SUFFIXES imgui)
find_library(IMGUI_LIBRARY imgui HINTS ${imgui_pc_LIBRARY_DIRS})

set(imgui_version "")
if(EXISTS "${IMGUI_INCLUDE_DIR}/imgui.h" AND IMGUI_LIBRARY)
  ackboard_imgui_version(imgui_version "${IMGUI_INCLUDE_DIR}")
  add_library(PkgConfig::IMGUI INTERFACE IMPORTED)
  target_include_directories(PkgConfig::IMGUI INTERFACE "${IMGUI_INCLUDE_DIR}")
  target_link_libraries(PkgConfig::IMGUI INTERFACE "${IMGUI_LIBRARY}")
  # Debian removes the copy of stb from Dear ImGui, and its pkg-config file names the separate library.
  if(IMGUI_LIBRARY IN_LIST imgui_pc_LINK_LIBRARIES)
    target_include_directories(PkgConfig::IMGUI INTERFACE ${imgui_pc_INCLUDE_DIRS})
    target_link_libraries(PkgConfig::IMGUI INTERFACE ${imgui_pc_LINK_LIBRARIES})
  endif()
endif()
