#include "try/core/secrets.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>

#include "try/core/url.hpp"

namespace ackboard::trial {

std::vector<std::pair<std::string, std::string>> secrets_of(const TrialOptions& options) {
  auto secrets = options.environment;
  secrets.emplace_back("WEBHOOK_SECRET", options.setting("secret"));
  std::erase_if(secrets, [](const auto& each) {
    const bool is_named_so =
        std::ranges::any_of(std::array{"secret", "pass", "pw", "token", "key", "auth", "pin"},
                            [&](const char* word) { return boost::icontains(each.first, word); });
    return each.second.size() < (is_named_so ? 4U : 9U);
  });
  std::ranges::stable_sort(secrets, std::greater(), [](const auto& each) { return each.second.size(); });
  return secrets;
}

void hide_secrets(const TrialOptions& options, TrialAnswer& answer) {
  // The consumer's output is quoted line by line, and it has addresses in the place of placeholders.
  std::vector<std::pair<std::string, std::string>> pieces = secrets_of(options);
  for (const auto& [name, value] : secrets_of(options)) {
    std::vector<std::string> parts;
    boost::split(parts, value, [](char each) { return each == '\n' || each == '{' || each == '}'; });
    for (const std::string& part : parts) {
      if (part.size() > 8) pieces.emplace_back(name, part);
    }
  }
  const auto hide = [&](std::string& text) {
    for (const auto& [name, value] : pieces) boost::replace_all(text, value, "$" + name);
    if (boost::contains(text, "://")) text = without_passwords(text);
  };
  const auto hide_in = [&](TrialRow& row) {
    hide(row.found);
    hide(row.request);
    for (StoryLine& line : row.story) {
      hide(line.text);
      hide(line.crossing.what);
    }
  };
  hide(answer.trouble);
  hide(answer.output);
  std::ranges::for_each(answer.notes, hide);
  std::ranges::for_each(answer.rows, hide_in);
  std::ranges::for_each(answer.pairs, hide_in);
  if (answer.crowd) hide_in(*answer.crowd);
}

}  // namespace ackboard::trial
