# Everything but main() is a library, so that the tests can call it. Without `try`, without_try.cpp says how to get it.
if(ackboard_has_try)
  ackboard_library(cli EXCEPT main.cpp without_try.cpp LINK ackboard_try)
else()
  ackboard_library(cli EXCEPT main.cpp try_*.cpp)
endif()
target_link_libraries(ackboard_cli PUBLIC ackboard_levels CLI11::CLI11 yaml::yaml)
target_compile_definitions(ackboard_cli PRIVATE ACKBOARD_VERSION="${PROJECT_VERSION}")
ackboard_embed(ackboard_cli page_files "${PROJECT_SOURCE_DIR}/web/page/*")
ackboard_embed(ackboard_cli starter_files new/starter.json)

add_executable(ackboard main.cpp)
ackboard_target(ackboard)
target_link_libraries(ackboard PRIVATE ackboard_cli $<$<BOOL:${ACKBOARD_STATIC}>:-static>)
if(TARGET ackboard_api)
  add_dependencies(ackboard ackboard_api)  # `cmake --install` must work once the command is built
endif()
