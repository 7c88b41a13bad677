#include "try/core/elements.hpp"

#include <algorithm>
#include <iterator>

namespace ackboard::trial {
namespace {

std::vector<std::string_view> sorted_elements(std::string_view text) {
  constexpr std::string_view kSeparators = " \t\r\n,;|\"'{}[]()";
  std::vector<std::string_view> elements;
  while (!text.empty()) {
    const std::string_view element = text.substr(0, text.find_first_of(kSeparators));
    if (!element.empty()) elements.push_back(element);
    text.remove_prefix(std::max<std::size_t>(element.size(), 1));
  }
  std::sort(elements.begin(), elements.end());
  return elements;
}

}  // namespace

std::optional<std::vector<std::string_view>> added_elements(std::string_view before, std::string_view after) {
  const std::vector<std::string_view> old = sorted_elements(before), all = sorted_elements(after);
  std::vector<std::string_view> added;
  std::ranges::set_difference(all, old, std::back_inserter(added));
  if (old.size() + added.size() != all.size()) return std::nullopt;
  return added;
}

}  // namespace ackboard::trial
