# Writes a C++ source that holds the level files, so that the library needs no file system at run time.
#
#   cmake -D OUTPUT=level_files.cpp -P embed_levels.cmake
#
# levels/data/levels.txt lists the names of the levels, one a line, in the order of play. "# Chapter: TITLE" begins a
# chapter. After "# Retired:" a line is "NAME ORIGINAL-NAME ORIGINAL-PLACE" of a file in ../retired. "# Path: NAME..." names
# the levels of the path. Another "#" begins a comment.
set(FOLDER "${CMAKE_CURRENT_LIST_DIR}/../levels/data")
file(STRINGS "${FOLDER}/levels.txt" lines)
set(arrays "")
set(rows "")
set(chapters "")
set(chapter "")
set(path_names "")
set(path "")
set(first 0)
set(number 0)
set(retired_rows "")
set(is_retired OFF)

# Bytes as numbers: string literals have a largest length, and the text may hold anything.
macro(add_text array file)
  file(READ "${file}" bytes HEX)
  string(REGEX REPLACE "([0-9a-f][0-9a-f])" "0x\\1," bytes "${bytes}")
  string(REGEX REPLACE "(0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,0x..,)" "\\1\n" bytes
         "${bytes}")
  string(APPEND arrays "constexpr unsigned char ${array}[] = {\n${bytes}};\n")
endmacro()

# Writes the row of the chapter that ends here.
macro(end_chapter)
  if(NOT chapter STREQUAL "")
    if(first EQUAL number)
      message(FATAL_ERROR "levels.txt has no level in the chapter \"${chapter}\".")
    endif()
    math(EXPR last "${number} - 1")
    string(APPEND chapters "      {R\"title(${chapter})title\", ${first}, ${last}},\n")
  endif()
endmacro()

foreach(line IN LISTS lines)
  if(line MATCHES "^# Chapter: *(.*[^ ]) *$")
    set(title "${CMAKE_MATCH_1}")
    end_chapter()
    set(chapter "${title}")
    set(first ${number})
    continue()
  endif()
  if(line MATCHES "^# Path: *(.*)$")
    separate_arguments(path_names UNIX_COMMAND "${CMAKE_MATCH_1}")
  endif()
  if(line MATCHES "^# Retired:")
    set(is_retired ON)
  endif()
  string(REGEX REPLACE "#.*" "" name "${line}")
  string(STRIP "${name}" name)
  if(name STREQUAL "")
    continue()
  endif()
  if(is_retired)
    if(NOT name MATCHES "^([^ ]+) +([^ ]+) +([0-9]+)$")
      message(FATAL_ERROR "levels.txt has the retired level \"${name}\"; expected NAME ORIGINAL-NAME ORIGINAL-PLACE.")
    endif()
    string(MAKE_C_IDENTIFIER "kRetired_${CMAKE_MATCH_1}" array)
    string(APPEND retired_rows "      {\"${CMAKE_MATCH_1}\", \"${CMAKE_MATCH_2}\", ${CMAKE_MATCH_3}, text_of(${array})},\n")
    add_text("${array}" "${FOLDER}/../retired/${CMAKE_MATCH_1}.json")
    continue()
  endif()
  if(NOT EXISTS "${FOLDER}/${name}.json")
    message(FATAL_ERROR "levels.txt names \"${name}\", but there is no ${name}.json beside it.")
  endif()
  if(chapter STREQUAL "")
    message(FATAL_ERROR "levels.txt names \"${name}\" before its first chapter; expected \"# Chapter: TITLE\" above it.")
  endif()
  add_text("kText${number}" "${FOLDER}/${name}.json")
  string(APPEND rows "      {\"${name}\", text_of(kText${number})},\n")
  list(FIND path_names "${name}" on_path)
  if(on_path GREATER -1)
    list(REMOVE_AT path_names ${on_path})
    string(APPEND path "${number}, ")
  endif()
  math(EXPR number "${number} + 1")
endforeach()
if(path_names)
  message(FATAL_ERROR "The path in levels.txt names \"${path_names}\", which is not a current level.")
endif()
end_chapter()
file(WRITE "${OUTPUT}.new"
"// Written by cmake/embed_levels.cmake from ${number} files; do not edit it.
#include \"levels/level/level.hpp\"
#include \"levels/level/path.hpp\"
#include \"levels/level/retired.hpp\"

namespace ackboard {
namespace {

${arrays}
template <std::size_t bytes>
std::string_view text_of(const unsigned char (&text)[bytes]) {
  return {reinterpret_cast<const char*>(text), bytes};
}

}  // namespace

std::span<const LevelFile> level_files() {
  static const LevelFile files[] = {
${rows}  };
  return files;
}

std::span<const RetiredLevelFile> retired_level_files() {
  static const RetiredLevelFile files[] = {
${retired_rows}  };
  return files;
}

std::span<const std::size_t> path_levels() {
  static constexpr std::size_t places[] = {${path}};
  return places;
}

std::span<const Chapter> chapters() {
  static constexpr Chapter all[] = {
${chapters}  };
  return all;
}

}  // namespace ackboard
")
file(RENAME "${OUTPUT}.new" "${OUTPUT}")
