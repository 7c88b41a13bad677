// The search for the record of a request. databases.py tests the preloads that write the records.
#include "tests/support/catch.hpp"
#include "try/locations/frames.hpp"
#include "try/locations/location_log.hpp"

namespace ackboard::trial::locations_test {

std::string record(const std::string& text, int line) {
  return R"({"ports": [1, 2], "text": ")" + text + R"(", "stack": [["/app/a.js", )" + std::to_string(line) +
         "]]}\n";
}

TEST_CASE("a request gets the record of its own bytes, also in a pipeline") {
  LocationLog log("/app");
  log.add(record("SET lock:7", 1) + record("INCRBY credits", 2) + record("SET seen:7", 3));
  CHECK(log.take({1, 2}, "SET lock:{id} to redis") == CodeLocation{{"a.js", 1}});
  CHECK(log.take({1, 2}, "SET seen:{id} to redis") == CodeLocation{{"a.js", 3}});
  CHECK(log.take({1, 2}, "commit") == CodeLocation{{"a.js", 3}});  // the same bytes cause another event
  CHECK(log.take({1, 3}, "commit").empty());
  log.add(record("", 4) + record("", 5).substr(0, 9));
  log.add(record("", 5).substr(9));
  CHECK(log.take({1, 2}, "insert into credits") == CodeLocation{{"a.js", 5}});
  log.add(record("select oid from pg_type a where n = 1", 6) + record("select * from a where id = $1", 7));
  CHECK(log.take({1, 2}, "select * from a where id = ?") == CodeLocation{{"a.js", 7}});
}

TEST_CASE("malformed records give no location") {
  LocationLog log("/app");
  log.add("{\n[]\n{}\n" + std::string(20'000, '[') + "\n" +
          R"({"ports": ["a", 2], "text": "", "stack": []})" + "\n" +
          R"({"ports": [1, 2], "text": "", "stack": [[1, 2], ["a"], ["a", -1], 7]})" + "\n");
  CHECK(log.take({1, 2}, "").empty());
}

// The frame that is chosen for an insert, in a run that also reads another table. Line 9 of each file names
// the table.
CodeLine chosen_frame(const CodeLocation& of_insert, const CodeLocation& of_select) {
  const auto query = [](const char* sql, const CodeLocation& stack) {
    return StoryLine{.text = "", .moment = Moment{MomentKind::queried}, .request = sql, .location = stack};
  };
  std::vector<LocatedRun> runs{
      {{},
       {query("insert into shop_entries values (?)", of_insert), query("select * from users", of_select)}}};
  choose_frames(runs, [](const CodeLine& frame) { return frame.line == 9 ? "Entry.add(" : "save("; });
  return runs[0].story[0].location.at(0);
}

TEST_CASE("the line is the innermost one that unrelated statements do not share") {
  const CodeLine driver{"node_modules/pg/client.js", 1}, orm{"node_modules/orm/insert.js", 1},
      server{"server.js", 1}, wrapper{"db.js", 1}, handler{"hook.js", 2},
      plugin{"node_modules/plugin/hook.js", 2};
  CHECK(chosen_frame({driver, orm, wrapper, handler, {"route.js", 1}}, {driver, wrapper}) == handler);
  CHECK(chosen_frame({driver, wrapper, {"entries.js", 9}, server}, {driver, server}).file == "entries.js");
  CHECK(chosen_frame({driver, orm, plugin, server}, {driver, server}) == plugin);
  CHECK(chosen_frame({driver, orm, plugin}, {driver}) == plugin);
}

TEST_CASE("a background query with the stack of a payment does not move the line into the ORM") {
  const CodeLine orm{"models/base.js", 1}, handler{"hook.js", 9};
  const auto line_beside = [&](MomentKind other) {
    std::vector<LocatedRun> runs{{{},
                                  {{.text = "",
                                    .moment = Moment{MomentKind::queried},
                                    .request = "insert into entries values (?)",
                                    .location = {orm, handler}},
                                   {.text = "",
                                    .moment = Moment{other},
                                    .request = "select * from milestones",
                                    .location = {handler}}}}};
    choose_frames(runs, [](const CodeLine& frame) { return frame.line == 9 ? "Entry.add(" : "save("; });
    return runs[0].story[0].location.at(0);
  };
  CHECK(line_beside(MomentKind::unnamed_read) == handler);
  CHECK(line_beside(MomentKind::queried) == orm);
}

TEST_CASE("a comment that names the table does not move the line to a caller") {
  const auto line_with = [](const std::string& of_caller) {
    std::vector<LocatedRun> runs{{{},
                                  {{.text = "",
                                    .moment = Moment{MomentKind::queried},
                                    .request = "update members set reminded = ?",
                                    .location = {{"job.py", 13}, {"job.py", 19}}}}}};
    choose_frames(runs, [&](const CodeLine& frame) { return frame.line == 19 ? of_caller : "run(MARK)"; });
    return runs[0].story[0].location.at(0).line;
  };
  for (const char* const code :
       {"# all members\nremind()", "remind(); // members", " * The members.\nremind()"})
    CHECK(line_with(code) == 13);
  CHECK(line_with("remind('a #1', members)") == 19);
}

TEST_CASE("the installed Python package that names its tables has the lines") {
  const CodeLine orm{"v/site-packages/orm/insert.py", 1}, lookup{"v/site-packages/shop/export.py", 9},
      commit{"v/site-packages/shop/export.py", 20}, task{"v/site-packages/shop/tasks.py", 1},
      worker{"v/site-packages/queue/worker.py", 1};
  std::vector<LocatedRun> runs(1);
  const auto add = [&](MomentKind kind, const char* sql, const CodeLocation& stack) {
    runs[0].story.push_back({.text = "", .moment = Moment{kind}, .request = sql, .location = stack});
  };
  add(MomentKind::queried, "select * from users", {lookup, task, worker});
  add(MomentKind::queried, "insert into notes values (?)", {orm, commit, task, worker});
  add(MomentKind::queried, "update exports set done = ?", {commit, task, worker});
  add(MomentKind::committing, "insert into notes, update exports", {commit, task, worker});
  choose_frames(runs, [](const CodeLine& frame) { return frame.line == 9 ? "User.query" : "save("; });
  CHECK(runs[0].story[1].location == CodeLocation{commit, task});
  CHECK(runs[0].story[3].location == CodeLocation{commit, task});
}

TEST_CASE("a Python package with a name of two words has the line of its mail") {
  const CodeLine update{"v/site-packages/post_office/mail.py", 9},
      send{"v/site-packages/post_office/mail.py", 2}, smtp{"v/site-packages/django/smtp.py", 1};
  std::vector<LocatedRun> runs(1);
  runs[0].story = {{.text = "", .moment = Moment{MomentKind::mailing}, .location = {smtp, send}},
                   {.text = "",
                    .moment = Moment{MomentKind::queried},
                    .request = "update post_office_email set status = ?",
                    .location = {update}}};
  choose_frames(runs, [](const CodeLine& frame) { return frame.line == 9 ? "Email.objects" : "send("; });
  CHECK(runs[0].story[0].location == CodeLocation{send});
}

}  // namespace ackboard::trial::locations_test
