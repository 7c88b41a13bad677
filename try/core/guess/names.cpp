#include "try/core/guess/names.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

namespace ackboard::trial {
namespace {

constexpr std::string_view kAssetWords =
    " balance credit debit ledger journal earning commission wallet point coin tokens fund stock inventory "
    "quota seat revenue "
    "reward "
    "bonus "
    "payout shipment ticket license licence entitlement grant fulfillment fulfilment enrollment ";
constexpr std::string_view kMoneyWords = " amount cent price fee cost tax subtotal discount quantity qty ";
constexpr std::string_view kQuantityWords =
    " total sum unit delta net gross sold spent reserved remaining available ";
constexpr std::string_view kAccountWords =
    " account customer user subscription member membership profile tenant wallet team organization ";
constexpr std::string_view kBusinessWords =
    " order payment invoice charge refund transfer transaction purchase sale booking reservation "
    "registration "
    "donation item product paid ";
constexpr std::string_view kLockWords =
    " lock locked redlock lease leased mutex claim claimed inflight processing ";
// These make a table without amounts bookkeeping, wherever they stand in its name.
constexpr std::string_view kBookkeepingWords =
    " audit audited attempt retry error exception failed failure dead deadletter dlq poison quarantine "
    "unreadable "
    "duplicate cache migration heartbeat metric telemetry trace offset checkpoint cursor ratelimit throttle "
    "idempotency idempotent dedup dedupe deduplication inbox historical lock redlock mutex inflight bull "
    "bullmq "
    "pgboss celery kombu sidekiq oban rq graphile ";
// These do so unless a business word ends the name, as in "job_payments".
constexpr std::string_view kMachineryWords = " webhook hook worker batch run version revision ";
// With amounts, a table with one of these words may be business data.
constexpr std::string_view kLogWords =
    " log event history activity message request session stat lease claim ";
constexpr std::string_view kRecordWords = " seen processed processing handled done consumed received ";
constexpr std::string_view kQueueWords = " outbox outgoing job task queue ";
constexpr std::string_view kBookkeepingColumns =
    " attempt attempted retry retried try error exception traceback failure version revision etag fence "
    "fencing "
    "token worker pid host hostname instance duration elapsed latency took ms offset partition redelivered "
    "redelivery duplicate replay replayed seen trace span signature event webhook heartbeat ttl log history "
    "audit ";
constexpr std::string_view kCopyColumns = " payload raw header response request body ";

bool is_listed(const std::string& word, std::string_view list) {
  const auto has = [&](std::size_t cut, const char* ending) {
    return list.find(" " + word.substr(0, word.size() - cut) + ending + " ") != list.npos;
  };
  return has(0, "") || (word.ends_with('s') && has(1, "")) || (word.ends_with("ies") && has(3, "y")) ||
         ((word.ends_with("hes") || word.ends_with("xes") || word.ends_with("ses")) && has(2, ""));
}

// Django joins the words of a model's name without a separator.
void add_word(const std::string& word, std::vector<std::string>& words) {
  constexpr std::array<std::string_view, 15> kStems{
      "webhook",   "audit", "inbox",   "outbox", "attempt", "idempotency", "historical", "history",
      "processed", "event", "payment", "credit", "ledger",  "task",        "log"};
  if (word.empty()) return;
  for (const std::string_view stem : kStems) {
    const std::size_t at = word.find(stem);
    if (at == word.npos || is_listed(word, " catalog blog dialog backlog auditorium creditor prevent "))
      continue;
    const std::string rest = word.substr(at + stem.size());
    const bool is_last = rest.empty() || rest == "s";
    if (stem == "log" && !is_last && rest != "entry") continue;
    add_word(word.substr(0, at), words);
    words.emplace_back(stem);
    if (!is_last) add_word(rest, words);
    return;
  }
  words.push_back(word);
}

bool is_business_word(const std::string& word) {
  return is_listed(word, kAssetWords) || is_listed(word, kAccountWords) || is_listed(word, kBusinessWords);
}

// In these tables, even an amount is only a copy.
bool is_copy_of_data(const std::string& name, const std::vector<std::string>& words) {
  return has_word(name,
                  " audit attempt retry error exception failed failure dead deadletter dlq duplicate "
                  "historical ") ||
         (!words.empty() && is_listed(words.back(), " inbox webhook ")) ||
         (has_word(name, " inbox webhook ") && has_word(name, " event log call delivery request message ") &&
          !is_business_word(words.back()));
}

// "credit_events", "balance_history".
bool is_log_of_asset(const std::vector<std::string>& words) {
  return std::ranges::adjacent_find(words, [](const std::string& one, const std::string& next) {
           return is_listed(one, kAssetWords) && is_listed(next, " log event history activity ");
         }) != words.end();
}

}  // namespace

std::vector<std::string> words_in(std::string_view name) {
  std::vector<std::string> words;
  std::string word;
  bool follows_small = false;
  for (const char each : name) {
    const auto letter = static_cast<unsigned char>(each);
    const bool is_letter = std::isalpha(letter) != 0, is_small = std::islower(letter) != 0;
    if (!is_letter || (follows_small && !is_small)) add_word(std::exchange(word, ""), words);
    if (is_letter) word += static_cast<char>(std::tolower(letter));
    follows_small = is_small;
  }
  add_word(word, words);
  return words;
}

bool has_word(std::string_view name, std::string_view list) {
  constexpr std::size_t kLongestName = 200;
  return std::ranges::any_of(words_in(name.substr(0, kLongestName)),
                             [&](const std::string& word) { return is_listed(word, list); });
}

PlaceRole role_of_place(const StorePlace& place, const PlaceInfo& info, PlaceSigns signs) {
  const bool has_amounts = signs.has_amounts;
  constexpr std::int64_t kShortestAssetSeconds = 3'000;
  const std::string& name = place.name;
  const std::vector<std::string> words = words_in(name);
  const PlaceRole of_log = has_amounts ? PlaceRole::doubtful : PlaceRole::bookkeeping;
  if (is_copy_of_data(name, words)) return PlaceRole::bookkeeping;
  if (has_word(name, kBookkeepingWords)) return info.lifetime_s > 0 ? PlaceRole::bookkeeping : of_log;
  if (info.lifetime_s > 0)  // a lock, a cache or a deduplication record, unless it holds an asset for long
    return info.lifetime_s > kShortestAssetSeconds && names_asset(name) && !has_word(name, kRecordWords)
               ? of_log
               : PlaceRole::bookkeeping;
  if (has_word(name, " outbox queue ")) return PlaceRole::outbox;
  if (signs.is_subject) return PlaceRole::business;
  if (has_word(name, kRecordWords) || (!words.empty() && is_listed(words.front(), " log history ")))
    return of_log;
  if (info.is_stream && !names_asset(name)) return PlaceRole::outbox;
  if (!has_amounts && has_word(name, " journal ")) return of_log;
  if (!words.empty() && is_business_word(words.back())) return PlaceRole::business;
  if (is_log_of_asset(words)) return has_amounts ? PlaceRole::business : PlaceRole::doubtful;
  if (has_amounts && has_word(name, " history ") && has_word(name, " payment transaction billing purchase "))
    return PlaceRole::business;
  if (has_word(name, kMachineryWords)) return names_asset(name) ? PlaceRole::doubtful : of_log;
  if (has_word(name, kQueueWords) && !has_word(name, " log history result ")) return PlaceRole::outbox;
  if (has_word(name, kLogWords) || has_word(name, kQueueWords)) return of_log;
  if (!has_amounts && !words.empty() &&
      is_listed(words.back(), " delivery call trail note hit execution invocation "))
    return PlaceRole::doubtful;
  return has_amounts || std::ranges::any_of(words, is_business_word) ? PlaceRole::business
                                                                     : PlaceRole::unnamed;
}

ColumnRole role_of_column(const StorePlace& place, const std::string& column) {
  const std::size_t dot = column.rfind('.');
  const std::string leaf = column.substr(dot + 1), parent = column.substr(0, dot + 1);
  const std::vector<std::string> words = words_in(leaf);
  if (has_word(parent, kCopyColumns) || has_word(parent, kBookkeepingColumns)) return ColumnRole::bookkeeping;
  const std::string last = words.empty() ? "" : words.back();
  const bool is_identifier = is_listed(last, " id uuid key pk ref reference ");
  const bool is_time = is_listed(last, " at on date time until end expiry ");
  const bool is_allowance =
      (has_word(leaf, " request token ") && has_word(leaf, " remaining left available limit ")) ||
      (has_word(leaf, " token ") && has_word(leaf, " count total "));
  if (!is_identifier && !is_time && (has_word(leaf, kMoneyWords) || names_asset(leaf) || is_allowance))
    return ColumnRole::amount;
  if (has_word(leaf, kBookkeepingColumns) || has_word(leaf, kCopyColumns) || names_lock(leaf) ||
      (has_word(leaf, " delivery receive received ") && has_word(leaf, " count tag ")))
    return ColumnRole::bookkeeping;
  if (is_identifier) return ColumnRole::identifier;
  if (is_time) return ColumnRole::unnamed;
  const bool is_generic = words.size() == 1 && is_listed(last, " value val count n length ");
  const std::string owner = place.name + " " + parent;
  if ((has_word(leaf, kQuantityWords) &&
       !has_word(leaf, " delivery call hit run message invocation execution visit ")) ||
      (is_generic && (names_asset(owner) || has_word(owner, kMoneyWords))))
    return ColumnRole::amount;
  constexpr std::string_view kStatusWords =
      " status state currency plan tier role recipient destination refunded ";
  return has_word(leaf, kStatusWords) || means_paid(leaf) || (is_generic && has_word(owner, kStatusWords))
             ? ColumnRole::status
             : ColumnRole::unnamed;
}

bool names_asset(std::string_view name) { return has_word(name, kAssetWords); }
bool names_account(std::string_view name) { return has_word(name, kAccountWords); }
bool names_price(std::string_view member) {
  const std::vector<std::string> words = words_in(member);
  return !words.empty() &&
         (is_listed(words.back(), kMoneyWords) || is_listed(words.back(), " total currency ")) &&
         !has_word(member, " balance remaining available running stock attempt retry ");
}
bool names_lock(std::string_view name) { return has_word(name, kLockWords); }
bool names_moment(std::string_view column) {
  return has_word(column, " at time timestamp ts created updated modified ");
}
bool names_queue(std::string_view name) {
  return has_word(name, kQueueWords) || has_word(name, " inbox pending ");
}

bool may_be_secret(const StorePlace& place, const std::string& column) {
  const bool is_key =
      has_word(column, " key ") &&
      has_word(place.name + " " + column, " api license licence private access signing encryption ");
  // The value of a Redis key has no name of its own.
  const bool is_in_secret_place = column == "value" &&
                                  has_word(place.name, " password secret token credential apikey ") &&
                                  !has_word(place.name, " count total used usage limit ");
  return role_of_column(place, column) != ColumnRole::amount &&
         (is_key || is_in_secret_place ||
          has_word(column,
                   " password passwd pwd secret token hash signature authorization auth cookie "
                   "credential apikey header pin "));
}

bool means_paid(std::string_view value) {
  return has_word(value, " paid charged captured settled shipped fulfilled ") && !has_word(value, " not ");
}

bool means_done(std::string_view value) { return has_word(value, " done processed handled finished "); }

bool means_pending(std::string_view value) {
  return words_in(value.substr(0, 40)).size() <= 2 &&
         has_word(value, " new pending queued waiting received processing sending charging started ");
}

}  // namespace ackboard::trial
