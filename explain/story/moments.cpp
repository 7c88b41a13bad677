#include "explain/story/moments.hpp"

#include <map>

#include "explain/story/draft.hpp"
#include "explain/story/road.hpp"
#include "explain/story/story.hpp"

namespace ackboard {
namespace {

// Words that are the same every time; empty where they are not.
std::string_view plain_words(What what) {
  switch (what) {
    case What::publish_lost:
      return later("the publish was lost");
    case What::stored:
      return later("stored it");
    case What::refused:
      return later("refused it, for it is full");
    case What::put_in_outbox:
      return later("put a message for others into its outbox");
    case What::unrouted:
      return later("had no queue for it, and nobody will get it");
    case What::redriven:
      return later("had it moved out of its dead-letter queue");
    case What::ignored:
      return later("took it for a repeat: confirmed it and kept nothing");
    case What::overflowed:
      return later("had too many messages waiting, and this was the oldest");
    case What::expired:
      return later("found it too old");
    case What::given_up_on:
      return later("closed a connection");
    case What::confirm_lost:
      return later("the confirm was lost");
    case What::confirmed:
      return later("had the confirm");
    case What::told_failed:
      return later("gave it up as failed");
    case What::delivery_lost:
      return later("the delivery was lost");
    case What::received:
      return later("received it");
    case What::attempt_started:
      return later("began to handle it");
    case What::transaction_begun:
      return later("began a transaction");
    case What::key_not_found:
      return later("looked its key up and found nothing");
    case What::key_recorded:
      return later("recorded its key");
    case What::transaction_committed:
      return later("committed the transaction");
    case What::rolled_back:
      return later("rolled the transaction back");
    case What::suppressed:
      return later("found its key recorded: a repeat, which it stopped");
    case What::waiting_for_key:
      return later("waited for another attempt that held its key");
    case What::acknowledged:
      return later("acknowledged it");
    case What::acknowledgment_lost:
      return later("the acknowledgment was lost");
    case What::settled:
      return later("had the acknowledgment and forgot the message");
    case What::lease_ended:
      return later("the lease ended: it can be delivered again");
    case What::returned:
      return later("put it back into its queue");
    case What::dead_lettered:
      return later("set it aside as a dead letter");
    case What::dropped:
      return later("dropped it, for there is no dead-letter queue");
    case What::attempt_stopped:
      return later("stopped handling it");
    case What::attempt_ended:
      return later("was done with it");
    case What::connection_lost:
      return later("lost its connection");
    case What::reconnected:
      return later("connected again");
    case What::restarted:
      return later("was up again");
    case What::called:
      return later("asked for it");
    case What::request_lost:
      return later("the request was lost");
    case What::answer_lost:
      return later("the answer was lost");
    case What::recognized:
      return later("knew the key, did nothing, and gave its first answer again");
    case What::still_busy:
      return later("knew the key, and was still busy with it");
    case What::failed:
      return later("could not go on with it");
    case What::unchanged:
      return later("set what was set already, so nothing changed");
    case What::asked_again:
      return later("asked for it once more");
    case What::slowed:
      return later("was slow with it");
    case What::threw:
      return later("ran into an error");
    case What::error_answered:
      return later("answered with an error");
    case What::rejected:
      return later("took it back for good: its handler had refused it");
    case What::marked:
      return later("marked it as done, to be acknowledged with its batch");
    case What::partition_moved:
      return later("gave its partition to another reader");
    case What::member_gone:
      return later("divided the partitions anew, without one of the group");
    case What::heartbeats_lost:
      return later("was taken for dead by its group");
    case What::polled_late:
      return later("had worked for too long, and left its group");
    case What::renewed:
      return later("gave it a new lease, for its consumer needed more time");
    case What::skipped:
      return later("skipped it, for its group begins behind it");
    case What::reopened:
      return later("had it again, though it had been settled");
    case What::key_forgotten:
      return later("forgot its key, which was kept long enough");
    case What::link_cut:
      return later("lost its link");
    case What::link_silent:
      return later("had a link that fell silent");
    case What::commit_refused:
      return later("refused the commit, for another transaction had recorded the key");
    case What::key_taken_up:
      return later("found its key without an answer, and went on");
    case What::work_begun:
      return later("began with it");
    case What::result_saved:
      return later("saved the answer with its key");
    case What::lost_in_crash:
      return later("forgot it in the crash, for it had never confirmed it");
    default:
      return {};
  }
}

const char* vain_for_message(What gone) {
  switch (gone) {
    case What::settled:
      return later("the acknowledgment settled nothing, for the message was settled already");
    case What::dead_lettered:
      return later("the acknowledgment settled nothing, for the message was set aside already");
    default:
      return later("the acknowledgment settled nothing, for the message was gone already");
  }
}

}  // namespace

std::string MomentWords::of(EntryId id) const {
  const Entry& entry = chronicle_[id];
  if (entry.job == kNoJob) return of_connection(entry);
  if (entry.job != job_) {  // with what of another job the connection was lost
    StoryDraft loss(chronicle_);
    say_crash_or_loss(loss, chronicle_, id, job_);
    return loss.outline();
  }
  const std::string words = of_job(id, entry);
  const std::string which = which_of(entry.what == What::settled ? chronicle_[entry.cause] : entry);
  return which.empty() ? words : words + " (" + which + ")";
}

// An entry without words of its own is told by its name.
std::string words_for(What what) {
  const std::string_view plain = plain_words(what);
  std::string words(plain.empty() ? name_of(what) : plain);
  if (plain.empty()) std::replace(words.begin(), words.end(), '_', ' ');
  return say(words);
}

std::string MomentWords::of_connection(const Entry& entry) const {
  const auto client = [&] { return part_of(chronicle_[entry.cause]).name; };
  switch (entry.what) {
    case What::connection_closed:
      return say("learned that {1} was lost", {connection_of(client())});
    case What::subscribed:
      return say("serves {1} again", {client()});
    case What::crashed:
      return crash_words(entry);
    default:
      return words_for(entry.what);
  }
}

std::string MomentWords::crash_words(const Entry& crash) const {
  const JobId job = crash.cause == kNoEntry ? kNoJob : chronicle_[crash.cause].job;
  const std::string place = crash_place(part_of(crash), crash, job == job_ ? kNoJob : job);
  return place.empty() ? say("crashed") : say("crashed {1}", {place});
}

// "charged it"; of an effect that has a name of its own "did `ledger`".
std::string MomentWords::applied_words(EntryId id) const {
  const Entry& entry = chronicle_[id];
  const Effect& effect = chronicle_.board().effects_of(entry.job)[entry.detail];
  if (effect.name == part_of(entry).kind->effect.noun) return say("{1} it", {say(effect.done)});
  return say("did `{1}`", {effect.name});
}

std::string MomentWords::of_job(EntryId id, const Entry& entry) const {
  const PartKind& kind = *part_of(entry).kind;
  switch (entry.what) {
    case What::published:
      return entry.delivery > 1 ? say("published it again") : say("published it");
    case What::publish_lost:
      if (kind.role == Role::broker) return say("did not get the publish, for its connection was gone");
      break;
    case What::sent:
      return entry.delivery > 1 ? say("sent it again") : say("sent it");
    case What::discarded:
      return chronicle_[entry.cause].what == What::sent ? say("did not get it, for its connection was gone")
                                                        : say("dropped it from its buffer");
    case What::lease_ended:
      if (was_last_try(id)) return say("the lease of the last try ended");
      break;
    case What::returned:
      if (was_last_try(id)) return say("took it back after the last try");
      break;
    case What::suppressed:
      if (had_effect_before(entry))
        return say("found its key recorded, too late to stop the {1}", {say(kind.effect.noun)});
      break;
    case What::settled_nothing:
      return of_vain_acknowledgment(id, entry);
    case What::settled:
      if (is_accepted_late(entry)) return say("accepted the late acknowledgment and forgot the message");
      break;
    case What::effect_done:
      return say("made the {1} in its open transaction", {effect_noun(chronicle_, id)});
    case What::applied:
      return applied_words(id);
    case What::applied_again:
      return say("{1} again: a duplicate", {applied_words(id)});
    default:
      break;
  }
  return words_for(entry.what);
}

// What is set aside, or dropped, at once is not delivered again.
bool MomentWords::was_last_try(EntryId id) const {
  if (index(id) >= chronicle_.trace().size()) return false;
  const Entry& next = chronicle_.trace()[index(id)];
  return next.cause == id && (next.what == What::dead_lettered || next.what == What::dropped);
}

// Of the same attempt, whose entries are each the cause of the next.
bool MomentWords::had_effect_before(const Entry& suppressed) const {
  for (EntryId id = suppressed.cause; id != kNoEntry; id = chronicle_[id].cause) {
    const Entry& entry = chronicle_[id];
    if (entry.what == What::applied || entry.what == What::applied_again) return true;
    if (entry.what == What::attempt_started) return false;
  }
  return false;
}

std::string MomentWords::of_vain_acknowledgment(EntryId id, const Entry& entry) const {
  const bool has_come = part_of(entry).role == Role::broker;
  const EntryId end = track_.delivery(entry)[What::lease_ended];
  if (has_come && end != kNoEntry && end < id && !accepts_late(id, entry))
    return say("the acknowledgment came after the lease had ended");
  const EntryId gone = track_.message(entry.message).gone;
  if (!has_come || gone == kNoEntry || gone > id)
    return say("the acknowledgment settled nothing, for its connection was gone");
  return say(vain_for_message(chronicle_[gone].what));
}

// Which delivery an entry settled is not always the one that was acknowledged: where late acknowledgments
// are accepted, that of an earlier delivery settles the latest.
bool MomentWords::is_accepted_late(const Entry& settled) const {
  const Entry& acknowledged = chronicle_[settled.cause];
  return track_.delivery(acknowledged).has(What::lease_ended);
}

bool MomentWords::accepts_late(EntryId id, const Entry& acknowledgment) const {
  const LateAck late_ack = late_ack_of(chronicle_.board(), acknowledgment.part);
  const std::vector<DeliveryTrack>& all = track_.message(acknowledgment.message).deliveries;
  if (late_ack == LateAck::accepted_if_out)
    return std::any_of(all.begin(), all.end(), [id](const DeliveryTrack& each) {
      return each[What::sent] < id && (!each.has(What::lease_ended) || each[What::lease_ended] > id);
    });
  if (late_ack != LateAck::accepted_if_latest) return late_ack == LateAck::accepted;
  const bool is_latest = acknowledgment.delivery == all.size();
  return is_latest || all[acknowledgment.delivery][What::sent] > id;
}

// "delivery 2", "copy 2, delivery 1": which of several.
std::string MomentWords::which_of(const Entry& entry) const {
  if (entry.message == kNoMessage) return {};
  const auto copy = static_cast<std::size_t>(&track_.message(entry.message) - track_.messages.data()) + 1;
  if (track_.messages.size() > 1)
    return entry.delivery > 0 ? say("copy {1}, delivery {2}", {copy, entry.delivery})
                              : say("copy {1}", {copy});
  return entry.delivery > 1 ? say("delivery {1}", {entry.delivery}) : "";
}

namespace {

// ---- which moments belong to the story of a job ----

// Asks before every so many lines: asking costs more than a line.
class AskNowAndThen {
 public:
  explicit AskNowAndThen(const std::function<bool()>& keep_going) : keep_going_(keep_going) {}
  [[nodiscard]] bool at(std::size_t line) const {
    constexpr std::size_t kLines = 4096;
    return line % kLines != 0 || !keep_going_ || keep_going_();
  }

 private:
  const std::function<bool()>& keep_going_;
};

// Which entries matter to a job: its own, what of connections and crashes led to them, and what followed from
// that while the job was under way.
class MomentFinder {
 public:
  MomentFinder(const Chronicle& chronicle, JobId job, const AskNowAndThen& keep_going)
      : chronicle_(chronicle),
        keep_going_(keep_going),
        job_(job),
        connection_(chronicle.board().parts.size(), kNoEntry),
        matters_(chronicle.trace().size() + 1, false) {}

  std::vector<EntryId> find() {
    const auto own = chronicle_.entries_of(job_);
    if (own.empty()) return {};
    mark_own(own.back());
    std::vector<EntryId> found;
    for (std::size_t at = 1; at < matters_.size() && keep_going_.at(at); ++at) {
      const EntryId id{static_cast<std::uint32_t>(at)};
      if (chronicle_[id].job == job_) count_held(chronicle_[id]);
      if (hits_its_broker(id) || (at <= index(own.back()) && follows(id))) matters_[at] = true;
      if (matters_[at]) found.push_back(id);
    }
    return found;
  }

 private:
  void mark_own(EntryId last) {
    for (std::size_t at = 1; at <= index(last) && keep_going_.at(at); ++at) {
      const EntryId id{static_cast<std::uint32_t>(at)};
      const Entry& entry = chronicle_[id];
      const bool is_of_connection = entry.what == What::connection_lost || entry.what == What::reconnected;
      if (is_of_connection) connection_[index(entry.part)] = id;
      if (entry.job != job_) continue;
      mark_with_causes(id);
      mark_lost_connection(entry);
    }
  }

  void mark_with_causes(EntryId id) {
    matters_[index(id)] = true;
    for (id = chronicle_[id].cause; id != kNoEntry && !matters_[index(id)]; id = chronicle_[id].cause) {
      const Entry& entry = chronicle_[id];
      if (entry.job == job_) return;
      if (entry.job == kNoJob || is_loss(entry.what)) matters_[index(id)] = true;
      if (entry.job != kNoJob) return;
    }
  }

  // Of what came over a connection that was gone.
  void mark_lost_connection(const Entry& entry) {
    const bool is_late = entry.what == What::settled_nothing ||
                         (entry.what == What::discarded && chronicle_[entry.cause].what == What::sent);
    const EntryId last = connection_[index(entry.part)];
    if (!is_late || last == kNoEntry || chronicle_[last].what != What::connection_lost) return;
    mark_with_causes(last);
  }

  static bool is_loss(What what) {
    return what == What::publish_lost || what == What::confirm_lost || what == What::delivery_lost ||
           what == What::acknowledgment_lost;
  }

  [[nodiscard]] bool follows(EntryId id) const {
    const Entry& entry = chronicle_[id];
    return entry.job == kNoJob && entry.cause != kNoEntry && matters_[index(entry.cause)] &&
           entry.what != What::crashed;
  }

  void count_held(const Entry& entry) {
    const bool is_gone = entry.what == What::settled || entry.what == What::skipped ||
                         entry.what == What::dead_lettered || entry.what == What::dropped ||
                         entry.what == What::lost_in_crash;
    if (entry.what == What::stored) ++held_[entry.part];
    if (is_gone) --held_[entry.part];
  }

  // The broker that holds a message of the job crashed, or is up again.
  [[nodiscard]] bool hits_its_broker(EntryId id) const {
    const Entry& entry = chronicle_[id];
    if (entry.what != What::crashed && entry.what != What::restarted) return false;
    const auto held = held_.find(entry.part);
    return held != held_.end() && held->second > 0;
  }

  const Chronicle& chronicle_;
  const AskNowAndThen& keep_going_;
  JobId job_;
  std::vector<EntryId> connection_;  // of each part, lost or there again: the last so far
  std::map<PartId, int> held_;       // messages of the job, by the broker that holds them
  std::vector<bool> matters_;
};

}  // namespace

std::vector<Moment> tell_job(const Board& board, std::span<const Entry> trace, JobId job,
                             const std::function<bool()>& keep_going) {
  const AskNowAndThen ask(keep_going);
  const Chronicle chronicle(board, trace);
  const MomentWords words(chronicle, job);
  std::vector<Moment> moments;
  for (const EntryId id : MomentFinder(chronicle, job, ask).find()) {
    if (!ask.at(moments.size())) break;
    moments.push_back({id, chronicle[id].at, chronicle[id].part, words.of(id)});
  }
  return moments;
}

}  // namespace ackboard
