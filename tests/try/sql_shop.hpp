// Trials of the endpoints guests/sql_shop.py and guests/sdk/sql_shop.js.
#pragma once

#include <fstream>

#include "tests/try/sdk.hpp"
#include "try/verdict.hpp"

inline const std::string kShopTables =
    "create table seen (id varchar(40) primary key); create table credits (id varchar(40)); "
    "create table orders (id varchar(40), status varchar(10))";

struct SqlShop {
  SqlShop() {
    options.settings = {{"webhook", "/webhook"}, {"payload", "{id}"}};
    options.jobs = 1;
    options.tries_many_at_once = false;
  }

  // `client` is a Python module, or "node".
  ackboard::trial::TrialAnswer trial(const std::string& client, const std::string& design,
                                     const std::string& fault = "") {
    program = guest_program(client == "node" ? "sdk/sql_shop.js" : "sql_shop.py");
    options.command = client == "node" ? Names{"node", program, design}
                                       : Names{"/usr/bin/python3", program, client, design};
    options.fault = fault.empty() ? "" : fault + " of job 1";
    return run_trial(options);
  }

  ackboard::trial::TrialRow row(const std::string& client, const std::string& design,
                                const std::string& fault) {
    const ackboard::trial::TrialAnswer answer = trial(client, design, fault);
    INFO(client << " " << design << ", " << fault << ": " << answer.trouble << answer.output);
    REQUIRE(answer.rows.size() == 1);
    return answer.rows.front();
  }

  // The number of the last program's line with the comment "place: NAME".
  [[nodiscard]] std::uint32_t line_of(const std::string& name) const {
    std::ifstream file(program);
    std::uint32_t number = 1;
    for (std::string line; std::getline(file, line) && !line.ends_with("place: " + name);) ++number;
    return number;
  }

  ackboard::trial::TrialOptions options;
  std::string program;
};
