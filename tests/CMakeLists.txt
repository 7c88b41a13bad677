if(ACKBOARD_BENCHMARKS)
  add_subdirectory(benchmarks)
endif()
if(ACKBOARD_FUZZERS)
  add_subdirectory(fuzz)
endif()
if(NOT ACKBOARD_TESTS)
  return()
endif()

include("${PROJECT_SOURCE_DIR}/cmake/tests.cmake")
add_subdirectory(support)

# Each folder becomes the program ackboard_FOLDER_tests. The engine's tests build without the command.
ackboard_tests(sim)
foreach(folder io explain verdict levels report cli scenarios repository)
  ackboard_tests(${folder} ackboard_test_session)
endforeach()
ackboard_tests(api ackboard_test_session ackboard::ackboard)
if(ackboard_has_try)
  ackboard_tests(try ackboard_test_session ackboard_try)
  add_dependencies(ackboard_try_tests ackboard)
endif()
if(ackboard_has_player)
  ackboard_tests(gui ackboard_player_app)
  add_dependencies(ackboard_gui_tests ackboard ackboard-player)
  ackboard_script_test("the player in a real window is clicked" extended-gui gui/window.sh $<TARGET_FILE:ackboard-player>)
endif()

# The stage `threads` builds these few tests of the engine with clang++ and ThreadSanitizer.
ackboard_test_program(ackboard_determinism_tests sim/fingerprint_test.cpp sim/random_test.cpp sim/search/search_threads_test.cpp
                      support/boards.cpp support/drafts.cpp support/random_boards.cpp)
target_link_libraries(ackboard_determinism_tests PRIVATE ackboard_io)
set_target_properties(ackboard_determinism_tests PROPERTIES EXCLUDE_FROM_ALL ON)

add_test(NAME "every level is a good one" COMMAND ackboard levels check --threads 2)
set_tests_properties("every level is a good one" PROPERTIES LABELS $<IF:$<BOOL:${ackboard_is_sanitized}>,long,extended-levels>
                     TIMEOUT 7200 ${ackboard_computes} COST 50)

# A sanitizer replaces operator new, changes the instruction count and cannot be installed.
if(ackboard_is_sanitized)
  return()
endif()
ackboard_tests(allocations ackboard_levels)
add_subdirectory(instructions)
ackboard_script_test("files and scripts of earlier releases still work" extended-compat compat/check.py $<TARGET_FILE:ackboard>)
if(ackboard_has_try AND EXISTS /usr/bin/python3)
  foreach(part Kafka Lambda Options Namespace)
    ackboard_script_test("the command try: ${part}" extended-try try/sources.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part Inherited StoredSecrets)
    ackboard_script_test("the command try: ${part}" try try/safety.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part Secrets SqlSecrets Settings Limits)
    ackboard_script_test("the command try: ${part}" extended-try try/safety.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  # Its consumers must send over 100 MiB before a delivery times out.
  set_tests_properties("the command try: Limits" PROPERTIES RUN_SERIAL ON)
  foreach(part Effects.test_a_repeated_comment_fails_and_is_no_charge Files Isolation.test_it_needs_no_privileges)
    ackboard_script_test("mocked hosts: ${part}" extended-try try/mocks.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part Effects FirstRun Isolation Clients WholeTrials)
    ackboard_script_test("mocked hosts: ${part}" long try/mocks.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part Migrations NoDamage Temporary Places Mysql)
    ackboard_script_test("databases and places: ${part}" extended-try try/databases.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part TemporaryRules PostgresClients MysqlRules)
    ackboard_script_test("databases and places: ${part}" long try/databases.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part KafkaClients Sql)
    ackboard_script_test("the command try: ${part}" long try/sources.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part Endpoints Worker Triggers)
    ackboard_script_test("the command try: ${part}" extended-try try/messages.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part SlowWorker Leases Records Routes Containers)
    ackboard_script_test("the command try: ${part}" long try/messages.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part shards obstacles)
    ackboard_script_test("a divided trial: ${part}" extended-try try/division.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part sqlite confirmation lease postgres cleanup redis rabbitmq isolation)
    ackboard_script_test("a divided trial: ${part}" long try/division.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  ackboard_script_test("the model of generated consumers" try try/generated_model_test.py)
  # A broken handler for each source, and two correct ones.
  ackboard_script_test("try judges a sample of generated consumers" extended-try try/generated_trials.py
                       $<TARGET_FILE:ackboard> --plain --no-contract 20 27 7 8 17 22)
  # A correct handler with foreign names, and mutants that repeat and lose its mail.
  ackboard_script_test("try judges generated mutants with their original's contract" long try/generated_trials.py
                       $<TARGET_FILE:ackboard> 120 121 122)
  ackboard_script_test("try judges 200 generated consumers" long try/generated_trials.py $<TARGET_FILE:ackboard>
                       --seed today --parallel 8)
  # A lock that a 402 leaks, an ignored SQLite error, and a lease that two events outlast.
  ackboard_script_test("try finds the generated bugs that it once missed" long try/generated_trials.py
                       $<TARGET_FILE:ackboard> --plain --no-contract --seed 5709 58 123 172)
  ackboard_script_test("try finds a lock without expiry, and a lease that a retry outlasts" long try/generated_trials.py
                       $<TARGET_FILE:ackboard> --plain --no-contract --seed 6529 44 193)
  ackboard_script_test("try finds a stock that changes on a timer, in each store" long try/generated_trials.py
                       $<TARGET_FILE:ackboard> --plain --no-contract 140 1524 7372)
  ackboard_script_test("try judges a sample of known consumers" extended-try try/known_trials.py $<TARGET_FILE:ackboard>
                       wrong_amount wrong_amount:bug two_events_at_once:bug ledger_named_events:bug)
  ackboard_script_test("try judges the code that the levels teach" long try/lesson_trials.py $<TARGET_FILE:ackboard>)
  ackboard_script_test("try judges all known consumers" long try/known_trials.py $<TARGET_FILE:ackboard>)
endif()
if(ackboard_has_try AND ackboard_has_player AND EXISTS /usr/bin/python3)
  ackboard_script_test("the manual's shell commands run" extended-repository docs/shell_blocks.py "${PROJECT_BINARY_DIR}" quick)
  ackboard_script_test("the manual's slow shell commands run" long docs/shell_blocks.py "${PROJECT_BINARY_DIR}" long)
endif()
ackboard_script_test("an unsupported library version gets a clear message" package package/versions.sh)
ackboard_script_test("npx does not pass its package on to a consumer" extended-package package/npx_environment.sh)
ackboard_script_test("an outside project runs the mini board through find_package" package
                     package/library.sh find_package "${PROJECT_BINARY_DIR}")
ackboard_script_test("an outside project runs the mini board through FetchContent" long
                     package/library.sh FetchContent "${PROJECT_BINARY_DIR}")
ackboard_script_test("packages run where nothing else is installed" long package/install.sh "${PROJECT_SOURCE_DIR}")
