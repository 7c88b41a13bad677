// Everything that a scenario can name has a description, and takes part in the run of a scenario. Those runs
// have pinned fingerprints, so no kind can change its behavior unnoticed.
#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/board.hpp"
#include "sim/handler.hpp"
#include "sim/measure_kind.hpp"
#include "sim/report.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/source_files.hpp"

namespace ackboard::kinds_test {
namespace {

struct Named {
  std::string what;  // part, fault, ...
  std::string name;
  std::string meaning;
  std::span<const ParamSpec> params;
};

template <class Kinds>
void add(std::vector<Named>& all, const char* what, const Kinds& kinds) {
  for (const auto* kind : kinds)
    all.push_back({what, std::string(kind->name), std::string(kind->meaning), {}});
}

std::vector<Named> everything() {
  std::vector<Named> all;
  for (const PartKind* kind : part_kinds()) {
    all.push_back({"part", std::string(kind->name), std::string(kind->meaning), kind->params()});
  }
  for (const FaultKind* kind : fault_kinds()) {
    all.push_back({"fault", std::string(kind->name), std::string(kind->meaning), kind->params()});
  }
  add(all, "protocol", protocol_kinds());
  add(all, "step", written_step_kinds());
  add(all, "measure", measure_kinds());
  for (const HandlerPreset& preset : handler_presets()) {
    all.push_back({"preset", std::string(preset.name), std::string(preset.meaning), {}});
  }
  return all;
}

bool is_one_sentence(const std::string& text) {
  return text.size() > 1 && text.back() == '.' && text.find(". ") == std::string::npos;
}

std::vector<std::string> scenario_texts() {
  std::vector<std::string> texts;
  for (const auto& file : std::filesystem::recursive_directory_iterator(testing::source_path("scenarios"))) {
    if (file.path().extension() == ".json") texts.push_back(testing::file_text(file.path().string()));
  }
  return texts;
}

// Runs the variant. Adds each step that it reaches, fault that hits, protocol and part that carry a message,
// and measure that is not zero.
void add_used_kinds(const Variant& variant, std::uint64_t seed, std::set<std::string>& used) {
  const auto add = [&](const std::string& what, const auto* kind) {
    used.insert(what + ' ' + std::string(kind->name));
  };
  const Board& board = variant.board;
  std::vector<FaultPoint> points;
  Simulation simulation(board);
  simulation.reset({.seed = seed, .keep = Keep::fingerprint});
  simulation.watch(&points, only(Question::crossing) | only(Question::step_boundary));
  simulation.step(100'000);
  std::set<std::size_t> steps, links;
  for (const FaultPoint& point : points) {
    if (point.question == Question::step_boundary) steps.insert(point.what);
    if (point.question == Question::crossing) links.insert(point.place);
  }
  for (const std::size_t step : steps) add("step", step_kinds()[step]);
  for (const std::size_t number : links) {
    const Link& link = board.links.at(number);
    add("protocol", link.protocol);
    for (const PartId end : {link.from, link.to}) add("part", board.parts.at(index(end)).kind);
  }
  const RunReport report = report_of(simulation, {});
  for (std::size_t at = 0; at < report.faults.size(); ++at) {
    if (report.faults[at] > 0) add("fault", board.faults.at(at).kind);
  }
  for (const MeasureResult& result : report.measures) {
    if (result.value.value_or(0) != 0) add("measure", result.measure);
  }
}

}  // namespace

TEST_CASE("every kind has a name and says in one sentence what it is") {
  for (const Named& kind : everything()) {
    INFO(kind.what << ' ' << kind.name << ": " << kind.meaning);
    CHECK_FALSE(kind.name.empty());
    CHECK(kind.name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") == std::string::npos);
    CHECK(is_one_sentence(kind.meaning));
  }
}

TEST_CASE("every parameter has a meaning and says what holds when it is not set") {
  for (const Named& kind : everything()) {
    for (const ParamSpec& param : kind.params) {
      INFO(kind.what << ' ' << kind.name << ", " << param.name);
      CHECK_FALSE(param.name.empty());
      CHECK_FALSE(param.meaning.empty());
      CHECK((param.meaning.empty() || param.meaning.back() == '.'));
      const bool has_default = !std::holds_alternative<std::monostate>(param.standard);
      CHECK(int{has_default} + int{!param.unset.empty()} + int{param.required} == 1);
      if (has_default) CHECK_FALSE(param.source.empty());
      CHECK((param.type == ParamType::choice) == !param.choices.empty());
    }
  }
}

TEST_CASE("every kind is shown in a scenario") {
  std::string texts;
  for (const std::string& text : scenario_texts()) texts += text;
  for (const Named& kind : everything()) {
    INFO("Add a scenario to scenarios/ that shows the " << kind.what << ' ' << kind.name);
    CHECK(texts.find('"' + kind.name + '"') != std::string::npos);
  }
}

TEST_CASE("every kind takes part in the run of a scenario") {
  std::set<std::string> used;
  for (const std::string& text : scenario_texts()) {
    const auto read = read_scenario(text, {});
    REQUIRE(read);
    for (const Variant& variant : read->variants) add_used_kinds(variant, read->seed, used);
  }
  for (const Named& kind : everything()) {
    if (kind.what == "preset") continue;  // a board has only the preset's steps
    INFO("Add a scenario to scenarios/ whose run uses the " << kind.what << ' ' << kind.name);
    CHECK(used.contains(kind.what + ' ' + kind.name));
  }
}

}  // namespace ackboard::kinds_test
