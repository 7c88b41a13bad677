#include "try/secrets/value_filter.hpp"

#include <unistd.h>

#include <array>
#include <boost/algorithm/string.hpp>
#include <filesystem>

#include "try/core/time_distance.hpp"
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

// What a request to this URL has of its owner: the IDs in the path, and the values in the query.
std::vector<std::string> own_parts_of_url(const std::string& text) {
  const Url url(text);
  std::vector<std::string> parts;
  if (url.scheme.starts_with("http")) boost::split(parts, url.rest, boost::is_any_of("/?&"));
  std::erase_if(parts,
                [](const std::string& each) { return each.find_first_of("=0123456789") == each.npos; });
  for (std::string& part : parts) part = percent_decoded(part.substr(part.find('=') + 1));
  return parts;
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
  const auto add = [&](const std::string& text, const std::string& origin) {
    constexpr std::size_t kShortestSetting = 4;  // a shorter value equals a variable by chance
    if (text.size() >= kShortestSetting && text != "true" && text != "false")
      local_values_.emplace(text, origin + title);
  };
  add(value, "the value of ");
  for (const std::string& part : own_parts_of_url(value)) add(part, "a part of ");
}

bool ValueFilter::has_secret(const std::string& text) const {
  return secrets_.mask(text, Secrets::Text::evidence) != text;
}

std::string ValueFilter::objection_to_name(const std::string& name) const {
  if (has_secret(name)) return "a secret";
  if (has_mail_address(name)) return "an e-mail address";
  return "";
}

std::string ValueFilter::objection_to_value(const std::string& value) const {
  constexpr std::size_t kShortestPart = 8;  // a shorter setting is part of another text by chance
  if (std::string objection = objection_to_name(value); !objection.empty()) return objection;
  if (!credentials_in(value).empty() || !random_words_in(value).empty() || has_digest(value))
    return "perhaps a secret";
  for (const auto& [local, origin] : local_values_) {
    const bool is_in_path = value.starts_with('/') && std::ranges::any_of(local, boost::is_digit()) &&
                            boost::contains(value, local);
    // The text fields of a request have quotes.
    if (value == local || value == '"' + local + '"' || is_in_path ||
        (local.size() >= kShortestPart && boost::contains(value, local)))
      return origin;
  }
  if (!folder_.empty() &&
      (value == folder_ || (value.starts_with('/') && boost::contains(value + "/", "/" + folder_ + "/"))))
    return "the folder's name";
  if (boost::contains(value, "127.0.0.1:") || boost::contains(value, "localhost:")) return "a local address";
  return has_year_near(value, year_) ? "perhaps the year" : "";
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

std::string ValueFilter::objection_to(const ContractEffect& effect) const {
  const PlacePattern& place = effect.place;
  std::string objection = objection_to_name(place.name);
  if (objection.empty() && place.selects_value())
    objection = objection_to_value(place.selector.substr(place.column().size() + 1));
  if (!objection.empty() || effect.number) return objection;
  if (resembles_time_distance(effect.value) && !time_distance_in(effect.value))
    return "like a distance in time";
  if (effect.value.starts_with(kFromPresent)) return is_given_date(effect.value) ? "a fixed date" : "";
  return objection_to_value(effect.value);
}

std::string ValueFilter::as_pattern(const std::string& value) const {
  // A star would select every row, so a label such as "debug" stays even if a variable has that value.
  constexpr std::size_t kLongestLabel = 12;
  const bool is_label = value.size() <= kLongestLabel && boost::all(value, boost::is_lower()) &&
                        value != folder_ && objection_to_name(value).empty();
  if (is_label || objection_to_value(value).empty()) return value;
  std::vector<std::string> words;
  boost::split(words, value, boost::is_any_of(" "));
  for (std::string& word : words) {
    if (!objection_to_value(word).empty()) word = "*";
  }
  const std::string pattern = boost::join(words, " ");
  return objection_to_value(pattern).empty() ? pattern : "*";
}

}  // namespace ackboard::trial
