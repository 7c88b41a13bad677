ackboard_library(fuzz_harness SOURCES *.cpp ../support/trace_*.cpp EXCEPT *_fuzzer.cpp wire/*.cpp LINK ackboard_levels)

# A fuzzer tries inputs until it is stopped. As a test, it runs for a minute, with the further arguments.
function(ackboard_fuzzer subject harness)
  set(fuzzer ackboard_fuzz_${subject})
  add_executable(${fuzzer} ${subject}_fuzzer.cpp)
  ackboard_target(${fuzzer})
  target_link_libraries(${fuzzer} PRIVATE ${harness} -fsanitize=fuzzer)
  add_test(NAME "a minute of fuzzing: ${subject}"
           COMMAND ${fuzzer} -max_total_time=60 -timeout=20 -max_len=2000 -len_control=0 -entropic=0 -print_funcs=0
                   "-artifact_prefix=${PROJECT_BINARY_DIR}/${subject}-" ${ARGN})
  set_tests_properties("a minute of fuzzing: ${subject}" PROPERTIES LABELS long TIMEOUT 300)
endfunction()

foreach(subject scenario settings code)
  ackboard_fuzzer(${subject} ackboard_fuzz_harness)
endforeach()
add_subdirectory(wire)
