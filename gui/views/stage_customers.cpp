// The customers, and what was taken from them.
#include <algorithm>

#include "gui/logic/texts.hpp"
#include "gui/views/customer_view.hpp"
#include "gui/views/stage_drawing.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kMostRows = 12;  // of customers with a name
constexpr Duration kFresh = 1s;        // a charge is white for so long

bool is_contradicted(const StageDrawing& drawing, const SeenCustomer& seen) {
  return seen.has_wrong_outcome() && drawing.stage.summary().contradiction.job == seen.job;
}

// Which customer the worker is busy with now.
bool is_in_focus(const StageDrawing& drawing, JobId job) {
  if (drawing.stage.act() != Act::run && drawing.stage.act() != Act::arrival) return false;
  const Entry& entry =
      drawing.stage.run().playback.entry(drawing.stage.film().beat_at(drawing.stage.now()).entry);
  return entry.job == job && entry.what != What::stored && entry.what != What::published;
}

bool is_fresh(const StageDrawing& drawing, const Taken& taken, JobId job) {
  if (!drawing.stage.has_film() || drawing.stage.act() == Act::verdict || drawing.stage.act() == Act::build)
    return false;
  const Film& film = drawing.stage.film();
  const std::size_t over = film.entries_at(drawing.stage.now());
  const std::span<const Entry> trace = drawing.stage.run().playback.trace();
  for (std::size_t at = over; at-- > 0 && film.beats()[at].to() + kFresh > drawing.stage.now();) {
    const bool is_it = trace[at].job == job && trace[at].message == taken.by.message &&
                       trace[at].delivery == taken.by.delivery && trace[at].detail == taken.effect;
    if (is_it && (trace[at].what == What::applied || trace[at].what == What::applied_again)) return true;
  }
  return false;
}

float draw_chip(const StageDrawing& drawing, const Taken& taken, const SeenCustomer& seen, ImVec2 at) {
  const Theme& theme = drawing.theme;
  const Signs& signs = drawing.signs;
  const bool is_money = taken.effect == seen.money;
  const std::vector<Effect>& effects = drawing.stage.run().playback.board().effects_of(seen.job);
  std::string words = is_money ? "−$20" : with_words(effects[taken.effect].name);
  if (taken.undoes)
    return signs.chip(at, is_money ? "+$20" : "✗ " + words, taken.again ? theme.bad : theme.gold,
                      taken.again ? theme.on_accent : kOnGold);
  if (taken.ink == Writing::pencil) return signs.chip(at, words, 0, theme.pencil);
  if (taken.ink == Writing::erased) {
    const float left = signs.chip(at, words, 0, faded(theme.pencil, 0.6F));
    signs.line({left, at.y}, {at.x, at.y}, theme.pencil, 2);
    return left;
  }
  if (taken.again) return signs.chip(at, words, theme.bad, theme.on_accent);
  if (is_money && is_fresh(drawing, taken, seen.job))
    return signs.chip(at, words, theme.text, theme.background);
  return signs.chip(at, words, theme.ink, theme.text);
}

// The chips of a customer, from the right; money stands last.
float draw_chips(const StageDrawing& drawing, const SeenCustomer& seen, ImVec2 right) {
  std::vector<Taken> all(seen.customer.taken);
  std::stable_partition(all.begin(), all.end(), [&](const Taken& each) { return each.effect != seen.money; });
  // A contradiction shows as the other worker's status beside the money.
  const RunSummary::Contradiction& contradiction = drawing.stage.summary().contradiction;
  const std::vector<Effect>& effects = drawing.stage.run().playback.board().effects_of(seen.job);
  if (is_contradicted(drawing, seen))
    std::erase_if(all, [&](const Taken& each) {
      return each.effect != seen.money && effects[each.effect].name != contradiction.status;
    });
  const std::size_t most = 4;
  float x = right.x;
  std::size_t drawn = 0;
  if (const std::size_t times = seen.times(); times > 3) {
    x = drawing.signs.chip(right, "× " + std::to_string(times), drawing.theme.bad, drawing.theme.on_accent) -
        drawing.px(5);
    all.erase(all.end() - static_cast<std::ptrdiff_t>(times - 1), all.end());
  }
  for (auto taken = all.rbegin(); taken != all.rend() && drawn < most; ++taken, ++drawn)
    x = draw_chip(drawing, *taken, seen, {x, right.y}) - drawing.px(5);

  if (seen.is_free() && seen.customer.taken.empty())
    x = drawing.signs.chip(right, "$0", drawing.theme.bad, drawing.theme.on_accent);
  return x;
}

void draw_row(const StageDrawing& drawing, const SeenCustomer& seen, Box row) {
  const Theme& theme = drawing.theme;
  const Signs& signs = drawing.signs;
  const bool focus = is_in_focus(drawing, seen.job);
  const bool wronged = seen.is_wronged();
  const ImU32 border = wronged ? theme.bad : focus ? theme.faint : theme.outline;
  signs.panel(row.from, row.to, focus || wronged ? theme.card : theme.panel, border, 10,
              wronged || focus ? 2 : 1);
  const float middle = row.middle().y;
  const float left = row.from.x;
  signs.right({left + drawing.px(28), middle}, 13, theme.faint, std::to_string(job_number(seen.job)));
  signs.face({left + drawing.px(51), middle}, std::min(drawing.px(14), row.height() * 0.4F), seen.mood());
  const float chips = draw_chips(drawing, seen, {row.to.x - drawing.px(10), middle});
  const std::string name = customer_name(seen.job);
  const float from = left + drawing.px(76);
  if (from + signs.size_of(kBodyText, name, true).x < chips)
    signs.beside({from, middle}, kBodyText, theme.text, name, focus || wronged);
  const std::string note = seen.note(drawing.stage.run().playback.board());
  const float end = from + signs.size_of(16, name, true).x + drawing.px(8);
  if (!note.empty() && end + signs.size_of(13, note, true).x < chips)
    signs.right({chips - drawing.px(4), middle}, 13, theme.pencil, note, true);
}

std::string title_of(const StageDrawing& drawing, Customers when) {
  if (when == Customers::last_time) return say("Customers, last time");
  // What is booked besides stands in our own books.
  const Board& board = drawing.stage.run().playback.board();
  return is_elsewhere(board) && board.most_effects == 1 ? say("Customers, at the bank") : say("Customers");
}

}  // namespace

void draw_customers(const StageDrawing& drawing, const Box& box, const Scene& scene, Customers when,
                    JobId only) {
  std::string title = title_of(drawing, when);
  if (const auto balance = scene.balance()) title = say("Balance: {1}", {dollars(*balance)});
  if (only == kNoJob) draw_title(drawing, box, title);
  const bool is_over = when != Customers::now && drawing.stage.last_is_over();
  const auto count = static_cast<float>(scene.customers.size());
  if (drawing.layout.is_stacked || scene.customers.size() > kMostRows ||
      box.height() < count * drawing.px(34)) {
    if (only == kNoJob)
      drawing.layout.reach(box.from.y + draw_faces(drawing.ui, drawing.stage, box, scene, is_over));
    return;
  }
  const std::vector<SeenCustomer> all = seen_customers(scene, drawing.stage.run().playback.board(), is_over);
  const float step = std::min(box.height() / static_cast<float>(all.size()), drawing.px(51));
  for (std::size_t at = 0; at < all.size(); ++at) {
    if (only != kNoJob && only != all[at].job) continue;
    const float top = box.from.y + step * static_cast<float>(at);
    draw_row(drawing, all[at], {{box.from.x, top}, {box.to.x, top + step - drawing.px(5)}});
  }
}

}  // namespace ackboard
