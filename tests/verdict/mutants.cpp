#include "tests/verdict/mutants.hpp"

#include <algorithm>
#include <utility>

#include "io/counterexample/counterexample.hpp"
#include "io/json/json.hpp"
#include "io/values/value_text.hpp"
#include "sim/parts/consumer.hpp"

namespace ackboard::testing {
namespace {

// The steps as objects, with a preset written out.
Json written_steps(const Part& part, Handler handler) {
  const std::span<const ParamSpec> specs = part.kind->params();
  const auto spec =
      std::find_if(specs.begin(), specs.end(), [](const ParamSpec& each) { return each.name == "handler"; });
  handler.preset = {};
  Json steps = json_of(value_node(*spec, handler));
  for (Json& step : steps) {
    if (step.is_string()) step = Json{{"step", step}};
  }
  return steps;
}

// "begin", "call charge", "undo stock".
std::string label_of_step(const Json& step) {
  if (step.contains("undoes")) return "undo " + step.value("undoes", "");
  return step.value("step", "") + (step.contains("name") ? " " + step.value("name", "") : "");
}

class Mutator {
 public:
  explicit Mutator(const Variant& variant)
      : board_(variant.board), file_(json_of(variant_file(variant, "mutant", "", 1))) {}

  std::vector<Mutant> run() {
    for (const Part& part : board_.parts) {
      if (&board_.parts[part.first_replica] != &part) continue;
      if (part.role == Role::scheduler) mutate_scheduler(part);
      for (const BoardHandler& handler : board_.handlers_of(part)) {
        mutate_steps(handler, "handler", written_steps(part, handler.stated->handler));
        if (!handler.compensates()) continue;
        mutate_steps(handler, "on_giving_up", written_steps(part, handler.stated->on_giving_up));
        add(handler, "delete on_giving_up", "on_giving_up", nullptr);
      }
    }
    return std::move(mutants_);
  }

 private:
  // A null value removes the member.
  void add(const Part& part, const std::string& change, const std::string& member, const Json& value) {
    Json file = file_;
    file["board"][part.drafted].merge_patch(Json{{member, value}});
    mutants_.push_back({part.drafted + ": " + change, file.dump()});
  }

  void add(const BoardHandler& handler, const std::string& change, const std::string& list,
           const Json& steps) {
    const Part& part = board_.part_of(handler);
    if (handler.name().empty()) return add(part, change, list, steps);
    Json handlers;
    (handler.stated->is_object ? handlers[handler.name()][list] : handlers[handler.name()]) = steps;
    add(part, handler.name() + ": " + change, "handlers", handlers);
  }

  void mutate_steps(const BoardHandler& handler, const std::string& list, const Json& steps) {
    const auto add_edited = [&](const std::string& change, const auto& edit) {
      Json edited = steps;
      edit(edited);
      if (!edited.empty()) add(handler, change, list, edited);
    };
    for (std::size_t at = 0, begin = 0; at < steps.size(); ++at) {
      const std::string label = label_of_step(steps[at]);
      add_edited("delete " + label, [at](Json& all) { all.erase(at); });
      for (const char* member : {"key", "if", "unless", "only_if", "requires", "lock", "from"}) {
        if (steps[at].contains(member))
          add_edited("delete " + std::string(member) + " of " + label,
                     [&](Json& all) { all[at].erase(member); });
      }
      for (std::size_t status = 0;
           steps[at].value("from", Json()).is_array() && status < steps[at]["from"].size(); ++status)
        add_edited("delete " + steps[at]["from"][status].get<std::string>() + " from the guard",
                   [&](Json& all) { all[at]["from"].erase(status); });
      if (at + 1 < steps.size())
        add_edited("swap " + label + " with " + label_of_step(steps[at + 1]),
                   [at](Json& all) { std::swap(all[at], all[at + 1]); });
      if (label == "begin") begin = at;
      if (label != "commit") continue;
      add_edited("delete the transaction", [at, begin](Json& all) {
        all.erase(at);
        all.erase(begin);
      });
    }
  }

  void mutate_scheduler(const Part& part) {
    for (const std::string member : {"if", "unless"}) {
      if (file_["board"][part.drafted].contains(member)) add(part, "delete " + member, member, nullptr);
    }
    Json file = file_;
    file["board"].erase(part.drafted);
    std::erase_if(file["links"].get_ref<Json::array_t&>(),
                  [&part](const Json& link) { return link["from"] == part.drafted; });
    mutants_.push_back({part.drafted + ": delete the scheduler", file.dump()});
  }

  const Board& board_;
  Json file_;
  std::vector<Mutant> mutants_;
};

}  // namespace

std::vector<Mutant> mutants_of(const Variant& variant) { return Mutator(variant).run(); }

}  // namespace ackboard::testing
