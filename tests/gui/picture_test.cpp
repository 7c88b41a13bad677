// Pictures of the views, compared with approved ones. Drawn by EGL without a display. The comparison
// tolerates another driver's rounding, and a change in at most 0.2% of the picture. The pictures were
// approved with Debian 12's release of the font Inter. Other releases have other letter widths, so with
// those, text may shift a little, and no picture can be approved.
//
// To approve new ones: ACKBOARD_APPROVE=1 ackboard_gui_tests "[picture]"
#include "gui/app/picture.hpp"

#include <imgui.h>
#include <png.h>
#define XXH_INLINE_ALL
#include <xxhash.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <vector>

#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/source_files.hpp"

namespace ackboard::picture_test {
namespace {

constexpr int kFarOff = 48;            // of 255, in any channel
constexpr double kMostFarOff = 0.002;  // the share of pixels that may be far off
constexpr XXH64_hash_t kApprovedFont = 0xB9C1ECF5DA6EA76C;

XXH64_hash_t hash_of_font() {
  const std::string font = testing::file_text(ACKBOARD_FONT_DIR "/Inter-Regular.otf");
  REQUIRE_FALSE(font.empty());
  return XXH3_64bits(font.data(), font.size());
}

struct Picture {
  std::size_t width = 0, height = 0;
  std::vector<unsigned char> pixels;
};

Picture read_picture(const std::filesystem::path& file) {
  png_image image{};
  image.version = PNG_IMAGE_VERSION;
  REQUIRE(png_image_begin_read_from_file(&image, file.c_str()) != 0);
  image.format = PNG_FORMAT_RGB;
  Picture picture{image.width, image.height, std::vector<unsigned char>(PNG_IMAGE_SIZE(image))};
  REQUIRE(png_image_finish_read(&image, nullptr, picture.pixels.data(), 0, nullptr) != 0);
  return picture;
}

// Whether a pixel's color is far outside the range of colors within `reach` pixels in the other picture.
bool is_far_from_neighbors(const Picture& one, const Picture& other, std::size_t pixel, std::size_t reach) {
  const std::size_t x = pixel % one.width, y = pixel / one.width;
  for (std::size_t channel = 0; channel < 3; ++channel) {
    int least = 255, most = 0;
    for (std::size_t row = y - std::min(y, reach); row < std::min(y + reach + 1, one.height); ++row) {
      for (std::size_t column = x - std::min(x, reach); column < std::min(x + reach + 1, one.width);
           ++column) {
        const int value = other.pixels[3 * (row * one.width + column) + channel];
        least = std::min(least, value);
        most = std::max(most, value);
      }
    }
    const int own = one.pixels[3 * pixel + channel];
    if (own < least - kFarOff || own > most + kFarOff) return true;
  }
  return false;
}

double share_far_off(const Picture& a, const Picture& b, std::size_t reach = 0) {
  if (a.width != b.width || a.height != b.height) return 1;
  const std::size_t all = a.width * a.height;
  std::size_t far_off = 0;
  const unsigned char *one = a.pixels.data(), *other = b.pixels.data();
  for (std::size_t at = 0; at < 3 * all; at += 3) {
    if (one[at] == other[at] && one[at + 1] == other[at + 1] && one[at + 2] == other[at + 2]) continue;
    if (is_far_from_neighbors(a, b, at / 3, reach) || is_far_from_neighbors(b, a, at / 3, reach)) ++far_off;
  }
  return static_cast<double>(far_off) / static_cast<double>(all);
}

// The player as it is now, beside the approved picture of that name.
void check_picture(Player& player, int width, int height, const std::string& name) {
  const std::filesystem::path approved =
      std::filesystem::path(ACKBOARD_SOURCE_DIR) / "tests/gui/golden" / (name + ".png");
  const TemporaryFolder folder;
  const auto drawn = folder.path() / "drawn.png";
  const auto written = write_picture(player, width, height, drawn);
  if (!written) SKIP_TEST("no picture can be drawn here: " << written.error());
  if (std::getenv("ACKBOARD_APPROVE") != nullptr) {
    REQUIRE(hash_of_font() == kApprovedFont);
    std::filesystem::create_directories(approved.parent_path());
    std::filesystem::copy_file(drawn, approved, std::filesystem::copy_options::overwrite_existing);
  }
  INFO("drawn differs from approved: " << approved);
  const auto reach =
      static_cast<std::size_t>(hash_of_font() == kApprovedFont ? 0 : std::ceil(player.ui.scale));
  CHECK(share_far_off(read_picture(approved), read_picture(drawn), reach) <= kMostFarOff);
}

// What the command line would open, drawn at 1024x640.
void check_view(const std::string& name, const std::string& what, const std::string& view,
                const std::string& theme) {
  const ImGuiWithoutWindow imgui(1024, 640);
  Player player;
  player.settings.theme = theme;
  player.apply_settings();
  player.open(what);
  REQUIRE(player.session.is_open());
  if (!player.session.go_to_break()) player.session.cursor().go_to(player.session.cursor().end());
  player.show(view);
  if (what == kFirstStop) player.stage.end();
  check_picture(player, 1024, 640, name);
}

std::string scenario(const std::string& name) {
  return std::string(ACKBOARD_SOURCE_DIR) + "/scenarios/" + name + ".json";
}

}  // namespace

TEST_CASE("the pictures are as they were approved", "[player][picture]") {
  check_view("two-boards", scenario("mini-board"), "compare", "dark");
  check_view("story", scenario("mini-board"), "story", "light");
  check_view("first-stop", "start", "board", "dark");
  check_view("map", "poison", "levels", "dark");
  check_view("settings-of-a-part", scenario("charge-at-a-provider"), "editor", "dark");
  check_view("log", scenario("mini-board"), "log", "high-contrast");
}

// Drawing changes what ImGui knows of the pointer and its fonts, so each picture has a player of its own,
// which comes to the moment anew.
TEST_CASE("each moment of three levels is as it was approved, at each size", "[player][picture][stage]") {
  struct Size {
    int width, height;
    const char* theme;
  };
  const Size size = GENERATE(Size{390, 844, "dark"}, Size{1024, 768, "light"}, Size{1280, 720, "dark"},
                             Size{1920, 1080, "high-contrast"});
  if (kOneIn > 1 && size.width > 390) return;  // a sampled build checks only the smallest size
  struct StageMoment {
    const char* level;
    const char* name;
    void (*come)(Driver&);
  };
  static const auto come_to = [](Driver& driver, What what) {
    const BoardRun& run = driver.player.stage.run();
    for (const Beat& beat : driver.player.stage.film().beats()) {
      if (run.playback.entry(beat.entry).what != what) continue;
      driver.player.stage.go_to(beat.from + beat.lasts * 2 / 3);
      return;
    }
    FAIL("that does not happen here");
  };
  static constexpr StageMoment kMoments[] = {
      {"delivered-twice", "arrival", [](Driver& d) { d.player.open("delivered-twice"), d.pass(40s); }},
      {"delivered-twice", "harm",
       [](Driver& d) {
         d.player.open("delivered-twice"), d.pass(40s), d.click("lose answer 4"), d.pass(40s);
       }},
      {"delivered-twice", "build", [](Driver& d) { d.open_to_build("delivered-twice"); }},
      {"charged-once", "run",
       [](Driver& d) {
         d.open_to_build("charged-once"), d.build_solution(), d.click("next"), come_to(d, What::suppressed);
       }},
      {"charged-once", "crash",
       [](Driver& d) {
         d.open_to_build("charged-once"), d.build_solution(), d.click("next"), come_to(d, What::effect_done),
             d.key(Key::space), d.click("crash after 3"), come_to(d, What::rolled_back);
       }},
      {"charged-once", "verdict",
       [](Driver& d) { d.open_to_build("charged-once"), d.build_solution(), d.run_to_verdict(); }},
      {"somebody-elses-books", "build", [](Driver& d) { d.open_to_build("somebody-elses-books"); }},
      {"somebody-elses-books", "crash",
       [](Driver& d) {
         d.open_to_build("somebody-elses-books"), d.click("next"), come_to(d, What::rolled_back);
       }},
      {"somebody-elses-books", "missed",
       [](Driver& d) { d.open_to_build("somebody-elses-books"), d.run_to_verdict(); }},
  };
  for (const StageMoment& moment : kMoments) {
    Driver driver(static_cast<float>(size.width), static_cast<float>(size.height));
    driver.player.settings.theme = size.theme;
    driver.player.apply_settings();
    moment.come(driver);
    driver.player.notice.reset();
    if (driver.player.stage.act() == Act::verdict) driver.pass(2s);  // the stars arrive
    driver.player.stage.set_playing(driver.player.stage.is_playing());
    check_picture(driver.player, size.width, size.height,
                  "stage/" + std::string(moment.level) + "-" + moment.name + "-" +
                      std::to_string(size.width) + "x" + std::to_string(size.height));
  }
}

TEST_CASE("a picture with a message moved is told from the approved one", "[player][picture]") {
  const TemporaryFolder folder;
  Picture pictures[2];
  for (int at = 0; at < 2; ++at) {
    const ImGuiWithoutWindow imgui(1024, 640);
    Player player;
    player.open(scenario("mini-board"));
    player.session.cursor().go_to(kStart + 601ms + std::chrono::microseconds(at == 0 ? 50 : 240));
    const auto file = folder.path() / (std::to_string(at) + ".png");
    const auto written = write_picture(player, 1024, 640, file);
    if (!written) SKIP_TEST("no picture can be drawn here: " << written.error());
    pictures[at] = read_picture(file);
  }
  CHECK(share_far_off(pictures[0], pictures[1]) > 0.0003);
}

TEST_CASE("a picture may move only as far as the comparison reaches", "[player][picture]") {
  const Picture approved = read_picture(ACKBOARD_SOURCE_DIR "/tests/gui/golden/story.png");
  const auto moved_by = [&](std::ptrdiff_t pixels) {
    Picture moved = approved;
    std::ranges::rotate(moved.pixels, moved.pixels.begin() + 3 * pixels);
    return moved;
  };
  for (const int reach : {0, 1, 2}) {
    CHECK(share_far_off(approved, moved_by(reach), static_cast<std::size_t>(reach)) <= kMostFarOff);
    CHECK(share_far_off(approved, moved_by(reach + 1), static_cast<std::size_t>(reach)) > kMostFarOff);
  }
}

TEST_CASE("two moments of one level differ in the largest pictures too", "[player][picture]") {
  const std::string level = ACKBOARD_SOURCE_DIR "/tests/gui/golden/stage/charged-once";
  const Picture run = read_picture(level + "-run-1920x1080.png");
  CHECK(share_far_off(run, read_picture(level + "-crash-1920x1080.png"), 2) > kMostFarOff);
}

}  // namespace ackboard::picture_test
