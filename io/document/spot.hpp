// A value of a document while its meaning is read: where it stands, and the list that its faults go to.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "io/document/document.hpp"

namespace ackboard {

struct Spot {
  const Node& node;
  std::string path;  // dotted, from the root of the document
  std::vector<Problem>& problems;

  // The value of a member, and of an element of an array.
  [[nodiscard]] Spot at(const Member& member) const;
  [[nodiscard]] Spot at(std::size_t item) const;
  // The value of the member of that name, if there is one.
  [[nodiscard]] std::optional<Spot> find(std::string_view name) const;

  // A member whose name is a misspelling of this one, if the object lacks this one.
  [[nodiscard]] const Member* misspelled(std::string_view name) const;

  void complain(std::string sentence, std::string nearest = {}) const;
  // "Expected `expected`, found ..."
  void complain_expected(std::string_view expected, std::string nearest = {}) const;
  // True if the value is of that kind; else complains.
  [[nodiscard]] bool expect(Node::Kind kind, std::string_view expected) const;
  // The value is a name, but of nothing there is: "There is no step named ..."
  void complain_no_such(std::string_view noun, std::span<const std::string_view> right) const;
  // Complains about a member's name instead of its value.
  void complain_name(const Member& member, std::string sentence, std::string nearest = {}) const;
  // The same where it is none of the right names.
  void complain_unknown(const Member& member, std::span<const std::string_view> right) const;
  // The same for all members of an object that have none of these names.
  void refuse_others(std::span<const std::string_view> right) const;
};

// A number as decimal digits without an exponent: "1e-3" is "0.001". An exponent beyond 400 counts as 400: no
// amount is so large or so fine.
std::string plain_number(const Node& number);

// "\"a\", \"b\" or \"c\"".
std::string choice_text(std::span<const std::string_view> names);

// The names of all kinds in a list of kinds.
template <class Kind>
std::vector<std::string_view> names_of(std::span<const Kind* const> kinds) {
  std::vector<std::string_view> names;
  for (const Kind* kind : kinds) names.push_back(kind->name);
  return names;
}

// The sentence with a remark in parentheses at its end: "Expected 1 (in variant \"busy\")."
std::string with_remark(std::string message, const std::string& remark);

// The problems of a file whose variants are judged one by one, so that most are found several times.
class ProblemList {
 public:
  void add(std::vector<Problem> problems);
  // What was wrong with the text itself. It is told only where nothing better is known of the same place: a
  // number that is too large for 64 bits is too large for its parameter as well.
  void add_of_text(std::vector<Problem> problems);
  // Of one variant; each must be judged once.
  void add_of_variant(const std::string& variant, std::vector<Problem> problems);

  // Each problem once, sorted by place. One that only some of the variants have says which.
  [[nodiscard]] std::vector<Problem> merged() const;

 private:
  struct Found {
    Problem problem;
    std::vector<std::string> variants;
    bool of_text = false;
  };
  Found& find_or_add(Problem problem);
  [[nodiscard]] Problem told(const Found& found) const;

  std::vector<Found> found_;
  std::map<std::tuple<Place, std::string, std::string>, std::size_t> index_;
  std::size_t variants_ = 0;  // judged
};

}  // namespace ackboard
