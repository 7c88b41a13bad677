#include "gui/logic/verdict_words.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "explain/film/board_film.hpp"
#include "explain/product_terms.hpp"
#include "explain/story/chronicle.hpp"
#include "explain/story/stale.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/logic/texts.hpp"
#include "io/values/goal_text.hpp"
#include "levels/level/judge.hpp"
#include "verdict/run_doubts.hpp"

namespace ackboard {
namespace {

// How often the engine counted the job's charge by the end of the run, less the refunded ones.
std::size_t charges_of(const BoardRun& run, JobId job) {
  const Board& board = run.playback.board();
  const State& state = run.playback.last_state();
  const std::size_t place = index(job) * board.most_effects + money_of(board);
  return state.effects[place].effects - (board.has_undos ? state.undos[place].cancelled : 0);
}

bool is_dead_lettered(const BoardRun& run, JobId job) {
  return std::any_of(run.stories.begin(), run.stories.end(), [job](const Story& story) {
    return story.kind == StoryKind::dead_lettered && story.job == job;
  });
}

// A webhook sender has no queue.
std::string dead_letter_words(const Board& board, std::uint64_t count) {
  return board.parts[index(broker_of(board))].queue_kind->is_sender
             ? say_count(count, "The sender gave up on {1} webhook.", "The sender gave up on {1} webhooks.")
             : say_count(count, "{1} message is in the dead-letter queue.",
                         "{1} messages are in the dead-letter queue.");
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
bool misses_by_losses(const BoardRun& run) {
  return misses(run, {"lost_writes", "applied", "effects", "half_done"});
}

EntryId first_of(const BoardRun& run, What what) {
  return first_of(run, what, [](const Entry&) { return true; });
}

// The first refund of a job that keeps another effect.
EntryId wrong_refund(const BoardRun& run) {
  if (!run.playback.board().has_undos) return kNoEntry;
  const Chronicle chronicle(run.playback.board(), run.playback.trace());
  return first_of(run, What::undone, [&](const Entry& entry) {
    return charges_of(run, entry.job) == 0 && chronicle.standing_of(entry.job).has_some();
  });
}

// The headline for a wrong balance or refund; empty if the run has neither.
std::string wrong_money_words(const BoardRun& run) {
  if (run.playback.report().met) return {};
  if (misses(run, {"wrong_totals"}) && first_of(run, What::update_lost) != kNoEntry)
    return say("A lost update left the balance wrong.");
  if (misses(run, {"below_minimum"})) return say("The balance is overdrawn.");
  const auto who = [&](EntryId id) { return customer_name(run.playback.entry(id).job); };
  if (const EntryId id = wrong_refund(run); id != kNoEntry)
    return say("{1} was refunded for a payment that succeeded.", {who(id)});
  const EntryId surplus = first_of(run, What::undone_again);
  return surplus == kNoEntry ? "" : say("{1} got one refund too many.", {who(surplus)});
}

bool is_same_delivery(const Entry& one, const Entry& other) {
  return one.message == other.message && one.delivery == other.delivery;
}

// The first entry of that kind about the same delivery.
EntryId in_delivery(const BoardRun& run, What what, const Entry& of) {
  return first_of(run, what, [&](const Entry& entry) { return is_same_delivery(entry, of); });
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

// A way in which a board avoids harm, and the event that shows it at work.
struct Protection {
  What what;
  const char* sentence;
  enum { anytime, before_charge, after_charge } counts = anytime;
};

// From what tells most to what tells least.
constexpr Protection kProtections[] = {
    {What::waiting_for_row,
     later("Payment {1} waited for the row lock until the other transaction had ended.")},
    {What::step_skipped, later("The worker failed at payment {1}, but the condition stopped the refund.")},
    {What::kept_newer, later("Event {1} came after a newer one, and the conditional write skipped it.")},
    {What::suppressed,
     later("When payment {1} came again, the step “{3}” found its ID and skipped the charge.")},
    {What::redriven, later("Payment {1} was redriven from the dead-letter queue, and then {2} was charged."),
     Protection::before_charge},
    {What::recognized,
     later("When the worker sent payment {1} again, the bank knew the idempotency key and did not charge "
           "twice."),
     Protection::after_charge},
    {What::ignored, later("The queue dropped a duplicate of payment {1} within its deduplication window.")},
    {What::renewed, later("Heartbeats extended the visibility timeout of payment {1}.")},
    {What::dead_lettered, later("Payment {1} went to the dead-letter queue, where you can inspect it.")},
    {What::rolled_back,
     later("The transaction of payment {1} was rolled back. It was redelivered, and {2} was charged once."),
     Protection::before_charge},
    {What::returned, later("Payment {1} had no ack, so it was redelivered, and then {2} was charged."),
     Protection::before_charge},
    {What::lease_ended, later("Payment {1} had no ack, so it was redelivered, and then {2} was charged."),
     Protection::before_charge},
};

// Whether the event kept its payment from harm. `now` includes the event.
bool has_protected(const BoardRun& run, EntryId id, const Protection& protection, const Scene& now) {
  const Entry& entry = run.playback.entry(id);
  const std::uint8_t money = money_of(run.playback.board());
  if (entry.what == What::dead_lettered) return is_dead_lettered(run, entry.job);
  if (charges_of(run, entry.job) != 1) return false;
  if (entry.what == What::step_skipped) {
    const Held* held = now.attempt({entry.message, entry.delivery});
    return held != nullptr && now.steps_of(held->part)[static_cast<std::size_t>(held->done)].undoes &&
           in_delivery(run, What::giving_up, entry) != kNoEntry;
  }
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

Telling tell_protection(const BoardRun& run) {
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
    if (found != best && has_protected(run, id, *found, now)) {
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

// The story that a missed goal counts, or else the cause that decided its measure.
Cause cause_of_miss(const BoardRun& run, const MeasureKind& measure) {
  for (const Story& story : run.stories) {
    if (story.kind == kind_of_story(measure)) return {story.sentence, story.entries, story.entry};
  }
  return tell_cause(run.playback.board(), run.playback.trace(), measure.told_by,
                    run.playback.report().outcome.ending == Ending::event_limit);
}

// Chooses among the sentences of `ackboard explain`: the cause of each missed goal, and then other causes of
// the same kinds of damage. Stories with the same pattern are counted instead of repeated.
class MissTeller {
 public:
  explicit MissTeller(const BoardRun& run) : run_(run) {}

  std::vector<Telling> tell() && {
    // A stale value is in the headline, so its cause comes first.
    if (misses(run_, {"stale"})) add(cause_of_miss(run_, *find_measure_kind("stale")));
    for (const GoalResult& goal : run_.playback.report().goals) {
      if (!goal.met) add(cause_of_miss(run_, *goal.goal.measure));
    }
    for (const Story& story : run_.stories) {
      if (kinds_.contains(story.kind)) add(story);
    }
    return std::move(told_);
  }

 private:
  void add(const Cause& cause) {
    const auto story = std::find_if(run_.stories.begin(), run_.stories.end(),
                                    [&](const Story& each) { return each.sentence == cause.sentence; });
    if (story != run_.stories.end()) return add(*story);
    if (!cause.sentence.empty() && causes_.insert(cause.sentence).second) append(cause);
  }

  void add(const Story& story) {
    kinds_.insert(story.kind);
    if (!covered_.emplace(story.kind, story.job).second) return;
    std::uint64_t others = 0;
    for (const Story& each : run_.stories) {
      if (each.pattern == story.pattern && covered_.emplace(each.kind, each.job).second) ++others;
    }
    const std::string alike = say_count(others, "The same happened to {1} other customer.",
                                        "The same happened to {1} other customers.");
    append({others == 0 ? story.sentence : story.sentence + " " + alike, story.entries, story.entry});
  }

  void append(const Cause& cause) {
    constexpr std::size_t kMostCauses = 2;  // a phone has no room for more
    const char* noun = run_.playback.board().has_versions ? "event" : "payment";
    if (told_.size() == kMostCauses) return;
    const Sequence diagram = with_noun(sequence_of(run_.playback.recording(), cause), noun);
    told_.push_back({diagram.cause, cause.decided, diagram});
  }

  const BoardRun& run_;
  std::vector<Telling> told_;
  std::set<std::string> causes_;  // those that are not stories
  std::set<StoryKind> kinds_;
  std::set<std::pair<StoryKind, JobId>> covered_;
};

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

  if (&measure == &applied_or_withdrawn(false)) return say("paid or declined");
  if (&measure == &applied_or_withdrawn(true)) return say("completed or canceled");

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
      Named{"half_done", later("partially applied payments")},
      Named{"applied", later("paid")},
      Named{"error_rate", later("told “failed”")},
      Named{"settled", later("comes to an end")},
      Named{"latency_max", later("longest wait")},
      Named{"latency_p50", later("median wait")},
      Named{"latency_p95", later("p95 wait")},
      Named{"stale", later("stale values")},
      Named{"wrong_totals", later("wrong balances")},
      Named{"below_minimum", later("overdrawn balances")},
      Named{"undone", later("canceled and refunded")},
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
  return handler_steps(board) - handler_steps(board.parts[index(worker_of(board))]);
}

bool is_incorrect(const BoardRun& run) {
  return misses_by_losses(run) || misses(run, {"duplicates", "jobs_charged_twice", "stale", "wrong_totals",
                                               "below_minimum", "wrong_outcomes"});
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

Saying tell_outcome(const BoardRun& run) {
  const Board& board = run.playback.board();
  if (std::string wrong = wrong_money_words(run); !wrong.empty()) return {std::move(wrong), {}};
  const Chronicle chronicle(board, run.playback.trace());
  if (const auto stale = misses(run, {"stale"}) ? find_stale_value(chronicle) : std::nullopt;
      stale && stale->overwritten != kNoEntry) {
    return {
        say("The {1} has a stale value.", {with_words(board.effects_of(stale->newest)[stale->effect].name)}),
        say("Version {1} arrived late, and overwrote version {2}.",
            {job_number(chronicle[stale->overwritten].job), job_number(chronicle[stale->written].job)})};
  }
  std::vector<JobId> twice, free;
  std::size_t paid = 0;
  for (std::uint32_t at = 0; at < board.jobs; ++at) {
    const JobId job{at};
    const std::size_t charges = charges_of(run, job);
    if (charges > 0) ++paid;
    if (charges > 1) twice.push_back(job);
    if (charges == 0 && !is_dead_lettered(run, job) && !chronicle.standing_of(job).is_withdrawn())
      free.push_back(job);
  }
  if (twice.size() == 1) {
    const std::size_t times = charges_of(run, twice.front());
    const std::string who = customer_name(twice.front());
    return {times == 2 ? say("{1} paid twice.", {who}) : say("{1} paid {2} times.", {who, times}),
            free_words(free)};
  }
  if (twice.size() > 1)
    return {say_count(twice.size(), "{1} customer paid too often.", "{1} customers paid too often."),
            free_words(free)};
  if (!free.empty() && misses_by_losses(run))
    return {free_words(free), say("The shop has not got that money.")};
  const RunReport& report = run.playback.report();
  const auto dead = static_cast<std::uint64_t>(value_of(report, "dead_lettered").value_or(0));
  for (const GoalResult& goal : report.goals) {
    if (goal.met) continue;
    return {dead > 0             ? dead_letter_words(board, dead)
            : paid == board.jobs ? say("Everybody paid once, but a goal is violated.")
                                 : say("Nobody paid twice, but a goal is violated."),
            capitalized(goal_words(goal, board)) + "."};
  }
  if (paid < board.jobs)
    return {say("{1} of {2} customers paid, each once.", {paid, board.jobs}),
            dead > 0 ? dead_letter_words(board, dead) : repeats_words(run)};
  return {say_count(paid, "{1} customer, {1} charge.", "{1} customers, {1} charges."), repeats_words(run)};
}

// Only a missed goal has a cause to tell: a level may allow some losses.
std::vector<Telling> tell_why(const BoardRun& run) {
  if (!run.playback.report().met) return MissTeller(run).tell();
  const Telling protection = tell_protection(run);
  if (protection.sentence.empty()) return {};
  return {protection};
}

std::string tell_lease(const BoardRun& run) {
  const auto has_expired = [](const Entry& entry) { return entry.detail == 0; };
  if (terms_of(run.playback.board()).lease != ProductTerms{}.lease ||
      first_of(run, What::lease_ended, has_expired) == kNoEntry)
    return {};
  return say("A lease expires when the visibility timeout runs out.");
}

std::string tell_recovery_rule(const BoardRun& run) {
  if (first_of(run, What::update_lost) != kNoEntry)
    return say("A plain read locks nothing, even in a transaction.");
  if (wrong_refund(run) != kNoEntry) return say("An error does not prove that the work failed.");
  if (misses(run, {"duplicates"}) && first_of(run, What::selected) != kNoEntry)
    return say("A sweeper sees only committed rows, so it also repeats work that is running or half done.");
  if (misses(run, {"stale"}) && first_of(run, What::overwrote) != kNoEntry)
    return say("An older event can arrive after a newer one.");
  if (misses(run, {"duplicates"}) && first_of(run, What::timed_out) != kNoEntry)
    return say("A timeout kills the function, but does not undo its charges.");
  return {};
}

std::string tell_reach(const Board& board) {
  const PartId worker = worker_of(board);
  if (worker == kNoPart) return {};
  const std::vector<BoardStep>& steps = board.parts[index(worker)].steps;
  if (step_with(steps, StepRole::opens) < 0 || step_with(steps, StepRole::calls) < 0) return {};
  return say("A rollback undoes writes to your own database, and never a charge at the bank.");
}

}  // namespace ackboard
