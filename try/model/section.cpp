#include "try/model/section.hpp"

#include <algorithm>
#include <string_view>

#include "io/text/nearest.hpp"
#include "try/kinds.hpp"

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
  void add(Place place, std::string path, std::string message, std::string nearest = "") {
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
      if (text.value_name == "JSON" && member.value.kind == Node::Kind::object) {
        if (value.empty()) value = document_text(member.value);
      } else if (expect(member.value, Node::Kind::string, path) && value.empty()) {
        value = member.value.text;
      }
      return;
    }
    if (member.name == "jobs") {
      read_count(member.value, path, 100, options_.jobs);
    } else if (member.name == "replicas") {
      read_count(member.value, path, 2, options_.replicas);
    } else if (member.name == "part") {
      read_part(member.value, path);
    } else if (member.name == "environment") {
      read_environment(member.value, path);
    } else {
      known.insert(known.end(), {"jobs", "part", "environment"});
      add(member.place, path, "there is no such member", nearest_name(member.name, known));
    }
  }

  void read_count(const Node& value, const std::string& path, std::int64_t most, std::uint32_t& count) {
    if (!expect(value, Node::Kind::integer, path)) return;
    if (value.integer < 1 || value.integer > most) {
      add(value.place, path, "expected a number from 1 to " + std::to_string(most));
    } else {
      count = static_cast<std::uint32_t>(value.integer);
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

}  // namespace

std::vector<Problem> read_section(const Node& file, TrialOptions& options) {
  return SectionReader(file, options).read();
}

Json section_of(const TrialOptions& options, const std::string& part) {
  Json section = {{"part", part}};
  for (const OptionSpec& member : text_options()) {
    const std::string value = options.setting(member.name);
    if (value.empty() || member.scope != OptionSpec::Scope::portable) continue;
    Json payload = member.value_name == "JSON" ? Json::parse(value, nullptr, false) : Json();
    section[member.name] = payload.is_object() ? std::move(payload) : Json(value);
  }
  if (options.jobs != TrialOptions{}.jobs) section["jobs"] = options.jobs;
  if (options.replicas != 0) section["replicas"] = options.replicas;
  return section;
}

}  // namespace ackboard::trial
