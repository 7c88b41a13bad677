#include "verdict/repair/code/code.hpp"

#include <algorithm>
#include <span>
#include <sstream>
#include <utility>

#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/parts/effect_layout.hpp"
#include "verdict/repair/kinds/steps.hpp"

namespace ackboard {
namespace {

constexpr const char* kFinallyRelease =
    "\n  when the handler ends: delete the key if it still has this owner";

// Writes one step of a handler as the statement or request that it stands for.
class StepCode {
 public:
  StepCode(const Board& board, const BoardHandler& handler, const BoardStep& step)
      : board_(board),
        handler_(handler),
        step_(step),
        server_(step.link == kNoLink ? board.part_of(handler)
                                     : board.parts[index(board.links[index(step.link)].server)]),
        key_(key_names()[static_cast<std::size_t>(step.key)]) {}

  [[nodiscard]] std::string text() const {
    switch (step_.role) {
      case StepRole::opens:
        return param_text(server_, "isolation") == "serializable" ? product_code(board_, server_, "isolation")
                                                                  : "BEGIN;";
      case StepRole::closes:
        return "COMMIT;";
      case StepRole::looks_up:
        return at_store("SELECT 1 FROM processed" + where() + "\n  -- a row: " + skip(),
                        "EXISTS " + stored_key(), "GetItem " + stored_key() + ", ConsistentRead=true");
      case StepRole::records:
        return at_store("INSERT INTO processed VALUES (:consumer, :" + key_ +
                            ") ON CONFLICT DO NOTHING;\n  -- no row inserted: " + skip(),
                        "SET " + stored_key() + " 1 NX",
                        "PutItem " + stored_key() + " if attribute_not_exists(id)");
      case StepRole::saves:
        return at_store("UPDATE processed SET result = :result" + where(),
                        "SET " + stored_key() + " <result>",
                        "UpdateItem " + stored_key() + " with the result");
      case StepRole::applies:
        return step_.kind->sets_status ? transition() : effect();
      case StepRole::calls:
        return call();
      case StepRole::fetches:
        return "GET <" + server_.drafted +
               ">/<entity>\n  write the state in this response, not the one in the event";
      case StepRole::publishes:
        return publish();
      case StepRole::acknowledges:
        return param_text(board_.parts[index(board_.input_of(handler_).server)], "transactional") == "true"
                   ? "sendOffsetsToTransaction(...), then commitTransaction()"
                   : client_code(board_, board_.part_of(handler_), handler_.inputs, "ack");
      case StepRole::reads:
        return "SELECT \"" + effect_name() + "\" FROM accounts WHERE id = :entity" +
               (step_.locks ? " FOR UPDATE;" : ";");
      case StepRole::stores_offset:
        return "UPDATE offsets SET last = :offset WHERE partition = :partition AND last < :offset;\n  -- no "
               "row updated: " +
               skip();
      case StepRole::tests:
        return condition();
      case StepRole::custom:
        break;
    }
    const std::string_view name = step_.kind->name;
    return name == "claim" ? claim() : name == "complete" ? complete() : std::string(name);
  }

 private:
  [[nodiscard]] std::string at_store(const std::string& sql, const std::string& redis,
                                     const std::string& dynamodb) const {
    if (server_.kind->name != "cache") return sql;
    return param_text(server_, "product") == "dynamodb" ? dynamodb : redis;
  }

  [[nodiscard]] std::string stored_key() const {
    return (board_.key_spaces[step_.key_space].subscriber > 0 && board_.subscribers.size() > 1
                ? "<consumer>:<"
                : "<") +
           key_ + ">";
  }

  [[nodiscard]] std::string skip() const {
    const bool saves = has_step(handler_.stated->handler, StepRole::saves);
    return std::string(step_.is_inside ? "ROLLBACK and " : "") + "skip the job" +
           (saves ? ", unless its result is null" : "");
  }

  [[nodiscard]] std::string where() const { return " WHERE consumer = :consumer AND key = :" + key_ + ";"; }

  [[nodiscard]] const std::string& effect_name() const {
    return board_.effects_of(handler_)[step_.effect].name;
  }

  [[nodiscard]] std::string publish() const {
    const HandlerStep& stated = stated_step(handler_, step_).step;
    const std::string delay = stated.delay ? exact_text(*stated.delay) : "";
    if (!server_.kind->is_transactional)
      return "publish the outgoing message" + (stated.topic.empty() ? "" : " to " + stated.topic) +
             (delay.empty() ? "" : ", with a delay of " + delay);
    return (stated.topic.empty() ? "INSERT INTO outbox (key, payload) VALUES (:business_id, :message);"
                                 : "INSERT INTO outbox (key, topic, payload) VALUES (:business_id, '" +
                                       stated.topic + "', :message);") +
           (delay.empty() ? "" : "\n  -- the relay publishes it with a delay of " + delay);
  }

  [[nodiscard]] std::string condition() const {
    const std::string word = step_.condition.wants ? "only if " : "unless ";
    if (step_.condition.on == Condition::On::job_case)
      return word + "the job's case is " + board_.cases[step_.condition.job_case] + ":";
    if (step_.condition.on == Condition::On::redelivered) return word + "the message is redelivered:";
    if (step_.condition.on == Condition::On::enough) return word + effect_name() + " + amount >= minimum:";
    if (step_.condition.on == Condition::On::newer)
      return word + "the conditional write has updated its row:";
    if (board_.effects_of(handler_)[step_.effect].is_status)
      return word + "the status is '" + effect_name() + "':";
    return word + "<" + server_.drafted + "> has the " + effect_name() + " of <business_id>:";
  }

  [[nodiscard]] std::string transition() const {
    const std::string wait = step_.required == BoardStep::kNoRequirement
                                 ? ""
                                 : "-- fail the delivery unless it has its " +
                                       board_.effects_of(handler_)[step_.required].name + "\n";
    const std::string update =
        wait + "UPDATE jobs SET status = '" + effect_name() + "' WHERE id = :business_id";
    std::string guard;
    for (const std::uint8_t status : step_.from)
      guard += (guard.empty() ? "'" : ", '") + board_.effects_of(handler_)[status].name + "'";
    if (guard.empty()) return update + ";";
    return update + " AND status " + (step_.from.size() == 1 ? "= " + guard : "IN (" + guard + ")") +
           ";\n  -- no row updated: " + (step_.is_inside ? "ROLLBACK and " : "") + "skip the job";
  }

  [[nodiscard]] std::string effect() const {
    const std::string& name = effect_name();
    if (step_.undoes)
      return step_.sets ? "DELETE FROM \"" + name +
                              "\" WHERE key = :business_id;\n  -- no row deleted: change nothing else"
                        : "-- your undo of: " + name;
    if (step_.locks && !step_.sets)
      return "UPDATE accounts SET \"" + name + "\" = " + (step_.adds_to_read ? ":read" : '"' + name + '"') +
             " + :amount WHERE id = :entity;";
    std::string text =
        step_.only_if_newer
            ? "INSERT INTO \"" + name +
                  "\" AS stored (id, value, version) VALUES (:id, :value, :version)\n  ON CONFLICT (id) DO "
                  "UPDATE SET value = :value, version = :version\n  WHERE stored.version " +
                  (board_.tests_newer ? "<=" : "<") + " :version;"
            : "-- your write: " + name;
    if (step_.if_missing == IfMissing::requeue)
      text += "\n  -- the required row is missing: fail the delivery";
    return text;
  }

  [[nodiscard]] std::string call() const {
    static constexpr const char* kPolicies[] = {"fail the delivery", "requeue", "reject", "acknowledge",
                                                "log it and go on"};
    const auto policy = [this](AfterAnswer after) {
      return std::string(after == AfterAnswer::retry && step_.requests > 1
                             ? "retry"
                             : kPolicies[static_cast<std::size_t>(after)]);
    };
    std::string text = (step_.sets ? "PUT <" : "POST <") + server_.drafted + ">, " +
                       counted(step_.requests, "attempt") + ", timeout " + exact_text(step_.timeout);
    if (step_.only_if_newer) text += "\n  with the version; a response that it is outdated counts as success";
    if (step_.key == KeyOf::none) return text + "\n  on 5xx: " + policy(step_.on_error);
    return text + "\n  " + product_code(board_, server_, "key") + ": <" + key_ +
           (step_.undoes ? ">-undo-" : ">-") + effect_name() + "\n  on 409: " + policy(step_.on_409) +
           "; on 5xx: " + policy(step_.on_error);
  }

  // The value of one of the step's own options, and its name if it is a choice.
  [[nodiscard]] std::pair<std::int64_t, std::string> option(std::string_view name) const {
    const std::span<const ParamSpec> specs = step_.kind->options();
    for (std::size_t at = 0; at < specs.size(); ++at) {
      if (specs[at].name != name) continue;
      const std::int64_t value = step_.options[at];
      return {value, specs[at].choices.empty()
                         ? ""
                         : std::string(specs[at].choices[static_cast<std::size_t>(value)])};
    }
    return {};
  }

  [[nodiscard]] std::string expiry() const {
    const Duration ttl{option("ttl").first};
    if (ttl == kEndless) return at_store("'infinity'", "", "never");
    const std::string ms = std::to_string(ttl / 1ms);
    return at_store("now() + interval '" + ms + " ms'", " PX " + ms, "now + " + exact_text(ttl));
  }

  [[nodiscard]] std::string claim() const {
    std::string text = at_store(
        "INSERT INTO claims (key, owner, expires) VALUES (:" + key_ + ", :owner, " + expiry() +
            ")\n  ON CONFLICT (key) DO UPDATE SET owner = :owner, expires = excluded.expires\n  WHERE "
            "claims.expires < now();",
        "SET " + stored_key() + " <owner> NX" + expiry(),
        "PutItem " + stored_key() + ", expires = " + expiry() +
            ", if attribute_not_exists(id) OR expires < :now");
    if (step_.key == KeyOf::entity && option("release").second == "always")
      return text + "\n  locked by another: " + option("on_busy").second + kFinallyRelease;
    text += "\n  done already: skip the job; claimed by another: " + option("on_busy").second;
    const std::string release = option("release").second;
    if (release == "never") return text;
    if (release == "always") return text + kFinallyRelease;
    return text + "\n  on failure: delete the key" +
           (release == "on_failure" ? "" : " if it still has this owner");
  }

  [[nodiscard]] std::string complete() const {
    return at_store("UPDATE claims SET owner = 'done', expires = " + expiry() + " WHERE key = :" + key_ + ";",
                    "SET " + stored_key() + " done" + expiry(),
                    "PutItem " + stored_key() + ", done, expires = " + expiry());
  }

  const Board& board_;
  const BoardHandler& handler_;
  const BoardStep& step_;
  const Part& server_;
  std::string key_;
};

// If the steps keep their order, this has only those that changed.
std::string handler_code(const Board& board, const BoardHandler& before, const BoardHandler& after,
                         bool has_new_database) {
  const Handler &old = before.stated->handler, &now = after.stated->handler;
  const bool keeps_order =
      !has_new_database &&
      std::equal(old.steps.begin(), old.steps.end(), now.steps.begin(), now.steps.end(),
                 [](const HandlerStep& one, const HandlerStep& other) { return one.kind == other.kind; });
  std::string text;
  for (const BoardStep& step : after.handler()) {
    if (!keeps_order || old.steps[step.stated] != now.steps[step.stated])
      text += StepCode(board, after, step).text() + "\n";
  }
  if (before.stated->on_giving_up.steps != after.stated->on_giving_up.steps) {
    text += "-- after the last attempt has failed:\n";
    for (const BoardStep& step : std::span(after.steps).subspan(after.handler_steps))
      text += StepCode(board, after, step).text() + "\n";
  }
  if (text.empty() || after.name().empty()) return text;
  // Each handler has its own keys, so that one event of a job does not suppress the next.
  return "-- in the handler " + after.name() +
         (text.contains(":consumer") || text.contains("<consumer>")
              ? ", whose name is the consumer in its keys:\n"
              : ":\n") +
         text;
}

std::string handlers_code(const Board& old_board, const Board& board, const Part& before, const Part& after) {
  const bool has_new_database = before.links.size() != after.links.size();
  std::vector<std::string> handlers;
  bool had_table = false, needs_table = false, saves = false;
  for (const BoardHandler& now : board.handlers_of(after)) {
    const BoardHandler& old = old_board.handlers_of(before)[now.ordinal];
    const bool uses_database =
        after.handlers == 1 || std::ranges::any_of(now.steps, [&](const BoardStep& step) {
          return step.link != kNoLink &&
                 board.parts[index(board.links[index(step.link)].server)].kind->is_transactional;
        });
    const std::string text = handler_code(board, old, now, has_new_database && uses_database);
    if (!text.empty()) handlers.push_back(text);
    had_table = had_table || has_step(old.stated->handler, StepRole::records);
    needs_table = needs_table || text.contains("INTO processed");
    saves = saves || has_step(now.stated->handler, StepRole::saves);
  }
  if (!needs_table || (had_table && !has_new_database)) return joined(handlers, "");
  return std::string("CREATE TABLE processed (consumer text, key text, ") + (saves ? "result text, " : "") +
         "PRIMARY KEY (consumer, key));  -- once\n" + joined(handlers, "");
}

std::string changed_part_code(const Board& old_board, const Board& board, const Part& before,
                              const Part& after) {
  std::string text = handlers_code(old_board, board, before, after);
  const bool has_several_handlers = after.handlers > 1 && !text.empty();
  std::string settings;
  for (const ParamSpec& spec : after.kind->params()) {
    const std::string value = param_text(after, spec.name);
    if (spec.name == "handler" || spec.type == ParamType::steps || spec.type == ParamType::handlers ||
        value == param_text(before, spec.name))
      continue;
    const std::string code = product_code(board, after, spec.name);
    settings += code.empty() ? std::string(spec.name) + " = " + (value.empty() ? "none" : value) +
                                   " (Ackboard's name for this setting)"
                             : code;
    settings += '\n';
  }
  return text + (has_several_handlers && !settings.empty() ? "-- for all handlers:\n" : "") + settings;
}

std::string relay_code(const Board& board) {
  const bool has_topics =
      std::ranges::any_of(board.routes, [](const Route& route) { return !route.topic.empty(); });
  return std::string("SELECT id, key, ") + (has_topics ? "topic, " : "") +
         "payload FROM outbox ORDER BY id;\n"
         "publish each row, and wait for the broker's confirmation\n"
         "DELETE FROM outbox WHERE id = :id;";
}

}  // namespace

std::vector<PartCode> repair_code(const Board& before, const Board& after) {
  std::vector<PartCode> all;
  for (std::size_t at = 0; at < after.parts.size(); ++at) {
    const Part& part = after.parts[at];
    if (part.first_replica != at || part.role == Role::called) continue;
    const std::optional<PartId> old = before.find_part(part.drafted);
    std::istringstream text(old ? changed_part_code(before, after, before.parts[index(*old)], part)
                            : part.role == Role::relay ? relay_code(after)
                                                       : "");
    PartCode code{part.drafted, {}};
    for (std::string line; std::getline(text, line);) code.lines.push_back(line);
    if (!code.lines.empty()) all.push_back(std::move(code));
  }
  return all;
}

}  // namespace ackboard
