#include "levels/level/card_words.hpp"

#include <algorithm>
#include <cctype>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "io/text/say.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

struct CardPhrase {
  std::string told, on_card;
};

// Both sides are in the reader's language. The first match wins, so a phrase that maps to itself is kept.
std::vector<CardPhrase> card_phrases(const Sequence& sequence) {
  std::set<JobId> jobs;
  for (const SequenceRow& row : sequence.rows) jobs.insert(row.job);
  std::vector<CardPhrase> phrases;
  const auto add = [&phrases](const char* told, const char* on_card,
                              std::initializer_list<Filling> fillings = {}) {
    const CardPhrase phrase{std::string(trimmed(say(told, fillings))),
                            std::string(trimmed(say(on_card, fillings)))};
    phrases.insert(phrases.end(), {phrase, {capitalized(phrase.told), capitalized(phrase.on_card)}});
  };
  for (const JobId id : jobs) {
    const std::string job = say("job {1}", {job_number(id)});
    add(later("the effect of {1} was applied {2}"), later("{1} was charged {2}"), {job, ""});
    add(later("{1} applied the effect of {2}"), later("{1} charged {2}"), {"", job});
    add(later("{1} has no effect"), later("{1} was never charged"), {job});
  }
  // In some languages, these begin with the translation of "the key".
  for (const char* kept : {later("the row lock"), later("the idempotency key"), later("its idempotency key"),
                           later("its deduplication key")})
    add(kept, kept);
  // The headline of any other repeated effect begins with its name, such as `ledger`.
  if (!sequence.headline.starts_with('`')) {
    add(later("before the effect"), later("before the charge"));
    add(later("the first effect"), later("the first charge"));
  }
  add(later("its key"), later("its ID"));
  add(later("the key"), later("the ID"));
  add(later("the broker"), later("the queue"));
  add(later("lease"), later("visibility timeout"));
  return phrases;
}

std::string with_card_phrases(std::string text, const std::vector<CardPhrase>& phrases) {
  const auto is_in_word = [&text](std::size_t at) {
    return at < text.size() && (std::isalnum(static_cast<unsigned char>(text[at])) != 0 || text[at] == '`');
  };
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (at > 0 && is_in_word(at - 1)) continue;
    const auto found = std::find_if(phrases.begin(), phrases.end(), [&](const CardPhrase& each) {
      return std::string_view(text).substr(at).starts_with(each.told) && !is_in_word(at + each.told.size());
    });
    if (found == phrases.end()) continue;
    text.replace(at, found->told.size(), found->on_card);
    at += found->on_card.size();
  }
  return text;
}

}  // namespace

Sequence in_card_words(Sequence sequence) {
  const std::vector<CardPhrase> phrases = card_phrases(sequence);
  std::string story = std::exchange(sequence.cause, {});
  Sequence told = reworded(std::move(sequence), [&phrases](std::string text) {
    return with_card_phrases(std::move(text), phrases);
  });
  told.cause = std::move(story);
  return told;
}

}  // namespace ackboard
