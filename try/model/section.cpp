#include "try/model/section.hpp"

#include <algorithm>
#include <cctype>
#include <string_view>

#include "io/json/json.hpp"
#include "io/text/nearest.hpp"
#include "io/text/unit_text.hpp"
#include "try/core/timeouts.hpp"
#include "try/kinds.hpp"
#include "try/model/required.hpp"
#include "try/services/mock/response_file.hpp"

namespace ackboard::trial {
namespace {

class SectionReader {
 public:
  SectionReader(const Node& file, TrialOptions& options) : file_(file), options_(options) {}

  std::vector<Problem> read() {
    const Node* const section = file_.find("try");
    if (section == nullptr) {
      add({}, "try", "the scenario has no \"try\" member, which says how to test your consumer");
    } else if (expect(*section, Node::Kind::object, "try")) {
      for (const Member& member : section->members) read_member(member);
    }
    return std::move(problems_);
  }

 private:
  void add(ackboard::Place place, std::string path, std::string message, std::string nearest = "") {
    problems_.push_back({place, std::move(path), std::move(message), std::move(nearest)});
  }

  bool expect(const Node& value, Node::Kind kind, const std::string& path) {
    if (value.kind == kind) return true;
    add(value.place, path,
        "expected " + std::string(kind_text(kind)) + ", found " + std::string(kind_text(value.kind)));
    return false;
  }

  void read_member(const Member& member) {
    const std::string path = "try." + member.name;
    std::vector<std::string_view> known{"replicas"};
    for (const OptionSpec& text : text_options()) {
      known.push_back(text.name);
      if (text.name != member.name) continue;
      std::string& value = options_.settings[member.name];
      if (text.form == OptionSpec::Form::pairs) {
        read_pairs(member, path);
      } else if (text.form == OptionSpec::Form::hosts) {
        read_hosts(member, path);
      } else if (text.form == OptionSpec::Form::flag) {
        if (expect(member.value, Node::Kind::boolean, path) && member.value.boolean) value = "true";
      } else if (text.name == "sequence" && member.value.kind == Node::Kind::array) {
        if (value.empty()) value = json_of(member.value).dump();
      } else if (text.value_name == "JSON" &&
                 (member.value.kind == Node::Kind::object ||
                  (text.name == "payload" && member.value.kind == Node::Kind::array))) {
        if (value.empty()) value = document_text(member.value);
        if (text.name == "contract") check_contract(member.value);
      } else if (expect(member.value, Node::Kind::string, path) && value.empty()) {
        value = member.value.text;
        if (value.empty() && text.name == "payload") add(member.value.place, path, kEmptyPayload);
      }
      return;
    }
    if (member.name == "jobs") {
      read_count(member.value, path, 100, options_.jobs);
    } else if (member.name == "replicas") {
      read_count(member.value, path, 2, options_.replicas);
    } else if (member.name == "parallel") {
      read_count(member.value, path, kMostCopies, options_.copies);
    } else if (member.name == "strict") {  // stored files have it, and every trial now makes its check
      expect(member.value, Node::Kind::boolean, path);
    } else if (member.name == "part") {
      read_part(member.value, path);
    } else if (member.name == "environment") {
      read_environment(member.value, path);
    } else if (member.name == kRequired) {
      read_required(member.value, path);
    } else if (member.name == "faults") {
      read_count(member.value, path, 2, options_.most_faults);
    } else if (member.name == "wait" || member.name == "budget") {
      read_time(member.value, path, member.name == "wait" ? options_.wait : options_.budget);
    } else if (member.name == "watch") {
      options_.watch = {};  // replaces the default; the command applies its flag afterwards
      read_time(member.value, path, options_.watch);
    } else if (member.name == "command" || member.name == "allow_hosts") {
      read_words(member.value, path, member.name == "command" ? options_.command : options_.allowed_hosts);
    } else {
      known.insert(known.end(), {"jobs", "part", "environment", "faults", "wait", "watch", "budget",
                                 "command", "allow_hosts", "parallel", kRequired});
      add(member.place, path, "there is no such member", nearest_name(member.name, known));
    }
  }

  void check_contract(const Node& value) {
    Contract unused;
    for (Problem& problem : read_contract(value, unused))
      add(problem.place, "try." + problem.path, std::move(problem.message), std::move(problem.nearest));
  }

  void read_count(const Node& value, const std::string& path, std::int64_t most, std::uint32_t& count) {
    if (!expect(value, Node::Kind::integer, path)) return;
    if (value.integer < 1 || value.integer > most) {
      add(value.place, path, "expected a number from 1 to " + std::to_string(most));
    } else {
      count = static_cast<std::uint32_t>(value.integer);
    }
  }

  void read_time(const Node& value, const std::string& path, std::chrono::milliseconds& time) {
    if (!expect(value, Node::Kind::string, path)) return;
    const auto parsed = parse_duration(value.text);
    if (!parsed) add(value.place, path, parsed.error());
    if (parsed && time.count() == 0) time = std::chrono::duration_cast<std::chrono::milliseconds>(*parsed);
  }

  void read_words(const Node& value, const std::string& path, std::vector<std::string>& words) {
    if (!expect(value, Node::Kind::array, path)) return;
    const bool is_given = !words.empty();
    for (const Node& word : value.items) {
      if (expect(word, Node::Kind::string, path) && !is_given) words.push_back(word.text);
    }
  }

  void read_required(const Node& value, const std::string& path) {
    if (!expect(value, Node::Kind::array, path)) return;
    for (const Node& entry : value.items) {
      if (is_required_entry(entry.text)) {
        add_required(options_, entry.text);
      } else {
        add(entry.place, path,
            R"(expected an option without its value, such as "--headers" or "--env API_TOKEN", or "command")");
      }
    }
  }

  // A flag with the same name overrides a pair.
  void read_pairs(const Member& option, const std::string& path) {
    if (!expect(option.value, Node::Kind::object, path)) return;
    const auto given = options_.pairs(option.name);
    for (const Member& pair : option.value.members) {
      const bool is_given =
          std::any_of(given.begin(), given.end(), [&](const auto& each) { return each.first == pair.name; });
      if (!is_pair_name(pair.name, option.name))
        add(pair.place, path, "a name must consist of letters, digits and underscores");
      const bool is_plain = pair.value.kind == Node::Kind::integer || pair.value.kind == Node::Kind::boolean;
      if ((is_plain || expect(pair.value, Node::Kind::string, path + "." + pair.name)) && !is_given)
        options_.add_pair(option.name,
                          pair.name + "=" + (is_plain ? json_of(pair.value).dump() : pair.value.text));
    }
  }

  // An object by host, or what the command line takes: one HOST[=FILE] or an array of them.
  void read_hosts(const Member& option, const std::string& path) {
    const auto given = options_.pairs(option.name);
    const auto add_host = [&](ackboard::Place place, const std::string& text) {
      const std::string host = text.substr(0, text.find('='));
      if (const auto checked = check_mock_host(host); !checked) return add(place, path, checked.error());
      if (std::ranges::none_of(given, [&](const auto& each) { return each.first == host; }))
        options_.add_pair(option.name, host == text ? text + "=" : text);
    };
    if (option.value.kind == Node::Kind::string) return add_host(option.value.place, option.value.text);
    for (const Node& item : option.value.items) {
      if (expect(item, Node::Kind::string, path)) add_host(item.place, item.text);
    }
    if (option.value.kind == Node::Kind::array || !expect(option.value, Node::Kind::object, path)) return;
    for (const auto& [host, place, value] : option.value.members) {
      if (value.kind == Node::Kind::boolean) {
        if (value.boolean) add_host(place, host);
      } else if (value.kind == Node::Kind::object) {
        ApiFile unused;
        for (Problem& problem : read_responses(value, unused))
          add(problem.place, path, std::move(problem.message), std::move(problem.nearest));
        const std::string exact = document_text(value), compact = json_of(value).dump();
        const bool keeps_numbers = document_text(parse_document(compact).root.value_or(Node{})) == exact;
        add_host(place, host + "=" + (keeps_numbers ? compact : exact));
      } else if (expect(value, Node::Kind::string, path)) {
        add_host(place, host + "=" + value.text);
      }
    }
  }

  // Of the board, so that a reader knows what the consumer stands for.
  void read_part(const Node& value, const std::string& path) {
    if (!expect(value, Node::Kind::string, path)) return;
    options_.part = value.text;
    const Node* const board = file_.find("board");
    if (board == nullptr || board->find(value.text) != nullptr) return;
    std::vector<std::string_view> names;
    for (const Member& part : board->members) names.push_back(part.name);
    add(value.place, path, "the board has no component with this name", nearest_name(value.text, names));
  }

  void read_environment(const Node& value, const std::string& path) {
    if (!expect(value, Node::Kind::object, path)) return;
    for (const Member& variable : value.members) {
      const bool is_said = std::any_of(options_.environment.begin(), options_.environment.end(),
                                       [&](const auto& pair) { return pair.first == variable.name; });
      if (!is_said && expect(variable.value, Node::Kind::string, path + "." + variable.name))
        options_.environment.emplace_back(variable.name, variable.value.text);
    }
  }

  const Node& file_;
  TrialOptions& options_;
  std::vector<Problem> problems_;
};

// An object is easier to edit, but is used only if reading it gives the option back. A body must keep every
// byte, and other JSON its numbers.
Json stored_json_option(std::string_view name, const std::string& value) {
  if (name == "sequence" && Json::accept(value)) return Json::parse(value);
  const ParsedDocument given = parse_document(value);
  if (!given.root || !given.problems.empty()) return value;
  const Json object = json_of(*given.root);
  const std::string read_again = document_text(parse_document(object.dump()).root.value_or(Node{}));
  const bool is_body = name == "payload" || name == "older";
  return read_again == (is_body ? value : document_text(*given.root)) ? object : Json(value);
}

}  // namespace

// A server's setting can be named like pg_stat_statements.track or sql-mode.
bool is_pair_name(std::string_view name, std::string_view option) {
  const std::string_view signs = option == "database-setting" ? "_.-" : "_";
  return !name.empty() && std::all_of(name.begin(), name.end(), [&](char each) {
    return std::isalnum(static_cast<unsigned char>(each)) != 0 || signs.find(each) != signs.npos;
  });
}

std::vector<Problem> read_section(const Node& file, TrialOptions& options) {
  return SectionReader(file, options).read();
}

Json section_of(const TrialOptions& options, const std::string& part, OptionSpec::Scope widest) {
  Json section = {{"part", part}};
  for (const OptionSpec& member : text_options()) {
    const std::string value = options.setting(member.name);
    if (value.empty() || member.scope > widest) continue;
    section[member.name] = member.value_name == "JSON" ? stored_json_option(member.name, value) : Json(value);
    if (member.form == OptionSpec::Form::flag) section[member.name] = true;
    const bool has_hosts = member.form == OptionSpec::Form::hosts;
    if (member.form != OptionSpec::Form::pairs && !has_hosts) continue;
    Json& pairs = section[member.name] = Json::object();
    for (const auto& [name, text] : options.pairs(member.name))
      pairs[name] = !has_hosts     ? Json(text)
                    : text.empty() ? Json(true)
                                   : stored_json_option(member.name, text);
  }
  if (options.jobs != TrialOptions{}.jobs) section["jobs"] = options.jobs;
  if (options.replicas != 0) section["replicas"] = options.replicas;
  if (options.most_faults > 1) section["faults"] = options.most_faults;
  if (options.wait.count() > 0) section["wait"] = std::to_string(options.wait.count()) + " ms";
  if (options.watch != Timeouts::kWatch) section["watch"] = std::to_string(options.watch.count()) + " ms";
  if (!required_of(options).empty()) section[kRequired] = required_of(options);
  return section;
}

}  // namespace ackboard::trial
