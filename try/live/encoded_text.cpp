#include "try/live/encoded_text.hpp"

#include <algorithm>
#include <boost/algorithm/hex.hpp>
#include <vector>

#include "try/core/base64.hpp"
#include "try/core/job_ids.hpp"

namespace ackboard::trial {
namespace {

std::vector<std::string> words_of_alphabet(std::string_view text, std::string_view letters,
                                           std::size_t shortest) {
  std::vector<std::string> words;
  for (std::size_t start = 0, end = 0; start < text.size(); start = end + 1) {
    end = std::min(text.find_first_not_of(letters, start), text.size());
    if (end - start >= shortest) words.emplace_back(text.substr(start, end - start));
  }
  return words;
}

std::string decoded_words(std::string_view text) {
  constexpr std::size_t kIdInBase64 = 12, kIdInHex = 18;
  if (text.size() < kIdInBase64) return "";
  const std::string common = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  std::string bytes;
  for (const std::string& word : words_of_alphabet(text, common + "+/", kIdInBase64))
    (bytes += bytes_of_base64(word)) += ' ';
  for (std::string& word : words_of_alphabet(text, common + "-_", kIdInBase64)) {  // the form for URLs
    if (word.find_first_of("-_") == word.npos) continue;
    std::ranges::replace(word, '-', '+');
    std::ranges::replace(word, '_', '/');
    (bytes += bytes_of_base64(word)) += ' ';
  }
  for (const std::string& word : words_of_alphabet(text, "0123456789abcdefABCDEF", kIdInHex)) {
    if (word.size() % 2 == 0) (bytes += boost::algorithm::unhex(word)) += ' ';
  }
  return bytes;
}

}  // namespace

// A binary column can hold JSON with Base64 in it, so there are two rounds.
std::string with_decoded_words(std::string_view value) {
  const std::string once = decoded_words(value);
  std::string text = std::string(value) + " " + once + decoded_words(once);
  // In a binary format, the byte after an ID can look like one more digit.
  const std::string sample = id_text(100'000'000), start = sample.substr(0, sample.find('1'));
  std::string ids;
  for (std::size_t at = text.find(start); at != text.npos; at = text.find(start, at + 1))
    (ids += ' ') += text.substr(at, sample.size());
  return text + ids;
}

}  // namespace ackboard::trial
