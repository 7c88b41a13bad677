# clang++ 14 cannot compile Asio's coroutines, so each fuzzer has only its parser and not the library of `try`.
find_package(Boost CONFIG REQUIRED)
find_package(OpenSSL REQUIRED COMPONENTS Crypto)
# These few files replace the library of `io`, which would bring the whole engine.
set(shared try/core/limits.cpp io/text/layout.cpp io/text/unit_text.cpp io/text/unit_table.cpp io/text/decimal_text.cpp
           io/text/say.cpp io/text/quoted_text.cpp io/text/spelling.cpp)
list(TRANSFORM shared PREPEND "${PROJECT_SOURCE_DIR}/")
ackboard_library(wire_harness SOURCES wire_harness.cpp ${shared} LINK ackboard_headers Boost::headers)
add_custom_target(ackboard_wire_fuzzers)

# The further arguments are the parser's files in try/.
function(ackboard_wire_fuzzer subject)
  list(TRANSFORM ARGN PREPEND "${PROJECT_SOURCE_DIR}/try/")
  ackboard_fuzzer(${subject} ackboard_wire_harness "-dict=${CMAKE_CURRENT_SOURCE_DIR}/words.dict")
  target_sources(ackboard_fuzz_${subject} PRIVATE ${ARGN})
  add_dependencies(ackboard_wire_fuzzers ackboard_fuzz_${subject})
endfunction()

ackboard_wire_fuzzer(amqp sources/rabbitmq/amqp_frames.cpp)
ackboard_wire_fuzzer(compression sources/kafka/compression.cpp sources/kafka/kafka_wire.cpp services/provider/fields.cpp)
target_link_libraries(ackboard_fuzz_compression PRIVATE ${ackboard_codecs})
ackboard_wire_fuzzer(dns services/mock/dns_message.cpp)
ackboard_wire_fuzzer(kafka sources/kafka/kafka_wire.cpp sources/kafka/record_batch.cpp services/provider/fields.cpp)
ackboard_wire_fuzzer(login services/mysql/mysql_login.cpp services/mysql/mysql_wire.cpp services/postgres/login.cpp core/url.cpp)
target_link_libraries(ackboard_fuzz_login PRIVATE OpenSSL::Crypto)
ackboard_wire_fuzzer(mysql services/mysql/mysql_wire.cpp services/mysql/mysql_response.cpp
                     services/mysql/mysql_session.cpp services/sql/sql_text.cpp)
ackboard_wire_fuzzer(postgres services/postgres/database_session.cpp services/postgres/result_rows.cpp
                     services/postgres/postgres_messages.cpp services/sql/sql_text.cpp)
ackboard_wire_fuzzer(provider services/provider/fields.cpp services/provider/object_query.cpp core/job_ids.cpp)
ackboard_wire_fuzzer(redis services/proxy/resp.cpp)
ackboard_wire_fuzzer(smtp services/smtp/smtp_session.cpp)
ackboard_wire_fuzzer(snapshot services/snapshot.cpp services/proxy/redis_tables.cpp services/proxy/resp.cpp core/job_ids.cpp)
