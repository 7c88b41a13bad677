#include "levels/level/card_words.hpp"

#include <algorithm>
#include <cctype>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "explain/diagram/prose.hpp"
#include "io/text/say.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

struct CardPhrase {
  std::string told, on_card;
  bool ends_clause = false;
};

// A story says "our database", whatever its name in the file is. Null if that would be ambiguous.
const Part* only_database(const Board& board) {
  const auto is_database = [](const Part& part) { return part.kind->name == "database"; };
  if (std::count_if(board.parts.begin(), board.parts.end(), is_database) != 1) return nullptr;
  const Part& database = *std::find_if(board.parts.begin(), board.parts.end(), is_database);
  const std::vector<Effect>& effects = board.effects_of(JobId{0});
  const auto has_its_name = [&](const Effect& effect) { return effect.name == database.name; };
  return std::any_of(effects.begin(), effects.end(), has_its_name) ? nullptr : &database;
}

// Replaces the names that only the level's file has. A card shows the kind of its step, and its key.
std::vector<CardPhrase> name_phrases(const Board& board) {
  std::vector<CardPhrase> phrases;
  const auto add = [&phrases](const CardPhrase& phrase) {
    phrases.insert(
        phrases.end(),
        {phrase, {with_curly_quotes(phrase.told), with_curly_quotes(phrase.on_card), phrase.ends_clause}});
  };
  for (const Part& part : board.parts) {
    if (part.role == Role::publisher && part.jobs == board.jobs)
      add({'`' + part.name + '`', say("the client")});
    if (part.handlers == 0) continue;
    const BoardHandler& handler = board.handlers_of(part).front();  // a level's worker has only one
    const std::span<const BoardStep> steps = handler.handler();
    for (const BoardStep& step : steps) {
      if (step.role == StepRole::records && step.key == KeyOf::message_id)
        add({say("recorded the key"), say("recorded the message ID")});
      const auto is_alike = [&step](const BoardStep& each) { return each.kind == step.kind; };
      if (has_effect(step.role) && !step.undoes && std::count_if(steps.begin(), steps.end(), is_alike) == 1)
        add({say("step `{1}`", {board.effects_of(handler)[step.effect].name}),
             say("step `{1}`", {step.kind->name})});
    }
  }
  if (const Part* const database = only_database(board))
    add({'`' + database->name + '`', say("the {1}", {say("database")})});
  add({std::string(trimmed(say("{1} lacks {2}", {"", "`charge`"}))), say("is not charged"), true});
  return phrases;
}

// Both sides are in the reader's language. The first match wins, so a phrase that maps to itself is kept.
std::vector<CardPhrase> card_phrases(const Sequence& sequence, const Board& board) {
  std::set<JobId> jobs;
  for (const SequenceRow& row : sequence.rows) jobs.insert(row.job);
  std::vector<CardPhrase> phrases = name_phrases(board);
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
    if (board.most_effects == 1) {
      const auto last = [&job](const char* done) {
        return capitalized(std::string(trimmed(say("{1} was {2} last, {3}", {job, say(done), ""}))));
      };
      phrases.push_back({last(later("applied")), last(later("charged"))});
    }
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
  add(later("and has no effect"), later("and is not charged"));
  add(later("the consumer's buffer"), later("the prefetch buffer"));
  phrases.push_back({"jobs", "payments"});  // a language without a plural would also match "job 4"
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
      const std::size_t end = at + each.told.size();
      return std::string_view(text).substr(at).starts_with(each.told) && !is_in_word(end) &&
             (!each.ends_clause || end == text.size() || text[end] == ':' || text[end] == '.');
    });
    if (found == phrases.end()) continue;
    text.replace(at, found->told.size(), found->on_card);
    at += found->on_card.size();
  }
  return text;
}

}  // namespace

Sequence in_card_words(Sequence sequence, const Board& board) {
  const std::vector<CardPhrase> phrases = card_phrases(sequence, board);
  std::string story = std::exchange(sequence.cause, {});
  Sequence told = reworded(std::move(sequence), [&phrases](std::string text) {
    return with_card_phrases(std::move(text), phrases);
  });
  told.cause = std::move(story);
  for (SequenceLane& lane : told.lanes) {
    if (lane.kind == "database" && only_database(board) != nullptr) lane.name = say("database");
  }
  return told;
}

}  // namespace ackboard
