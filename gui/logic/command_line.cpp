#include "gui/logic/command_line.hpp"

#include <boost/program_options.hpp>
#include <expected>
#include <sstream>

#include "gui/logic/texts.hpp"

namespace ackboard {
namespace {

namespace options = boost::program_options;

options::options_description visible_options() {
  options::options_description all(say("Options"), 78, 46);
  const auto add = [&all](const char* name, const char* value, const std::string& words) {
    if (value == nullptr) {
      all.add_options()(name, words.c_str());
    } else {
      all.add_options()(name, options::value<std::string>()->value_name(value), words.c_str());
    }
  };
  add("at", "TIME",
      say("open paused at this time (2.5s), or at the event that breaks the first goal (break)"));
  add("variant", "NAME", say("select this variant of the file"));
  add("size", "WxH", say("of the window or the picture, such as 1280x720"));
  add("scale", "S", say("of the interface, 0.75 to 3; else the monitor's own"));
  add("theme", "NAME", say("dark, light or high-contrast"));
  add("view", "NAME", say("what to show: {1}", {kViews}));
  add("screenshot", "FILE", say("write a picture (PNG) and end; needs no display"));
  add("help,h", nullptr, say("this text"));
  add("version", nullptr, say("the version"));
  return all;
}

}  // namespace

std::expected<CommandLine, std::string> read_command_line(const std::vector<std::string>& words) {
  options::options_description all = visible_options();
  all.add_options()("what", options::value<std::string>());
  options::positional_options_description places;
  places.add("what", 1);
  try {
    options::variables_map given;
    options::store(options::command_line_parser(words).options(all).positional(places).run(), given);
    OptionValues values;
    for (const auto& [name, value] : given) {
      const auto* text = boost::any_cast<std::string>(&value.value());
      values[name] = text != nullptr ? *text : std::string();
    }
    return read_options(values);
  } catch (const options::error& fault) {
    return std::unexpected(fault.what());
  }
}

std::string command_line_help() {
  std::ostringstream text;
  text << say("usage: ackboard-player [FILE | LEVEL | LINK | CODE] [OPTIONS]") << "\n\n"
       << say("Opens a scenario file, a level, or a shared link or code. The default is the ID check on a "
              "first launch, and later the map.")
       << "\n"
       << say("In the player, F1 lists all keys, and I switches a scenario's ID check on and off.") << "\n\n"
       << visible_options() << "\n"
       << say("Examples:")
       << "\n  ackboard-player scenarios/mini-board.json --at break\n"
          "  ackboard-player poison --theme light\n"
          "  ackboard-player scenarios/poison.json --variant no-limit --screenshot poison.png\n";
  return text.str();
}

}  // namespace ackboard
