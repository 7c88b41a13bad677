# The supported versions of each library. docs/install.md has the same table.
#
# A row has the text for messages, then one or more ranges: the first supported version, and the first one after it that
# is not supported. Dear ImGui removes functions in minor releases, so its upper limit is the next minor release.
set(ackboard_supported_CLI11 "2.1 to 2.x" 2.1 3)
set(ackboard_supported_nlohmann_json "3.11 to 3.x" 3.11 4)
set(ackboard_supported_Catch2 "2.13, or 3.1 to 3.x" 2.13 3 3.1 4)
set(ackboard_supported_Boost "1.74 to 1.x" 1.74 2)
set(ackboard_supported_glfw3 "3.3 to 3.x" 3.3 4)
set(ackboard_supported_ImGui "1.86, or 1.90 to 1.92" 1.86 1.87 1.90 1.93)

# Sets `result` to a sentence if `version` of the library `name`, found in `place`, is not supported, and to "" if it is.
# A package that states no version is accepted.
function(ackboard_version_problem result name version place)
  set(${result} "" PARENT_SCOPE)
  if(version STREQUAL "")
    return()
  endif()
  set(ranges ${ackboard_supported_${name}})
  list(POP_FRONT ranges supported)
  set(verdict "too new")
  while(ranges)
    list(POP_FRONT ranges first end)
    if(version VERSION_LESS first)
      set(verdict "too old")
    elseif(version VERSION_LESS end)
      return()
    endif()
  endwhile()
  set(${result} "${name} ${version} in ${place} is ${verdict} (supported: ${supported})" PARENT_SCOPE)
endfunction()

# Sets `result` to the version that the imgui.h in `folder` declares, such as 1.91.9.
function(ackboard_imgui_version result folder)
  file(STRINGS "${folder}/imgui.h" line REGEX "^#define IMGUI_VERSION +\"")
  string(REGEX MATCH "[0-9]+(\\.[0-9]+)+" version "${line}")
  set(${result} "${version}" PARENT_SCOPE)
endfunction()
