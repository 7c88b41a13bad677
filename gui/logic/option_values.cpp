// Validates the options of the player, whether they come from a command line or from a page's address.
#include <algorithm>
#include <charconv>
#include <expected>
#include <sstream>

#include "gui/logic/command_line.hpp"
#include "gui/logic/settings.hpp"
#include "gui/logic/texts.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

bool read_size(const std::string& text, int& width, int& height) {
  const char* const end = text.data() + text.size();
  const auto [cross, fault] = std::from_chars(text.data(), end, width);
  if (fault != std::errc{} || cross == end || *cross != 'x') return false;
  const auto [last, other_fault] = std::from_chars(cross + 1, end, height);
  return other_fault == std::errc{} && last == end && width >= 320 && height >= 240 && width <= 16384 &&
         height <= 16384;
}

std::optional<double> read_scale(const std::string& text) {
  std::istringstream stream(text);
  stream.imbue(std::locale::classic());
  double scale = 0;
  stream >> scale;
  if (!stream || !stream.eof() || scale < kLeastScale || scale > kMostScale) return std::nullopt;
  return scale;
}

bool is_view(std::string_view name) {
  for (std::string_view rest = kViews; !rest.empty();) {
    const std::size_t end = std::min(rest.find(", "), rest.size());
    if (rest.substr(0, end) == name) return true;
    rest.remove_prefix(std::min(end + 2, rest.size()));
  }
  return false;
}

}  // namespace

std::expected<CommandLine, std::string> read_options(const OptionValues& given) {
  CommandLine line;
  const auto text = [&](const char* name) { return given.count(name) != 0 ? given.at(name) : std::string(); };
  line.what = text("what");
  line.variant = text("variant");
  line.picture = text("screenshot");
  if (given.count("screenshot") != 0 && line.picture.empty())
    return std::unexpected(say("--screenshot: expected the name of a file"));
  line.asks_for_help = given.count("help") != 0;
  line.asks_for_version = given.count("version") != 0;
  line.at_break = text("at") == "break";
  if (given.count("at") != 0 && !line.at_break) {
    const auto at = parse_duration(text("at"));
    if (!at) return std::unexpected(say("--at {1}: expected a time such as 2.5s, or break", {text("at")}));
    line.at = kStart + *at;
  }
  if (given.count("size") != 0 && !read_size(text("size"), line.width, line.height)) {
    return std::unexpected(say(
        "--size {1}: expected a width and a height in pixels, from 320x240 to 16384x16384, such as 1280x720",
        {text("size")}));
  }
  if (given.count("scale") != 0) {
    line.scale = read_scale(text("scale"));
    if (!line.scale)
      return std::unexpected(say("--scale {1}: expected a number from 0.75 to 3", {text("scale")}));
  }
  line.theme = text("theme");
  if (given.count("theme") != 0 && !is_theme(line.theme))
    return std::unexpected(say("--theme {1}: expected dark, light or high-contrast", {line.theme}));
  line.view = text("view");
  if (given.count("view") != 0 && !is_view(line.view))
    return std::unexpected(say("--view {1}: expected one of {2}", {line.view, kViews}));
  return line;
}

}  // namespace ackboard
