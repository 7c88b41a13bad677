// Tells business data from bookkeeping by the words in a name. These lists are frozen: where
// they are wrong, a contract is the remedy.
#pragma once

#include <optional>
#include <string_view>

#include "try/core/compare_rule.hpp"
#include "try/core/facts.hpp"

namespace ackboard::trial {

// "webhook" and "events" for "WebhookEvents", "webhook_events" and "webhookevents".
std::vector<std::string> words_in(std::string_view name);
// Whether the name has one of the words, also as a plural. Each word of the list stands between two spaces.
bool has_word(std::string_view name, std::string_view list);

enum class PlaceRole : std::uint8_t {
  business,  // by its name or its amounts
  unnamed,   // nothing marks it as bookkeeping
  doubtful,  // a log with amounts, or a name with two meanings, such as "deliveries"
  outbox,    // each row is a message, which may be repeated but not lost
  bookkeeping,
};
struct PlaceSigns {
  bool has_amounts = false;
  bool is_subject = false;  // the payment is for its row: --setup created that, or it becomes "paid"
};
PlaceRole role_of_place(const StorePlace& place, const PlaceInfo& info, PlaceSigns signs);

enum class ColumnRole : std::uint8_t { amount, status, identifier, unnamed, bookkeeping };
ColumnRole role_of_column(const StorePlace& place, const std::string& column);

bool names_asset(std::string_view name);    // something of value that a payment buys, such as credits
bool names_account(std::string_view name);  // it exists once for each customer
bool names_price(std::string_view member);  // the amount or currency of one payment, unlike a balance
bool names_lock(std::string_view name);
bool names_moment(std::string_view column);  // such as created_at, in whatever format
bool names_queue(std::string_view name);     // work for later

bool may_be_secret(const StorePlace& place, const std::string& column);  // its values are never shown
bool means_paid(std::string_view value);
bool means_done(std::string_view value);  // the consumer has finished with the message, whatever the result
bool means_pending(std::string_view value);

}  // namespace ackboard::trial
