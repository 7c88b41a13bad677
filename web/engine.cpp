// The engine for pages and for programs in JavaScript (ackboard.js): a scenario and options in, JSON out.
//
// Each call is a command of `ackboard` with --format json, its options in an object instead of on a command
// line, and the scenario on its standard input. So what it answers, and what it says of wrong input, is the
// command's, byte for byte.
#include <emscripten.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <exception>
#include <functional>
#include <new>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "cli/commands.hpp"
#include "cli/json.hpp"
#include "cli/problems.hpp"
#include "io/text/nearest.hpp"

// There are no files here; emscripten would say of each name that it is there.
extern "C" int stat(const char*, struct stat*) {
  errno = ENOENT;
  return -1;
}

namespace ackboard {
namespace {

// Said to the page as it is.
struct WrongOption {
  std::string message;
  std::string nearest;
};

std::string text_of(const Json& value) { return value.is_string() ? value.get<std::string>() : value.dump(); }

// The members of an object of options, by name: each is taken once, and what nobody knows is refused.
class Options {
 public:
  explicit Options(const char* text) : json_(Json::parse(text, nullptr, false)) {
    if (!json_.is_object()) throw WrongOption{"the options are no object", ""};
  }

  template <class Value>
  void take(std::string_view name, const char* expected, Value& into) {
    known_.push_back(name);
    const auto found = json_.find(name);
    if (found == json_.end() || found->is_null()) return;
    try {
      into = found->get<Value>();
    } catch (const Json::exception&) {
      refuse(name, *found, expected);
    }
  }
  void take_count(std::string_view name, std::uint64_t least, std::uint64_t most, std::uint64_t& into) {
    known_.push_back(name);
    const auto found = json_.find(name);
    if (found == json_.end() || found->is_null()) return;
    const bool is_count =
        found->is_number_unsigned() ||
        (found->is_number_float() && found->get<double>() >= 0 && found->get<double>() < 9e15);
    if (is_count) into = found->get<std::uint64_t>();
    if (is_count && into >= least && into <= most && static_cast<double>(into) == found->get<double>())
      return;
    refuse(name, *found, "a whole number from " + std::to_string(least) + " to " + std::to_string(most));
  }
  // Those of all commands that read a scenario.
  void take(ReadOptions& read) {
    take("variants", "a list of names", read.variants);
    std::uint64_t seed = 0;
    const bool states_seed = json_.contains("seed");
    take_count("seed", 0, UINT64_MAX, seed);
    if (states_seed) read.seed = seed;
    Json set = Json::object();
    take("set", "an object of dotted paths and values", set);
    if (!set.is_object()) refuse("set", set, "an object of dotted paths and values");
    for (const auto& [path, value] : set.items()) read.set.emplace_back(path, text_of(value));
  }
  void end() const {
    for (const auto& [name, value] : json_.items()) {
      if (std::find(known_.begin(), known_.end(), name) != known_.end()) continue;
      throw WrongOption{"there is no option \"" + name + "\"", nearest_name(name, known_)};
    }
  }

 private:
  [[noreturn]] static void refuse(std::string_view name, const Json& value, const std::string& expected) {
    throw WrongOption{std::string(name) + ": " + value.dump() + " is not " + expected, ""};
  }

  Json json_;
  std::vector<std::string_view> known_;
};

ExitStatus run(Options& options, Console& console) {
  RunArguments arguments;
  arguments.files = {"-"};
  arguments.format = Format::json;
  options.take(arguments.read);
  options.take_count("seeds", 1, 1'000'000, arguments.seeds);
  options.take("film", "true or false", arguments.film);
  options.end();
  return run_files(arguments, console);
}

// Pages that only run boards take an engine without the rest: it is two thirds as large.
#ifndef ACKBOARD_RUNS_ONLY

ExitStatus search(Options& options, Console& console) {
  SearchArguments arguments;
  arguments.files = {"-"};
  arguments.format = Format::json;
  arguments.threads = 1;
  options.take(arguments.read);
  std::uint64_t faults = arguments.most_faults;
  options.take_count("faults", 1, kMostFaults, faults);
  arguments.most_faults = static_cast<std::uint32_t>(faults);
  std::vector<std::string> kinds;
  options.take("kinds", "a list of kinds of faults", kinds);
  if (!kinds.empty()) {
    std::string names;
    for (const std::string& kind : kinds) names += (names.empty() ? "" : ",") + kind;
    Parsed<FaultKinds> parsed = parse_fault_kinds(names);
    if (!parsed) throw WrongOption{"kinds: " + parsed.sentence, ""};
    arguments.kinds = std::move(*parsed.value);
    arguments.kinds_together.clear();
  }
  options.take("withFaults", "true or false", arguments.keeps_faults);
  std::uint64_t schedules = 0;
  options.take_count("maxSchedules", 1, 1'000'000'000'000, schedules);
  if (schedules > 0) arguments.most_schedules = schedules;
  options.end();
  return search_file(arguments, console);
}

ExitStatus explain(Options& options, Console& console) {
  ExplainArguments arguments;
  arguments.file = "-";
  arguments.format = Format::json;
  options.take(arguments.read);
  std::uint64_t job = 0;
  options.take_count("job", 1, UINT32_MAX, job);
  if (job > 0) arguments.job = static_cast<std::uint32_t>(job);
  options.end();
  return explain_file(arguments, console);
}

ExitStatus levels(Options& options, Console& console) {
  options.end();
  return list_levels(Format::json, console);
}

ExitStatus level(Options& options, Console& console) {
  ShowArguments arguments{.level = "1", .parts = {}, .scenario = false, .format = Format::json};
  options.take("level", "a name", arguments.level);
  std::uint64_t hint = 0;
  options.take_count("hint", 1, 3, hint);
  arguments.parts.hint = static_cast<std::size_t>(hint);
  options.take("solution", "true or false", arguments.parts.solution);
  options.end();
  return show_level(arguments, console);
}

// The board is the scenario, or a code.
ExitStatus judge(Options& options, Console& console) {
  LevelsCheckArguments arguments;
  arguments.board = "-";
  arguments.format = Format::json;
  options.take("level", "a name", arguments.level);
  options.take("code", "the code of a board", arguments.board);
  options.end();
  return check_board(arguments, console);
}

#endif

struct Call {
  std::string_view name;
  ExitStatus (*answer)(Options&, Console&);
};
constexpr Call kCalls[] = {
    {"run", run},
#ifndef ACKBOARD_RUNS_ONLY
    {"search", search}, {"explain", explain}, {"levels", levels}, {"level", level}, {"judge", judge},
#endif
};

void answer(std::string_view name, const char* options, Console& console) {
  const auto* call =
      std::find_if(std::begin(kCalls), std::end(kCalls), [&](const Call& each) { return each.name == name; });
  try {
    if (call == std::end(kCalls)) throw WrongOption{"there is no call " + std::string(name), ""};
    Options read(options);
    call->answer(read, console);
  } catch (const WrongOption& wrong) {
    report_bad_input(wrong.message, wrong.nearest, Format::json, console);
  } catch (const std::bad_alloc&) {
    write_json(console.out, problems_json({}, {too_little_memory()}));
  } catch (const std::exception& fault) {
    write_json(console.out,
               problems_json({}, {{{}, "", std::string("internal fault: ") + fault.what(), ""}}));
  }
}

}  // namespace
}  // namespace ackboard

// The answer stays until the next call.
extern "C" EMSCRIPTEN_KEEPALIVE const char* ackboard_call(const char* name, const char* scenario,
                                                          const char* options) {
  static std::string text;
  std::istringstream in(scenario);
  std::ostringstream out;
  std::ostringstream error;
  ackboard::Console console{in, out, error};
  ackboard::answer(name, options, console);
  text = std::move(out).str();
  return text.c_str();
}

extern "C" EMSCRIPTEN_KEEPALIVE const char* ackboard_version() { return ackboard::kEngine; }
