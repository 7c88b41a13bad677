#include "gui/logic/verdict_words.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "explain/film/board_film.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/logic/texts.hpp"
#include "io/text/decimal_text.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "levels/level/judge.hpp"

namespace ackboard {
namespace {

std::vector<JobId> customers_charged(const BoardRun& run, const Scene& scene, bool twice) {
  const std::uint8_t money = money_of(run.playback.board());
  std::vector<JobId> found;
  for (std::uint32_t job = 0; job < scene.customers.size(); ++job) {
    const Customer& customer = scene.customers[job];
    const std::size_t times = customer.times(money);
    if (twice ? times > 1 : times == 0 && !customer.set_aside) found.push_back(JobId{job});
  }
  return found;
}

std::string free_words(const std::vector<JobId>& free) {
  if (free.empty()) return {};
  if (free.size() == 1) return say("{1} paid nothing.", {customer_name(free.front())});
  return say_count(free.size(), "{1} customer paid nothing.", "{1} customers paid nothing.");
}

// The first entry of that kind for which it holds.
template <class Fits>
EntryId first_of(const BoardRun& run, What what, const Fits& fits) {
  std::uint32_t id = 0;
  for (const Entry& entry : run.playback.trace()) {
    ++id;
    if (entry.what == what && fits(entry)) return EntryId{id};
  }
  return kNoEntry;
}

bool misses(const BoardRun& run, std::initializer_list<std::string_view> measures) {
  const std::vector<GoalResult>& goals = run.playback.report().goals;
  return std::any_of(goals.begin(), goals.end(), [&](const GoalResult& goal) {
    return !goal.met &&
           std::find(measures.begin(), measures.end(), goal.goal.measure->name) != measures.end();
  });
}
bool misses_by_duplicates(const BoardRun& run) { return misses(run, {"duplicates", "jobs_charged_twice"}); }
bool misses_by_losses(const BoardRun& run) {
  return misses(run, {"lost_writes", "applied", "effects", "half_done"});
}

bool is_same_delivery(const Entry& one, const Entry& other) {
  return one.message == other.message && one.delivery == other.delivery;
}

// The first entry of that kind about the same delivery, and about the same job.
EntryId in_delivery(const BoardRun& run, What what, const Entry& of) {
  return first_of(run, what, [&](const Entry& entry) { return is_same_delivery(entry, of); });
}
EntryId in_job(const BoardRun& run, What what, JobId job) {
  return first_of(run, what, [&](const Entry& entry) { return entry.job == job; });
}

// When the job first had that effect.
EntryId applied_at(const BoardRun& run, JobId job, std::uint8_t effect) {
  return first_of(run, What::applied,
                  [&](const Entry& entry) { return entry.job == job && entry.detail == effect; });
}

// In `sentence`, {1} is the payment, {2} the customer and {3} is `more`.
Telling telling_of(const BoardRun& run, EntryId id, const char* sentence, std::string_view more = {}) {
  const JobId job = run.playback.entry(id).job;
  return {say(sentence, {job_number(job), customer_name(job), more}), id};
}

// Which payments the broker gave up on, and which of those no handler ever started.
Telling tell_given_up(const BoardRun& run, const Scene& scene) {
  Telling told;
  std::string bystanders;
  std::uint32_t id = 0;
  for (const Entry& entry : run.playback.trace()) {
    ++id;
    const bool is_kept = entry.what == What::dead_lettered && scene.customers[index(entry.job)].set_aside;
    if (!is_kept && entry.what != What::dropped) continue;
    if (in_job(run, What::attempt_started, entry.job) == kNoEntry &&
        in_job(run, What::discarded, entry.job) != kNoEntry) {
      bystanders.append(bystanders.empty() ? "" : ", ") += std::to_string(job_number(entry.job));
    } else if (told.moment == kNoEntry) {
      told = telling_of(
          run, EntryId{id},
          is_kept ? later("Payment {1} failed, and went to the dead-letter queue.")
                  : later("Payment {1} failed, and was thrown away: there is no dead-letter queue."));
    }
  }
  if (!bystanders.empty())
    told.sentence +=
        (told.sentence.empty() ? "" : " ") + say("These payments never started, and used up their deliveries "
                                                 "in the prefetch buffer of a failing worker: {1}.",
                                                 {bystanders});
  return told;
}

// Why a payment was acknowledged although it lacks an effect.
Telling tell_lost(const BoardRun& run, const Scene& scene) {
  const Board& board = run.playback.board();
  std::uint32_t id = 0;
  for (const Entry& entry : run.playback.trace()) {
    ++id;
    if (entry.what != What::settled || entry.part != broker_of(board)) continue;
    const std::vector<Effect>& effects = board.effects_of(entry.job);
    std::uint8_t missing = 0;
    while (missing < effects.size() && scene.customers[index(entry.job)].times(missing) > 0) ++missing;
    if (missing == effects.size()) continue;
    const std::string what = missing == money_of(board) ? say("charge") : with_words(effects[missing].name);
    std::uint32_t earlier = 0;
    for (const Entry& each : run.playback.trace().first(id)) {
      ++earlier;
      if (!is_same_delivery(each, entry)) continue;
      if (finds_key(each.what))
        return telling_of(
            run, EntryId{earlier},
            later(
                "The ID of payment {1} was recorded, so the worker skipped to ack. But {2} had no {3} yet."),
            what);
      if (name_of(each.what) == "claim_busy")
        return telling_of(
            run, EntryId{earlier},
            later("Payment {1} was still claimed, so the worker skipped to ack. But {2} had no {3} yet."),
            what);
    }
    return telling_of(run, EntryId{id},
                      later("Payment {1} was acknowledged before {2} had the {3}, so it never came again."),
                      what);
  }
  return {};
}

// Why an effect stands there twice: what the trace says of the two attempts that had it.
Telling tell_twice(const BoardRun& run) {
  const EntryId second = first_of(run, What::applied_again, [](const Entry&) { return true; });
  if (second == kNoEntry) return {};
  const Entry& again = run.playback.entry(second);
  const Board& board = run.playback.board();
  if (again.detail != money_of(board))
    return telling_of(run, second, later("For payment {1} the same thing was done twice: {3}."),
                      with_words(board.effects_of(again.job)[again.detail].name));
  const EntryId first = applied_at(run, again.job, again.detail);
  const Entry& original = run.playback.entry(first);
  if (is_same_delivery(original, again))
    return telling_of(run, second, later("The worker charged {2} twice within one delivery of payment {1}."));
  const EntryId expired = in_delivery(run, What::lease_ended, original);
  if (expired != kNoEntry && expired < first && run.playback.entry(expired).detail == 0 &&
      original.message == again.message)
    return telling_of(run, expired,
                      later("The visibility timeout of payment {1} ran out before its charge was done. It "
                            "was redelivered, and {2} was charged again."));
  if (in_delivery(run, What::attempt_started, again) < first)
    return telling_of(
        run, second,
        later("A race condition: a second attempt at payment {1} started before the first had charged {2}."));
  return telling_of(run, second, later("Payment {1} came again after {2} had paid, and nothing stopped it."));
}

// A way in which a board avoids harm, and the event that shows it at work.
struct Protection {
  What what;
  const char* sentence;
  enum { anytime, before_charge, after_charge } counts = anytime;
};

// From what tells most to what tells least.
constexpr Protection kProtections[] = {
    {What::kept_newer, later("Event {1} came after a newer one, and the conditional write skipped it.")},
    {What::suppressed,
     later("When payment {1} came again, the step “{3}” found its ID and skipped the charge.")},
    {What::redriven, later("Payment {1} was redriven from the dead-letter queue, and then {2} was charged."),
     Protection::before_charge},
    {What::recognized,
     later("When the worker sent payment {1} again, the bank knew the idempotency key and did not charge "
           "twice."),
     Protection::after_charge},
    {What::ignored, later("The queue dropped a repeat of payment {1} within its deduplication window.")},
    {What::renewed, later("Heartbeats extended the visibility timeout of payment {1}.")},
    {What::dead_lettered, later("Payment {1} went to the dead-letter queue, where you can inspect it.")},
    {What::rolled_back,
     later(
         "The transaction of payment {1} was rolled back. The payment came again, and {2} was charged once."),
     Protection::before_charge},
    {What::returned, later("Payment {1} had no ack, so it was redelivered, and then {2} was charged."),
     Protection::before_charge},
    {What::lease_ended, later("Payment {1} had no ack, so it was redelivered, and then {2} was charged."),
     Protection::before_charge},
};

// Whether the event kept its payment from harm. `now` includes the event, and `end` the whole run.
bool has_protected(const BoardRun& run, EntryId id, const Protection& protection, const Scene& now,
                   const Scene& end) {
  const Entry& entry = run.playback.entry(id);
  const Customer& customer = end.customers[index(entry.job)];
  const std::uint8_t money = money_of(run.playback.board());
  if (entry.what == What::dead_lettered) return customer.set_aside;
  if (customer.times(money) != 1) return false;
  const EntryId charged = applied_at(run, entry.job, money);
  if (protection.counts == Protection::after_charge) return charged < id;
  if (protection.counts == Protection::before_charge)
    return id < charged && !is_same_delivery(entry, run.playback.entry(charged));
  if (!finds_key(entry.what)) return true;
  // A key stops only the steps after it, and a key that this attempt wrote shows no duplicate.
  const Held* attempt = now.attempt({entry.message, entry.delivery});
  return attempt != nullptr && now.has_ahead(*attempt, true) &&
         std::none_of(now.notes.begin(), now.notes.end(),
                      [&](const Note& note) { return note.by == attempt->key; });
}

Telling tell_protection(const BoardRun& run, const Scene& end) {
  Telling told;
  const Protection* best = std::end(kProtections);
  Scene now(run.playback.board());
  std::uint32_t at = 0;
  for (const Entry& entry : run.playback.trace()) {
    const EntryId id{++at};
    now.take(entry);
    if (entry.job == kNoJob) continue;
    const What what = finds_key(entry.what) ? What::suppressed : entry.what;
    const Held* attempt = what == What::suppressed ? now.attempt({entry.message, entry.delivery}) : nullptr;
    const std::string_view step =
        attempt != nullptr && attempt->done >= 0
            ? now.steps_of(attempt->part)[static_cast<std::size_t>(attempt->done)].kind->name
            : "";
    const Protection* found = std::find_if(std::begin(kProtections), best,
                                           [&](const Protection& each) { return each.what == what; });
    if (found != best && has_protected(run, id, *found, now, end)) {
      best = found;
      told = telling_of(run, id, found->sentence, step);
      if (attempt != nullptr && in_delivery(run, What::waiting_for_key, entry) != kNoEntry)
        told = telling_of(run, id,
                          later("Two workers raced for payment {1}. The unique constraint made the second "
                                "wait, and then skip the charge."));
    } else if (attempt != nullptr && told.moment != kNoEntry && best->what == What::recognized &&
               is_same_delivery(entry, run.playback.entry(told.moment)) && now.has_ahead(*attempt, false)) {
      told.sentence +=
          " " + say("The step “{1}” comes after the call, so it skipped only your own writes.", {step});
    }
  }
  return told;
}

// "43,260.006 s" is for who looks it up in a trace: here "12.0 h".
std::string with_round_times(const std::string& sentence) {
  std::string text;
  for (std::size_t at = 0; at < sentence.size();) {
    std::size_t end = at;
    std::string digits;
    for (; end < sentence.size() &&
           (is_digit(sentence[end]) || (end > at && (sentence[end] == ',' || sentence[end] == '.')));
         ++end)
      if (sentence[end] != ',') digits += sentence[end];
    const auto time = parse_duration(digits + " s");
    const bool is_word =
        end + 2 < sentence.size() && std::isalpha(static_cast<unsigned char>(sentence[end + 2]));
    const bool is_time = !digits.empty() && sentence.compare(end, 2, " s") == 0 && !is_word && time;
    text += is_time ? rounded_text(*time.value) : sentence.substr(at, std::max<std::size_t>(end - at, 1));
    at = is_time ? end + 2 : std::max(end, at + 1);
  }
  return text;
}

// A sentence of the engine in the words of the stage.
std::string on_the_stage(std::string sentence) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kNames{
      {{"the broker", "the queue"}, {"The broker", "The queue"}, {"its handler", "the worker"}}};
  for (const auto& [of_the_engine, here] : kNames) {
    for (std::size_t at = sentence.find(of_the_engine); at != std::string::npos;
         at = sentence.find(of_the_engine, at))
      sentence.replace(at, of_the_engine.size(), here);
  }
  std::erase(sentence, '`');
  return with_noun(with_round_times(sentence), "payment");
}

// Of the goals that no story is about, the first that is missed.
Telling tell_missed(const BoardRun& run) {
  if (run.missed.empty() || run.missed.front().cause.empty()) return {};
  const RunReport& report = run.playback.report();
  const Cause cause = tell_cause(run.playback.board(), run.playback.trace(),
                                 run.missed.front().goals.front().goal.measure->told_by,
                                 report.outcome.ending == Ending::event_limit);
  return {on_the_stage(run.missed.front().cause), cause.decided};
}

// Which payments came to a worker more than once, by whatever message.
std::string repeats_words(const BoardRun& run) {
  std::vector<std::uint32_t> times(run.playback.board().jobs);
  for (const Entry& entry : run.playback.trace()) {
    if (entry.what == What::received && is_on_stage(run.playback.board(), entry.part))
      ++times[index(entry.job)];
  }
  std::vector<std::uint32_t> repeated;  // numbers of jobs
  for (std::uint32_t job = 0; job < times.size(); ++job) {
    if (times[job] > 1) repeated.push_back(job + 1);
  }
  if (repeated.empty()) return say("Nothing came a second time.");
  if (repeated.size() == 1) return say("Payment {1} was delivered again, and did no harm.", {repeated[0]});
  if (repeated.size() == 2)
    return say("Payments {1} and {2} were delivered again, and did no harm.", {repeated[0], repeated[1]});
  return say("{1} payments were delivered again, and did no harm.", {repeated.size()});
}

}  // namespace

std::string measure_words(const MeasureKind& measure, const Board& board) {
  if (measure.name == "duplicates" && board.most_effects == 1) return say("duplicate charges");
  if (measure.name == "deliveries" && board.queues.size() > 1) return say("deliveries of all queues");
  if (measure.name == "effects" && is_elsewhere(board)) return say("charges and bookings");

  struct Named {
    std::string_view measure;
    const char* words;
  };
  static constexpr std::array kNamed{
      Named{"duplicates", later("duplicates")},
      Named{"lost_writes", later("lost payments")},
      Named{"jobs_charged_twice", later("charged twice")},
      Named{"completion_time", later("completion time")},
      Named{"drain_time", later("time to empty the queue")},
      Named{"dead_lettered", later("dead letters")},
      Named{"monthly_cost", later("monthly cost")},
      Named{"redeliveries", later("redeliveries")},
      Named{"deliveries", later("deliveries")},
      Named{"told_wrong", later("charged, but told “failed”")},
      Named{"half_done", later("half-done payments")},
      Named{"applied", later("paid")},
      Named{"error_rate", later("told “failed”")},
      Named{"settled", later("comes to an end")},
      Named{"latency_max", later("longest wait")},
      Named{"latency_p50", later("median wait")},
      Named{"latency_p95", later("p95 wait")},
      Named{"stale", later("stale values")},
      Named{"effects", later("writes")},
  };
  const auto found = std::find_if(kNamed.begin(), kNamed.end(),
                                  [&](const Named& each) { return each.measure == measure.name; });
  return found != kNamed.end() ? say(found->words) : label_text(measure);
}

std::string goal_words(const GoalResult& goal, const Board& board) {
  return say("{1}: {2} (needs: {3})", {measure_words(*goal.goal.measure, board),
                                       measure_text(goal.goal, goal.value), goal_phrase(goal.goal)});
}

std::size_t fixed_steps(const Level& level) {
  const Board& board = level.untouched.board;
  return handler_steps(board) - board.parts[index(worker_of(board))].steps.size();
}

bool is_incorrect(const BoardRun& run) {
  return misses_by_duplicates(run) || misses_by_losses(run) || misses(run, {"stale"});
}

std::string par_words(const Level& level) {
  const Par& par = level.lesson.par;
  std::string words = par.steps ? say("at most {1} steps", {*par.steps - fixed_steps(level)}) : "";
  for (const Goal& goal : par.goals) {
    const std::string what = measure_words(*goal.measure, level.untouched.board);
    words.append(words.empty() ? "" : " · ") +=
        goal.most == 0 ? say("no {1}", {what}) : say("{1} {2}", {what, goal_phrase(goal)});
  }
  return words;
}

Saying tell_outcome(const BoardRun& run, const Scene& scene) {
  const std::vector<JobId> twice = customers_charged(run, scene, true),
                           free = customers_charged(run, scene, false);
  if (twice.size() == 1) {
    const std::size_t times = scene.customers[index(twice.front())].times(money_of(run.playback.board()));
    const std::string who = customer_name(twice.front());
    return {times == 2 ? say("{1} paid twice.", {who}) : say("{1} paid {2} times.", {who, times}),
            free_words(free)};
  }
  if (twice.size() > 1)
    return {say_count(twice.size(), "{1} customer paid too often.", "{1} customers paid too often."),
            free_words(free)};
  const RunReport& report = run.playback.report();
  if (!free.empty() && misses_by_losses(run))
    return {free_words(free), say("The shop has not got that money.")};
  const auto aside =
      std::count_if(scene.customers.begin(), scene.customers.end(), [&](const Customer& customer) {
        return customer.set_aside && customer.times(money_of(run.playback.board())) == 0;
      });
  const std::string aside_words =
      say_count(static_cast<std::uint64_t>(aside), "{1} payment is in the dead-letter queue.",
                "{1} payments are in the dead-letter queue.");
  for (const GoalResult& goal : report.goals) {
    if (!goal.met && aside > 0)
      return {aside_words, capitalized(goal_words(goal, run.playback.board())) + "."};
    if (!goal.met)
      return {free.empty() ? say("Everybody paid once, but a goal is missed.")
                           : say("Nobody paid twice, but a goal is missed."),
              capitalized(goal_words(goal, run.playback.board())) + "."};
  }
  const auto charged = static_cast<std::size_t>(std::count_if(
      scene.customers.begin(), scene.customers.end(),
      [&](const Customer& customer) { return customer.times(money_of(run.playback.board())) > 0; }));
  const std::size_t all = scene.customers.size();
  if (charged < all)
    return {say("{1} of {2} customers paid, each once.", {charged, all}),
            aside > 0 ? aside_words : repeats_words(run)};
  return {say_count(all, "{1} customer, {1} charge.", "{1} customers, {1} charges."), repeats_words(run)};
}

// Only a missed goal has a cause to tell: a level may allow some losses.
Telling tell_why(const BoardRun& run, const Scene& scene) {
  if (run.playback.report().met) return tell_protection(run, scene);
  Telling told;
  if (misses_by_duplicates(run)) told = tell_twice(run);
  if (told.sentence.empty() && misses_by_losses(run)) told = tell_lost(run, scene);
  if (told.sentence.empty() && (misses_by_losses(run) || misses(run, {"dead_lettered"})))
    told = tell_given_up(run, scene);
  const EntryId overwrote = first_of(run, What::overwrote, [](const Entry&) { return true; });
  if (told.sentence.empty() && overwrote != kNoEntry && misses(run, {"stale"}))
    told = telling_of(run, overwrote, later("Event {1} came after a newer one, and overwrote it."));
  return told.sentence.empty() ? tell_missed(run) : told;
}

std::string tell_reach(const Board& board) {
  const PartId worker = worker_of(board);
  if (worker == kNoPart) return {};
  const std::vector<BoardStep>& steps = board.parts[index(worker)].steps;
  if (step_with(steps, StepRole::opens) < 0 || step_with(steps, StepRole::calls) < 0) return {};
  return say("A rollback undoes writes to your own database, and never a charge at the bank.");
}

}  // namespace ackboard
