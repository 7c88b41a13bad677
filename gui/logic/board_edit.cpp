#include "gui/logic/board_edit.hpp"

#include <algorithm>
#include <expected>
#include <utility>
#include <vector>

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/service_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/document/spot.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/scenario/stated_links.hpp"
#include "io/text/say.hpp"
#include "io/values/value_parts.hpp"
#include "sim/measure_kind.hpp"
#include "sim/parts/broker.hpp"

namespace ackboard {

const std::string_view kEmptyBoard = R"({"version": 1, "name": "my-board", "board": {}, "links": [],
  "goals": {"duplicates": "none", "lost_writes": "none"}, "show": ["monthly_cost"]})";

namespace {

// Whether that is the name of a measure of this producer's jobs, such as "latency_max of logins".
bool is_measure_of(std::string_view measure, std::string_view producer) {
  const MeasureKind* const kind = find_measure_kind(measure);
  return kind != nullptr && kind->producer == producer;
}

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
      if (spec.type == ParamType::part || (spec.may_name_producer && value->kind == Node::Kind::string)) {
        found |= in_name(value->text, may_be_replica);
        for (Node& item : items_at(object, spec.name)) found |= in_name(item.text, may_be_replica);
      }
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

  void in_steps(std::span<Node> steps) const {
    for (Node& step : steps) {
      if (Node* to = step.find("to")) in_name(to->text, false);
    }
  }

  // `owner` is a part, or a member of its `handlers` that is an object.
  void in_lists(Node& owner) const {
    for (const std::string_view list : {kHandlerList, kGivingUpList}) in_steps(items_at(owner, list));
  }

  void in_measure(std::string& measure) const {
    if (is_measure_of(measure, name)) measure.replace(measure.size() - name.size(), name.size(), new_name);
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
      in_lists(part.value);
      for (Member& handler : members_at(part.value, kHandlersMember)) {
        handler.value.kind == Node::Kind::array ? in_steps(handler.value.items.own())
                                                : in_lists(handler.value);
      }
    }
    for (Member& goal : members_at(section, "goals")) in_measure(goal.name);
    for (Node& shown : items_at(section, "show")) in_measure(shown.text);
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

bool is_step_of(const Node& step, StepRole role) {
  const StepKind* kind = find_step_kind(step_name(step));
  return kind != nullptr && kind->role == role;
}

// The parts that the worker calls, other than `except`.
std::vector<std::string> called_by(const Node& scenario, const std::string& worker,
                                   const std::string& except) {
  std::vector<std::string> called;
  for (const StatedLink& link : stated_links(scenario)) {
    if (link.from == worker && link.to != except && is_called(scenario, link.to)) called.push_back(link.to);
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

// Gives `to` to each call in the list that has none.
Node with_calls_to(Node scenario, const std::string& worker, std::string_view list,
                   const std::string& handler, const std::string& to) {
  const Node& stated = stated_steps(scenario, worker, list, handler);
  Node steps = stated;
  for (std::size_t at = 0; at < stated.items.size(); ++at) {
    const StepKind* kind = find_step_kind(step_name(stated.items[at]));
    if (kind != nullptr && asks_service(kind->role) && stated.items[at].find("to") == nullptr)
      steps = with_step_member(steps, at, "to", document_text(string_node(to)));
  }
  if (steps.items.empty()) return scenario;
  return handler.empty() ? with_part_value(std::move(scenario), worker, list, std::move(steps))
                         : with_handler_value(std::move(scenario), worker, handler, list, std::move(steps));
}

// Removes the faults and steps that needed a link that is gone.
Node without_uses_of(Node scenario, const StatedLink& link) {
  const std::string &from = link.from, &to = link.to;
  for (const char* list : {"faults", "more_faults"}) {
    erase_items(scenario, list, [&](Node fault) {
      const std::string named = text_at(fault, "link");
      const bool starts_there = named.starts_with(from + "->") || named.starts_with(from + ' ');
      return starts_there && Renaming{from, from}.in_fault(fault) && Renaming{to, to}.in_fault(fault);
    });
  }
  const bool was_last_call = is_called(scenario, to) && called_by(scenario, from, to).empty();
  for (const std::string& name : handler_names(scenario, from)) {
    for (const std::string_view list : {kHandlerList, kGivingUpList}) {
      Node handler = steps_in(scenario, from, list, name);
      const std::vector<Node> steps = handler_steps(handler);
      bool changes = false;
      for (std::size_t at = steps.size(); at-- > 0;) {
        const bool calls = is_step_of(steps[at], StepRole::calls);
        if (text_at(steps[at], "to") != to && !(calls && was_last_call)) continue;
        const bool needs_link = calls || is_step_of(steps[at], StepRole::publishes);
        handler = needs_link ? without_step(handler, at) : with_step_member(handler, at, "to", "");
        changes = true;
      }
      if (changes) scenario = with_part_steps(std::move(scenario), from, list, std::move(handler), name);
    }
  }
  return scenario;
}

// Returns the place in "links" of the link that then has only this pair.
std::size_t split_off_pair(Node& scenario, std::size_t pair) {
  split_link(scenario, stated_links(scenario)[pair].at);
  return stated_links(scenario)[pair].at;
}

// Takes the part out of both ends of the link. Returns false if an end has no part left.
bool remove_end(Node& link, const std::string& part) {
  for (const char* end : {"from", "to"}) {
    if (text_at(link, end) == part) return false;
    erase_items(link, end, [&part](const Node& name) { return name.text == part; });
    if (link.find(end) == nullptr) return false;
  }
  return true;
}

void hand_jobs_to_followers(Node& scenario, const std::string& producer) {
  const Node owner = node_at(node_at(scenario, "board"), producer);
  for (Member& part : members_at(scenario, "board")) {
    if (text_at(part.value, "jobs") != producer) continue;
    for (const char* key : {"delay", "if"}) set_member(part.value, key, {});
    for (const char* key : {"jobs", "arrivals", "cases", "entities", "amount", "opening", "minimum"})
      set_member(part.value, key, node_at(owner, key));
  }
}

}  // namespace

bool is_called(const Node& scenario, std::string_view part) {
  const PartKind* kind = kind_of_part(scenario, part);
  if (kind == nullptr || (kind->role != Role::called && !kind->can_be_called)) return false;
  return std::ranges::none_of(stated_links(scenario), [&](const StatedLink& link) {
    const PartKind* from = link.to == part ? kind_of_part(scenario, link.from) : nullptr;
    return from != nullptr && (from->role == Role::broker || from->role == Role::publisher);
  });
}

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

Node with_part(Node scenario, const PartKind& kind, const std::string& name) {
  // Users have no default number of jobs. These few can be watched one by one.
  Node part = value_from_text(
      kind.role == Role::publisher ? R"({"kind": "", "jobs": 5, "arrivals": "every 200 ms"})" : "{}");
  set_member(part, kKindMember, string_node(kind.name));
  set_member(object_at(scenario, "board"), name, std::move(part));
  return scenario;
}

Node without_part(Node scenario, const std::string& name) {
  const std::vector<StatedLink> pairs = stated_links(scenario);
  if (Node* links = scenario.find("links")) {
    std::vector<Node> kept;
    for (Node link : links->items) {
      if (remove_end(link, name)) kept.push_back(std::move(link));
    }
    links->items = std::move(kept);
  }
  for (const StatedLink& link : pairs) {
    if (link.from == name || link.to == name) scenario = without_uses_of(std::move(scenario), link);
  }
  hand_jobs_to_followers(scenario, name);
  set_member(object_at(scenario, "board"), name, {});
  if (Node* goals = scenario.find("goals"))
    std::erase_if(goals->members.own(), [&](const Member& goal) { return is_measure_of(goal.name, name); });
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
  const std::vector<StatedLink> pairs = stated_links(before);
  std::vector<std::string> protocols;  // by pair
  for (const StatedLink& link : pairs) {
    const std::string stated = text_at(node_at(before, "links").items[link.at], "protocol");
    const bool follows =
        (link.from == part || link.to == part) && stated == usual_protocol(before, link.from, link.to);
    protocols.emplace_back(follows ? usual_protocol(scenario, link.from, link.to) : stated);
  }
  for (std::size_t at = 1; at < pairs.size(); ++at) {
    if (pairs[at].at == pairs[at - 1].at && protocols[at] != protocols[at - 1]) split_off_pair(scenario, at);
  }
  std::size_t pair = 0;
  for (const StatedLink& link : stated_links(scenario)) {
    const std::string& protocol = protocols[pair++];
    if (protocol != text_at(node_at(scenario, "links").items[link.at], "protocol"))
      set_member(items_at(scenario, "links")[link.at], "protocol", string_node(protocol));
  }
  return scenario;
}

Node with_part_steps(Node scenario, const std::string& part, std::string_view list, Node steps,
                     const std::string& handler) {
  if (list == kGivingUpList) {
    Node written = empty_node(Node::Kind::array);
    written.items = handler_steps(steps);
    steps = written.items.empty() ? Node{} : std::move(written);
  } else if (steps.kind == Node::Kind::array && handler.empty()) {
    move_settings_to_preset_calls(scenario);
    std::vector<Problem> problems;
    const std::optional<Handler> read = read_handler(Spot{steps, {}, problems});
    Node preset = read && problems.empty() ? written_handler(scenario, part, read->steps) : Node{};
    if (preset.kind == Node::Kind::string) steps = std::move(preset);
  }
  if (handler.empty()) return with_part_value(std::move(scenario), part, list, std::move(steps));
  return with_presets_kept(scenario, with_handler_value(scenario, part, handler, list, std::move(steps)),
                           part);
}

Node with_link(Node scenario, const std::string& from, const std::string& to) {
  // The new link could change what a preset means.
  const Node before = scenario;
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
  const bool is_plain = !has_named_handlers(scenario, from);
  if (is_plain) {
    Node handler = handler_using(scenario, handler_in(before, from), from, to, calls);
    scenario = with_part_value(std::move(scenario), from, kHandlerList, std::move(handler));
  }
  scenario = with_presets_kept(before, std::move(scenario), from);
  // A call keeps its destination when the worker gets a second one.
  const std::vector<std::string> others = called_by(scenario, from, to);
  if (!calls || others.size() != 1) return scenario;
  for (const std::string& handler : handler_names(scenario, from)) {
    if (!is_plain) scenario = with_calls_to(std::move(scenario), from, kHandlerList, handler, others.front());
    scenario = with_calls_to(std::move(scenario), from, kGivingUpList, handler, others.front());
  }
  return scenario;
}

Node without_link(Node scenario, std::size_t link) {
  const StatedLink pair = stated_links(scenario)[link];
  const std::size_t at = split_off_pair(scenario, link);
  std::vector<Node>& links = scenario.find("links")->items.own();
  links.erase(links.begin() + static_cast<std::ptrdiff_t>(at));
  return without_uses_of(std::move(scenario), pair);
}

Node with_link_value(Node scenario, std::size_t link, std::string_view parameter, Node value) {
  const std::size_t at = split_off_pair(scenario, link);
  set_member(items_at(scenario, "links")[at], parameter, std::move(value));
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
