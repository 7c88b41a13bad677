// The table of faults against the planner, and the account of a handler that is given as a list of steps.
#include "tests/support/catch.hpp"
#include "try/core/plan/accounting.hpp"
#include "try/core/plan/planner.hpp"
#include "try/kinds.hpp"
#include "try/live/unnamed_messages.hpp"

namespace ackboard::trial::fault_table_test {

void check_cells(std::string_view row, std::size_t columns) {
  CHECK(row.size() == columns);
  for (std::size_t column = 0; column < columns; ++column)
    CHECK((cell_in(row, column) != Support::undecided));
}

TEST_CASE("fault table: each cell is decided") {
  for (const FeatureRow& row : kFaultTable) {
    INFO(row.fault);
    CHECK(&feature_row(row.feature) == &row);
    for (const SourceSupport& source : Sources::supports()) {
      INFO(source.option);
      CHECK((cell_of(source, row) != Support::undecided));
      const std::array lists{source.supported, source.needless, source.limits, source.gaps};
      CHECK(std::ranges::count_if(lists, [&](const auto& list) { return list.contains(row.feature); }) <= 1);
    }
    check_cells(row.services, row.feature < Feature::related ? kServiceTitles.size() : 0);
  }
  for (const FaultKind& kind : fault_kinds()) {
    CHECK_FALSE(features_of(kind).empty());
    for (const Feature feature : features_of(kind)) CHECK_NOTHROW(feature_row(feature));
  }
  for (const SourceKind* const source : Sources::all())
    CHECK(source->support->option == source->selector.name);
  for (const ServiceKind* const service : Services::all()) {
    for (const InjectionPoint& point : service->points) CHECK(service_of({}, point.kind, {}).has_value());
  }
}

TEST_CASE("fault table: a source's kind has the properties of its options") {
  for (const SourceKind* const source : Sources::all()) {
    TrialOptions options;
    options.settings = {{std::string(source->selector.name), "x"}, {"worker", "work"}};
    for (int number = 0; number <= static_cast<int>(SourceProperty::carries_only_text); ++number) {
      const auto property = static_cast<SourceProperty>(number);
      INFO(source->selector.name << " " << number);
      if (property == SourceProperty::hands_to_worker) {
        CHECK_THROWS_AS(source_has(*source, property), std::logic_error);
      } else {
        CHECK(source_has(*source, property) == source_has(options, property));
      }
    }
  }
}

struct Steps {
  Steps() {
    options.jobs = 1;
    history.is_counted = true;
    history.runs.emplace_back().jobs.emplace_back();
    add({MomentKind::delivered});
  }

  void add(const Sight& sight, int times = 1) {
    Run& run = history.runs.front();
    while (times-- > 0) {
      run.jobs.front().sights.push_back(sight);
      run.moments.push_back({sight.kind, 1, ++run.jobs.front().seen[sight.kind]});
    }
  }
  void redis(const std::string& command, QueueStep queue = {}) {
    add({.kind = MomentKind::calling,
         .operation = command + " to redis",
         .queue = queue,
         .service = ServiceId::redis});
  }

  // For each candidate with this action, "x" if a trial runs it.
  std::string planned(FaultAction action) const {
    std::string marks;
    for (const Candidate& each : candidates_of(Choices(options, history), kind_of(action).stage)) {
      if (each.schedule.starts_with(action)) marks += each.is_default ? 'x' : '-';
    }
    return marks;
  }
  // Whether a pass lists this under "Not tested" without --verbose.
  bool admits(const std::string& phrase) const {
    TrialAnswer answer;
    add_untested(options, history, answer);
    return std::ranges::any_of(answer.not_tested, [&](const std::string& each) {
      return each.find(phrase) != each.npos && !answer.standing_limits.contains(each);
    });
  }

  TrialOptions options;
  History history;
};

TEST_CASE_METHOD(Steps, "fault table: a service has a point for each fault that the table promises") {
  using enum MomentKind;
  const std::vector<std::vector<MomentKind>> points{{requested, charged},
                                                    {queried, committing},
                                                    {queried, committing},
                                                    {writing},
                                                    {calling},
                                                    {http_requested, calling},
                                                    {calling},
                                                    {mailing},
                                                    {aws_requested, calling},
                                                    {published},
                                                    {published}};
  REQUIRE(points.size() == kServiceTitles.size());
  options.wait = Millis(1);
  for (std::size_t column = 0; column < points.size(); ++column) {
    const auto service = static_cast<ServiceId>(column);
    const std::string operation = service == ServiceId::api ? "/v1/charges" : "SET to dynamodb";
    for (const FaultKind& kind : fault_kinds()) {
      const auto row = std::ranges::find(kFaultTable, kind.words.name, &FeatureRow::fault);
      if (row == kFaultTable.end() || !kind.has_moves()) continue;
      options.settings = {{row->feature == Feature::consumer_group ? "kafka"
                           : service == ServiceId::amqp            ? "queue"
                                                                   : "sqs",
                           "payments"}};
      FurtherFaults& can = history.traits.further = faults_supported_by(support_of(options));
      can.works_in_child = can.deadlocks = can.shifts_clock = can.rebalances = can.sends_older_event = true;
      const auto is_allowed = [&](MomentKind point) {
        return Choices(options, history)
            .allows(kind, {.moment = {point}, .operation = operation, .service = service});
      };
      INFO(row->fault << " at " << kServiceTitles.at(column));
      CHECK(std::ranges::any_of(points[column], is_allowed) == supports(service, row->feature));
    }
  }
}

TEST_CASE_METHOD(Steps, "fault table: only a read that repeats more than 20 times is sampled") {
  const Sight read{MomentKind::unnamed_read, "select value from settings where name = ?", "",
                   Durability::read};
  add(read, 20);
  CHECK(planned(FaultAction::fail) == std::string(20, 'x'));
  CHECK_FALSE(admits("repeats more than 20 times"));
  add(read);
  CHECK(planned(FaultAction::fail) == "xx" + std::string(18, '-') + "x");
  CHECK(admits("errors at 18 rounds"));
}

TEST_CASE_METHOD(Steps, "fault table: Redis refuses the application's commands and its new jobs") {
  redis("SET");
  redis("PUBLISH");
  redis("EXEC", {.is_of_library = true, .stores_job = true, .moves_job = true});
  redis("LPUSH", {.is_of_library = true, .adds_job = true});
  CHECK(planned(FaultAction::fail) == "x-x");
  CHECK((account_for_steps(Choices(options, history)).at(2).error == Omission::library));
  const auto error = [this](const char* operation, FaultAction action) {
    const Sight request{.kind = MomentKind::calling, .operation = operation, .service = ServiceId::redis};
    return error_at(request, kind_of(action), source_of(options))->message;
  };
  CHECK(error("SET to redis", FaultAction::fail).starts_with("OOM "));
  CHECK(error("DEL to redis", FaultAction::fail).starts_with("READONLY "));
  CHECK(error("GET to redis", FaultAction::fail).starts_with("LOADING "));
  CHECK(error("HTTL to redis", FaultAction::fail).starts_with("LOADING "));
  CHECK(error("HSETEX to redis", FaultAction::fail).starts_with("OOM "));
  CHECK(error("SET to redis", FaultAction::outage).starts_with("READONLY "));
  CHECK(error("SET to redis", FaultAction::long_outage).starts_with("LOADING "));
}

TEST_CASE_METHOD(Steps, "fault table: a request without an error is listed, or is a bug") {
  CHECK_FALSE(admits("an error at"));
  add({.kind = MomentKind::calling, .service = ServiceId::tcp});
  CHECK(admits("an error at a proxied TCP server"));
  history.traits.unplaced_requests = {{"select rate", {1}}, {"select due", {0, 1}}};
  CHECK(admits("faults at select rate ("));
  // The table promises an error at this service, and RabbitMQ's point has none.
  options.settings["queue"] = "payments";
  add({.kind = MomentKind::published, .service = ServiceId::broker});
  CHECK_THROWS_AS(account_for_steps(Choices(options, history)), std::logic_error);
}

TEST_CASE_METHOD(Steps, "fault table: a --worker gets its own child kill, and the long outage") {
  options.settings["worker"] = "celery worker";
  history.traits.further = faults_supported_by(support_of(options));
  history.traits.further.works_in_child = true;
  for (const bool is_of_worker : {false, true}) {
    for (const MomentKind point : {MomentKind::queried, MomentKind::committing, MomentKind::committed})
      add({.kind = point, .is_of_worker = is_of_worker});
  }
  CHECK(planned(FaultAction::long_outage) == "-x");
  std::string quick;
  for (const Candidate& each : candidates_of(Choices(options, history), Stage::singles)) {
    if (each.schedule.makes(Move::kill_child)) quick += each.is_quick ? 'x' : '-';
  }
  CHECK(quick == "x-x-");
}

TEST_CASE_METHOD(Steps, "fault table: --skip covers the new forms of a fault") {
  options.settings["kafka"] = "payments";
  history.traits.further.works_in_child = true;
  add({MomentKind::unnamed_publish});
  CHECK(planned(FaultAction::fail) + planned(FaultAction::kill_child) == "xx");
  options.settings["skip"] = "fail at the publish, kill at the publish";
  CHECK((planned(FaultAction::fail) + planned(FaultAction::kill_child)).empty());
}

TEST_CASE("fault table: a message without an ID counts for a payment, unless it is a heartbeat") {
  const TrialOptions options;
  Loop loop;
  Recorder recorder(loop);
  UnnamedMessages messages({options, loop, recorder});
  const auto deliver = [](Run& run) { ++run.jobs.at(run.last_delivered++).attempts; };
  Run& first = recorder.start_run({workload_of(WorkloadKind::plain, 2)});
  for (const char* const event : {R"({"invoice": 1})", R"({"invoice": 2})"}) {
    deliver(first);
    for (const char* const each : {event, "alive"}) messages.record("events", each);
  }
  messages.record("metrics", "rare");
  first.is_watched = true;
  messages.record("events", "alive");
  messages.end_first_run();
  const std::map<std::string, std::uint32_t> one{{"events", 1}};
  for (const Job& job : first.jobs) CHECK(job.messages == one);

  Run& batch = recorder.start_run({workload_of(WorkloadKind::plain, 2)});
  deliver(batch);
  deliver(batch);
  for (const char* const each : {R"({"invoice": 3})", "alive"}) messages.record("events", each);
  CHECK(batch.jobs.front().messages.empty());
  messages.record("events", R"({"invoice": 4})");
  for (const Job& job : batch.jobs) CHECK(job.messages == one);
}

}  // namespace ackboard::trial::fault_table_test
