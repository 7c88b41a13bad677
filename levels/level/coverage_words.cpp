#include "levels/level/coverage_words.hpp"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "io/text/say.hpp"
#include "levels/level/level.hpp"

namespace ackboard {
namespace {

// Empty for a kind that needs an explanation, such as a rebalance.
std::string plain_fault_noun(const FaultKind& kind) {
  static constexpr std::pair<std::string_view, const char*> kNouns[] = {{"lose", later("lost message")},
                                                                        {"crash", later("crash")},
                                                                        {"fail", later("error")},
                                                                        {"slow", later("slow step")},
                                                                        {"repeat", later("client retry")}};
  for (const auto& [name, noun] : kNouns) {
    if (name == kind.name) return say(noun);
  }
  return {};
}

std::string any_of_nouns(const std::vector<std::string>& nouns) {
  if (nouns.empty()) return {};
  std::string first;
  for (std::size_t at = 0; at + 1 < nouns.size(); ++at) first.append(at == 0 ? "" : ", ") += nouns[at];
  return first.empty() ? nouns.back() : say("{1} or {2}", {first, nouns.back()});
}

}  // namespace

std::string fault_kinds_words(std::span<const FaultKind* const> kinds) {
  std::vector<std::string> nouns;
  for (const FaultKind* kind : kinds) {
    const std::string plain = plain_fault_noun(*kind);
    nouns.push_back(plain.empty() ? say(kind->name) : plain);
  }
  return any_of_nouns(nouns);
}

std::vector<const FaultKind*> untried_kinds(std::span<const FaultKind* const> tried) {
  std::vector<const FaultKind*> others;
  for (const FaultKind* kind : searched_fault_kinds()) {
    if (std::find(tried.begin(), tried.end(), kind) == tried.end()) others.push_back(kind);
  }
  return others;
}

std::string untried_words(std::span<const FaultKind* const> tried) {
  std::vector<std::string> nouns;
  for (const FaultKind* kind : untried_kinds(tried)) nouns.push_back(plain_fault_noun(*kind));
  if (nouns.empty()) return say("Not covered: pairs of faults.");
  if (std::erase(nouns, std::string()) > 0) nouns.push_back(say("other fault"));
  return say("Not covered: any {1}, and pairs of faults.", {any_of_nouns(nouns)});
}

std::string limit_words(const AnswerLimit& limit) {
  return say("Even the best answer has a limit. {1} The level “{2}” deals with that.",
             {say(limit.why), say(built_in_level(find_level(limit.see).value_or(0)).lesson.title)});
}

}  // namespace ackboard
