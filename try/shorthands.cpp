#include "try/shorthands.hpp"

#include <algorithm>
#include <expected>
#include <format>

#include "io/text/unit_text.hpp"
#include "try/kinds.hpp"
#include "try/process/external.hpp"
#include "try/services/provider/fields.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/sql/script_command.hpp"
#include "try/sources/message/body.hpp"
#include "try/sources/message/captured.hpp"
#include "try/sources/message/sequence.hpp"
#include "try/sources/rabbitmq/celery_task.hpp"
#include "try/sources/webhook/final_statuses.hpp"
#include "try/sources/webhook/senders.hpp"

namespace ackboard::trial {
namespace {

std::expected<void, std::string> check_plain_sql(const TrialOptions& options) {
  for (const EffectCommand& command : sql_options(options)) {
    if (const auto checked = check_sql_client(options); !checked)
      return std::unexpected(command.title() + " is SQL, which needs " + checked.error());
  }
  return {};
}

std::expected<void, std::string> expand_celery_task(TrialOptions& options) {
  const std::string task = std::exchange(options.settings["task"], "");
  if (task.empty()) return {};
  if (options.setting("queue").empty() && options.setting("sqs").empty())
    return std::unexpected(
        "--task needs the queue of your Celery worker: add --queue celery for RabbitMQ, or --sqs celery");
  if (options.setting("payload").empty()) options.settings["payload"] = R"(["{id}"])";
  std::vector<std::pair<std::string, std::string*>> bodies{{"payload", &options.settings["payload"]},
                                                           {"older", &options.settings["older"]}};
  for (auto& [form, settings] : options.sequence) {
    if (settings.contains("payload")) bodies.emplace_back("sequence", &settings.at("payload"));
  }
  for (const auto& [option, text] : bodies) {
    std::string& body = *text;
    if (body.empty()) continue;
    const Fields arguments = Fields::parse(fill_template(body, 1), nullptr, false);
    if (!arguments.is_structured() || !has_id_placeholder(body))
      return std::unexpected(
          "with --task, --" + option +
          R"( must be the task's arguments with a payment ID, such as ["{id}"] or {"order": {number}})");
    body = celery_task(task, body, arguments.is_array());
  }
  return {};
}

// The sources that take --message check its names themselves.
std::expected<void, std::string> check_message_support(const TrialOptions& options) {
  if (!options.setting("message").empty() && !source_has(options, SourceProperty::has_message_properties)) {
    std::vector<std::string> flags;
    for (const SourceSupport& source : Sources::supports()) {
      if (source.properties.contains(SourceProperty::has_message_properties))
        flags.push_back("--" + std::string(source.option));
    }
    return std::unexpected("--message applies only to " + listed(flags));
  }
  if (!has_binary_payload(options) || !source_has(options, SourceProperty::carries_only_text)) return {};
  return std::unexpected("the payload is binary, but --" + std::string(support_of(options).option) +
                         " carries only text");
}

}  // namespace

std::expected<void, std::string> expand_message_of_source(TrialOptions& options) {
  const auto expand = source_of(options).expand_message;
  if (expand == nullptr) return {};
  return expand(options);
}

std::expected<void, std::string> expand_shorthands(TrialOptions& options) {
  for (const auto& step :
       {check_external_options(options), check_plain_sql(options), read_sequence(options),
        expand_message_of_source(options), expand_sender(options), expand_captured_ids(options),
        complete_sequence(options), expand_celery_task(options), check_message_support(options)}) {
    if (!step) return step;
  }
  if (const FinalStatuses statuses(options); !statuses.error.empty()) return std::unexpected(statuses.error);
  for (const SourceKind* const source : Sources::all()) {
    for (const OptionSpec& option : source->options) {
      if (option.needs_selector && !options.setting(option.name).empty() &&
          options.setting(source->selector.name).empty())
        return std::unexpected(std::format("--{} needs --{}", option.name, source->selector.name));
    }
  }
  const auto complete = source_of(options).complete_command;
  if (!options.setting("start").empty()) {
    options.watches_sqlite = false;
  } else if (complete != nullptr) {
    return complete(options);
  }
  return {};
}

}  // namespace ackboard::trial
