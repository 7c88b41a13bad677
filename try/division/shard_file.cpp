// A file has three lines: a title, the members as words in the order of their declaration, and a checksum.
// It is not JSON, because the texts of a history can hold any bytes.
#include "try/division/shard_file.hpp"

#include <bit>
#include <boost/algorithm/string.hpp>
#include <boost/crc.hpp>
#include <charconv>
#include <expected>
#include <filesystem>

#include "io/files/whole_file.hpp"
#include "io/text/percent_coding.hpp"
#include "try/core/copy_paths.hpp"
#include "try/core/guess/names.hpp"
#include "try/core/url.hpp"
#include "try/division/concealed_requests.hpp"
#include "try/division/concealed_rows.hpp"
#include "try/division/members.hpp"
#include "try/kinds.hpp"

namespace ackboard::trial {
namespace {

constexpr std::string_view kShardTitle = "ackboard try shard ";

std::string checksum_of(std::string_view text) {
  boost::crc_32_type sum;
  sum.process_bytes(text.data(), text.size());
  return std::to_string(sum.checksum());
}

// One description of each type serves both directions. Reading throws std::invalid_argument at a bad word.
class Archive {
 public:
  using Mask = std::function<std::string(std::string)>;

  explicit Archive(Mask mask) : mask_(std::move(mask)) {}
  explicit Archive(std::string_view words) : is_reading_(true), rest_(words) {}

  [[nodiscard]] const std::string& written() const { return written_; }
  [[nodiscard]] bool is_at_end() const { return rest_.empty(); }

  template <class T>
  void transfer(T& value) {
    if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
      value = static_cast<T>(number(static_cast<std::int64_t>(value)));
    } else if constexpr (std::is_same_v<T, double>) {
      value = std::bit_cast<double>(number(std::bit_cast<std::int64_t>(value)));
    } else if constexpr (requires { typename T::period; }) {
      value = T(number(value.count()));
    } else if constexpr (requires { typename T::mapped_type; }) {
      transfer_sorted<std::pair<typename T::key_type, typename T::mapped_type>>(value);
    } else if constexpr (requires { typename T::key_type; }) {
      transfer_sorted<typename T::key_type>(value);
    } else if constexpr (requires { value.resize(0); }) {
      value.resize(size(value.size()));
      for (auto& each : value) transfer(each);
    } else if constexpr (requires { value.has_value(); }) {
      if (number(value.has_value()) != 0) transfer(value ? *value : value.emplace());
    } else if constexpr (requires { typename T::first_type; }) {
      transfer_all(value.first, value.second);
    } else {
      std::apply([this](auto&... members) { this->transfer_all(members...); }, members_of(value));
    }
  }

  void transfer(std::string& text) {
    if (is_reading_) {
      text = percent_decoded(word().substr(1));
      return;
    }
    const auto [known, is_new] = words_.try_emplace(text);
    if (is_new) known->second = word_for(mask_ ? mask_(text) : text);
    written_ += known->second;
  }

  void transfer(RowValues& row) {
    Values values = row.copy();
    transfer(values);
    if (!is_reading_) return;
    row = std::move(values);
    row.share(cells_);
  }

  // merge_shards() makes these again.
  void transfer(std::shared_ptr<const Standard>& /*standard*/) {}
  void transfer(std::shared_ptr<const Run>& /*usual_run*/) {}

  // The names of options are not written, because masking could change them.
  void transfer(TrialOptions& options) {
    for (const OptionSpec& option : text_options()) {
      if (option.scope != OptionSpec::Scope::secret)
        transfer_setting(options.settings[std::string(option.name)]);
    }
    transfer_all(options.command, options.provider, options.part, options.jobs, options.replicas,
                 options.most_faults, options.tries_many_at_once, options.fails_fast, options.is_quick,
                 options.keeps_going, options.adds_second_job, options.wait, options.watch, options.fault,
                 options.fingerprints);
  }

 private:
  void transfer_all(auto&... values) { (transfer(values), ...); }

  // Each NAME=VALUE is masked alone, so that its closing zero byte stays.
  void transfer_setting(std::string& setting) {
    std::vector<std::string> parts;
    boost::split(parts, setting, [](char each) { return each == '\0'; });
    transfer(parts);
    setting = boost::join(parts, std::string(1, '\0'));
  }

  template <class Element>
  void transfer_sorted(auto& container) {
    auto next = container.begin();
    for (std::size_t left = size(container.size()); left > 0; --left) {
      Element element = is_reading_ ? Element() : Element(*next++);
      transfer(element);
      if (is_reading_) container.insert(std::move(element));
    }
  }

  // Without "#" and ":", no text can become a command in the log of a CI job.
  static std::string word_for(const std::string& text) {
    return "'" + percent_encoded(text, R"(!"$&'()*+,-./;<=>?@[\]^_`{|}~)") + ' ';
  }

  std::string_view word() {
    const std::size_t end = rest_.find(' ');
    if (end == 0 || end == std::string_view::npos) throw std::invalid_argument("a word is missing");
    return std::exchange(rest_, rest_.substr(end + 1)).substr(0, end);
  }

  std::int64_t number(std::int64_t value) {
    if (!is_reading_) {
      written_.append(std::to_string(value)) += ' ';
      return value;
    }
    const std::string_view digits = word();
    const char* const end = digits.data() + digits.size();
    if (std::from_chars(&digits.front(), end, value).ptr != end)
      throw std::invalid_argument("a number is missing");
    return value;
  }

  std::size_t size(std::size_t value) {
    transfer(value);
    if (is_reading_ && value > rest_.size()) throw std::invalid_argument("a list is too long");
    return value;
  }

  bool is_reading_ = false;
  std::shared_ptr<RowValues::Pool> cells_ = std::make_shared<RowValues::Pool>();
  Mask mask_;
  std::string_view rest_;
  std::string written_;
  std::map<std::string, std::string> words_;  // by text, because masking is slow and most texts recur
};

// More is masked in what the user or the consumer wrote than in evidence, as hide_secrets() does.
void mask_quotations(ShardFile& file, const Secrets& secrets) {
  const auto mask = [&](std::string& text) { text = secrets.mask(text, Secrets::Text::quoted); };
  const auto mask_line = [&](StoryLine& line) {
    mask(line.text);
    mask(line.crossing.what);
  };
  std::ranges::for_each(file.options.command, mask);
  // The planner and the judge need the names in these options.
  const std::set<std::string> parsed{"account",  "compare", "contract", "event",
                                     "provider", "skip",    "trigger"};
  for (auto& [option, text] : file.options.settings) {
    auto pairs = file.options.pairs(option);
    if (!pairs.empty()) text.clear();
    if (!parsed.contains(option)) mask(text);
    for (auto& [name, value] : pairs) {
      mask(value);
      file.options.add_pair(option, (name + "=").append(value));
    }
  }
  for (LocatedRun& run : file.result.located_runs) std::ranges::for_each(run.story, mask_line);
  for (Run& run : file.result.history.runs) {
    run.response.clear();  // only a trial that ends early shows it
    std::ranges::for_each(run.story, mask_line);
  }
}

// Removes what no report would show, and returns the mask for every text that is left.
Archive::Mask conceal(ShardFile& file, const Secrets& secrets) {
  auto tokens = stored_tokens(file.result.history);
  conceal_requests(file.options, file.result.history);
  conceal_rows(file.result.history);
  mask_quotations(file, secrets);
  // The runs without faults come first, so their older texts have the same labels in every shard.
  return [&secrets, tokens = std::move(tokens), labels = OlderTexts::Labels()](std::string text) mutable {
    text = secrets.mask(text, Secrets::Text::evidence, &labels);
    for (const auto& [token, label] : tokens) boost::replace_all(text, token, label);
    return text;
  };
}

bool is_script(const std::string& word) {
  constexpr std::array kEndings{".py", ".js", ".mjs", ".cjs", ".ts", ".rb", ".php", ".sh"};
  std::error_code missing;
  return std::ranges::any_of(kEndings, [&](const char* each) { return word.ends_with(each); }) &&
         std::filesystem::is_regular_file(word, missing);
}

// Any variable may be a secret. A remainder tells most values apart, and is too short to reveal one.
std::string portable_form(const std::string& name, const std::string& value) {
  constexpr std::size_t kRemainders = 251;
  const bool is_local = has_word(name, " port host hostname pgport pghost addr address file path ") ||
                        value.ends_with(".db") || boost::contains(value, ".sqlite") ||
                        boost::contains(value, "/") || Url("://" + value).port > 0;
  return is_local ? "local" : std::to_string(std::stoul(checksum_of(value)) % kRemainders);
}

}  // namespace

std::string shard_file_text(ShardFile file, std::string_view version, const Secrets* secrets) {
  Archive archive(secrets == nullptr ? Archive::Mask(with_real_paths) : conceal(file, *secrets));
  archive.transfer(file);
  return std::string(kShardTitle).append(version) + "\n" + archive.written() + "\nend " +
         checksum_of(archive.written()) + "\n";
}

bool is_shard_file(std::string_view text) { return text.starts_with(kShardTitle); }

std::expected<ShardFile, std::string> read_shard_file(std::string_view text, std::string_view version) {
  constexpr const char* kOtherVersion = "was written by another version of Ackboard";
  if (!is_shard_file(text)) return std::unexpected("is not a shard of a trial");
  std::vector<std::string> lines;
  boost::split(
      lines, text, [](char each) { return each == '\r' || each == '\n'; }, boost::token_compress_on);
  if (lines.back().empty()) lines.pop_back();
  if (lines.size() > 1 && lines[0].substr(kShardTitle.size()) != version)
    return std::unexpected(kOtherVersion);
  if (lines.size() != 3 || lines[2] != "end " + checksum_of(lines[1]))
    return std::unexpected("is truncated or damaged");
  try {
    Archive archive{std::string_view(lines[1])};
    ShardFile file;
    archive.transfer(file);
    if (!archive.is_at_end()) return std::unexpected(kOtherVersion);
    return file;
  } catch (const std::invalid_argument&) {
    return std::unexpected(kOtherVersion);
  }
}

std::map<std::string, std::string> identity_of(const TrialOptions& options) {
  std::map<std::string, std::string> identity{{"--jobs", std::to_string(options.jobs)},
                                              {"--replicas", std::to_string(options.replicas)},
                                              {"--faults", std::to_string(options.most_faults)},
                                              {"--fail-fast", options.fails_fast ? "true" : ""},
                                              {"--fault", options.fault},
                                              {"--quick", options.is_quick ? "true" : ""},
                                              {"--wait", std::to_string(options.wait.count())},
                                              {"--keep-going", options.keeps_going ? "true" : ""},
                                              {"--watch", std::to_string(options.watch.count())}};
  for (const auto& [name, fingerprint] : options.fingerprints)
    identity["the content of " + name] = fingerprint;
  const Secrets secrets(options);
  for (const OptionSpec& option : text_options()) {
    const std::string value = options.setting(option.name);
    identity["--" + std::string(option.name)] = option.scope == OptionSpec::Scope::portable || value.empty()
                                                    ? secrets.mask(value, Secrets::Text::quoted)
                                                    : "local";
  }
  for (const auto& [name, value] : options.environment)
    identity["--env " + name] = portable_form(
        name, secrets.mask(value, Secrets::Text::rendered) == value && !is_secret_name(name) ? value : "");
  for (std::string flag; const std::string& word : options.command) {
    if (word.starts_with("--")) flag = word.substr(0, word.find('='));
    identity["the command"] += portable_form(flag, secrets.mask(word, Secrets::Text::rendered)) + " ";
    if (word != flag) flag.clear();
    if (is_script(word))
      identity["the consumer's code"] += checksum_of(read_whole_file(word).value_or("")) + " ";
  }
  return identity;
}

}  // namespace ackboard::trial
