ackboard_library(try EXCEPT process/clock/preload/*.cpp protection/preload/*.cpp
                 LINK ackboard_io OpenSSL::SSL OpenSSL::Crypto Boost::headers SQLite3::SQLite3
                 PRECOMPILE <utility> <boost/asio.hpp> <boost/algorithm/string.hpp> <cmake/precompiled.hpp>)
target_link_libraries(ackboard_try PRIVATE ${ackboard_codecs} yaml::yaml)
# Many indices depend on what a consumer does. One that is out of range must abort, not decide a verdict.
target_compile_definitions(ackboard_try PRIVATE _GLIBCXX_ASSERTIONS)
target_include_directories(ackboard_try SYSTEM PRIVATE ${ackboard_codec_headers})
ackboard_embed(ackboard_try own_worker_files model/steps_worker.py)
ackboard_embed(ackboard_try source_files sources/*/*.py sources/*/*.cjs)
ackboard_embed(ackboard_try node_location_files locations/preloads/locate.cjs)
ackboard_embed(ackboard_try ruby_location_files locations/preloads/locate.rb)
ackboard_embed(ackboard_try python_location_files locations/preloads/locate.py)
ackboard_embed(ackboard_try node_statement_files services/sqlite/preloads/log_statements.cjs)
ackboard_embed(ackboard_try python_statement_files services/sqlite/preloads/log_statements.py)
ackboard_embed(ackboard_try provider_files services/provider/stripe_objects.json
               services/provider/redirect/stripe_to_mock.cjs services/provider/redirect/stripe_client.py)
ackboard_embed(ackboard_try api_files services/mock/apis/*.jsonc)
ackboard_embed(ackboard_try queue_files core/known_queues.jsonc)
ackboard_embed(ackboard_try telemetry_files services/telemetry.jsonc)
ackboard_embed(ackboard_try preload_files process/sitecustomize.py)
ackboard_embed(ackboard_try view_files process/view/into_copy.py)
ackboard_embed(ackboard_try client_files services/mock/clients/*_clients.*)

# The program carries these libraries, and writes them to temporary files for LD_PRELOAD.
function(ackboard_preload name folder)
  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  add_library(ackboard_${name} MODULE ${sources})
  ackboard_target(ackboard_${name})
  target_compile_options(ackboard_${name} PRIVATE -O2 -fvisibility=hidden -fno-exceptions -fno-rtti -fno-threadsafe-statics
                                                  -fno-stack-protector -fno-sanitize=all -U_FORTIFY_SOURCE -U_GLIBCXX_ASSERTIONS)
  target_link_options(ackboard_${name} PRIVATE -nostdlib -fno-sanitize=all -s)
  target_link_libraries(ackboard_${name} PRIVATE -Wl,--no-as-needed -l:libdl.so.2)  # has dlsym() before glibc 2.34
  ackboard_generate(ackboard_try ${name}_preload_files embed_files.cmake $<TARGET_FILE:ackboard_${name}>)
endfunction()
if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND CMAKE_SYSTEM_PROCESSOR MATCHES "^(x86_64|aarch64)$")
  ackboard_preload(clock process/clock/preload)
  ackboard_preload(lookups protection/preload)
  target_compile_definitions(ackboard_try PRIVATE ACKBOARD_HAS_PRELOADS)
endif()

# Each unit is a set of folders, so that a new file rebuilds only its own unit. A unit costs several seconds before its first
# line, so small folders share one. The first matching pattern decides, and other files form the last unit.
ackboard_unity_groups(ackboard_try
  "core/(compare|guess)" "core/(judge|plan)|diagnosis" division|secrets|model|locations drive|live process protection
  "services/(aws|mongodb|mock|smtp)" "services/(mysql|postgres|sql)" services "sources/(kafka|rabbitmq|sqs)" sources)

# In a unity build, g++ warns that the lambdas in a coroutine's frame have no linkage. With full optimization, it
# inlines only one half of Asio's allocator for such frames, and then reports that `new` and `delete` do not match.
target_compile_options(ackboard_try PRIVATE "$<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage;-Wno-mismatched-new-delete>")
