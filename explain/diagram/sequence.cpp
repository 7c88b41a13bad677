#include "explain/diagram/sequence.hpp"

#include <algorithm>
#include <initializer_list>
#include <tuple>
#include <utility>

#include "explain/film/board_film.hpp"
#include "explain/playback/flights.hpp"
#include "explain/playback/ranks.hpp"
#include "explain/story/moments.hpp"
#include "explain/story/parts.hpp"
#include "explain/story/webhook.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

using RowKind = SequenceRow::Kind;

bool is_any_event(What what, std::initializer_list<What> events) {
  return std::find(events.begin(), events.end(), what) != events.end();
}

// Routine events get a note only if they read or change what a store knows about the job.
bool deserves_note(What what) {
  const EventCategory category = event_kind(what).category;
  if (category != EventCategory::routine && category != EventCategory::connection) return true;
  return is_fault_event(what) || what > What::end_of_built_in ||
         is_any_event(what, {What::applied, What::key_not_found, What::key_recorded, What::total_read,
                             What::fetched, What::put_in_outbox, What::partition_moved});
}

std::string request_label(const Board& board, const Link& link, const Flight& flight) {
  const std::vector<BoardStep>& steps = board.parts[index(link.client)].steps;
  if (flight.request == 0 || flight.step >= steps.size()) return say("rollback");
  const std::string name(steps[flight.step].kind->name);
  return flight.request > 1 ? say("{1} (retry)", {name}) : name;
}

std::string arrow_label(const Board& board, const Lane& lane, const Flight& flight) {
  const Link& link = board.links[index(lane.link)];
  switch (lane.kind) {
    case Crossing::publish:
      return flight.copy > 1 ? say("{1} (retry)", {"publish"}) : "publish";
    case Crossing::confirm:
      return flight.refused ? say("nack") : say("confirm");
    case Crossing::delivery:
      return say("delivery {1}", {flight.number});
    case Crossing::acknowledgment:
      return is_webhook_part(board, link.server) ? say("2xx") : say(terms_of(board).ack);
    case Crossing::request:
      return request_label(board, link, flight);
    case Crossing::answer:
      break;
  }
  return say("response");
}

std::string with_curly_quotes(std::string text) {
  for (bool opens = true; text.find('`') != std::string::npos; opens = !opens)
    text.replace(text.find('`'), 1, opens ? "“" : "”");
  return text;
}

// Until assign_lanes(), the `from` and `to` of a row are indices of parts.
class SequenceBuilder {
 public:
  SequenceBuilder(const Recording& recording, const Cause& cause, JobId job)
      : recording_(recording),
        board_(recording.board()),
        chronicle_(board_, recording.trace()),
        cause_(cause),
        job_(job) {
    // The cause of a retry loop mentions every round.
    if (mentioned_.size() > 20) mentioned_.erase(mentioned_.begin() + 4, mentioned_.end() - 3);
    mentioned_.push_back(cause.decided);
    std::erase(mentioned_, kNoEntry);
    for (auto id = mentioned_.rbegin(); id != mentioned_.rend() && job_ == kNoJob; ++id)
      job_ = chronicle_[*id].job;
  }

  Sequence build() && {
    if (chronicle_.entries_of(job_).empty()) return {.cause = cause_.sentence};
    track_ = chronicle_.track(job_);
    find_end();
    mention_crashes_during_work();
    add_arrows();
    add_notes();
    mark_damage();
    merge_requests();
    shorten();
    drop_repeated_deliveries();
    finish_texts();
    std::vector<SequenceLane> lanes = assign_lanes();
    return {std::move(lanes), std::move(rows_), cause_.sentence};
  }

 private:
  [[nodiscard]] bool is_mentioned(EntryId id) const {
    return std::find(mentioned_.begin(), mentioned_.end(), id) != mentioned_.end();
  }

  // Nothing after a duplicate explains it. A job in an endless loop is shown only at its start.
  void find_end() {
    constexpr std::size_t kMostEvents = 2'000;
    const std::span<const EntryId> own = chronicle_.entries_of(job_);
    is_cut_ = own.size() > kMostEvents;
    last_ = is_cut_ ? index(own[kMostEvents]) : recording_.trace().size();
    if (ends_with_duplicate()) last_ = std::min<std::size_t>(last_, index(cause_.decided));
  }

  // A service that crashes drops the requests in progress, and no event of their jobs records that.
  void mention_crashes_during_work() {
    std::vector<PartId> working;
    for (std::uint32_t at = 1; at <= last_; ++at) {
      const Entry& entry = chronicle_[EntryId{at}];
      const bool is_crash = entry.what == What::crashed;
      if (!is_crash && (entry.job != job_ || entry.what == What::still_busy)) continue;
      if (std::erase(working, entry.part) > 0 && is_crash) mentioned_.push_back(EntryId{at});
      if (entry.what == What::work_begun) working.push_back(entry.part);
    }
  }

  [[nodiscard]] bool ends_with_duplicate() const {
    return is_any_event(chronicle_[cause_.decided].what, {What::applied_again, What::undone_again});
  }

  // An arrow follows the note of the event that sent it.
  void insert(SequenceRow row) {
    const auto order = [](const SequenceRow& each) {
      return std::tuple(each.at, each.entry, each.is_arrow());
    };
    auto place = rows_.end();
    while (place != rows_.begin() && order(row) < order(place[-1])) --place;
    rows_.insert(place, std::move(row));
  }

  [[nodiscard]] bool shows(const Lane& lane, const Flight& flight) const {
    if (index(flight.sent) > last_ || (index(flight.sent) == last_ && ends_with_duplicate())) return false;
    const bool is_routine = flight.end == FlightEnd::arrived && !flight.refused;
    if (is_routine && (lane.kind == Crossing::answer || lane.kind == Crossing::confirm)) return false;
    if (flight.job == job_ || is_mentioned(flight.ended)) return true;
    return std::any_of(mentioned_.begin(), mentioned_.end(), [&](EntryId id) {
      return chronicle_[id].job == flight.job && chronicle_[id].delivery == flight.number &&
             flight.sent <= id;
    });
  }

  void add_arrows() {
    const Flights flights(recording_);
    for (const Lane& lane : flights.lanes()) {
      for (const Flight& flight : lane.flights)
        if (shows(lane, flight)) add_arrow(lane, flight);
    }
  }

  // A request is recorded after the simulation step that sent it, and that step may end with a crash.
  [[nodiscard]] EntryId before_crash_of_sender(const SequenceRow& row) const {
    for (auto at = static_cast<std::uint32_t>(index(row.entry)); at > 1; --at) {
      const Entry& entry = chronicle_[EntryId{at}];
      const bool is_sender = index(entry.part) == row.from;
      if (entry.at != row.at || (is_sender && entry.what == What::restarted)) break;
      if (is_sender && entry.what == What::crashed) return EntryId{at - 1};
    }
    return row.entry;
  }

  void add_arrow(const Lane& lane, const Flight& flight) {
    const Link& link = board_.links[index(lane.link)];
    SequenceRow row{lane.forwards ? RowKind::message : RowKind::response,
                    flight.start,
                    flight.sent,
                    flight.job,
                    index(link.from),
                    index(link.to),
                    arrow_label(board_, lane, flight)};
    if (!lane.forwards) std::swap(row.from, row.to);
    if (lane.kind == Crossing::delivery && flight.job == job_ && track_.messages.size() > 1)
      row.text = say("copy {1}, delivery {2}", {track_.place_of(flight.message) + 1, flight.number});
    row.is_lost = flight.end != FlightEnd::arrived;
    if (flight.end == FlightEnd::undelivered) row.text = say("{1}, not accepted", {row.text});
    if (flight.end == FlightEnd::lost) {
      row.text = say("{1} lost", {row.text});
      row.mark = RowMark::fault;
      row.entry = std::min(flight.sent, flight.ended);  // a request has no event until it is lost
    }
    if (lane.kind == Crossing::request) row.entry = before_crash_of_sender(row);
    if (is_any_event(chronicle_[flight.sent].what,
                     {What::published, What::sent, What::acknowledged, What::called}))
      drawn_.push_back(flight.sent);
    if (flight.end == FlightEnd::lost || !deserves_note(chronicle_[flight.ended].what))
      drawn_.push_back(flight.ended);
    insert(std::move(row));
  }

  void add_notes() {
    const std::span<const Entry> trace = recording_.trace();
    for (Moment& moment : tell_job(board_, is_cut_ ? trace.first(last_) : trace, job_)) {
      if (index(moment.entry) <= last_ && deserves_note(chronicle_[moment.entry].what) &&
          !is_mentioned(moment.entry))
        add_note(moment.entry, std::move(moment.words), kNoJob);
    }
    for (const EntryId id : mentioned_) {
      const JobId job = chronicle_[id].job;
      add_note(id, MomentWords(chronicle_, job == kNoJob ? job_ : job).of(id), job);
    }
  }

  // `other_job` is the job that the words call "it", if that is not the diagram's own.
  void add_note(EntryId id, std::string words, JobId other_job) {
    const Entry& entry = chronicle_[id];
    if (entry.part == kNoPart || std::find(drawn_.begin(), drawn_.end(), id) != drawn_.end()) return;
    drawn_.push_back(id);
    const bool is_damage = event_kind(entry.what).category == EventCategory::damage;
    insert({RowKind::note, entry.at, id, entry.job == job_ ? job_ : other_job, index(entry.part),
            index(entry.part), std::move(words),
            is_damage                    ? RowMark::damage
            : is_fault_event(entry.what) ? RowMark::fault
                                         : RowMark::none});
  }

  // A lost write and a missed deadline are not events, so they get a note of their own.
  void mark_damage() {
    if (cause_.sentence.empty() || ends_with_duplicate() || rows_.empty()) return;
    const auto conclude = [this](PartId part, std::string text) {
      const SequenceRow& last = rows_.back();
      const std::size_t lane = part == kNoPart ? last.to : index(part);
      rows_.push_back(
          {RowKind::note, last.at, last.entry, job_, lane, lane, std::move(text), RowMark::damage});
    };
    for (const std::uint8_t lost : lost_effects(chronicle_, track_)) {
      if (lost >= board_.effects_of(job_).size()) break;  // the handler has no effect
      const Effect& effect = board_.effects_of(job_)[lost];
      conclude(effect.holder, say("`{1}` is missing: a lost write", {effect.name}));
    }
    if (std::none_of(rows_.begin(), rows_.end(), [](const auto& row) { return row.mark == RowMark::damage; }))
      conclude(chronicle_[cause_.decided].part, say("a goal is violated"));
  }

  // Consecutive requests to one store become one arrow: "begin, effect, commit".
  void merge_requests() {
    const auto continues = [this](const SequenceRow& first, const SequenceRow& next) {
      return first.kind == RowKind::message && next.kind == first.kind && !first.is_lost && !next.is_lost &&
             first.from == next.from && first.to == next.to && first.job == next.job &&
             board_.parts[first.to].role == Role::store;
    };
    for (SequenceRow& row : std::exchange(rows_, {})) {
      if (!rows_.empty() && continues(rows_.back(), row)) {
        rows_.back().text += ", " + row.text;
      } else {
        rows_.push_back(std::move(row));
      }
    }
    // Users that only publish once need no lane.
    if (rows_.size() < 2 || rows_[0].kind != RowKind::message || rows_[0].is_lost) return;
    const auto is_at_users = [users = rows_[0].from](const auto& row) {
      return row.from == users || row.to == users;
    };
    if (board_.parts[rows_[0].from].role == Role::publisher &&
        std::none_of(rows_.begin() + 1, rows_.end(), is_at_users))
      rows_.erase(rows_.begin());
  }

  // Keeps both ends, the events that the cause mentions, and the first fault and damage.
  void shorten() {
    constexpr std::size_t kFirst = 12, kLast = 8, kMostInFull = 28;
    std::vector<SequenceRow> all = std::exchange(rows_, {});
    bool has_mark[3] = {true, false, false};
    for (std::size_t at = 0; at < all.size(); ++at) {
      SequenceRow& row = all[at];
      const bool is_first_mark = !std::exchange(has_mark[static_cast<std::size_t>(row.mark)], true);
      const bool is_at_end = at + kLast >= all.size() && !is_cut_;
      if (all.size() <= kMostInFull || at < kFirst || is_at_end || is_first_mark || is_mentioned(row.entry)) {
        rows_.push_back(std::move(row));
      } else if (rows_.back().kind != RowKind::gap) {
        const std::size_t lane = rows_.back().to;
        rows_.push_back({RowKind::gap, row.at, row.entry, kNoJob, lane, lane, say("… more events …")});
      }
    }
  }

  // A note needs its "(delivery 2)" only if the last delivery above it is another one.
  void drop_repeated_deliveries() {
    Entry latest;
    for (SequenceRow& row : rows_) {
      const Entry& entry = chronicle_[row.entry];
      if (entry.what == What::sent) latest = entry;
      if (row.kind == RowKind::gap) latest = {};
      const bool is_latest = entry.message == latest.message && entry.delivery == latest.delivery;
      if (is_latest && row.text.ends_with(" " + std::to_string(entry.delivery) + ")"))
        row.text = row.text.substr(0, row.text.rfind(" ("));
    }
  }

  void finish_texts() {
    const bool has_others = std::any_of(rows_.begin(), rows_.end(), [this](const SequenceRow& row) {
      return row.job != job_ && row.job != kNoJob;
    });
    for (SequenceRow& row : rows_) {
      if (row.job != kNoJob && (has_others || &row == rows_.data()))
        row.text = say("job {1}", {job_number(row.job)}) + " · " + row.text;
      row.text = with_curly_quotes(printable(row.text));
    }
  }

  std::vector<SequenceLane> assign_lanes() {
    const std::vector<std::size_t> ranks = ranks_of(board_);
    std::vector<std::size_t> uses(ranks.size()), lane_of(ranks.size());
    for (const SequenceRow& row : rows_) uses[row.from] = uses[row.to] = 1;
    std::vector<SequenceLane> lanes;
    for (std::size_t rank = 0, last = *std::max_element(ranks.begin(), ranks.end()); rank <= last; ++rank) {
      for (std::size_t at = 0; at < ranks.size(); ++at) {
        if (ranks[at] != rank || uses[at] == 0) continue;
        lane_of[at] = lanes.size();
        const Part& part = board_.parts[at];
        lanes.push_back({printable(part.name), part.drafted, part.kind->name});
      }
    }
    for (SequenceRow& row : rows_) {
      row.from = lane_of[row.from];
      row.to = lane_of[row.to];
    }
    return lanes;
  }

  const Recording& recording_;
  const Board& board_;
  const Chronicle chronicle_;
  const Cause& cause_;
  JobId job_;
  JobTrack track_;
  std::vector<EntryId> mentioned_ = cause_.entries;
  std::vector<EntryId> drawn_;  // the events that a row already shows
  std::size_t last_ = 0;        // the last trace event to show, unless the cause mentions a later one
  bool is_cut_ = false;
  std::vector<SequenceRow> rows_;
};

}  // namespace

bool Sequence::has_damage_at(std::string_view drafted) const {
  return std::any_of(rows.begin(), rows.end(), [&](const SequenceRow& row) {
    return row.mark == RowMark::damage && lanes[row.to].drafted == drafted;
  });
}

Sequence sequence_of(const Recording& recording, const Cause& cause, JobId job) {
  return SequenceBuilder(recording, cause, job).build();
}

Sequence with_noun(Sequence sequence, std::string_view noun) {
  for (SequenceRow& row : sequence.rows) row.text = with_noun(std::move(row.text), noun);
  sequence.cause = with_noun(std::move(sequence.cause), noun);
  return sequence;
}

std::string marked_text(const SequenceRow& row) {
  if (row.mark == RowMark::none) return row.text;
  return row.mark == RowMark::fault ? say("Fault: {1}", {row.text}) : say("Damage: {1}", {row.text});
}

bool is_fault_event(What what) {
  return event_kind(what).category == EventCategory::loss ||
         is_any_event(what, {What::slowed, What::threw, What::error_answered, What::asked_again,
                             What::link_cut, What::link_silent, What::heartbeats_lost, What::frozen,
                             What::timed_out, What::unrouted, What::redriven});
}

}  // namespace ackboard
