// Links that hold a whole scenario.
#define XXH_INLINE_ALL
#include <imgui_internal.h>
#include <xxhash.h>

#include <random>

#include "gui/logic/board_link.hpp"
#include "gui/logic/deflate.hpp"
#include "io/files/embedded.hpp"
#include "levels/level/board_code.hpp"
#include "tests/gui/driver.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::links_test {
namespace {

// Builds a code with a correct checksum around any length and stream.
std::string forged(std::uint32_t size, const std::vector<std::uint8_t>& stream) {
  std::vector<std::uint8_t> bytes;
  const auto append = [&](std::uint32_t number) {
    for (int shift = 24; shift >= 0; shift -= 8) bytes.push_back(static_cast<std::uint8_t>(number >> shift));
  };
  append(size);
  bytes.insert(bytes.end(), stream.begin(), stream.end());
  append(XXH32(bytes.data(), bytes.size(), 0));
  return "ABS1_" + base64url(bytes);
}

bool is_refused_as(std::string_view code, std::string_view words) {
  const auto decoded = decode_scenario(code);
  return !decoded && decoded.error().find(words) != std::string::npos;
}

std::string noise(std::size_t size) {
  std::minstd_rand random(1);  // NOLINT(bugprone-random-generator-seed): the test must repeat
  std::string text;
  while (text.size() < size) text += static_cast<char>('a' + random() % 26);
  return text;
}

}  // namespace

TEST_CASE("every template fits into a link of 2,000 characters", "[player][links]") {
  for (const EmbeddedFile& file : design_files()) {
    INFO(file.name);
    const std::string code = scenario_code({"a variant", std::string(file.text)}).value();
    CHECK(code.size() < 2000);
    const SharedScenario shared = decode_scenario(code).value();
    CHECK(shared.variant == "a variant");
    CHECK(shared.text == file.text);
  }
}

TEST_CASE("a link that zlib wrote by the documented format opens with its variant", "[player][links]") {
  const std::string code =
      "ABS1_AAABNnjabZDdCsIwDIV9lJFrb8Q7X0VEMlehdk1qVjek9N1N5mAOvEu_c05-mifeFRidDJ4JTs1h3wBhdFpC8kSuAyU"
      "to3SKCrwGtc5V8GRoIWp6cGvKsVpAODjZ-BY0q0hhoyV8R0f5moRH35nLbL2nYB3PBe7CcTMs809PfWsy8417oxifyeassdW"
      "35GyBv6mL0hHFI-XvmUz2F8X2yRPPZa0fq4BhDzNkXIs";
  const std::string wrapped =
      "<https://example.org/play.html#" + code.substr(0, 50) + "\r\n" + code.substr(50) + ">.";
  for (const std::string& text :
       {code, "#" + code, "https://example.org/play.html?embed=1#" + code, wrapped}) {
    Driver driver;
    driver.player.open(text);
    CHECK(driver.player.session.name() == "pinned");
    CHECK(driver.player.session.variant() == "two");
  }
}

TEST_CASE("every truncation and every wrong character of a link is refused", "[player][links]") {
  const std::string code = scenario_code({"", R"({"version": 1, "name": "short"})"}).value();
  for (std::size_t at = kScenarioCodeStart.size(); at < code.size(); ++at) {
    CHECK(is_refused_as(code.substr(0, at), "damaged"));
    std::string changed = code;
    changed[at] = changed[at] == 'A' ? 'B' : 'A';
    CHECK(is_refused_as(changed, "damaged"));
  }
  CHECK(is_refused_as("ABS2_" + code.substr(5), "another version"));
  CHECK(is_refused_as("abs1_" + code.substr(5), "damaged"));
}

TEST_CASE("a link with a correct checksum cannot inflate beyond the limit", "[player][links]") {
  const std::vector<std::uint8_t> bomb = deflated(std::string(kLargestSharedScenario + 1, '\0'));
  CHECK(is_refused_as(forged(kLargestSharedScenario + 1, bomb), "too large"));
  CHECK(is_refused_as(forged(UINT32_MAX, bomb), "too large"));
  CHECK(is_refused_as(forged(kLargestSharedScenario, bomb), "damaged"));
  CHECK(is_refused_as(forged(0, bomb), "damaged"));
  CHECK(is_refused_as("ABS1_" + std::string(kLongestScenarioCode, 'A'), "too large"));
  CHECK(is_refused_as(forged(4, deflated("text")), "damaged"));  // it has no variant

  // A broken stream may decode to another text, but never to one of another length.
  const std::string payload = '\0' + std::string(design_files()[0].text.substr(0, 300));
  const std::vector<std::uint8_t> stream = deflated(payload);
  for (std::size_t at = 0; at < stream.size(); ++at) {
    std::vector<std::uint8_t> broken = stream;
    broken[at] ^= 0x14U;
    const auto decoded = decode_scenario(forged(301, broken));
    CHECK((!decoded || decoded->variant.size() + decoded->text.size() == 300));
  }
}

TEST_CASE("no code is made that could not be opened", "[player][links]") {
  CHECK(scenario_code({"", noise(40'000)}));
  CHECK_FALSE(scenario_code({"", noise(90'000)}));
  CHECK_FALSE(scenario_code({"", std::string(kLargestSharedScenario, ' ')}));
}

TEST_CASE("Share copies a board, and Ctrl+V opens it in another player", "[player][links]") {
  std::string copied, document;
  const std::string url = GENERATE(as<std::string>(), "", "https://example.org/play.html");
  {
    Driver driver;
    driver.open_bench();
    driver.player.player_url = url;
    driver.player.session.flip(Switch::id_check);
    driver.player.share();
    copied = ImGui::GetClipboardText();
    document = document_text(driver.player.session.edits().document());
  }
  CHECK(copied.starts_with(url.empty() ? "ABS1_" : url + "#ABS1_"));
  Driver driver;
  driver.open_to_build("2");
  ImGui::SetClipboardText(copied.c_str());
  driver.key(static_cast<Key>('V'), true);
  CHECK(driver.player.levels.level() == nullptr);
  CHECK(document_text(driver.player.session.edits().document()) == document);
}

TEST_CASE("a link asks before it replaces edits, and a bad link changes nothing", "[player][links]") {
  Driver driver;
  driver.player.open_text(design_files()[0].text, "mine.json");
  const std::string link = driver.player.link().value(), name = driver.player.session.name();
  driver.player.open_code(scenario_code({"", "no JSON"}).value());
  CHECK(driver.player.notice->words.starts_with("This board cannot be opened"));
  driver.player.session.set_value({"summary"}, string_node("Edited."), "summary");
  driver.player.open_code(link.substr(0, link.size() / 2));
  CHECK(driver.player.notice->words.find("cut off") != std::string::npos);
  CHECK(driver.player.overlay == Overlay::none);
  driver.player.open_code(link);
  CHECK(driver.player.overlay == Overlay::unsaved);
  CHECK(driver.player.session.name() == name);
  CHECK(driver.player.session.edits().can_undo());
}

TEST_CASE("a link to a level opens it, and its greeting stays in the top bar", "[player][links]") {
  Driver driver(GENERATE(360.0F, 1280.0F), 740);
  driver.player.open("https://example.org/play.html?level=poison&embed=1");
  driver.frames(2);
  REQUIRE(driver.player.session.name() == "poison");
  const std::string link = "play.html" + driver.player.link().value();
  driver.player.open("1");
  driver.player.open(link);
  driver.frames(3);
  CHECK(driver.player.session.name() == "poison");
  const ImGuiWindow* greeting = ImGui::FindWindowByName("Notice");
  REQUIRE(greeting != nullptr);
  CHECK(greeting->Pos.y + greeting->Size.y <= driver.player.ui.px(52));
}

}  // namespace ackboard::links_test
