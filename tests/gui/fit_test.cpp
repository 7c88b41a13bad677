// At every width, no text of a screen overlaps another or is cut. A phone has text of 13 px and targets of 44
// px.
#include <filesystem>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/screen_text.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"

namespace ackboard::fit_test {
namespace {

bool overlap(const Box& one, const Box& other) {
  return one.from.x < other.to.x && other.from.x < one.to.x && one.from.y < other.to.y &&
         other.from.y < one.to.y;
}

// A line's box has room above and below its letters.
Box letters_of(const ScreenLine& line) {
  const float spare = (line.to.y - line.from.y) / 5;
  return {{line.from.x + 1, line.from.y + spare}, {line.to.x - 1, line.to.y - spare}};
}

void add_text_flaws(std::string& flaws, const Ui& ui) {
  const std::vector<ScreenLine> lines = placed_lines_on_screen();
  for (std::size_t at = 0; at < lines.size(); ++at) {
    const ScreenLine& line = lines[at];
    const auto add = [&](const std::string& flaw) { flaws.append(line.text).append(flaw) += '\n'; };
    const bool pans = std::string_view(line.window).starts_with("Board");
    if (line.text.ends_with("…") || (!pans && line.to.x > ImGui::GetIO().DisplaySize.x)) add(" is cut");
    if (ui.is_narrow && line.to.y - line.from.y < line_height(kSmallText, 1) - 0.5F) add(" is too small");
    for (std::size_t other = 0; other < at; ++other) {
      if (lines[other].window == line.window && overlap(letters_of(line), letters_of(lines[other])))
        add(" overlaps " + lines[other].text);
    }
  }
}

void check_screen(Driver& driver) {
  driver.player.notice.reset();
  driver.frames(3);
  const Ui& ui = driver.player.ui;
  std::string flaws;
  add_text_flaws(flaws, ui);
  for (const Widget& widget : ui.widgets) {
    const Box box{widget.from, widget.to};
    const bool is_picture = box.width() == 0 || widget.name.starts_with("blamed") ||
                            widget.name.starts_with("card") || widget.name.starts_with("setting ") ||
                            widget.name.starts_with("mark ") || widget.name.starts_with("diagram row");
    if (ui.is_narrow && !is_picture && std::min(box.width(), box.height()) < 43.5F)
      flaws.append(widget.name) += " is a small target\n";
    for (const Widget& other : ui.widgets) {
      const bool are_cards = &other < &widget && widget.name.starts_with("part ") &&
                             other.name.starts_with("part ") && other.window == widget.window;
      if (are_cards && overlap(box, {other.from, other.to}))
        flaws.append(widget.name).append(" overlaps ").append(other.name) += '\n';
    }
  }
  INFO(flaws);
  CHECK(flaws.empty());
}

}  // namespace

TEST_CASE("every bundled board fits", "[player][fit][large]") {
  const ImVec2 size = GENERATE(ImVec2(360, 2400), ImVec2(1280, 720), ImVec2(1920, 1080));
  Driver driver(size.x, size.y);
  for (const auto& file : std::filesystem::recursive_directory_iterator(ACKBOARD_SOURCE_DIR "/scenarios")) {
    if (file.path().extension() != ".json") continue;
    INFO(file.path() << " at " << size.x);
    driver.player.open_file(file.path());
    driver.key(Key::end);
    driver.player.session.cursor().go_to(kStart + 1h * 1000);
    check_screen(driver);
    driver.letter('C');
    check_screen(driver);
    driver.letter('E');
    check_screen(driver);
  }
}

TEST_CASE("a random board of up to 30 parts fits", "[player][fit][slow]") {
  const ImVec2 size = GENERATE(ImVec2(360, 2400), ImVec2(1280, 720), ImVec2(1920, 1080));
  Driver driver(size.x, size.y);
  for (std::uint64_t parts = 3; parts <= 30; parts += 3 * kOneIn) {
    Dice dice(parts);
    Node board = value_from_text(kEmptyBoard);
    std::vector<std::string> names;
    while (names.size() < parts) {
      const PartKind& kind = *part_kinds()[dice.below(part_kinds().size())];
      board = with_part(board, kind, names.emplace_back(unused_part_name(board, kind)));
      for (const LinkOffer& offer : link_offers(board, names.back())) {
        if (offer.refusal.empty() && dice.one_in(3)) board = with_link(board, offer.from, offer.to);
      }
    }
    INFO(parts << " parts at " << size.x);
    start_editing(driver.player, document_text(board));
    REQUIRE(driver.player.sketch(0).parts.size() == parts);
    check_screen(driver);
  }
}

TEST_CASE("the dialogs of a phone have whole words, and scroll by a finger", "[player][fit]") {
  const auto [overlay, words] = GENERATE(table<Overlay, std::string>(
      {{Overlay::keys, "play or pause"}, {Overlay::settings, "How large everything is."}}));
  Driver driver(360, 400);
  driver.open_bench();
  driver.player.show(overlay);
  driver.frames(3);
  const auto top_of_words = [&words = words] {
    for (const ScreenLine& line : placed_lines_on_screen()) {
      if (line.text.ends_with(words)) return line.from.y;
    }
    return -1.0F;
  };
  const float before = top_of_words();
  REQUIRE(before > 0);
  for (const float y : {300.0F, 300.0F, 270.0F, 240.0F, 240.0F}) {
    feed_pointer({60, y});
    feed_button(0, true);
    driver.frame();
  }
  CHECK(top_of_words() < before);
}

TEST_CASE("a switch that is partly on fits its tile in one line", "[player][fit]") {
  Driver driver;
  driver.player.open_file(ACKBOARD_SOURCE_DIR "/scenarios/charge-at-a-provider.json");
  REQUIRE(driver.player.session.take_in_hand("dies-fresh-key"));
  driver.frames(3);
  CHECK(driver.widget("Idempotency key").to.y <= driver.widget("measure duplicates").to.y);
}

TEST_CASE("the first stop, the map and every level fit, in each language", "[player][fit][large]") {
  const ImVec2 size = GENERATE(ImVec2(360, 1800), ImVec2(640, 320), ImVec2(1024, 768), ImVec2(1280, 720));
  Driver driver(size.x, size.y);
  Player& player = driver.player;
  player.settings.language = GENERATE("en", "id");
  player.apply_settings();
  INFO(player.settings.language << " at " << size.x);
  player.open_first_stop();
  player.stage.end();
  check_screen(driver);
  player.show(Overlay::levels);
  check_screen(driver);
  for (std::size_t place = 0; place < player.levels.levels().size(); place += kOneIn) {
    INFO(player.levels.levels()[place].name);
    player.open_level(place);
    player.stage.build();
    check_screen(driver);
    for (const bool is_solved : {false, true}) {
      if (is_solved) player.show_solution();
      driver.frame();
      player.stage.play(player.session.shared_run());
      check_screen(driver);
      player.stage.end();
      player.end_run();
      check_screen(driver);
    }
  }
  use_language("en");
}

}  // namespace ackboard::fit_test
