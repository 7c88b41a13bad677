#include "try/core/job_ids.hpp"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <charconv>
#include <random>

#include "try/core/base64.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kDigits = 9;

// {0x0a} stands for the byte 0x0a, so that the template of a binary message is still text.
std::string with_bytes_filled(std::string_view text) {
  constexpr std::size_t kLength = std::string_view("{0x00}").size();
  std::string bytes;
  for (std::size_t at = text.find("{0x"); at != text.npos && at + kLength <= text.size();
       at = text.find("{0x")) {
    unsigned char byte = 0;
    const char* const end = &text[at + kLength - 1];
    const bool is_byte = *end == '}' && std::from_chars(end - 2, end, byte, 16).ptr == end;
    bytes.append(text.substr(0, at)) += is_byte ? static_cast<char>(byte) : '{';
    text.remove_prefix(at + (is_byte ? kLength : 1));
  }
  return bytes.append(text);
}

}  // namespace

// Below 500,000,000, so that the last digits of the current time, which many messages carry, are not among
// them.
JobIds::JobIds() : next_(100'000'000 + std::random_device{}() % 399'000'000) {}

std::string id_text(JobId id) { return "try-" + std::to_string(id); }

std::string fill_template(std::string_view text, JobId id) {
  const std::string digits = std::to_string(id);
  std::string filled(text);
  boost::replace_all(filled, "{id}", id_text(id));
  boost::replace_all(filled, "{number}", digits);
  boost::replace_all(filled, "{uuid}", "ac4b0a2d-0000-4000-8000-000" + digits);
  boost::replace_all(filled, "{objectid}", "ac4b0a2d0000000" + digits);
  for (std::size_t start = filled.find(kBase64Start); start != filled.npos;
       start = filled.find(kBase64Start, start)) {
    const std::size_t inner = start + kBase64Start.size(), end = filled.find(kBase64End, inner);
    if (end == filled.npos) break;
    filled.replace(start, end + kBase64End.size() - start,
                   base64_of(with_bytes_filled(filled.substr(inner, end - inner))));
  }
  return with_bytes_filled(filled);
}

std::string with_ids_named(std::string text, JobId id) {
  boost::replace_all(text, id_text(id), "{id}");
  boost::replace_all(text, std::to_string(id), "{number}");
  return text;
}

std::optional<JobId> find_id(std::string_view text, const std::function<bool(JobId)>& is_known) {
  for (std::size_t start = 0, end = 0; start < text.size(); start = end + 1) {
    end = std::min(text.find_first_not_of("0123456789", start), text.size());
    if (end - start < kDigits) continue;
    JobId id = 0;
    for (const char digit : text.substr(end - kDigits, kDigits))
      id = id * 10 + static_cast<JobId>(digit - '0');
    if (is_known(id)) return id;
  }
  return std::nullopt;
}

}  // namespace ackboard::trial
