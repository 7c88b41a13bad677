#include "try/model/own_worker.hpp"

#include <algorithm>
#include <cstdlib>
#include <expected>
#include <fstream>
#include <set>
#include <span>

#include "io/files/embedded.hpp"
#include "sim/handler.hpp"
#include "sim/parts/consumer.hpp"
#include "try/model/simulated.hpp"
#include "try/services/postgres/postgres.hpp"

namespace ackboard {

std::span<const EmbeddedFile> own_worker_files();  // try/model/steps_worker.py alone

namespace trial {
namespace {

Json step_json(const BoardStep& step, const std::vector<ackboard::Effect>& effects) {
  Json json = {{"step", step.kind->name}};
  if (has_key(step.role)) json["key"] = key_names()[static_cast<std::size_t>(step.key)];
  if (step.role == StepRole::calls) json["requests"] = step.requests;
  if (step.sets) json["sets"] = true;
  if (has_effect(step.role)) json["name"] = effects[step.effect].name;
  return json;
}

// Records that no other worker sees, and that no lock keeps another copy from: no database is like that.
bool has_notes_in_transactions(const BoardHandler& handler) {
  const bool has_own = std::any_of(handler.steps.begin(), handler.steps.end(), [](const BoardStep& step) {
    return step.role == StepRole::records && step.link == kNoLink && step.is_inside;
  });
  return has_own && std::any_of(handler.steps.begin(), handler.steps.end(),
                                [](const BoardStep& step) { return step.role == StepRole::calls; });
}

// Fails if the board has something that RabbitMQ and Ackboard's own worker cannot do.
std::expected<void, std::string> check_own_worker(const Board& board, const Part& part) {
  if (part.role != Role::consumer) return std::unexpected("the component reads no queue");
  const BoardHandler& handler = board.handlers_of(part).front();
  const ackboard::Link& link = board.input_of(handler);
  const auto& consumer = std::any_cast<const ConsumerParams&>(part.params);
  if (link.loses_one_alone) return std::unexpected("the broker redelivers when a lease expires");
  if (link.has_positions) return std::unexpected("the broker tracks offsets instead of acknowledgments");
  if (board.has_rows || board.has_undos || handler.compensates() || !board.schedulers.empty())
    return std::unexpected("the board has conditions, totals, compensation or a scheduler");
  if (std::any_of(handler.steps.begin(), handler.steps.end(), [](const BoardStep& step) {
        return step.role == StepRole::fetches || step.key == KeyOf::entity ||
               (step.role == StepRole::calls && step.sets);
      }))
    return std::unexpected("the handler has a fetch, a key for the entity or a call that sets");
  if (consumer.auto_ack) return std::unexpected("the worker uses auto-ack");
  if (consumer.on_failure != OnFailure::requeue)
    return std::unexpected("the worker does not requeue failed messages");
  if (consumer.ack_every > 1 || consumer.batch > 1)
    return std::unexpected("the worker acknowledges in batches");
  if (consumer.on_connection_loss == OnConnectionLoss::finish)
    return std::unexpected("the worker continues after it loses its connection");
  if (has_notes_in_transactions(handler))
    return std::unexpected("the worker keeps its deduplication records outside a database");
  if (std::none_of(handler.steps.begin(), handler.steps.end(),
                   [](const BoardStep& step) { return has_effect(step.role); }))
    return std::unexpected("the handler has no effect");
  const std::string_view program = own_worker_files().front().text;
  for (const BoardStep& step : handler.steps) {
    const std::string name(step.kind->name);
    if (program.find("def " + name + "(self, step)") == program.npos)
      return std::unexpected("the handler has the step " + name);
  }
  return {};
}

// Prints each id with 1 if it has each of so many effects once, with more if it has one more often.
std::string counting_query(std::size_t effects) {
  return "select id, case when max(times) > 1 then max(times) when count(*) < " + std::to_string(effects) +
         " then 0 else 1 end from (select id, name, count(*) as times from effects group by id, name) as "
         "each "
         "group by id";
}

std::string counting_command(const std::string& rows, const std::string& database, std::size_t effects) {
  if (!database.empty()) return "set search_path = ackboard_try; " + counting_query(effects);
  return "python3 -c \"import sqlite3; [print(*row) for row in sqlite3.connect('" + rows + "').execute('" +
         counting_query(effects) + "')]\"";
}

}  // namespace

std::string python_with_pika() {
  static const std::string found = [] {
    for (const std::string python : {"python3", "/usr/bin/python3"}) {
      if (std::system((python + " -c 'import pika' >/dev/null 2>&1").c_str()) == 0) return python;
    }
    return std::string();
  }();
  return found;
}

void forget_rows(const std::string& database) {
  const std::string command =
      kPostgres.statement_command(DatabaseAddress(database), "drop schema if exists ackboard_try cascade") +
      " 2>/dev/null";
  [[maybe_unused]] const int status = std::system(command.c_str());
}

OwnWorker own_worker_of(const Board& board, const std::string& folder, const TrialOptions& options) {
  OwnWorker own{.options = options,
                .part = options.part.empty() ? only_consumer(board) : options.part,
                .steps = {},
                .why_not = {}};
  const auto part = std::find_if(board.parts.begin(), board.parts.end(), [&](const Part& each) {
    return !own.part.empty() && each.drafted == own.part;
  });
  own.why_not = part == board.parts.end() ? "several components run a handler"
                                          : check_own_worker(board, *part).error_or("");
  if (board.has_services)
    own.why_not = "the board has topics, cases, delays, requests, a cycle or a worker on several queues";
  if (!own.why_not.empty()) return own;
  const std::string program = folder + "/worker.py", rows = folder + "/rows.db";
  std::ofstream(program) << own_worker_files().front().text;
  Json steps = Json::array();
  std::set<std::uint8_t> effects;  // that are rows
  const BoardHandler& handler = board.handlers_of(*part).front();
  for (const BoardStep& step : handler.steps) {
    steps.push_back(step_json(step, board.effects_of(handler)));
    if (step.role == StepRole::applies) effects.insert(step.effect);
  }
  own.steps = steps.dump();
  own.options.command = {python_with_pika(), program};
  own.options.settings["queue"] = "ackboard";
  own.options.tries_many_at_once = false;  // chance decides there, so no board could be compared
  own.options.watches_sqlite = own.options.adds_second_job = false;
  own.options.settings["unprotected"] = "true";  // the worker is Ackboard's own
  own.options.settings["exhaustive"] = own.options.settings["fresh"] = "true";
  // No board has these faults.
  own.options.settings["skip"] =
      "republish,fail in,related,race,cross race,sigterm,next day,rate limit,decline,unreadable";
  own.options.environment = {{"STEPS", own.steps}, {"ROWS", rows}};
  if (options.setting("database").empty()) own.options.environment.emplace_back("DATABASE_URL", "");
  if (!effects.empty())
    own.options.settings["effects"] = counting_command(rows, options.setting("database"), effects.size());
  return own;
}

}  // namespace trial
}  // namespace ackboard
