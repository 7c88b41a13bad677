#include "gui/logic/settings.hpp"

#include <algorithm>
#include <array>
#include <expected>
#include <sstream>
#include <string_view>

#include "gui/logic/clock.hpp"
#include "gui/logic/texts.hpp"
#include "io/files/whole_file.hpp"

namespace ackboard {
namespace {

struct SettingLine {
  std::string name, value;
};

// Reads "name = value" lines, in which "#" begins a comment. Boost's parser would add 3% to the browser's
// download.
std::vector<SettingLine> setting_lines(const std::string& text) {
  const auto without_spaces = [](std::string part) {
    part.erase(part.find_last_not_of(" \t\r") + 1);
    return part.erase(0, part.find_first_not_of(" \t"));
  };
  std::vector<SettingLine> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) {
    line = without_spaces(line.substr(0, line.find('#')));
    const std::size_t sign = line.find('=');
    if (!line.empty())
      lines.push_back({without_spaces(line.substr(0, sign)),
                       sign == std::string::npos ? "" : without_spaces(line.substr(sign + 1))});
  }
  return lines;
}

constexpr std::array<std::string_view, 3> kThemes{"dark", "light", "high-contrast"};
constexpr std::string_view kWatch = "watch";

constexpr std::string_view kSystemLanguage = "system";

bool is_language(std::string_view code) {
  const std::vector<std::string_view> all = languages();
  return std::find(all.begin(), all.end(), code) != all.end();
}

std::string language_list() {
  std::string list;
  for (const std::string_view code : languages()) list += (list.empty() ? "" : ", ") + std::string(code);
  return list;
}

std::optional<double> number_in(const std::string& text) {
  std::istringstream stream(text);
  stream.imbue(std::locale::classic());
  double number = 0;
  stream >> number;
  if (!stream || !(stream >> std::ws).eof()) return std::nullopt;
  return number;
}

std::string number_text(double number) {
  std::ostringstream stream;
  stream.imbue(std::locale::classic());
  stream << number;
  return stream.str();
}

bool take_number(const std::string& text, double least, double most, double& into) {
  const std::optional<double> number = number_in(text);
  if (!number || *number < least || *number > most) return false;
  into = *number;
  return true;
}

bool take_size(const std::string& text, int least, int& into) {
  double number = 0;
  if (!take_number(text, least, 16384, number)) return false;
  into = static_cast<int>(number);
  return true;
}

// Values one by one, so that one that is wrong costs only itself.
void take_all(const std::vector<SettingLine>& lines, ReadSettings& read) {
  Settings& settings = read.settings;
  std::vector<std::string> known;
  // `accept` stores a text and returns true, if the text is a value of the setting.
  const auto take = [&](const std::string& name, const std::string& expected, const auto& accept) {
    known.push_back(name);
    for (const SettingLine& line : lines) {
      if (line.name != name || accept(line.value)) continue;
      read.complaints.push_back(say("{1} = {2}: expected {3}", {name, line.value, expected}));
    }
  };
  take("scale", say("monitor, or 0.75 to 3"), [&](const std::string& text) {
    if (text == "monitor") settings.scale = 0;
    return text == "monitor" || take_number(text, kLeastScale, kMostScale, settings.scale);
  });
  take("theme", say("dark, light or high-contrast"), [&](const std::string& text) {
    if (is_theme(text)) settings.theme = text;
    return is_theme(text);
  });
  take("reduced-motion", say("yes or no"), [&](const std::string& text) {
    settings.reduced_motion = text == "yes";
    return text == "yes" || text == "no";
  });
  take("language", say("system, or one of {1}", {language_list()}), [&](const std::string& text) {
    const bool is_one = text == kSystemLanguage || is_language(text);
    if (is_one) settings.language = text;
    return is_one;
  });
  take("speed", say("watch, or 0.1 to 1000"), [&](const std::string& text) {
    double speed = 1;
    if (text == kWatch) settings.speed.reset();
    if (text == kWatch) return true;
    if (!take_number(text, kSlowest, kFastest, speed)) return false;
    settings.speed = speed;
    return true;
  });
  take("width", say("1024 or more"),
       [&](const std::string& text) { return take_size(text, 320, settings.width); });
  take("height", say("640 or more"),
       [&](const std::string& text) { return take_size(text, 240, settings.height); });
  for (const SettingLine& line : lines) {
    if (std::find(known.begin(), known.end(), line.name) != known.end()) continue;
    read.complaints.push_back(say("there is no setting named {1}", {line.name}));
  }
}

}  // namespace

bool is_theme(const std::string& name) {
  return std::find(kThemes.begin(), kThemes.end(), name) != kThemes.end();
}

ReadSettings parse_settings(const std::string& text) {
  ReadSettings read;
  take_all(setting_lines(text), read);
  return read;
}

ReadSettings read_settings(const std::filesystem::path& file) {
  const std::optional<std::string> text = read_whole_file(file);
  return text ? parse_settings(*text) : ReadSettings{};
}

std::string settings_text(const Settings& settings) {
  std::string text = "# Settings of ackboard-player. Written by it; may be edited while it does not run.\n";
  text += "scale = " + (settings.scale > 0 ? number_text(settings.scale) : "monitor") + "\n";
  text += "theme = " + settings.theme + "\n";
  text += std::string("reduced-motion = ") + (settings.reduced_motion ? "yes" : "no") + "\n";
  text += "language = " + settings.language + "\n";
  text += "speed = " + (settings.speed ? number_text(*settings.speed) : std::string(kWatch)) + "\n";
  text += "width = " + std::to_string(settings.width) + "\n";
  text += "height = " + std::to_string(settings.height) + "\n";
  return text;
}

Settings with_changes(Settings kept, const Settings& before, const Settings& now) {
  if (now.scale != before.scale) kept.scale = now.scale;
  if (now.theme != before.theme) kept.theme = now.theme;
  if (now.reduced_motion != before.reduced_motion) kept.reduced_motion = now.reduced_motion;
  if (now.language != before.language) kept.language = now.language;
  if (now.speed != before.speed) kept.speed = now.speed;
  if (now.width != before.width) kept.width = now.width;
  if (now.height != before.height) kept.height = now.height;
  return kept;
}

std::expected<void, std::string> write_settings(const std::filesystem::path& file, const Settings& settings) {
  return write_whole_file(file, settings_text(settings), FileKind::own);
}

}  // namespace ackboard
