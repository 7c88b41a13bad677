# The helpers check millions of trace events, so unlike the tests they are optimized.
ackboard_library(test_support EXCEPT cli_session.cpp LINK ackboard_verdict Catch2::Catch2 OPTIMIZE -Og)
target_compile_definitions(ackboard_test_support
  PUBLIC ACKBOARD_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
  PRIVATE ACKBOARD_BINARY_DIR="${PROJECT_BINARY_DIR}" ACKBOARD_PYTHON="${ACKBOARD_PYTHON}"
          $<$<BOOL:${ackboard_is_sanitized}>:ACKBOARD_SANITIZED> _GLIBCXX_ASSERTIONS)

ackboard_library(test_session SOURCES cli_session.cpp LINK ackboard_test_support ackboard_cli)
add_dependencies(ackboard_test_session ackboard)
