// The notifications of a transaction, which PostgreSQL sends when it commits.
#pragma once

#include <boost/algorithm/string.hpp>
#include <cstring>

#include "try/services/notifications.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {

// The strings and parameters that follow the channel of a NOTIFY or pg_notify(), in lower case.
inline std::string notified_payload(const SqlTokens& words, const std::vector<std::string>& parameters) {
  const auto verb = std::ranges::find_if(
      words, [](const std::string& each) { return is_among(each, " notify pg_notify "); });
  std::string payload;
  for (auto word = std::find(verb, words.end(), ","); word != words.end() && *word != "from"; ++word) {
    if (word->front() == '\'') payload += *word;
    const std::size_t number = *std::prev(word) == "$" ? std::strtoul(word->c_str(), nullptr, 10) : 0;
    if (number > 0 && number <= parameters.size())
      payload += boost::to_lower_copy(parameters[number - 1]) + ' ';
  }
  return payload;
}

class UnsentNotifications {
 public:
  void start_query() { before_query_ = all_.size(); }
  void add(Notification notification) { all_.push_back(std::move(notification)); }
  void undo_query() { keep(before_query_); }

  // A quick test of a whole text, which may have a statement for follow_savepoints().
  static bool may_follow(const std::string& sql) {
    return std::ranges::any_of(std::array{"savepoint", "rollback", "release"},
                               [&](const char* word) { return strcasestr(sql.c_str(), word) != nullptr; });
  }
  // Call this for each statement. A name refers to the latest savepoint that has it.
  void follow_savepoints(const SqlTokens& words) {
    const std::string name = boost::erase_all_copy(words.back(), "\"");
    if (words.front() == "savepoint") savepoints_.push_back({name, all_.size()});
    const bool rolls_back = words.front() == "rollback" && std::ranges::count(words, "to") > 0;
    if (!rolls_back && (words.front() != "release" || is_aborted_)) return;
    const auto found = std::ranges::find(savepoints_.rbegin(), savepoints_.rend(), name, &Savepoint::name);
    if (found == savepoints_.rend()) return;
    if (rolls_back) keep(found->count);
    is_aborted_ = false;
    savepoints_.erase(rolls_back ? found.base() : std::prev(found.base()), savepoints_.end());
  }

  // Takes the status of a ReadyForQuery. Returns the notifications if the transaction has ended.
  std::vector<Notification> follow_status(std::string_view status) {
    is_aborted_ = status == "E";
    if (status != "I") return {};
    savepoints_.clear();
    return std::exchange(all_, {});
  }

 private:
  struct Savepoint {
    std::string name;
    std::size_t count = 0;  // the notifications before it
  };

  void keep(std::size_t count) {
    all_.resize(std::min(all_.size(), count));
    before_query_ = std::min(before_query_, count);
  }

  std::vector<Notification> all_;
  std::vector<Savepoint> savepoints_;
  std::size_t before_query_ = 0;
  bool is_aborted_ = false;  // the server refuses a RELEASE
};

}  // namespace ackboard::trial
