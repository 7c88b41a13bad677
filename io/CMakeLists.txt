ackboard_library(io LINK ackboard_sim nlohmann_json::nlohmann_json)
ackboard_embed(ackboard_io design_files "${PROJECT_SOURCE_DIR}/scenarios/designs/*.json")
