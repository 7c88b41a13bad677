#include "try/secrets/older_answer.hpp"

#include "try/core/members.hpp"

namespace ackboard::trial {
namespace {

// Visits every member, so a new text is masked unless an overload exempts it. The exempt ones are names that
// Ackboard or the user's code has chosen, and that programs read.
class AnswerMasker {
 public:
  explicit AnswerMasker(const OlderTexts& texts) : texts_(texts) {}

  void hide_all(auto&... values) { (hide(values), ...); }

 private:
  template <class T>
  void hide(T& value) {
    if constexpr (requires { typename T::mapped_type; }) {
      hide_sorted<std::pair<typename T::key_type, typename T::mapped_type>>(value);
    } else if constexpr (requires { typename T::key_type; }) {
      hide_sorted<typename T::key_type>(value);
    } else if constexpr (requires { value.begin(); }) {
      for (auto& each : value) hide(each);
    } else if constexpr (requires { value.has_value(); }) {
      if (value) hide(*value);
    } else if constexpr (requires { typename T::first_type; }) {
      hide_all(value.first, value.second);
    } else if constexpr (!std::is_scalar_v<T> && !requires { typename T::period; }) {
      std::apply([this](auto&... members) { this->hide_all(members...); }, members_of(value));
    }
  }

  template <class Element>
  void hide_sorted(auto& container) {
    for (Element each : std::exchange(container, {})) {
      hide(each);
      container.insert(std::move(each));
    }
  }

  void hide(std::string& text) { text = texts_.mask(text); }
  void hide(CodeLine& /*line*/) {}
  void hide(DamagedPlace& damage) { hide(damage.place); }
  void hide(KnownFailure& failure) { hide(failure.place); }
  void hide(TrialSummary& summary) { hide_all(summary.failures, summary.checks, summary.exemptions); }
  void hide(Question::Case& each) { hide(each.evidence); }
  void hide(TrialRow& row) {
    auto names = std::pair(row.name, row.families);
    hide<TrialRow>(row);
    std::tie(row.name, row.families) = std::move(names);
  }

  const OlderTexts& texts_;
};

}  // namespace

// A struct with a base class cannot be unpacked, so the members of an answer are listed by name.
void hide_older_texts(const OlderTexts& texts, TrialAnswer& answer) {
  static_assert(member_count<TrialAnswer>() == 61, "if the new member has text, add it to the list below");
  if (texts.is_empty()) return;
  AnswerMasker(texts).hide_all(static_cast<Ending&>(answer), answer.effects, answer.wrong_effects,
                               answer.without_fault, answer.wrong_effect_cause, answer.questions,
                               answer.recovery, answer.rows, answer.pairs, answer.crowd, answer.notes,
                               answer.not_tested, answer.standing_limits, answer.compared, answer.ignored,
                               answer.sights, answer.summary, answer.comparison, answer.accepted_losses,
                               answer.doubts, answer.repeatable_operations, answer.mail_like_operations);
}

}  // namespace ackboard::trial
