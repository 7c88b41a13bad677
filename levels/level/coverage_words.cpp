#include "levels/level/coverage_words.hpp"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "io/text/say.hpp"
#include "levels/level/level.hpp"

namespace ackboard {
namespace {

std::string fault_noun(const FaultKind& kind) {
  static constexpr std::pair<std::string_view, const char*> kNouns[] = {{"lose", later("lost message")},
                                                                        {"fail", later("error")},
                                                                        {"slow", later("slow step")},
                                                                        {"repeat", later("client retry")}};
  for (const auto& [name, noun] : kNouns) {
    if (name == kind.name) return say(noun);
  }
  return say(kind.name);
}

}  // namespace

std::string fault_kinds_words(std::span<const FaultKind* const> kinds) {
  if (kinds.empty()) return {};
  std::string first;
  for (const FaultKind* kind : kinds.first(kinds.size() - 1))
    first.append(first.empty() ? "" : ", ") += fault_noun(*kind);
  const std::string last = fault_noun(*kinds.back());
  return first.empty() ? last : say("{1} or {2}", {first, last});
}

std::string untried_words(std::span<const FaultKind* const> tried) {
  std::vector<const FaultKind*> others;
  for (const FaultKind* kind : searched_fault_kinds()) {
    if (std::find(tried.begin(), tried.end(), kind) == tried.end()) others.push_back(kind);
  }
  if (others.empty()) return say("Not tried: pairs of faults.");
  return say("Not tried: any {1}, and pairs of faults.", {fault_kinds_words(others)});
}

std::string limit_words(const AnswerLimit& limit) {
  return say("Even the best answer has a limit. {1} Level {2} deals with that.",
             {say(limit.why), find_level(limit.see).value_or(0) + 1});
}

}  // namespace ackboard
