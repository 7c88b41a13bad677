file(GLOB sources CONFIGURE_DEPENDS *.cpp)
add_executable(ackboard_benchmarks ${sources})
ackboard_target(ackboard_benchmarks)
set_target_properties(ackboard_benchmarks PROPERTIES UNITY_BUILD OFF)
target_link_libraries(ackboard_benchmarks PRIVATE ackboard_levels benchmark::benchmark_main)
target_compile_definitions(ackboard_benchmarks PRIVATE ACKBOARD_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                           ACKBOARD_COMMAND="$<TARGET_FILE:ackboard>")
add_dependencies(ackboard_benchmarks ackboard)
