#include "cli/try_review.hpp"

#include <boost/algorithm/string.hpp>
#include <expected>
#include <format>
#include <istream>
#include <ostream>

#include "cli/input.hpp"
#include "cli/try_option_files.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/shell_words.hpp"
#include "report/trial/try_questions.hpp"
#include "try/core/judge/message_effects.hpp"
#include "try/live/option_values.hpp"
#include "try/secrets/value_filter.hpp"

namespace ackboard {
namespace {

// Returns the first letter of one of the words, or 0 at the end of the input.
char read_choice(const std::string& prompt, const std::vector<std::string>& words, char suggested,
                 Console& console) {
  for (std::string line; console.in;) {
    console.out << prompt << " [" << suggested << "] " << std::flush;
    if (!std::getline(console.in, line)) break;
    line = boost::to_lower_copy(boost::trim_copy(line));
    if (line.empty()) return suggested;
    if (std::ranges::any_of(words, [&](const std::string& word) { return word.starts_with(line); }))
      return line.front();
  }
  return 0;
}

class Interview : private Review {
 public:
  Interview(const Review& review, Console& console) : Review(review), console_(console) {}

  bool run_for_effects() {
    const bool are_effects_right = confirm_effects();
    conclude(are_effects_right);
    return are_effects_right;
  }

  void run() {
    const bool are_effects_right = (has_terminal && !has_other_effects()) || confirm_effects();
    judge();  // an effect can raise a question about a customer's second payment
    for (std::size_t number = 0; const trial::Question& question : answer.questions) {
      ++number;
      if (is_answered(question)) continue;
      console_.out << "\nQuestion " << number << " of " << answer.questions.size() << ": "
                   << printable(question.place) << '\n'
                   << question_text(question, console_.out_style);
      if (question.is_suggested)
        console_.out
            << "  Only its name suggests that this is harmless. Check that nothing acts on these rows.\n";
      if (has_terminal) ask(question);
    }
    if (!has_terminal && !answer.questions.empty())
      console_.out << "\nWithout a terminal, nothing is accepted. Add the entries of harmless differences to "
                      "the file.\n";
    conclude(are_effects_right);
  }

 private:
  void conclude(bool are_effects_right) {
    console_.out << '\n';
    judge();
    if (!are_effects_right && answer.wrong_effects.empty())
      answer.wrong_effects["effects"] = "one message does not do what you expect";
  }

  [[nodiscard]] bool has_other_effects() const {
    const Json seen = effects_json(answer), stored = contract_.value("effects", Json::object());
    for (const auto& each : seen.items()) {
      if (!stored.contains(each.key())) return true;
    }
    return !answer.wrong_effects.empty();
  }

  void show_unstorable_values() {
    std::map<std::string, std::string> reasons = trial::unstorable_values(history);
    const trial::ValueFilter filter(options);
    for (const trial::ObservedEffect& each : trial::observed_effects(history)) {
      if (!each.entry) continue;
      if (const auto checked = filter.check_effect(*each.entry); !checked)
        reasons[each.entry->place.text()] = checked.error();
    }
    const Json stored = contract_.value("effects", Json::object());
    std::vector<std::string> phrases;
    for (const auto& [name, reason] : reasons) {
      if (!stored.contains(name)) phrases.push_back((name + " (").append(reason).append(")"));
    }
    if (!phrases.empty())
      console_.out << paragraph("",
                                "The contract will not hold the value of " + printable(listed(phrases)) + ".",
                                console_.out_style.columns);
  }

  void judge() {
    options.settings["contract"] = json_line(contract_);
    saver.save(options.setting("contract"));
    answer = trial::judge_again(options, history, answer);
  }

  char choice(const std::string& prompt, const std::vector<std::string>& words, char suggested) {
    const char said = has_terminal ? read_choice(prompt, words, suggested, console_) : '\0';
    has_terminal = said != 0;
    return said;
  }

  bool confirm_effects() {
    if (answer.effects.empty()) return true;
    console_.out << kEffectsTitle << ":\n";
    for (const std::string& each : effect_phrases(answer))
      console_.out << paragraph("  - ", printable(each), console_.out_style.columns);
    show_unstorable_values();
    for (const auto& wrong : answer.wrong_effects)
      console_.out << paragraph("The contract differs: ", printable(wrong.second) + ".",
                                console_.out_style.columns);
    const Json seen = effects_json(answer), stored = contract_.value("effects", Json::object());
    const bool differs = !answer.wrong_effects.empty();
    std::vector<std::string> news;
    for (const auto& each : seen.items()) {
      if (!stored.contains(each.key())) news.push_back(each.key());
    }
    // The user may have deleted them from the file on purpose.
    if (!stored.empty() && !news.empty())
      console_.out << paragraph("",
                                "Yes adds these effects to the contract: " + printable(listed(news)) + ".",
                                console_.out_style.columns);
    const char said = choice(
        differs ? "Change the contract to this? (y)es, (n)o" : "Is that right and complete? (y)es, (n)o",
        {"yes", "no"}, differs ? 'n' : 'y');
    if (said == 'n') {
      console_.out << paragraph(
          "",
          "Correct your consumer, the message (--payload) or its rows (--setup), and "
          "review again. An effect in another store needs --database, --proxy or --smtp.",
          console_.out_style.columns);
      return false;
    }
    Json effects = stored;
    for (const auto& wrong : answer.wrong_effects) {
      if (said == 'y' && !seen.contains(wrong.first)) effects.erase(wrong.first);
    }
    for (const auto& each : seen.items()) {
      if (!stored.contains(each.key()) || answer.wrong_effects.contains(each.key()))
        effects[each.key()] = each.value();
    }
    if (said == 'y' || stored.empty()) contract_["effects"] = effects;
    if (said != 'y' && !news.empty())
      console_.out << paragraph("",
                                "These new effects are unconfirmed: " + printable(listed(news)) +
                                    (stored.empty() ? ". Check them in the file." : ". They are not saved."),
                                console_.out_style.columns);
    return true;
  }

  void accept(const std::string& entry, trial::Allowance kind) {
    Json& kinds = contract_["accept"][valid_utf8(entry)];
    if (std::find(kinds.begin(), kinds.end(), Json(trial::name_of(kind))) == kinds.end())
      kinds.push_back(trial::name_of(kind));
    saver.save(json_line(contract_));
  }

  void ask(const trial::Question& question) {
    using trial::Allowance;
    const char said = choice(std::string("Is that harmless? (y)es, (n)o, (a)nything but losses") +
                                 (question.kinds.size() > 1 ? ", (s)ome of it" : ""),
                             {"yes", "no", "anything", "some"}, 'n');
    if (said == 'a') {
      harmless_places_.insert(question.place);
      for (const Allowance kind : kAnythingButLosses)
        accept(trial::PlacePattern{question.place, trial::kAnyRow}.text(), kind);
    }
    for (const Allowance kind : question.kinds) {
      if (said == 'y' || (said == 'a' && kind == Allowance::unread) ||
          (said == 's' &&
           choice("  Accept " + printable(question.entry) + ": " + trial::name_of(kind) + "? (y)es, (n)o",
                  {"yes", "no"}, 'n') == 'y'))
        accept(question.entry, kind);
    }
  }

  [[nodiscard]] bool is_answered(const trial::Question& question) const {
    return harmless_places_.contains(question.place) &&
           std::ranges::includes(kAnythingButLosses, question.kinds);
  }

  static constexpr std::array kAnythingButLosses{trial::Allowance::extra, trial::Allowance::different,
                                                 trial::Allowance::declined};
  std::set<std::string> harmless_places_;
  Console& console_;
  Json contract_ = json_of(parse_document(options.setting("contract")).root.value());
};

}  // namespace

bool ask_about_effects(const Review& review, Console& console) {
  return Interview(review, console).run_for_effects();
}

void ask_for_period(trial::TrialOptions& options, ReviewSaver& saver, Console& console) {
  if (!trial::source_has(options, trial::SourceProperty::finds_due_work) ||
      !options.setting("every").empty() || !trial::may_skip_time(options))
    return;
  console.out << "How often does this job run? Press Enter if a failed run is repeated at once.\n";
  for (;;) {
    console.out << "Its period, such as 5min or 1d: " << std::flush;
    std::string line;
    std::getline(console.in, line);
    options.settings["every"] = boost::trim_copy(line);
    const std::string error = trial::period_option(options).error;
    if (error.empty()) break;
    console.out << printable(error) << '\n';
  }
  if (!options.setting("every").empty()) saver.set("every", options.setting("every"));
}

bool agrees_to(const std::string& question, Console& console) {
  return read_choice("\n" + question + " (y)es, (n)o", {"yes", "no"}, 'n', console) == 'y';
}

void ask_about_trial(const Review& review, Console& console) { Interview(review, console).run(); }

void note_left_out(const trial::SettingsFile::Result& saved, Console& console) {
  if (!saved.left_out.empty())
    console.error << "note: the file keeps no new password or token, so each trial asks for these again: "
                  << printable(listed(saved.left_out)) << '\n';
}

ReviewSaver::ReviewSaver(std::string file, trial::TrialOptions given, const std::string& contract,
                         Console& console)
    : name_(std::move(file)),
      file_(name_, trial::SettingsFile::Use::update),
      given_(std::move(given)),
      contract_(parsed_json(contract, true)),
      console_(console) {}

void ReviewSaver::save(const std::string& contract) {
  const Json answers = parsed_json(contract, true);
  const bool is_new = std::exchange(contract_, answers) != answers;
  if (is_new) given_.settings["contract"] = contract;
  const std::string last_error = std::exchange(last_, file_.save(given_)).error;
  if (!last_.conflicts.empty())
    console_.error << "note: the file was changed during the review, and keeps its own " +
                          printable(listed(last_.conflicts)) + "\n";
  if (last_.error != last_error && !last_.error.empty())
    report_bad_input(last_.error, "", Format::text, console_);
  if (!last_.conflicts.empty() || (!last_.error.empty() && (is_new || last_error.empty())))
    console_.error << "The contract of this review is: " + printable(json_line(answers)) + "\n";
}

bool ReviewSaver::reload(trial::TrialOptions& options) {
  if (!last_.error.empty()) return true;  // the file lacks some answers
  std::vector<Problem> problems;
  const std::string stored = file_.reread_contract(problems).value_or("");
  trial::TrialOptions read;
  read.settings["contract"] = stored.empty() ? "{}" : stored;
  trial::TrialOptions as_given = read;
  auto loaded = read_option_files(read, as_given, console_);
  trial::Contract contract;
  if (loaded && problems.empty()) problems = trial::read_contract(read.setting("contract"), contract);
  if (!problems.empty())
    loaded = std::unexpected(
        std::format("{}, {}: {}", name_, place_text(problems.front().place), problems.front().message));
  if (!loaded) {
    report_bad_input(loaded.error(), problems.empty() ? "" : problems.front().nearest, Format::text,
                     console_);
    return false;
  }
  given_.settings["contract"] = as_given.setting("contract");
  options.settings["contract"] = read.setting("contract");
  contract_ = parsed_json(read.setting("contract"), true);
  return true;
}

bool ReviewSaver::report() {
  if (!last_.error.empty()) return false;
  console_.error << "The file has the settings and the contract. Repeat the trial with: ackboard try "
                 << file_word(name_) << '\n';
  note_left_out(last_, console_);
  return true;
}

}  // namespace ackboard
