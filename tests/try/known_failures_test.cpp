// Tests the order of problems and --baseline, with scripts and a fake clock.
#include <fstream>

#include "report/trial/try_baseline.hpp"
#include "report/trial/try_report.hpp"
#include "report/trial/try_text.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/try/scripted_trial.hpp"
#include "try/core/judge/damaged_places.hpp"
#include "try/core/judge/regressions.hpp"
#include "try/core/judge/trial_demands.hpp"
#include "try/kinds.hpp"
#include "try/model/fingerprints.hpp"
#include "try/problems.hpp"

namespace ackboard::trial::known_failures_test {

Task<bool> send_mail(ScriptedTrial& trial, Job& job, const char* subject) {
  const bool arrives = co_await trial.reach(MomentKind::mailing, job);
  if (!arrives) co_return false;
  ++job.mails;
  AcceptedMail& mail = job.accepted_mails.emplace_back();
  mail.form = static_cast<unsigned char>(subject[0]);
  mail.moments_before = trial.recorder.run_of(job).moments.size();
  mail.fields["subject"] = subject + (" " + id_text(job.id));
  co_return co_await trial.reach(MomentKind::mailed, job);
}

enum class Bug : std::uint8_t { none, fixed, second_mail, drops_rate_limit };

// It claims its mail before it sends it, so a crash in between loses the mail.
template <Bug Which>
Task<bool> at_most_once(ScriptedTrial& trial, Job& job, Form form) {
  if (form == Form::unreadable) co_return true;
  const int status = co_await trial.post(job);
  if (status != 200) co_return status == 402 || (status == 429 && Which == Bug::drops_rate_limit);
  if (Which == Bug::fixed ? job.mails > 0 : job.seen.contains(MomentKind::mailing)) co_return true;
  bool is_sent = co_await send_mail(trial, job, "Receipt");
  if (is_sent && Which == Bug::second_mail) is_sent = co_await send_mail(trial, job, "Voucher");
  co_return is_sent;
}

// Its charges have no idempotency key.
template <int Charges, bool ClaimsMail>
Task<bool> charges_again(ScriptedTrial& trial, Job& job, Form form) {
  if (form == Form::unreadable) co_return true;
  for (int each = 0; each < Charges; ++each) {
    const int status = co_await trial.post(job);
    if (job.seen.contains(MomentKind::charged))
      job.charges["/v1/charges"].resize(job.seen.at(MomentKind::charged));
    if (status != 200) co_return status == 402;
  }
  if (ClaimsMail ? job.seen.contains(MomentKind::mailing) : job.mails > 0) co_return true;
  co_return co_await send_mail(trial, job, "Receipt");
}

TrialAnswer judged(ScriptedTrial::Script script, const std::function<void(TrialOptions&)>& change) {
  ScriptedTrial trial(script);
  trial.options.jobs = 1;
  trial.options.is_quick = true;
  change(trial.options);
  return trial.run();
}

TrialAnswer against_baseline(ScriptedTrial::Script script, const std::string& skip = "") {
  static const TrialSummary summary =
      judged(at_most_once<Bug::none>, [](TrialOptions& options) { options.keeps_going = true; }).summary;
  return judged(script, [&](TrialOptions& options) {
    options.known = KnownFailures{summary, "known.json", true};
    options.settings["skip"] = skip;
  });
}

TEST_CASE("problems: a quick trial goes on past a lost mail, and puts a lost charge first") {
  std::vector<std::string> found;
  const TrialAnswer answer = judged(at_most_once<Bug::drops_rate_limit>, [&](TrialOptions& options) {
    options.on_failure = [&](const std::string& failure) { found.push_back(failure); };
  });
  const std::vector<Cause> problems = problems_of(answer);
  REQUIRE(problems.size() >= 2);
  CHECK(problems.front().runs.front()->name == "rate limit before the charge of job 1");
  CHECK(problems.back().runs.front()->damage ==
        std::set<DamagedPlace>{{Stake::mail, "mail[subject=Receipt *]", "missing"}});
  CHECK(found.size() == problems.size());
  CHECK(answer.pairs.empty());
}

TEST_CASE("problems: a harder form of a failing fault is no further problem, unless its damage differs") {
  const auto failure = [](std::vector<TrialFault> faults, const std::string& place) {
    TrialRow row;
    row.faults = std::move(faults);
    row.damage = {{Stake::overcharge, place, "wrong"}};
    return row;
  };
  const TrialFault late{FaultAction::late_event, {}}, error{FaultAction::fail, {MomentKind::queried}};
  const TrialFault same_second{FaultAction::same_second_late, {}},
      race{FaultAction::late_event_race, {MomentKind::committing}};
  const auto joins = [&](const TrialFault& simpler, std::vector<TrialFault> faults,
                         const std::string& place) {
    Cause first, second;
    first.ids = first.fixes = {"one"};
    second.ids = second.fixes = {"another"};
    return is_same_problem(first, failure({simpler}, "status"), second, failure(std::move(faults), place));
  };
  CHECK(joins(late, {same_second}, "status"));
  CHECK(joins(late, {race}, "status"));
  CHECK(joins(late, {late, error}, "status"));
  CHECK_FALSE(joins(late, {late, error}, "balance"));
  CHECK_FALSE(joins(late, {{FaultAction::same_second_early, {}}}, "status"));
  CHECK_FALSE(joins(late, {error}, "status"));
  CHECK_FALSE(joins(same_second, {race}, "status"));
}

TEST_CASE("baseline: known failures pass, and do not shorten the trial") {
  const TrialAnswer answer = against_baseline(at_most_once<Bug::none>);
  INFO(verdict_line(answer));
  CHECK(status_of(answer) == ExitStatus::all_met);
  CHECK(answer.comparison.value().known.contains({false, "mail[subject=Receipt *]", "missing", "crash"}));
  CHECK(verdict_line(answer).find("no lost mail") == std::string::npos);
  CHECK(std::ranges::count(answer.rows, "decline before the charge of job 1", &TrialRow::name) == 1);
}

TEST_CASE("baseline: a failing trial says what its report would accept, and if it is none") {
  TrialAnswer answer =
      judged(at_most_once<Bug::none>, [](TrialOptions& options) { options.keeps_going = true; });
  const auto says = [&](const char* words) {
    std::string text = trial_text(answer, {}, TrialDetail::brief);
    std::ranges::replace(text, '\n', ' ');
    return text.find(words) != text.npos;
  };
  CHECK(says("--fail-on regression"));
  answer.summary.failures = {{true, "deliveries", "unclear", "crash"},
                             {false, "audit", "duplicate", "crash"},
                             {false, "users.quota", "duplicate", "crash", {}, Stake::overcharge}};
  CHECK(known_failures_text(answer.summary.failures, 1) == "users.quota duplicate (crash), and 2 more");
  CHECK(known_failure_phrases(answer.summary.failures).back() == "inconclusive: deliveries unclear (crash)");
  answer.end = TrialEnd::interrupted;
  CHECK(says("is no baseline, because the trial was interrupted"));
  CHECK_FALSE(says("--fail-on regression"));
}

TEST_CASE("baseline: another family, or another damage in the same run, is a regression") {
  const TrialAnswer limited = against_baseline(at_most_once<Bug::drops_rate_limit>),
                    doubled = against_baseline(at_most_once<Bug::second_mail>);
  CHECK(status_of(limited) == ExitStatus::goal_missed);
  CHECK(
      limited.comparison.value().added.contains({false, "/v1/charges", "missing", "rate limit of provider"}));
  CHECK(status_of(doubled) == ExitStatus::goal_missed);
  CHECK(doubled.comparison.value().added.contains({false, "mail[subject=Voucher *]", "missing", "crash"}));
}

TEST_CASE("baseline: a table stands for each kind of its rows only in a file of version 0.2") {
  const TemporaryFolder folder;
  for (const bool is_old : {true, false}) {
    Json summary = trial_summary_json({"webhook", {{false, "ledger", "duplicate", "crash"}}, {}, {}, {}});
    if (is_old) summary.erase("version");
    TrialOptions options;
    const std::string file = folder.file("known.json");
    std::ofstream(file) << Json{{"schema_version", 2}, {"engine", "ackboard"}, {"for_baseline", summary}};
    const auto known = read_known_failures(file, "webhook");
    REQUIRE(known.has_value());
    options.known = *known;
    TrialRow row;
    row.outcome = Outcome::twice;
    row.families = {"crash"};
    row.damage = {{Stake::effect, "ledger[kind=debit]", "duplicate"}};
    mark_if_known(options, row);
    CHECK(row.is_known == is_old);
  }
}

TEST_CASE("baseline: a fixed failure is gone, but a skipped one is a regression") {
  const TrialAnswer fixed = against_baseline(at_most_once<Bug::fixed>),
                    skipped = against_baseline(at_most_once<Bug::none>, "kill");
  CHECK(status_of(fixed) == ExitStatus::all_met);
  CHECK(verdict_line(fixed).find("Gone since the baseline: mail[subject=Receipt *] missing (crash") !=
        std::string::npos);
  CHECK(status_of(skipped) == ExitStatus::goal_missed);
  CHECK(skipped.comparison.value().weakenings == std::vector<std::string>{"it adds --skip kill"});
  CHECK(skipped.comparison.value().gone.empty());
}

TEST_CASE("baseline: a weaker contract or a shorter wait is a regression, and a longer wait is none") {
  const auto weakenings = [](const std::string& contract, int watch_s) {
    TrialOptions options;
    options.settings = {{"queue", "payments"}, {"contract", R"({"effects": {"ledger": 1}})"}};
    options.watch = std::chrono::seconds(3);
    options.known = KnownFailures{demands_of(options, {}), "known.json", true};
    options.settings["contract"] = contract;
    options.watch = std::chrono::seconds(watch_s);
    TrialAnswer answer;
    compare_with_known(options, {}, {}, answer);
    return answer.comparison.value().weakenings;
  };
  CHECK(weakenings(R"({"effects": {"ledger": 1, "orders": 1}})", 10).empty());
  CHECK(weakenings(R"({"accept": {"mail": ["missing"]}})", 1) ==
        std::vector<std::string>{"--watch is 1 s instead of 3 s", "it lacks the contract's effect ledger: 1",
                                 "it allows the difference mail: missing"});
}

TEST_CASE("baseline: an entry excuses only its own place, kind and certainty") {
  TrialOptions options;
  KnownFailures& known = options.known.emplace();
  known.are_accepted = true;
  options.environment = {{"SHOP", "Acme-Shop-Ltd"}};
  known.failures = {{false, "mail[subject=Your $SHOP order]", "missing", "crash"},
                    {false, "lock:*", "wrong", "crash"},
                    {true, "ledger", "missing", "crash"}};
  const auto marked = [&](const DamagedPlace& damage) {
    TrialRow row;
    row.outcome = Outcome::lost;
    row.families = {"fail of database, then crash", "fail of database", "crash"};
    row.damage = {damage};
    mark_if_known(options, row);
    return row;
  };
  const DamagedPlace mail{Stake::mail, "mail[subject=Your Acme-Shop-Ltd order]", "missing"};
  CHECK(is_new_failure(marked({Stake::mail, "mail[subject=Your other order]", "missing"})));
  CHECK(marked(mail).is_known);
  CHECK(is_new_failure(marked({Stake::mail, mail.place, "duplicate"})));
  CHECK(is_new_failure(marked({Stake::effect, "lock:*:owner", "wrong"})));
  CHECK(is_new_failure(marked({Stake::effect, "ledger", "missing"})));
}

TrialAnswer against_double_charge(ScriptedTrial::Script script) {
  static const TrialSummary summary =
      judged(charges_again<1, false>, [](TrialOptions& options) { options.keeps_going = true; }).summary;
  return judged(script, [&](TrialOptions& options) {
    options.known = KnownFailures{summary, "known.json", true};
  });
}

TEST_CASE("baseline: a second request to a damaged route is a regression") {
  CHECK(status_of(against_double_charge(charges_again<1, false>)) == ExitStatus::all_met);
  const TrialAnswer answer = against_double_charge(charges_again<2, false>);
  CHECK(status_of(answer) == ExitStatus::goal_missed);
  const std::set<KnownFailure>& added = answer.comparison.value().added;
  const auto entry = added.find({false, "/v1/charges", "duplicate", "crash"});
  REQUIRE(entry != added.end());
  CHECK(entry->extent.effects == 2);
}

TEST_CASE("baseline: the result and the cause are those of a run's new damage") {
  const TrialAnswer answer = against_double_charge(charges_again<1, true>);
  const TrialRow* const row = first_failure(answer);
  REQUIRE(row != nullptr);
  CHECK(row->accepted_damage == std::set<DamagedPlace>{{Stake::overcharge, "/v1/charges", "duplicate"}});
  CHECK(row->harms == std::set{Harm::missing_mail});
  CHECK(row->found == "payment 1 never mailed");
  const TrialAnswer alone = judged(at_most_once<Bug::none>, [](TrialOptions& /*options*/) {});
  CHECK(cause_of_failure(answer, *row).ids == problems_of(alone).at(0).ids);
}

TEST_CASE("baseline: more rows, payments or repeats at a known place are a regression") {
  const StorePlace ledger{"PostgreSQL", "ledger"};
  const auto is_known = [&](std::size_t rows, JobId payments, std::uint32_t times,
                            std::vector<std::string> families) {
    History history;
    Run& run = history.runs.emplace_back();
    Differences differences;
    for (JobId id = 1; id <= payments; ++id) {
      Job& job = run.jobs.emplace_back();
      job.id = id;
      job.number = static_cast<std::uint32_t>(id);
      run.stores.rows.insert(run.stores.rows.end(), rows, RowChange{ledger, {}, {}, id});
      differences.push_back({Difference::Kind::repeated, ledger, "", "", times, {id}});
    }
    TrialRow row;
    row.outcome = Outcome::twice;
    row.families = std::move(families);
    row.damage = damaged_places(history, run, {}, differences);
    row.extents = extents_of(history, run, {}, differences);
    TrialOptions options;
    KnownFailures& known = options.known.emplace();
    known.fingerprints.emplace();
    known.failures = {{false, "ledger", "duplicate", "crash"}};
    mark_if_known(options, row);
    return row.is_known;
  };
  CHECK(is_known(1, 1, 2, {"crash"}));
  CHECK_FALSE(is_known(2, 1, 2, {"crash"}));
  CHECK_FALSE(is_known(1, 2, 2, {"crash"}));
  CHECK_FALSE(is_known(1, 1, 3, {"crash"}));
  CHECK(is_known(1, 2, 3, {"crash, then crash", "crash", "crash"}));
  CHECK_FALSE(is_known(2, 1, 2, {"crash, then crash", "crash", "crash"}));
}

TEST_CASE("baseline: faults that were not injected excuse only a few more") {
  TrialOptions options;
  options.settings["queue"] = "payments";
  const auto compared = [&](const std::vector<MomentKind>& missed) {
    std::vector<TrialRow> rows(missed.size() + 10);
    for (std::size_t at = 0; at < rows.size(); ++at) {
      TrialRow& row = rows[at];
      Run run;
      row.faults =
          run.faults = {{FaultAction::kill, {at < missed.size() ? missed[at] : MomentKind::charged}}};
      row.families = {"crash"};
      row.outcome = at < missed.size() ? Outcome::inconclusive : Outcome::holds;
      row.miss = Miss::point_not_reached;
      complete_damage(run, source_of(options), row);
      mark_if_known(options, row);
    }
    TrialAnswer answer;
    compare_with_known(options, {}, rows, answer);
    answer.rows = rows;
    return answer;
  };
  const auto passes = [&](const std::vector<MomentKind>& missed) {
    const TrialAnswer answer = compared(missed);
    return answer.doubts.empty() && std::ranges::none_of(answer.rows, is_new_doubt);
  };
  options.known =
      KnownFailures{compared({MomentKind::queried, MomentKind::queried}).summary, "known.json", true};
  CHECK(passes({MomentKind::queried}));
  CHECK(passes({MomentKind::queried, MomentKind::queried}));
  std::vector missed(3, MomentKind::queried);
  missed.resize(6, MomentKind::committed);
  CHECK(passes(missed));
  missed.push_back(MomentKind::committed);
  CHECK_FALSE(passes(missed));

  // Only a baseline without fingerprints gives a missed point the place "result".
  options.known->failures = {{true, "result", "not injected", "crash"}};
  CHECK_FALSE(passes({MomentKind::queried}));
  options.known->fingerprints.reset();
  CHECK(passes(missed));
  options.known->failures = {{true, "result", "not injected", "concurrent"}};
  CHECK_FALSE(passes({MomentKind::queried}));
}

TEST_CASE("baseline: --real-time is a weakening only if the baseline could have recorded it") {
  TrialOptions options;
  options.settings["queue"] = "payments";
  options.known = KnownFailures{demands_of(options, {}), "known.json", true};
  options.settings["real-time"] = "true";
  const auto weakenings = [&] {
    TrialAnswer answer;
    compare_with_known(options, {}, {}, answer);
    return answer.comparison.value().weakenings;
  };
  CHECK(weakenings() == std::vector<std::string>{"it adds --real-time"});
  options.known->fingerprints.reset();
  CHECK(weakenings().empty());
}

Fingerprints fingerprints_with(const std::string& name, const std::string& text) {
  TrialOptions options;
  options.settings[name] = text;
  return fingerprints_of(options);
}

TEST_CASE("baseline: a fingerprint has what is requested, without the address and the credentials") {
  const auto of = [](const std::string& arguments) {
    return fingerprints_with("setup", "curl " + arguments);
  };
  CHECK(of("http://localhost:8080/test/credits") == of("https://ci:hunter2x9@app/test/credits"));
  CHECK(of("http://localhost:8080/test/credits") != of("http://localhost:8080/test/orders"));
  CHECK(of("--url=http://app/count?of=credits") != of("--url=http://app/count?of=orders"));
  CHECK(of(R"("$APP"/credits/count)") != of(R"("$APP"/orders/count)"));
  CHECK(of("-u ci:one http://app/a?token=abc") == of("-u ci:another http://app/a?token=defgh"));
  CHECK(of("http://app/a?token={id}") != of("http://app/a?token=abc"));
  CHECK(fingerprints_with("sequence", R"([{"path": "/a/hook"}])") !=
        fingerprints_with("sequence", R"([{"path": "/b/hook"}])"));

  const Fingerprints plain = of("http://app/shop_test_1");
  setenv("FINGERPRINTED_PASSWORD", "shop_test_1", 1);
  CHECK(of("http://app/shop_test_1") == plain);
  unsetenv("FINGERPRINTED_PASSWORD");
}

TEST_CASE("baseline: a fingerprint has the SQL files of a folder or a pattern") {
  const ackboard::TemporaryFolder folder;
  for (const std::string& script :
       {folder.file(""), folder.file("*.sql"), "cat " + folder.file("*.sql") + " | psql"}) {
    const auto with_seed = [&](const char* sql) {
      std::ofstream(folder.file("seed.sql")) << sql;
      return fingerprints_with("setup", script);
    };
    INFO(script);
    const Fingerprints before = with_seed("insert into orders values (1)");
    CHECK(with_seed("insert into orders\n  values (1)") == before);
    CHECK(with_seed("insert into orders values (2)") != before);
  }
}

TEST_CASE("baseline: a changed command or mock rule is a regression, and a new response or address is none") {
  using Settings = std::map<std::string, std::string>;
  using Texts = std::vector<std::string>;
  const auto pair = [](const std::string& text) { return text + '\0'; };
  const auto mock = [&](const std::string& routes) {
    return Settings{{"mock", pair("a.test={" + routes + "}")}};
  };
  const std::string send = R"("GET /send": {"effect": "once", "body": "sent"})";
  const auto options_with = [&](Settings settings) {
    TrialOptions options;
    settings.merge(mock(send));
    settings.merge(Settings{{"queue", "payments"},
                            {"effect", pair("credit=/home/a/count postgres://a:hunter2x9@db:1/a credits")}});
    options.settings = std::move(settings);
    options.fingerprints = fingerprints_of(options);
    return options;
  };
  const TrialSummary summary = demands_of(options_with({}), {});
  const auto weakenings = [&](const Settings& settings) {
    TrialOptions options = options_with(settings);
    options.known = KnownFailures{summary, "known.json", true};
    TrialAnswer answer;
    compare_with_known(options, {}, {}, answer);
    return answer.comparison.value().weakenings;
  };
  CHECK(json_line(trial_summary_json(summary)).find("hunter2x9") == std::string::npos);
  CHECK(weakenings({{"effect", pair("credit=/ci/count  postgres://b:other7x22@db:2/b credits")}}).empty());
  CHECK(weakenings({{"effect", pair("credit=/home/a/count postgres://a:hunter2x9@db:1/a orders")}}) ==
        Texts{"it changes --effect credit"});
  CHECK(weakenings({{"effect", ""}}) == Texts{"it lacks --effect credit"});
  CHECK(weakenings({{"state", pair("status=select 1")}, {"migrate", "new.sql"}}).empty());
  CHECK(weakenings({{"payload", "{id}"}}) == Texts{"it adds --payload"});
  CHECK(
      weakenings(mock(R"("GET /user": {"body": 1}, "GET /send": {"effect": "once", "body": "ok"})")).empty());
  for (const std::string& routes :
       {std::string(R"("GET /send": {"effect": "idempotent"})"), R"("GET /*": {"body": 1}, )" + send,
        R"("key_header": "X-Request-Id", )" + send})
    CHECK(weakenings(mock(routes)) == Texts{"it changes the rules of --mock a.test"});
}

}  // namespace ackboard::trial::known_failures_test
