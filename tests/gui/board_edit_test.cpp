// Edits of parts, links, variants and goals keep the rest of a scenario consistent.
#include "gui/logic/board_edit.hpp"

#include <string>

#include "gui/logic/document_edit.hpp"
#include "gui/logic/handler_edit.hpp"
#include "gui/logic/link_offers.hpp"
#include "gui/logic/session.hpp"
#include "gui/logic/sketch.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/logic/variant_edit.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/files/embedded.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::board_edit_test {
namespace {

// Returns a board with a producer, a broker and a worker in a row, and further parts that have no links.
Node board_with(std::initializer_list<std::pair<const char*, const char*>> names_and_kinds) {
  Node board = value_from_text(kEmptyBoard);
  for (const char* kind : {"producer", "broker", "worker"})
    board = with_part(board, *find_part_kind(kind), kind);
  for (const auto& [name, kind] : names_and_kinds) board = with_part(board, *find_part_kind(kind), name);
  return with_link(with_link(board, "producer", "broker"), "broker", "worker");
}

std::string offered(const Node& board, const std::string& part) {
  std::string links;
  for (const LinkOffer& offer : link_offers(board, part)) {
    if (offer.refusal.empty()) links.append(offer.from).append(">").append(offer.to).append(" ");
  }
  return links;
}

std::string steps_of_worker(const Node& board) {
  std::string words;
  for (const Node& step : handler_steps(handler_in(board, "worker")))
    words.append(step_words(step)).append("; ");
  return words;
}

std::string errors_of(const Node& document) {
  std::string errors;
  for (const Problem& problem : read_scenario(document_text(document), {}).error_or({}))
    errors.append(problem.path).append(" ").append(problem.message).append("\n");
  return errors;
}

}  // namespace

TEST_CASE("a link is offered only if the kinds fit and no other link has its place", "[player][editor]") {
  Node board =
      board_with({{"a", "database"}, {"b", "database"}, {"events", "broker"}, {"bank", "payment_provider"}});
  CHECK(offered(board, "producer").empty());  // a producer has one broker
  CHECK(offered(board, "worker") == "worker>a worker>b worker>events worker>bank ");
  CHECK(offered(board, "b") == "worker>b ");
  board = with_link(with_link(board, "worker", "a"), "worker", "bank");
  CHECK(offered(board, "b").empty());     // a worker has one database
  CHECK(offered(board, "bank").empty());  // a provider that is called does not also consume
}

TEST_CASE("a link brings the step that uses it, and takes it away again", "[player][editor]") {
  Node board = board_with({{"mail", "service"}, {"sms", "service"}});
  board =
      with_part_value(board, "worker", "handler", value_from_text(R"(["begin", "call", "commit", "ack"])"));
  board = with_link(board, "worker", "mail");
  CHECK(steps_of_worker(board) == "begin; call; commit; ack; ");
  board = with_link(board, "worker", "sms");
  CHECK(steps_of_worker(board) == "begin; call · mail; call · sms · sms; commit; ack; ");
  Session session;
  REQUIRE(session.open(document_text(board), {}).empty());
  REQUIRE(session.boards() == 1);
  CHECK(conclusion_of(session.board(0).judged) == Conclusion::pass);
  CHECK(steps_of_worker(without_part(board, "mail")) == "begin; call · sms · sms; commit; ack; ");
}

TEST_CASE("the links of a broker follow each of its products", "[player][editor]") {
  const ParamSpec& product = find_part_kind("broker")->params().front();
  REQUIRE(product.name == "product");
  Node board = board_with({});
  for (const std::string_view name : product.choices) {
    INFO(name);
    board = with_part_value(board, "broker", "product", string_node(name));
    INFO(errors_of(board));
    CHECK(errors_of(board).empty());
  }
}

TEST_CASE("each part of each template can be renamed and removed", "[player][editor][large]") {
  for (const EmbeddedFile& file : design_files()) {
    const Node document = parse_document(file.text).root.value();
    const std::string variant = variant_names(document).front();
    for (const Member& part : node_at(document, "board").members) {
      INFO(file.name << " " << part.name);
      const Node renamed = with_part_renamed(document, part.name, "other");
      CHECK(errors_of(renamed).empty());
      CHECK(document_text(with_part_renamed(renamed, "other", part.name)) == document_text(document));
      if (kind_of_part(scenario_of(document, variant), part.name) == nullptr) continue;
      const Node removed =
          with_scenario(document, variant, without_part(scenario_of(document, variant), part.name));
      CHECK(errors_of(removed).find("is not a part") == std::string::npos);
      CHECK(errors_of(removed).find("is not a link") == std::string::npos);
      CHECK(Session().open(document_text(removed), {}).empty());
    }
  }
}

TEST_CASE("an edit leaves no fault that names a missing replica, link, step or job", "[player][editor]") {
  Node board = with_link(board_with({{"db", "database"}}), "worker", "db");
  board = with_part_value(board, "worker", "replicas", value_from_text("2"));
  board =
      with_part_value(board, "worker", "handler", value_from_text(R"(["begin", "effect", "commit", "ack"])"));
  set_member(board, "faults", value_from_text(R"([
    {"kind": "lose", "what": "answer", "link": "worker 1->db", "job": 1, "delivery": 1},
    {"kind": "lose", "what": "answer", "link": "worker 2->db", "job": 2, "delivery": 1},
    {"kind": "crash", "part": "worker 2", "at": "1 s"},
    {"kind": "crash", "part": "worker", "before": "commit", "job": 2, "delivery": 1},
    {"kind": "repeat", "job": 5, "after": "1 s"},
    {"kind": "repeat", "job": 99, "after": "1 s"}])"));
  if (GENERATE(false, true)) board = with_variant_copied(board, "");
  Session session;
  REQUIRE(session.open(document_text(board), {}).empty());
  const auto removed_by = [&](const char* part, const char* parameter, const char* value) {
    session.change_variant(with_part_value(session.scenario(), part, parameter, value_from_text(value)), "");
    CHECK(errors_of(session.edits().document()).empty());
    return session.take_removed_faults();
  };
  const auto faults = [&] { return node_at(session.seen(), "faults").items; };
  CHECK(removed_by("worker", "replicas", "3") == 0);
  CHECK(removed_by("worker", "replicas", "1") == 2);
  CHECK(text_at(faults()[0], "link") == "worker->db");
  CHECK(removed_by("worker", "handler", R"(["effect", "ack"])") == 1);
  CHECK(removed_by("producer", "jobs", "4") == 1);
  REQUIRE(faults().size() == 2);
  CHECK(node_at(faults()[1], "job").text == "99");  // no edit caused this error
  session.undo();
  CHECK(faults().size() == 3);
}

TEST_CASE("a part cannot take a name that is used or that a file cannot have", "[player][editor]") {
  const Node board = board_with({});
  for (const char* name : {"broker", "", "a.b", "a->b"}) CHECK_FALSE(check_part_name(board, name));
  CHECK(check_part_name(board, "order service"));
  CHECK(unused_part_name(board, *find_part_kind("worker")) == "worker-2");
}

TEST_CASE("a variant stores only its differences, and shares the goals", "[player][editor]") {
  Node document = with_variant_copied(board_with({}), "");
  const auto set_replicas = [&](const char* value) {
    document = with_scenario(
        document, "variant-2",
        with_part_value(scenario_of(document, "variant-2"), "worker", "replicas", value_from_text(value)));
    return document_text(node_at(document, "variants"));
  };
  CHECK(set_replicas("3") ==
        document_text(
            value_from_text(R"({"original": {}, "variant-2": {"board": {"worker": {"replicas": 3}}}})")));
  CHECK(document_text(with_only_variant(document, "variant-2")) ==
        document_text(with_part_value(board_with({}), "worker", "replicas", value_from_text("3"))));
  CHECK(set_replicas("null") == document_text(value_from_text(R"({"original": {}, "variant-2": {}})")));
  document = with_goal(document, "variant-2", "lost_writes", {});
  const Scenario scenario = read_scenario(document_text(document), {}).value();
  for (const Variant& variant : scenario.variants) CHECK(variant.doubts.empty());
  CHECK(node_at(seen_by(document, "original"), "goals").members.size() == 1);
}

TEST_CASE("a file opens unfinished only if the editor can correct it", "[player][editor]") {
  const auto opens = [](const char* path, const char* value) {
    Node board = board_with({});
    REQUIRE(set_text(board, path, value));
    return Session().open(document_text(board), {}).empty();
  };
  CHECK(opens("links", "[]"));
  CHECK(opens("board.worker.handler", R"(["begin"])"));
  CHECK(opens("board.worker.handler", "[]"));
  CHECK_FALSE(opens("board.worker.handler", R"(["zzzzzzzz"])"));
  CHECK_FALSE(opens("board.worker.handler", "7"));
  CHECK_FALSE(opens("board.worker.replikas", "2"));
  CHECK_FALSE(opens("board.worker.kind", "robot"));
  CHECK_FALSE(opens("links.0.to", "nowhere"));
  CHECK_FALSE(opens("goals", "7"));
}

}  // namespace ackboard::board_edit_test
