#include "gui/logic/voice.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <utility>

#include "explain/playback/pauses.hpp"
#include "explain/story/highlights.hpp"
#include "gui/logic/scene.hpp"
#include "gui/logic/texts.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {

std::string customer_name(JobId job) {
  // Other languages may know other names: "Dan" is "and" in Indonesian.
  static constexpr std::array kNames{later("Ana"), later("Ben"),  later("Cleo"), later("Dan"),
                                     later("Eva"), later("Finn"), later("Gus"),  later("Hana"),
                                     later("Ivo"), later("Jo"),   later("Kim"),  later("Leo")};
  if (index(job) < kNames.size()) return say(kNames[index(job)]);
  return say("Customer {1}", {job_number(job)});
}

Duration reading_time(const Saying& saying) {
  return 400ms + 60ms * static_cast<std::int64_t>(saying.headline.size());
}

namespace {

// If two want the place the heavier one has it.
enum class Weight : std::uint8_t { usual, again, lost, crash, money };

struct Said {
  Weight weight{};
  Saying saying;
};

// Tells entries of a trace one after the other; `scene` stands as it was before the entry.
class Teller {
 public:
  explicit Teller(const BoardRun& run)
      : run_(run), board_(run.playback.board()), elsewhere_(is_elsewhere(board_)) {}

  std::optional<Said> tell(const Entry& entry, const Scene& scene) const {
    const Filling number(entry.job == kNoJob ? 0U : job_number(entry.job));
    const std::string who = entry.job == kNoJob ? std::string() : customer_name(entry.job);
    switch (entry.what) {
      case What::acknowledgment_lost:
        return Said{Weight::lost,
                    {say("The answer for {1} got lost.", {number}),
                     say("The queue heard no “done”, so it keeps payment {1}.", {number})}};
      case What::delivery_lost:
        return Said{Weight::lost,
                    {say("Payment {1} got lost on its way.", {number}), say("The queue still has it.")}};
      case What::publish_lost:
        return Said{Weight::lost, {say("{1}’s payment did not reach the queue.", {who}), {}}};
      case What::confirm_lost:
        return Said{Weight::lost,
                    {say("The shop does not hear that payment {1} arrived.", {number}),
                     say("It will send it once more.")}};
      case What::published:
        if (entry.delivery < 2) return std::nullopt;
        return Said{Weight::again,
                    {say("The shop sends payment {1} once more.", {number}),
                     say("Now there may be two messages about one payment.")}};
      case What::asked_again:
        return Said{Weight::again, {say("{1} clicks “Pay” again.", {who}), {}}};
      case What::request_lost:
        return Said{Weight::lost, {say("The worker’s question got lost."), say("Nobody was charged.")}};
      case What::answer_lost:
        return Said{Weight::lost,
                    {say("The answer of the other company got lost."),
                     say("It has done its part, and the worker does not know.")}};
      case What::received:
        return tell_delivery(entry, number);
      case What::frozen:
        return Said{Weight::crash,
                    {board_.parts[index(entry.part)].role == Role::consumer ? say("The worker freezes.")
                                                                            : say("The relay freezes."),
                     say("It keeps what it has, and the queue hears nothing from it.")}};
      case What::slowed:
        if (pause_at(board_, entry) == nullptr) return std::nullopt;
        return Said{
            Weight::lost,
            {say("The worker pauses at payment {1}.", {number}), say("Everything else goes on meanwhile.")}};
      case What::lease_ended:
        if (entry.detail != 0)
          return Said{Weight::again,
                      {say("Payment {1} has waited long enough.", {number}),
                       say("It was given back with a delay, and the queue may now send it again.")}};
        return Said{Weight::again,
                    {say("The queue stops waiting for {1}.", {number}),
                     say("It heard no “done” in time, so somebody else may have it.")}};
      case What::waiting_for_key:
        return Said{Weight::again,
                    {say("Somebody is at {1} already.", {number}),
                     say("Its number is written down in pencil. This worker waits.")}};
      case What::suppressed:
        return tell_known(entry, scene, who, number);
      case What::recognized:
        return Said{Weight::again,
                    {say("The other company knows number {1}.", {number}),
                     say("It charges nothing, and gives its first answer again.")}};
      case What::still_busy:
        return Said{Weight::again,
                    {say("The other company is still busy with {1}.", {number}),
                     say("It does not begin a second time.")}};
      case What::error_answered:
        return Said{Weight::lost, {say("The other company answers with an error."), {}}};
      case What::threw:
        return Said{Weight::lost, {say("The worker fails at payment {1}.", {number}), {}}};
      case What::commit_refused:
        return Said{Weight::lost,
                    {say("The database refuses to ink it."),
                     say("Somebody else has written that number meanwhile.")}};
      case What::dead_lettered:
        return Said{Weight::crash,
                    {say("Payment {1} is set aside.", {number}),
                     say("The queue gives up on it, and a person can look at it.")}};
      case What::dropped:
        return Said{Weight::crash,
                    {say("Payment {1} is thrown away.", {number}),
                     say("The queue gives up on it, and there is no place to keep it.")}};
      case What::told_failed:
        return Said{Weight::lost, {say("{1} is told that it failed.", {who}), {}}};
      case What::crashed:
        return tell_crash(entry, scene);
      case What::applied_again:
        return tell_second(entry, who, number);
      // The commentary covers the cause or the result of these.
      case What::refused:
      case What::rolled_back:
      case What::returned:
      case What::unchanged:
      case What::rejected:
      case What::lost_in_crash:
        return std::nullopt;
      default:
        if (!is_highlight(entry.what)) return std::nullopt;
        return Said{
            Weight::lost,
            {board_.parts[index(entry.part)].name + ": " + say(event_kind(entry.what).sentence), who}};
    }
  }

 private:
  static std::optional<Said> tell_delivery(const Entry& entry, const Filling& number) {
    if (entry.delivery < 2) return std::nullopt;
    return Said{Weight::again,
                {say("Payment {1} comes again.", {number}),
                 say("The queue heard no “done” for it, so it has to send it once more.")}};
  }

  [[nodiscard]] std::optional<Said> tell_second(const Entry& entry, const std::string& who,
                                                const Filling& number) const {
    if (entry.detail != money_of(board_)) {
      return Said{Weight::money, {say("The same thing was done twice for {1}.", {who}), {}}};
    }
    const bool came_again = entry.delivery > 1;
    return Said{
        Weight::money,
        {say("{1} paid twice.", {who}),
         came_again ? say("The queue sent payment {1} again, and nobody knew that it was paid.", {number})
                    : say("Payment {1} was taken a second time.", {number})}};
  }

  // The number was there: in time, too late, or though nobody has paid.
  [[nodiscard]] std::optional<Said> tell_known(const Entry& entry, const Scene& scene, const std::string& who,
                                               const Filling& number) const {
    const Customer& customer = scene.customers[index(entry.job)];
    const AttemptKey key{entry.message, entry.delivery};
    const bool is_own = std::any_of(scene.notes.begin(), scene.notes.end(), [&](const Note& note) {
      return note.job == entry.job && note.by == key && note.ink != Writing::erased;
    });
    if (is_own)
      return Said{Weight::again,
                  {say("{1} is written down: by this worker itself, just now.", {number}),
                   say("So it skips to “done”.")}};
    const bool took = std::any_of(customer.taken.begin(), customer.taken.end(), [&](const Taken& each) {
      return each.by == key && each.effect == money_of(board_) && each.ink == Writing::ink;
    });
    if (took)
      return Said{Weight::money,
                  {say("{1} is written down already. Too late: {2} was charged.", {number, who}),
                   say("This worker looked only after it had taken the money.")}};
    const std::string skips = say("The worker skips to “done”.");
    if (customer.times(money_of(board_)) == 0)
      return Said{Weight::money,
                  {say("{1} is written down already. But {2} has not paid.", {number, who}), skips}};
    return Said{Weight::again, {say("{1} is written down already. No charge.", {number}), skips}};
  }

  // After a crash: whether the queue still has what the worker was at.
  [[nodiscard]] std::string what_comes(const Scene& scene, const Held& attempt) const {
    const Filling number(job_number(attempt.job));
    const int ack = step_with(scene.steps_of(attempt.part), StepRole::acknowledges);
    const std::span<const Entry> trace = run_.playback.trace();
    const bool is_unheard = std::any_of(trace.begin(), trace.end(), [&](const Entry& each) {
      return each.what == What::acknowledgment_lost && each.message == attempt.key.message &&
             each.delivery == attempt.key.delivery;
    });
    const bool is_answered = ack >= 0 && attempt.done >= ack && !is_unheard;
    if (is_answered) return say("The queue hears that {1} is done, and forgets it.", {number});
    const bool is_kept = std::any_of(scene.queue.begin(), scene.queue.end(),
                                     [&](const Kept& kept) { return kept.message == attempt.key.message; });
    return is_kept ? say("The queue still has payment {1}.", {number})
                   : say("The queue was told that {1} is done, and has forgotten it.", {number});
  }

  [[nodiscard]] std::optional<Said> tell_crash(const Entry& entry, const Scene& scene) const {
    const Part& part = board_.parts[index(entry.part)];
    if (part.role != Role::consumer) {
      return Said{Weight::crash,
                  {part.role == Role::broker     ? say("The queue is down.")
                   : part.kind->is_transactional ? say("The database is down.")
                   : part.role == Role::store    ? say("{1} is down.", {part.name})
                                                 : say("The other company is down."),
                   say("Open pencil is erased; ink stays.")}};
    }
    const Held* attempt = scene.latest();
    const bool is_own = attempt != nullptr && attempt->part == entry.part;
    if (!is_own) return Said{Weight::crash, {say("Crash!"), say("The worker starts again soon.")}};
    const Filling number(job_number(attempt->job));
    const std::string who = customer_name(attempt->job);
    const std::vector<Taken>& taken = scene.customers[index(attempt->job)].taken;
    const auto money = std::find_if(taken.begin(), taken.end(), [&](const Taken& each) {
      return each.by == attempt->key && each.effect == money_of(board_);
    });
    const bool is_pencil = money != taken.end() && money->ink == Writing::pencil;
    if (attempt->opened >= 0 && elsewhere_ && money != taken.end() && !is_pencil) {
      return Said{Weight::crash,
                  {say("Your note is erased. The charge is not."),
                   say("{1}’s card is at another company, which cannot see your pencil.", {who}) + " " +
                       what_comes(scene, *attempt)}};
    }
    if (attempt->opened >= 0) {
      return Said{Weight::crash,
                  {say("Crash! Everything in pencil is erased."),
                   (is_pencil ? say("{1} gets $20 back.", {who}) + " " : std::string()) +
                       what_comes(scene, *attempt)}};
    }
    return Said{Weight::crash,
                {say("Crash, in the middle of payment {1}!", {number}),
                 say("What was done so far stays done.") + " " + what_comes(scene, *attempt)}};
  }

  const BoardRun& run_;
  const Board& board_;
  bool elsewhere_;
};

}  // namespace

Voice::Voice(const BoardRun& run, const Film& film) {
  const Teller teller(run);
  Scene scene(run.playback.board());
  Duration read_at{};
  Weight weight = Weight::usual;
  std::uint32_t id = 0;
  Time last = kStart;
  for (const Entry& entry : run.playback.trace()) {
    const Beat& beat = film.beat_of(EntryId{++id});
    const Duration waited = entry.at - std::exchange(last, entry.at);
    if (waited >= kLongWait && beat.lasts >= 100ms && beat.from >= read_at)
      add(beat.from, beat.to(), {say("{1} later.", {rounded_text(waited)}), {}});
    // What goes by too fast to be read is not said.
    if (beat.lasts >= 100ms || entry.what == What::applied_again || entry.what == What::crashed) {
      if (std::optional<Said> said = teller.tell(entry, scene)) {
        // Not before the money is seen to go.
        const Duration from = entry.what == What::applied_again ? beat.from + beat.lasts / 2 : beat.from;
        const bool is_free = from >= read_at;
        if (is_free || said->weight >= weight) {
          read_at = from + reading_time(said->saying);
          weight = said->weight;
          add(from, beat.to(), std::move(said->saying));
        }
      }
    }
    scene.take(entry);
  }
}

// It stays until it was read, and its moment is over.
void Voice::add(Duration from, Duration to, Saying saying) {
  const Duration read = 2 * reading_time(saying);
  lines_.push_back({from, std::max(to, from + read), std::move(saying)});
}

const Saying& Voice::at(Duration now, const Saying& usual) const {
  const auto after = std::upper_bound(lines_.begin(), lines_.end(), now,
                                      [](Duration when, const Line& line) { return when < line.from; });
  return after == lines_.begin() || now > (after - 1)->to ? usual : (after - 1)->saying;
}

}  // namespace ackboard
