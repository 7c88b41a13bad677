#include "explain/film/film_story.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "explain/film/film_designs.hpp"
#include "explain/playback/pauses.hpp"
#include "explain/product_terms.hpp"
#include "explain/story/highlights.hpp"
#include "explain/story/story.hpp"
#include "explain/story/webhook.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/value_text.hpp"
#include "sim/parts/users.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kMostSteps = 8;

std::string kind_words(const Part& part) {
  if (part.role != Role::broker) return name_as_words(part.kind->name);
  return part.queue_kind->is_sender ? "webhook sender" : "message broker";
}

// "the worker"; of several of a kind its own name.
std::string the_part(const Board& board, PartId id) {
  const Part& part = board.parts[index(id)];
  const auto alike = std::count_if(board.parts.begin(), board.parts.end(),
                                   [&](const Part& each) { return each.kind == part.kind; });
  if (alike > 1) return part.name;
  return "the " + (part.role != Role::broker    ? kind_words(part)
                   : part.queue_kind->is_sender ? "sender"
                                                : "broker");
}

using Words = FilmWords;

// What is said of an entry of the job that is followed, or of a crash that befell it. Empty: nothing.
class FilmTeller {
 public:
  FilmTeller(const BoardFilm& film, const Board& board, std::span<const Entry> trace)
      : film_(film), board_(board), trace_(trace), number_(std::to_string(job_number(film.followed))) {}

  [[nodiscard]] Words tell(EntryId id) const {
    const Entry& entry = trace_[index(id) - 1];
    if (auto words = design_words(board_, entry, the_part(board_, entry.part), job())) return *words;
    switch (entry.what) {
      case What::put_in_outbox:
        return {"A message about " + job() + " lies in the outbox",
                "It is committed with the work, so both are there or neither."};
      case What::stored:
        return {capitalized(job()) + " reaches " + the_part(board_, entry.part),
                "It keeps a copy until it hears that the work is done."};
      case What::published:
        if (board_.parts[index(entry.part)].role != Role::publisher)
          return {
              capitalized(the_part(board_, entry.part)) + " publishes " + job() +
                  (entry.delivery < 2 ? "" : " again"),
              entry.delivery < 2 ? "Others take it from here." : "It had died before it marked it as sent."};
        if (entry.delivery < 2) return {};
        return {capitalized(job()) + " is published again",
                was_stored_before(id) ? "For the broker this is one more message."
                                      : "This time the broker gets it.",
                was_stored_before(id) ? Words::Weight::usual : Words::Weight::saved};
      case What::asked_again:
        return {"The user asks once more", "It is the same " + std::string(job_noun(board_)) + "."};
      case What::publish_lost:
        return {"The publish of " + job() + " is lost",
                awaits_answer(entry) ? "No confirm comes, so the users notice."
                                     : "Nobody waits for a confirm, so nobody notices.",
                awaits_answer(entry) ? Words::Weight::usual : Words::Weight::bad};
      case What::refused:
        return {"The broker refuses " + job(), "It is full."};
      case What::confirm_lost:
        return {"The confirm is lost", "The broker has " + job() + ", but the users do not know."};
      case What::told_failed:
        return {
            "The user is told “failed”",
            has_effect_at(id) ? "It did not: the work was done." : "What still comes of it, nobody expects.",
            Words::Weight::bad};
      case What::sent:
        return entry.delivery < 2 ? Words{}
                                  : Words{capitalized(job()) + " is sent again", why_sent_again(entry)};
      case What::delivery_lost:
        return {capitalized(job()) + " is lost on its way", "The broker still has its copy."};
      case What::applied:
      case What::applied_again:
        return tell_effect(entry);
      case What::acknowledgment_lost:
        return {"The acknowledgment is lost",
                std::string(has_effect_at(id) ? "What was done stands" : "The handler is done with it") +
                    ", but the broker never hears of it."};
      case What::request_lost:
        return {"A request to " + other_end(entry) + " is lost", "Nothing was done there."};
      case What::answer_lost:
        return {"An answer of " + other_end(entry) + " is lost",
                "It has done its part, and whoever asked does not know."};
      case What::suppressed:
        return tell_known(id);
      case What::recognized:
        return {capitalized(the_part(board_, entry.part)) + " knows the key",
                "It does nothing, and gives its first answer again.", Words::Weight::saved};
      case What::still_busy:
        return {capitalized(the_part(board_, entry.part)) + " is still busy with it",
                "It does not begin a second time.", Words::Weight::saved};
      case What::unchanged:
        return {"It is set already", "Setting the same value again changes nothing.", Words::Weight::saved};
      case What::crashed:
        return tell_crash(id, entry);
      case What::threw:
        return {"The handler ends in an error", "What becomes of " + job() + " is up to the broker."};
      case What::error_answered:
        return {capitalized(the_part(board_, entry.part)) + " answers with an error",
                "That need not mean that nothing was done."};
      case What::slowed:
        return tell_slow(entry);
      case What::frozen:
        return {capitalized(the_part(board_, entry.part)) + " freezes",
                "It keeps its connections, but sends no acknowledgment, lease renewal or heartbeat."};
      case What::dead_lettered:
        return {capitalized(job()) + " is set aside", "The broker gives it up; a person can look at it.",
                Words::Weight::bad};
      case What::dropped:
        return {capitalized(job()) + " is thrown away",
                "Its tries are used up, and there is no dead-letter queue.", Words::Weight::bad};
      case What::lost_in_crash:
        return {"The broker has forgotten " + job(), "It had not confirmed it yet.", Words::Weight::bad};
      case What::settled:
        return {"The broker hears that it is done", "It forgets " + job() + "."};
      // The step that comes next, a redelivery or a recognized duplicate, covers these.
      case What::rolled_back:
      case What::waiting_for_key:
      case What::lease_ended:
      case What::returned:
      case What::rejected:
      case What::commit_refused:
        return {};
      default:
        return is_highlight(entry.what) ? tell_from_row(entry) : Words{};
    }
  }

 private:
  [[nodiscard]] Words tell_from_row(const Entry& entry) const {
    const EventKind& kind = event_kind(entry.what);
    return {capitalized(the_part(board_, entry.part)) + ": " + say_in(terms_of(board_), kind.sentence),
            "This affects " + job() + ".",
            kind.category == EventCategory::damage ? Words::Weight::bad : Words::Weight::usual};
  }

  [[nodiscard]] Words tell_slow(const Entry& entry) const {
    const std::string part = capitalized(the_part(board_, entry.part));
    const Fault* pause = pause_at(board_, entry);
    if (pause == nullptr) return {part + " is slow", "It takes longer than usual."};
    return {part + " pauses", "Its handler waits " + rounded_text(pause->amount) + " before the step “" +
                                  std::string(step_kinds()[pause->what]->name) + "”."};
  }

  [[nodiscard]] std::string job() const { return std::string(job_noun(board_)) + " " + number_; }

  [[nodiscard]] bool awaits_answer(const Entry& entry) const {
    const Part& part = board_.parts[index(entry.part)];
    if (part.role == Role::publisher) return board_.params<UsersParams>(entry.part).confirms;
    return true;
  }

  [[nodiscard]] bool was_stored_before(EntryId id) const {
    return std::any_of(
        trace_.begin(), trace_.begin() + static_cast<std::ptrdiff_t>(index(id)),
        [&](const Entry& entry) { return entry.what == What::stored && entry.job == film_.followed; });
  }

  // Losses are noted at who sent it or at who should have had it.
  [[nodiscard]] std::string other_end(const Entry& entry) const {
    const Part& part = board_.parts[index(entry.part)];
    if (part.role != Role::consumer) return the_part(board_, entry.part);
    const auto asked = std::find_if(part.links.begin(), part.links.end(), [&](LinkId link) {
      return board_.links[index(link)].talk == Talk::asking;
    });
    return asked == part.links.end() ? "another part" : the_part(board_, board_.links[index(*asked)].server);
  }

  [[nodiscard]] const Effect& effect_of(const Entry& entry) const {
    return board_.effects_of(entry.job)[entry.detail];
  }

  // Whether the job has an effect for good by then, of those that this part is to bring about.
  [[nodiscard]] bool has_effect_at(EntryId id) const {
    const Part& part = board_.parts[index(trace_[index(id) - 1].part)];
    const std::vector<Effect>& effects = board_.effects_of(film_.followed);
    const auto is_own = [&](const Effect& effect) {
      if (part.role != Role::consumer || effect.is_charge()) return true;
      return board_.links[index(part.links.front())].queue == effect.queue;
    };
    return std::any_of(film_.stays.begin(), film_.stays.end(), [&](const Stay& stay) {
      return stay.job == film_.followed && stay.stand == Stand::done && !stay.is_pencil &&
             stay.from.entry < id && is_own(effects[stay.which]);
    });
  }

  [[nodiscard]] Words tell_effect(const Entry& entry) const {
    const Effect& effect = effect_of(entry);
    const bool again = entry.what == What::applied_again;
    const std::string once_more = again ? " again" : "";
    const std::string title =
        effect.is_charge() ? "Card " + number_ + " is charged" + once_more
                           : capitalized(job()) + ": " + name_as_words(effect.name) + " done" + once_more;
    if (again) return {title, "Nothing stopped the repeat.", Words::Weight::bad};
    const bool is_elsewhere = board_.parts[index(entry.part)].role == Role::called;
    if (!is_elsewhere && is_sent_as_webhook(entry)) return {title, "Now the sender needs a 2xx response."};
    return {title, is_elsewhere ? "That was done at somebody else’s: no rollback takes it back."
                                : "Now the broker has to hear of it."};
  }

  [[nodiscard]] bool is_sent_as_webhook(const Entry& entry) const {
    const auto stored = std::find_if(trace_.begin(), trace_.end(),
                                     [&](const Entry& each) { return each.message == entry.message; });
    return is_webhook_part(board_, stored->part);
  }

  // Why the broker hands it out once more.
  [[nodiscard]] const char* why_sent_again(const Entry& sent) const {
    for (std::size_t at = trace_.size(); at-- > 0;) {
      const Entry& entry = trace_[at];
      if (entry.message != sent.message || entry.delivery != sent.delivery - 1) continue;
      if (entry.what == What::lease_ended && entry.detail != 0)
        return "The handler had given it back with a delay, and that delay has ended.";
      if (entry.what == What::lease_ended)
        return "No answer came within the lease, so the broker hands it out again.";
      const bool has_moved = entry.what == What::returned && entry.cause != kNoEntry &&
                             trace_[index(entry.cause) - 1].what == What::partition_moved;
      if (has_moved)
        return "Whoever reads the topic next begins at the last committed position, and this one lies behind "
               "it.";
      if (entry.what == What::failed) return "The handler had given it back.";
      if (entry.what == What::attempt_started) break;
    }
    return "The broker heard no “done”. That could mean that nothing was done, so it repeats.";
  }

  [[nodiscard]] Words tell_known(EntryId id) const {
    const std::string title =
        capitalized(the_part(board_, trace_[index(id) - 1].part)) + " finds number " + number_;
    if (!has_effect_at(id))
      return {title, "It is on record, so nothing is done. But nothing was done before, either.",
              Words::Weight::bad};
    return {title, "It is on record, so nothing is done but to say “done” once more.", Words::Weight::saved};
  }

  [[nodiscard]] Words tell_crash(EntryId id, const Entry& entry) const {
    const auto stands = [&](bool is_pencil) {
      return std::any_of(film_.stays.begin(), film_.stays.end(), [&](const Stay& stay) {
        const bool is_there = stay.from.entry < id && stay.to.entry >= id;
        return stay.job == film_.followed && is_there && stay.is_pencil == is_pencil &&
               (stay.stand == Stand::done || stay.stand == Stand::noted);
      });
    };
    std::string text = stands(true) ? "What its open transaction had written is undone." : "";
    if (has_effect_at(id))
      text += text.empty() ? "What was done stays done." : " What was done elsewhere stays.";
    if (text.empty()) text = "Nothing had been done for " + job() + " yet.";
    return {capitalized(the_part(board_, entry.part)) + " crashes", text};
  }

  const BoardFilm& film_;
  const Board& board_;
  std::span<const Entry> trace_;
  std::string number_;
};

// A story that repeats itself is told twice and no more.
bool is_told_enough(const std::vector<FilmStep>& story, const FilmStep& next) {
  const auto told = std::count_if(story.begin(), story.end(),
                                  [&](const FilmStep& step) { return step.title == next.title; });
  return told >= 2 || (told == 1 && (next.what == What::stored || next.what == What::settled));
}

// What never happens has no moment of its own: it is told where the story ends.
void tell_missing(BoardFilm& film, const Board& board) {
  const auto is_bad = [](const FilmStep& step) { return step.is_bad; };
  if (!film.has_trouble || film.story.empty() || std::any_of(film.story.begin(), film.story.end(), is_bad))
    return;
  const std::vector<Effect>& effects = board.effects_of(film.followed);
  for (std::size_t at = 0; at < effects.size(); ++at) {
    const bool is_there = std::any_of(film.stays.begin(), film.stays.end(), [&](const Stay& stay) {
      return stay.job == film.followed && stay.stand == Stand::done && !stay.is_pencil && stay.which == at;
    });
    if (is_there) continue;
    const std::string what(name_as_words(effects[at].name));
    film.story.push_back({{film.end, film.story.back().at.entry},
                          What::attempt_stopped,
                          capitalized(what) + " is never done",
                          "Nobody has it any more: the broker does not send it again.",
                          true,
                          false});
    return;
  }
}

// The entries of the followed job, and each freeze of a part that has the job in hand.
std::set<EntryId> story_entries(const BoardFilm& film, const Board& board, std::span<const Entry> trace) {
  std::set<EntryId> entries;
  for (const Moment& moment : tell_job(board, trace, film.followed)) entries.insert(moment.entry);
  for (const Outage& outage : film.outages) {
    const auto is_frozen_too = [&](const Stay& stay) {
      return stay.job == film.followed && stay.part == outage.part && stay.from.at < outage.to.at &&
             stay.to.at >= outage.from.at && (stay.stand == Stand::waiting || stay.stand == Stand::working);
    };
    if (outage.is_frozen && std::any_of(film.stays.begin(), film.stays.end(), is_frozen_too))
      entries.insert(outage.from.entry);
  }
  return entries;
}

void tell_steps(BoardFilm& film, const Board& board, std::span<const Entry> trace) {
  const FilmTeller teller(film, board, trace);
  for (const EntryId id : story_entries(film, board, trace)) {
    const Entry& entry = trace[index(id) - 1];
    if (entry.at > film.end || film.story.size() >= kMostSteps) break;
    Words words = teller.tell(id);
    if (words.title.empty()) continue;
    FilmStep step{{entry.at, id},
                  entry.what,
                  std::move(words.title),
                  std::move(words.text),
                  words.weight == Words::Weight::bad,
                  words.weight == Words::Weight::saved};
    const bool is_the_end = film.has_trouble && step.is_bad;
    if (!is_told_enough(film.story, step)) film.story.push_back(std::move(step));
    if (is_the_end) break;
  }
  tell_missing(film, board);
}

// ---- what became of each delivery ----

struct EndWords {
  int weight = 0;  // the heavier one counts
  DeliveryEnd::Kind kind = DeliveryEnd::Kind::nothing;
  std::string words;
};

EndWords end_words(const Board& board, const Entry& entry) {
  const auto done = [&] { return capitalized(std::string(board.effects_of(entry.job)[entry.detail].done)); };
  const bool charges = job_noun(board) == "payment";
  const std::string nothing = charges ? "not charged" : "nothing done";
  switch (entry.what) {
    case What::applied_again:
      return {5, DeliveryEnd::Kind::again, done() + " again"};
    case What::applied:
      return {4, DeliveryEnd::Kind::done, done()};
    case What::suppressed:
    case What::recognized:
      return {3, DeliveryEnd::Kind::nothing, "Number known, " + nothing};
    case What::unchanged:
      return {3, DeliveryEnd::Kind::nothing, "Set already, nothing changed"};
    case What::rolled_back:
    case What::attempt_stopped:
    case What::failed:
      return {2, DeliveryEnd::Kind::nothing, "Cut short, " + nothing};
    case What::discarded:
    case What::delivery_lost:
      return {2, DeliveryEnd::Kind::nothing, "Lost on its way"};
    case What::send_failed:
      if (SendFailure{entry.detail} != SendFailure::refused) return {};
      return {3, DeliveryEnd::Kind::nothing, "Endpoint unreachable"};
    case What::sent:
      return {1, DeliveryEnd::Kind::nothing, "On its way"};
    default:  // A step with an unusual result is an outcome too. Other events leave the delivery open.
      const EventKind& kind = event_kind(entry.what);
      if (!kind.ends_step || !is_highlight(entry.what)) return {};
      return {3, DeliveryEnd::Kind::nothing, capitalized(say_in(terms_of(board), kind.sentence))};
  }
}

void tell_deliveries(BoardFilm& film, const Board& board, std::span<const Entry> trace) {
  std::map<std::pair<MessageId, std::uint32_t>, std::pair<std::size_t, int>> places;
  for (const Entry& entry : trace) {
    if (entry.job != film.followed || entry.message == kNoMessage || entry.delivery == 0) continue;
    const EndWords end = end_words(board, entry);
    if (end.weight == 0) continue;
    const auto [found, is_new] =
        places.try_emplace({entry.message, entry.delivery}, film.deliveries.size(), 0);
    if (is_new) film.deliveries.push_back({static_cast<std::uint32_t>(places.size()), {}, {}, {}});
    auto& [place, weight] = found->second;
    if (end.weight <= weight) continue;
    weight = end.weight;
    film.deliveries[place].at = entry.at;
    film.deliveries[place].kind = end.kind;
    film.deliveries[place].words = end.words;
  }
}

void tell_sum(BoardFilm& film, const Board& board) {
  const std::vector<Effect>& effects = board.effects_of(film.followed);
  const auto money =
      std::find_if(effects.begin(), effects.end(), [](const Effect& effect) { return effect.is_charge(); });
  const std::size_t main = money == effects.end() ? 0 : static_cast<std::size_t>(money - effects.begin());
  const auto times = std::count_if(film.stays.begin(), film.stays.end(), [&](const Stay& stay) {
    return stay.job == film.followed && stay.stand == Stand::done && !stay.is_pencil && stay.which == main;
  });
  film.delivered = "Delivered " + how_often(film.deliveries.size());
  film.done = (effects.empty() ? "done" : std::string(effects[main].done)) + " " +
              how_often(static_cast<std::size_t>(times));
}

std::string size_of_machine(const Part& part) {
  std::string size;
  for (const ParamSpec& spec : part.kind->params()) {
    if (spec.type != ParamType::processors && spec.type != ParamType::memory) continue;
    const Value value = spec.get(part.params);
    if (std::holds_alternative<std::monostate>(value)) continue;
    size += (size.empty() ? "" : ", ") + value_text(spec, value) +
            (spec.type == ParamType::processors ? " vCPU" : "");
  }
  return size;
}

}  // namespace

void tell_film(BoardFilm& film, const Board& board, std::span<const Entry> trace) {
  tell_steps(film, board, trace);
  tell_deliveries(film, board, trace);
  tell_sum(film, board);
}

std::string how_often(std::size_t times) {
  if (times == 0) return "never";
  return times == 1 ? "once" : times == 2 ? "twice" : std::to_string(times) + " times";
}

std::string_view job_noun(const Board& board) {
  for (const Part& part : board.parts) {
    for (const Effect& effect : part.effects) {
      if (effect.is_charge()) return "payment";
    }
  }
  return "job";
}

std::string with_noun(std::string sentence, std::string_view noun) {
  for (const std::string_view job : {"job ", "Job "}) {
    const std::string with = job[0] == 'J' ? capitalized(std::string(noun)) : std::string(noun);
    for (std::size_t at = sentence.find(job); at != std::string::npos; at = sentence.find(job, at + 1)) {
      const char next = at + job.size() < sentence.size() ? sentence[at + job.size()] : ' ';
      if (next >= '0' && next <= '9') sentence.replace(at, job.size() - 1, with);
    }
  }
  return sentence;
}

PartTitle title_of(const Board& board, PartId id) {
  const Part& part = board.parts[index(id)];
  const std::string kind = kind_words(part);
  std::string_view stem = part.drafted;
  if (stem.size() > 1 && stem.back() == 's') stem.remove_suffix(1);
  const std::string size = part.role == Role::publisher ? "" : size_of_machine(part);
  if (kind.find(stem) != std::string::npos) return {capitalized(kind), {}, size};
  return {capitalized(name_as_words(part.drafted)), kind, size};
}

}  // namespace ackboard
