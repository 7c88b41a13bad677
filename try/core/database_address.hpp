// The parts of a database's URL. Every variable, client command and session of a trial is made from them,
// because clients disagree on how to read a URL.
#pragma once

#include <map>

#include "try/core/url.hpp"

namespace ackboard::trial {

struct DatabaseAddress {
  // The password may have unescaped signs, such as "@" and "/". Without "://", all parts are empty.
  explicit DatabaseAddress(std::string_view text);

  // The URL, with a login that every client reads in the same way.
  [[nodiscard]] std::string text() const;
  // The URL with its "jdbc:", if it had one.
  [[nodiscard]] std::string text_as_given() const { return (is_jdbc ? "jdbc:" : "") + text(); }

  bool is_jdbc = false;
  std::string scheme, host, name;
  std::optional<int> port;
  std::string user, password;                     // from the query string, or else from the login
  std::map<std::string, std::string> parameters;  // of the query string
  std::string login, query;                       // as given: "user:password@" and "?name=value"
};

}  // namespace ackboard::trial
