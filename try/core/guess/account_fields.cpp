#include "try/core/guess/account_fields.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <expected>
#include <nlohmann/json.hpp>

#include "io/text/nearest.hpp"

namespace ackboard::trial {
namespace {

using Payload = nlohmann::ordered_json;

bool mentions(const std::string& text, std::initializer_list<const char*> words) {
  return std::ranges::any_of(words, [&](const char* word) { return boost::icontains(text, word); });
}

bool means_account(const std::string& name) {
  return mentions(name, {"customer", "user", "account", "wallet", "email"});
}
bool means_payment(const std::string& name) {
  return mentions(name, {"invoice", "payment", "charge", "transaction", "renew"});
}

std::string member_text(const Payload& object, const char* name) {
  return object.contains(name) && object.at(name).is_string() ? object.at(name).get<std::string>() : "";
}

// Two Stripe events about one subscription would be the same change, so each job keeps its subscription.
bool is_about_own_subscription(const Payload& event, JobId id) {
  const Payload::json_pointer subject("/data/object");
  return event.contains(subject) && member_text(event.at(subject), "object") == "subscription" &&
         boost::contains(member_text(event.at(subject), "id"), std::to_string(id));
}

struct AccountWriter {
  const Job& job;
  bool shares_subscription;
  const std::string& field;

  void write(Payload& value, const std::string& name, const std::string& parent, bool is_shared) const {
    const std::string kind = name + " " + member_text(value, "object");
    const bool is_named = means_account(kind) || (shares_subscription && mentions(kind, {"subscription"}));
    // The metadata of a subscription stays the same for each of its payments.
    const bool is_order = mentions(kind, {"order", "reference"}) && !(is_shared && parent == "metadata");
    is_shared =
        (!field.empty() && name == field) || (!means_payment(kind) && !is_order && (is_shared || is_named));
    if (value.is_structured()) {
      for (auto each = value.begin(); each != value.end(); ++each)
        write(*each, value.is_object() ? each.key() : name, name, is_shared);
    } else if (const std::string text = value.dump(); is_shared || text.starts_with("\"cus_")) {
      value =
          Payload::parse(boost::replace_all_copy(text, std::to_string(job.id), std::to_string(job.account)));
    }
  }
};

}  // namespace

std::string with_account(const std::string& json, const Job& job, const std::string& field) {
  if (job.account == 0) return json;
  Payload payload = Payload::parse(json, nullptr, false);
  if (!payload.is_structured()) return json;
  // Each checkout starts a subscription of its own.
  const bool has_own =
      mentions(json, {"checkout"}) || (field.empty() && is_about_own_subscription(payload, job.id));
  AccountWriter{job, !has_own, field}.write(payload, "", "", false);
  return payload.dump();
}

std::expected<void, std::string> check_account_field(const std::string& payload, const std::string& field) {
  constexpr JobId kSample = 987'654'321;
  if (field.empty()) return {};
  const Payload parsed = Payload::parse(fill_template(payload, kSample), nullptr, false);
  const Payload members = parsed.is_structured() ? parsed.flatten() : Payload::object();
  std::vector<std::string> names;
  for (const auto& member : members.items()) {
    std::vector<std::string> path;
    if (boost::contains(member.value().dump(), std::to_string(kSample)))
      boost::split(path, member.key(), boost::is_any_of("/"));
    names.insert(names.end(), path.begin(), path.end());
  }
  if (std::ranges::count(names, field) > 0) return {};
  const std::string nearest(nearest_name(field, std::vector<std::string_view>(names.begin(), names.end())));
  return std::unexpected("--account: the payload has no field \"" + field +
                         "\" that contains {id}, {number} or {uuid}." +
                         (nearest.empty() ? "" : " Did you mean \"" + nearest + "\"?"));
}

bool can_relate(const std::string& payload, bool has_event_id, const std::string& field) {
  Job job;
  job.id = 987'654'321;
  job.account = job.id + 1;
  const std::string text = with_account(fill_template(payload, job.id), job, field),
                    id = std::to_string(job.id);
  const Payload event = Payload::parse(text, nullptr, false);
  const std::string type =
      member_text(event, "type") + member_text(event, "event_type") + member_text(event, "event");
  const bool is_about_account = (means_account(type) || mentions(type, {"subscription"})) &&
                                !means_payment(type) && !is_about_own_subscription(event, job.id);
  return (!is_about_account || !field.empty()) && boost::contains(text, std::to_string(job.account)) &&
         text.find(id) != (has_event_id ? text.rfind(id) : text.npos);
}

bool is_account_operation(const std::string& operation) {
  const std::string path = boost::erase_all_copy(operation, "/*"), last = path.substr(path.rfind('/') + 1);
  return (means_account(last) || mentions(last, {"subscription"})) && !means_payment(last);
}

}  // namespace ackboard::trial
