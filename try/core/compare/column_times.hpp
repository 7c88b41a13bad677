// Decides once for each column of a place, from the runs without faults, which dates and times it holds.
//
// A tally counts a time only roughly, as "{clock}" or "{now}+8d", because that must hold on any day. If a
// column's times are constant or move with the clock, they are also compared exactly.
//
// After a fault, a constant may have moved as the clock has, unless the contract lists it or the runs before
// and after still have it. A time that follows the clock must keep its distance from the present. Once a new
// day may have begun, "in one month" can have moved by several days, so a date need only be within 3.5 days
// or half of its period, and agree with the other payments of its run.
#pragma once

#include "try/core/compare/fact.hpp"

namespace ackboard::trial {

struct WrongTime {
  std::string column;
  FactValue actual, usual;
  const Fact* fact = nullptr;
};

class ColumnTimes {
 public:
  ColumnTimes() = default;
  // Also reads the values of the samples again, as what their columns hold.
  explicit ColumnTimes(std::vector<HabitSample>& samples);

  // Whether no column is compared exactly.
  [[nodiscard]] bool is_rough() const { return exact_.empty(); }
  // The contract lists this value, so the clock explains no other one.
  void pin(const std::string& column, const std::string& value);
  // Reads each value as what its column holds, and takes out what only the clock has changed.
  [[nodiscard]] std::vector<Fact> aligned(std::vector<Fact> facts) const;
  // The usual times of that many payments, in whose place the facts have others.
  [[nodiscard]] std::vector<WrongTime> wrong_times(const std::vector<Fact>& facts, double payments) const;
  // Expects the times of `reference` instead of the usual ones.
  [[nodiscard]] std::vector<WrongTime> wrong_times(const std::vector<Fact>& facts,
                                                   const std::vector<Fact>& reference) const;
  // The constants of one payment that have another value in the facts, even if the clock could explain it.
  [[nodiscard]] std::vector<WrongTime> changed_constants(const std::vector<Fact>& facts) const;

 private:
  struct UsualTime {
    std::optional<FactValue> before;
    FactValue after;
    Present present;
    double rows = 0;  // of one payment

    void align(FactColumn& cell, TimeMatch match, const Present& of_cell) const;
  };

  struct ExactColumn {
    double slack_s = 0;
    std::vector<UsualTime> times{};
    bool is_pinned = false;

    [[nodiscard]] TimeMatch match(const UsualTime& usual, const TimedValue& actual) const;
    void learn(const std::string& name, const std::vector<Fact>& facts, double payments);
    [[nodiscard]] bool fits(const std::string& name, const HabitSample& sample) const;
    void align(const std::string& name, std::vector<Fact>& facts) const;
    [[nodiscard]] std::optional<WrongTime> wrong_time(const std::string& name, const std::vector<Fact>& facts,
                                                      double payments) const;
  };

  void learn_shapes(const std::vector<HabitSample>& samples);
  void learn_exact_column(const std::string& name, const std::vector<HabitSample>& samples);
  void read_again(Fact& fact) const;

  // By column and by form of value, such as "R-0-0", the dates that every payment has. Any other is chance.
  std::map<std::pair<std::string, std::string>, DateShapes> shapes_;
  std::map<std::string, ExactColumn> exact_;
  std::set<std::string> moved_;  // a payment does more to them than to write the present time again
};

}  // namespace ackboard::trial
