#include "try/core/guess/messages.hpp"

#include <algorithm>

#include "try/core/compare/batch_messages.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/compare/fact.hpp"
#include "try/core/guess/expected_state.hpp"
#include "try/core/guess/operations.hpp"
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

std::set<std::string> values_of_price(const Job& job, const std::string& destination,
                                      const std::string& name) {
  std::set<std::string> values;
  if (!job.message_terms.contains(destination)) return values;
  for (const Values& terms : job.message_terms.at(destination)) {
    if (terms.contains(name)) values.insert(terms.at(name));
  }
  return values;
}

// Leaves out the members that differ between payments even without faults.
std::set<Values> compared_prices(const History& history, const Job& job, const std::string& destination) {
  std::set<Values> all;
  if (!job.message_terms.contains(destination)) return all;
  for (Values terms : job.message_terms.at(destination)) {
    std::erase_if(terms, [&](const auto& term) {
      const std::vector<Job>& usual = history.fault_free().jobs;
      return values_of_price(usual.front(), destination, term.first) !=
                 values_of_price(usual.back(), destination, term.first) ||
             (history.baseline.stores &&
              !history.baseline.stores->rule.says(kMessageName, term.first).value_or(true));
    });
    all.insert(std::move(terms));
  }
  return all;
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
  constexpr std::size_t kMostForms = 20;
  ++job.messages[destination];
  std::vector<Values>& forms = job.message_terms[destination];
  Values prices = prices_in(content);
  if (forms.size() < kMostForms && std::ranges::count(forms, prices) == 0) forms.push_back(std::move(prices));
  std::vector<Values>& messages = job.message_fields[destination];
  if (messages.size() < kMostRecordedSends) messages.push_back(fields_of_message(content, job));
}

// A message with other members is of another kind, unless no usual one came or can still come. An older event
// or a returning customer may have other prices.
std::string wrong_message_terms(const History& history, const Job& job, const std::string& destination) {
  const Run& run = history.runs.at(job.run);
  if (run.reference != 0 || shares_batch_message(history, job, destination)) return "";
  const std::set<Values> usual = compared_prices(history, history.fault_free().jobs.front(), destination),
                         actual = compared_prices(history, job, destination);
  const bool lacks_usual =
      job.is_settled && !run.awaits_retry && !history.traits.has_relay && !works_after_ack(history) &&
      std::ranges::none_of(actual, [&](const Values& each) { return usual.contains(each); });
  const auto name_of = [](const auto& term) { return term.first; };
  for (const Values& sent : actual) {
    for (const Values& right : usual) {
      if (!usual.contains(sent) && (lacks_usual || std::ranges::equal(sent, right, {}, name_of, name_of)))
        return differing_terms(sent, right);
    }
  }
  return "";
}

}  // namespace ackboard::trial
