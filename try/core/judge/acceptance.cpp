#include "try/core/judge/acceptance.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/predicate.hpp>

#include "io/text/quoted_text.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/guess/rating.hpp"
#include "try/core/guess/secret_columns.hpp"

namespace ackboard::trial {
namespace {

bool is_listed_effect(const History& history, const std::string& name) {
  return std::ranges::any_of(history.baseline.standard->contract.effects, [&](const ContractEffect& each) {
    return boost::iequals(each.place.name, name) || boost::istarts_with(each.place.name, name + ".");
  });
}

bool names_file(const Contract& contract) {
  const auto is_file = [](const auto& each) {
    return each.place.name.starts_with("lines:") || each.place.name.starts_with("files:");
  };
  return std::ranges::any_of(contract.effects, is_file) || std::ranges::any_of(contract.accepted, is_file);
}

// An entry for a JSON column also covers its members.
bool names_column(const History& history, const std::string& pattern, const Deviation& deviation) {
  for (std::string name = deviation.name(); name.size() > deviation.place.name.size();
       name.erase(name.rfind('.'))) {
    if (names_place(history, pattern, name)) return true;
  }
  return false;
}

bool usually_gains_rows(const History& history, const StorePlace& place) {
  const auto adds_rows = [&](const Habits& habits) {
    return habits.contains(place) && !habits.at(place).step.added.empty();
  };
  return adds_rows(history.baseline.standard->own) || adds_rows(history.baseline.standard->shared);
}

// Where a payment adds rows, "extra" and "missing" for the table mean rows, and no count in a column.
bool counts_rows_at(const History& history, const Deviation& deviation) {
  const PlaceInfo& info = info_at(history, deviation.place);
  const bool is_plain_key = info.is_key_value && !info.key.empty() && deviation.column == "value";
  return !is_plain_key && usually_gains_rows(history, deviation.place);
}

// Unless its key names the payment, a new row of another kind may stand where the usual one was lost.
bool may_replace_row(const History& history, const Deviation& deviation) {
  const std::set<std::string>& unique = info_at(history, deviation.place).unique;
  const auto names_payment = [&](const auto& column) {
    return unique.contains(column.first) &&
           (boost::contains(column.second, "{id}") || boost::contains(column.second, "{number}"));
  };
  const auto is_unique = [&](const std::string& column) { return unique.contains(column); };
  return !deviation.column.empty() && deviation.is_unusual && counts_rows_at(history, deviation) &&
         (std::ranges::none_of(deviation.row, names_payment) ||
          std::ranges::any_of(deviation.marks, is_unique));
}

// In a sentence, a word with a digit may be a port, a duration or a token, which the next trial does not
// repeat.
std::string selector_value(const std::string& value) {
  constexpr std::size_t kLongestLabel = 20, kLongestSelector = 60;
  const bool is_sentence = value.size() > kLongestLabel || value.find(' ') != value.npos;
  std::string text;
  for (std::size_t start = 0, end = 0; start < value.size(); start = end + 1) {
    end = std::min(value.find(' ', start), value.size());
    const std::string word = value.substr(start, end - start);
    if (text.size() + word.size() > kLongestSelector && start > 0) return text + "*";
    const bool varies = is_sentence && word.find_first_of("0123456789") != word.npos &&
                        (start > 0 || std::ranges::count_if(word, boost::is_digit()) > 2);
    text += (varies || printable(word) != word || word.size() > kLongestSelector ? "*" : word) +
            value.substr(end, 1);
  }
  return text;
}

}  // namespace

bool names_place(const History& history, const std::string& pattern, const std::string& name) {
  if (boost::iequals(pattern, name)) return true;
  const bool has_mask = boost::contains(pattern, "***");
  if (has_mask ? !is_masked_form(pattern, name)
               : !matches_pattern(boost::to_lower_copy(pattern), boost::to_lower_copy(name), ":/."))
    return false;
  const auto has_its_name = [&](const auto& each) { return each.first.name == pattern; };
  return !is_listed_effect(history, name) && std::ranges::none_of(history.stores.places, has_its_name) &&
         std::ranges::none_of(history.baseline.standard->own, has_its_name);
}

bool covers(const History& history, const Acceptance& entry, const Deviation& deviation) {
  if (deviation.kind == Allowance::each_type) {  // it is an extra change with a known reason
    Acceptance wider = entry;
    if (entry.kinds.contains(Allowance::each_type)) wider.kinds.insert(Allowance::extra);
    Deviation extra = deviation;
    extra.kind = Allowance::extra;
    return covers(history, wider, extra);
  }
  const PlacePattern& pattern = entry.place;
  if (deviation.kind == Allowance::assumed)
    return entry.kinds.contains(deviation.kind) && names_place(history, pattern.text(), deviation.place.name);
  const bool is_higher_value = deviation.kind == Allowance::extra && deviation.is_new_value;
  const bool is_different = entry.kinds.contains(Allowance::different) &&
                            (deviation.kind == Allowance::different || is_higher_value);
  if (!entry.kinds.contains(deviation.kind) && !is_different) return false;
  if (pattern.selects_value() && !pattern.selects(deviation.row)) return false;
  if (pattern.text() == "*")
    return !is_sent(deviation.place) && !is_listed_effect(history, deviation.place.name);
  if (!names_place(history, pattern.name, deviation.place.name))
    return names_column(history, pattern.name, deviation);
  if (deviation.column.empty()) {
    if (pattern.selector.empty()) return !deviation.is_unusual;
    // More deleted rows are lost rows.
    if (deviation.action == kDeletedRow)
      return pattern.selector == kDeletedRow ||
             (pattern.selector == kAnyRow && entry.kinds.contains(Allowance::missing));
    if (pattern.selector == kNewRow)
      return deviation.is_unusual || !usually_gains_rows(history, deviation.place);
    // A wildcard that was written for other rows must not cover a copy of the only usual one.
    const bool is_too_wide = deviation.is_copy && deviation.marks.empty() && pattern.selects_value() &&
                             boost::contains(pattern.selector, "*");
    return pattern.selector != kDeletedRow && !is_too_wide;
  }
  if (pattern.selects_value())
    return pattern.column() == deviation.column || pattern.column() == deviation.row_key;
  if (pattern.selector == kAnyRow)
    return !may_replace_row(history, deviation) || entry.kinds.contains(Allowance::missing);
  return pattern.selector.empty() && !deviation.is_unusual &&
         (is_different || deviation.kind == Allowance::unread || !counts_rows_at(history, deviation));
}

bool is_accepted(const History& history, const Deviation& deviation) {
  const auto is_covered = [&](const Deviation& each) {
    return std::ranges::any_of(history.baseline.standard->contract.accepted,
                               [&](const Acceptance& entry) { return covers(history, entry, each); });
  };
  if (is_covered(deviation)) return true;
  if (!may_replace_row(history, deviation)) return false;
  Deviation extra{Allowance::extra, deviation.place, "", {}, deviation.row};
  extra.is_unusual = true;
  return is_covered(extra) && is_covered({Allowance::missing, deviation.place});
}

bool is_damage(const History& history, const Deviation& deviation) {
  if (is_accepted(history, deviation)) return false;
  if (!history.has_contract) return !may_be_harmless(history, deviation);
  // A contract that names no file was not written with them in mind.
  return deviation.place.store != kFileStore || names_file(history.baseline.standard->contract);
}

PlacePattern entry_for(const Deviation& deviation,
                       const std::function<std::string(const std::string&)>& filter) {
  const auto can_select = [&](const std::string& column) {
    return (deviation.column.empty() || column == deviation.column) &&
           !hides_values(deviation.place, column) && column.find_first_of("[=") == column.npos;
  };
  constexpr std::size_t kMostMarks = 3;
  if (const std::string& key = deviation.row_key; !key.empty())
    return {deviation.name(), hides_values(deviation.place, key)
                                  ? ""
                                  : key + "=" + selector_value(filter(deviation.row.at(key)))};
  std::vector<std::string> parts;
  for (const std::string& mark : deviation.marks) {
    const std::string value =
        deviation.row.contains(mark) ? selector_value(filter(deviation.row.at(mark))) : "null";
    // Any short label of an unusual row may be the one that makes it harmless.
    const bool adds_label = deviation.is_unusual && parts.size() < kMostMarks &&
                            deviation.row.contains(mark) && mark.find('.') == mark.npos &&
                            value.find_first_of(" *{") == value.npos;
    if (can_select(mark) && (parts.empty() || adds_label)) parts.push_back((mark + "=").append(value));
  }
  if (!parts.empty()) return {deviation.place.name, boost::join(parts, " & ")};
  if (!deviation.column.empty()) return {deviation.name()};
  return {deviation.place.name,
          deviation.is_unusual && deviation.action.empty() ? kNewRow : deviation.action};
}

}  // namespace ackboard::trial
