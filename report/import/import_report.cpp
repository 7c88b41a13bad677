#include "report/import/import_report.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "io/document/patch.hpp"
#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/shell_words.hpp"
#include "io/text/unit_text.hpp"
#include "report/json/problems_json.hpp"
#include "report/text/result_text.hpp"

namespace ackboard::infra {
namespace {

ExitStatus status_of(const Drift& drift) {
  if (drift.agreement() == Drift::Agreement::agrees) return ExitStatus::all_met;
  return drift.agreement() == Drift::Agreement::drifts ? ExitStatus::goal_missed : ExitStatus::inconclusive;
}

const std::string& title_of(const ImportedPart& part) {
  return part.name == part.full_name ? part.resource.id : part.name;  // without CDK's hash
}

std::string path_of_field(const ImportedPart& part, const std::string& parameter) {
  return "board." + part.name + "." + parameter;
}

// The paths of the values that no infrastructure file states.
std::vector<std::string> handler_paths(const ImportedQueue& queue) {
  std::vector<std::string> paths;
  for (const ImportedConsumer& consumer : queue.consumers) {
    for (const char* parameter : {"handler", "handling_time"})
      paths.push_back(path_of_field(consumer, parameter));
  }
  return paths;
}

// Values that are unresolved for one reason share an entry.
std::vector<std::string> open_entries(const std::string& file, const ImportedQueue& queue) {
  std::vector<std::pair<std::string, std::vector<std::string>>> by_reason{
      {"no infrastructure file says what the code does, or how long it takes", handler_paths(queue)}};
  for (const ImportedPart* part : queue.parts()) {
    for (const Field& field : part->fields) {
      if (!field.json.empty()) continue;
      const std::string reason = source_text(file, field);
      if (by_reason.back().first != reason) by_reason.emplace_back(reason, std::vector<std::string>());
      by_reason.back().second.push_back(path_of_field(*part, field.parameter));
    }
  }
  std::vector<std::string> entries;
  entries.reserve(by_reason.size());
  for (const auto& [reason, paths] : by_reason) entries.push_back(listed(paths) + ": " + reason + ".");
  return entries;
}

std::string skipped_text(const Import& imported, const Style& style) {
  std::vector<std::string> entries;
  entries.reserve(imported.skipped.size());
  for (const Skipped& each : imported.skipped) {
    if (each.reason == kIsDeadLetterQueue) continue;
    entries.push_back(each.id + " (" + location_text(imported.file, each.place) + "): " + each.reason + ".");
  }
  return titled_list("Not imported:", entries, style);
}

std::string dead_letter_text(const ImportResult& result, const Style& style) {
  std::size_t queues = 0;
  for (const ImportedFile& file : result.files) {
    for (const Skipped& each : file.imported.skipped) queues += each.reason == kIsDeadLetterQueue ? 1U : 0U;
  }
  if (queues == 0 || result.is_check) return {};
  return "\n" + paragraph("", "Skipped " + counted(queues, "dead-letter queue") + " without a consumer.",
                          style.columns);
}

// A period follows, so a path that ends in one needs other words.
std::string searched_place(const ImportResult& result) {
  if (result.folder.empty()) return result.files.front().imported.file;
  if (result.folder == "." || result.folder == "./") return "the current folder";
  return result.folder.ends_with('.') ? "the folder \"" + result.folder + '"' : result.folder;
}

Json value_json(const ImportedPart& part, const Field& field) {
  constexpr std::array kOrigins{"default", "stated", "unresolved"};
  const Property& source = field.source;
  return {{"path", report_name(path_of_field(part, field.parameter), NameScope::worker)},
          {"value", field.json.empty() ? Json() : json_of(value_from_text(field.json))},
          {"origin", kOrigins.at(static_cast<std::size_t>(source.state))},
          {"property", source.path},
          {"line", source.place.line},
          {"column", source.place.column},
          {"remark", source.remark.empty() ? Json() : Json(source.remark)}};
}

Json queue_json(const std::string& file, const ImportedQueue& queue, const std::string& written) {
  Json functions = Json::array(), values = Json::array(), open = handler_paths(queue);
  for (const ImportedConsumer& consumer : queue.consumers) functions.push_back(consumer.resource.id);
  for (const ImportedPart* part : queue.parts()) {
    for (const Field& field : part->fields) {
      values.push_back(value_json(*part, field));
      if (field.json.empty()) open.push_back(path_of_field(*part, field.parameter));
    }
  }
  return {{"file", written},
          {"name", queue.name},
          {"queue", queue.resource.id},
          {"functions", std::move(functions)},
          {"values", std::move(values)},
          {"open", std::move(open)},
          {"findings", findings_of(queue)},
          {"not_modeled", omissions_of(file, queue)}};
}

Json report_json(const Import& imported, ExitStatus status, Json scenarios) {
  Json skipped = Json::array();
  for (const Skipped& each : imported.skipped)
    skipped.push_back({{"resource", each.id}, {"line", each.place.line}, {"reason", each.reason}});
  return {{"schema_version", kSchemaVersion},
          {"engine", kEngine},
          {"file", imported.file},
          {"format", imported.format},
          {"status", static_cast<int>(status)},
          {"scenarios", std::move(scenarios)},
          {"skipped", std::move(skipped)}};
}

std::vector<std::string> entries_of_kind(const Drift& drift, Difference::Kind kind) {
  std::vector<std::string> entries;
  for (const Difference& each : drift.differences) {
    if (each.kind == kind)
      entries.push_back(location_text(drift.file, each.place) + " " + each.path + ": " + each.message + ".");
  }
  return entries;
}

bool models(const Drift& drift, const ImportedQueue& queue) {
  return std::find(drift.queues.begin(), drift.queues.end(), queue.full_name) != drift.queues.end();
}

std::vector<std::string> omissions_in(const Import& imported, const Drift& drift) {
  std::vector<std::string> all;
  for (const ImportedQueue& queue : imported.queues) {
    if (!models(drift, queue)) continue;
    for (const std::string& each : omissions_of(imported.file, queue)) add_once(all, each);
  }
  return all;
}

std::vector<std::string> unchecked_queues(const Import& imported, const std::vector<Drift>& drifts) {
  std::vector<std::string> names;
  for (const ImportedQueue& queue : imported.queues) {
    if (std::none_of(drifts.begin(), drifts.end(),
                     [&queue](const Drift& each) { return models(each, queue); }))
      names.push_back(queue.name);
  }
  return names;
}

std::string one_drift_text(const Import& imported, const Drift& drift, const Style& style) {
  const ExitStatus status = status_of(drift);
  std::string sentence = drift.file;
  if (status == ExitStatus::goal_missed) {
    sentence += " has drifted from " + imported.file + ".";
  } else {
    const std::size_t same =
        drift.compared - static_cast<std::size_t>(std::count_if(
                             drift.differences.begin(), drift.differences.end(),
                             [](const Difference& each) { return !each.infrastructure.empty(); }));
    sentence += " agrees with " + imported.file + " in " + counted(same, "value") +
                (status == ExitStatus::all_met ? "." : ", but others cannot be compared.");
  }
  return verdict_paragraph(status, sentence, style) +
         titled_list("Differences:", entries_of_kind(drift, Difference::Kind::drift), style) +
         titled_list("Unresolved in the infrastructure (--ignore PATH accepts one):",
                     entries_of_kind(drift, Difference::Kind::unverified), style) +
         titled_list("Open in both:", entries_of_kind(drift, Difference::Kind::open), style) +
         titled_list("Ignored:", entries_of_kind(drift, Difference::Kind::ignored), style) +
         titled_list("Missing from the scenario:", drift.uncompared, style) +
         titled_list("Not modeled, so not compared:", omissions_in(imported, drift), style);
}

std::string written_text(const Import& imported, const std::vector<std::string>& written,
                         const Style& style) {
  std::string text;
  for (std::size_t at = 0; at < written.size(); ++at) {
    const ImportedQueue& queue = imported.queues[at];
    std::vector<std::string> functions;
    functions.reserve(queue.consumers.size());
    for (const ImportedConsumer& consumer : queue.consumers) functions.push_back(title_of(consumer));
    const std::string title =
        "Wrote " + written[at] + ": " + title_of(queue) + ", read by " + listed(functions) + ".";
    if (at > 0) text += "\n";
    text += inked(style, Ink::bold, paragraph("", printable(title), style.columns));
    text += titled_list("Warnings from these settings:", findings_of(queue), style);
    text += titled_list("Unknown values; the scenario is inconclusive until you fill them in:",
                        open_entries(imported.file, queue), style);
    text += titled_list("Not modeled:", omissions_of(imported.file, queue), style);
  }
  return text + skipped_text(imported, style);
}

Json written_json(const Import& imported, const std::vector<std::string>& written, ExitStatus status) {
  Json scenarios = Json::array();
  for (std::size_t at = 0; at < written.size(); ++at)
    scenarios.push_back(queue_json(imported.file, imported.queues[at], written[at]));
  return report_json(imported, status, std::move(scenarios));
}

std::string drift_text(const Import& imported, const std::vector<Drift>& drifts, const Style& style) {
  std::string text;
  bool lacks_part = false;
  for (const Drift& drift : drifts) {
    if (!text.empty()) text += "\n";
    text += one_drift_text(imported, drift, style);
    lacks_part = lacks_part ||
                 std::any_of(drift.differences.begin(), drift.differences.end(), [](const Difference& each) {
                   return each.kind == Difference::Kind::drift && each.infrastructure.empty();
                 });
  }
  text += titled_list("Queues without a checked scenario:", unchecked_queues(imported, drifts), style);
  return lacks_part ? text + skipped_text(imported, style) : text;
}

Json drift_json(const Import& imported, const std::vector<Drift>& drifts, ExitStatus status) {
  constexpr std::array kKinds{"drift", "unverified", "open", "ignored"};
  const auto or_null = [](const std::string& text) { return text.empty() ? Json() : Json(text); };
  Json scenarios = Json::array();
  for (const Drift& drift : drifts) {
    Json differences = Json::array();
    for (const Difference& each : drift.differences) {
      differences.push_back({{"kind", kKinds.at(static_cast<std::size_t>(each.kind))},
                             {"path", report_name(each.path, NameScope::worker)},
                             {"line", each.place.line},
                             {"scenario", or_null(each.scenario)},
                             {"infrastructure", or_null(each.infrastructure)},
                             {"message", each.message}});
    }
    scenarios.push_back({{"file", drift.file},
                         {"status", static_cast<int>(status_of(drift))},
                         {"compared", drift.compared},
                         {"differences", std::move(differences)},
                         {"not_modeled", omissions_in(imported, drift)}});
  }
  Json report = report_json(imported, status, std::move(scenarios));
  report["unchecked_queues"] = unchecked_queues(imported, drifts);
  return report;
}

Json imported_file_json(const ImportedFile& file, bool is_check) {
  const ExitStatus status = ImportResult{is_check, "", {file}, {}, {}}.status();
  return is_check ? drift_json(file.imported, file.drifts, status)
                  : written_json(file.imported, file.written, status);
}

// A command stays on one line, so that it can be copied.
std::string sources_text(const std::vector<SourceProject>& sources, const Style& style) {
  if (sources.empty()) return {};
  std::string text =
      "\n" +
      paragraph("", "Source code is not imported. Run these commands, then import again:", style.columns);
  for (const SourceProject& source : sources) {
    text += "\n" + paragraph("  ", printable(source.tool + ": " + listed(source.files)), style.columns);
    text += "    " + printable(source.command) + "\n";
  }
  return text;
}

}  // namespace

ExitStatus ImportResult::status() const {
  if (files.empty() || !errors.empty()) return ExitStatus::bad_input;
  ExitStatus status = is_check ? ExitStatus::all_met : ExitStatus::inconclusive;
  for (const ImportedFile& file : files) {
    if (!file.written.empty()) status = ExitStatus::all_met;
    for (const Drift& drift : file.drifts) status = worse(status, status_of(drift));
  }
  return status;
}

std::string import_text(const ImportResult& result, const Style& style) {
  std::string text, rest, command;
  for (const ImportedFile& file : result.files) {
    std::string& section = file.written.empty() && file.drifts.empty() ? rest : text;
    if (&section == &text && !text.empty()) text += "\n";
    section += result.is_check ? drift_text(file.imported, file.drifts, style)
                               : written_text(file.imported, file.written, style);
    if (command.empty() && !file.written.empty())
      command = "ackboard search " + file_word(file.written.front());
  }
  if (text.empty()) {
    const std::string what = result.files.empty() ? "readable template, plan or state"
                                                  : "SQS queue with an active Lambda consumer";
    text =
        verdict_paragraph(result.status(), "found no " + what + " in " + searched_place(result) + ".", style);
  }
  if (!result.is_check || result.files.empty())
    rest += titled_list("Not read; import these separately:", result.unread, style);
  text += rest + dead_letter_text(result, style) + sources_text(result.sources, style);
  if (command.empty()) return text;
  return text + "\nReplace each \"open\", then run: " +
         (printable(command) == command ? command : "ackboard search FILE") + "\n";
}

Json import_json(const ImportResult& result) {
  if (result.folder.empty()) return imported_file_json(result.files.front(), result.is_check);
  Json files = Json::array(), sources = Json::array();
  for (const ImportedFile& file : result.files) files.push_back(imported_file_json(file, result.is_check));
  for (const ackboard::InputError& error : result.errors)
    files.push_back(problems_json(error.file, error.problems));
  for (const SourceProject& source : result.sources)
    sources.push_back({{"tool", source.tool}, {"files", source.files}, {"command", source.command}});
  return {{"schema_version", kSchemaVersion}, {"engine", kEngine},
          {"folder", result.folder},          {"status", static_cast<int>(result.status())},
          {"files", std::move(files)},        {"sources", std::move(sources)},
          {"unread", result.unread}};
}

}  // namespace ackboard::infra
