// A web page made from the runs of a scenario: what was found, both boards, the table, key numbers and a
// demo.
//
// It is whole without a script and without the engine beside it; with them it moves, and runs anew.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "verdict/run/scenario_run.hpp"

namespace ackboard {

// A scenario with the result of its run.
struct RunScenario {
  const Scenario& scenario;
  const ScenarioResult& result;
  const std::string& text;  // of its file, which the demo runs again
};

// Makes a page the report of a command, which tells its own verdict and failures.
struct PageReport {
  std::string title;    // plain text
  std::string lead;     // plain text
  std::string results;  // HTML: the sections before the animation
  std::string limits;   // HTML: the sections at the end
  bool has_demo = false;
};

struct PageOptions {
  std::string title;   // empty: what was found
  std::string url;     // where it will be published, for previews of its link; may be empty
  std::string player;  // what "Play a level" opens; empty: there is no player beside it
  std::string engine;  // address of the module that runs the demo anew; empty: there is none
  std::string loader;  // the function of that module which loads it
  // Instead of an address, in a page that is one file: the bytes of the engine's module and binary.
  std::string engine_module, engine_binary;
  std::string search;   // HTML from search_section_html(); if empty, the page has no such section
  std::string picture;  // of a preview: a file beside the page; empty: none
  std::optional<PageReport> report{};
  bool has_playground = false;  // the playground and the manual are beside the page
};

// The CSS of a page and of its diagrams.
std::string page_style();

// The rows of the <table> that compares the variants.
std::string result_table_html(const ScenarioResult& result);

// `demo` may be the same as `page`.
std::string page_html(const RunScenario& page, const RunScenario& demo, const PageOptions& options);

}  // namespace ackboard
