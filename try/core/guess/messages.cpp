#include "try/core/guess/messages.hpp"

#include <algorithm>

#include "try/core/compare/fact.hpp"
#include "try/core/guess/names.hpp"
#include "try/core/guess/sent_fields.hpp"

namespace ackboard::trial {
namespace {

// The members that name a price, at any depth. The lines of an order may come in any order.
Values prices_in(std::string_view text) {
  constexpr std::size_t kMostPrices = 20, kLongestPrice = 40;
  std::multiset<std::pair<std::string, std::string>> members;
  for (std::size_t end = text.find("\":", 1); end != text.npos && members.size() < kMostPrices;
       end = text.find("\":", end + 1)) {
    const std::size_t start = text.rfind('"', end - 1) + 1;
    const std::string name(text.substr(start, std::min(end - start, kLongestPrice)));
    if (!names_price(name)) continue;
    std::string value(text.substr(end + 2, kLongestPrice));
    value.erase(0, value.find_first_not_of(" \""));
    value = value.substr(0, value.find_first_of("\",{}[] \r\n"));
    const std::optional<double> number = number_in(value);
    if (!value.empty()) members.emplace(name, number ? number_text(*number) : value);
  }
  Values prices;
  for (const auto& [name, value] : members) {
    std::string& all = prices[name];
    all.append(all.empty() ? "" : " and ").append(value);
  }
  return prices;
}

// The JSON value with which the content ends.
Values fields_of_message(std::string_view content, const Job& job) {
  constexpr std::size_t kLargestMessage = 65'536, kMostStarts = 8;
  Values fields;
  if (content.size() > kLargestMessage) return prices_in(content);
  std::size_t at = content.find_first_of("{[");
  for (std::size_t tries = 0; at != content.npos && tries < kMostStarts;
       ++tries, at = content.find_first_of("{[", at + 1)) {
    const auto body = nlohmann::json::parse(content.substr(at), nullptr, false);
    if (body.is_discarded()) continue;
    add_sent_fields(fields, body, [&job](const std::string& text) {
      return with_ids_named(with_ids_named(text, job.id), job.account == 0 ? job.id : job.account);
    });
    return fields;
  }
  return prices_in(content);
}

}  // namespace

void record_message(Job& job, const std::string& destination, std::string_view content) {
  ++job.messages[destination];
  std::vector<Values>& messages = job.message_fields[destination];
  if (messages.size() < kMostRecordedSends) messages.push_back(fields_of_message(content, job));
}

}  // namespace ackboard::trial
