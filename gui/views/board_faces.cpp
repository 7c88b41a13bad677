// What the cards and links of a board show at this moment of its run.
#include <algorithm>

#include "gui/views/board_view.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

// The replicas of a part follow its first one, whose index is that of its card.
CardFace& face_of_part(std::vector<CardFace>& faces, const Board& board, PartId part) {
  return faces[board.parts[index(part)].first_replica];
}

void add_messages(std::vector<CardFace>& faces, const Board& board, const State& state) {
  for (const MessageRow& row : state.messages) {
    if (row.state != MessageState::ready && row.state != MessageState::unsettled) continue;
    if (board.parts[index(row.broker)].sends_requests()) continue;
    const bool is_ready = row.state == MessageState::ready;
    face_of_part(faces, board, row.broker)
        .add_chip({row.job, is_ready, row.deliveries > (is_ready ? 0U : 1U)});
  }
  for (const DeliveryRow& row : state.deliveries) {
    if (row.client_side != ClientSide::buffered && row.client_side != ClientSide::running) continue;
    face_of_part(faces, board, board.links[index(row.link)].client)
        .add_chip(
            {state.messages[index(row.message)].job, row.client_side == ClientSide::running, row.number > 1});
  }
}

// Also opens a running handler in each card.
void mark_running_steps(std::vector<CardFace>& faces, const Board& board, const State& state) {
  for (const Part& part : board.parts) {
    for (std::uint32_t worker = 0; worker < part.workers && part.role == Role::consumer; ++worker) {
      const AttemptRow& attempt = state.attempts[part.first_worker + worker];
      CardFace& face = faces[part.first_replica];
      if (!attempt.is_active() || attempt.handler >= face.handlers.size()) continue;
      if (!face.handlers[face.open_handler].is_running) face.open_handler = attempt.handler;
      HandlerFace& shown = face.handlers[attempt.handler];
      shown.is_running = true;
      const std::span<const BoardStep> steps = board.handlers_of(part)[attempt.handler].handler();
      if (attempt.step >= steps.size() || steps[attempt.step].stated >= shown.steps.size()) continue;
      StepFace& step = shown.steps[steps[attempt.step].stated];
      step.is_running = true;
      step.is_repeat = step.is_repeat || attempt.number > 1;
    }
  }
}

// Whether a violated goal has its damage at this part by now, or a counterexample of the search has it there.
bool is_damaged_by_now(Player& player, std::size_t board, const std::string& part, std::size_t entries) {
  const Board& run = player.session.board(board).playback.board();
  for (const Sequence& failure : player.failures(board)) {
    for (const SequenceRow& row : failure.rows) {
      if (row.mark != RowMark::damage || index(row.entry) > entries) continue;
      const std::optional<PartId> id = run.find_part(failure.lanes[row.to].name);
      if (id && run.parts[index(*id)].drafted == part) return true;
    }
  }
  return board == 0 && player.is_search_current() &&
         std::any_of(player.found_diagrams.begin(), player.found_diagrams.end(),
                     [&](const Sequence& each) { return each.has_damage_at(part); });
}

void add_run(Player& player, std::size_t board, std::vector<CardFace>& faces, std::vector<LinkFace>& links) {
  Playback& playback = player.session.board(board).playback;
  const std::size_t position = player.session.cursor().position(board);
  for (CardFace& face : faces) {
    const CountLine status = count_lines(player, board, face.name).front();
    face.status = status.words;
    face.status_colour = status.colour;
    face.has_chips = face.role == Role::broker || face.role == Role::consumer;
    face.is_damaged = is_damaged_by_now(player, board, face.name, playback.entries_at(position));
  }
  const State& state = playback.state_at(position);
  add_messages(faces, playback.board(), state);
  mark_running_steps(faces, playback.board(), state);
  for (std::size_t link = 0; link < playback.board().links.size(); ++link) {
    if (!state.links[link].client_up) links[playback.board().links[link].first_replica].is_down = true;
  }
}

}  // namespace

BoardCanvas canvas_of(Player& player, std::size_t board, float width) {
  const Sketch& sketch = player.sketch(board);
  const Theme& theme = player.ui.theme;
  std::vector<CardFace> faces;
  for (const SketchPart& part : sketch.parts) {
    const std::string replicas = part.replicas > 1 ? " × " + std::to_string(part.replicas) : "";
    CardFace& face = faces.emplace_back(
        CardFace{part.name, part.kind, part.role, printable(part.name) + replicas, part.summary});
    face.has_replicas = part.replicas > 1;
    const bool is_in_hand = board == 0 && player.drawer == Drawer::part && player.part_in_hand() == part.name;
    for (const SketchHandler& handler : part.handlers) {
      if (is_in_hand && handler.name == player.handler_in_hand()) face.open_handler = face.handlers.size();
      HandlerFace& shown = face.handlers.emplace_back(HandlerFace{handler.name});
      for (const std::string& step : handler.steps) shown.steps.push_back({step});
    }
    if (!part.problems.empty()) {
      face.status = "! " + part.problems.front();
      face.status_colour = face.border = theme.warning;
    }
    if (is_in_hand) face.border = theme.accent;
  }
  std::vector<LinkFace> links;
  links.reserve(sketch.links.size());
  for (const SketchLink& link : sketch.links) links.push_back({link.from, link.to, link.label});
  if (player.can_run()) add_run(player, board, faces, links);
  return {player.ui, std::move(faces), std::move(links), width};
}

}  // namespace ackboard
