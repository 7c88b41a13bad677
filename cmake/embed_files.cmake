# Writes a C++ source that holds files, so that a program needs no file system at run time.
#
#   cmake -D "FILES=a.json;b.json" -D FUNCTION=design_files -D OUTPUT=design_files.cpp -P embed_files.cmake
#
# FUNCTION gives them in that order, each with its name without the extension; io/files/embedded.hpp declares it.
set(arrays "")
set(rows "")
set(number 0)
foreach(file IN LISTS FILES)
  get_filename_component(name "${file}" NAME_WE)
  # Bytes as numbers: string literals have a largest length, and the file may hold anything.
  file(READ "${file}" bytes HEX)
  string(REGEX REPLACE "([0-9a-f][0-9a-f])" "0x\\1," bytes "${bytes}")
  string(REGEX REPLACE "(0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,)" "\\1\n" bytes
         "${bytes}")
  string(APPEND arrays "constexpr unsigned char kBytes_${FUNCTION}_${number}[] = {\n${bytes}};\n")
  string(APPEND rows "      {\"${name}\", {reinterpret_cast<const char*>(kBytes_${FUNCTION}_${number}), "
                     "sizeof(kBytes_${FUNCTION}_${number})}},\n")
  math(EXPR number "${number} + 1")
endforeach()
file(WRITE "${OUTPUT}.new"
"// Written by cmake/embed_files.cmake from ${number} files; do not edit it.
#include \"io/files/embedded.hpp\"

namespace ackboard {
namespace {

${arrays}
}  // namespace

std::span<const EmbeddedFile> ${FUNCTION}() {
  static const EmbeddedFile files[] = {
${rows}  };
  return files;
}

}  // namespace ackboard
")
file(RENAME "${OUTPUT}.new" "${OUTPUT}")
