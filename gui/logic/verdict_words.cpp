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

struct Reason {
  What what;
  const char* sentence;  // {1}: the payment, {2}: the customer
};

// From what tells most to what tells least.
constexpr std::array kGivenUp{
    Reason{What::dropped, later("The queue gave up on payment {1}, and threw it away.")},
    Reason{What::dead_lettered, later("The queue gave up on payment {1}, and set it aside.")},
};
constexpr std::array kSaves{
    Reason{What::suppressed,
           later("When {1} came again, its number was written down already. So: no charge.")},
    Reason{What::recognized,
           later("When the worker asked for {1} again, the other company knew the number. So: no charge.")},
    Reason{
        What::rolled_back,
        later("{1} was in pencil when it went wrong. It was erased, came again, and {2} was charged once.")},
    Reason{What::dead_lettered,
           later("Payment {1} was set aside, where a person finds it, and kept nobody waiting.")},
    Reason{What::returned, later("Payment {1} came back to the queue, which still had it.")},
};

// Why somebody paid nothing although nobody holds the payment any more.
Telling tell_lost(const BoardRun& run, const Scene& scene) {
  const std::vector<JobId> free = customers_charged(run, scene, false);
  if (free.empty()) return {};
  const std::string who = customer_name(free.front());
  const std::uint32_t number = job_number(free.front());
  Telling told;
  std::uint32_t id = 0;
  for (const Entry& entry : run.playback.trace()) {
    ++id;
    if (entry.job != free.front()) continue;
    if (entry.what == What::suppressed)
      return {say("The number of payment {1} was written down, so the worker left it alone. But {2} had not "
                  "paid.",
                  {number, who}),
              EntryId{id}};
    if (entry.what == What::acknowledged && told.moment == kNoEntry)
      told = {
          say("The queue was told “done” for payment {1} before {2} had paid, and forgot it.", {number, who}),
          EntryId{id}};
  }
  return told;
}

// Why an effect stands there twice: what the trace says of the two attempts that had it.
Telling tell_twice(const BoardRun& run) {
  const EntryId second = first_of(run, What::applied_again, [](const Entry&) { return true; });
  if (second == kNoEntry) return {};
  const Entry& again = run.playback.entry(second);
  const std::uint32_t number = job_number(again.job);
  const std::string who = customer_name(again.job);
  const Board& board = run.playback.board();
  if (again.detail != money_of(board))
    return {say("For payment {1} the same thing was done twice: {2}.",
                {number, with_words(board.effects_of(again.job)[again.detail].name)}),
            second};
  const EntryId first = first_of(run, What::applied, [&](const Entry& entry) {
    return entry.job == again.job && entry.detail == again.detail;
  });
  const auto is_of_second = [&](const Entry& entry) {
    return entry.message == again.message && entry.delivery == again.delivery;
  };
  if (first != kNoEntry && is_of_second(run.playback.entry(first)))
    return {say("Payment {1} came once, and the worker took the money twice.", {number}), second};
  const EntryId came = first_of(run, What::received, is_of_second);
  if (first != kNoEntry && came != kNoEntry && came < first)
    return {say("Payment {1} came again before {2} had paid, and two were at it.", {number, who}), second};
  return {say("Payment {1} came again after {2} had paid, and nothing stopped it.", {number, who}), second};
}

// What saved somebody is told of one who was charged once, and not by who found its own note.
bool has_saved(const Entry& entry, const Scene& scene, std::uint8_t money) {
  if (entry.job == kNoJob || entry.what == What::dead_lettered) return true;
  const Customer& customer = scene.customers[index(entry.job)];
  const AttemptKey key{entry.message, entry.delivery};
  const bool is_own = std::any_of(customer.taken.begin(), customer.taken.end(),
                                  [&](const Taken& each) { return each.by == key; });
  return customer.times(money) == 1 && !(entry.what == What::suppressed && is_own);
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

// `scene`: how all ended.
template <std::size_t Count>
Telling first_that_happened(const BoardRun& run, const std::array<Reason, Count>& reasons,
                            const Scene& scene) {
  const std::uint8_t money = money_of(run.playback.board());
  for (const Reason& reason : reasons) {
    const EntryId found =
        first_of(run, reason.what, [&](const Entry& entry) { return has_saved(entry, scene, money); });
    if (found == kNoEntry) continue;
    const Entry& entry = run.playback.entry(found);
    const bool has_job = entry.job != kNoJob;
    return {say(reason.sentence,
                {has_job ? job_number(entry.job) : 0U, has_job ? customer_name(entry.job) : std::string()}),
            found};
  }
  return {};
}

// Which payments came to a worker more than once, by whatever message.
std::string repeats_words(const BoardRun& run) {
  std::vector<std::uint32_t> times(run.playback.board().jobs);
  for (const Entry& entry : run.playback.trace()) {
    if (entry.what == What::received) ++times[index(entry.job)];
  }
  std::vector<std::uint32_t> repeated;  // numbers of jobs
  for (std::uint32_t job = 0; job < times.size(); ++job) {
    if (times[job] > 1) repeated.push_back(job + 1);
  }
  if (repeated.empty()) return say("Nothing came a second time.");
  if (repeated.size() == 1) return say("Payment {1} came again, and nobody noticed.", {repeated[0]});
  if (repeated.size() == 2)
    return say("Payments {1} and {2} came again, and nobody noticed.", {repeated[0], repeated[1]});
  return say("{1} payments came again, and nobody noticed.", {repeated.size()});
}

}  // namespace

std::string measure_words(const MeasureKind& measure, const Board& board) {
  const bool is_money_only = board.most_effects == 1;
  if (measure.name == "duplicates") return is_money_only ? say("paid too often") : say("done too often");
  if (measure.name == "lost_writes") return say("lost");

  struct Named {
    std::string_view measure;
    const char* words;
  };
  static constexpr std::array kNamed{
      Named{"jobs_charged_twice", later("paid twice")},
      Named{"completion_time", later("all done after")},
      Named{"drain_time", later("queue empty after")},
      Named{"dead_lettered", later("set aside")},
      Named{"monthly_cost", later("cost a month")},
      Named{"redeliveries", later("sent again by the queue")},
      Named{"deliveries", later("sent")},
      Named{"told_wrong", later("charged, but told “failed”")},
      Named{"half_done", later("paid, but not booked")},
      Named{"applied", later("paid")},
      Named{"wasted_time", later("time wasted")},
      Named{"provider_calls", later("questions to the company")},
      Named{"error_rate", later("told “failed”")},
      Named{"settled", later("comes to an end")},
      Named{"latency_max", later("longest wait")},
      Named{"latency_p95", later("most wait at most")},
      Named{"record_peak", later("notes at a time")},
      Named{"effects", later("charges and bookings")},
  };
  const auto found = std::find_if(kNamed.begin(), kNamed.end(),
                                  [&](const Named& each) { return each.measure == measure.name; });
  return found != kNamed.end() ? say(found->words) : label_text(measure);
}

std::string goal_words(const GoalResult& goal, const Board& board) {
  return say("{1} {2}, wanted {3}", {measure_words(*goal.goal.measure, board),
                                     measure_text(goal.goal, goal.value), goal_phrase(goal.goal)});
}

std::string par_words(const Level& level) {
  const Par& par = level.lesson.par;
  std::string words;
  const auto add = [&](const std::string& what, const std::string& wanted) {
    words += (words.empty() ? "" : " · ") + say("{1}: {2}", {what, wanted});
  };
  if (par.steps) add(say("steps"), say("at most {1}", {*par.steps}));
  for (const Goal& goal : par.goals)
    add(measure_words(*goal.measure, level.untouched.board), goal_phrase(goal));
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
  if (!free.empty() && !report.met) return {free_words(free), say("The shop has not got that money.")};
  const auto aside =
      std::count_if(scene.customers.begin(), scene.customers.end(), [&](const Customer& customer) {
        return customer.set_aside && customer.times(money_of(run.playback.board())) == 0;
      });
  const std::string aside_words = say_count(static_cast<std::uint64_t>(aside), "{1} payment was set aside.",
                                            "{1} payments were set aside.");
  for (const GoalResult& goal : report.goals) {
    if (!goal.met && aside > 0)
      return {aside_words, capitalized(goal_words(goal, run.playback.board())) + "."};
    if (!goal.met)
      return {say("Everybody paid once, but not all is well."),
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

Telling tell_why(const BoardRun& run, const Scene& scene) {
  if (run.playback.report().met) return first_that_happened(run, kSaves, scene);
  if (customers_charged(run, scene, true).empty()) {
    Telling lost = tell_lost(run, scene);
    if (lost.moment != kNoEntry) return lost;
  }
  Telling twice = tell_twice(run);
  if (!twice.sentence.empty()) return twice;
  Telling missed = tell_missed(run);
  return missed.sentence.empty() ? first_that_happened(run, kGivenUp, scene) : missed;
}

std::string tell_reach(const Board& board) {
  const PartId worker = worker_of(board);
  if (worker == kNoPart) return {};
  const std::vector<BoardStep>& steps = board.parts[index(worker)].steps;
  if (step_with(steps, StepRole::calls) >= 0)
    return say("Pencil is for your own books. No eraser of yours reaches a charge at another company.");
  if (step_with(steps, StepRole::opens) >= 0)
    return say("Pencil can be erased because these accounts are in your own books.");
  return {};
}

}  // namespace ackboard
