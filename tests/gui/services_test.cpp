// The player and its editor on boards of services.
#include <algorithm>
#include <set>
#include <string>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/document_edit.hpp"
#include "gui/logic/fault_by_hand.hpp"
#include "gui/logic/link_offers.hpp"
#include "gui/logic/service_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/views/board_view.hpp"
#include "gui/views/message_menu.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/scenario/stated_links.hpp"
#include "tests/gui/driver.hpp"
#include "tests/gui/open_board.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::services_test {
namespace {

std::string design_text(const std::string& name) { return scenario_text("../tests/data/services/" + name); }
Node design(const std::string& name) { return *parse_document(design_text(name)).root; }

void open_design(Driver& driver, const std::string& name) {
  driver.player.open_text(design_text(name), {});
  driver.frames(3);
  REQUIRE(driver.player.can_run());
}

std::string errors_in(const Node& document) {
  std::string errors;
  for (const Problem& problem : read_scenario(document_text(document), {}).error_or({}))
    errors.append(problem.path).append(" ").append(problem.message).append("\n");
  return errors;
}

const Node& part_in(const Node& document, std::string_view part) {
  return node_at(node_at(document, "board"), part);
}
bool is_json(const Node& node, std::string_view text) {
  return document_text(node) == document_text(value_from_text(text));
}

std::size_t pair_of(const Node& document, std::string_view from, std::string_view to) {
  const std::vector<StatedLink> pairs = stated_links(document);
  const auto found =
      std::ranges::find_if(pairs, [&](const StatedLink& each) { return each.from == from && each.to == to; });
  REQUIRE(found != pairs.end());
  return static_cast<std::size_t>(found - pairs.begin());
}

std::string counts_of(Player& player, const std::string& part) {
  std::string words;
  for (const CountLine& line : count_lines(player, 0, part)) words.append(line.words).append("; ");
  return words;
}

}  // namespace

TEST_CASE("each design of services has one card for each part, and plays to its end", "[player][services]") {
  for (const char* name : {"credit-saga", "shop", "retry-topics", "shipping-join", "notifications"}) {
    INFO(name);
    Driver driver;
    open_design(driver, name);
    Player& player = driver.player;
    CHECK(player.sketch(0).parts.size() == node_at(design(name), "board").members.size());
    CHECK(player.sketch(0).links.size() == stated_links(player.session.seen()).size());
    const Playback& playback = player.session.board(0).playback;
    for (std::size_t twentieth = 0; twentieth <= 20; ++twentieth) {
      player.session.cursor().go_to_position(0, playback.size() * twentieth / 20);
      driver.frame();
    }
    CHECK(conclusion_of(player.session.board(0).judged) == Conclusion::pass);
    CHECK(player.session.board(0).stories.empty());
  }
}

TEST_CASE("a worker's card opens the handler that runs", "[player][services]") {
  Driver driver;
  open_design(driver, "credit-saga");
  Player& player = driver.player;
  std::set<std::string> seen;
  for (std::size_t at = 0; at <= player.session.board(0).playback.size(); ++at) {
    player.session.cursor().go_to_position(0, at);
    ImGui::NewFrame();  // a canvas measures its texts
    const CardFace card = canvas_of(player, 0, 1280).cards()[player.sketch(0).index_of("orders")];
    ImGui::EndFrame();
    const HandlerFace& open = card.handlers[card.open_handler];
    for (const StepFace& step : open.steps) {
      if (step.is_running) seen.insert(open.name + ": " + step.title);
    }
  }
  for (const char* step : {"place: status pending", "place: publish reserve",
                           "reply/reserved: status approved", "reply/refused: status rejected"})
    CHECK(seen.contains(step));
  CHECK(counts_of(player, "web") == "requests 2; accepted 2; ");
  CHECK(player.queue_samples(0).front().messages == 0);  // both requests are on their way then
}

TEST_CASE("cards count delayed and later messages", "[player][services]") {
  Driver driver;
  open_design(driver, "shipping-join");
  Player& player = driver.player;
  player.session.cursor().go_to_position(0, player.session.board(0).playback.position_at(kStart + 10s));
  CHECK(counts_of(player, "bus") == "delayed 2; queue 0; unacked 0; ");
  CHECK(counts_of(player, "cancellers") == "published 1; accepted 1; ");
  CHECK(player.sketch(0).parts[1].summary == "jobs of buyers");
}

TEST_CASE("a message that is lost by hand is that message, whichever handler it is for",
          "[player][services]") {
  Driver driver;
  open_design(driver, "credit-saga");
  Player& player = driver.player;
  const std::shared_ptr<const BoardRun> run = player.session.shared_run();
  std::set<std::string> words, faults;
  std::size_t flights = 0;
  for (std::size_t lane = 0; lane < run->flights.lanes().size(); ++lane) {
    const Lane& each = run->flights.lanes()[lane];
    for (std::size_t flight = 0; flight < each.flights.size(); ++flight, ++flights) {
      words.insert(flight_words(player, {0, lane, flight}));
      const Node fault = loss_of(run->playback, each, each.flights[flight]);
      INFO(document_text(fault));
      faults.insert(document_text(fault));
      player.session.add_fault(fault, "lose");
      REQUIRE(player.can_run());
      CHECK(player.session.board(0).playback.report().faults.back() == 1);
      player.session.undo();
    }
  }
  CHECK(faults.size() == flights);
  CHECK(words.contains("Request of job 1, topic place, attempt 1"));
  CHECK(words.contains("Delivery of job 2, topic reply/refused, delivery 1"));
  CHECK(words.contains("Request of job 1, for status in reply/reserved, delivery 1"));
}

TEST_CASE("the player finds the bug of a saga, and replays it", "[player][services]") {
  Driver driver;
  open_design(driver, "credit-saga");
  Player& player = driver.player;
  driver.click("Try every fault");
  driver.wait_for_search();
  REQUIRE(player.found);
  const std::size_t found = player.found->result.breaks.size();
  CHECK(found >= 2);  // a loss and a duplicate
  for (std::size_t which = 0; which < found; ++which) {
    player.load_counterexample(which);
    driver.frames(3);
    REQUIRE(player.can_run());
    CHECK(conclusion_of(player.session.board(0).judged) == Conclusion::fail);
  }
}

TEST_CASE("the editor changes, adds, renames and removes handlers", "[player][editor][services]") {
  Driver driver;
  open_design(driver, "credit-saga");
  Player& player = driver.player;
  const auto press = [&driver](std::string_view name) {
    driver.click(name);
    driver.frames(2);
  };
  const auto handler = [&player](std::string_view name) {
    return stated_handler_in(player.session.seen(), "orders", name);
  };
  player.select_part("orders");
  driver.frames(2);
  press("tab handler");
  press("tab handler reply/refused");
  press("step 1 status");
  driver.type_into("option if", "over_limit, pending");
  driver.frames(2);
  CHECK(is_json(node_at(handler("reply/refused").items[0], "if"), R"(["over_limit", "pending"])"));
  press("Done");
  press("remove handler");
  CHECK(handler_names(player.session.seen(), "orders") ==
        std::vector<std::string>{"place", "reply/reserved"});
  press("add handler");
  CHECK(is_json(handler("reply/refused"), R"(["effect", "ack"])"));
  driver.type_into("handler name", "no");
  driver.frames(2);
  driver.type_into("handler queue", "refusals");
  driver.frames(2);
  CHECK(is_json(handler("no"), R"({"handler": [{"step": "effect", "name": "reply_refused"}, "ack"],
                                  "topic": "reply/refused", "queue": "refusals"})"));
  CHECK(player.can_run());
  player.select_part("web");
  driver.frames(2);
  press("tab settings");
  driver.type_into("web cases", "over_limit");
  driver.frames(2);
  CHECK(is_json(node_at(part_in(player.session.seen(), "web"), "cases"), R"(["over_limit"])"));
}

TEST_CASE("an edit of one list keeps the rest of its handler", "[player][editor][services]") {
  Node board = seen_by(design("credit-saga"), "broken");
  const std::string written = document_text(board);
  board = with_part_steps(board, "orders", kGivingUpList, value_from_text(R"(["effect"])"), "place");
  board = with_handler_value(board, "orders", "place", "queue", string_node("web"));
  const Node steps = handler_in(board, "orders", "place");
  board = with_part_steps(board, "orders", kHandlerList, value_from_text(R"(["ack"])"), "place");
  CHECK(is_json(stated_handler_in(board, "orders", "place"),
                R"({"handler": ["ack"], "on_giving_up": ["effect"], "queue": "web"})"));
  board = with_part_steps(board, "orders", kHandlerList, steps, "place");
  board = with_part_steps(board, "orders", kGivingUpList, value_from_text("[]"), "place");
  CHECK(document_text(with_handler_value(board, "orders", "place", "queue", {})) == written);
}

TEST_CASE("a renamed handler keeps its topic, its faults and its steps in each variant",
          "[player][editor][services]") {
  Node file = design("credit-saga");
  set_member(file, "faults",
             value_from_text(
                 R"([{"kind": "crash", "part": "orders", "handler": "place", "before": "ack", "job": 1}])"));
  CHECK_FALSE(check_handler_name(file, "orders", "reply/refused"));
  CHECK_FALSE(check_handler_name(file, "orders", "two words"));
  const Node renamed = with_handler_renamed(file, "orders", "place", "api.place");
  CHECK(errors_in(renamed).empty());
  CHECK(text_at(node_at(renamed, "faults").items[0], "handler") == "api.place");
  for (const char* variant : {"broken", "repaired"}) {
    const Node seen = seen_by(renamed, variant);
    CHECK(handler_names(seen, "orders") ==
          std::vector<std::string>{"api.place", "reply/reserved", "reply/refused"});
    CHECK(document_text(handler_in(seen, "orders", "api.place")) ==
          document_text(handler_in(seen_by(file, variant), "orders", "place")));
  }
}

TEST_CASE("a plain handler becomes a named one with the topics that it gets", "[player][editor][services]") {
  const Node board = value_from_text(R"({"version": 1, "name": "plain",
    "board": {"a": {"kind": "producer", "jobs": 1, "topic": "one"}, "b": {"kind": "producer", "jobs": 1, "topic": "two"},
              "bus": {"kind": "broker"}, "worker": {"kind": "worker", "handler": ["effect", "ack"],
                                                    "on_giving_up": [{"step": "effect", "name": "alert"}]}},
    "links": [{"from": ["a", "b"], "to": "bus", "protocol": "amqp"}, {"from": "bus", "to": "worker", "protocol": "amqp"}]})");
  const Node edited = with_new_handler(board, "worker");
  CHECK(is_json(part_in(edited, "worker"), R"({"kind": "worker", "handlers": {
    "one": {"handler": [{"step": "effect", "name": "effect"}, "ack"], "on_giving_up": [{"step": "effect", "name": "alert"}],
            "topic": ["one", "two"]},
    "topic-2": ["effect", "ack"]}})"));
  CHECK(errors_in(without_handler(edited, "worker", "topic-2")).empty());

  // Nobody publishes the new topic yet, and the editor says so on the worker's card.
  Session session;
  REQUIRE(session.open(document_text(edited), {}).empty());
  CHECK(sketch_of(session).parts[3].problems.at(0).starts_with("handler topic-2"));
}

TEST_CASE("a preset among handlers keeps its steps when the worker gets a provider",
          "[player][editor][services]") {
  Node board = seen_by(design("credit-saga"), "broken");
  board = with_part_steps(board, "orders", kHandlerList, string_node("id_check"), "reply/refused");
  const std::string steps = document_text(handler_in(board, "orders", "reply/refused"));
  board = with_link(with_part(board, *find_part_kind("payment_provider"), "bank"), "orders", "bank");
  CHECK(document_text(handler_in(board, "orders", "reply/refused")) == steps);
  CHECK(part_in(board, "orders").find("handler") == nullptr);
}

TEST_CASE("an edit of one pair splits its link, and leaves the other pairs alone",
          "[player][editor][services]") {
  const Node board = seen_by(design("credit-saga"), "broken");
  const std::size_t pair = pair_of(board, "kafka", "customers");
  const Node slow = with_link_value(board, pair, "round_trip", string_node("5 ms"));
  CHECK(
      is_json(node_at(slow, "links").items[1], R"({"from": "kafka", "to": "orders", "protocol": "kafka"})"));
  CHECK(is_json(node_at(slow, "links").items[2],
                R"({"from": "kafka", "to": "customers", "protocol": "kafka", "round_trip": "5 ms"})"));
  const Node cut = without_link(board, pair);
  CHECK(stated_links(cut).size() == stated_links(board).size() - 1);
  CHECK(is_json(node_at(cut, "links").items[1], R"({"from": "kafka", "to": "orders", "protocol": "kafka"})"));
  const Node rabbit = with_part_value(with_part_value(board, "kafka", "begins_at", {}), "kafka", "product",
                                      string_node("rabbitmq-3.13-quorum"));
  CHECK(is_json(node_at(rabbit, "links").items[1],
                R"({"from": "kafka", "to": ["orders", "customers"], "protocol": "amqp"})"));
}

TEST_CASE("lists, later messages and goals follow a part that is renamed or removed",
          "[player][editor][services]") {
  Node file = design("shipping-join");
  set_member(object_at(file, "goals"), "latency_max of buyers", string_node("< 60 s"));
  Node renamed = with_part_renamed(with_part_renamed(file, "buyers", "shop"), "shipping", "depot");
  CHECK(errors_in(renamed).empty());
  CHECK(text_at(part_in(renamed, "cancellers"), "jobs") == "shop");
  CHECK(node_at(renamed, "goals").find("latency_max of shop") != nullptr);

  const Node removed = without_part(seen_by(file, "broken"), "buyers");
  CHECK(is_json(node_at(node_at(removed, "links").items[0], "from"),
                R"(["cancellers", "sales", "billing", "relay"])"));
  CHECK(
      is_json(part_in(removed, "cancellers"),
              R"({"kind": "producer", "jobs": 2, "topic": "sales/cancel", "cases": ["keeps", "regrets"]})"));
  CHECK(node_at(removed, "goals").members.size() == 2);
  CHECK(is_json(handler_in(without_part(seen_by(file, "broken"), "carrier"), "shipping", "ship"),
                R"(["ack"])"));
}

TEST_CASE("the editor links a producer to a worker, and a service back to its broker",
          "[player][editor][services]") {
  const Node saga = seen_by(design("credit-saga"), "broken");
  const Node board = without_link(saga, pair_of(saga, "web", "orders"));
  const LinkOffer request = link_offers(board, "web")[2];
  CHECK(request.from + '>' + request.to + request.refusal == "web>orders");
  CHECK(errors_in(with_link(board, "web", "orders")).empty());
  CHECK_FALSE(link_offers(saga, "web")[3].refusal.empty());  // a producer has one link
  const LinkOffer back = link_offers(saga, "orders")[1];
  CHECK(back.from + '>' + back.to + back.refusal == "orders>kafka");
}

}  // namespace ackboard::services_test
