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
  # The seed selects the date in try/sqlite_shop.hpp. Each test also runs alone, with the seed 0.
  foreach(seed 1 2 3)
    ackboard_seeded_test("end states on date ${seed}" extended-try try ${seed} --filenames-as-tags
                         "[#end_state_test],[#stored_values_test],[#contract_test],[#progress_test],[#values_test]")
  endforeach()
  ackboard_seeded_test("recordings under a new disguise" long try time "[disguise]")
endif()
if(ackboard_has_player)
  ackboard_tests(gui ackboard_player_app)
  add_dependencies(ackboard_gui_tests ackboard ackboard-player)
  set_source_files_properties(gui/picture_test.cpp PROPERTIES COMPILE_DEFINITIONS "ACKBOARD_FONT_DIR=\"${ACKBOARD_INTER_DIR}\"")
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

if(ackboard_has_try)
  foreach(part Home Outside Temporary Signals FullDisk RandomChanges)
    ackboard_script_test("around a user's workspace: ${part}" extended-try try/surroundings.py $<TARGET_FILE:ackboard> ${part})
    ackboard_script_test("around a user's workspace without namespaces: ${part}" extended-try try/without_namespaces.py
                         "${CMAKE_CURRENT_SOURCE_DIR}/try/surroundings.py" $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part Files Edits Dependencies OtherOwners)
    ackboard_script_test("a user's workspace: ${part}" extended-try try/workspace.py $<TARGET_FILE:ackboard> ${part})
    ackboard_script_test("a user's workspace without namespaces: ${part}" extended-try try/without_namespaces.py
                         "${CMAKE_CURRENT_SOURCE_DIR}/try/workspace.py" $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part Local Servers Remote)
    ackboard_script_test("a user's servers: ${part}" extended-try try/connections.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part Local Servers)
    ackboard_script_test("a user's servers without namespaces: ${part}" extended-try try/without_namespaces.py
                         "${CMAKE_CURRENT_SOURCE_DIR}/try/connections.py" $<TARGET_FILE:ackboard> ${part})
  endforeach()
endif()

# A sanitizer replaces operator new, changes the instruction count and cannot be installed.
if(ackboard_is_sanitized)
  return()
endif()
ackboard_tests(allocations ackboard_levels)
add_subdirectory(instructions)
ackboard_script_test("files and scripts of earlier releases still work" extended-compat compat/check.py $<TARGET_FILE:ackboard>)
if(ackboard_has_try)
  foreach(part Kafka KafkaGroups Lambda Options Namespace)
    ackboard_script_test("the command try: ${part}" extended-try try/sources.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part Crashes Unprotected)
    ackboard_script_test("a user's workspace: ${part}" extended-try try/workspace.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  ackboard_script_test("a user's workspace: LongFiles" long try/workspace.py $<TARGET_FILE:ackboard> LongFiles)
  ackboard_script_test("a user's workspace without namespaces: launchers" long try/without_namespaces.py
                       "${CMAKE_CURRENT_SOURCE_DIR}/try/launchers.py" $<TARGET_FILE:ackboard>)
  ackboard_script_test("known risks prevent a pass" extended-try try/known_risks.py $<TARGET_FILE:ackboard> Risks)
  ackboard_script_test("known risks prevent a pass: Shopify's timeout" long try/known_risks.py $<TARGET_FILE:ackboard> Timeouts)
  foreach(part Inherited StoredSecrets Secrets SqlSecrets Settings Limits)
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
  foreach(part Keys.test_a_key_counts_only_where_the_api_reads_it Keys.test_a_key_at_an_unknown_host_is_a_question
               Siblings.test_two_types_must_not_repeat_a_credit Databases.test_a_deadlock_in_mysql_rolls_back
               Steps.test_a_read_without_a_payment_id_gets_an_error Orders.test_another_type_can_come_first)
    ackboard_script_test("known APIs: ${part}" extended-try try/known_apis.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part Keys Routes Declines Siblings Databases Steps Orders Versions Senders BlockingPop)
    ackboard_script_test("known APIs: ${part}" long try/known_apis.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part Migrations NoDamage OwnFiles Temporary Places Mysql MysqlFiles TemporaryMysql)
    ackboard_script_test("databases and places: ${part}" extended-try try/databases.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part TemporaryRules PostgresClients MysqlRules PhpAndRuby)
    ackboard_script_test("databases and places: ${part}" long try/databases.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part KafkaClients Sql OwnBroker)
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
  foreach(part IN ITEMS Review Wording Exercises)
    ackboard_script_test("contracts: ${part}" extended-try try/review.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part IN ITEMS Answers Values Reports Questions Effects Entries)
    ackboard_script_test("a review's file: ${part}" extended-try try/review_file.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part IN ITEMS Redis RabbitMq Kafka OlderRows)
    ackboard_script_test("a user's own stores: ${part}" extended-try try/own_stores.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  ackboard_script_test("a user's own stores: Sqs" long try/own_stores.py $<TARGET_FILE:ackboard> Sqs)
  foreach(part IN ITEMS Secrets Values)
    ackboard_script_test("stored trials: ${part}" extended-try try/stored_files.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  ackboard_script_test("the sample workflow's steps run" extended-repository docs/workflow.py $<TARGET_FILE:ackboard>)
  foreach(part IN ITEMS Mail Requests)
    ackboard_script_test("avoidable repeats: ${part}" extended-try try/repeats.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  ackboard_script_test("known failures: Gate" extended-try try/baselines.py $<TARGET_FILE:ackboard> Gate)
  foreach(part Problems Endpoint Relay)
    ackboard_script_test("known failures: ${part}" long try/baselines.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  ackboard_script_test("scheduled jobs: Runs" extended-try try/cron.py $<TARGET_FILE:ackboard> Runs)
  ackboard_script_test("scheduled jobs: a timer inside the application" extended-try try/known_trials.py $<TARGET_FILE:ackboard>
                       "timer_*" "apscheduler_reminder*" "set_interval:*")
  ackboard_script_test("scheduled jobs: Locks and Effects" long try/cron.py $<TARGET_FILE:ackboard> Locks Effects)
  ackboard_script_test("sequences: BuiltIn" extended-try try/sequences.py $<TARGET_FILE:ackboard> BuiltIn)
  ackboard_script_test("sequences: Rules" long try/sequences.py $<TARGET_FILE:ackboard> Rules)
  ackboard_script_test("sequences: Customers" long try/sequences.py $<TARGET_FILE:ackboard> Customers)
  ackboard_script_test("sequences: Queues" long try/sequences.py $<TARGET_FILE:ackboard> Queues)
  foreach(part Starts Limits FewerStarts)
    ackboard_script_test("starts: ${part}" extended-try try/starts.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  ackboard_script_test("starts: LongStarts" long try/starts.py $<TARGET_FILE:ackboard> LongStarts)
  ackboard_script_test("the clock: Skipping" extended-try try/clock.py $<TARGET_FILE:ackboard> Skipping)
  ackboard_script_test("the clock: Relays" extended-try try/clock.py $<TARGET_FILE:ackboard> Relays)
  foreach(part Horizon Bystanders Copies RealTime Runtimes Mysql)
    ackboard_script_test("the clock: ${part}" long try/clock.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  ackboard_script_test("first runs: Probe" extended-try try/first_runs.py $<TARGET_FILE:ackboard> Probe)
  ackboard_script_test("first runs: Applications" long try/first_runs.py $<TARGET_FILE:ackboard> Applications)
  ackboard_script_test("long outages: Kafka" extended-try try/outages.py $<TARGET_FILE:ackboard> Kafka)
  foreach(part Brokers Jobs)
    ackboard_script_test("long outages: ${part}" long try/outages.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  ackboard_script_test("a trial fits one screen" extended-try try/screen.py $<TARGET_FILE:ackboard>)
  ackboard_script_test("the model of generated consumers" extended-try try/generated_model_test.py)
  # A broken handler for each source, and two correct ones.
  ackboard_script_test("try judges a sample of generated consumers" extended-try try/generated_trials.py
                       $<TARGET_FILE:ackboard> --plain --no-contract 20 27 7 8 17 22)
  # A correct handler with foreign names, and mutants that repeat and lose its mail.
  ackboard_script_test("try judges generated mutants with their original's contract" long try/generated_trials.py
                       $<TARGET_FILE:ackboard> 120 121 122)
  ackboard_script_test("try finds a lost update under a short lease" long try/generated_trials.py
                       $<TARGET_FILE:ackboard> --seed 8231 153)
  ackboard_script_test("try judges 200 generated consumers" long try/generated_trials.py $<TARGET_FILE:ackboard>
                       --seed today --parallel 8 --limit 2400)
  # A lock that a 402 leaks, an ignored SQLite error, and a lease that two events outlast.
  ackboard_script_test("try finds the generated bugs that it once missed" long try/generated_trials.py
                       $<TARGET_FILE:ackboard> --plain --no-contract --seed 5709 58 123 172)
  ackboard_script_test("try finds a lock without expiry, and a lease that a retry outlasts" long try/generated_trials.py
                       $<TARGET_FILE:ackboard> --plain --no-contract --seed 6529 44 193)
  ackboard_script_test("try finds a stock that changes on a timer, in each store" long try/generated_trials.py
                       $<TARGET_FILE:ackboard> --plain --no-contract 140 1524 7372)
  ackboard_script_test("try judges a sample of known consumers" extended-try try/known_trials.py $<TARGET_FILE:ackboard>
                       "endless_lock*" wrong_amount wrong_amount:bug two_events_at_once:bug ledger_named_events:bug
                       retry_limit retry_limit:bug local_times:no_rescue own_retry_swept:bug own_retry_timer
                       two_tables:bug two_listeners two_listeners:bug monthly:today one_second_listed:bug
                       broken_print_runs "broken_csv*" broken_counter_file correct_receipt_file broken_flush_all
                       broken_invoice_files broken_unseen_work correct_named_pipe refund_updated pings_loading_redis daily_fees
                       broken_timer correct_timer "*_key_of_a_*" broken_short_key_beside_cache broken_expiring_total correct_cached_order broken_flushed_redis
                       broken_unended_line broken_lettered_files broken_lost_publish broken_parking_hours
                       "rent_of_*_day" "renewal_*" "mail_for_*" reminder_on_both_sides unrecorded_reminder key_with_date
                       whole_row job_before_commit read_before_commit "work_before_commit_*" thread_before_commit
                       never_mails mails_everyone "broken_spool*" correct_json_log second_fee)
  ackboard_script_test("try judges the code that the levels teach" long try/lesson_trials.py $<TARGET_FILE:ackboard>)
  ackboard_script_test("try judges applications from npm" long try/applications.py $<TARGET_FILE:ackboard>
                       "${PROJECT_SOURCE_DIR}/build/applications")
  foreach(part Renewal Checkout OneCustomer Getpaid PostOffice DrfStripe Yubin Miniflux DjStripe)
    ackboard_script_test("published applications: ${part}" long try/corpus.py $<TARGET_FILE:ackboard>
                         "${PROJECT_SOURCE_DIR}/build/corpus" ${part})
  endforeach()
  ackboard_script_test("large handlers: Pauses" extended-try try/large_handlers.py $<TARGET_FILE:ackboard> Pauses)
  foreach(part FirstPayment Loop Shop ShopBugs)
    ackboard_script_test("large handlers: ${part}" long try/large_handlers.py $<TARGET_FILE:ackboard> ${part})
  endforeach()
  foreach(part Aws CeleryOnSqs Mongo Supabase)
    ackboard_script_test("other stores: ${part}" long try/other_stores.py $<TARGET_FILE:ackboard> "${PROJECT_SOURCE_DIR}/build/stores" ${part})
  endforeach()
  ackboard_script_test("try tests a Celery worker" extended-try try/job_workers.py $<TARGET_FILE:ackboard>
                       "${PROJECT_SOURCE_DIR}/build/workers" Sample)
  foreach(part Spring SpringAmqp SpringTimer Go Apache)
    ackboard_script_test("Java and Go consumers: ${part}" long-kafka try/kafka_clients.py $<TARGET_FILE:ackboard>
                         "${PROJECT_SOURCE_DIR}/build/kafka" ${part})
  endforeach()
  foreach(library Celery Dramatiq RQ Procrastinate River Asynq BullMQ PgBoss Sidekiq Laravel Unlisted FollowUp Store)
    ackboard_script_test("job workers: ${library}" long try/job_workers.py $<TARGET_FILE:ackboard>
                         "${PROJECT_SOURCE_DIR}/build/workers" ${library})
  endforeach()
  ackboard_script_test("try judges all known consumers" long try/known_trials.py $<TARGET_FILE:ackboard>)
  ackboard_script_test("try judges all known consumers with --quick" long-try-verdicts try/known_trials.py
                       $<TARGET_FILE:ackboard> --quick --temporary)
  ackboard_script_test("try judges 32 generated consumers" long-try-verdicts try/generated_trials.py
                       $<TARGET_FILE:ackboard> --count 32 --temporary)
endif()
if(ackboard_has_try AND ackboard_has_player)
  ackboard_script_test("the manual's shell commands run" extended-repository docs/shell_blocks.py "${PROJECT_BINARY_DIR}" quick)
  ackboard_script_test("the manual's slow shell commands run" long docs/shell_blocks.py "${PROJECT_BINARY_DIR}" long)
endif()
ackboard_script_test("an unsupported library version gets a clear message" package package/versions.sh)
ackboard_script_test("the project's address comes from one setting" package package/address_test.py)
if(ackboard_has_try AND EXISTS /etc/debian_version AND CMAKE_GENERATOR STREQUAL "Ninja" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  ackboard_script_test("each linked library has a license notice" extended-package package/notices_test.py "${PROJECT_BINARY_DIR}")
endif()
ackboard_script_test("npx does not pass its package on to a consumer" extended-package package/npx_environment.sh)
ackboard_script_test("an outside project runs the mini board through find_package" extended-package
                     package/library.sh find_package "${PROJECT_BINARY_DIR}")
ackboard_script_test("an outside project runs the mini board through FetchContent" long
                     package/library.sh FetchContent "${PROJECT_BINARY_DIR}")
ackboard_script_test("packages run where nothing else is installed" long package/install.sh "${PROJECT_SOURCE_DIR}")
