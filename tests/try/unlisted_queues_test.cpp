// Queues that have no entry in known_queues.jsonc: their payloads, states, results and streams.
#include <boost/algorithm/hex.hpp>

#include "tests/support/catch.hpp"
#include "try/core/base64.hpp"
#include "try/core/guess/queue_state.hpp"
#include "try/live/encoded_text.hpp"
#include "try/services/proxy/resp.hpp"
#include "try/services/proxy/stream_backlog.hpp"
#include "try/sources/enqueue/copy_progress.hpp"

namespace ackboard::trial::unlisted_queues_test {
namespace {

constexpr JobId kOne = 111'111'111, kTwo = 222'222'222;

RowChange added(const std::string& table, JobId owner, Values values) {
  return {{"store", table}, {}, std::move(values), owner};
}

struct Unlisted {
  StoreCatalog stores;
  QueueState state{stores};

  void has_key(const std::string& table, const std::string& column) {
    stores.places[{"store", table}].key = {column};
  }
  RowChanges linked(RowChanges rows) {
    state.follow_links(rows);
    return rows;
  }
  bool has_open_job(const RowChanges& rows) {
    return std::ranges::any_of(state.entries_of(kTwo, linked(rows)), &QueueEntry::is_open);
  }
};

}  // namespace

TEST_CASE("a payment is found in each encoding of a payload") {
  const auto shows_payment = [](const std::string& value) {
    return find_id(with_decoded_words(value), [](JobId id) { return id == kOne; }).has_value();
  };
  const auto in_bytea = [](const std::string& bytes) { return "\\x" + boost::algorithm::hex_lower(bytes); };
  CHECK(shows_payment(in_bytea(id_text(kOne))));
  CHECK(shows_payment(in_bytea(id_text(kOne) + "0\x01")));
  CHECK(shows_payment(in_bytea(R"({"args": ")" + base64_of(id_text(kOne)) + "\"}")));
  std::string for_urls = base64_of("\xfb\xff\xbf\xfb" + id_text(kOne));
  std::ranges::replace(for_urls, '+', '-');
  std::ranges::replace(for_urls, '/', '_');
  CHECK(shows_payment(for_urls + ":signature"));
  CHECK_FALSE(shows_payment(in_bytea(id_text(kTwo))));
}

TEST_CASE_METHOD(Unlisted, "a job's state is followed into a second table, and not into that of its queue") {
  for (const char* const table : {"jobs", "progress", "queues"}) has_key(table, "id");
  const auto job = [](JobId id, const char* key) {
    return added("jobs", id, {{"id", key}, {"queue_id", "1"}, {"payload", "\\x74"}});
  };
  const auto progress = [](const char* key, const char* of, const char* status) {
    return added("progress", 0, {{"id", key}, {"job_id", of}, {"attempts", "1"}, {"status", status}});
  };
  const RowChange queue = added("queues", 0, {{"id", "1"}});
  state.learn_enqueued(kOne, {job(kOne, "1"), progress("1", "1", "new"), queue});
  state.learn_finished(kOne, linked({job(kOne, "1"), progress("1", "1", "done"), queue}));
  CHECK(state.can_tell_finished());
  CHECK(has_open_job({job(kTwo, "7"), progress("3", "7", "running"), progress("7", "6", "done")}));
  CHECK(has_open_job({job(kTwo, "7")}));
  CHECK_FALSE(has_open_job({job(kTwo, "7"), progress("3", "7", "done")}));
  CHECK(has_open_job({progress("3", "7", "running")}));
  CHECK(state.is_side_row(progress("3", "7", "done"), {}));
  CHECK_FALSE(state.is_side_row(queue, {}));
}

TEST_CASE_METHOD(Unlisted, "in a log of a job's states, only the latest row can keep it open") {
  for (const char* const table : {"inbox", "inbox_log"}) has_key(table, "id");
  const RowChange job = added("inbox", kOne, {{"id", "1"}, {"payload", id_text(kOne)}});
  const auto logged = [](const char* key, const char* of, const char* status, const char* is_counted) {
    return added(
        "inbox_log", 0,
        {{"id", key}, {"job_group_id", "1"}, {"job_id", of}, {"status", status}, {"counted", is_counted}});
  };
  const auto open_rows = [&](RowChanges rows) {
    std::string keys;
    for (const QueueEntry& entry : state.entries_of(kOne, linked(std::move(rows))))
      keys += entry.is_open() ? entry.row.after.at("id") + " " : "";
    return keys;
  };
  // The first row of the log has the job's number by chance.
  const RowChange first = logged("1", "1", "queued", "t");
  state.learn_enqueued(kOne, {job, logged("1", "1", "queued", "f")});
  CHECK(open_rows({first, logged("2", "2", "done", "t")}) == "1 ");
  CHECK(open_rows({first, logged("9", "1", "running", "t")}) == "9 ");
  CHECK(open_rows({first, logged("9", "1", "running", "t"), logged("10", "1", "queued", "f")}) == "10 ");
  const RowChanges finished = linked({first, logged("2", "1", "done", "f")});
  state.learn_finished(kOne, finished);
  CHECK(state.encoded_rows_of(kOne, finished, 1).empty());
  CHECK(state.is_side_row(finished.back(), {}));
  CHECK(open_rows({first, logged("9", "1", "running", "t")}) == "9 ");
  CHECK(open_rows(finished).empty());
  // Rows whose state changes in place are separate steps.
  state.learn_step(kOne, linked({logged("1", "1", "running", "f")}));
  CHECK(open_rows({logged("1", "1", "running", "f"), logged("2", "1", "done", "f")}) == "1 ");
}

TEST_CASE_METHOD(Unlisted, "a job whose row never changes is finished by the rows that refer to it") {
  has_key("tasks", "id");
  const auto task = [](JobId id, const char* key) {
    return added("tasks", id, {{"id", key}, {"payment", id_text(id)}});
  };
  const auto event = [](const char* of, const char* kind) {
    return added("task_events", 0, {{"task_id", of}, {"kind", kind}, {"worker", of}});
  };
  state.learn_enqueued(kOne, {task(kOne, "1")});
  state.learn_finished(kOne, {task(kOne, "1"), added("emails", 0, {{"task_id", "1"}})});
  CHECK_FALSE(state.can_tell_finished());
  state.learn_finished(kOne, {task(kOne, "1"), event("1", "began"), event("1", "ended")});
  CHECK(state.can_tell_finished());
  CHECK(has_open_job({task(kTwo, "2"), event("1", "ended"), event("2", "began")}));
  CHECK(has_open_job({task(kTwo, "2"), event("2", "began"), event("2", "began")}));
  CHECK_FALSE(has_open_job({task(kTwo, "2"), event("2", "began"), event("2", "began"), event("2", "ended")}));
}

TEST_CASE_METHOD(Unlisted,
                 "a library's results are queue state, and the application's rows beside them are not") {
  const std::string id = id_text(kOne);
  state.learn_enqueued(kOne, {added("shop_ormq", kOne, {{"payload", "gASV"}})});
  const RowChanges rows{added("shop_task", kOne, {{"args", "gAWV"}, {"success", "t"}}),
                        added("shop_task_results", kOne, {{"payment", id}, {"success", "t"}}),
                        added("shop_mail_jobs", kOne, {{"data.order", id}}),
                        added("shop_results", kOne, {{"data.order", id}, {"amount", "999"}}),
                        added("other_task", kOne, {{"args", "gAWV"}, {"success", "t"}})};
  state.learn_finished(kOne, rows);
  for (const RowChange& row : rows) CHECK(state.is_side_row(row, {}) == (&row == &rows.front()));
  const RowChange failed =
                      added("shop_failed_jobs", kTwo, {{"payload.id", id_text(kTwo)}, {"exception", "x"}}),
                  usual = added("shop_mail_jobs", kTwo, {{"data.order", id_text(kTwo)}, {"error", "x"}});
  state.learn_after_fault(kTwo, {failed, usual});
  CHECK(state.is_side_row(failed, {}));
  CHECK_FALSE(state.is_side_row(usual, {}));
}

TEST_CASE_METHOD(Unlisted, "of a library's own schema, only the state of each job is compared") {
  has_key("flow.workflow_status", "uuid");
  const std::string uuid = "b7c1e9a0-5d2f-4c3e";
  RowChange job =
                added("flow.workflow_status", 0, {{"uuid", uuid}, {"status", "SUCCESS"}, {"attempts", "1"}}),
            step = added("flow.step_outputs", 0, {{"uuid", uuid}});
  QueueSchemas schemas;
  schemas.learn({job, step}, stores);
  CHECK_FALSE(schemas.has(job.place));
  has_key("flow.migrations", "version");
  schemas.learn({job, step, added("flow.ledger", kOne, {{"amount", "999"}})}, stores);
  CHECK_FALSE(schemas.has(job.place));
  schemas.learn({job, step}, stores);
  REQUIRE(schemas.has(step.place));
  for (RowChange* const row : {&job, &step}) schemas.reduce(*row);
  CHECK(job.after.copy() == Values{{"uuid", uuid}, {"status", "SUCCESS"}});
  CHECK(step.after.empty());
}

TEST_CASE_METHOD(Unlisted,
                 "an event that the worker adds to its own stream is compared, and a retry is not") {
  const std::string id = id_text(kTwo);
  state.learn_enqueued(
      kOne, {added("events", kOne,
                   {{kStreamStateColumn, "waiting"}, {"type", "placed"}, {"order", id_text(kOne)}})});
  state.learn_finished(kOne, {});
  const RowChange job = added("events", kTwo, {{"type", "placed"}, {"order", id}}),
                  retry = added("events", kTwo, {{"type", "placed"}, {"order", id}, {"attempt", "2"}}),
                  mail = added("events", kTwo, {{"type", "mail"}, {"order", id}}),
                  payout = added("events", kTwo, {{"payout", id}, {"amount", "999"}});
  RowChanges rows{payout, mail, job, retry, payout};
  state.remove_enqueued(rows, {{kTwo, 1}}, [](const StorePlace&) { return false; });
  std::erase_if(rows, [&](const RowChange& row) { return state.is_side_row(row, {}); });
  std::vector<Values> left;
  for (const RowChange& row : rows) left.push_back(row.after.copy());
  CHECK(left == std::vector{payout.after.copy(), mail.after.copy(), payout.after.copy()});
}

TEST_CASE_METHOD(Unlisted,
                 "a job that the worker adds to a queue with encoded payloads is told from the others") {
  has_key("jobs", "id");
  int key = 0;
  const auto row = [&](JobId id, const char* payload, const char* status) {
    return added(
        "jobs", id,
        {{"id", std::to_string(id == kOne ? ++key : 100 + ++key)}, {"payload", payload}, {"status", status}});
  };
  const auto follow_ups = [&](const RowChanges& rows, std::size_t times) {
    const auto places = state.encoded_rows_of(kTwo, rows, times);
    return places.empty() ? 0 : places.begin()->second.follow_ups.size();
  };
  RowChange first = row(kOne, "cGF5IDEx", "new");
  state.learn_enqueued(kOne, {first});
  first = added("jobs", kOne, {{"id", "1"}, {"payload", "cGF5IDEx"}, {"status", "done"}});
  const RowChange job = row(kTwo, "cGF5IDIy", "done"), waiting = row(kTwo, "cGF5IDIy", "new"),
                  mail = row(kTwo, "bWFpbCAyMg==", "new");
  SECTION("by its payload") {
    state.learn_finished(kOne, {row(kOne, "bWFpbCAxMQ==", "new"), first});
    CHECK(follow_ups({mail, job, mail}, 1) == 2);
    CHECK(follow_ups({mail, job, mail, job}, 2) == 2);
    CHECK(follow_ups({job, mail, job}, 2) == 1);
    CHECK(follow_ups({job, mail, waiting}, 1) == 1);
    CHECK(follow_ups({job}, 1) == 0);
  }
  SECTION("by its number, if it looks like the job") {
    state.learn_finished(kOne, {first, row(kOne, "YWNrIDEx", "done")});
    CHECK(follow_ups({job, job, job}, 1) == 2);
    CHECK(follow_ups({job, job, job}, 2) == 1);
    CHECK(follow_ups({job, job}, 2) == 1);
    CHECK(follow_ups({job}, 1) == 0);
  }
  SECTION("if the queue deletes the job") {
    state.learn_finished(kOne, {row(kOne, "bWFpbCAxMQ==", "new")});
    CHECK(follow_ups({mail, mail}, 2) == 2);
    CHECK(follow_ups({mail, waiting}, 1) == 1);
  }
  SECTION("but a retry is none") {
    state.learn_finished(kOne, {first});
    CHECK(follow_ups({job, job}, 1) == 0);
  }
}

TEST_CASE_METHOD(Unlisted, "a table of results is compared unless it repeats the job's payload") {
  const std::string id = id_text(kOne);
  state.learn_enqueued(kOne, {added("report_jobs", kOne, {{"payload.order", id}})});
  const RowChanges rows{added("report_archive", kOne, {{"payload.order", id}}),
                        added("report_results", kOne, {{"body.order", id}, {"body.amount", "999"}}),
                        added("report_mail_results", kOne, {{"body.order", id}}),
                        added("report_pdf_results", kOne, {{"payload.order", id}, {"payload.file", "a"}})};
  state.learn_finished(kOne, rows);
  for (const RowChange& row : rows) CHECK(state.is_side_row(row, {}) == (&row == &rows.front()));
}

TEST_CASE_METHOD(Unlisted, "the effects of a service with its own schema are compared") {
  has_key("notify.email_jobs", "id");
  has_key("notify._prisma_migrations", "id");
  const RowChange job = added("notify.email_jobs", 0, {{"id", "1"}, {"status", "sent"}, {"attempts", "1"}}),
                  mail =
                      added("notify.sent_emails", kOne, {{"email_job_id", "1"}, {"order_id", id_text(kOne)}}),
                  fee = added("notify.sent_emails", 0, {{"email_job_id", "1"}, {"amount", "999"}});
  QueueSchemas schemas;
  schemas.learn({job, mail}, stores);
  for (const RowChange& row : {mail, fee}) {
    RowChange reduced = row;
    schemas.reduce(reduced);
    CHECK(reduced.after.copy() == row.after.copy());
  }
}

TEST_CASE_METHOD(Unlisted, "a job is pending while its receipt is only partly written") {
  has_key("jobs", "id");
  const auto job = [](JobId id, const char* key) {
    return added("jobs", id, {{"id", key}, {"payment", id_text(id)}});
  };
  state.learn_enqueued(kOne, {job(kOne, "1")});
  state.learn_finished(
      kOne, {job(kOne, "1"),
             added("job_runs", 0, {{"job_id", "1"}, {"started_at", "10:00"}, {"finished_at", "10:01"}})});
  const QueueEntries entries = state.entries_of(
      kTwo, {job(kTwo, "2"), added("job_runs", 0, {{"job_id", "2"}, {"started_at", "10:02"}})});
  REQUIRE(entries.size() == 1);
  CHECK(entries.front().status == QueueEntry::Status::pending);
}

TEST_CASE("a stream's entry is finished when each group has received and acknowledged it") {
  const std::vector<StreamGroup> groups = stream_groups_in(
      "*1\r\n*6\r\n$4\r\nname\r\n$1\r\ng\r\n$7\r\npending\r\n:1\r\n"
      "$17\r\nlast-delivered-id\r\n$4\r\n90-9\r\n");
  REQUIRE(groups.size() == 1);
  StreamBacklog backlog;
  backlog.add(groups.front(), "*1\r\n" + resp_encoded({"90-2", "worker"}));
  CHECK(backlog.state_of("90-9").empty());
  CHECK(backlog.state_of("90-2") == kClaimedEntry);
  CHECK(backlog.state_of("90-10") == "waiting");
  CHECK(backlog.state_of("100-0") == "waiting");
  backlog.add({"slower", "90-3"}, "*0\r\n");
  CHECK(backlog.state_of("90-9") == "waiting");
}

TEST_CASE("a second worker that writes to SQLite after its claim is at work") {
  const auto is_at_work = [](MomentKind first_usual_step, const std::vector<MomentKind>& steps) {
    Job job;
    job.sights = {Sight{first_usual_step}};
    CopyProgress copy(job);
    bool result = false;
    for (const MomentKind step : steps) {
      ++job.seen_of_copy[step];
      result = copy.is_at_work(job);
    }
    return result;
  };
  using Kind = MomentKind;
  CHECK(is_at_work(Kind::unnamed_query, {Kind::committed, Kind::writing}));
  CHECK_FALSE(is_at_work(Kind::unnamed_query, {Kind::writing, Kind::committed}));  // a write of its start
  CHECK_FALSE(is_at_work(Kind::writing, {Kind::committed, Kind::writing}));  // a poll of a queue in SQLite
}

}  // namespace ackboard::trial::unlisted_queues_test
