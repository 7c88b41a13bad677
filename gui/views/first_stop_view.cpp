// The first stop: one board, one switch, and what the switch does to ten customers.
#include <algorithm>
#include <array>

#include "explain/layout/drafted_board.hpp"
#include "gui/views/board_canvas.hpp"
#include "gui/views/customer_view.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/measures_view.hpp"
#include "gui/views/player.hpp"
#include "gui/views/screen_frame.hpp"
#include "gui/views/screens.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

Saying first_stop_saying(Player& player) {
  const Stage& stage = player.stage;
  if (stage.act() != Act::verdict)
    return stage.saying(
        {say("Ten people pay."), say("The broker delivers each payment until it gets an acknowledgment.")});
  return {stage.outcome().headline,
          player.is_id_check_on()
              ? say("The same payments came again, and the provider recognized the one that it had charged.")
              : say("His acknowledgment was lost, so the broker delivered his payment again.")};
}

void draw_id_switch(Player& player, Box box) {
  Ui& ui = player.ui;
  const Signs signs(ui);
  const bool is_on = player.is_id_check_on();
  const Touched touched = touch(ui, "ID check", box);
  ImGui::SetItemDefaultFocus();
  signs.panel(box.from, box.to, touched.hovered ? ui.theme.card_hovered : ui.theme.panel, ui.theme.accent,
              box.height() / ui.scale / 2, 2);
  const float y = box.middle().y, left = box.from.x + ui.px(98);
  signs.slider({{box.from.x + ui.px(16), y - ui.px(19)}, {left - ui.px(14), y + ui.px(19)}},
               eased(ui, "ID check", is_on ? 1 : 0), ui.theme.good);
  signs.beside({left, y - ui.px(10)}, kLargeText, ui.theme.text,
               position_words(Switch::id_check, player.session.state_of(Switch::id_check)), true);
  signs.beside({left, y + ui.px(13)}, kSmallText, ui.theme.accent,
               is_on ? say("Turn it off and watch again") : say("Turn it on and watch again"));
  if (touched.pressed) player.after_frame([](Player& each) { each.flip(Switch::id_check); });
}

// Returns its height, which does not change while the run plays.
float draw_first_stop_head(Player& player, Box box) {
  const Ui& ui = player.ui;
  const Signs signs(ui);
  const Saying saying = first_stop_saying(player);
  const float button = ui.is_narrow ? std::min(box.width(), ui.px(360)) : ui.px(330);
  const float width = ui.is_narrow ? box.width() : box.width() - button - ui.px(24);
  const bool is_short = signs.size_of(kHeroText, saying.headline, true).x <= width;
  const float size = ui.is_narrow ? (is_short ? kTitleText : kLargeText) : is_short ? kHeroText : kTitleText;
  float height = signs.lines(box.from, size, ui.theme.text, saying.headline, width, true);
  height += signs.lines({box.from.x, box.from.y + height}, ui.is_narrow ? kBodyText : kLargeText,
                        ui.theme.faint, saying.sentence, width);
  height = std::max(height, ui.px(ui.is_narrow ? 104 : 92));
  const ImVec2 corner = ui.is_narrow ? ImVec2(box.from.x, box.from.y + height)
                                     : ImVec2(box.to.x - button, box.from.y + ui.px(4));
  draw_id_switch(player, {corner, {corner.x + button, corner.y + ui.px(70)}});
  return height + ui.px(ui.is_narrow ? 86 : 0);
}

// The producer, the broker and the provider, with the payments that each of them has now.
std::vector<CardFace> first_stop_cards(Player& player, float width) {
  const Scene& scene = player.stage.scene();
  const Board& board = player.stage.run().playback.board();
  const std::array titles{say("Customers"), say("Message broker"), say("Payment provider")};
  const std::array subtitles{say_count(board.jobs, "{1} payment", "{1} payments"),
                             say("redelivers without an ack"),
                             say(player.is_id_check_on() ? later("each payment is remembered")
                                                         : later("charges for each delivery"))};
  std::vector<CardFace> cards;
  cards.reserve(titles.size());
  for (std::size_t at = 0; at < titles.size(); ++at)
    cards.push_back(
        {board.parts[at].name, board.parts[at].kind, board.parts[at].role, titles[at], subtitles[at]});
  for (CardFace& card : cards) {
    card.least_width = std::max(240.0F, player.ui.is_narrow ? 0 : width * 0.22F);
    card.has_chips = card.role != Role::publisher || !player.ui.is_narrow;
  }
  for (const Kept& kept : scene.queue)
    cards[1].add_chip({kept.job, !kept.is_out, kept.deliveries > (kept.is_out ? 1U : 0U)});
  for (const Held& held : scene.held) cards[2].add_chip({held.job, held.runs, held.key.delivery > 1});
  cards[2].is_damaged = std::any_of(scene.customers.begin(), scene.customers.end(),
                                    [](const Customer& each) { return each.times(0) > 1; });
  return cards;
}

void draw_first_stop_travels(Player& player, BoardCanvas& canvas) {
  const Stage& stage = player.stage;
  const Theme& theme = player.ui.theme;
  const Signs signs = canvas.signs();
  for (const Travel& travel : stage.film().travels()) {
    const Lane& lane = stage.run().flights.lanes()[travel.lane];
    const Flight& flight = lane.flights[travel.flight];
    const bool has_ended = stage.now() >= travel.to;
    if (stage.now() < travel.from || (has_ended && flight.end != FlightEnd::lost)) continue;
    const LinkPath path = canvas.path(index(lane.link), lane.forwards);
    if (!has_ended) {
      canvas.draw_message(path, travel.place(stage.now()), job_number(flight.job), lane.forwards,
                          flight.is_repeat());
      continue;
    }
    // The lost acknowledgment stays in view.
    const ImVec2 at = path.at(0.5);
    signs.dashed(path.at(0), path.at(0.42), theme.faint);
    signs.cross(at, signs.px(8), theme.warning);
    const std::string words = say("ack lost");
    player.ui.is_narrow ? signs.right({at.x - signs.px(16), at.y}, kSmallText, theme.warning, words, true)
                        : signs.centred({at.x, at.y + signs.px(24)}, kSmallText, theme.warning, words, true);
  }
}

float draw_first_stop_board(Player& player, Box box) {
  const DraftedBoard drafted(player.stage.run().playback.board());
  std::vector<LinkFace> links;
  links.reserve(drafted.labels.size());
  for (std::size_t at = 0; at < drafted.labels.size(); ++at)
    links.push_back({drafted.graph.arrows[at].from, drafted.graph.arrows[at].to, drafted.labels[at]});
  BoardCanvas canvas(player.ui, first_stop_cards(player, box.width() / player.ui.scale), std::move(links),
                     box.width());
  box.to.y = box.from.y + canvas.natural_height();
  Camera camera;
  canvas.place(box, camera);
  canvas.draw_links();
  for (std::size_t card = 0; card < canvas.cards().size(); ++card) canvas.draw_card(card);
  draw_first_stop_travels(player, canvas);
  return box.height();
}

// The counts so far, and a disc for each delivery. Returns their height.
float draw_first_stop_counts(Player& player, Box box) {
  const Ui& ui = player.ui;
  const Signs signs(ui);
  const std::span<const Entry> trace = player.stage.run().playback.trace();
  std::uint64_t deliveries = 0, applied = 0, twice = 0;
  const float pitch = std::min(ui.px(28), box.width() / 13);
  for (const Entry& entry : trace.first(player.stage.film().entries_at(player.stage.now()))) {
    if (entry.what != What::sent) continue;
    signs.payment({box.from.x + pitch * (static_cast<float>(deliveries++) + 0.45F), box.from.y + ui.px(14)},
                  pitch * 0.4F, job_number(entry.job), entry.delivery > 1);
  }
  for (const Customer& customer : player.stage.scene().customers) {
    applied += customer.times(0) > 0 ? 1U : 0U;
    twice += customer.times(0) > 1 ? 1U : 0U;
  }
  float y = box.from.y + ui.px(40);
  const auto add = [&](ImU32 colour, const std::string& words) {
    y += signs.lines({box.from.x, y}, kLargeText, colour, words, box.width(), true) +
         ui.px(ui.is_narrow ? 0 : 7);
  };
  add(ui.theme.text, say_count(deliveries, "{1} delivery", "{1} deliveries"));
  add(ui.theme.text, say_count(applied, "{1} payment applied", "{1} payments applied"));
  add(twice > 0 ? ui.theme.bad : ui.theme.good, say("{1} charged twice", {twice}));
  return y - box.from.y;
}

// Returns where the content ends.
float draw_first_stop_body(Player& player, Box box) {
  Ui& ui = player.ui;
  const float gap = std::clamp((box.height() - ui.px(460)) / 3, ui.px(12), ui.px(44));
  const auto faces = [&] { return draw_faces(ui, player.stage, box, player.stage.scene(), false); };
  box.from.y += draw_first_stop_head(player, box);
  if (ui.is_narrow) {
    box.from.y += faces() + ui.px(12);
    box.from.y += draw_first_stop_counts(player, box) + ui.px(20);
    box.from.y += draw_first_stop_board(player, box) + ui.px(20);
    return box.from.y + draw_measure_table(player, box);
  }
  box.from.y += gap / 2;
  box.from.y += draw_first_stop_board(player, box) + gap;
  box.from.y += faces() + gap;
  const float split = box.from.x + std::max(ui.px(340), box.width() * 0.36F);
  draw_first_stop_counts(player, {{box.from.x, box.from.y + ui.px(8)}, {split - ui.px(24), box.to.y}});
  return box.from.y + draw_measure_table(player, {{split, box.from.y}, box.to});
}

}  // namespace

void draw_first_stop(Player& player) {
  Ui& ui = player.ui;
  begin_screen(player, "Stage");
  draw_top_bar(player, say("The ID check"));
  end_body(ui, draw_first_stop_body(player, begin_body(ui, body_box(ui))));
  Box row = bottom_box(ui);
  const bool is_over = player.stage.act() == Act::verdict;
  if (bar_button(ui, row, BarEnd::left, is_over ? say("Run again") : say("Skip"), "replay",
                 ButtonLook::outlined, 124))
    is_over ? player.stage.play(player.session.shared_run()) : player.stage.end();
  if (main_button(ui, row, say("Play a level"), "next"))
    player.after_frame([](Player& each) { each.open_level(0); });
  ImGui::End();
}

}  // namespace ackboard
