# clang++ 14 cannot compile Asio's coroutines, so each fuzzer has only its parser and not the library of `try`.
find_package(Boost CONFIG REQUIRED)
ackboard_library(wire_harness SOURCES wire_harness.cpp "${PROJECT_SOURCE_DIR}/try/core/limits.cpp"
                 LINK ackboard_io Boost::headers)

# The further arguments are the parser's files in try/.
function(ackboard_wire_fuzzer subject)
  list(TRANSFORM ARGN PREPEND "${PROJECT_SOURCE_DIR}/try/")
  ackboard_fuzzer(${subject} ackboard_wire_harness "-dict=${CMAKE_CURRENT_SOURCE_DIR}/words.dict")
  target_sources(ackboard_fuzz_${subject} PRIVATE ${ARGN})
endfunction()

ackboard_wire_fuzzer(amqp sources/rabbitmq/amqp_frames.cpp)
ackboard_wire_fuzzer(dns services/mock/dns_message.cpp)
ackboard_wire_fuzzer(kafka sources/kafka/kafka_wire.cpp sources/kafka/record_batch.cpp services/provider/fields.cpp)
ackboard_wire_fuzzer(mysql services/mysql/mysql_wire.cpp services/mysql/mysql_response.cpp
                     services/mysql/mysql_session.cpp services/sql/sql_text.cpp)
ackboard_wire_fuzzer(postgres services/postgres/database_session.cpp services/postgres/result_rows.cpp
                     services/sql/sql_text.cpp)
ackboard_wire_fuzzer(provider services/provider/fields.cpp services/provider/object_query.cpp core/job_ids.cpp)
ackboard_wire_fuzzer(redis services/proxy/resp.cpp)
ackboard_wire_fuzzer(smtp services/smtp/smtp_session.cpp)
