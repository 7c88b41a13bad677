#include "cli/try_text.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <functional>
#include <map>
#include <regex>

#include "cli/progress.hpp"
#include "levels/text/unit_text.hpp"

namespace ackboard {
namespace {

std::string outcome_word(trial::Outcome outcome) {
  constexpr std::array<std::string_view, 4> kWords{"holds", "twice", "lost", "not hit"};
  return std::string(kWords.at(static_cast<std::size_t>(outcome)));
}

Ink outcome_ink(trial::Outcome outcome) {
  if (outcome == trial::Outcome::holds) return Ink::green;
  return outcome == trial::Outcome::inconclusive ? Ink::yellow : Ink::red;
}

bool is_broken(const trial::TrialRow& row) { return trial::is_break(row.outcome); }

// The one that people know best: a death or a lost connection is told before a race.
const trial::TrialRow* smallest_break(const trial::TrialAnswer& answer) {
  const trial::TrialRow* smallest = nullptr;
  for (const trial::TrialRow& row : answer.rows) {
    if (!is_broken(row)) continue;
    if (!trial::makes_copy(row.faults.front().action)) return &row;
    if (smallest == nullptr) smallest = &row;
  }
  if (smallest != nullptr) return smallest;
  const auto pair = std::find_if(answer.pairs.begin(), answer.pairs.end(), is_broken);
  return pair == answer.pairs.end() ? nullptr : &*pair;
}

std::size_t count_rows(const std::vector<trial::TrialRow>& rows, bool (*is)(const trial::TrialRow&)) {
  return static_cast<std::size_t>(std::count_if(rows.begin(), rows.end(), is));
}

std::string break_it(std::size_t broken) { return broken == 1 ? " breaks it." : " break it."; }

std::string crowd_sentence(const trial::TrialAnswer& answer) {
  if (answer.crowd->was_overtaken)
    return "Killed while one payment was slow and others overtook it: " + answer.crowd->found + ".";
  if (answer.transport == trial::Transport::webhook)
    return "Given each event many times at once: " + answer.crowd->found + ".";
  if (answer.crowd->faults.empty()) return "Given many payments at once: " + answer.crowd->found + ".";
  const bool is_death = answer.crowd->faults.front().action == trial::FaultAction::kill;
  return std::string(is_death ? "Killed" : "Cut off") +
         " while it worked on many payments at once: " + answer.crowd->found + ".";
}

// Of a trial in which something broke.
std::string break_sentence(const trial::TrialAnswer& answer, const trial::TrialRow& row) {
  const std::string sentence = trial::fault_sentence(row.faults, answer.transport) + ": " + row.found + ".";
  const std::size_t broken = count_rows(answer.rows, is_broken), tried = answer.rows.size();
  if (row.faults.size() > 1) {
    const std::size_t pairs = answer.pairs.size();
    if (pairs == 1) return sentence;
    return sentence + " No single fault breaks it, but " +
           std::to_string(count_rows(answer.pairs, is_broken)) + " of " + counted(pairs, "pair") + " do.";
  }
  if (tried == 1) return sentence;
  return sentence + " " + std::to_string(broken) + " of " + counted(tried, "single fault") + break_it(broken);
}

}  // namespace

std::string trial_verdict(const trial::TrialAnswer& answer) {
  if (const trial::TrialRow* const row = smallest_break(answer)) return break_sentence(answer, *row);
  if (answer.crowd) return crowd_sentence(answer) + " No single fault breaks it.";
  const auto is_unhit = [](const trial::TrialRow& row) {
    return row.outcome == trial::Outcome::inconclusive;
  };
  const std::size_t tried = answer.rows.size() + answer.pairs.size();
  const std::size_t unhit = count_rows(answer.rows, is_unhit) + count_rows(answer.pairs, is_unhit);
  const auto is_put_off = [](const trial::TrialRow& row) { return row.doubt == trial::Doubt::put_off; };
  const std::size_t late = count_rows(answer.rows, is_put_off) + count_rows(answer.pairs, is_put_off);
  if (late > 0)
    return "Inconclusive: after " + std::to_string(late) + " of " + counted(tried, "fault") +
           " your consumer still refuses a payment. If a lease is in the way, make it shorter than 30 s for "
           "the trial; if not, the payment is lost.";
  for (const auto* const rows : {&answer.rows, &answer.pairs}) {
    for (const trial::TrialRow& row : *rows) {
      if (row.doubt == trial::Doubt::still_waits)
        return "Inconclusive. " + trial::fault_sentence(row.faults, answer.transport) + ": " + row.found +
               ". Make its delay shorter than 30 s for the trial.";
      if (row.doubt == trial::Doubt::other_call)
        return "Inconclusive. " + trial::fault_sentence(row.faults, answer.transport) + ": " + row.found +
               ". That does not happen without faults, and Ackboard cannot tell whether it moves money.";
    }
  }
  if (answer.shares_transactions)
    return "Inconclusive: nothing broke, but two handlers were in one transaction.";
  if (unhit > 0)
    return "Inconclusive: " + std::to_string(unhit) + " of " + counted(tried, "fault") +
           " did not hit. The others break nothing.";
  if (tried < answer.faults)
    return "Nothing broke so far, but only " + std::to_string(tried) + " of " +
           counted(answer.faults, "fault") + " were tried.";
  if (answer.rows.size() == 1) return "Holds: each payment was done exactly once.";
  const std::string pairs = answer.pairs.empty() ? "" : " and " + counted(answer.pairs.size(), "pair");
  return "Holds under all " + counted(answer.rows.size(), "single fault") + pairs +
         ": each payment was done exactly once.";
}

// What mends what was seen.
std::vector<std::string> trial_advice(const trial::TrialAnswer& answer) {
  const auto any = [&](auto is) {
    return std::any_of(answer.rows.begin(), answer.rows.end(), is) ||
           std::any_of(answer.pairs.begin(), answer.pairs.end(), is) || (answer.crowd && is(*answer.crowd));
  };
  const auto has = [](const trial::TrialRow& row, std::string_view words) {
    return is_broken(row) && row.found.find(words) != std::string::npos;
  };
  std::vector<std::string> advice;
  if (any([](const trial::TrialRow& row) { return is_broken(row) && row.was_refused; })) {
    advice.emplace_back(
        "The provider was given one key for two different requests. Make the key from the payment's own id, "
        "never from a delivery tag or a counter, and send the same each time: no time, no new number.");
  } else if (any([&](const trial::TrialRow& row) {
               return has(row, "charged twice") || has(row, "charged 3 times") || has(row, "charged more") ||
                      (has(row, "sent to") && row.outcome == trial::Outcome::twice);
             })) {
    advice.emplace_back(
        !answer.has_keys
            ? "This provider knows no keys. So that no card is charged twice: write the payment down before "
              "the "
              "charge, and when it comes again ask the provider first what has become of it."
            : "So that no card is charged twice: give each charge an Idempotency-Key that is made from the "
              "payment's own id, and is the same each time. A record of your own cannot protect somebody "
              "else's system.");
  }
  if (any([&](const trial::TrialRow& row) {
        return has(row, "counted twice") || has(row, "counted 3 times") || has(row, "counted more");
      }))
    advice.emplace_back(
        "So that nothing is booked twice: write down the payment's id in the same transaction as its effect, "
        "in a column "
        "that is unique.");
  if (any([&](const trial::TrialRow& row) {
        return has(row, "never") && !row.faults.empty() &&
               (row.faults.back().moment.kind == trial::MomentKind::queried ||
                row.faults.back().moment.kind == trial::MomentKind::connecting);
      }))
    advice.emplace_back(
        "Only a violated unique key (23505) says that a payment is a repeat. After any other error of the "
        "database roll back, and let it come again.");
  if (any([&](const trial::TrialRow& row) {
        return has(row, "never") && row.faults.size() > 1 && trial::makes_copy(row.faults.front().action);
      }))
    advice.emplace_back(
        "A payment that somebody is working on is not done yet. Let a second copy wait for the first, or "
        "come again.");
  const trial::TrialRow* const smallest = smallest_break(answer);
  if (answer.shares_transactions)
    advice.emplace_back(
        "A BEGIN came over a connection whose transaction was open, so one handler can commit or roll back "
        "the work "
        "of another. Let each keep a connection to itself from BEGIN to COMMIT.");
  if (smallest == nullptr && answer.crowd && answer.crowd->was_overtaken)
    advice.emplace_back(
        "Payments that run at once share something. Give each a connection of its own for its transaction, "
        "and "
        "acknowledge each by itself.");
  if (smallest != nullptr && smallest->faults.back().action == trial::FaultAction::kill_child)
    advice.emplace_back(
        "The job of a child that has died has to go back to the queue. In Celery: "
        "task_reject_on_worker_lost.");
  if (smallest != nullptr && smallest->faults.back().action == trial::FaultAction::busy)
    advice.emplace_back(
        "A 409 of the provider says neither that the charge is made nor that it has failed. Ask again later, "
        "with "
        "the same key.");
  if (smallest != nullptr && smallest->faults.back().action == trial::FaultAction::fail &&
      smallest->faults.back().moment.kind == trial::MomentKind::charged)
    advice.emplace_back("After a status of 5xx the card may be charged all the same: treat it as no answer.");
  if (smallest != nullptr && smallest->faults.front().action == trial::FaultAction::replica)
    advice.emplace_back(
        "What keeps two copies apart in one process, a lock or a single thread, does not reach a second one. "
        "If "
        "there never are two, not even during a deployment, say --replicas 1.");
  if (any([&](const trial::TrialRow& row) { return has(row, "taken back"); }))
    advice.emplace_back(
        "Take no charge back while its payment can come again: the repeat gets the first answer for its key, "
        "and looks paid.");
  if (any([&](const trial::TrialRow& row) { return has(row, "never published"); }))
    advice.emplace_back(
        "So that no message is lost: write it into a table in the same transaction as the effect, from where "
        "it is published (an outbox); or publish it again when the same payment comes again.");
  if (any([&](const trial::TrialRow& row) {
        return has(row, "never") && !row.lacks_only_messages && !has(row, "did not recover");
      })) {
    const bool is_webhook = answer.transport == trial::Transport::webhook;
    advice.push_back("So that nothing is lost: " +
                     std::string(answer.auto_ack ? "turn automatic acknowledgments off, and " : "") +
                     std::string(is_webhook ? "answer the event" : "acknowledge") +
                     " only when all the work has succeeded, and write down that a payment is done in the "
                     "same transaction as "
                     "its effect, never before." +
                     (is_webhook
                          ? ""
                          : " One that is delivered again may never have been worked on, and one that is "
                            "refused must come again."));
  }
  if (any([&](const trial::TrialRow& row) { return has(row, "did not recover") && !row.was_refused; }))
    advice.emplace_back(
        "After a fault the guest did not get going again. Look for what it still holds: an open transaction, "
        "a lock or a lease that does not end, a lost connection that it does not open again.");
  return advice;
}

namespace {

// "twice", or "twice: payment 2" where the fault was at another one.
std::string cell_text(const trial::TrialRow& row) {
  constexpr std::array<std::string_view, 4> kDoubts{"", "refused", "waits", "other call"};
  if (row.doubt != trial::Doubt::not_hit) return std::string(kDoubts.at(static_cast<std::size_t>(row.doubt)));
  std::string text = outcome_word(row.outcome);
  if (!is_broken(row) ||
      (row.broken_jobs.size() == 1 && row.broken_jobs.front() == row.faults.front().moment.job))
    return text;
  for (std::size_t i = 0; i < row.broken_jobs.size(); ++i) {
    text += (i == 0 ? ": payment " : ", ") + std::to_string(row.broken_jobs[i]);
  }
  return text;
}

// What a board does at one moment of all payments.
std::string simulated_text(const std::map<std::uint32_t, const trial::TrialRow*>& rows) {
  std::vector<std::string> words;
  for (const auto& [job, row] : rows)
    words.push_back(row->simulated ? outcome_word(*row->simulated) : "cannot say");
  if (std::adjacent_find(words.begin(), words.end(), std::not_equal_to<>()) == words.end())
    return words.front();
  std::string text;
  for (const std::string& word : words) text += (text.empty() ? "" : ", ") + word;
  return text;
}

bool differs(const trial::TrialRow& row) {
  return row.simulated && row.outcome != trial::Outcome::inconclusive && *row.simulated != row.outcome;
}

}  // namespace

std::string trial_table(const trial::TrialAnswer& answer, const Style& style) {
  std::vector<std::string> names;
  std::map<std::string, std::map<std::uint32_t, const trial::TrialRow*>> by_name;
  std::map<std::uint32_t, std::size_t> widths;
  std::size_t name_width = 0;
  for (const trial::TrialRow& row : answer.rows) {
    const std::string name = row.name.substr(0, row.name.rfind(" of job "));
    if (!by_name.contains(name)) names.push_back(name);
    by_name[name][row.faults.front().moment.job] = &row;
    std::size_t& width =
        widths.try_emplace(row.faults.front().moment.job, std::string_view("payment 1").size()).first->second;
    width = std::max(width, cell_text(row).size());
    name_width = std::max(name_width, name.size());
  }
  std::string text = std::string(name_width, ' ');
  for (const auto& [job, width] : widths) {
    text += std::string(kColumnGap, ' ') + padded("payment " + std::to_string(job), width);
  }
  const bool has_board = std::any_of(answer.rows.begin(), answer.rows.end(),
                                     [](const trial::TrialRow& row) { return row.simulated.has_value(); });
  if (has_board) text += std::string(kColumnGap, ' ') + "on the board";
  text = without_end_spaces(text) + "\n";
  for (const std::string& name : names) {
    std::string line = padded(name, name_width);
    for (const auto& [job, width] : widths) {
      const auto found = by_name[name].find(job);
      const bool is_there = found != by_name[name].end();
      const std::string cell = is_there ? cell_text(*found->second) : "-";
      const Ink ink = is_there ? outcome_ink(found->second->outcome) : Ink::faint;
      line += std::string(kColumnGap, ' ') + inked(style, ink, cell) + std::string(width - cell.size(), ' ');
    }
    if (has_board) {
      const auto& rows = by_name[name];
      const bool is_other =
          std::any_of(rows.begin(), rows.end(), [](const auto& pair) { return differs(*pair.second); });
      line += std::string(kColumnGap, ' ') +
              inked(style, is_other ? Ink::yellow : Ink::faint, simulated_text(rows));
    }
    text += without_end_spaces(line) + "\n";
  }
  return text;
}

namespace {

std::string seconds_text(std::chrono::microseconds time) {
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%7.3f s  ", static_cast<double>(time.count()) / 1e6);
  return text.data();
}

}  // namespace

// The pairs that break it; reports have them all.
std::string pairs_text(const trial::TrialAnswer& answer) {
  constexpr std::size_t kMost = 10;
  const std::size_t broken = count_rows(answer.pairs, is_broken);
  if (broken < 2) return "";
  std::string text = "Pairs that break it:\n";
  std::size_t told = 0;
  for (const trial::TrialRow& row : answer.pairs) {
    if (is_broken(row) && told++ < kMost) text += "  " + row.name + ": " + row.found + "\n";
  }
  if (broken > kMost) text += "  and " + std::to_string(broken - kMost) + " more, which --report has\n";
  return text + "\n";
}

std::string trial_text(const trial::TrialAnswer& answer, const Style& style) {
  std::string text = paragraph("", trial_verdict(answer), style.columns) + "\n";
  if (answer.rows.size() > 1) text += trial_table(answer, style) + "\n";
  text += pairs_text(answer);
  if (answer.crowd && smallest_break(answer) != nullptr)
    text += paragraph("", crowd_sentence(answer), style.columns);
  for (const std::string& advice : trial_advice(answer)) text += paragraph("", advice, style.columns);
  const trial::TrialRow* const row = smallest_break(answer);
  if (row != nullptr && answer.rows.size() > 1)
    text += paragraph("", "To see it moment by moment, add --fault \"" + row->name + "\".", style.columns);
  const std::size_t tried = answer.rows.size() + answer.pairs.size();
  if (row != nullptr && tried < answer.faults)
    text += paragraph(
        "", "Only " + std::to_string(tried) + " of " + counted(answer.faults, "fault") + " were tried.",
        style.columns);
  for (const std::string& note : answer.notes) text += paragraph("", note, style.columns);
  return text;
}

std::string trial_progress_text(std::size_t done, std::size_t all, std::chrono::milliseconds passed) {
  const std::string what = all == 0     ? "the run without faults"
                           : done < all ? "fault " + std::to_string(done + 1) + " of " + std::to_string(all)
                                        : "many payments at once";
  return bar_text(done, all) + " " + what + ", " + std::to_string(passed / std::chrono::seconds(1)) + " s";
}

std::string without_passwords(const std::string& text) {
  return std::regex_replace(text, std::regex(R"((://[^:/@\s]*:)[^\s/]+@)"), "$1***@");
}

const trial::TrialRow& told_row(const trial::TrialAnswer& answer) {
  return answer.pairs.empty() ? answer.rows.front() : answer.pairs.front();
}

std::vector<trial::StoryLine> with_short_output(const std::vector<trial::StoryLine>& story,
                                                std::size_t most) {
  using Kind = trial::StoryLine::Kind;
  std::vector<trial::StoryLine> shorter;
  for (std::size_t i = 0; i < story.size(); ++i) {
    std::size_t end = i;  // of what it wrote from here on
    while (end < story.size() && end - i <= most && story[end].kind == Kind::output) ++end;
    if (end - i <= most) shorter.push_back(story[i]);
  }
  return shorter;
}

std::string trial_story(const trial::TrialRow& row, const Style& style) {
  using Kind = trial::StoryLine::Kind;
  constexpr std::size_t kMostOutput = 5;  // lines of the guest in one go
  std::string text;
  for (const trial::StoryLine& line : with_short_output(row.story, kMostOutput)) {
    const Ink ink = line.kind == Kind::trouble  ? Ink::red
                    : line.kind == Kind::fault  ? Ink::yellow
                    : line.kind == Kind::output ? Ink::faint
                                                : Ink::plain;
    text += inked(style, ink, paragraph(seconds_text(line.at), printable(line.text), style.columns));
  }
  return text;
}

}  // namespace ackboard
