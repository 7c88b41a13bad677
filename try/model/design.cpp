#include "try/model/design.hpp"

#include <algorithm>
#include <array>

#include "try/core/guess/evidence.hpp"
#include "try/core/job_ids.hpp"
#include "try/model/section.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kWorker = "worker";

using Steps = std::vector<Json>;

// "email" of "/v1/emails".
std::string effect_name(const std::string& operation) {
  std::string name = operation.substr(operation.rfind('/') + 1);
  if (name.size() > 1 && name.ends_with('s')) name.pop_back();
  return name;
}

Json call_step(const Sight& sight, const std::string& key, bool asks_again, bool is_only) {
  Json step = {{"step", "call"}};
  if (!is_only) step["name"] = effect_name(sight.operation);
  if (!key.empty()) step["key"] = key;
  if (!asks_again) step["requests"] = 1;
  return step.size() == 1 ? Json("call") : step;
}

// What a key may be made from: known if it names the job.
std::vector<std::string> keys_of(const TrialAnswer& answer) {
  const bool follows_event = std::ranges::any_of(answer.rows, [](const TrialRow& row) {
    const auto clue = row.clues.find(Clue::changed_key);
    return clue != row.clues.end() && clue->second == "event";
  });
  std::vector<std::string> keys{""};
  for (const Sight& sight : answer.sights) {
    if (sight.kind != MomentKind::requested || sight.key.empty()) continue;
    const bool names_job =
        sight.key.find("{id}") != std::string::npos || sight.key.find("{number}") != std::string::npos;
    keys = names_job ? std::vector<std::string>{"business_id"}
                     : std::vector<std::string>{"business_id", "per_call", "fresh", "delivery_tag"};
    if (answer.changes_keys && !names_job) std::erase(keys, "business_id");
    if (source_has(*answer.source, SourceProperty::responds_to_sender)) std::erase(keys, "delivery_tag");
    if ((follows_event && !answer.changes_keys) || sight.key.find(kMessageId) != std::string::npos)
      keys = {"message_id"};
  }
  return keys;
}

// Only a kill after the charge shows whether a key that names no payment stays the same.
bool has_unknown_key(const TrialAnswer& answer) {
  const auto shows_key = [](const TrialRow& row) {
    return row.faults.front().action == FaultAction::kill &&
           row.faults.front().moment.kind == MomentKind::charged;
  };
  return keys_of(answer).size() > 1 && std::none_of(answer.rows.begin(), answer.rows.end(), shows_key);
}

// Calls and the acknowledgment, in their order.
Steps seen_steps(const TrialAnswer& answer, const std::string& key) {
  const auto is_call = [](const Sight& sight) { return sight.kind == MomentKind::requested; };
  const bool is_only = std::count_if(answer.sights.begin(), answer.sights.end(), is_call) == 1;
  Steps steps;
  for (const Sight& sight : answer.sights) {
    if (is_call(sight))
      steps.push_back(call_step(sight, sight.key.empty() ? "" : key, answer.asks_again, is_only));
    if (sight.kind == MomentKind::acknowledged) steps.emplace_back("ack");
  }
  return steps;
}

// Where it keeps its books: steps that stand before the n-th of those that were seen; the last are behind
// all.
using Books = std::vector<Steps>;

Books books_at(std::size_t places, std::size_t first, const Steps& at_first, std::size_t second = 0,
               const Steps& at_second = {}) {
  Books books(places);
  books[first] = at_first;
  books[second].insert(books[second].end(), at_second.begin(), at_second.end());
  return books;
}

// All that a guest may do with its own rows around those steps, the simplest first.
std::vector<Books> possible_books(std::size_t places, bool has_rows) {
  const Json row = {{"step", "effect"}, {"name", "row"}};
  std::vector<Books> all;
  if (!has_rows) all.emplace_back(places);
  for (std::size_t first = 0; first < places; ++first) {
    if (has_rows) all.push_back(books_at(places, first, {row}));
    for (std::size_t second = first; second < places; ++second) {
      Steps end{"commit"};
      if (has_rows) end.insert(end.begin(), row);
      all.push_back(books_at(places, first, {"begin", "record"}, second, end));
      if (!has_rows) continue;
      all.push_back(books_at(places, first, {"record"}, second, {row}));
      all.push_back(books_at(places, first, {row}, second, {"record"}));
    }
    if (!has_rows) all.push_back(books_at(places, first, {"record"}));
  }
  const std::size_t without_look = all.size();
  for (std::size_t i = 0; i < without_look; ++i) {
    Books books = all[i];
    const bool has_record = std::any_of(books.begin(), books.end(), [](const Steps& steps) {
      return std::find(steps.begin(), steps.end(), Json("record")) != steps.end();
    });
    books.front().insert(books.front().begin(), "check");
    if (has_record) all.push_back(std::move(books));
  }
  return all;
}

std::string name_of(const Json& step) {
  return step.is_string() ? step.get<std::string>() : step.at("step").get<std::string>();
}

// Calls, commits and acknowledgments, a letter each: what a watched database must have shown too.
std::string shape_of(const Steps& steps) {
  std::string shape;
  bool is_open = false;
  for (const Json& step : steps) {
    const std::string name = name_of(step);
    if (name == "begin") is_open = true;
    if (name == "call") shape += 'c';
    if (name == "ack") shape += 'a';
    if (name == "commit" || (!is_open && (name == "record" || name == "effect"))) shape += 'k';
    if (name == "commit") is_open = false;
  }
  return shape;
}

std::string shape_of(const std::vector<Sight>& sights) {
  std::string shape;
  for (const Sight& sight : sights) {
    if (sight.kind == MomentKind::requested) shape += 'c';
    if (sight.kind == MomentKind::acknowledged) shape += 'a';
    if (sight.kind == MomentKind::committed || sight.kind == MomentKind::written) shape += 'k';
  }
  return shape;
}

// Whether two copies at the same time can both do it: it is done before a record of the payment keeps the
// second one away, and no rollback undoes it.
bool is_racy(const Steps& steps) {
  bool is_open = false, has_row = false;
  for (const Json& step : steps) {
    const std::string name = name_of(step);
    if (name == "record") return false;
    if (name == "begin") is_open = true;
    if (name == "call" && (step.is_string() || !step.contains("key"))) return true;
    if (name == "effect") has_row = true;
    if (has_row && (!is_open || name == "commit")) return true;
  }
  return has_row;
}

// "kka" and "ka" are "ka": a look and a write in one transaction may need two on a board.
std::string without_repeats(std::string shape) {
  shape.erase(std::unique(shape.begin(), shape.end()), shape.end());
  return shape;
}

// The guest calls before its first query, and this handler does not.
bool asks_too_early(const Steps& steps, const std::vector<Sight>& sights) {
  const auto first_of = [&](MomentKind kind) {
    return std::find_if(sights.begin(), sights.end(),
                        [kind](const Sight& sight) { return sight.kind == kind; });
  };
  const auto query = first_of(MomentKind::queried);
  if (query == sights.end() || query < first_of(MomentKind::requested)) return false;
  return name_of(steps.front()) != "call" && name_of(steps.front()) != "ack";
}

// The consumer calls before its first write to SQLite, and this handler does not.
bool writes_too_early(const Steps& steps, const std::vector<Sight>& sights) {
  const auto write = std::ranges::find(sights, MomentKind::writing, &Sight::kind);
  if (write == sights.end() || write < std::ranges::find(sights, MomentKind::requested, &Sight::kind))
    return false;
  const std::string first = name_of(steps[name_of(steps.front()) == "check" ? 1 : 0]);
  return first != "call" && first != "ack";
}

// The handlers whose calls, commits and acknowledgment were seen in that order, the exact ones first.
std::vector<Steps> possible_handlers(const TrialAnswer& answer) {
  const std::string shape = shape_of(answer.sights);
  std::array<std::vector<Steps>, 2> handlers;  // the best first
  std::vector<Steps> in_order;
  for (const std::string& key : keys_of(answer)) {
    const Steps seen = seen_steps(answer, key);
    for (const Books& books : possible_books(seen.size() + 1, answer.counts_rows)) {
      Steps steps;
      for (std::size_t place = 0; place < books.size(); ++place) {
        steps.insert(steps.end(), books[place].begin(), books[place].end());
        if (place < seen.size()) steps.push_back(seen[place]);
      }
      if (asks_too_early(steps, answer.sights) || writes_too_early(steps, answer.sights)) continue;
      const bool can_race = !answer.crowd || answer.crowd->outcome != Outcome::twice || is_racy(steps);
      const bool is_seen = shape_of(steps) == shape;
      if (without_repeats(shape_of(steps)) != without_repeats(shape)) continue;
      const std::size_t rank = can_race ? 0 : 1;
      (rank == 0 && !is_seen ? in_order : handlers[rank]).push_back(std::move(steps));
    }
  }
  handlers.front().insert(handlers.front().end(), in_order.begin(), in_order.end());
  return *std::find_if(handlers.begin(), handlers.end() - 1, [](const auto& each) { return !each.empty(); });
}

bool keeps_books(const Steps& steps) {
  return std::any_of(steps.begin(), steps.end(), [](const Json& step) {
    const std::string name = name_of(step);
    return name == "record" || name == "effect";
  });
}

Json worker_with(const Design& design) {
  Json worker = {{"kind", "worker"}, {"handler", design.steps}};
  worker.update(design.acks_failures ? Json{{"on_failure", "ack"}} : Json{{"requeue_after", "1 s"}});
  worker.update(design.auto_ack ? Json{{"auto_ack", true}} : Json{{"prefetch", 1}});
  return worker;
}

Json plain_scenario(const Design& design, const TrialAnswer& answer) {
  const std::string protocol(answer.source->board_protocol), source(answer.source->board_part);
  Json board = {{"shop", {{"kind", "producer"}, {"jobs", 10}, {"arrivals", "every 1 s"}}},
                {source, {{"kind", "broker"}, {"max_attempts", 20}}},
                {kWorker, worker_with(design)}};
  Json links = {{{"from", "shop"}, {"to", source}, {"protocol", protocol}},
                {{"from", source}, {"to", kWorker}, {"protocol", protocol}}};
  if (design.has_database) {
    board["database"] = {{"kind", "database"}};
    links.push_back({{"from", kWorker}, {"to", "database"}, {"protocol", "sql"}});
  }
  if (answer.counts_charges) {
    board["provider"] = {{"kind", "payment_provider"}};
    links.push_back({{"from", kWorker}, {"to", "provider"}, {"protocol", "http1"}});
  }
  return {{"version", 1}, {"name", "my-consumer"}, {"board", board}, {"links", links}};
}

// How far a board is from what was seen. The smaller the better, by the first member that differs.
struct Misfit {
  bool looks_safe = false;  // it holds under all that broke the guest: the worst lie
  std::size_t wrong = 0;    // faults that end in another way; one that it takes too lightly counts thrice
  std::size_t unsaid = 0;   // faults about which it can say nothing
  auto operator<=>(const Misfit&) const = default;
};

Misfit judge_design(Design& design, const TrialAnswer& answer) {
  const auto simulated = simulate_faults({plain_scenario(design, answer), kWorker}, answer);
  Misfit misfit;
  bool breaks = false;
  for (std::size_t row = 0; row < simulated.size(); ++row) {
    // The messages that a guest publishes are no part of these boards.
    const Outcome real = answer.rows[row].lacks_only_messages ? Outcome::holds : answer.rows[row].outcome;
    misfit.looks_safe = misfit.looks_safe || is_break(real);
    if (!simulated[row] || real == Outcome::inconclusive) {
      ++misfit.unsaid;
      continue;
    }
    ++design.compared;
    breaks = breaks || (is_break(*simulated[row]) && is_break(real));
    if (*simulated[row] == real) {
      ++design.agrees;
    } else {
      misfit.wrong += *simulated[row] == Outcome::holds ? 3U : 1U;
    }
  }
  misfit.looks_safe = misfit.looks_safe && !breaks;
  for (const auto* const rows : {&answer.rows, &answer.pairs}) {
    for (const TrialRow& row : *rows) {
      if (!breaks && is_break(row.outcome) && design.unshown.empty()) design.unshown = row.name;
    }
  }
  if (!breaks && answer.crowd && design.unshown.empty()) design.unshown = "many payments at once";
  return misfit;
}

}  // namespace

std::optional<Design> design_of(const TrialAnswer& answer) {
  // A board counts effects. It has no mail, no status that is harmless to set again, and no request that is
  // harmless to repeat with a new key, such as an update.
  const auto is_duplicate = [](const TrialRow& row) { return row.outcome == Outcome::twice; };
  if (answer.compares_states || has_unknown_key(answer) || !answer.unseen_effects.empty() ||
      (!answer.counts_charges && !answer.counts_rows) ||
      (answer.changes_keys && std::none_of(answer.rows.begin(), answer.rows.end(), is_duplicate)))
    return std::nullopt;
  std::optional<Design> best;
  Misfit least;
  const auto consider = [&](Design design) {
    const Misfit misfit = judge_design(design, answer);
    if (design.compared == 0 || (best && misfit >= least)) return;
    best = std::move(design);
    least = misfit;
  };
  const bool loses_at_error = std::any_of(answer.rows.begin(), answer.rows.end(), [](const TrialRow& row) {
    return row.faults.front().action == FaultAction::fail && row.outcome == Outcome::lost;
  });
  for (const Steps& steps : possible_handlers(answer)) {
    Design design{.steps = Json(steps), .auto_ack = answer.auto_ack, .has_database = keeps_books(steps)};
    consider(design);
    design.acks_failures = loses_at_error && !answer.auto_ack;
    if (design.acks_failures) consider(design);
  }
  return best;
}

std::string design_text(const Design& design) {
  std::string text;
  for (const Json& step : design.steps) {
    text += (text.empty() ? "" : ", ") + name_of(step);
    if (step.is_object() && step.contains("key")) text += " with key " + step.at("key").get<std::string>();
  }
  if (design.acks_failures) text += "; failed messages are not redelivered";
  return text + (design.auto_ack ? ", with auto-ack" : "");
}

Json scenario_of(const Design& design, const TrialAnswer& answer, const TrialOptions& options) {
  std::string summary(kSeenByTrial);
  if (const std::size_t others = design.compared - design.agrees; others > 0)
    summary += ". The consumer and this board differ on " + std::to_string(others) + " of " +
               std::to_string(design.compared) + " faults";
  if (!design.unshown.empty())
    summary += ". This board does not reproduce the consumer's failure: " + design.unshown;
  Json scenario = {{"version", 1},
                   {"name", "my-consumer"},
                   {"summary", summary + "."},
                   {"goals", {{"duplicates", "none"}, {"lost_writes", "none"}}}};
  scenario.update(plain_scenario(design, answer));
  scenario["try"] = section_of(options, kWorker);
  return scenario;
}

}  // namespace ackboard::trial
