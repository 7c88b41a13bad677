#include "explain/story/draft.hpp"

#include <algorithm>
#include <array>

#include "explain/story/webhook.hpp"
#include "io/text/decimal_text.hpp"
#include "io/text/unit_text.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

StoryPiece time_piece(std::string_view english, EntryId entry) {
  return entry == kNoEntry ? StoryPiece{} : StoryPiece{std::string(translated(english)), entry};
}

bool is_nothing(const StoryPiece& piece) { return piece.text.empty() && piece.time == kNoEntry; }

// What stands at {1} of a text that has no other place.
void append_filled(std::string& text, std::string_view words, std::string_view filling) {
  const std::size_t place = words.find("{1}");
  text += words.substr(0, place);
  if (place == std::string_view::npos) return;
  text += filling;
  text += words.substr(place + kPlaceLength);
}

// "{1}, and {2}": the second joins the first.
void join(std::string& text, std::string_view joint, const std::string& clause) {
  if (!joint.starts_with("{1}")) {  // some language wants the first elsewhere
    text = say(joint, {text, clause});
    return;
  }
  joint.remove_prefix(kPlaceLength);
  const std::size_t place = joint.find("{2}");
  text += joint.substr(0, place);
  text += clause;
  if (place != std::string_view::npos) text += joint.substr(place + kPlaceLength);
}

}  // namespace

StoryPiece at_time(EntryId entry) { return time_piece(later("at {1}"), entry); }
StoryPiece until_time(EntryId entry) { return time_piece(later("until {1}"), entry); }
StoryPiece bare_time(EntryId entry) { return entry == kNoEntry ? StoryPiece{} : StoryPiece{"{1}", entry}; }
StoryPiece job_words(JobId job) { return {std::string(translated(later("job {1}"))), kNoEntry, job}; }
StoryPiece count_words(std::string words) { return {std::move(words), kNoEntry, kNoJob, true}; }

StoryPiece job_with_producer(const Board& board, JobId job) {
  StoryPiece piece = job_words(job);
  if (board.shares_entities) piece.text += " (" + board.users_of(job).drafted + ')';
  return piece;
}

StoryPiece writer_words(const Chronicle& chronicle, EntryId write, EntryId other, bool is_second) {
  const Entry& entry = chronicle[write];
  if (entry.job != chronicle[other].job) return job_with_producer(chronicle.board(), entry.job);
  const std::string which = entry.message == chronicle[other].message
                                ? say("delivery {1}", {entry.delivery})
                                : say("copy {1}", {chronicle.track(entry.job).message(entry.message).copy});
  return {is_second ? say("its own {1}", {which}) : say("{1} of job {2}", {which, job_number(entry.job)})};
}

std::string job_text(JobId job) { return say("job {1}", {job_number(job)}); }

StoryPiece message_words(const Board& board, const Entry& entry) {
  StoryPiece piece = job_words(entry.job);
  if (!topic_of(board, entry).empty())
    piece.text = say("{1} of {2}", {topic_words(board, entry.route), piece.text});
  return piece;
}

std::string message_text(const Board& board, const Entry& entry) {
  return fill_places(message_words(board, entry).text, {job_number(entry.job)});
}

void name_message(StoryDraft& draft, const Board& board, const Entry& entry) {
  if (topic_of(board, entry).empty()) return;
  const std::string topic = topic_words(board, entry.route);
  if (draft.outline().contains(topic)) return;
  draft.extend(is_request_route(board, entry.route) ? later("{1} (request {2})") : later("{1} (message {2})"),
               {topic});
}

void name_handler(StoryDraft& draft, const Board& board, const Entry& entry) {
  if (board.has_services)
    draft.extend("{1} for {2}", {drafted_handler_words(board, *board.handler_at(entry))});
}

void StoryDraft::put_piece(StoryPiece piece) {
  Clause& clause = clauses_.back();
  const bool has_blank = !clause.pieces.empty() && clause.pieces.back().text.ends_with(' ');
  if (has_blank && (is_nothing(piece) || piece.time != kNoEntry)) {
    clause.pieces.back().text.pop_back();
    if (piece.time != kNoEntry) piece.text.insert(0, 1, ' ');  // so that it goes where the time is not told
  }
  if (is_nothing(piece)) return;
  clause.pieces.push_back(std::move(piece));
}

void StoryDraft::put(const StoryPlace& place) {
  if (place.clause_ == nullptr) return put_piece(place.piece_);
  for (const StoryPiece& piece : place.clause_->clauses_.front().pieces) put_piece(piece);
}

void StoryDraft::expand(std::string_view english, std::vector<StoryPiece> so_far,
                        std::initializer_list<StoryPlace> places, std::size_t first) {
  const std::string words = in_terms(translated(english), chronicle_.terms());
  const std::string_view text = words;
  std::size_t from = 0;
  for (std::size_t at = text.find('{'); at != std::string_view::npos; at = text.find('{', at + 1)) {
    const std::size_t place = place_at(text, at);
    if (place == 0 || place >= first + places.size()) continue;
    if (at > from) put_piece({std::string(text.substr(from, at - from))});
    from = at + kPlaceLength;
    if (place < first) {
      for (StoryPiece& piece : so_far) put_piece(std::move(piece));
    } else {
      put(places.begin()[place - first]);
    }
  }
  if (from < text.size()) put_piece({std::string(text.substr(from))});
  for (const StoryPlace& place : places) {
    if (place.clause_ != nullptr) {
      mention_all(*place.clause_);
      const std::vector<EntryId>& told = place.clause_->clauses_.front().times;
      clauses_.back().times.insert(clauses_.back().times.end(), told.begin(), told.end());
    } else if (place.piece_.time != kNoEntry) {
      mention(place.piece_.time);
      clauses_.back().times.push_back(place.piece_.time);
    }
  }
}

StoryDraft& StoryDraft::say(std::string_view english, std::initializer_list<StoryPlace> places) {
  expand(english, {}, places, 1);
  return *this;
}

StoryDraft& StoryDraft::extend(std::string_view english, std::initializer_list<StoryPlace> places) {
  expand(english, std::exchange(clauses_.back().pieces, {}), places, 2);
  return *this;
}

StoryDraft& StoryDraft::mention(EntryId entry) {
  if (entry != kNoEntry) entries_.push_back(entry);
  return *this;
}

StoryDraft& StoryDraft::mention_all(const StoryDraft& other) {
  entries_.insert(entries_.end(), other.entries_.begin(), other.entries_.end());
  return *this;
}

StoryDraft& StoryDraft::clause() { return clause(nullptr); }

StoryDraft& StoryDraft::clause(const char* joint) {
  clauses_.push_back({joint, {}, {}});
  return *this;
}

std::string StoryDraft::outline() const { return text(With::no_times); }

EntryId StoryDraft::first_time() const {
  const std::vector<EntryId>& times = clauses_.front().times;
  return times.empty() ? kNoEntry : times.front();
}

EntryId StoryDraft::last_time() const {
  const std::vector<EntryId>& times = clauses_.front().times;
  return times.empty() ? kNoEntry : times.back();
}

std::string StoryDraft::clause_text(const Clause& clause, With with, int decimals) const {
  std::string text;
  for (const StoryPiece& piece : clause.pieces) {
    const bool hides = with == With::placeholders;
    if (piece.time != kNoEntry) {
      if (with == With::no_times) continue;
      append_filled(text, piece.text, hides ? "_" : seconds_text(chronicle_[piece.time].at, decimals) + " s");
    } else if (piece.job != kNoJob) {
      append_filled(text, piece.text, hides ? "_" : std::to_string(job_number(piece.job)));
    } else {
      text += hides && piece.is_count ? "_" : piece.text;
    }
  }
  return text;
}

// A sentence begins with "Then", so that a user's name is never capitalized. Its first clause must therefore
// be an event that is not earlier than the one before it. The last clause never stands alone.
std::size_t StoryDraft::end_of_sentence(std::size_t first) const {
  Time latest{};
  for (std::size_t at = first; at + 1 < clauses_.size(); ++at) {
    const Clause& clause = clauses_[at];
    if (clause.times.empty()) continue;
    if (at >= first + 3 && clause.joint == nullptr && chronicle_[clause.times.front()].at >= latest)
      return at;
    latest = chronicle_[clause.times.back()].at;
  }
  return clauses_.size();
}

const char* StoryDraft::joint_before(std::size_t clause, std::size_t end) const {
  if (clauses_[clause].joint != nullptr) return clauses_[clause].joint;
  if (clause == 1) return later("{1}: {2}");
  if (clause == end) return later("{1}. Then {2}");
  const bool last = clause + 1 == end || clauses_[clause + 1].joint != nullptr;
  return last ? later("{1}, and {2}") : later("{1}, {2}");
}

std::string StoryDraft::text(With with) const {
  std::vector<Time> times;
  for (const Clause& clause : clauses_) {
    for (const EntryId time : clause.times) times.push_back(chronicle_[time].at);
  }
  const int decimals = decimals_to_tell_apart(std::move(times));
  std::string text = clause_text(clauses_.front(), with, decimals);
  // A pattern stays one sentence, because it must not depend on times.
  std::size_t end = with == With::all ? end_of_sentence(1) : clauses_.size();
  for (std::size_t at = 1; at < clauses_.size(); ++at) {
    join(text, translated(joint_before(at, end)), clause_text(clauses_[at], with, decimals));
    if (at == end) end = end_of_sentence(at);
  }
  return text;
}

bool StoryDraft::tells(EntryId time) const {
  return std::any_of(clauses_.begin(), clauses_.end(), [time](const Clause& clause) {
    return std::find(clause.times.begin(), clause.times.end(), time) != clause.times.end();
  });
}

std::vector<EntryId> StoryDraft::entries() const {
  std::vector<EntryId> entries = entries_;
  std::sort(entries.begin(), entries.end());
  entries.erase(std::unique(entries.begin(), entries.end()), entries.end());
  return entries;
}

std::string StoryDraft::sentence() const {
  return capitalized(text(With::all) + ".");  // "job 4" or "before that" begins it, never a name
}

Story StoryDraft::finish(StoryKind kind, EntryId entry) const {
  Story story;
  story.kind = kind;
  story.job = chronicle_[entry].job;
  story.message = chronicle_[entry].message;
  story.entry = entry;
  story.at = chronicle_[entry].at;
  story.entries = StoryDraft(*this).mention(entry).entries();
  story.sentence = sentence();
  story.pattern = text(With::placeholders) + ".";
  story.harm.kind = kind == StoryKind::duplicate    ? StoryHarm::Kind::duplicate
                    : kind == StoryKind::lost_write ? StoryHarm::Kind::end_state
                                                    : StoryHarm::Kind::dead_letter;
  story.harm.job = story.job;
  story.harm.reason = last_reason();
  return story;
}

// A clause with a joint of its own only adds to the one before it.
std::string StoryDraft::last_reason() const {
  const auto last = std::find_if(clauses_.rbegin(), clauses_.rend() - 1,
                                 [](const Clause& clause) { return clause.joint == nullptr; });
  return last == clauses_.rend() - 1 ? std::string() : clause_text(*last, With::no_times, 0);
}

StoryHarm StoryDraft::harm(StoryHarm::Kind kind, JobId job) const {
  constexpr int kDecimals = 3;
  return {kind, job, clause_text(clauses_.front(), With::all, kDecimals), last_reason()};
}

namespace {

std::string the_only(const Board& board, PartId part, Role role, std::string_view words) {
  const auto others = std::ranges::count_if(
      board.parts, [role](const Part& each) { return each.role == role && !each.sends_requests(); });
  return others == 1 && (part == kNoPart || !board.parts[index(part)].sends_requests())
             ? say(words)
             : board.parts[index(part)].name;
}

// Whose they are is said of the first of two steps alone.
std::string of_whom(const std::string& what, JobId job) {
  return job == kNoJob ? what : say("{1} of job {2}", {what, job_number(job)});
}

std::string after_handling(const ProductTerms& terms, const Part& part, Handled handled, JobId of) {
  const auto arrived = [&](const char* what) {
    return say("right after {1} had arrived", {of_whom(say_in(terms, what), of)});
  };
  switch (handled) {
    case Handled::publish:
      return arrived(later("a publish"));
    case Handled::acknowledgment:
      return arrived(part.queue_kind != nullptr && part.queue_kind->is_sender ? later("a 2xx response")
                                                                              : "<an ack>");
    case Handled::delivery:
      return arrived(later("a delivery"));
    case Handled::request:
      return arrived(later("a request"));
    case Handled::confirm:
      return arrived(later("a confirm"));
    case Handled::lease_end:
      return say("right after {1} had expired", {of_whom(say_in(terms, "<a lease>"), of)});
    case Handled::connection_loss:
      return say("right after it had learned of a lost connection");
    case Handled::subscription:
      return say("right after a client had connected again");
    case Handled::dispatch:
      return say("right after it had sent what was ready");
    case Handled::reconnection:
      return say("right after it had connected again");
    case Handled::work:
      return of == kNoJob ? say("right after it had processed a request")
                          : say("right after it had processed the request of job {1}", {job_number(of)});
  }
  return say("right after something had arrived");
}

std::string between_steps(const BoardHandler& handler, std::size_t finished_steps, JobId of) {
  const bool ends = finished_steps >= handler.steps.size() || finished_steps == handler.handler_steps;
  const std::string next = ends ? "" : step_words(handler, finished_steps);
  if (finished_steps == 0) return ends ? "" : say("before {1}", {of_whom(next, of)});
  const std::string last = of_whom(step_words(handler, finished_steps - 1), of);
  return ends ? say("after {1}", {last}) : say("after {1} and before {2}", {last, next});
}

}  // namespace

std::string broker_words(const Board& board, PartId broker) {
  return the_only(board, broker, Role::broker, phrase_at(board, broker, later("the broker")));
}

std::string users_words(const Board& board, PartId users) {
  if (board.parts[index(users)].role != Role::publisher) return board.parts[index(users)].name;
  return the_only(board, users, Role::publisher, later("the producer"));
}

LateAck late_ack_of(const Board& board, PartId broker) {
  const auto* params = std::any_cast<BrokerParams>(&board.parts[index(broker)].params);
  return params == nullptr ? LateAck::refused : params->late_ack;
}

std::string connection_of(const std::string& owner) {
  return owner.ends_with('s') ? say("{1}' connection", {owner}) : say("{1}'s connection", {owner});
}

std::string in_series(const std::vector<std::string>& items) {
  std::string text = items.front();
  for (std::size_t at = 1; at < items.size(); ++at)
    text = say(at + 1 == items.size() ? later("{1} and {2}") : later("{1}, {2}"), {text, items[at]});
  return text;
}

std::string ordinal(std::size_t number) {
  static constexpr std::array kWords{later(""),       later("first"), later("second"), later("third"),
                                     later("fourth"), later("fifth"), later("sixth"),  later("seventh"),
                                     later("eighth"), later("ninth"), later("tenth")};
  if (number < kWords.size()) return say(kWords[number]);
  const std::string digits = rounded_text(Quantity::count, static_cast<std::int64_t>(number));
  const std::size_t last = number % 10;
  if (number / 10 % 10 == 1 || last == 0 || last > 3) return say("{1}th", {digits});
  return last == 1 ? say("{1}st", {digits}) : last == 2 ? say("{1}nd", {digits}) : say("{1}rd", {digits});
}

std::string nth_time(std::size_t number) {
  // An 8th, an 11,000th and an 18th, but a 110th.
  const std::string digits = grouped(std::to_string(number));
  const std::string first = digits.substr(0, digits.find(','));
  const bool vowel = first.starts_with('8') || first == "11" || first == "18";
  return vowel ? say("an {1} time", {ordinal(number)}) : say("a {1} time", {ordinal(number)});
}

std::string cardinal_words(std::int64_t number) {
  static constexpr std::array kWords{later("one"),  later("two"), later("three"), later("four"),
                                     later("five"), later("six"), later("seven"), later("eight"),
                                     later("nine"), later("ten")};
  return number <= std::ssize(kWords) ? say(kWords[static_cast<std::size_t>(number - 1)])
                                      : std::to_string(number);
}

std::string short_time(Duration time) {
  std::string text = rounded_text(time);
  const std::size_t point = text.find('.'), unit = text.find(' ');
  if (point == std::string::npos) return text;
  const std::size_t last = text.find_last_not_of('0', unit - 1), end = last == point ? point : last + 1;
  return text.erase(end, unit - end);
}

std::string times_text(std::size_t times) {
  if (times <= 2) return times == 2 ? say("twice") : say("once");
  return say("{1} times", {rounded_text(Quantity::count, static_cast<std::int64_t>(times))});
}

std::string nth_try(const ProductTerms& terms, std::size_t number) {
  return number == 1 ? say_in(terms, "its only <attempt>")
                     : say_in(terms, "its {1} <attempt>", {ordinal(number)});
}

void say_times(StoryDraft& draft, const std::vector<EntryId>& times, bool goes_on) {
  constexpr std::size_t kShown = 4;
  const std::size_t count = times.size();
  const auto time = [&times](std::size_t at) { return bare_time(times[at]); };
  if (count > kShown) {
    for (const EntryId each : times) draft.mention(each);
    goes_on ? draft.say("{1}, {2} and so on", {time(0), time(1)})
            : draft.say("{1}, {2}, ... and {3}", {time(0), time(1), time(count - 1)});
  } else if (count == 4) {
    draft.say("{1}, {2}, {3} and {4}", {time(0), time(1), time(2), time(3)});
  } else if (count == 3) {
    draft.say("{1}, {2} and {3}", {time(0), time(1), time(2)});
  } else if (count == 2) {
    draft.say("{1} and {2}", {time(0), time(1)});
  } else {
    draft.say("{1}", {time(0)});
  }
}

namespace {

const Effect& effect_of(const Chronicle& chronicle, EntryId applied) {
  return chronicle.board().effects_of(chronicle[applied].job)[chronicle[applied].detail];
}

bool is_named_by_author(const Chronicle& chronicle, EntryId applied) {
  return effect_of(chronicle, applied).name != chronicle.part_of(applied).kind->effect.noun;
}

}  // namespace

std::string effect_noun(const Chronicle& chronicle, EntryId applied) {
  return say(is_named_by_author(chronicle, applied) ? EffectWords{}.noun
                                                    : chronicle.part_of(applied).kind->effect.noun);
}

std::string done_words(const Chronicle& chronicle, EntryId applied) {
  const Effect& effect = effect_of(chronicle, applied);
  const bool is_named = is_named_by_author(chronicle, applied);
  return say(effect.done) + (is_named ? " (`" + effect.name + "`)" : "");
}

std::string step_words(const BoardHandler& handler, std::size_t step) {
  const std::vector<BoardStep>& steps = handler.steps;
  if (steps[step].role == StepRole::tests)
    return say("the condition of {1}", {step_words(handler, steps[step].condition.guards)});
  const StepKind* kind = steps[step].kind;
  std::size_t alike = 0, place = 0;
  const bool is_giving_up = step >= handler.handler_steps;
  for (std::size_t at = 0; at < steps.size(); ++at) {
    if ((at >= handler.handler_steps) != is_giving_up) continue;
    alike += std::size_t{steps[at].kind == kind};
    if (at == step) place = alike;
  }
  const std::string words =
      alike > 1 ? say("the {1} step `{2}`", {ordinal(place), kind->name}) : say("step `{1}`", {kind->name});
  return is_giving_up ? say("{1} of `on_giving_up`", {words}) : words;
}

std::string step_name_of(const Board& board, JobId job, const BoardStep& step) {
  if (step.role == StepRole::tests) return say("a step's condition");
  if (step.role == StepRole::publishes && step.destination != kNoDestination) {
    const std::string topic = topic_words(board, board.destinations[index(step.destination)].route);
    if (!topic.empty()) return say("the publish of {1}", {topic});
  }
  const bool is_named = has_effect(step.role) && !step.undoes;
  return say("step `{1}`",
             {is_named ? std::string_view(board.effects_of(job)[step.effect].name) : step.kind->name});
}

std::string crash_place(const Chronicle& chronicle, const Entry& crash, JobId of) {
  const Part& part = chronicle.board().parts[index(crash.part)];
  if (crash.detail == kCrashedByTime) return {};
  if ((crash.detail & kCrashedAfterEvent) != 0)
    return after_handling(chronicle.terms(), part, static_cast<Handled>(crash.detail & ~kCrashedAfterEvent),
                          of);
  const std::size_t step = (crash.detail - 1U) / 2;
  const bool after = (crash.detail - 1U) % 2 == 1;
  const BoardHandler* handler = chronicle.handler_at(chronicle.attempt_behind(crash.cause));
  if (handler == nullptr) handler = chronicle.handler_at(crash.cause);
  if (handler == nullptr) return {};
  if (step == handler->handler_steps && !after && handler->compensates())
    return say("before {1}", {of_whom("`on_giving_up`", of)});
  return between_steps(*handler, step + std::size_t{after}, of);
}

}  // namespace ackboard
