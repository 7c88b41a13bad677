#include "report/html/story_clock.hpp"

#include <algorithm>

namespace ackboard {
namespace {

constexpr double kToRead_s = 1.5;      // a step of the story
constexpr double kToSee_s = 0.3;       // something else of the job that is followed
constexpr double kMostOfOthers_s = 9;  // all that the story does not tell of
constexpr double kRest_s = 1;          // at the end

// What takes longer takes longer, but not as much.
double time_to_see(Duration gap) {
  if (gap < 2ms) return 0.45;
  if (gap < 1s) return 0.7;
  return gap < 10s ? 1 : 1.4;
}

}  // namespace

StoryClock::StoryClock(const std::vector<BoardFilm>& films) : films_(films.size()) {
  Time first_told = kNever, last_told = kStart;
  for (std::size_t film = 0; film < films.size(); ++film) {
    const BoardFilm& of = films[film];
    for (const Stay& stay : of.stays) {
      note(film, of, stay.from, stay.job == of.followed);
      note(film, of, stay.to, stay.job == of.followed);
    }
    for (const Trip& trip : of.trips) {
      note(film, of, trip.from, trip.job == of.followed);
      note(film, of, trip.to, trip.job == of.followed);
    }
    for (const Outage& outage : of.outages) {
      note(film, of, outage.from, false);
      note(film, of, outage.to, false);
    }
    for (const FilmStep& step : of.story) {
      note(film, of, step.at, true);
      Instant& instant = instants_[step.at.at];
      // What arrives together is seen together, and then read of.
      const bool is_one_of_many = step.what == What::stored;
      instant.ticks[film][is_one_of_many ? instant.ticks[film].rbegin()->first : step.at.entry] = kToRead_s;
      instant.is_told = true;
      first_told = std::min(first_told, step.at.at);
      last_told = std::max(last_told, step.at.at);
    }
  }
  wind_up(first_told, last_told);
}

void StoryClock::note(std::size_t film, const BoardFilm& of, const FilmMoment& moment, bool is_followed) {
  if (moment.at > of.end) return;
  Instant& instant = instants_[moment.at];
  instant.ticks.resize(films_);
  if (moment.entry != kNoEntry) instant.ticks[film].try_emplace(moment.entry, is_followed ? kToSee_s : 0.0);
}

void StoryClock::wind_up(Time first_told, Time last_told) {
  double others = 0;
  const auto is_told = [&](Time from) { return from >= first_told && from < last_told; };
  for (auto at = instants_.begin(); at != instants_.end() && std::next(at) != instants_.end(); ++at) {
    if (!is_told(at->first)) others += time_to_see(std::next(at)->first - at->first);
  }
  const double haste = others > kMostOfOthers_s ? kMostOfOthers_s / others : 1;
  double now = 0;
  for (auto at = instants_.begin(); at != instants_.end(); ++at) {
    Instant& instant = at->second;
    instant.from = now;
    for (const Ticks& ticks : instant.ticks) {
      double lasts = 0;
      for (const auto& [entry, time] : ticks) lasts += time;
      // What happens outside of the story need not be read.
      if (!instant.is_told) lasts *= is_told(at->first) ? 0.5 : 0;
      instant.to = std::max(instant.to, now + lasts);
    }
    instant.to = std::max(instant.to, now);
    now = instant.to;
    if (std::next(at) == instants_.end()) break;
    now += time_to_see(std::next(at)->first - at->first) * (is_told(at->first) ? 1 : haste);
  }
  length_ = now + kRest_s;
}

double StoryClock::at(std::size_t film, const FilmMoment& moment) const {
  const auto found = instants_.find(moment.at);
  if (found == instants_.end()) return length_;
  const Instant& instant = found->second;
  double before = 0, all = 0;
  for (const auto& [entry, time] : instant.ticks[film]) {
    if (entry < moment.entry) before += time;
    all += time;
  }
  // A film with less to tell is through with it earlier.
  const double room = instant.to - instant.from;
  return instant.from + (all > room && all > 0 ? before * room / all : before);
}

double StoryClock::shows(std::size_t film, const FilmMoment& step) const {
  return std::min(at(film, step) + kToRead_s * 0.8, length_);
}

std::vector<std::pair<double, double>> StoryClock::corners() const {
  std::vector<std::pair<double, double>> line;
  for (const auto& [time, instant] : instants_) {
    const double simulated_ms = static_cast<double>(time.time_since_epoch().count()) / 1e6;
    line.emplace_back(instant.from, simulated_ms);
    if (instant.to > instant.from) line.emplace_back(instant.to, simulated_ms);
  }
  return line;
}

}  // namespace ackboard
