ackboard_library(io EXCEPT import/*.cpp LINK ackboard_sim nlohmann_json::nlohmann_json)
ackboard_embed(ackboard_io design_files "${PROJECT_SOURCE_DIR}/scenarios/designs/*.json")
target_include_directories(ackboard_io SYSTEM PRIVATE "${UTFCPP_INCLUDE_DIR}")
target_compile_definitions(ackboard_io PRIVATE ACKBOARD_VERSION="${PROJECT_VERSION}")

# Only the command imports infrastructure files, so the other front ends need no LibYAML.
if(TARGET yaml::yaml)
  ackboard_library(import SOURCES import/*.cpp LINK ackboard_io yaml::yaml)
  ackboard_embed(ackboard_import template_key_files import/template_keys.json)
endif()
