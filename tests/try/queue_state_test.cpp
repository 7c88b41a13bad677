// What the rows of a queue say about a job, for known libraries and for inferred queues.
#include "try/core/guess/queue_state.hpp"

#include "tests/support/catch.hpp"
#include "try/core/plan/points.hpp"
#include "try/core/popped_jobs.hpp"

namespace ackboard::trial::queue_state_test {
namespace {

constexpr JobId kFirst = 111'111'111, kLater = 222'222'222;

RowChange row(const std::string& place, JobId owner, Values values, Values before = {}) {
  return {{"store", place}, std::move(before), std::move(values), owner};
}

struct Queue {
  StoreCatalog stores;
  QueueState state{stores};

  void has_places(const std::vector<std::string>& names) {
    std::vector<StorePlace> places;
    places.reserve(names.size());
    for (const std::string& name : names) places.push_back({"store", name});
    recognize_queues(places, stores);
  }
  [[nodiscard]] bool owns(const std::string& name) const {
    return library_of(stores, {"store", name}).has_value();
  }
  [[nodiscard]] bool is_open(const RowChanges& rows) const {
    return std::ranges::any_of(state.entries_of(kLater, rows), &QueueEntry::is_open);
  }
  [[nodiscard]] std::size_t left_of(RowChanges rows, std::size_t times) const {
    state.remove_enqueued(rows, {{kLater, times}}, [](const StorePlace&) { return false; });
    return rows.size();
  }
};

Sight step(MomentKind kind, const std::string& operation, QueueStep queue) {
  return {.kind = kind, .operation = operation, .queue = queue};
}

History history_with(const std::vector<Sight>& sights) {
  History history;
  history.runs.emplace_back().jobs.emplace_back().sights = sights;
  return history;
}

}  // namespace

TEST_CASE_METHOD(Queue, "a library owns its names only after its signs, and none of the application's") {
  has_places({"retry", "queue:default", "shop:credits", "driver_job"});
  CHECK(stores.queue_libraries.empty());
  has_places({"shop:bull:hooks:meta", "shop:bull:hooks:id", "shop:bull:hooks:events", "jobs.river_job"});
  CHECK(owns("shop:bull:hooks:*:lock"));
  CHECK(owns("jobs.river_leader"));
  CHECK_FALSE(owns("shop:credits"));
  CHECK_FALSE(owns("retry"));
}

TEST_CASE_METHOD(Queue, "the application's keys under a queue's prefix are not the library's") {
  has_places({"shop:orders:meta", "shop:orders:id", "shop:orders:events"});
  const RowChange job = row("shop:orders:*", kLater, {{"name", "pay"}, {"timestamp", "1"}}),
                  order = row("shop:orders:*", kLater, {{"credits", "999"}}),
                  total = row("shop:orders:total", 0, {{"value", "999"}});
  for (const RowChange& each : {job, order, total}) recognize_job_place(each, stores);
  CHECK(is_open({job}));
  CHECK(library_of_row(stores, job) != nullptr);
  CHECK(library_of_row(stores, order) == nullptr);
  CHECK(library_of_row(stores, total) == nullptr);
}

TEST_CASE_METHOD(Queue, "an inferred job is followed into a second queue that keeps its finished jobs") {
  for (const char* const name : {"q:pay:jobs", "q:book:jobs"})
    stores.places[{"store", name}] = {.key = {"key", "member"}, .is_key_value = true};
  const auto job = [](const std::string& queue, JobId id, const std::string& status) {
    return row("q:" + queue + ":jobs", id, {{"member", "1"}, {"value.status", status}});
  };
  state.learn_enqueued(kFirst, {job("pay", kFirst, "created")});
  state.learn_step(kFirst, {job("pay", kFirst, "succeeded"), job("book", kFirst, "created")});
  state.learn_finished(kFirst,
                       {job("pay", kFirst, "succeeded"), job("book", kFirst, "succeeded"),
                        row("q:pay:id", 0, {{"value", "1"}}), row("q:pay:visits", 0, {{"value", "1"}}),
                        row("q:book:succeeded", 0, {{"member", "1"}})});
  CHECK(is_open({job("pay", kLater, "succeeded"), job("book", kLater, "created")}));
  CHECK_FALSE(is_open({job("pay", kLater, "succeeded"), job("book", kLater, "succeeded")}));
  CHECK(state.side_places() == std::set<StorePlace>{{"store", "q:book:succeeded"}, {"store", "q:pay:id"}});
}

TEST_CASE_METHOD(Queue, "a worker's record is known by its columns") {
  const RowChange record = row("web:*:*", 0, {{"beat", "1"}, {"busy", "0"}, {"quiet", "false"}});
  CHECK(library_of_row(stores, record) == nullptr);
  has_places({"processes", "queues"});
  CHECK(library_of_row(stores, record) != nullptr);
  CHECK(library_of_row(stores, row("web:*:*", 0, {{"busy", "0"}})) == nullptr);
}

TEST_CASE_METHOD(Queue, "a library's job is open until each of its queues has finished it or given it up") {
  has_places({"rq:queues"});
  const auto job = [](const char* status) {
    return row("rq:job:*", kLater, {{"key", "rq:job:a1"}, {"status", status}});
  };
  CHECK(is_open({job("started")}));
  CHECK(is_open({job("finished"), job("queued")}));
  CHECK_FALSE(is_open({job("finished"), job("failed")}));
  const RowChanges later{job("scheduled"),
                         row("rq:scheduled:default", 0, {{"member", "a1"}, {"value", "1800009000"}})};
  CHECK(state.due_at(kLater, later, {}, {0, 1'800'000'000}) == 1'800'009'000);
  CHECK_FALSE(state.due_at(kLater, later, {}, {0, 1'800'010'000}));
}

TEST_CASE_METHOD(Queue, "a BullMQ job is given up only in the set of failures of its own queue") {
  has_places({"bull:pay:meta", "bull:pay:id", "bull:pay:events"});
  const RowChange job = row("bull:pay:*", kLater,
                            {{"key", "bull:pay:7"},
                             {"name", "book"},
                             {"timestamp", "1"},
                             {"finishedOn", "2"},
                             {"failedReason", "down"}});
  recognize_job_place(job, stores);
  const auto status_with = [&](const char* set, const char* id) {
    return state.entries_of(kLater, {job, row(set, 0, {{"key", set}, {"member", id}})}).at(0).status;
  };
  CHECK(status_with("bull:pay:failed", "7") == QueueEntry::Status::given_up);
  CHECK(status_with("bull:pay:completed", "7") == QueueEntry::Status::done);
  CHECK(status_with("bull:pay:failed", "17") == QueueEntry::Status::done);
  CHECK(status_with("bull:mail:failed", "7") == QueueEntry::Status::done);
}

TEST_CASE_METHOD(Queue, "a time in a job's row is its due time only on evidence") {
  constexpr std::int64_t kHour = 3'600, kBegin = 1'800'000'000,
                         kNow = kBegin + 2 * kHour;  // 08:00 and 10:00 UTC
  History history = history_with({});
  history.runs.front().stores.unix_time_s = kBegin;
  history.traits.deadline_columns = {"frist"};
  state.learn_enqueued(kFirst, {row("jobs", kFirst, {{"offer_expires", "2027-02-15 08:00:00+00"}})});
  const auto hours_ahead = [&](int zone, const Values& values) {
    return (state.due_at(kLater, {row("jobs", kLater, values)}, history, {kBegin, kNow, zone * kHour})
                .value_or(kNow) -
            kNow) /
           kHour;
  };
  SECTION("of its column") {
    for (const char* const column : {"run_at", "locked_until", "frist", "seit"})
      CHECK(hours_ahead(0, {{column, "2027-01-15 17:00:00+00"}}) == 7);
    for (const char* const column : {"started_at", "offer_expires"})
      CHECK(hours_ahead(0, {{column, "2027-01-15 17:00:00+00"}}) == 0);
  }
  SECTION("of its zone") {
    CHECK(hours_ahead(9, {{"seit", "2027-01-15 17:00:01.5"}}) == 0);
    CHECK(hours_ahead(9, {{"run_at", "2027-01-15 17:05:00"}}) == 0);
    CHECK(hours_ahead(9, {{"run_at", "2027-01-15T17:05:00Z"}}) == 7);
    CHECK(hours_ahead(9, {{"run_at", "2027-01-15 13:00:00"}}) == 3);
    CHECK(hours_ahead(9, {{"run_at", "2027-01-15 17:05:00"}, {"created", "2027-01-15 08:00:00"}}) == 7);
    CHECK(hours_ahead(9, {{"run_at", "2027-01-15 22:00:00"}, {"created", "2027-01-15 17:00:00"}}) == 3);
    CHECK(hours_ahead(3, {{"run_at", "2027-01-15 11:00:00"}, {"created", "2027-01-15 11:00:01"}}) == 1);
    CHECK(hours_ahead(2, {{"run_at", "2027-01-15 11:00:00"}}) == 1);
    CHECK(hours_ahead(-5, {{"run_at", "2027-01-15 06:00:00"}}) == 1);
    CHECK(hours_ahead(-5, {{"run_at", "2027-01-15 08:05:00"}}) == 0);
  }
  SECTION("of a query, whatever the column's name") {
    history.traits.aged_columns = {"enqueued_for"};
    CHECK(hours_ahead(0, {{"enqueued_for", "2027-01-15 17:00:00+00"}}) == 7);
    CHECK(hours_ahead(2, {{"enqueued_for", "2027-01-15 11:00:00"}}) == 0);
  }
  SECTION("of the age at which a query selects it") {
    const auto hours_with_age = [&](const std::string& table, double hours, const std::string& claimed_at) {
      history.traits.column_ages = {{row(table, kLater, {}).place, {{"started_at", hours * kHour}}}};
      return hours_ahead(0, {{"started_at", "2027-01-15 " + claimed_at + ":00+00"}});
    };
    CHECK(hours_with_age("jobs", 5, "08:00") == 3);
    CHECK(hours_with_age("sessions", 5, "08:00") == 0);
    CHECK(hours_with_age("jobs", 1, "08:00") == 0);
    CHECK(hours_with_age("jobs", 1, "10:00") == 0);  // the job has had a second attempt
    CHECK(hours_with_age("jobs", 30 * 24, "08:00") == 0);
  }
  SECTION("of the first run") {
    const Values leased{{"bis", "2027-01-15 11:00:00"}}, postponed{{"updated_at", "2027-01-15 17:00:00+00"}},
        with_token{{"token_until", "2027-02-14 08:00:00+00"}, {"frist", "2027-01-15 08:00:00+00"}};
    CHECK(hours_ahead(2, leased) == 0);
    CHECK(hours_ahead(0, postponed) == 0);
    CHECK(hours_ahead(0, with_token) > 0);
    state.learn_times(kFirst,
                      {row("jobs", kFirst,
                           {{"bis", "2027-01-15 08:05:00"},
                            {"updated_at", "2027-01-15 08:00:00+00"},
                            {"token_until", "2027-02-14 08:00:00+00"}})},
                      {kBegin, kBegin, 2 * kHour});
    CHECK(hours_ahead(2, leased) == 1);
    CHECK(hours_ahead(0, postponed) == 7);
    CHECK(hours_ahead(0, with_token) == 0);
    CHECK(hours_ahead(0, {{"token_until", "2027-02-14 08:00:00+00"}}) > 0);
  }
  SECTION("that it will come") {
    for (const char* const never : {"9999-12-31 23:59:59", "2099-01-01", "2147483647", "infinity"})
      CHECK(hours_ahead(0, {{"run_at", never}}) == 0);
  }
}

TEST_CASE_METHOD(
    Queue, "an unknown queue that keeps its jobs is finished at its usual status, whatever the attempts") {
  const auto job = [](JobId id, const char* phase, const char* attempts) {
    return row("work", id,
               {{"payment", id_text(id)},
                {"phase", phase},
                {"attempts", attempts},
                {"id", id == kFirst ? "1" : "2"}});
  };
  state.learn_enqueued(kFirst, {job(kFirst, "0", "0")});
  state.learn_finished(kFirst, {job(kFirst, "2", "1")});
  CHECK(state.can_tell_finished());
  CHECK_FALSE(state.is_taken(state.entries_of(kLater, {job(kLater, "0", "0")}).at(0)));
  CHECK(is_open({job(kLater, "0", "1")}));
  CHECK(is_open({job(kLater, "1", "1")}));
  CHECK_FALSE(is_open({job(kLater, "2", "3")}));
  // The row may be the effect, so only the copy of a second --enqueue goes.
  CHECK(left_of({job(kLater, "2", "1"), job(kLater, "2", "1")}, 2) == 1);
  CHECK(left_of({job(kLater, "2", "1"), job(kLater, "2", "1")}, 1) == 2);
  CHECK(left_of({job(kLater, "2", "1")}, 2) == 1);
}

TEST_CASE_METHOD(Queue, "a row that an unknown queue would have deleted is an open job, and no effect") {
  const auto job = [](JobId id, const char* taken) {
    return row("exports", id, {{"id", id_text(id)}, {"taken", taken}});
  };
  state.learn_enqueued(kFirst, {job(kFirst, "f")});
  state.learn_finished(kFirst, {row("files", kFirst, {{"id", id_text(kFirst)}})});
  const RowChanges rows{job(kLater, "t"), row("files", kLater, {{"id", id_text(kLater)}})};
  REQUIRE(state.entries_of(kLater, rows).size() == 1);
  CHECK(state.is_taken(state.entries_of(kLater, rows).front()));
  CHECK(left_of(rows, 1) == 1);
}

TEST_CASE_METHOD(Queue, "a number that equals the job's key is a position only if the job's query reads it") {
  stores.places[{"store", "feed"}].key = {"n"};
  const auto entry = [](JobId id, const char* number) {
    return row("feed", id, {{"n", number}, {"payment", id_text(id)}});
  };
  const auto at = [](const char* place, const char* number) {
    return row(place, 0, {{"seq", number}}, {{"seq", "0"}});
  };
  state.learn_enqueued(kFirst, {entry(kFirst, "1")});
  const RowChanges finished{entry(kFirst, "1"), at("reader", "1"), at("sales", "1")};
  state.learn_finished(kFirst, finished);
  CHECK_FALSE(state.can_tell_finished());
  stores.job_lookups = {"select n, payment from feed, reader where n > seq"};
  state.learn_finished(kFirst, finished);
  CHECK(state.side_places() == std::set<StorePlace>{{"store", "reader"}});
  CHECK(is_open({entry(kLater, "10"), at("reader", "9")}));
  CHECK_FALSE(is_open({entry(kLater, "10"), at("reader", "10")}));
}

TEST_CASE("a pop loses a job only while no store has it") {
  const Sight pop = step(MomentKind::called, "BRPOP to redis", {.is_of_library = true, .holds_job = false});
  const Sight store = step(MomentKind::called, "EXEC to redis", {.is_of_library = true, .holds_job = true});
  const History late = history_with({pop, store, step(MomentKind::committing, "", {.holds_job = true})});
  CHECK(is_popped_at(late, {MomentKind::called}));
  CHECK_FALSE(is_popped_at(late, {MomentKind::called, 1, 2}));
  CHECK_FALSE(is_popped_at(late, {MomentKind::committing}));
  const History early = history_with({pop, store, step(MomentKind::committing, "", {.holds_job = false})});
  CHECK(is_popped_at(early, {MomentKind::committing}));
}

TEST_CASE("a library's requests get faults only where they move the job") {
  const History history =
      history_with({step(MomentKind::called, "", {.is_of_library = true, .moves_job = true}),
                    step(MomentKind::called, "", {.is_of_library = true}), step(MomentKind::called, "", {})});
  const auto is_left = [&](FaultAction action, std::uint32_t count) {
    return is_left_to_library(history, {action, {MomentKind::called, 1, count}});
  };
  CHECK_FALSE(is_left(FaultAction::kill, 1));
  CHECK(is_left(FaultAction::race, 1));
  CHECK(is_left(FaultAction::kill, 2));
  CHECK_FALSE(is_left(FaultAction::race, 3));
}

}  // namespace ackboard::trial::queue_state_test
