// Judges the recordings of generated consumers under other names and amounts.
#include <random>

#include "tests/try/recording.hpp"
#include "try/core/values.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::disguise_test {

namespace fs = std::filesystem;
using recordings_test::files_in, recordings_test::kFolder, recordings_test::Recording,
    recordings_test::results_of;

// Gives each word of a name or a value a misleading replacement, and multiplies the amounts.
class Disguise {
 public:
  explicit Disguise(unsigned seed) : random_(seed) {}

  void apply(History& history) {
    const Columns amounts = amount_columns(history);
    for (Run& run : history.runs) {
      for (RowChange& row : run.stores.rows) {
        for (RowValues* const side : {&row.before, &row.after}) {
          Values values;
          for (const auto& [name, value] : *side)
            values[renamed(name)] = amounts.contains({row.place, name})
                                        ? std::to_string(std::stoll(value) * factor_)
                                        : renamed_value(value);
          *side = values;
        }
        row.place = renamed(row.place);
      }
      for (Job& job : run.jobs) {
        for (MissedEffect each : std::exchange(job.missed, {})) {
          if (!each.place.store.starts_with('('))
            each = {renamed(each.place), renamed(each.column), renamed(each.selector), each.kind};
          job.missed.insert(each);
        }
      }
    }
    for (auto [place, info] : std::exchange(history.stores.places, {})) {
      for (std::string& name : info.key) name = renamed(name);
      info.unique = renamed(info.unique);
      history.stores.places[renamed(place)] = info;
    }
    for (auto& later : history.stores.after) {
      for (const auto& [place, names] : std::exchange(later.second.columns, {}))
        later.second.columns[renamed(place)] = renamed(names);
    }
    for (auto* const names : {&history.traits.aged_columns, &history.traits.deadline_columns})
      *names = renamed(*names);
    for (const auto& [place, ages] : std::exchange(history.traits.column_ages, {})) {
      for (const auto& [name, age] : ages) history.traits.column_ages[renamed(place)][renamed(name)] = age;
    }
  }

 private:
  using Columns = std::set<std::pair<StorePlace, std::string>>;

  static Columns amount_columns(const History& history) {
    Columns amounts, others;
    for (const Run& run : history.runs) {
      for (const RowChange& row : run.stores.rows) {
        for (const auto& [name, value] : row.after) {
          if (value == "999" || value == "499") amounts.emplace(row.place, name);
          if (!amount_in(value) || value.size() > 8) others.emplace(row.place, name);
        }
      }
    }
    std::erase_if(amounts, [&](const auto& each) { return others.contains(each); });
    return amounts;
  }

  StorePlace renamed(const StorePlace& place) { return {place.store, renamed(place.name)}; }

  std::set<std::string> renamed(const std::set<std::string>& names) {
    std::set<std::string> others;
    for (const std::string& name : names) others.insert(renamed(name));
    return others;
  }

  // Some labels look like times.
  std::string renamed_value(const std::string& value) {
    if (!like_times_.empty() && value.size() > 2 && value != "null" && !words_.contains(value) &&
        value.find_first_not_of("abcdefghijklmnopqrstuvwxyz") == value.npos) {
      const auto next = like_times_.begin() + static_cast<std::ptrdiff_t>(random_() % like_times_.size());
      words_[value] = *next;
      like_times_.erase(next);
    }
    return renamed(value);
  }

  // IDs, and the columns that Ackboard gives a Redis key, are not the user's names.
  std::string renamed(const std::string& text) {
    static const std::set<std::string> kept{"", "key", "member", "value", "(ttl)", "length", "null"};
    constexpr std::array kWords{"audit_log", "balance", "attempts",     "paid",       "pending",
                                "failed",    "outbox",  "locked_until", "created_at", "raw",
                                "status",    "ledger",  "token",        "beleg"};
    std::string result;
    for (std::size_t start = 0, end = 0; start <= text.size(); start = end + 1) {
      end = std::min(text.find_first_of(" .:=\n", start), text.size());
      std::string word = text.substr(start, end - start);
      if (!kept.contains(word) && word.find_first_of("0123456789*") == word.npos) {
        const auto [known, is_new] = words_.try_emplace(word);
        if (is_new)
          known->second = std::string(kWords.at(random_() % kWords.size())) + '_' +
                          static_cast<char>('a' + words_.size() % 26) +
                          static_cast<char>('a' + words_.size() / 26);
        word = known->second;
      }
      result += word + text.substr(end, 1);
    }
    return result;
  }

  std::mt19937 random_;
  // The last two give 999 the size of a date and of a Unix time.
  std::int64_t factor_ = std::array{7, 20'281, 1'700'003}.at(random_() % 3);
  std::map<std::string, std::string> words_;
  std::vector<std::string> like_times_{"01:00", "02:00", "FY2027", "Friday", "March"};
};

// A folder has a correct consumer and broken versions of it.
TEST_CASE("with a contract, no name and no scale of amounts changes a verdict",
          "[contract][disguise][slow]") {
  const std::set<fs::path> families = files_in(fs::path(kFolder) / "generated");
  REQUIRE(families.size() >= 8);
  for (unsigned seed = Catch::rngSeed(); const fs::path& family : families) {
    Disguise disguise(++seed);
    Recording original(family / "correct.json.gz"), disguised_original = original;
    disguise.apply(disguised_original.history);
    const std::string contract = original.reviewed(), disguised_contract = disguised_original.reviewed();
    for (const fs::path& path : files_in(family)) {
      const bool is_correct = path.filename() == "correct.json.gz";
      Recording trial = is_correct ? original : Recording(path);
      const TrialAnswer answer = trial.judged(contract);
      INFO(path << ", seed " << seed << "\n"
                << contract << "\n"
                << disguised_contract << "\n"
                << verdict_line(answer));
      CHECK(is_failure(answer) != is_correct);
      disguise.apply(trial.history);
      CHECK(results_of(trial.judged(disguised_contract)) == results_of(answer));
    }
  }
}

}  // namespace ackboard::trial::disguise_test
