#include "io/document/spot.hpp"

#include <algorithm>
#include <charconv>
#include <set>
#include <system_error>
#include <utility>

#include "io/document/error_limit.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kLongestNumber = 40;  // that a sentence repeats

// What a sentence says was found: a string in quotes, a number as it was written, "an array", ...
std::string found_text(const Node& node) {
  switch (node.kind) {
    case Node::Kind::string:
      return in_quotes(node.text);
    case Node::Kind::integer:
    case Node::Kind::decimal:
      return node.text.size() <= kLongestNumber ? node.text : "a longer number";
    case Node::Kind::boolean:
      return node.boolean ? "true" : "false";
    case Node::Kind::null:
      return "null, which only a variant can use, to remove a key";
    case Node::Kind::array:
    case Node::Kind::object:
      break;
  }
  return std::string(kind_text(node.kind));
}

constexpr std::size_t kShortList = 7;
constexpr std::size_t kLongestChoice = 40;  // names that a sentence lists

// Beyond this exponent a number of ordinary length is larger than all amounts, or finer.
constexpr int kLargestExponent = 400;
constexpr std::size_t kOrdinaryLength = 300;

// Digits with the decimal point moved to the right (to the left if negative).
std::string with_point_moved(std::string_view digits, int exponent) {
  const std::size_t point = std::min(digits.find('.'), digits.size());
  std::string whole(digits.substr(0, point));
  std::string decimals(point < digits.size() ? digits.substr(point + 1) : "");
  for (; exponent > 0; --exponent) {
    whole += decimals.empty() ? '0' : decimals.front();
    if (!decimals.empty()) decimals.erase(0, 1);
  }
  for (; exponent < 0; ++exponent) {
    decimals.insert(0, 1, whole.empty() ? '0' : whole.back());
    if (!whole.empty()) whole.pop_back();
  }
  const std::size_t zeros = std::min(whole.find_first_not_of('0'), whole.size());
  whole.erase(0, zeros);
  if (whole.empty()) whole = "0";
  return decimals.empty() ? whole : whole + '.' + decimals;
}

// The end of a sentence about a wrong name: all the right ones, unless they are many and the nearest is told
// anyway.
std::string hint(const std::string& nearest, std::span<const std::string_view> right) {
  const bool tells_all = nearest.empty() || right.size() <= kShortList;
  return tells_all ? "; expected " + choice_text(right) + '.' : ".";
}

}  // namespace

Spot Spot::at(const Member& member) const { return {member.value, longer_path(path, member.name), problems}; }

Spot Spot::at(std::size_t item) const {
  return {node.items[item], longer_path(path, std::to_string(item)), problems};
}

std::optional<Spot> Spot::find(std::string_view name) const {
  const Node* value = node.find(name);
  if (value == nullptr) return std::nullopt;
  return Spot{*value, longer_path(path, name), problems};
}

const Member* Spot::misspelled(std::string_view name) const {
  if (node.find(name) != nullptr) return nullptr;
  for (const Member& member : node.members) {
    if (nearest_name(member.name, {&name, 1}) == name) return &member;
  }
  return nullptr;
}

void Spot::complain(std::string sentence, std::string nearest) const {
  problems.push_back({node.place, path, std::move(sentence), std::move(nearest)});
}

void Spot::complain_expected(std::string_view expected, std::string nearest) const {
  complain(say("Expected {1}, found {2}.", {expected, found_text(node)}), std::move(nearest));
}

bool Spot::expect(Node::Kind kind, std::string_view expected) const {
  if (node.kind == kind) return true;
  complain_expected(expected);
  return false;
}

void Spot::complain_no_such(std::string_view noun, std::span<const std::string_view> right) const {
  const std::string nearest = nearest_name(node.text, right);
  complain("There is no " + std::string(noun) + " named " + in_quotes(node.text) + hint(nearest, right),
           nearest);
}

void Spot::complain_name(const Member& member, std::string sentence, std::string nearest) const {
  problems.push_back({member.place, longer_path(path, member.name), std::move(sentence), std::move(nearest)});
}

void Spot::complain_unknown(const Member& member, std::span<const std::string_view> right) const {
  std::string nearest = nearest_name(member.name, right);
  std::string sentence = "The name " + in_quotes(member.name) + " is unknown here" + hint(nearest, right);
  complain_name(member, std::move(sentence), std::move(nearest));
}

void Spot::refuse_others(std::span<const std::string_view> right) const {
  for (const Member& member : node.members) {
    if (has_too_many_errors(problems)) break;
    if (std::find(right.begin(), right.end(), member.name) == right.end()) complain_unknown(member, right);
  }
}

std::string plain_number(const Node& number) {
  const std::string_view text = number.text;
  const std::size_t mark = text.find_first_of("eE");
  if (mark == std::string_view::npos) return number.text;
  const char* first = text.data() + mark + (text.substr(mark + 1).starts_with('+') ? 2 : 1);
  if (mark > kOrdinaryLength) return number.text;
  int exponent = 0;
  const bool read = std::from_chars(first, text.data() + text.size(), exponent).ec == std::errc{};
  if (!read) exponent = *first == '-' ? -kLargestExponent : kLargestExponent;
  exponent = std::clamp(exponent, -kLargestExponent, kLargestExponent);
  const bool negative = text.starts_with('-');
  const std::string_view digits = text.substr(negative ? 1 : 0, mark - (negative ? 1 : 0));
  return (negative ? "-" : "") + with_point_moved(digits, exponent);
}

std::string choice_text(std::span<const std::string_view> names) {
  if (names.size() > kLongestChoice) {
    std::string text;
    for (const std::string_view name : names.first(kShortList)) text += in_quotes(name) + ", ";
    return text + "or one of " + std::to_string(names.size() - kShortList) + " others";
  }
  std::vector<std::string> choices;
  for (const std::string_view name : names) choices.push_back(in_quotes(name));
  return alternatives(choices);
}

namespace {

constexpr std::size_t kMostNames = 4;  // that a sentence lists

std::string variants_text(const std::vector<std::string>& names) {
  if (names.size() > kMostNames) return "in " + std::to_string(names.size()) + " of the variants";
  std::string text = names.size() == 1 ? "in variant " : "in variants ";
  for (std::size_t at = 0; at < names.size(); ++at) {
    if (at > 0) text += at + 1 == names.size() ? " and " : ", ";
    text += in_quotes(names[at]);
  }
  return text;
}

}  // namespace

std::string with_remark(std::string message, const std::string& remark) {
  const bool sentence = message.ends_with('.');
  if (sentence) message.pop_back();
  return message + " (" + remark + ')' + (sentence ? "." : "");
}

void ProblemList::add_of_text(std::vector<Problem> problems) {
  for (Problem& problem : problems) find_or_add(std::move(problem)).of_text = true;
}

void ProblemList::add(std::vector<Problem> problems) {
  for (Problem& problem : problems) find_or_add(std::move(problem));
}

void ProblemList::add_of_variant(const std::string& variant, std::vector<Problem> problems) {
  ++variants_;
  for (Problem& problem : problems) {
    Found& found = find_or_add(std::move(problem));
    if (found.variants.empty() || found.variants.back() != variant) found.variants.push_back(variant);
  }
}

std::vector<Problem> ProblemList::merged() const {
  std::vector<Problem> problems;
  std::set<Place> judged;
  for (const Found& found : found_) {
    if (!found.of_text) judged.insert(found.problem.place);
  }
  for (const Found& found : found_) {
    const bool better_known = found.of_text && judged.find(found.problem.place) != judged.end();
    if (!better_known) problems.push_back(told(found));
  }
  std::stable_sort(problems.begin(), problems.end(),
                   [](const Problem& left, const Problem& right) { return left.place < right.place; });
  return problems;
}

ProblemList::Found& ProblemList::find_or_add(Problem problem) {
  const auto [at, is_new] = index_.try_emplace({problem.place, problem.path, problem.message}, found_.size());
  if (is_new) found_.push_back({std::move(problem), {}, false});
  return found_[at->second];
}

Problem ProblemList::told(const Found& found) const {
  Problem problem = found.problem;
  const bool of_some = !found.variants.empty() && found.variants.size() < variants_;
  if (of_some) problem.message = with_remark(std::move(problem.message), variants_text(found.variants));
  return problem;
}

}  // namespace ackboard
