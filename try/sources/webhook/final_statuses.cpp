#include "try/sources/webhook/final_statuses.hpp"

#include <boost/algorithm/string.hpp>

#include "try/core/values.hpp"

namespace ackboard::trial {

FinalStatuses::FinalStatuses(const TrialOptions& options) {
  const std::string list = options.setting("final-status");
  if (list.empty()) {
    if (!options.setting("may-refuse").empty()) error = "--may-refuse needs --final-status 4xx";
    return;
  }
  if (options.setting("webhook").empty()) error = "--final-status needs --webhook";
  std::vector<std::string> words;
  boost::split(words, list, boost::is_any_of(","));
  for (std::string& word : words) {
    boost::trim(word);
    if (boost::iequals(word, "4xx")) {
      for (int status = 400; status < 500; ++status) all.insert(status);
    } else if (word.size() == 3 && has_shape(word, "400")) {
      all.insert(std::stoi(word));
    } else {
      error =
          "--final-status takes 4xx, or statuses from 400 to 499 such as 400,422, but not \"" + word + '"';
    }
  }
}

}  // namespace ackboard::trial
