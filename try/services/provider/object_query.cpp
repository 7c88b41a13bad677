#include "try/services/provider/object_query.hpp"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/case_conv.hpp>

#include "try/core/job_ids.hpp"

namespace ackboard::trial {
namespace {

// The last nine digits of a Unix time are at least this, and a job ID is less.
constexpr JobId kFirstTimeDigits = 500'000'000;

bool is_in_relation(const Fields& value, std::string_view relation, const std::string& bound) {
  if (!value.is_number()) return false;
  const double left = value.get<double>(), right = std::strtod(bound.c_str(), nullptr);
  return relation == ">"    ? left > right
         : relation == ">=" ? left >= right
         : relation == "<"  ? left < right
                            : left <= right;
}

bool passes_filter(const Fields& value, const Fields& wanted) {
  const auto is_value = [&](const Fields& each) { return plain_text(each) == plain_text(value); };
  if (wanted.is_array()) return std::ranges::any_of(wanted, is_value);
  if (!wanted.is_object()) return is_value(wanted);
  const std::map<std::string, std::string> relations{{"gt", ">"}, {"gte", ">="}, {"lt", "<"}, {"lte", "<="}};
  for (const auto& [name, inner] : wanted.items()) {
    if (relations.contains(name) ? !is_in_relation(value, relations.at(name), plain_text(inner))
                                 : !passes_filter(field_at(value, name), inner))
      return false;
  }
  return true;
}

// Removes and returns the longest prefix that has only these characters, or with `is_stop` none of them.
std::string take_span(std::string_view& text, std::string_view characters, bool is_stop) {
  const std::string_view span =
      text.substr(0, is_stop ? text.find_first_of(characters) : text.find_first_not_of(characters));
  text.remove_prefix(span.size());
  return std::string(span);
}

bool take_word(std::string_view& text, std::string_view word) {
  const bool is_there = text.starts_with(word);
  if (is_there) text.remove_prefix(word.size());
  return is_there;
}

std::optional<std::string> take_quoted(std::string_view& text) {
  if (!text.starts_with('\'') && !text.starts_with('"')) return std::nullopt;
  std::string value;
  for (std::size_t i = 1; i < text.size(); ++i) {
    if (text[i] == text.front()) {
      text.remove_prefix(i + 1);
      return value;
    }
    if (text[i] == '\\' && i + 1 < text.size()) ++i;
    value += text[i];
  }
  return std::nullopt;
}

}  // namespace

bool passes_filters(const Fields& object, const Fields& parameters) {
  constexpr std::array kNoFilters{"limit", "starting_after", "ending_before", "page", "expand", "query"};
  const bool is_subscription = text_at(object, "object") == "subscription";
  if (is_subscription && !parameters.contains("status") && text_at(object, "status") == "canceled")
    return false;
  for (const auto& [name, wanted] : parameters.items()) {
    if (std::ranges::find(kNoFilters, name) != kNoFilters.end() || (name == "status" && wanted == "all"))
      continue;
    const std::string member =
        wanted.is_array() && name.ends_with('s') ? name.substr(0, name.size() - 1) : name;
    if (object.contains(member)) {
      if (!passes_filter(object.at(member), wanted)) return false;
      continue;
    }
    // Another API's filter may have any name. If it names a payment or a price, the object must contain that.
    const auto job = find_id(plain_text(wanted), [](JobId id) { return id < kFirstTimeDigits; });
    const std::string needle = job ? std::to_string(*job) : name == "price" ? plain_text(wanted) : "";
    if (!needle.empty() && json_text(object).find(needle) == std::string::npos) return false;
  }
  return true;
}

std::optional<SearchQuery> SearchQuery::parse(std::string_view text) {
  SearchQuery query;
  bool has_and = false;
  for (take_span(text, " ", false); !text.empty(); take_span(text, " ", false)) {
    if (take_word(text, "OR ")) {
      query.needs_all_ = false;
      continue;
    }
    if (take_word(text, "AND ")) {
      has_and = true;
      continue;
    }
    Clause& clause = query.clauses_.emplace_back();
    clause.is_negated = take_word(text, "-");
    do {
      clause.path.push_back(take_span(text, ".[:~<>= ", true));
    } while (take_word(text, "."));
    if (take_word(text, "[")) {
      const std::optional<std::string> key = take_quoted(text);
      if (!key || !take_word(text, "]")) return std::nullopt;
      clause.path.push_back(*key);
    }
    clause.relation = take_span(text, ":~<>=", false);
    take_span(text, " ", false);
    const std::optional<std::string> quoted = take_quoted(text);
    clause.value = quoted ? *quoted : take_span(text, " ", true);
    clause.is_null = !quoted && clause.value == "null";
    if (clause.path.front().empty() || clause.relation.empty()) return std::nullopt;
  }
  if (query.clauses_.empty() || (has_and && !query.needs_all_)) return std::nullopt;
  return query;
}

bool SearchQuery::matches(const Fields& object) const {
  const auto is_true = [&](const Clause& clause) {
    const Fields* value = &object;
    for (const std::string& name : clause.path) value = &field_at(*value, name);
    const std::string text = boost::to_lower_copy(plain_text(*value)),
                      wanted = boost::to_lower_copy(clause.value);
    const bool is_met = clause.is_null                                     ? text.empty()
                        : clause.relation == ":" || clause.relation == "=" ? text == wanted
                        : clause.relation == "~"                           ? text.find(wanted) != text.npos
                                                 : is_in_relation(*value, clause.relation, wanted);
    return is_met != clause.is_negated;
  };
  return needs_all_ ? std::ranges::all_of(clauses_, is_true) : std::ranges::any_of(clauses_, is_true);
}

}  // namespace ackboard::trial
