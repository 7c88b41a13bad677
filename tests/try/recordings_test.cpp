// Judges recorded trials of generated consumers. tests/try/record_trials.py records them again.
#include <zlib.h>

#include <filesystem>
#include <random>

#include "io/files/whole_file.hpp"
#include "report/trial/try_questions.hpp"
#include "report/trial/try_report.hpp"
#include "tests/support/catch.hpp"
#include "tests/try/history_json.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/values.hpp"
#include "try/division/shard_file.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::recordings_test {

namespace fs = std::filesystem;
using Gzip = std::unique_ptr<gzFile_s, int (*)(gzFile)>;

constexpr const char* kFolder = ACKBOARD_SOURCE_DIR "/tests/try/recordings";

struct Recording {
  explicit Recording(const fs::path& path) {
    const Gzip file(gzopen(path.c_str(), "rb"), gzclose);
    REQUIRE(file);
    std::string text, block(1U << 16U, ' ');
    for (int size = 0; (size = gzread(file.get(), block.data(), 1U << 16U)) > 0;)
      text.append(block, 0, static_cast<std::size_t>(size));
    const auto json = nlohmann::json::parse(text);
    options.settings[json.at("source").get<std::string>()] = "recorded";
    history = json.get<History>();
    history.has_contract = true;
  }

  TrialAnswer judged(const std::string& contract) {
    options.settings["contract"] = contract;
    history.baseline = baseline_of(options, history);
    return check_history(options, history);
  }

  // The contract of a user who accepts every question.
  std::string reviewed() {
    const TrialAnswer answer = judged("{}");
    Json accepted = Json::object();
    for (const Question& question : answer.questions) accepted.update(entries_json(question));
    return json_line({{"accept", accepted}});
  }

  TrialOptions options;
  History history;
};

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
                                        : renamed(value);
          *side = values;
        }
        row.place = renamed(row.place);
      }
      for (Job& job : run.jobs) {
        for (const std::string& key : std::exchange(job.missed, {}))
          job.missed.insert(key.find("\n(") == key.npos ? renamed(key) : key);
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
};

std::vector<std::string> results_of(const TrialAnswer& answer) {
  std::vector<std::string> results{std::to_string(static_cast<int>(status_of(answer)))};
  for (const TrialRow* const row : runs_of(answer)) {
    if (row->outcome != Outcome::holds)
      results.push_back(row->name + (is_break(row->outcome) ? " fails" : " is open"));
  }
  return results;
}

// A folder has a correct consumer and broken versions of it.
TEST_CASE("with a contract, no name and no scale of amounts changes a verdict", "[contract]") {
  const std::set<fs::path> families{fs::directory_iterator(kFolder), {}};
  REQUIRE(families.size() >= 8);
  for (unsigned seed = Catch::rngSeed(); const fs::path& family : families) {
    Disguise disguise(++seed);
    Recording original(family / "correct.json.gz"), disguised_original = original;
    disguise.apply(disguised_original.history);
    const std::string contract = original.reviewed(), disguised_contract = disguised_original.reviewed();
    for (const fs::path& path : std::set<fs::path>{fs::directory_iterator(family), {}}) {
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

// Unlike a shard, a recording stays readable when the history gains a member.
TEST_CASE("convert new shards to recordings", "[.convert]") {
  const std::set<fs::path> paths{fs::recursive_directory_iterator(kFolder), {}};
  for (fs::path path : paths) {
    if (path.extension() != ".shard") continue;
    const std::string shard = read_whole_file(path).value(), title = shard.substr(0, shard.find('\n'));
    ShardFile file;
    REQUIRE(read_shard_file(shard, title.substr(title.rfind(' ') + 1), file).empty());
    for (const fs::path each : std::exchange(file.result.history.traits.sqlite_files, {}))
      file.result.history.traits.sqlite_files.insert(each.filename());
    nlohmann::json json = file.result.history;
    remove_defaults(json);
    json["source"] = source_of(file.options).selector.name;
    fs::remove(path);
    const Gzip out(gzopen(path.replace_extension(".json.gz").c_str(), "wb9"), gzclose);
    CHECK(gzputs(out.get(), json.dump().c_str()) > 0);
  }
}

}  // namespace ackboard::trial::recordings_test
