#include "gui/logic/service_edit.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "gui/logic/document_edit.hpp"
#include "gui/logic/handler_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/logic/variant_edit.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/document/spot.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/scenario/preset_calls.hpp"
#include "io/text/say.hpp"
#include "io/values/named_handlers.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kTopicKey = "topic";

Node& worker_in(Node& scenario, const std::string& worker) {
  return object_at(object_at(scenario, "board"), worker);
}

std::vector<std::string> published_topics(const Node& scenario) {
  std::vector<std::string> topics;
  const auto add = [&topics](const Node& source) {
    if (std::string topic = text_at(source, kTopicKey); !topic.empty()) topics.push_back(std::move(topic));
  };
  for (const Member& part : node_at(scenario, "board").members) {
    add(part.value);
    for (const std::string& handler : handler_names(scenario, part.name)) {
      for (const std::string_view list : {kHandlerList, kGivingUpList})
        std::ranges::for_each(stated_steps(scenario, part.name, list, handler).items, add);
    }
  }
  return topics;
}

std::vector<std::string> topics_taken_by(const Node& handler, const std::string& name) {
  return handler.find(kTopicKey) != nullptr ? names_in(node_at(handler, kTopicKey)) : std::vector{name};
}

std::string unused_handler_name(const Node& scenario, const std::string& worker) {
  const std::vector<std::string> own = handler_names(scenario, worker);
  std::vector<std::string> taken = own;
  for (const Member& part : node_at(scenario, "board").members) {
    for (const Member& handler : node_at(part.value, kHandlersMember).members)
      std::ranges::copy(topics_taken_by(handler.value, handler.name), std::back_inserter(taken));
  }
  for (const std::string& topic : published_topics(scenario)) {
    if (!std::ranges::contains(taken, topic)) return topic;
  }
  for (std::size_t number = own.size() + 1;; ++number) {
    if (std::string name = "topic-" + std::to_string(number); !std::ranges::contains(own, name)) return name;
  }
}

// The topics that reach a worker with a plain `handler`. None are known while the board cannot run.
std::vector<std::string> topics_reaching(Node scenario, const std::string& worker) {
  set_member(scenario, "faults", {});
  std::vector<Problem> ignored;
  const std::optional<Board> board = read_board(Spot{scenario, {}, ignored});
  std::vector<std::string> topics;
  if (!board) return topics;
  for (const BoardHandler& handler : board->handlers_of(board->parts[index(*board->find_part(worker))])) {
    for (const RouteId route : board->subscriber_of(handler).routes) {
      const std::string& topic = board->routes[index(route)].topic;
      if (!topic.empty() && !std::ranges::contains(topics, topic)) topics.push_back(topic);
    }
  }
  return topics;
}

// An `effect` without a name takes that of its handler. This states `name` on each of them instead.
Node with_effects_named(Node scenario, const std::string& worker, const std::string& handler,
                        const std::string& name) {
  for (const std::string_view list : {kHandlerList, kGivingUpList}) {
    const std::vector<Node> steps = handler_steps(steps_in(scenario, worker, list, handler));
    for (std::size_t at = 0; at < steps.size(); ++at) {
      if (step_name(steps[at]) != "effect" || steps[at].find("name") || steps[at].find("undoes")) continue;
      Node named = with_step_member(steps_in(scenario, worker, list, handler), at, "name",
                                    document_text(string_node(name)));
      scenario = with_handler_value(std::move(scenario), worker, handler, list, std::move(named));
    }
  }
  return scenario;
}

Node with_plain_handler_named(Node scenario, const std::string& worker) {
  move_settings_to_preset_calls(scenario);
  const std::vector<std::string> topics = topics_reaching(scenario, worker);
  const std::string name = topics.empty() ? "topic-1" : topics.front();
  const std::string effect(kind_of_part(scenario, worker)->effect.noun);
  for (const std::string_view list : {kHandlerList, kGivingUpList}) {
    Node steps = steps_in(scenario, worker, list);
    set_member(worker_in(scenario, worker), list, {});
    scenario = with_handler_value(std::move(scenario), worker, name, list, std::move(steps));
  }
  if (topics.size() > 1)
    scenario =
        with_handler_value(std::move(scenario), worker, name, kTopicKey, value_from_text(names_text(topics)));
  return with_effects_named(std::move(scenario), worker, name, effect);
}

// A fault's `handler` selects the handlers of that name in all workers, unless its place is one of them.
void rename_handler_in_faults(Node& scenario, const std::string& worker, const std::string& name,
                              const std::string& new_name) {
  const bool is_shared = std::ranges::any_of(node_at(scenario, "board").members, [&](const Member& part) {
    return part.name != worker && node_at(part.value, kHandlersMember).find(name) != nullptr;
  });
  const auto is_worker = [&](const std::string& part) {
    return part == worker || part.starts_with(worker + ' ');
  };
  for (const char* list : {"faults", "more_faults"}) {
    for (Node& fault : items_at(scenario, list)) {
      const std::string link = text_at(fault, "link");
      const std::size_t arrow = link.find("->");
      const bool is_own =
          is_worker(text_at(fault, "part")) ||
          (arrow != link.npos && (is_worker(link.substr(0, arrow)) || is_worker(link.substr(arrow + 2))));
      if (text_at(fault, "handler") == name && (is_own || !is_shared))
        set_member(fault, "handler", string_node(new_name));
    }
  }
}

Node scenario_with_handler_renamed(Node scenario, const std::string& worker, const std::string& name,
                                   const std::string& new_name) {
  if (!std::ranges::contains(handler_names(scenario, worker), name)) return scenario;
  const std::vector<std::string> published = published_topics(scenario);
  const auto is_published = [&](const std::string& topic) { return std::ranges::contains(published, topic); };
  const Node stated = stated_handler_in(scenario, worker, name);
  if (std::ranges::any_of(topics_taken_by(stated, name), is_published)) {
    scenario = with_effects_named(std::move(scenario), worker, name, NamedHandler{name, {}}.effect_name());
    if (stated.find(kTopicKey) == nullptr && !is_published(new_name))
      scenario = with_handler_value(std::move(scenario), worker, name, kTopicKey, string_node(name));
  }
  for (Member& handler : members_at(worker_in(scenario, worker), kHandlersMember)) {
    if (handler.name == name) handler.name = new_name;
  }
  rename_handler_in_faults(scenario, worker, name, new_name);
  return scenario;
}

}  // namespace

Node with_handler_value(Node scenario, const std::string& worker, const std::string& handler,
                        std::string_view key, Node value) {
  Node& stated = object_at(object_at(worker_in(scenario, worker), kHandlersMember), handler);
  const bool has_only_steps = stated.members.size() == 1;  // and its author has chosen an object all the same
  if (stated.kind != Node::Kind::object) {
    Node steps = std::exchange(stated, empty_node(Node::Kind::object));
    set_member(stated, kHandlerList, std::move(steps));
  }
  set_member(stated, key, std::move(value));
  if (!has_only_steps && stated.members.size() == 1 && stated.find(kHandlerList) != nullptr)
    stated = Node(node_at(stated, kHandlerList));
  return scenario;
}

Node with_presets_kept(const Node& before, Node edited, const std::string& worker) {
  for (const std::string& handler : handler_names(edited, worker)) {
    const Node& preset = stated_steps(edited, worker, kHandlerList, handler);
    if (handler.empty() || preset.kind != Node::Kind::string ||
        preset.text != stated_steps(before, worker, kHandlerList, handler).text)
      continue;
    Node steps = handler_in(before, worker, handler);
    if (document_text(steps) == document_text(handler_in(edited, worker, handler))) continue;
    // A `call` that is written out can change the presets of the others.
    return with_presets_kept(
        before, with_handler_value(std::move(edited), worker, handler, kHandlerList, std::move(steps)),
        worker);
  }
  return edited;
}

Node with_new_handler(Node scenario, const std::string& worker) {
  if (!has_named_handlers(scenario, worker)) scenario = with_plain_handler_named(std::move(scenario), worker);
  const std::string name = unused_handler_name(scenario, worker);
  return with_handler_value(std::move(scenario), worker, name, kHandlerList,
                            value_from_text(R"(["effect", "ack"])"));
}

Node without_handler(Node scenario, const std::string& worker, const std::string& handler) {
  const Node before = scenario;
  Node& handlers = object_at(worker_in(scenario, worker), kHandlersMember);
  set_member(handlers, handler, {});
  if (handlers.members.empty()) set_member(worker_in(scenario, worker), kHandlersMember, {});
  return with_presets_kept(before, std::move(scenario), worker);
}

std::expected<void, std::string> check_handler_name(const Node& document, const std::string& worker,
                                                    const std::string& name) {
  const auto has_it = [&](const Node& section) {
    return stated_handler_in(section, worker, name).kind != Node::Kind::null;
  };
  if (!is_topic(name))
    return std::unexpected(
        say("The name of a handler has up to 200 letters, digits and _ - . : /, as a topic has."));
  if (has_it(document) || std::ranges::any_of(node_at(document, "variants").members, has_it, &Member::value))
    return std::unexpected(say("There is already a handler named {1}.", {name}));
  return {};
}

Node with_handler_renamed(Node document, const std::string& worker, const std::string& name,
                          const std::string& new_name) {
  const Node before = document;
  document = scenario_with_handler_renamed(std::move(document), worker, name, new_name);
  // A variant's list of steps would replace a handler that has become an object, so such a patch is written
  // again.
  for (const std::string& variant : variant_names(before)) {
    const Node wanted = scenario_with_handler_renamed(scenario_of(before, variant), worker, name, new_name);
    if (document_text(wanted) != document_text(scenario_of(document, variant)))
      document = with_variant_patch(std::move(document), variant, wanted);
  }
  return document;
}

}  // namespace ackboard
