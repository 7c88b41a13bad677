#include "try/diagnosis/steps.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <cstdint>
#include <cstdlib>
#include <set>
#include <tuple>

#include "try/core/compare/mails.hpp"
#include "try/core/faults.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/core/judge/scheduled_work.hpp"

namespace ackboard::trial {
namespace {

// How much a step tells, most first.
enum class Weight : std::uint8_t { fault, money, damage, turn, context, other, none };

// The table of "billing.orders.status" may be "orders" or "status".
bool names_changed_place(const TrialRow& row, const StoryLine& line) {
  const auto clue = row.clues.find(Clue::changed_place);
  if (clue == row.clues.end() || line.request.empty()) return false;
  const std::string& name = clue->second;
  const Request request{Request::Kind::write, line.request};
  return writes_to(request, {"", name}) || writes_to(request, {"", name.substr(0, name.rfind('.'))});
}

class StepChooser {
 public:
  explicit StepChooser(const TrialRow& row)
      : row_(row), jobs_(row.broken_jobs.begin(), row.broken_jobs.end()) {
    for (const TrialFault& fault : row.faults) {
      jobs_.insert(fault.moment.job);
      if (is_race(fault.action)) jobs_.insert(fault.moment.job + 1);
    }
    for (const StoryLine& line : row.story) {
      if (!line.moment || !line.text.starts_with(kSecondCopyPrefix)) continue;
      if (copys_delivery_ == nullptr && line.moment->kind == MomentKind::delivered) copys_delivery_ = &line;
      if (copys_read_ == nullptr && line.is_read) copys_read_ = &line;
    }
  }

  // Of equal steps, those next to the first fault win, or else the first ones. A step that only repeats
  // itself counts twice at most.
  [[nodiscard]] std::set<std::ptrdiff_t> choose() const {
    constexpr std::size_t kMostSteps = 6;
    const std::vector<StoryLine>& story = row_.story;
    const auto fault =
        row_.faults.empty()
            ? 0
            : std::ranges::find(story, StoryLine::Kind::fault, &StoryLine::kind) - story.begin();
    std::set<std::tuple<Weight, std::ptrdiff_t, std::ptrdiff_t>> ranked;
    std::multiset<std::tuple<MomentKind, std::uint32_t, std::string, bool>> seen;
    for (auto line = story.begin(); line != story.end(); ++line) {
      const std::ptrdiff_t index = line - story.begin();
      Weight weight = weight_of(*line, index + 1 == fault, index > fault);
      const Moment moment = line->moment.value_or(Moment{});
      const auto step = seen.emplace(moment.kind, moment.job, line->moment ? line->request : line->text,
                                     line->text.starts_with(kSecondCopyPrefix));
      if (weight != Weight::fault && seen.count(*step) > (line->moment ? 2 : 1)) weight = Weight::none;
      if (line->kind == StoryLine::Kind::fault && index > fault && row_.faults.size() == 1)
        weight = Weight::context;
      if (is_long_pause(*line))  // only the last one has outlasted the lock
        weight = std::none_of(line + 1, story.end(), is_long_pause) ? Weight::fault : Weight::none;
      if (weight != Weight::none && !line->text.empty())
        ranked.emplace(weight, std::abs(index - fault), index);
    }
    std::set<std::ptrdiff_t> chosen;
    for (const auto& each : ranked) {
      if (chosen.size() < kMostSteps) chosen.insert(std::get<2>(each));
    }
    return chosen;
  }

 private:
  [[nodiscard]] Weight weight_of(const StoryLine& line, bool precedes_fault, bool follows_fault) const {
    // The first line for a workload only repeats the sentence above the steps.
    if (line.kind == StoryLine::Kind::fault)
      return is_workload_ && !follows_fault ? Weight::none : Weight::fault;
    if (line.text == kSecondInstanceLine || line.text == kMissedTickLine) return Weight::fault;
    if (line.kind == StoryLine::Kind::output ||
        (line.request.ends_with(kOfEarlierPayment) && !precedes_fault))
      return Weight::none;
    if (!line.moment) return (follows_fault && is_stuck_) || precedes_fault ? Weight::turn : Weight::other;
    const MomentKind kind = line.moment->kind;
    // Without a fault, it is the work for another payment that repeats an effect.
    if (row_.faults.empty() && row_.outcome == Outcome::twice && kind == MomentKind::delivered)
      return Weight::turn;
    if (!jobs_.contains(line.moment->job) || kind == MomentKind::connecting) return Weight::none;
    if (line.has_damage && kind == MomentKind::requested) return Weight::money;
    const bool is_of_place = names_changed_place(row_, line);
    if (line.has_damage || (is_of_place && kind == MomentKind::written)) return Weight::damage;
    if (precedes_fault && !is_workload_) return Weight::turn;
    // The fault of one payment may harm only a later one.
    if (kind == MomentKind::delivered && follows_fault && !row_.faults.empty() &&
        line.moment->job != row_.faults.front().moment.job && row_.broken_jobs.size() == 1 &&
        *row_.broken_jobs.begin() == line.moment->job)
      return Weight::damage;
    // The line of a pause already tells of the second delivery. What the copy then reads lets it go on.
    if (&line == copys_delivery_) return Weight::other;
    if (&line == copys_read_) return Weight::turn;
    if (kind == MomentKind::delivered) return follows_fault ? Weight::turn : Weight::other;
    // After a crash, an earlier read no longer matters.
    if (is_of_place && line.is_read &&
        (follows_fault || row_.faults.empty() || !kind_of(row_.faults.front().action).makes(Move::kill)))
      return Weight::turn;
    if (kind == MomentKind::acknowledged) return row_.outcome == Outcome::lost ? Weight::turn : Weight::other;
    if (is_unnamed_step(kind)) return Weight::other;
    const bool is_response =
        kind == MomentKind::called || kind == MomentKind::charged || kind == MomentKind::mailed;
    return is_response || kind == MomentKind::committing || kind == MomentKind::writing ? Weight::other
                                                                                        : Weight::context;
  }

  const TrialRow& row_;
  std::set<std::uint32_t> jobs_;
  const StoryLine *copys_delivery_ = nullptr, *copys_read_ = nullptr;  // the first ones during a pause
  bool is_workload_ = row_.faults.empty() || is_extra(row_.faults.front().action);
  bool is_stuck_ = row_.harms.contains(Harm::no_recovery) || row_.harms.contains(Harm::never_accepted);
};

std::string step_text(const StoryLine& line) {
  constexpr std::size_t kLongestRequest = 60;
  std::string text = line.text;
  if (const std::size_t end = line.request.rfind(' ', kLongestRequest);
      line.request.size() > kLongestRequest && end != std::string::npos)
    boost::replace_first(text, line.request, line.request.substr(0, end) + " ..");
  if (line.location.empty()) return text;
  return text + " [" + line.location.front().file + ":" + std::to_string(line.location.front().line) + "]";
}

}  // namespace

std::vector<std::string> steps_of_run(const TrialRow& row) {
  std::vector<std::string> steps;
  if (std::ranges::none_of(row.story, [](const auto& line) { return line.moment.has_value(); })) return steps;
  for (const std::ptrdiff_t index : StepChooser(row).choose())
    steps.push_back(step_text(*(row.story.begin() + index)));
  return steps;
}

}  // namespace ackboard::trial
