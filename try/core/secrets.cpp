#include "try/core/secrets.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <nlohmann/json.hpp>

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

// The consumer may print a value line by line, escaped, with addresses for placeholders, or only its
// password.
std::string without_secrets(const TrialOptions& options, std::string text) {
  for (const auto& [name, value] : secrets_of(options)) {
    std::vector<std::string> forms;
    boost::split(forms, value, [](char each) { return each == '\n' || each == '{' || each == '}'; });
    std::erase_if(forms, [](const std::string& part) { return part.size() < 9; });
    forms.insert(forms.begin(), {value, boost::replace_all_copy(value, "\\", "\\\\")});
    for (const bool is_ascii : {false, true}) {
      const std::string quoted =
          nlohmann::json(value).dump(-1, ' ', is_ascii, nlohmann::json::error_handler_t::replace);
      forms.push_back(quoted.substr(1, quoted.size() - 2));
    }
    const std::string login = Url(value).credentials;
    if (const std::size_t colon = login.find(':'); colon != login.npos && login.size() > colon + 6)
      forms.push_back(login.substr(colon + 1, login.size() - colon - 2));
    for (const std::string& form : forms) boost::replace_all(text, form, "$" + name);
  }
  return boost::contains(text, "://") ? without_passwords(text) : text;
}

void hide_secrets(const TrialOptions& options, TrialAnswer& answer) {
  const auto hide = [&](std::string& text) { text = without_secrets(options, text); };
  const auto hide_in = [&](TrialRow& row) {
    hide(row.found);
    hide(row.request);
    if (!answer.is_one_fault) return;  // no trace is shown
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
