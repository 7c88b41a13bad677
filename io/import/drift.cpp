#include "io/import/drift.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/scenario/open_values.hpp"
#include "io/scenario/standard_words.hpp"
#include "io/text/quoted_text.hpp"
#include "io/values/value_text.hpp"

namespace ackboard::infra {
namespace {

using Mismatch = Difference::Kind;

// A broker's members that producers, handlers and scheduled jobs decide, or that only affect its size.
constexpr std::array<std::string_view, 7> kUpToTheUser{
    "kind", "message_groups", "returns_after", "redrive_every", "vcpu", "memory", "price"};

const ParamSpec* spec_named(const PartDraft& part, std::string_view name) {
  for (const ParamSpec& spec : part.kind->params()) {
    if (spec.name == name) return &spec;
  }
  return nullptr;
}

// The value in its standard spelling, so that "60 s" equals "1 min". Empty if the part has none.
std::string effective_text(const PartDraft& part, std::string_view parameter) {
  const ParamSpec* spec = spec_named(part, parameter);
  if (spec == nullptr) return {};
  Value value = spec->get(part.params);
  if (const ParamSpec* replicas = parameter == "concurrency" ? spec_named(part, "replicas") : nullptr)
    value = std::get<std::int64_t>(value) * std::get<std::int64_t>(replicas->get(part.params));
  return value_text(*spec, value);
}

bool is_lambda(const PartDraft& part) { return effective_text(part, "product") == "aws-lambda"; }

class BoardComparison {
 public:
  BoardComparison(const Import& imported, const Node& document, const BoardDraft& draft,
                  const std::vector<std::string>& ignored)
      : imported_(imported),
        document_(document),
        board_(*document.find("board")),
        draft_(draft),
        ignored_(ignored) {}

  Drift compare() {
    for (const PartDraft& part : draft_.parts) {
      if (part.kind->name != "broker") continue;
      const auto queue =
          std::find_if(imported_.queues.begin(), imported_.queues.end(), [&](const ImportedQueue& each) {
            return (each.name == part.name || each.full_name == part.name) && name_of(each) == part.name;
          });
      const std::vector<const PartDraft*> consumers = consumers_of(part);
      if (queue != imported_.queues.end()) {
        compare_queue(with_names_of_scenario(*queue), part, consumers);
      } else if (std::any_of(consumers.begin(), consumers.end(),
                             [](const PartDraft* each) { return is_lambda(*each); })) {
        add_missing(part.name, "the infrastructure has no queue of this name with an active Lambda consumer" +
                                   other_queues());
      }
    }
    if (drift_.queues.empty() && drift_.agreement() != Drift::Agreement::drifts) {
      drift_.differences.push_back(
          {Mismatch::drift, "board", board_.place, "", "",
           "no broker has the name of a queue in the infrastructure" + other_queues()});
    }
    return std::move(drift_);
  }

 private:
  // An older import wrote the full name.
  [[nodiscard]] const std::string& name_of(const ImportedPart& part) const {
    return board_.find(part.full_name) != nullptr ? part.full_name : part.name;
  }

  [[nodiscard]] ImportedQueue with_names_of_scenario(ImportedQueue queue) const {
    queue.name = name_of(queue);
    for (ImportedConsumer& consumer : queue.consumers) consumer.name = name_of(consumer);
    return queue;
  }

  // The end of a sentence about a queue that is missing.
  [[nodiscard]] std::string other_queues() const {
    constexpr std::size_t kMostNames = 10;
    std::vector<std::string> names;
    for (std::size_t at = 0; at < std::min(imported_.queues.size(), kMostNames); ++at)
      names.push_back(in_quotes(name_of(imported_.queues[at])));
    if (imported_.queues.size() > kMostNames) names.emplace_back("others");
    return names.empty() ? "" : "; it has " + listed(names);
  }

  [[nodiscard]] std::vector<const PartDraft*> consumers_of(const PartDraft& broker) const {
    std::vector<const PartDraft*> consumers;
    for (const PartDraft& part : draft_.parts) {
      if (std::any_of(draft_.links.begin(), draft_.links.end(), [&](const LinkDraft& link) {
            return link.from == broker.name && link.to == part.name;
          }))
        consumers.push_back(&part);
    }
    return consumers;
  }

  void add(Difference difference) {
    const std::string& path = difference.path;
    if (std::any_of(ignored_.begin(), ignored_.end(), [&path](const std::string& each) {
          return path == each || path.starts_with(each + ".");
        }))
      difference.kind = Mismatch::ignored;
    drift_.differences.push_back(std::move(difference));
  }

  void add_missing(const std::string& part, std::string message) {
    const Node* node = board_.find(part);
    drift_.paths.insert("board." + part);
    add({Mismatch::drift, "board." + part, (node != nullptr ? *node : board_).place, "", "",
         std::move(message)});
  }

  void compare_queue(const ImportedQueue& queue, const PartDraft& broker,
                     std::vector<const PartDraft*> consumers) {
    drift_.queues.push_back(queue.full_name);
    // Older imports lack this setting, and use `time_to_live`. That is drift only if it is the longer one.
    const bool may_omit = board_.find(broker.name)->find("dead_letter_retention") == nullptr &&
                          queue.numbers.dead_letter_retention.value_or(kNoLimit) >= queue.numbers.retention;
    for (const Field& field : queue.fields) {
      if (!may_omit || field.parameter != "dead_letter_retention") {
        compare_field(field, broker);
      } else {
        drift_.uncompared.push_back(broker.name +
                                    " has no dead_letter_retention, so a late redrive can pass wrongly (" +
                                    source_text(imported_.file, field) + ").");
      }
    }
    compare_with_product(queue, broker);
    add_possible_readers(queue);
    for (const ImportedConsumer& consumer : queue.consumers) {
      const auto part = std::find_if(consumers.begin(), consumers.end(), [&consumer](const PartDraft* each) {
        return each->name == consumer.name;
      });
      if (part == consumers.end() || !is_lambda(**part)) {
        add_missing(consumer.name,
                    location_text(imported_.file, consumer.mapping.place) + " makes this function read " +
                        queue.name + R"(, but the scenario has no such worker with "product": "aws-lambda")");
        continue;
      }
      for (const Field& field : consumer.fields) compare_field(field, **part);
      consumers.erase(part);
    }
    for (const PartDraft* extra : consumers) {
      if (is_lambda(*extra))
        add_missing(extra->name,
                    "the infrastructure has no active mapping from " + queue.name + " to this function");
    }
  }

  // No template can change how SQS itself works, so every other setting must be that of the product.
  void compare_with_product(const ImportedQueue& queue, const PartDraft& broker) {
    const Node& stated = *board_.find(broker.name);
    Node document = document_;
    Node& plain = object_at(object_at(document, "board"), broker.name);
    std::vector<const Member*> others;
    for (const Member& member : stated.members) {
      const auto is_it = [&member](const Field& field) { return field.parameter == member.name; };
      if (std::count(kUpToTheUser.begin(), kUpToTheUser.end(), member.name) > 0 ||
          member.name == "dead_letter_retention" ||
          std::any_of(queue.fields.begin(), queue.fields.end(), is_it))
        continue;
      others.push_back(&member);
      set_member(plain, member.name, {});
    }
    std::vector<Problem> problems;
    const std::optional<BoardDraft> draft = read_board_draft({document, {}, problems});
    for (const Member* member : others) {
      const std::string path = "board." + broker.name + "." + member->name;
      const std::string own = effective_text(broker, member->name);
      const std::size_t at = static_cast<std::size_t>(&broker - draft_.parts.data());
      const std::string usual = draft ? effective_text(draft->parts.at(at), member->name) : "";
      drift_.paths.insert(path);
      if (draft && own == usual) continue;
      add({Mismatch::drift, path, member->value.place, own, "",
           "the scenario changes this, but SQS has no such setting"});
    }
  }

  void add_possible_readers(const ImportedQueue& queue) {
    for (const PossibleReader& reader : imported_.possible_readers) {
      const auto is_it = [&reader](const ImportedConsumer& each) {
        return reader.file.empty() && each.mapping.id == reader.id;
      };
      const bool may_read = reader.queue.empty() || reader.queue == queue.resource.id;
      if (!may_read || std::any_of(queue.consumers.begin(), queue.consumers.end(), is_it)) continue;
      drift_.paths.insert(reader.id);
      add({Mismatch::unverified, reader.id, board_.find(queue.name)->place, "", "",
           location_text(reader.file.empty() ? imported_.file : reader.file, reader.place) +
               " may add a consumer of " + queue.name + " (" + reader.reason + ")"});
    }
  }

  void compare_field(const Field& field, const PartDraft& part) {
    const Node& object = *board_.find(part.name);
    const Node* written = object.find(field.parameter);
    const ParamSpec& spec = *spec_named(part, field.parameter);
    const bool is_open = is_left_open(object, spec);
    const std::string stated = is_open ? "" : effective_text(part, field.parameter);
    const std::string source = source_text(imported_.file, field);
    Difference difference{Mismatch::drift,
                          "board." + part.name + "." + field.parameter,
                          (written != nullptr ? *written : object).place,
                          stated,
                          "",
                          ""};
    drift_.paths.insert({"board." + part.name, difference.path});
    if (field.json.empty()) {
      difference.kind = is_open ? Mismatch::open : Mismatch::unverified;
      difference.message = source;
      return add(std::move(difference));
    }
    const Node wanted = value_from_text(field.json);
    difference.infrastructure = value_text(spec, read_value(spec, wanted).value_or(Value{}));
    ++drift_.compared;
    if (stated == difference.infrastructure) return;
    const std::string shown = stated.empty() ? "no value" : stated;
    difference.message = "the scenario has " + (is_open ? "\"open\"" : shown) +
                         ", but the infrastructure has " + difference.infrastructure + " (" + source + ")";
    add(std::move(difference));
  }

  const Import& imported_;
  const Node& document_;
  const Node& board_;
  const BoardDraft& draft_;
  const std::vector<std::string>& ignored_;
  Drift drift_;
};

// Nothing if the document has no complete board, as where each variant supplies a part of it.
std::optional<Drift> drift_of_board(const Import& imported, const Node& document,
                                    const std::vector<std::string>& ignored) {
  std::vector<Problem> problems;
  const std::optional<BoardDraft> draft = read_board_draft({document, {}, problems});
  if (!draft) return std::nullopt;
  return BoardComparison(imported, document, *draft, ignored).compare();
}

}  // namespace

Drift::Agreement Drift::agreement() const {
  Agreement agreement = Agreement::agrees;
  for (const Difference& each : differences) {
    if (each.kind == Mismatch::drift) return Agreement::drifts;
    if (each.kind == Mismatch::unverified) agreement = Agreement::unverified;
  }
  return agreement;
}

Drift find_drift(const Import& imported, const ScenarioFile& file, const std::vector<std::string>& ignored) {
  std::optional<Drift> drift =
      drift_of_board(imported, parse_scenario_document(file.text).root.value_or(Node{}), ignored);
  if (file.scenario && (!drift || drift->agreement() != Drift::Agreement::drifts)) {
    std::optional<Drift> closest;
    const std::vector<Variant>& variants = file.scenario->variants;
    const auto should_pass = [](const Variant& each) {
      return !each.expect_miss && !each.search_expects_miss;
    };
    const bool any_should_pass = std::any_of(variants.begin(), variants.end(), should_pass);
    for (const Variant& variant : variants) {
      if (any_should_pass && !should_pass(variant)) continue;
      std::optional<Drift> own = drift_of_board(imported, variant.document, ignored);
      if (!own || (closest && own->agreement() >= closest->agreement())) continue;
      closest = std::move(own);
      for (Difference& each : closest->differences) {
        if (file.scenario->states_variants) each.message += ", in variant " + in_quotes(variant.name);
      }
    }
    if (closest && (!drift || closest->agreement() > drift->agreement())) drift = std::move(closest);
  }
  Drift result = std::move(drift).value_or(Drift{});
  result.file = file.name;
  return result;
}

}  // namespace ackboard::infra
