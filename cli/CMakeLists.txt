# commands/ has the files that use CLI11. They share one unity batch, so that library is compiled only once.
# Everything but main() is a library, so that the tests can call it. Without `try`, without_try.cpp says how to get it.
if(ackboard_has_try)
  ackboard_library(cli EXCEPT main.cpp commands/without_try.cpp LINK ackboard_report_trial)
else()
  ackboard_library(cli EXCEPT main.cpp try_*.cpp)
endif()
target_link_libraries(ackboard_cli PUBLIC ackboard_report_import CLI11::CLI11)
target_compile_definitions(ackboard_cli PRIVATE ACKBOARD_VERSION="${PROJECT_VERSION}")
ackboard_embed(ackboard_cli starter_files starter.json)
# The exercises are here and not in `levels`, so that a browser does not download them.
set(lessons "${PROJECT_SOURCE_DIR}/examples/lessons")
ackboard_embed(ackboard_cli python_exercise_files ${lessons}/exercise-*.py ${lessons}/solution-*.py ${lessons}/shop.py)
ackboard_embed(ackboard_cli node_exercise_files ${lessons}/exercise-*.mjs ${lessons}/solution-*.mjs ${lessons}/shop.mjs)

add_executable(ackboard main.cpp)
ackboard_target(ackboard)
target_link_libraries(ackboard PRIVATE ackboard_cli $<$<BOOL:${ACKBOARD_STATIC}>:-static>)
target_compile_definitions(ackboard PRIVATE $<$<BOOL:${ACKBOARD_STATIC}>:ACKBOARD_STATIC>)
if(ACKBOARD_STATIC)
  # conda-forge's libstdc++ refers to these weakly, so a static link would leave them null.
  foreach(name create join detach once key_create getspecific setspecific cond_wait cond_signal cond_broadcast cond_destroy)
    target_link_options(ackboard PRIVATE LINKER:--undefined=pthread_${name})
  endforeach()
  set_target_properties(ackboard PROPERTIES CXX_LINKER_LAUNCHER "${PROJECT_SOURCE_DIR}/package/link-static.sh")
endif()
if(TARGET ackboard_api)
  add_dependencies(ackboard ackboard_api)  # `cmake --install` must work once the command is built
endif()
