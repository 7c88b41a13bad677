// What is wrong with the end state of a run, in the form from which its summary is written.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

struct Difference {
  enum class Kind : std::uint8_t { missing, repeated, different, extra, unpaid };
  Kind kind = Kind::missing;
  StorePlace place;
  std::string column{};     // empty if the number of rows differs
  std::string values{};     // "by 1998 instead of 999"
  std::uint32_t times = 0;  // how often a payment's rows were written
  Owners owners{};
  std::string selector{};  // of the rows, as in a contract: "type=order.paid"
  bool is_money = false;
  double actual = 0, usual = 0;  // the change of an amount; `usual` is 0 for any other difference

  // As --compare accepts it.
  [[nodiscard]] std::string name() const { return column.empty() ? place.name : place.name + "." + column; }
};
using Differences = std::vector<Difference>;

// An effect that these jobs had `count` times instead of once.
struct Damage {
  Harm harm;
  std::string verb;  // "charged"
  std::uint32_t count = 0;
  std::vector<std::uint32_t> jobs{};       // empty for a total
  std::string values{};                    // of a state or a total: "3 instead of 2"
  std::set<std::string> further_places{};  // the differing tables beyond those that are described
  // These are for TrialRow::damage.
  std::string place{}, field{};
  std::string sentence{};    // replaces the one that the members above would give
  bool is_in_store = false;  // the run's differences have its place

  [[nodiscard]] Damage at(std::string its_place, std::string its_field = "") const {
    Damage placed = *this;
    placed.place = std::move(its_place);
    placed.field = std::move(its_field);
    return placed;
  }
  [[nodiscard]] bool is_duplicate() const { return count > 1; }
};
using Damages = std::vector<Damage>;

Harm harm_of(const Difference& difference, const Run& run);
// Joins equal damage of several jobs. `job` may be null.
void add_damage(Damages& all, const Damage& damage, const Job* job);
// Adds the differences in a few tables, each once for a payment.
void add_store_damage(Damages& all, const Differences& differences, const Run& run);

}  // namespace ackboard::trial
