#include "try/sources/lambda/lambda_function.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <charconv>
#include <expected>
#include <filesystem>
#include <format>

#include "io/files/whole_file.hpp"
#include "try/sources/lambda/trigger.hpp"

namespace ackboard::trial {
namespace {

// The interpreter for the handler's file, or nothing if there is no such file. For Node, the module ends at
// the first dot of the file name, and the rest may be a nested export.
std::string interpreter_for(const std::string& handler) {
  const std::string stem = handler.substr(0, handler.find('.', handler.rfind('/') + 1));
  std::string module = handler.substr(0, handler.rfind('.'));
  for (const char* const ending : {".js", ".mjs", ".cjs"}) {
    if (is_there(stem + ending) || is_there(module + ending)) return "node";
  }
  std::ranges::replace(module, '.', '/');
  return is_there(module + ".py") || is_there(module + "/__init__.py") ? "python3" : "";
}

std::expected<std::uint32_t, std::string> read_function_number(const std::string& name,
                                                               const std::string& text, std::uint32_t most) {
  const char* const end = text.data() + text.size();
  std::uint32_t number = 0;
  if (std::from_chars(text.data(), end, number).ptr == end && number >= 1 && number <= most) return number;
  return std::unexpected(std::format("--function {} must be a number from 1 to {}", name, most));
}

std::expected<void, std::string> check_runtime_name(const std::string& runtime) {
  constexpr std::array kPatterns{"nodejs[1-9][0-9].x", "python3.[0-9]*", "java[1-9]*",   "dotnet[1-9]*",
                                 "ruby[1-9].[0-9]*",   "provided",       "provided.al2*"};
  const auto matches = [&](const char* pattern) { return fnmatch(pattern, runtime.c_str(), 0) == 0; };
  if (std::ranges::any_of(kPatterns, matches)) return {};
  return std::unexpected(
      "--function Runtime must be one of AWS's identifiers, such as nodejs24.x, python3.13 or "
      "provided.al2023");
}

// A wrong language would silently select the wrong rules for the handler.
std::expected<void, std::string> check_runtime_language(const TrialOptions& options,
                                                        const std::string& language) {
  const LambdaFunction function(options);
  if (!function.error.empty()) return std::unexpected(function.error);
  if (function.runtime.empty() || function.runtime.starts_with(language)) return {};
  return std::unexpected(std::format("--function Runtime is {}, but {} needs a {} runtime", function.runtime,
                                     options.setting("lambda"), language));
}

}  // namespace

LambdaFunction::LambdaFunction(const TrialOptions& options) {
  const Trigger& trigger = trigger_of(options);
  if (trigger.retrier != Retrier::queue) batch_size = 1;
  reports_failures = trigger.retrier == Retrier::queue;
  for (const auto& [name, value] : options.pairs("function")) {
    const bool is_of_queue = name == "BatchSize" || name == "ReportBatchItemFailures";
    if ((is_of_queue && trigger.retrier != Retrier::queue) ||
        (name == "MaximumRetryAttempts" && trigger.retrier != Retrier::lambda)) {
      error = "--function " + name + " does not apply to the trigger " + std::string(trigger.name);
    } else if (name == "MaximumRetryAttempts") {
      if (value != "0" && value != "1" && value != "2") error = "--function " + name + " must be 0, 1 or 2";
      retries = value == "0" ? 0 : value == "1" ? 1 : 2;
    } else if (name == "Runtime") {
      runtime = value;
      error = check_runtime_name(value).error_or("");
    } else if (name == "Timeout") {
      const auto seconds = read_function_number(name, value, 5'400);  // on Managed Instances
      timeout_seconds = seconds.value_or(0);
      error = seconds.error_or("");
    } else if (name == "BatchSize") {
      const auto size = read_function_number(name, value, 10'000);
      batch_size = size.value_or(0);
      error = size.error_or("");
    } else if (name == "ReportBatchItemFailures") {
      reports_failures = value == "true";
      states_reporting = true;
      if (!reports_failures && value != "false") error = "--function " + name + " must be true or false";
    } else {
      error = "--function has no setting " + name +
              ". It has Runtime, Timeout, BatchSize, ReportBatchItemFailures and MaximumRetryAttempts";
    }
    if (!error.empty()) return;
  }
}

// Follows "Success and failure conditions" in AWS's guide: any invalid report fails the whole batch.
std::set<std::string> LambdaFunction::failures_in(const std::string& response,
                                                  const std::set<std::string>& batch) const {
  if (!reports_failures || response.empty()) return {};
  const Fields body = Fields::parse(response, nullptr, false);
  const Fields& items = field_at(body, "batchItemFailures");
  if (body.is_discarded() || !(items.is_null() || items.is_array())) return batch;
  std::set<std::string> failures;
  for (const Fields& item : items) failures.insert(text_at(item, "itemIdentifier"));
  return std::ranges::includes(batch, failures) ? failures : batch;
}

std::expected<void, std::string> choose_lambda_runtime(TrialOptions& options) {
  const std::string handler = options.setting("lambda"), module = handler.substr(0, handler.rfind('.'));
  std::vector<std::string>& command = options.command;
  const auto is_flag = [](const std::string& word) { return word.starts_with('-'); };
  if (handler.empty() || (!command.empty() && !std::all_of(command.begin() + 1, command.end(), is_flag)))
    return {};
  if (command.empty()) {
    if (module == handler || is_there(handler))
      return std::unexpected(
          "--lambda takes MODULE.HANDLER, such as app.handler for the function handler in app.py");
    command.push_back(interpreter_for(handler));
    if (command.front().empty())
      return std::unexpected(
          "there is no Python or JavaScript module " + module +
          " in this folder. Compile TypeScript first. For another runtime, give its bootstrap command "
          "after --");
  }
  const std::string program = std::filesystem::path(command.front()).filename();
  if (program.starts_with("python")) {
    command.insert(
        command.end(),
        {"-c",
         R"(import os, runpy; runpy.run_path(os.environ["LAMBDA_RUNTIME_DIR"] + "/python_runtime.py"))"});
    return check_runtime_language(options, "python");
  }
  if (program != "node") return {};
  command.insert(command.end(), {"-e", R"(require(process.env.LAMBDA_RUNTIME_DIR + "/node_runtime.cjs"))"});
  return check_runtime_language(options, "nodejs");
}

}  // namespace ackboard::trial
