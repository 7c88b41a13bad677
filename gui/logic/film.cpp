#include "gui/logic/film.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "explain/playback/pauses.hpp"
#include "explain/story/highlights.hpp"
#include "gui/logic/scene.hpp"

namespace ackboard {
namespace {

// How long an entry is shown. News are things that go wrong, come again, or were stopped in time.
struct Look {
  Duration lasts{};
  bool is_news = false;
};

Look look_of(What what) {
  switch (what) {
    case What::stored:
      return {80ms};
    case What::restarted:
      return {300ms};
    case What::transaction_committed:
      return {450ms};
    case What::called:
    case What::put_in_outbox:
      return {500ms};
    case What::effect_done:
    case What::applied:
      return {900ms};
    case What::waiting_for_key:
    case What::unchanged:
      return {600ms};
    case What::publish_lost:
    case What::confirm_lost:
    case What::request_lost:
    case What::answer_lost:
    case What::returned:
    case What::lease_ended:
    case What::crashed:
    case What::asked_again:
    case What::renewed:
    case What::redriven:
    case What::ignored:
    case What::member_gone:
      return {500ms, true};
    case What::condition_met:
      return {};
    case What::update_lost:
    case What::undone:
    case What::undone_again:
    case What::selected:
    case What::applied_again:
      return {1800ms, true};
    // The stage has no picture for these.
    case What::refused:
    case What::slowed:
    case What::lost_in_crash:
      return {};
    default:
      if (is_highlight(what)) return {900ms, true};
      return {event_kind(what).ends_step ? 300ms : 0ms};
  }
}

// The scene includes these events while their beat lasts, and all others only after it.
bool is_shown_as_done(What what) {
  return what == What::crashed || what == What::put_in_outbox || what == What::waiting_for_key ||
         what == What::dead_lettered || what == What::lease_ended || what == What::overwrote ||
         what == What::kept_newer || what == What::update_lost || what == What::waiting_for_row ||
         what == What::selected || what == What::giving_up || what == What::undone ||
         what == What::undone_again || what == What::declined;
}

// What crosses the way between queue and worker comes to its end here.
bool ends_a_way(What what) { return what == What::received || what == What::settled; }

Duration at_pace(Duration time, double by) {
  return Duration{static_cast<std::int64_t>(static_cast<double>(time.count()) * by)};
}

// The pace of what is usual: by how many payments were begun before this one.
class Pace {
 public:
  explicit Pace(std::size_t jobs) : ranks_(jobs, kNone) {}

  double of(const Entry& entry) {
    if (entry.job == kNoJob) return 0.5;
    std::size_t& rank = ranks_[index(entry.job)];
    if (entry.what == What::sent && rank == kNone) rank = begun_++;
    static constexpr std::array kPaces{1.0, 0.5, 0.25};
    return kPaces[std::min(rank == kNone ? begun_ : rank, kPaces.size() - 1)];
  }

  // The same mishap again and again is known after a while.
  double of_news(What what) {
    const std::size_t before = news_[what]++;
    return before < 3 ? 1 : before < 6 ? 0.5 : before < 12 ? 0.2 : 0.02;
  }

 private:
  static constexpr std::size_t kNone = static_cast<std::size_t>(-1);
  std::vector<std::size_t> ranks_;
  std::size_t begun_ = 0;
  std::map<What, std::size_t> news_;
};

}  // namespace

double Travel::place(Duration now) const {
  if (to <= from) return most;
  const double gone = static_cast<double>((now - from).count()) / static_cast<double>((to - from).count());
  return std::clamp(gone, 0.0, 1.0) * most;
}

Film::Film(const BoardRun& run, std::optional<LostByHand> by_hand) : by_hand_(by_hand) {
  add_beats(run, 1);
  // What comes to its end while others are shown takes no time of its own, so the pace is found in rounds.
  double pace = 1;
  for (int round = 0; round < 4 && lasts() > kLongestFilm; ++round) {
    pace *= static_cast<double>(kLongestFilm.count()) / static_cast<double>(lasts().count()) * 0.98;
    add_beats(run, pace);
  }
  add_travels(run);
}

void Film::add_beats(const BoardRun& run, double pace) {
  const std::span<const Entry> trace = run.playback.trace();
  beats_.clear();
  beats_.reserve(trace.size());
  Pace paces(run.playback.board().jobs);
  const PartId broker = broker_of(run.playback.board());
  const Duration lease = lease_of(run.playback.board(), 1);
  int leased = 0;  // deliveries that wait for their acknowledgment
  Duration now{};
  for (std::size_t at = 0; at < trace.size(); ++at) {
    const Entry& entry = trace[at];
    const bool is_pause = pause_at(run.playback.board(), entry) != nullptr;
    Look look = is_pause ? Look{900ms, true} : look_of(entry.what);
    const double usual = paces.of(entry);
    const Beat* sent = entry.cause == kNoEntry ? nullptr : &beats_[index(entry.cause) - 1];
    // A commit shows all that counts from then on.
    const bool is_shown = entry.what == What::applied && sent != nullptr &&
                          trace[index(entry.cause) - 1].what == What::transaction_committed;
    const bool is_again = entry.what == What::received && entry.delivery > 1;
    if (ends_a_way(entry.what) && sent != nullptr) {
      const double by = is_again ? paces.of_news(What::received) : usual;
      look.lasts = std::max(Duration{}, sent->to() + at_pace(kFlightTime, by * pace) - now);
    } else if (is_shown) {
      look.lasts = {};
    } else {
      look.lasts = at_pace(look.lasts, (look.is_news ? paces.of_news(entry.what) : usual) * pace);
    }
    if (entry.what == What::stored && entry.part != broker) look.lasts = at_pace(kFlightTime, usual * pace);
    bool is_sudden = is_shown_as_done(entry.what);
    // A lease is seen to run out: the whole of it takes a little longer than a flight.
    if (lease > Duration{} && at > 0 && leased > 0 && entry.what != What::crashed) {
      const Duration waited = std::min(entry.at - trace[at - 1].at, lease);
      is_sudden = is_sudden && waited < lease / 10;
      look.lasts +=
          at_pace(1200ms, pace * static_cast<double>(waited.count()) / static_cast<double>(lease.count()));
    }
    if (entry.what == What::sent) ++leased;
    if (entry.what == What::settled || entry.what == What::lease_ended || entry.what == What::send_failed)
      --leased;
    beats_.push_back(
        {EntryId{static_cast<std::uint32_t>(at + 1)}, now, look.lasts, look.is_news || is_again, is_sudden});
    now += look.lasts;
  }
}

void Film::add_travels(const BoardRun& run) {
  const std::span<const Lane> lanes = run.flights.lanes();
  for (std::size_t lane = 0; lane < lanes.size(); ++lane) {
    for (std::size_t at = 0; at < lanes[lane].flights.size(); ++at) {
      const Flight& flight = lanes[lane].flights[at];
      if (flight.sent == kNoEntry) continue;
      Travel travel{lane, at, beat_of(flight.sent).to(), {}};
      if (flight.end == FlightEnd::lost && flight.ended != kNoEntry) {
        const bool by_hand = by_hand_ && by_hand_->lane == lane && by_hand_->flight == at;
        travel.most = by_hand ? by_hand_->place : 0.5;
        travel.from = std::min(travel.from, beat_of(flight.ended).from);
        // It breaks within the time in which its loss is shown.
        travel.to = beat_of(flight.ended).from + at_pace(beat_of(flight.ended).lasts, 0.5);
      } else if (flight.ended != kNoEntry) {
        travel.to = beat_of(flight.ended).to();
      } else {
        // Requests and answers leave no line when they arrive: until the next one about that payment.
        const auto next = static_cast<std::size_t>(flight.sent);
        travel.to = next < beats_.size() ? beats_[next].to() : lasts();
      }
      travels_.push_back(travel);
    }
  }
  std::stable_sort(travels_.begin(), travels_.end(),
                   [](const Travel& one, const Travel& other) { return one.from < other.from; });
}

std::size_t Film::entries_at(Duration now) const {
  const auto after = std::upper_bound(beats_.begin(), beats_.end(), now,
                                      [](Duration when, const Beat& beat) { return when < beat.happens(); });
  return static_cast<std::size_t>(after - beats_.begin());
}

const Beat& Film::beat_at(Duration now) const {
  const auto shown = std::upper_bound(beats_.begin(), beats_.end(), now,
                                      [](Duration when, const Beat& beat) { return when < beat.to(); });
  return shown == beats_.end() ? beats_.back() : *shown;
}

std::vector<const Travel*> Film::under_way(Duration now) const {
  std::vector<const Travel*> found;
  for (const Travel& travel : travels_) {
    if (travel.from > now) break;
    const bool breaks = travel.most < 1;
    if (now < travel.to + (breaks ? kBreakTime : Duration{})) found.push_back(&travel);
  }
  return found;
}

}  // namespace ackboard
