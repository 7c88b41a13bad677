// `ackboard try` where it could not be built: says how to get it.
#include <memory>
#include <string>
#include <vector>

#include "cli/commands/command.hpp"
#include "cli/input.hpp"
#include "cli/settings_check.hpp"
#include "cli/try_merge.hpp"
#include "io/document/try_settings.hpp"

namespace ackboard {
namespace {

CommandAction declare_missing_try(CLI::App& app) {
  const auto words = std::make_shared<std::vector<std::string>>();
  app.add_option("COMMAND", *words, "The command that starts your consumer, after --")->type_name("");
  // CLI11 keeps the words after `--` in this command only while a positional argument is still empty.
  app.add_option("REST")->group("");
  app.allow_extras();
  app.footer(
      "This build does not include `ackboard try`.\n"
      "In a checkout, `./dev ackboard try -h` builds it.");
  return [words](Console& console) {
    return report_bad_input(
        "this build does not include `ackboard try`. In a checkout, `./dev ackboard try -h` builds it. "
        "Otherwise use a Linux package (with npm, do not omit optional dependencies; on macOS or Windows, "
        "run it in a container or WSL 2)",
        "", Format::text, console);
  };
}

}  // namespace

std::vector<Problem> problems_of_settings(std::string_view text, Console& /*console*/) {
  if (!is_settings_file(text)) return {};
  return {{{}, "try", "This build does not include `ackboard try`, so it cannot validate its settings.", ""}};
}

std::optional<ExitStatus> merge_trial(const GateArguments& /*arguments*/, bool /*has_out*/,
                                      Console& /*plain*/) {
  return std::nullopt;
}

extern const Command try_command;
const Command try_command{"try", "Inject faults into your real consumer", declare_missing_try};

}  // namespace ackboard
