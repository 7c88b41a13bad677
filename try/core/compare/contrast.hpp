// What a run has in one place, beside what it should have.
#pragma once

#include "try/core/compare/tally.hpp"

namespace ackboard::trial {

struct Contrast {
  enum class Unit : std::uint8_t { none, new_rows, deleted_rows, change, total, days, values };

  Contrast() = default;
  Contrast(Unit its_unit, double its_actual, double its_usual)
      : unit(its_unit), actual(its_actual), usual(its_usual) {}
  Contrast(Counts its_actual, Counts its_usual)
      : unit(Unit::values), actual_values(std::move(its_actual)), usual_values(std::move(its_usual)) {}
  static Contrast of_values(const std::string& actual, const std::string& usual) {
    return {Counts{{actual, 1}}, Counts{{usual, 1}}};
  }
  static Contrast because(std::string reason) {
    Contrast contrast;
    contrast.reason = std::move(reason);
    return contrast;
  }

  // "by 1998 instead of 999".
  [[nodiscard]] std::string text() const;
  // The actual and the usual number, if each is one change or one value. Otherwise both are 0.
  [[nodiscard]] std::pair<double, double> amounts() const;

  Unit unit = Unit::none;
  double actual = 0, usual = 0;
  double actual_loss = 0, usual_loss = 0;  // of a transfer, for which the two above have only the gain
  Counts actual_values, usual_values;      // how many rows got each
  std::string reason;                      // where there is nothing to count
};

}  // namespace ackboard::trial
