// The clock by which a page shows runs: half a millisecond on the wire and 30 s of waiting both get a time in
// which they can be seen, and what a story tells of gets the time to be read.
//
// All boards of a page go by one clock, so that they can be compared at any time. Within one instant of the
// simulation each film has an order of its own: that of its trace.
#pragma once

#include <cstddef>
#include <map>
#include <utility>
#include <vector>

#include "explain/film/board_film.hpp"

namespace ackboard {

class StoryClock {
 public:
  explicit StoryClock(const std::vector<BoardFilm>& films);

  // In seconds of the page. `film`: an index into those that it was made from.
  [[nodiscard]] double at(std::size_t film, const FilmMoment& moment) const;
  // When a step of the story has been seen to happen.
  [[nodiscard]] double shows(std::size_t film, const FilmMoment& step) const;
  [[nodiscard]] double length() const { return length_; }

  // Corners of the line between both times: page seconds and simulated milliseconds.
  [[nodiscard]] std::vector<std::pair<double, double>> corners() const;

 private:
  // Page seconds that the entries of one instant take, by film.
  using Ticks = std::map<EntryId, double>;
  struct Instant {
    std::vector<Ticks> ticks;
    double from = 0, to = 0;
    bool is_told = false;  // something of the story happens
  };

  void note(std::size_t film, const BoardFilm& of, const FilmMoment& moment, bool is_followed);
  void wind_up(Time first_told, Time last_told);

  std::map<Time, Instant> instants_;
  std::size_t films_ = 0;
  double length_ = 1;
};

}  // namespace ackboard
