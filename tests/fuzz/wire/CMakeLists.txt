# Only g++ compiles `try`, so each fuzzer has only its parser and not the library of `try`.
find_package(Boost CONFIG REQUIRED)
find_package(OpenSSL REQUIRED COMPONENTS Crypto)
# These few files replace the library of `io`, which would bring the whole engine.
set(shared try/core/limits.cpp io/text/layout.cpp io/text/unit_text.cpp io/text/unit_table.cpp io/text/decimal_text.cpp
           io/text/say.cpp io/text/quoted_text.cpp io/text/spelling.cpp io/text/older_names.cpp io/text/percent_coding.cpp)
list(TRANSFORM shared PREPEND "${PROJECT_SOURCE_DIR}/")
ackboard_library(wire_harness SOURCES wire_harness.cpp ${shared} LINK ackboard_headers Boost::headers)
target_include_directories(ackboard_wire_harness SYSTEM PRIVATE "${UTFCPP_INCLUDE_DIR}")
# The mocks read response files, for which they need all of `io`.
ackboard_library(wire_harness_with_io SOURCES wire_harness.cpp "${PROJECT_SOURCE_DIR}/try/core/limits.cpp"
                 LINK ackboard_io Boost::headers)
add_custom_target(ackboard_wire_fuzzers)

# The further arguments are the parser's files in try/. HARNESS names another library than ackboard_wire_harness.
# The test starts from the files in seeds/SUBJECT, if there are any.
function(ackboard_wire_fuzzer subject)
  cmake_parse_arguments(ARG "" HARNESS "" ${ARGN})
  if(NOT ARG_HARNESS)
    set(ARG_HARNESS ackboard_wire_harness)
  endif()
  set(flags "-dict=${CMAKE_CURRENT_SOURCE_DIR}/words.dict")
  file(GLOB seeds CONFIGURE_DEPENDS seeds/${subject}/*)
  if(seeds)
    list(JOIN seeds "," seeds)
    list(APPEND flags "-seed_inputs=${seeds}")  # libFuzzer would write into a folder
  endif()
  ackboard_fuzzer(${subject} ${ARG_HARNESS} ${flags})
  list(TRANSFORM ARG_UNPARSED_ARGUMENTS PREPEND "${PROJECT_SOURCE_DIR}/try/")
  target_sources(ackboard_fuzz_${subject} PRIVATE ${ARG_UNPARSED_ARGUMENTS})
  add_dependencies(ackboard_wire_fuzzers ackboard_fuzz_${subject})
endfunction()

ackboard_wire_fuzzer(amqp sources/rabbitmq/amqp_frames.cpp)
ackboard_wire_fuzzer(aws services/aws/aws_call.cpp services/aws/partial_failure.cpp services/provider/fields.cpp
                     services/sql/sql_text.cpp core/net/http_request.cpp)
ackboard_wire_fuzzer(compression sources/kafka/compression.cpp sources/kafka/kafka_wire.cpp services/provider/fields.cpp)
target_link_libraries(ackboard_fuzz_compression PRIVATE ${ackboard_codecs})
ackboard_wire_fuzzer(dns services/mock/dns_message.cpp)
ackboard_wire_fuzzer(kafka sources/kafka/kafka_wire.cpp sources/kafka/record_batch.cpp services/provider/fields.cpp)
ackboard_wire_fuzzer(location locations/location_log.cpp)
ackboard_wire_fuzzer(login services/mysql/mysql_login.cpp services/mysql/mysql_wire.cpp services/postgres/login.cpp
                     services/scram.cpp core/url.cpp)
target_link_libraries(ackboard_fuzz_login PRIVATE OpenSSL::Crypto)
ackboard_wire_fuzzer(mock HARNESS ackboard_wire_harness_with_io
                     services/mock/api_call.cpp services/mock/api_objects.cpp services/mock/mocked_host.cpp
                     services/mock/graphql.cpp services/mock/known_apis.cpp services/mock/request_key.cpp
                     services/mock/response_template.cpp core/contract.cpp core/time_distance.cpp
                     services/mock/response_file.cpp services/provider/fields.cpp services/provider/object_changes.cpp
                     services/provider/object_query.cpp services/provider/object_store.cpp
                     services/provider/provider_book.cpp services/provider/stripe_objects.cpp services/provider/terms.cpp
                     core/job_ids.cpp core/values.cpp core/guess/names.cpp
                     core/elements.cpp core/net/http_request.cpp core/url.cpp secrets/credentials.cpp)
ackboard_embed(ackboard_fuzz_mock provider_files "${PROJECT_SOURCE_DIR}/try/services/provider/stripe_objects.json")
ackboard_embed(ackboard_fuzz_mock api_files "${PROJECT_SOURCE_DIR}/try/services/mock/apis/*.jsonc")
ackboard_wire_fuzzer(mongodb services/mongodb/bson_document.cpp services/mongodb/mongo_statement.cpp
                     services/mongodb/mongo_wire.cpp services/provider/fields.cpp services/sql/sql_text.cpp core/values.cpp)
target_link_libraries(ackboard_fuzz_mongodb PRIVATE ${ackboard_codecs})
target_include_directories(ackboard_fuzz_mongodb SYSTEM PRIVATE ${ackboard_codec_headers})
ackboard_wire_fuzzer(mysql services/mysql/mysql_wire.cpp services/mysql/mysql_response.cpp
                     services/mysql/mysql_session.cpp services/sql/sql_text.cpp)
ackboard_wire_fuzzer(pickle live/pickle.cpp)
ackboard_wire_fuzzer(postgres services/postgres/database_session.cpp services/postgres/result_rows.cpp
                     services/postgres/postgres_messages.cpp services/sql/sql_text.cpp)
ackboard_wire_fuzzer(provider services/provider/fields.cpp services/provider/object_query.cpp core/job_ids.cpp)
ackboard_wire_fuzzer(redis services/proxy/resp.cpp)
ackboard_wire_fuzzer(smtp services/smtp/smtp_session.cpp)
ackboard_wire_fuzzer(snapshot live/snapshot.cpp services/proxy/redis_tables.cpp services/proxy/resp.cpp core/job_ids.cpp
                     core/elements.cpp core/row_values.cpp live/encoded_text.cpp live/pickle.cpp live/row_file.cpp live/table.cpp)
ackboard_wire_fuzzer(url core/url.cpp)
foreach(subject mock provider snapshot)  # core/job_ids.cpp needs base64
  target_sources(ackboard_fuzz_${subject} PRIVATE "${PROJECT_SOURCE_DIR}/try/core/base64.cpp")
  target_link_libraries(ackboard_fuzz_${subject} PRIVATE OpenSSL::Crypto)
endforeach()
