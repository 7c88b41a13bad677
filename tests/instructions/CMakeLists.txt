# The recorded count holds only for the compiler and the flags that it was recorded with.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION MATCHES "^16\\." AND
   CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64" AND CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_CXX_FLAGS_RELEASE MATCHES "-O2")
  add_executable(ackboard_run_again run_again.cpp)
  ackboard_target(ackboard_run_again)
  target_link_libraries(ackboard_run_again PRIVATE ackboard_io)
  ackboard_script_test("a run of the mini board takes the recorded instructions" extended-instructions
                       instructions.sh $<TARGET_FILE:ackboard_run_again> "${PROJECT_SOURCE_DIR}/scenarios/mini-board.json"
                       "${CMAKE_CURRENT_SOURCE_DIR}/recorded.txt")
endif()
