#include "try/secrets/value_filter.hpp"

#include <unistd.h>

#include <array>
#include <boost/algorithm/string.hpp>
#include <expected>
#include <filesystem>

#include "io/text/percent_coding.hpp"
#include "try/core/url.hpp"
#include "try/core/values.hpp"
#include "try/process/environment.hpp"

namespace ackboard::trial {
namespace {

constexpr std::string_view kFromPresent = "{now}";

std::chrono::year_month_day date_in_days(int days) {
  return {std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now()) + std::chrono::days(days)};
}

bool has_mail_address(const std::string& text) {
  for (std::size_t at = text.find('@', 1); at != text.npos; at = text.find('@', at + 1)) {
    if (text[at - 1] != ' ' && boost::is_alnum()(text[at + 1])) return true;
  }
  return false;
}

bool has_year_near(const std::string& text, int year) {
  std::vector<std::string> numbers;
  boost::split(numbers, text, !boost::is_digit());
  const bool is_text = numbers.size() > 1;  // as in FY27
  return std::ranges::any_of(std::array{year - 1, year, year + 1}, [&](int each) {
    const std::string digits = std::to_string(each);
    return std::ranges::count(numbers, digits) > 0 ||
           (is_text && std::ranges::count(numbers, digits.substr(2)) > 0);
  });
}

// The mock replaces a token in a path, and a very long word, with a digest.
bool has_digest(const std::string& text) {
  for (std::size_t at = text.find('#', 1); at != text.npos; at = text.find('#', at + 1)) {
    const std::string_view before = std::string_view(text).substr(0, at);
    if (has_shape(text.substr(at), "#000000") && (before.ends_with('/') || before == "\"... ")) return true;
  }
  return false;
}

// The text fields of a request have quotes, and its path can contain an ID.
bool is_filled_with(const std::string& value, const std::string& setting) {
  return value == setting || value == '"' + setting + '"' ||
         (value.starts_with('/') && std::ranges::any_of(setting, boost::is_digit()) &&
          boost::contains(value, setting));
}

// Whether the effect is a request to this URL's host, with an ID of the URL's path or a value of its query.
bool repeats_part_of(const ContractEffect& effect, const Url& url) {
  if (url.host.empty() || !boost::istarts_with(effect.place.name, url.host + "/")) return false;
  std::vector<std::string> parts;
  boost::split(parts, url.rest, boost::is_any_of("/?&"));
  return std::ranges::any_of(parts, [&](const std::string& part) {
    return (boost::contains(part, "=") || operation_of("/" + part) == "/*") &&
           is_filled_with(effect.value, percent_decoded(part.substr(part.find('=') + 1)));
  });
}

}  // namespace

ValueFilter::ValueFilter(const TrialOptions& options)
    : secrets_(options), year_(static_cast<int>(date_in_days(0).year())) {
  for (const InheritedVariable& each : inherited_variables(options)) add_variable(each.title(), each.value);
  for (const auto& [name, value] : options.environment) {
    if (secrets_.mask(value, Secrets::Text::rendered) != value) add_variable(name, value);
  }
  for (const auto& each : options.settings) settings_ += each.second + "\n";
  std::array<char, 256> host{};
  if (gethostname(host.data(), host.size() - 1) == 0 && host[0] != 0)
    local_values_[host.data()] = "the host's name";
  std::error_code unknown;
  folder_ = std::filesystem::current_path(unknown).filename();
}

void ValueFilter::add_variable(const std::string& title, const std::string& value) {
  constexpr std::size_t kShortestSetting = 4;  // a shorter value equals a variable by chance
  if (value.size() >= kShortestSetting && value != "true" && value != "false")
    local_values_.emplace(value, "the value of " + title);
}

bool ValueFilter::has_secret(const std::string& text) const {
  return secrets_.mask(text, Secrets::Text::evidence) != text;
}

std::string ValueFilter::without_secret(const std::string& name) const {
  const std::string masked = secrets_.mask(name, Secrets::Text::evidence);
  if (masked == name) return name;
  const auto start = std::ranges::mismatch(name, masked).in1;
  const auto end =
      std::mismatch(name.rbegin(), std::make_reverse_iterator(start), masked.rbegin(), masked.rend())
          .first.base();
  return std::string(name.begin(), start).append("***").append(end, name.end());
}

std::expected<void, std::string> ValueFilter::check_name(const std::string& name) const {
  if (secrets_.has_older_text(name)) return std::unexpected("from an older row");
  if (has_secret(name)) return std::unexpected("a secret");
  if (has_mail_address(name)) return std::unexpected("an e-mail address");
  return {};
}

std::expected<void, std::string> ValueFilter::check_value(const std::string& value) const {
  constexpr std::size_t kShortestPart = 8;  // a shorter setting is part of another text by chance
  if (auto checked = check_name(value); !checked) return checked;
  if (!credentials_in(value).empty() || !random_words_in(value).empty() || has_digest(value))
    return std::unexpected("perhaps a secret");
  for (const auto& [local, origin] : local_values_) {
    if (is_filled_with(value, local) || (local.size() >= kShortestPart && boost::contains(value, local)))
      return std::unexpected(origin);
  }
  if (!folder_.empty() &&
      (value == folder_ || (value.starts_with('/') && boost::contains(value + "/", "/" + folder_ + "/"))))
    return std::unexpected("the folder's name");
  if (boost::contains(value, "127.0.0.1:") || boost::contains(value, "localhost:"))
    return std::unexpected("a local address");
  if (has_year_near(value, year_)) return std::unexpected("perhaps the year");
  return {};
}

// Whether a distance such as "{now}+30d" leads to a date that the message or --setup spells out.
bool ValueFilter::is_given_date(const std::string& value) const {
  const int days = static_cast<int>(std::strtol(value.c_str() + kFromPresent.size(), nullptr, 10));
  return std::ranges::any_of(std::array{days - 1, days, days + 1}, [this](int each) {
    const std::chrono::year_month_day date = date_in_days(each);
    const auto two_digits = [](unsigned number) { return std::to_string(100 + number).substr(1); };
    return boost::contains(settings_, std::to_string(static_cast<int>(date.year())) + "-" +
                                          two_digits(static_cast<unsigned>(date.month())) + "-" +
                                          two_digits(static_cast<unsigned>(date.day())));
  });
}

std::expected<void, std::string> ValueFilter::check_effect(const ContractEffect& effect) const {
  const PlacePattern& place = effect.place;
  auto checked = check_name(place.name);
  if (checked && place.selects_value())
    checked = check_value(place.selector.substr(place.column().size() + 1));
  if (!checked || effect.number) return checked;
  for (const auto& [local, origin] : local_values_) {
    if (repeats_part_of(effect, Url(local))) return std::unexpected("from " + origin);
  }
  if (!effect.value.starts_with(kFromPresent)) return check_value(effect.value);
  if (is_given_date(effect.value)) return std::unexpected("a fixed date");
  return {};
}

std::string ValueFilter::as_pattern(const std::string& value) const {
  // A star would select every row, so a label such as "debug" stays even if a variable has that value.
  constexpr std::size_t kLongestLabel = 12;
  const bool is_label = value.size() <= kLongestLabel && boost::all(value, boost::is_lower()) &&
                        value != folder_ && check_name(value).has_value();
  if (is_label || check_value(value)) return value;
  std::vector<std::string> words;
  boost::split(words, value, boost::is_any_of(" "));
  for (std::string& word : words) {
    if (!check_value(word)) word = "*";
  }
  const std::string pattern = boost::join(words, " ");
  return check_value(pattern) ? pattern : "*";
}

}  // namespace ackboard::trial
