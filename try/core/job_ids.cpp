#include "try/core/job_ids.hpp"

#include <algorithm>
#include <array>
#include <random>

namespace ackboard::trial {
namespace {

constexpr std::size_t kDigits = 9;

bool is_digit(char character) { return character >= '0' && character <= '9'; }

void replace_all(std::string& text, std::string_view name, const std::string& value) {
  for (std::size_t at = text.find(name); at != std::string::npos; at = text.find(name, at + value.size())) {
    text.replace(at, name.size(), value);
  }
}

}  // namespace

// Below 500,000,000, so that the last digits of the current time, which many messages carry, are not among
// them.
JobIds::JobIds() : next_(100'000'000 + std::random_device{}() % 399'000'000) {}

std::string id_text(JobId id) { return "try-" + std::to_string(id); }

std::string fill_template(std::string_view text, JobId id) {
  const std::string digits = std::to_string(id);
  std::string filled(text);
  replace_all(filled, "{id}", id_text(id));
  replace_all(filled, "{number}", digits);
  replace_all(filled, "{uuid}", "ac4b0a2d-0000-4000-8000-000" + digits);
  return filled;
}

std::string with_ids_named(std::string text, JobId id) {
  replace_all(text, id_text(id), "{id}");
  replace_all(text, std::to_string(id), "{number}");
  return text;
}

std::optional<JobId> find_id(std::string_view text, const std::function<bool(JobId)>& is_known) {
  for (std::size_t start = 0; start < text.size();) {
    if (!is_digit(text[start])) {
      ++start;
      continue;
    }
    std::size_t end = start;
    while (end < text.size() && is_digit(text[end])) ++end;
    if (end - start >= kDigits) {
      JobId id = 0;
      for (const char digit : text.substr(end - kDigits, kDigits))
        id = id * 10 + static_cast<JobId>(digit - '0');
      if (is_known(id)) return id;
    }
    start = end;
  }
  return std::nullopt;
}

}  // namespace ackboard::trial
