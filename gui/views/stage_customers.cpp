// The customers, and what was taken from them.
#include <algorithm>
#include <cmath>

#include "gui/logic/texts.hpp"
#include "gui/views/stage_drawing.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kMostRows = 12;  // of customers with a name
constexpr Duration kFresh = 1s;        // a charge is white for so long

// What is to be seen of one customer.
struct Seen {
  const Customer& customer;
  JobId job;
  std::uint8_t money;
  bool is_over;  // no run goes on: who was not charged never will be

  [[nodiscard]] std::size_t times() const { return customer.times(money); }
  [[nodiscard]] bool has_duplicate() const {
    return times() > 1 || std::any_of(customer.taken.begin(), customer.taken.end(),
                                      [](const Taken& each) { return each.again; });
  }
  [[nodiscard]] bool is_wronged() const {
    return has_duplicate() || is_free() || customer.overwrote || has_wrong_outcome();
  }
  [[nodiscard]] bool has_wrong_outcome() const { return is_over && customer.standing.end().is_wrong; }
  [[nodiscard]] bool is_free() const {
    return is_over && times() == 0 && !customer.set_aside && !customer.standing.is_withdrawn();
  }
  [[nodiscard]] Mood mood() const {
    if (has_duplicate() || customer.overwrote || has_wrong_outcome()) return Mood::angry;
    return is_over && times() == 1 && customer.standing.completed() != kNoEntry ? Mood::happy : Mood::calm;
  }
};

bool is_contradicted(const StageDrawing& drawing, const Seen& seen) {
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

// On a tile there is room for a coin only, and for a square with the first letter of what else was done.
float draw_coin(const StageDrawing& drawing, const Taken& taken, const std::string& letter, ImVec2 at) {
  const Theme& theme = drawing.theme;
  Signs signs = drawing.signs;
  const float radius = drawing.px(6.5F);
  const ImVec2 middle(at.x - radius, at.y);
  const ImU32 colour = taken.again ? theme.bad : taken.undoes ? theme.warning : theme.ink;
  if (taken.ink != Writing::ink) {
    signs.dashed_circle(middle, radius, theme.pencil);
  } else if (letter == "$") {
    drawing.list.AddCircleFilled(middle, radius, colour, 24);
  } else {
    drawing.list.AddRectFilled({middle.x - radius + 1, middle.y - radius + 1},
                               {middle.x + radius - 1, middle.y + radius - 1}, colour, drawing.px(2));
  }
  const ImU32 of_letter = taken.ink != Writing::ink     ? theme.pencil
                          : taken.again || taken.undoes ? theme.on_accent
                                                        : theme.text;
  signs.centred(middle, 10, of_letter, taken.ink == Writing::erased ? "×" : letter, true);
  return middle.x - radius + drawing.px(4);
}

float draw_chip(const StageDrawing& drawing, const Taken& taken, const Seen& seen, ImVec2 at, bool is_small) {
  const Theme& theme = drawing.theme;
  Signs signs = drawing.signs;
  const bool is_money = taken.effect == seen.money;
  const std::vector<Effect>& effects = drawing.stage.run().playback.board().effects_of(seen.job);
  std::string words = is_money ? "−$20" : with_words(effects[taken.effect].name);
  if (taken.undoes && is_small) return draw_coin(drawing, taken, "+", at);
  if (taken.undoes)
    return signs.chip(at, is_money ? "+$20" : "✗ " + words, taken.again ? theme.bad : theme.warning,
                      theme.on_accent, false, 13);
  if (is_small) return draw_coin(drawing, taken, is_money ? "$" : capitalized(words).substr(0, 1), at);
  const float size = 13;
  if (taken.ink == Writing::pencil) return signs.chip(at, words, 0, theme.pencil, true, size);
  if (taken.ink == Writing::erased) {
    const float left = signs.chip(at, words, 0, faded(theme.pencil, 0.6F), true, size);
    signs.line({left, at.y}, {at.x, at.y}, theme.pencil, 2);
    return left;
  }
  if (taken.again) return signs.chip(at, words, theme.bad, theme.on_accent, false, size);
  if (is_money && is_fresh(drawing, taken, seen.job))
    return signs.chip(at, words, theme.text, theme.background, false, size);
  return signs.chip(at, words, theme.ink, theme.text, false, size);
}

// The chips of a customer, from the right; money stands last.
float draw_chips(const StageDrawing& drawing, const Seen& seen, ImVec2 right, bool is_small) {
  std::vector<Taken> all(seen.customer.taken);
  std::stable_partition(all.begin(), all.end(), [&](const Taken& each) { return each.effect != seen.money; });
  // A contradiction shows as the other worker's status beside the money.
  const RunSummary::Contradiction& contradiction = drawing.stage.summary().contradiction;
  const std::vector<Effect>& effects = drawing.stage.run().playback.board().effects_of(seen.job);
  if (is_contradicted(drawing, seen))
    std::erase_if(all, [&](const Taken& each) {
      return each.effect != seen.money && effects[each.effect].name != contradiction.status;
    });
  const std::size_t most = is_small ? 2 : 4;
  float x = right.x;
  std::size_t drawn = 0;
  Signs signs = drawing.signs;
  if (is_small && seen.times() > most) {
    signs.right(right, 13, drawing.theme.bad, "$×" + std::to_string(seen.times()), true);
    return x;
  }
  if (const std::size_t times = seen.times(); times > 3 && !is_small) {
    x = signs.chip(right, "× " + std::to_string(times), drawing.theme.bad, drawing.theme.on_accent) -
        drawing.px(5);
    all.erase(all.end() - static_cast<std::ptrdiff_t>(times - 1), all.end());
  }
  for (auto taken = all.rbegin(); taken != all.rend() && drawn < most; ++taken, ++drawn)
    x = draw_chip(drawing, *taken, seen, {x, right.y}, is_small) - drawing.px(5);

  if (is_small && seen.customer.standing.is_declined() && all.empty())
    signs.right(right, 12, drawing.theme.warning, "✗", true);
  if (seen.is_free() && seen.customer.taken.empty())
    x = is_small ? (signs.right(right, 12, drawing.theme.bad, "$0", true), x)
                 : signs.chip(right, "$0", drawing.theme.bad, drawing.theme.on_accent);
  return x;
}

std::string side_note(const Seen& seen, const Board& board) {
  const std::vector<Taken>& taken = seen.customer.taken;
  const bool is_back = std::any_of(taken.begin(), taken.end(), [&](const Taken& each) {
    return each.ink == Writing::erased && each.effect == seen.money;
  });
  if (is_back) return say("gets it back");
  if (seen.customer.standing.is_undone()) return say("refunded");
  if (seen.customer.standing.is_declined()) return say("declined");
  if (seen.customer.set_aside) return has_sender(board) ? say("logged as failed") : say("dead letter");
  if (seen.customer.overwrote) return say("stale write");
  if (seen.customer.kept_newer) return say("skipped");
  if (seen.customer.told_failed) return say("told “failed”");
  return {};
}

void draw_row(const StageDrawing& drawing, const Seen& seen, Box row) {
  const Theme& theme = drawing.theme;
  Signs signs = drawing.signs;
  const bool focus = is_in_focus(drawing, seen.job);
  const bool wronged = seen.is_wronged();
  const ImU32 border = wronged ? theme.bad : focus ? theme.text : theme.border;
  signs.panel(row.from, row.to, focus || wronged ? theme.card_hovered : theme.card, border, 7,
              wronged || focus ? 2 : 1);
  const float middle = row.middle().y;
  const float left = row.from.x;
  signs.right({left + drawing.px(28), middle}, 13, theme.faint, std::to_string(job_number(seen.job)));
  signs.face({left + drawing.px(51), middle}, std::min(drawing.px(14), row.height() * 0.4F), seen.mood());
  const float chips = draw_chips(drawing, seen, {row.to.x - drawing.px(10), middle}, false);
  const std::string name = customer_name(seen.job);
  const float from = left + drawing.px(76);
  signs.beside({from, middle}, 16, theme.text, name, focus || wronged, std::max(1.0F, chips - from));
  const std::string note = side_note(seen, drawing.stage.run().playback.board());
  const float end = from + signs.size_of(16, name, true).x + drawing.px(8);
  if (!note.empty() && end + signs.size_of(13, note, true).x < chips)
    signs.right({chips - drawing.px(4), middle}, 13, theme.pencil, note, true);
}

void draw_tile(const StageDrawing& drawing, const Seen& seen, Box tile) {
  const Theme& theme = drawing.theme;
  Signs signs = drawing.signs;
  const bool focus = is_in_focus(drawing, seen.job);
  const ImU32 border = seen.is_wronged() ? theme.bad : focus ? theme.text : theme.border;
  signs.panel(tile.from, tile.to, focus || seen.is_wronged() ? theme.card_hovered : theme.card, border, 6,
              focus || seen.is_wronged() ? 2 : 1);
  // The face leaves room for two coins.
  const float radius = std::clamp((tile.width() - drawing.px(36)) / 2, drawing.px(6), drawing.px(10));
  const float y = tile.from.y + std::min(drawing.px(18), tile.height() * 0.33F);
  signs.face({tile.from.x + drawing.px(4) + radius, y}, radius, seen.mood());
  draw_chips(drawing, seen, {tile.to.x - drawing.px(3), y}, true);
  const std::string number = std::to_string(job_number(seen.job));
  const std::string both = number + " " + customer_name(seen.job);
  const bool is_bold = focus || seen.is_wronged();
  const ImVec2 label(tile.middle().x, tile.to.y - std::min(drawing.px(13), tile.height() * 0.24F));
  if (seen.customer.set_aside) {
    const std::string where = has_sender(drawing.stage.run().playback.board()) ? say("failed") : say("DLQ");
    return signs.centred(label, 12, theme.warning, number + " " + where, true);
  }
  if (is_contradicted(drawing, seen))
    return signs.centred(label, 12, theme.bad, with_words(drawing.stage.summary().contradiction.status),
                         true);
  const bool fits = signs.size_of(13, both, true).x < tile.width() - drawing.px(4);
  const bool has_name = index(seen.job) < kMostRows && fits;
  signs.centred(label, 13, theme.text, has_name ? both : number, is_bold);
}

// A square for each customer; only the wronged have a face.
void draw_crowd(const StageDrawing& drawing, const std::vector<Seen>& all, Box box) {
  const Theme& theme = drawing.theme;
  Signs signs = drawing.signs;
  std::vector<const Seen*> wronged;
  std::size_t paid = 0;
  for (const Seen& seen : all) {
    if (seen.is_wronged()) wronged.push_back(&seen);
    if (seen.times() > 0) ++paid;
  }
  const float row = drawing.px(41), gap = drawing.px(5);
  const std::size_t faces = std::min<std::size_t>(wronged.size(), box.height() < drawing.px(340) ? 0 : 4);
  const float below = box.to.y - static_cast<float>(faces) * (row + gap) - drawing.px(46);
  const ImVec2 room(box.width(), below - box.from.y);
  // As large as all of them fit.
  float side = drawing.px(all.size() > 60 ? 15 : 26);
  while (side > 1 && std::floor(room.x / side) * std::floor(room.y / side) < static_cast<float>(all.size()))
    side *= 0.96F;
  const auto columns = static_cast<std::size_t>(std::max(1.0F, std::floor(room.x / side)));
  const float inner = side * 0.72F;
  for (std::size_t at = 0; at < all.size(); ++at) {
    const ImVec2 from(box.from.x + static_cast<float>(at % columns) * side,
                      box.from.y + static_cast<float>(at / columns) * side);
    const ImVec2 to(from.x + inner, from.y + inner);
    if (all[at].is_wronged()) {
      drawing.list.AddRectFilled(from, to, theme.bad);
    } else if (all[at].customer.set_aside) {
      drawing.list.AddRectFilled(from, to, theme.warning);
    } else if (all[at].times() > 0) {
      drawing.list.AddRectFilled(from, to, theme.faint);
    } else if (inner > drawing.px(3)) {
      drawing.list.AddRect(from, to, theme.border);
    } else {
      drawing.list.AddRectFilled(from, to, theme.border);
    }
  }
  const float y = box.from.y +
                  side * std::ceil(static_cast<float>(all.size()) / static_cast<float>(columns)) +
                  drawing.px(4);
  if (std::any_of(all.begin(), all.end(), [](const Seen& seen) { return seen.customer.set_aside; }))
    signs.right({box.to.x, y + drawing.px(7)}, 13, theme.warning, "■ " + say("dead letter"));
  signs.words({box.from.x, y}, 14, theme.text, say("{1} of {2} paid", {paid, all.size()}), true);
  if (!wronged.empty())
    signs.words({box.from.x, y + drawing.px(18)}, 13, theme.bad,
                say_count(wronged.size(), "{1} was affected", "{1} were affected"));
  for (std::size_t at = 0; at < faces; ++at) {
    const float top = box.to.y - static_cast<float>(faces - at) * (row + gap) + gap;
    draw_row(drawing, *wronged[at], {{box.from.x, top}, {box.to.x, top + row}});
  }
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
  if (const auto balance = scene.balance()) title += " · " + say("Balance: {1}", {dollars(*balance)});
  if (only == kNoJob) draw_title(drawing, box, title);
  const std::uint8_t money = money_of(drawing.stage.run().playback.board());
  std::vector<Seen> all;
  for (std::uint32_t job = 0; job < scene.customers.size(); ++job)
    all.push_back(
        {scene.customers[job], JobId{job}, money, when != Customers::now && drawing.stage.last_is_over()});
  const auto count = static_cast<float>(all.size());
  if (drawing.layout.is_stacked || all.size() > kMostRows || box.height() < count * drawing.px(34)) {
    const float gap = drawing.px(5);
    const float rows = std::ceil(count / std::floor((box.width() + gap) / drawing.px(56)));
    const float columns = std::ceil(count / rows), width = (box.width() - gap * (columns - 1)) / columns;
    const float height = std::min(drawing.px(62), (box.height() - gap * (rows - 1)) / rows);
    if (height < drawing.px(34)) return draw_crowd(drawing, all, box);
    for (std::size_t at = 0; at < all.size(); ++at) {
      if (only != kNoJob && only != all[at].job) continue;
      const auto column = static_cast<float>(at % static_cast<std::size_t>(columns)),
                 row = static_cast<float>(at / static_cast<std::size_t>(columns));
      const ImVec2 from(box.from.x + column * (width + gap), box.from.y + row * (height + gap));
      draw_tile(drawing, all[at], {from, {from.x + width, from.y + height}});
    }
    return;
  }
  const float step = std::min(box.height() / static_cast<float>(all.size()), drawing.px(51));
  for (std::size_t at = 0; at < all.size(); ++at) {
    if (only != kNoJob && only != all[at].job) continue;
    const float top = box.from.y + step * static_cast<float>(at);
    draw_row(drawing, all[at], {{box.from.x, top}, {box.to.x, top + step - drawing.px(5)}});
  }
}

}  // namespace ackboard
