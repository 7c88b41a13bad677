#include "try/core/compare/account.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <cmath>
#include <nlohmann/json.hpp>

#include "io/text/nearest.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/guess/expected_state.hpp"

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

// The effect's value for the account, if it is a number.
std::optional<double> account_number(const History& history, const Effect& effect, const Run& run) {
  if (effect.kind == Effect::Kind::total) {
    const auto others =
        std::ranges::count_if(run.jobs, [&](const Job& job) { return job.account == 0 && run.owes(job); });
    return (run.totals.contains(effect.name) ? run.totals.at(effect.name) : 0) -
           effect.step * static_cast<double>(others);
  }
  const Job& account = run.account.value();
  if (effect.kind == Effect::Kind::state)
    return account.states.contains(effect.name) ? number_in(account.states.at(effect.name)) : std::nullopt;
  const std::uint32_t times = times_of(effect, history.baseline, run, account);
  return times == 0 ? std::nullopt : std::optional<double>(times);
}

bool is_about(double one, double other) {
  constexpr double kRounding = 1e-6;
  return std::abs(one - other) < kRounding;
}

// A flag is 0 or 1, and a Unix time is above a billion.
bool is_amount(double number) { return std::abs(number) > 1 && number < 1e9; }

bool belongs_to_payment(const History& history, const Effect& effect, const Run& related) {
  if (effect.kind == Effect::Kind::mail) return false;  // a welcome mail is sent once
  if (effect.kind == Effect::Kind::total) {
    // A total that changes only once may count customers, or add up a quota that each payment sets.
    const double change = account_number(history, effect, related).value_or(0);
    return is_about(change, effect.step) ? std::abs(effect.step) != 1 && writes_less(history, related)
                                         : change != 0;
  }
  return times_of(effect, history.baseline, related, related.jobs.front()) == 1;
}

}  // namespace

std::string with_account(const std::string& json, const Job& job, const std::string& field) {
  if (job.account == 0) return json;
  Payload payload = Payload::parse(json, nullptr, false);
  if (!payload.is_structured()) return json;
  // Each checkout starts a subscription of its own.
  AccountWriter{job, !mentions(json, {"checkout"}), field}.write(payload, "", "", false);
  return payload.dump();
}

std::string account_error(const std::string& payload, const std::string& field) {
  constexpr JobId kSample = 987'654'321;
  if (field.empty()) return "";
  const Payload parsed = Payload::parse(fill_template(payload, kSample), nullptr, false);
  const Payload members = parsed.is_structured() ? parsed.flatten() : Payload::object();
  std::vector<std::string> names;
  for (const auto& member : members.items()) {
    std::vector<std::string> path;
    if (boost::contains(member.value().dump(), std::to_string(kSample)))
      boost::split(path, member.key(), boost::is_any_of("/"));
    names.insert(names.end(), path.begin(), path.end());
  }
  if (std::ranges::count(names, field) > 0) return "";
  const std::string nearest(nearest_name(field, std::vector<std::string_view>(names.begin(), names.end())));
  return "--account: the payload has no field \"" + field + "\" that contains {id}, {number} or {uuid}." +
         (nearest.empty() ? "" : " Did you mean \"" + nearest + "\"?");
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
  const bool is_about_account =
      (means_account(type) || mentions(type, {"subscription"})) && !means_payment(type);
  return (!is_about_account || !field.empty()) && boost::contains(text, std::to_string(job.account)) &&
         text.find(id) != (has_event_id ? text.rfind(id) : text.npos);
}

bool is_account_operation(const std::string& operation) {
  const std::string path = boost::erase_all_copy(operation, "/*"), last = path.substr(path.rfind('/') + 1);
  return (means_account(last) || mentions(last, {"subscription"})) && !means_payment(last);
}

std::vector<const Job*> related_jobs(const Run& run) {
  std::vector<const Job*> jobs;
  for (const Job& job : run.jobs) {
    if (job.account != 0) jobs.push_back(&job);
  }
  return jobs;
}

bool has_serial_twin(const History& history, const Run& run) {
  const std::vector<const Job*> jobs = related_jobs(run);
  return run.reference != run.index && jobs.size() == related_jobs(history.runs.at(run.reference)).size() &&
         std::ranges::all_of(jobs, [&](const Job* job) { return run.owes(*job); });
}

bool writes_less(const History& history, const Run& related) {
  const auto writes = [](const Job& job) {
    return count_of(job.seen, MomentKind::committed) + count_of(job.seen, MomentKind::written) +
           count_of(job.seen, MomentKind::called);
  };
  return writes(*related_jobs(related).back()) < writes(history.fault_free().jobs.back());
}

std::uint32_t judged_times(const History& history, const Effect& effect, const Run& run, const Job& job) {
  if (job.account == 0) return times_of(effect, history.baseline, run, job);
  const Run& serial = has_serial_twin(history, run) ? history.runs[run.reference] : run;
  if (belongs_to_payment(history, effect, serial)) {
    // A payment's amount can be the account's balance after it.
    const bool has_amount = effect.kind == Effect::Kind::state && job.states.contains(effect.name) &&
                            is_amount(number_in(effect.value).value_or(0)) &&
                            number_in(job.states.at(effect.name)).value_or(0) != 0;
    return has_amount ? 1 : times_of(effect, history.baseline, run, job);
  }
  const std::optional<double> right = account_number(history, effect, serial);
  const double actual = account_number(history, effect, run).value_or(0);
  if (job.number > 1 || !right || is_about(actual, *right)) return 1;
  return effect.kind != Effect::Kind::state && std::abs(actual) > std::abs(*right) ? 2 : 0;
}

bool accepts_account(const History& history, const Run& related) {
  const Job& first = related.jobs.front();
  const auto is_made = [&](const std::string& operation) { return first.charges.contains(operation); };
  const auto is_seen = [&](const Effect& effect) {
    return belongs_to_payment(history, effect, related) ||
           account_number(history, effect, related).value_or(0) != 0;
  };
  const Baseline& usual = history.baseline;
  const bool changes_store =
      usual.stores && std::ranges::any_of(related.stores.rows, [&](const RowChange& row) {
        return row.owner == 0 ? usual.stores->shared.contains(row.place)
                              : (row.owner == first.id || row.owner == first.account) &&
                                    usual.stores->own.contains(row.place);
      });
  return first.is_settled && std::ranges::all_of(usual.operations, is_made) &&
         (!usual.operations.empty() || changes_store || std::ranges::any_of(usual.effects, is_seen));
}

bool ignores_second_payment(const History& history, const Run& related) {
  return std::ranges::any_of(history.baseline.effects, [&](const Effect& effect) {
    const std::optional<double> both = account_number(history, effect, related);
    const std::optional<double> one =
        effect.kind == Effect::Kind::state ? number_in(effect.value) : effect.step;
    return both && one && is_about(*both, *one) && (is_amount(*one) || writes_less(history, related)) &&
           !belongs_to_payment(history, effect, related);
  });
}

}  // namespace ackboard::trial
