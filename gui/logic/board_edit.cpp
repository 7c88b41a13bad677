#include "gui/logic/board_edit.hpp"

#include <algorithm>
#include <expected>
#include <utility>
#include <vector>

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/document/spot.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/text/say.hpp"
#include "io/values/value_parts.hpp"
#include "sim/parts/broker.hpp"

namespace ackboard {

const std::string_view kEmptyBoard = R"({"version": 1, "name": "my-board", "board": {}, "links": [],
  "goals": {"duplicates": "none", "lost_writes": "none"}, "show": ["monthly_cost"]})";

namespace {

// Makes each reference to the part `name` refer to `new_name`. Each method returns whether it found one.
struct Renaming {
  const std::string& name;
  const std::string& new_name;

  // A fault can name one replica: "worker 2".
  bool in_name(std::string& text, bool may_be_replica) const {
    const bool is_replica = may_be_replica && text.starts_with(name + ' ') &&
                            text.find_first_not_of("0123456789", name.size() + 1) == std::string::npos;
    if (text != name && !is_replica) return false;
    text.replace(0, name.size(), new_name);
    return true;
  }

  bool in_object(Node& object, std::span<const ParamSpec> specs, bool may_be_replica = false) const {
    bool found = false;
    for (const ParamSpec& spec : specs) {
      Node* value = object.find(spec.name);
      if (value == nullptr) continue;
      if (spec.type == ParamType::part || (spec.may_name_producer && value->kind == Node::Kind::string))
        found |= in_name(value->text, may_be_replica);
      const std::size_t arrow = value->text.find("->");
      if (spec.type != ParamType::link || arrow == std::string::npos) continue;
      std::string from = value->text.substr(0, arrow), to = value->text.substr(arrow + 2);
      found |= in_name(from, may_be_replica);
      found |= in_name(to, may_be_replica);
      value->text = from.append("->").append(to);
    }
    return found;
  }

  bool in_fault(Node& fault) const {
    const FaultKind* kind = find_fault_kind(text_at(fault, "kind"));
    return kind != nullptr && in_object(fault, kind->params(), true);
  }

  // `section` is the file itself or one of its variants, whose parts need not state their kind.
  void in_section(Node& section) const {
    for (Node& link : items_at(section, "links")) in_object(link, link_params());
    for (const char* list : {"faults", "more_faults"}) {
      for (Node& fault : items_at(section, list)) in_fault(fault);
    }
    for (Member& part : members_at(section, "board")) {
      in_name(part.name, false);
      for (const PartKind* kind : part_kinds()) in_object(part.value, kind->params());
      for (const std::string_view list : {kHandlerList, kGivingUpList}) {
        for (Node& step : items_at(part.value, list)) {
          if (Node* to = step.find("to")) in_name(to->text, false);
        }
      }
    }
  }
};

bool is_part_name(const Node& document, std::string_view name) {
  const auto has_part = [name](const Node& section) {
    return node_at(section, "board").find(name) != nullptr;
  };
  const auto& variants = node_at(document, "variants").members;
  return has_part(document) || std::any_of(variants.begin(), variants.end(),
                                           [&](const Member& variant) { return has_part(variant.value); });
}

// The reader accepts other protocols too. These are the ones that the templates use.
std::string_view usual_protocol(const Node& scenario, const std::string& from, const std::string& to) {
  const PartKind *client = kind_of_part(scenario, from), *server = kind_of_part(scenario, to);
  if (client == nullptr || server == nullptr) return {};
  if (server->role == Role::store) return server->is_transactional ? "sql" : "resp";
  const bool delivers = client->role == Role::broker;
  if (!delivers && server->role != Role::broker) return "http1";
  const PartKind& kind = delivers ? *client : *server;
  const Node& broker = node_at(node_at(scenario, "board"), delivers ? from : to);
  std::any params = kind.defaults();
  std::vector<Problem> ignored;
  read_params(Spot{broker, {}, ignored}, kind.params(), params, kKindMember);
  const QueueKind& queues = kind_of_queues(std::any_cast<const BrokerParams&>(params));
  if (queues.is_sender) return "http1";
  if (queues.has_positions) return "kafka";
  return queues.is_timed() && text_at(broker, "product").starts_with("sqs") ? "sqs" : "amqp";
}

bool is_step_of(const Node& step, StepRole role) {
  const StepKind* kind = find_step_kind(step_name(step));
  return kind != nullptr && kind->role == role;
}

// The parts that the worker calls, other than `except`.
std::vector<std::string> called_by(const Node& scenario, const std::string& worker,
                                   const std::string& except) {
  std::vector<std::string> called;
  for (const Node& link : node_at(scenario, "links").items) {
    const std::string to = text_at(link, "to");
    if (text_at(link, "from") == worker && to != except && is_called(scenario, to)) called.push_back(to);
  }
  return called;
}

// The new step follows the handler's last piece of work, so it comes before the commit and the ack.
std::size_t place_for_work(const std::vector<Node>& steps) {
  for (std::size_t at = steps.size(); at > 0; --at) {
    for (const StepRole role : {StepRole::applies, StepRole::calls, StepRole::publishes}) {
      if (is_step_of(steps[at - 1], role)) return at;
    }
  }
  std::size_t at = steps.size();
  while (at > 0 &&
         (is_step_of(steps[at - 1], StepRole::acknowledges) || is_step_of(steps[at - 1], StepRole::closes)))
    --at;
  return at;
}

// Returns the worker's handler with a step that uses its new link to `to`.
Node handler_using(const Node& scenario, const Node& before, const std::string& worker, const std::string& to,
                   bool calls) {
  Node handler = before;
  const std::vector<Node> steps = handler_steps(handler);
  const std::vector<std::string> others =
      calls ? called_by(scenario, worker, to) : std::vector<std::string>();
  for (std::size_t at = 0; at < steps.size(); ++at) {
    if (!is_step_of(steps[at], calls ? StepRole::calls : StepRole::publishes)) continue;
    const std::string named = text_at(steps[at], "to");
    if (named == to || (named.empty() && others.empty())) return before;
    if (named.empty())
      handler = with_step_member(handler, at, "to", document_text(string_node(others.front())));
  }
  Node step = empty_node(Node::Kind::object);
  set_member(step, "step", string_node(calls ? "call" : "publish"));
  set_member(step, "to", string_node(to));
  // Calls to two parts of one kind would otherwise count as one effect that is applied twice.
  const bool has_twin = std::any_of(others.begin(), others.end(), [&](const std::string& other) {
    return kind_of_part(scenario, other) == kind_of_part(scenario, to);
  });
  if (has_twin)
    set_member(step, "name", string_node(is_effect_name(to) ? to : "call_" + std::to_string(steps.size())));
  return with_step(handler, place_for_work(steps), std::move(step));
}

}  // namespace

bool is_called(const Node& scenario, std::string_view part) {
  const PartKind* kind = kind_of_part(scenario, part);
  if (kind == nullptr || (kind->role != Role::called && !kind->can_be_called)) return false;
  const auto& links = node_at(scenario, "links").items;
  return std::none_of(links.begin(), links.end(), [&](const Node& link) {
    const PartKind* from = kind_of_part(scenario, text_at(link, "from"));
    return text_at(link, "to") == part && from != nullptr && from->role == Role::broker;
  });
}

Node with_part(Node scenario, const PartKind& kind, const std::string& name) {
  // Users have no default number of jobs. These few can be watched one by one.
  Node part = value_from_text(
      kind.role == Role::publisher ? R"({"kind": "", "jobs": 5, "arrivals": "every 200 ms"})" : "{}");
  set_member(part, kKindMember, string_node(kind.name));
  set_member(object_at(scenario, "board"), name, std::move(part));
  return scenario;
}

Node without_part(Node scenario, const std::string& name) {
  for (std::size_t at = node_at(scenario, "links").items.size(); at-- > 0;) {
    const Node link = node_at(scenario, "links").items[at];
    if (text_at(link, "from") == name || text_at(link, "to") == name)
      scenario = without_link(std::move(scenario), at);
  }
  set_member(object_at(scenario, "board"), name, {});
  const Renaming finds{name, name};
  for (const char* list : {"faults", "more_faults"})
    erase_items(scenario, list, [&](Node fault) { return finds.in_fault(fault); });
  for (Member& part : members_at(scenario, "board")) {
    if (text_at(part.value, "notifies") == name) set_member(part.value, "notifies", {});
  }
  return scenario;
}

Node with_part_value(Node scenario, const std::string& part, std::string_view parameter, Node value) {
  const Node before = scenario;
  set_member(object_at(object_at(scenario, "board"), part), parameter, std::move(value));
  const Node after = scenario;
  for (Node& link : items_at(scenario, "links")) {
    const std::string from = text_at(link, "from"), to = text_at(link, "to");
    if ((from == part || to == part) && text_at(link, "protocol") == usual_protocol(before, from, to))
      set_member(link, "protocol", string_node(usual_protocol(after, from, to)));
  }
  return scenario;
}

Node with_part_steps(Node scenario, const std::string& part, std::string_view list, Node steps) {
  if (list == kGivingUpList) {
    Node written = empty_node(Node::Kind::array);
    written.items = handler_steps(steps);
    steps = written.items.empty() ? Node{} : std::move(written);
  } else if (steps.kind == Node::Kind::array) {
    move_settings_to_preset_calls(scenario);
    std::vector<Problem> problems;
    const std::optional<Handler> read = read_handler(Spot{steps, {}, problems});
    Node preset = read && problems.empty() ? written_handler(scenario, part, read->steps) : Node{};
    if (preset.kind == Node::Kind::string) steps = std::move(preset);
  }
  return with_part_value(std::move(scenario), part, list, std::move(steps));
}

Node with_link(Node scenario, const std::string& from, const std::string& to) {
  // The new link could change what a preset means.
  const Node before = handler_in(scenario, from);
  move_settings_to_preset_calls(scenario);
  Node link = empty_node(Node::Kind::object);
  set_member(link, "from", string_node(from));
  set_member(link, "to", string_node(to));
  set_member(link, "protocol", string_node(usual_protocol(scenario, from, to)));
  if (scenario.find("links") == nullptr) set_member(scenario, "links", empty_node(Node::Kind::array));
  scenario.find("links")->items.push_back(std::move(link));
  const bool calls = is_called(scenario, to);
  const bool publishes = kind_of_part(scenario, to)->role == Role::broker;
  if (kind_of_part(scenario, from)->role != Role::consumer || (!calls && !publishes)) return scenario;
  Node handler = handler_using(scenario, before, from, to, calls);
  // A compensating call keeps its destination when the worker gets a second one.
  const std::vector<std::string> others = called_by(scenario, from, to);
  for (Node& step : items_at(object_at(object_at(scenario, "board"), from), kGivingUpList)) {
    if (calls && others.size() == 1 && text_at(step, "step") == "call" && step.find("to") == nullptr)
      set_member(step, "to", string_node(others.front()));
  }
  return with_part_value(std::move(scenario), from, "handler", std::move(handler));
}

Node without_link(Node scenario, std::size_t link) {
  std::vector<Node>& links = scenario.find("links")->items.own();
  const std::string from = text_at(links[link], "from"), to = text_at(links[link], "to");
  links.erase(links.begin() + static_cast<std::ptrdiff_t>(link));
  for (const char* list : {"faults", "more_faults"}) {
    erase_items(scenario, list, [&](Node fault) {
      return fault.find("link") != nullptr && Renaming{from, from}.in_fault(fault) &&
             Renaming{to, to}.in_fault(fault);
    });
  }
  const bool was_last_call = is_called(scenario, to) && called_by(scenario, from, to).empty();
  for (const std::string_view list : {kHandlerList, kGivingUpList}) {
    Node handler = steps_in(scenario, from, list);
    const std::vector<Node> steps = handler_steps(handler);
    bool changes = false;
    for (std::size_t at = steps.size(); at-- > 0;) {
      const bool calls = is_step_of(steps[at], StepRole::calls);
      if (text_at(steps[at], "to") != to && !(calls && was_last_call)) continue;
      const bool needs_link = calls || is_step_of(steps[at], StepRole::publishes);
      handler = needs_link ? without_step(handler, at) : with_step_member(handler, at, "to", "");
      changes = true;
    }
    if (changes) scenario = with_part_steps(std::move(scenario), from, list, std::move(handler));
  }
  return scenario;
}

Node with_link_value(Node scenario, std::size_t link, std::string_view parameter, Node value) {
  set_member(items_at(scenario, "links")[link], parameter, std::move(value));
  return scenario;
}

Node fault_without_first_replica(Node fault, const Node& scenario) {
  for (const Member& part : node_at(scenario, "board").members) {
    const std::string first = part.name + " 1";
    Renaming{first, part.name}.in_fault(fault);
  }
  return fault;
}

std::string unused_part_name(const Node& document, const PartKind& kind) {
  std::string name(kind.name);
  for (int number = 2; is_part_name(document, name); ++number)
    name = std::string(kind.name).append("-").append(std::to_string(number));
  return name;
}

std::expected<void, std::string> check_part_name(const Node& document, const std::string& name) {
  if (is_part_name(document, name)) return std::unexpected(say("There is already a part named {1}.", {name}));
  const Node alone = with_part(empty_node(Node::Kind::object), *part_kinds().front(), name);
  std::vector<Problem> problems;
  read_board_draft(Spot{alone, {}, problems});
  if (!problems.empty()) return std::unexpected(problems.front().message);
  return {};
}

Node with_part_renamed(Node document, const std::string& name, const std::string& new_name) {
  const Renaming renaming{name, new_name};
  renaming.in_section(document);
  for (Member& variant : members_at(document, "variants")) renaming.in_section(variant.value);
  return document;
}

}  // namespace ackboard
