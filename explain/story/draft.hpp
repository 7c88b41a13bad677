// A sentence while it is written: a head and clauses, in which times and jobs stand as what they are; and the
// words of stories for parts, steps and crashes.
//
// A clause is said as a whole, with places for what differs, so that another language may order it as it
// likes:
//
//   draft.clause().say("{1} crashed {2}", {part.name, at_time(crash)});  // "payments crashed at 0.601 s"
//   draft.extend("{1}, so its <lease> expired {2}", {at_time(end)});     // {1}: what the clause says so far
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "explain/story/chronicle.hpp"
#include "explain/story/story.hpp"
#include "io/text/say.hpp"
#include "sim/parts/broker.hpp"

namespace ackboard {

// Words of a sentence: as they are; or a time or a job, which stands at {1} of them.
struct StoryPiece {
  std::string text;
  EntryId time = kNoEntry;
  JobId job = kNoJob;
  bool is_count = false;
};

class StoryDraft;

// What stands at a place of a clause. Where it is nothing, the blank before it goes too.
class StoryPlace {
 public:
  StoryPlace(std::string words) : piece_{std::move(words)} {}
  StoryPlace(std::string_view words) : piece_{std::string(words)} {}
  StoryPlace(const char* words) : piece_{words} {}
  StoryPlace(StoryPiece piece) : piece_(std::move(piece)) {}
  // The clause of another draft. It is used while that draft lives.
  StoryPlace(const StoryDraft& clause) : clause_(&clause) {}

 private:
  friend class StoryDraft;
  StoryPiece piece_;
  const StoryDraft* clause_ = nullptr;
};

StoryPiece at_time(EntryId entry);          // "at 0.601 s"; of kNoEntry nothing, here and below
StoryPiece until_time(EntryId entry);       // "until 6 s"
StoryPiece bare_time(EntryId entry);        // "0.601 s"
StoryPiece job_words(JobId job);            // "job 4"
StoryPiece count_words(std::string words);  // "a third time": stories that differ in it are alike
// "job 4 (topups)" if several producers share entities, otherwise "job 4".
StoryPiece job_with_producer(const Board& board, JobId job);

// The same, or "delivery 2 of job 4" if `other` is a write of the same job.
// After `other` has been named, that is "its delivery 2".
StoryPiece writer_words(const Chronicle& chronicle, EntryId write, EntryId other, bool is_second = false);
std::string job_text(JobId job);  // "job 4"

// "`reserve` of job 4", or "job 4" if the entry's message or publish has no topic.
StoryPiece message_words(const Board& board, const Entry& entry);
std::string message_text(const Board& board, const Entry& entry);

class StoryDraft {
 public:
  explicit StoryDraft(const Chronicle& chronicle) : chronicle_(chronicle) {}

  // All that the clause says. English with slots for product terms, as in say_in().
  StoryDraft& say(std::string_view english, std::initializer_list<StoryPlace> places = {});
  // More of it: {1} is what it says so far, and the places count from {2}.
  StoryDraft& extend(std::string_view english, std::initializer_list<StoryPlace> places = {});
  StoryDraft& mention(EntryId entry);     // it belongs to the story, though nothing is said of it
  StoryDraft& clause();                   // what follows is the next one
  StoryDraft& clause(const char* joint);  // the same, joined by such words: "{1}, though {2}"

  // Of a draft of one clause: its words without their times, and the first and last of those.
  [[nodiscard]] std::string outline() const;
  [[nodiscard]] EntryId first_time() const;
  [[nodiscard]] EntryId last_time() const;
  // Whether it says when that was.
  [[nodiscard]] bool tells(EntryId time) const;
  [[nodiscard]] bool is_head_alone() const { return clauses_.size() == 1; }
  // Its entries belong to this story too.
  StoryDraft& mention_all(const StoryDraft& other);

  // In the order of time, each once.
  [[nodiscard]] std::vector<EntryId> entries() const;
  [[nodiscard]] std::string sentence() const;
  // `entry`: with which it had gone wrong.
  [[nodiscard]] Story finish(StoryKind kind, EntryId entry) const;
  // The head gives the words of the harm, and the last clause its reason.
  [[nodiscard]] StoryHarm harm(StoryHarm::Kind kind, JobId job) const;

 private:
  struct Clause {
    const char* joint = nullptr;  // nullptr: a comma
    std::vector<StoryPiece> pieces;
    std::vector<EntryId> times;  // in the order in which they were said, whatever the language does with it
  };
  enum class With { all, no_times, placeholders };

  void expand(std::string_view english, std::vector<StoryPiece> so_far,
              std::initializer_list<StoryPlace> places, std::size_t first);
  void put(const StoryPlace& place);
  void put_piece(StoryPiece piece);
  [[nodiscard]] std::string clause_text(const Clause& clause, With with, int decimals) const;
  [[nodiscard]] std::string text(With with) const;
  [[nodiscard]] std::string last_reason() const;
  // The clause that starts the next sentence, or the number of clauses.
  [[nodiscard]] std::size_t end_of_sentence(std::size_t first) const;
  [[nodiscard]] const char* joint_before(std::size_t clause, std::size_t end) const;

  const Chronicle& chronicle_;
  std::vector<Clause> clauses_{1};  // the first is the head
  std::vector<EntryId> entries_;
};

// Extends the clause with " (message `reserve`)", unless the entry has no topic or the draft names it
// already.
void name_message(StoryDraft& draft, const Board& board, const Entry& entry);

// Extends the clause with " for orders (`place`)" on a board of services. Precondition: the entry has a
// message.
void name_handler(StoryDraft& draft, const Board& board, const Entry& entry);

// "the broker" where there is one, else its name; "the producer" likewise.
std::string broker_words(const Board& board, PartId broker);
std::string users_words(const Board& board, PartId users);

// What that broker does with an acknowledgment that comes after the lease.
LateAck late_ack_of(const Board& board, PartId broker);

// "payments' connection", "shop's connection".
std::string connection_of(const std::string& owner);

// "second", "third", ..., "11th"; "a third time", "an eighth time"; "its third delivery attempt".
std::string ordinal(std::size_t number);
std::string nth_time(std::size_t number);
std::string nth_try(const ProductTerms& terms, std::size_t number);

// "a, b and c". Precondition: there is an item.
std::string in_series(const std::vector<std::string>& items);

// "three", "11". Precondition: at least 1.
std::string cardinal_words(std::int64_t number);

// Three digits without trailing zeros: "2.5 s".
std::string short_time(Duration time);

// "once", "twice", "3 times", "25,037 times". Precondition: at least 1.
std::string times_text(std::size_t times);

// "a", "a and b", "a, b and c"; of more than four the first two and the last, or "and so on" if it goes on.
void say_times(StoryDraft& draft, const std::vector<EntryId>& times, bool goes_on = false);

// Of an entry with an effect: "charged"; of one with a name of its own: "applied (`ledger`)".
std::string done_words(const Chronicle& chronicle, EntryId applied);

// "charge", or "effect" of one that has a name of its own.
std::string effect_noun(const Chronicle& chronicle, EntryId applied);

// "step `effect`", "the second step `effect`".
std::string step_words(const BoardHandler& handler, std::size_t step);

// "step `ack`", or "step `ledger`" for a step that has the name of its effect, or "the publish of `reserve`".
std::string step_name_of(const Board& board, JobId job, const BoardStep& step);

// "after step `effect` and before step `ack`", "right after a publish had arrived", or nothing for a crash
// at a moment that the scenario names. `of`: the job whose that was, as in "after step `effect` of job 3".
std::string crash_place(const Chronicle& chronicle, const Entry& crash, JobId of = kNoJob);

}  // namespace ackboard
