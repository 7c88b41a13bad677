#include "try/core/compare/fact.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <cctype>

#include "try/core/compare/runs.hpp"
#include "try/core/known_queues.hpp"

namespace ackboard::trial {
namespace {

// Either of two events for a payment may do the work, so the marks that tell their IDs apart are removed.
void remove_event_marks(std::string& text) {
  for (std::size_t at = text.find("4b0a2d", 2); at != text.npos; at = text.find("4b0a2d", at + 1))
    text.replace(at - 2, 2, "ac");
  boost::replace_all(text, "older-", "");
  for (const char* const mark : {"2_", "0_"}) {
    for (std::size_t at = text.find(mark); at != text.npos; at = text.find(mark, at + 1)) {
      if (at == 0 || std::isalnum(static_cast<unsigned char>(text[at - 1])) == 0) text.erase(at, 2);
    }
  }
}

class FactReader {
 public:
  FactReader(const History& history, const Run& run, const Owners& owners, const CompareRule& rule)
      : run_(run),
        owners_(owners),
        rule_(rule),
        present_(present_of(history, run)),
        trial_begin_s_(present_of(history, history.fault_free()).begin_s) {}

  void add_row(const RowChange& row, const PlaceInfo& info) {
    Fact* const fact =
        add(row, row.place.name, rule_.says(row.place.name).value_or(!belongs_to_library(row.place)));
    for (const std::string& column : info.unique) {
      if (fact == nullptr || !row.after.contains(column) ||
          (!row.before.empty() && fact->columns.contains(column)))
        continue;
      if (const FactValue value = value_of(row.after.at(column)); !value.days)
        fact->keys[column] = value.text;
    }
  }

  void add_sends(const Job& job) {
    for (const auto& [operation, executions] : job.charges) {
      const auto fields = job.charge_fields.find(operation);
      for (std::size_t index = 0; index < executions.size() && !excludes(operation); ++index) {
        Values all = fields == job.charge_fields.end() || index >= fields->second.size()
                         ? Values()
                         : fields->second[index];
        all.insert(executions[index].begin(), executions[index].end());
        add({{kRequestStore, operation}, {}, all, job.id}, operation, true);
      }
    }
    for (const auto& [destination, messages] : job.message_fields) {
      const StorePlace place{kMessageStore, std::string(kMessagePrefix) + destination};
      for (const Values& fields : messages) add({place, {}, fields, job.id}, "message", true);
    }
    for (const AcceptedMail& mail : job.accepted_mails)
      add({{kMailStore, "mail"}, {}, mail.fields, job.id}, "mail", true);
  }

  Facts facts;

 private:
  // "not *" is about the stores.
  [[nodiscard]] bool excludes(const std::string& operation) const {
    return std::ranges::any_of(rule_.entries(), [&](const CompareRule::Entry& entry) {
      return !entry.is_compared && entry.pattern.find('/') != std::string::npos && entry.matches(operation);
    });
  }

  Fact* add(const RowChange& row, const std::string& name, bool is_compared) {
    Fact fact{row.before.empty()  ? Fact::Action::added
              : row.after.empty() ? Fact::Action::deleted
                                  : Fact::Action::changed,
              row.owner};
    fact.present = present_;
    fact.old_since_s = row.owner == 0 ? std::min(trial_begin_s_, present_.begin_s) : present_.begin_s;
    const auto counts = [&](const std::string& column) {
      return column != kExpiryColumn && rule_.says(name, column).value_or(is_compared);
    };
    for (const auto& [column, value] : row.after) {
      const auto old = row.before.find(column);
      if ((old == row.before.end() || old->second != value) && counts(column))
        fact.columns[with_placeholders(column)] = {
            old == row.before.end() ? std::nullopt : std::optional(value_of(old->second)), value_of(value)};
    }
    for (const auto& [column, value] : row.before) {
      if (!row.after.empty() && !row.after.contains(column) && counts(column))
        fact.columns[with_placeholders(column)].before = value_of(value);
    }
    if (fact.columns.empty() && (!is_compared || fact.action == Fact::Action::changed)) return nullptr;
    return &facts[row.place].emplace_back(std::move(fact));
  }

  [[nodiscard]] std::string without_job_ids(std::string text) const {
    const auto is_of_run = [this](JobId id) {
      return id != 0 && std::ranges::any_of(
                            run_.jobs, [id](const Job& job) { return job.id == id || job.account == id; });
    };
    while (const std::optional<JobId> id = find_id(text, is_of_run)) {
      if (owners_.contains(0) || owners_.contains(*id)) text = with_ids_named(std::move(text), *id);
      boost::replace_all(text, std::to_string(*id), "{other}");
    }
    // A list also has the IDs of earlier runs, which must read the same in its old and its new value.
    constexpr std::array kSignsOfId{"{id}", "{number}", "_try-", "4b0a2d"};
    if (std::ranges::any_of(kSignsOfId, [&](const char* each) { return text.find(each) != text.npos; }))
      remove_event_marks(text);
    return text;
  }

  [[nodiscard]] std::string with_placeholders(const std::string& name) const {
    return with_times_masked(without_job_ids(name), present_);
  }

  [[nodiscard]] FactValue value_of(const std::string& stored) const {
    return read_value(without_job_ids(stored), present_);
  }

  const Run& run_;
  const Owners& owners_;
  const CompareRule& rule_;
  Present present_;
  double trial_begin_s_;
};

}  // namespace

bool belongs_to_library(const StorePlace& place) { return is_default_queue_name(place.name); }

Facts facts_of(const History& history, const Run& run, const Owners& owners, const CompareRule& rule) {
  FactReader reader(history, run, owners, rule);
  for (const RowChange& row : run.stores.rows) {
    if (owners.contains(row.owner)) reader.add_row(row, info_at(history, row.place));
  }
  for (const Job& job : run.jobs) {
    if (owners.contains(job.id)) reader.add_sends(job);
  }
  return std::move(reader.facts);
}

const std::vector<Fact>& facts_at(const Facts& facts, const StorePlace& place) {
  static const std::vector<Fact> none;
  return facts.contains(place) ? facts.at(place) : none;
}

}  // namespace ackboard::trial
