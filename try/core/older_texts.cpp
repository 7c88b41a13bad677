#include "try/core/older_texts.hpp"

#include <algorithm>
#include <cstring>
#include <span>

#include "try/core/contract.hpp"
#include "try/core/text_words.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

using Phrase = std::span<const TextWord>;

constexpr std::string_view kOlderMask = "***";
constexpr std::size_t kLongestPhrase = 3, kFilterBits = std::size_t{1} << 27U,
                      kFilterWords = kFilterBits / 64, kFilterProbes = 6;

// These say nothing about a person, and Ackboard's own sentences need them.
constexpr std::string_view kCommonWords =
    "the and but for from with without not its was were has had are all any each one once twice first second "
    "last next than that this then after before again never your yes true false null none nil default "
    "localhost test payment payments charge charged order event message mail request response delivery job "
    "jobs run row rows key value queue worker consumer provider database redis commit insert update delete "
    "select set into where values lock locked retry error fault duplicate missing wrong lost extra total "
    "count "
    "new pending queued waiting wait active received processing processed handled sending sent started done "
    "finished completed paid unpaid due open closed captured settled shipped fulfilled refunded failed "
    "succeeded success canceled cancelled";

std::uint64_t mixed_bits(std::uint64_t bits) {  // the finalizer of SplitMix64
  bits = (bits ^ (bits >> 30U)) * 0xBF58476D1CE4E5B9;
  bits = (bits ^ (bits >> 27U)) * 0x94D049BB133111EB;
  return bits ^ (bits >> 31U);
}

std::uint64_t hash_of_phrase(Phrase phrase) {
  std::uint64_t hash = 0;
  for (const TextWord& word : phrase) hash = mixed_bits(hash + word.hash);
  return hash;
}

std::uint64_t hash_of_spelling(const TextWord& word) { return mixed_bits(~word.exact_hash); }

std::size_t filter_bit(std::uint64_t phrase, std::size_t probe) {
  return (phrase + probe * ((phrase >> 32U) | 1U)) % kFilterBits;
}

bool is_common_word(const TextWord& word) {
  static const std::unordered_set<std::uint64_t> common = [] {
    std::unordered_set<std::uint64_t> hashes;
    for (const TextWord& each : words_of_text(kCommonWords)) hashes.insert(each.hash);
    return hashes;
  }();
  return common.contains(word.hash);
}

bool is_short_word(const TextWord& word) { return word.bytes <= 2; }

// "ok" and "payment 1" are, but "10.0.0.12" is not.
bool is_common_phrase(Phrase phrase) {
  if (phrase.size() == 1 && is_short_word(phrase.front())) return true;
  return std::ranges::all_of(
             phrase, [](const TextWord& each) { return is_short_word(each) || is_common_word(each); }) &&
         std::ranges::any_of(phrase, is_common_word);
}

bool contains_date(std::string_view text, Phrase words) {
  return std::ranges::any_of(
      words, [&](const TextWord& each) { return has_shape(text.substr(each.start), kDateShape); });
}

// A shard labels its masks, as in ***b*, so that `merge` can tell different texts apart. The label has no
// digit, which would look like an ID.
std::string mask_with_label(std::string_view text, OlderTexts::Labels& labels) {
  constexpr std::size_t kLetters = 26;
  std::string letters;
  for (std::size_t number = labels.size(); letters.empty() || number > 0; number /= kLetters)
    letters += static_cast<char>('a' + number % kLetters);
  return labels.try_emplace(std::string(text), std::string(kOlderMask) + letters + "*").first->second;
}

// Replaces each mask and its label with `mask`, and any other * with `star`.
std::string with_masks_as(std::string_view text, char mask, char star) {
  std::string result;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!text.substr(at).starts_with(kOlderMask)) {
      result += text[at] == '*' ? star : text[at];
      continue;
    }
    result += mask;
    at += kOlderMask.size() - 1;
    const std::size_t end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz", at + 1);
    if (end != text.npos && end > at + 1 && text[end] == '*') at = end;
  }
  return result;
}

}  // namespace

void OlderTexts::insert(std::uint64_t phrase) {
  if (filter_.empty()) filter_.resize(kFilterWords);
  for (std::size_t probe = 0; probe < kFilterProbes; ++probe) {
    const std::size_t bit = filter_bit(phrase, probe);
    filter_[bit / 64] |= std::uint64_t{1} << (bit % 64);
  }
}

bool OlderTexts::is_private(std::uint64_t phrase) const {
  for (std::size_t probe = 0; probe < kFilterProbes; ++probe) {
    const std::size_t bit = filter_bit(phrase, probe);
    if (((filter_[bit / 64] >> (bit % 64)) & 1U) == 0) return false;
  }
  return !allowed_.contains(phrase);
}

void OlderTexts::add(std::string_view text) {
  constexpr std::size_t kShortestCode = 6;
  const std::vector<TextWord> words = words_of_text(text);
  const std::size_t size = std::min(words.size(), kLongestPhrase);
  const bool has_date = contains_date(text, words);  // other texts have the same date by chance
  for (std::size_t at = 0; at < words.size(); ++at) {
    const Phrase rest = Phrase(words).subspan(at);
    if (size > 1 && words[at].has_letter && words[at].has_digit && words[at].bytes >= kShortestCode)
      insert(hash_of_phrase(rest.first(1)));
    if (rest.size() < size || is_common_phrase(rest.first(size))) continue;
    if (!has_date || std::ranges::any_of(rest.first(size), &TextWord::has_letter))
      insert(hash_of_phrase(rest.first(size)));
  }
}

void OlderTexts::add_name(std::string_view text) {
  add(text);
  for (const TextWord& word : words_of_text(text)) {
    if (word.has_letter && !is_short_word(word) && !is_common_word(word)) insert(hash_of_spelling(word));
  }
}

void OlderTexts::allow(std::string_view text) {
  const std::vector<TextWord> words = words_of_text(text);
  for (std::size_t at = 0; at < words.size(); ++at) {
    allowed_.insert(hash_of_spelling(words[at]));
    for (std::size_t size = 1; size <= kLongestPhrase && at + size <= words.size(); ++size)
      allowed_.insert(hash_of_phrase(Phrase(words).subspan(at, size)));
  }
}

std::string OlderTexts::mask(std::string_view text, Labels* labels) const {
  if (is_empty()) return std::string(text);
  const std::vector<TextWord> words = words_of_text(text);
  // The number of words in the longest private phrase that starts here.
  const auto size_at = [&](std::size_t at) -> std::size_t {
    for (std::size_t size = std::min(kLongestPhrase, words.size() - at); size > 0; --size) {
      if (is_private(hash_of_phrase(Phrase(words).subspan(at, size)))) return size;
    }
    return is_private(hash_of_spelling(words[at])) ? 1 : 0;
  };
  std::string masked;
  std::size_t copied = 0;
  for (std::size_t first = 0; first < words.size(); ++first) {
    std::size_t end = first + size_at(first);
    if (end == first) continue;
    for (std::size_t at = first + 1; at < end; ++at) end = std::max(end, at + size_at(at));
    if (end < words.size() && text.substr(words[end].end).starts_with("...")) ++end;  // a word that was cut
    const std::string_view found = text.substr(0, words[end - 1].end).substr(words[first].start);
    masked.append(text.substr(copied, words[first].start - copied))
        .append(labels == nullptr ? std::string(kOlderMask) : mask_with_label(found, *labels));
    copied = words[end - 1].end;
    first = end - 1;
  }
  return masked.append(text.substr(copied));
}

std::string OlderTexts::bytes() const {
  if (is_empty()) return "";
  std::vector<std::uint64_t> numbers = filter_;
  numbers.insert(numbers.end(), allowed_.begin(), allowed_.end());
  return {reinterpret_cast<const char*>(numbers.data()), numbers.size() * sizeof(std::uint64_t)};
}

void OlderTexts::merge(std::string_view bytes) {
  if (!bytes.empty()) filter_.resize(kFilterWords);
  for (std::size_t index = 0; index < bytes.size() / sizeof(std::uint64_t); ++index) {
    std::uint64_t number = 0;
    std::memcpy(&number, &bytes[index * sizeof number], sizeof number);
    if (index < kFilterWords) {
      filter_[index] |= number;
    } else {
      allowed_.insert(number);
    }
  }
}

bool is_masked_form(std::string_view masked, std::string_view text) {
  constexpr char kStar = '\1', kOtherMask = '\2';
  if (masked.find(kOlderMask) == masked.npos) return false;
  std::string pattern = with_masks_as(masked, '*', kStar);
  if (pattern.front() == '*') pattern.front() = kOtherMask;
  return matches_pattern(pattern, with_masks_as(text, kOtherMask, kStar), std::string{':', kStar});
}

}  // namespace ackboard::trial
