# The toolchain of the presets `web` and `node`: the Emscripten and the Binaryen that `./dev setup web` installs.
get_filename_component(tools "${CMAKE_CURRENT_LIST_DIR}/../build" ABSOLUTE)
file(GLOB platform "${tools}/emscripten/lib/emscripten-*/cmake/Modules/Platform/Emscripten.cmake")
if(NOT platform)
  message(FATAL_ERROR "Emscripten is not in ${tools}/emscripten. `./dev setup web` installs it.")
endif()
include("${platform}")
set(WASM_OPT "${tools}/binaryen/bin/wasm-opt")
