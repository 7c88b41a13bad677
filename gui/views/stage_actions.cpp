#include "gui/views/stage_actions.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "gui/logic/customer_names.hpp"
#include "gui/logic/document_edit.hpp"
#include "gui/logic/fault_by_hand.hpp"
#include "gui/logic/handler_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/player.hpp"
#include "io/counterexample/counterexample.hpp"
#include "levels/level/coverage_words.hpp"
#include "levels/level/path.hpp"

namespace ackboard {
namespace {

// The run of a variant that is not the session's: the same board with other faults.
Stage::Run run_of(const Player& player, Variant variant) {
  return std::make_shared<BoardRun>(std::move(variant), player.session.seed());
}

// Returns nullptr if the file has an error.
Stage::Run run_of_file(const Player& player, const Node& file) {
  auto read = read_scenario(document_text(file), {});
  return read ? run_of(player, std::move(read->variants.front())) : nullptr;
}

Stage::Run run_with_fault(const Player& player, const Node& fault) {
  const Variant& now = player.stage.run().playback.variant();
  Node faults = faults_of(now.document, "");
  faults.items.push_back(fault);
  return run_of_file(
      player, with_faults(variant_file(now, "mishap", "", player.session.seed()), "", std::move(faults)));
}

// The answer whose loss the first level is about, in the run without it.
const Travel* find_answer(const Film& film, const BoardRun& run, const Fault& fault) {
  for (const Travel& travel : film.travels()) {
    const Lane& lane = run.flights.lanes()[travel.lane];
    const Flight& flight = lane.flights[travel.flight];
    const bool is_it = lane.kind == Crossing::acknowledgment && fault.select.job == job_number(flight.job) &&
                       flight.number == 1;
    if (is_it) return &travel;
  }
  return nullptr;
}

bool begins_with_sabotage(const Player& player, const Level& level) {
  const bool is_new = !player.progress.progress.stars_of(level)[Star::goals];
  const std::vector<Fault>& faults = level.untouched.board.faults;
  return player.levels.place() == std::size_t{0} && is_new && faults.size() == 1 &&
         faults.front().question == Question::crossing && faults.front().select.job.has_value();
}

bool begin_arrival(Player& player, const Level& level) {
  Variant calm = level.untouched;
  const Fault fault = calm.board.faults.front();
  remove_faults(calm);
  Stage::Run run = run_of(player, std::move(calm));
  const Film film(*run);
  const Travel* answer = find_answer(film, *run, fault);
  if (answer == nullptr) return false;
  player.stage.open_arrival(run, *answer);
  return true;
}

void begin_challenge(Player& player, Variant calm) {
  const std::vector<Fault>& faults = calm.board.faults;
  const auto number = static_cast<std::uint32_t>(faults.empty() ? 1 : faults.front().select.job.value_or(1));
  remove_faults(calm);
  player.stage.open_challenge(run_of(player, std::move(calm)), JobId{number - 1});
}

void run_level(Player& player) {
  if (!player.session.problems().empty())
    return player.tell(say("This cannot run yet: {1}", {why_it_cannot_run(player)}), true);
  player.selected_step.reset();
  player.dragged_step.reset();
  player.stage.play(player.session.shared_run());
}

}  // namespace

std::string why_it_cannot_run(const Player& player) {
  const Session& session = player.session;
  const bool is_empty = handler_steps(handler_in(session.seen(), session.consumer())).empty();
  return is_empty ? say("The worker has no steps. Add one from the list.")
                  : session.problems().front().message;
}

const QueueKind* queue_on_stage(const Player& player) {
  const Board& board = player.levels.level()->untouched.board;
  return board.parts[index(broker_of(board))].queue_kind;
}

bool is_harmless_mishap(const Stage& stage) {
  return (stage.is_disturbed() || stage.is_challenge()) && stage.run().playback.report().met;
}

void begin_level(Player& player) {
  player.screen = Screen::stage;
  player.selected_step.reset();
  const Level& level = *player.levels.level();
  if (begins_with_sabotage(player, level) && begin_arrival(player, level)) return;
  if (!level.lesson.break_first.empty() && !player.progress.progress.stars_of(level)[Star::goals])
    return begin_challenge(player, level.untouched);
  player.stage.open(player.levels.asks_for_prediction(player.progress.progress));
}

bool lacks_a_star(const Player& player) {
  return !player.levels.is_searching() && player.levels.stars().count() < kStars;
}

std::string costly_fault(const Player& player) {
  const std::optional<FinishedSearch>& found = player.levels.found();
  if (!found || found->result.breaks.empty()) return {};
  const std::vector<Injection>& faults = found->result.breaks.front().faults;
  const std::array kind{faults.size() == 1
                            ? kind_that_hits(found->variant.board, found->options.kinds, faults.front().point)
                            : nullptr};
  return kind.front() != nullptr ? fault_kinds_words(kind) : say("fault");
}

void go_onward(Player& player) {
  const std::optional<std::size_t> next = level_after(*player.levels.place());
  next ? player.open_level(*next) : player.show(Overlay::ending);
}

void press_next(Player& player) {
  Stage& stage = player.stage;
  switch (stage.act()) {
    case Act::arrival:
      if (const Travel* travel = stage.to_lose()) return lose_on_stage(player, *travel);
      if (stage.has_seen_harm()) stage.build();
      return;
    case Act::guess:
      return;
    case Act::build:
      return run_level(player);
    case Act::run:
      return stage.set_playing(!stage.is_playing());
    case Act::verdict:
      if (is_harmless_mishap(stage))
        return stage.is_challenge() ? stage.retry_challenge() : run_level(player);
      if (stage.is_disturbed() || !player.levels.stars()[Star::goals]) return stage.build();
      if (!costly_fault(player).empty()) return play_break(player, 0);
      return lacks_a_star(player) ? stage.build() : go_onward(player);
  }
}

void skip_ahead(Player& player) {
  if (player.stage.act() == Act::build) return run_level(player);  // what was not begun has no end
  if (player.stage.act() != Act::run) return;
  player.stage.end();
  player.end_run();
}

void guess(Player& player, std::optional<std::int64_t> value) {
  player.levels.predict(value, player.progress.progress);
  run_level(player);
}

void lose_on_stage(Player& player, const Travel& travel) {
  Stage& stage = player.stage;
  const BoardRun& run = stage.run();
  const Lane& lane = run.flights.lanes()[travel.lane];
  const LostByHand lost{travel.lane, travel.flight, std::clamp(travel.place(stage.now()), 0.05, 0.95)};
  // In the arrival that is the fault of the level itself.
  if (stage.act() == Act::arrival) return stage.go_on_with(player.session.shared_run(), lost);
  if (Stage::Run next = run_with_fault(player, loss_of(run.playback, lane, lane.flights[travel.flight])))
    stage.go_on_with(std::move(next), lost);
}

void crash_on_stage(Player& player, int after_step) {
  Stage& stage = player.stage;
  const Held* attempt = stage.scene().latest();
  if (attempt == nullptr) return;
  const Playback& playback = stage.run().playback;
  const MessageRow& message = playback.last_state().messages[index(attempt->key.message)];
  const BoardHandler& worker = playback.board().handler_of(message.queue, message.route, attempt->part);
  std::size_t place = worker.steps.size() - 1;
  while (row_of_step(worker, place) > after_step) --place;
  const BoardStep& step = worker.steps[place];
  const FaultPoint point{.question = Question::step_boundary,
                         .what = step.kind_index,
                         .after = true,
                         .step = static_cast<std::uint8_t>(place),
                         .place = static_cast<std::uint16_t>(attempt->part),
                         .request = 0,
                         .queue = static_cast<std::uint8_t>(message.queue),
                         .job = attempt->job,
                         .copy = message.copy,
                         .number = attempt->key.delivery,
                         .route = message.route};
  Stage::Run run = run_with_fault(player, fault_at(playback, point));
  if (!run) return;
  // An attempt that skips to its end, or fails before, never comes to that step.
  if (run->playback.report().faults.back() == 0)
    return player.tell(
        say("The worker does not come to that place with payment {1}.", {job_number(attempt->job)}));
  stage.go_on_with(std::move(run));
}

void play_break(Player& player, std::size_t which) {
  const std::optional<FinishedSearch>& found = player.levels.found();
  if (!found || which >= found->result.breaks.size()) return;
  const Variant& variant = found->variant;
  const std::vector<Injection>& faults = found->result.breaks[which].faults;
  Node file = variant_file(variant, "mishap", "", player.session.seed());
  add_schedule(file, variant, found->options, faults);
  Stage::Run run = run_of_file(player, file);
  if (!run) return;
  player.stage.play(std::move(run));
  std::string added;
  for (const Injection& fault : faults)
    added.append(added.empty() ? "" : "; ") += fault_words(variant.board, fault);
  player.stage.set_disturbed(with_customer_names(added, variant.board));
}

void open_workbench(Player& player) {
  Stage& stage = player.stage;
  const bool has_run = stage.has_film() && (stage.act() == Act::run || stage.act() == Act::verdict);
  if (has_run && stage.is_disturbed()) {
    if (const Node* faults = stage.run().playback.variant().document.find("faults"))
      player.session.set_value({"faults"}, *faults, "your faults");
  }
  stage.set_playing(false);
  player.screen = Screen::board;
  if (player.levels.level() != nullptr) player.drawer = Drawer::part;
  if (!has_run) return;
  const std::size_t over = stage.film().entries_at(stage.now());
  const EntryId entry{static_cast<std::uint32_t>(std::max<std::size_t>(over, 1))};
  player.session.go_to_entry(0, entry);
}

void back_to_stage(Player& player) {
  if (player.levels.level() == nullptr) return;
  player.screen = Screen::stage;
  player.drawer = Drawer::none;
  player.session.cursor().clock().pause();
  // A board is judged under the level's own faults alone.
  if (player.levels.has_own_faults())
    player.session.set_value({"faults"}, *player.levels.level()->untouched.document.find("faults"),
                             "without your faults");
  // What was changed there has not been seen to run.
  const bool is_same = player.stage.has_film() && player.stage.shared_run() == player.session.shared_run();
  if (!is_same && player.stage.act() != Act::guess) player.stage.build();
}

}  // namespace ackboard
