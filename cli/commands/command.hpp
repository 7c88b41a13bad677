// What a subcommand is, and the options that several have.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/console.hpp"
#include "cli/gate.hpp"
#include "io/scenario/scenario.hpp"
#include "verdict/exit_status.hpp"

namespace ackboard {

using CommandAction = std::function<ExitStatus(Console&)>;

// A row of command_line.cpp and a file of its own.
struct Command {
  const char* name;
  const char* summary;  // one line of the help
  // Adds the options to `app` and returns what is to be done once they are parsed.
  CommandAction (*declare)(CLI::App& app);
};

void add_files(CLI::App& app, std::vector<std::string>& files);

// --format, with the names of the formats that the command can write.
void add_format(CLI::App& app, Format& format, const std::vector<Format>& possible);

// Adds an option or positional whose `value` is set whenever it is given, even as "". Use this for every
// std::optional<std::string>: with add_option(), newer releases of CLI11 treat "" as not given.
CLI::Option* add_optional_text(CLI::App& app, const std::string& name, std::optional<std::string>& value,
                               const std::string& help);

std::uint32_t all_processors();
// --threads. It also sets the default, which is one for each processor.
void add_threads_option(CLI::App& app, std::uint32_t& threads);
// --shard K/N, for a distributed `work`: "search".
void add_shard_option(CLI::App& app, std::uint32_t& shard, std::uint32_t& shards, const std::string& work);

// Refuses the empty word, with that sentence.
CLI::Validator not_empty(const std::string& sentence);

// --variant, --seed, --set and the switches, of commands that read a scenario and then run it. `options` must
// outlive the parsing.
void add_read_options(CLI::App& app, ReadOptions& options, const std::string& variant_help);

// Adds --report, --baseline, --fail-on and --quiet. `arguments` must outlive the parsing.
void add_gate_options(CLI::App& app, GateArguments& arguments);
// Adds --baseline and --fail-on.
void add_baseline_options(CLI::App& app, std::optional<std::string>& baseline, bool& fails_on_regression);

// --report alone, with these of report_formats().
void add_report_option(CLI::App& app, std::vector<ReportTarget>& targets,
                       const std::vector<std::string_view>& formats);

}  // namespace ackboard
