#include "try/core/compare/word_pattern.hpp"

#include <algorithm>
#include <boost/algorithm/string/erase.hpp>
#include <boost/algorithm/string/replace.hpp>

#include "try/core/elements.hpp"

namespace ackboard::trial {
namespace {

bool has_generated_word(const std::string& variable) { return variable.find(kAnyValue) != variable.npos; }

std::size_t times_in_variable(const std::string& variable) {
  return static_cast<std::size_t>(std::ranges::count(boost::erase_all_copy(variable, kAnyValue), '{'));
}

bool is_dated_word(const std::string& variable) {
  return has_generated_word(variable) && variable != kAnyValue;
}

// Chance can add a date to a generated word, or turn that word into one. It cannot remove either of them.
bool fits_variable(const std::string& variable, const std::string& usual) {
  if (!has_generated_word(usual)) return variable == usual;
  return times_in_variable(variable) >= times_in_variable(usual) + (has_generated_word(variable) ? 0 : 1);
}

}  // namespace

std::vector<std::string_view> words_of_value(std::string_view text) {
  return added_elements("", text).value_or(std::vector<std::string_view>());
}

std::string WordPatterns::Form::text() const {
  std::string all = constants.front();
  for (std::size_t index = 0; index < variables.size(); ++index)
    all += variables[index] + constants[index + 1];
  return all;
}

WordPatterns::Form WordPatterns::parse(std::string_view text) const {
  std::vector<std::string_view> words = words_of_value(text);
  std::ranges::sort(words, {}, [](std::string_view each) { return each.begin(); });
  Form form;
  std::size_t end = 0;
  for (const std::string_view word : words) {
    const auto at = static_cast<std::size_t>(word.begin() - text.begin());
    const std::string_view braced = at == 0 ? word : text.substr(at - 1, word.size() + 2);
    const bool is_time = braced == kAnyDate || braced == kAnyClock;
    if (!is_time && contains(word)) continue;
    const std::size_t start = is_time ? at - 1 : at;
    if (start > end || form.variables.empty()) {
      form.constants.emplace_back(text.substr(end, start - end));
      form.variables.emplace_back();
    }
    form.variables.back() += is_time ? braced : kAnyValue;
    end = start + (is_time ? braced : word).size();
  }
  form.constants.emplace_back(text.substr(end));
  return form;
}

WordPatterns::WordPatterns(std::set<std::string> common,
                           const std::vector<std::vector<std::string_view>>& samples)
    : common_(std::move(common)), has_dated_words_(true) {
  for (const auto& texts : samples) {
    std::set<std::string> forms;
    bool has_dated_word = false;
    for (const std::string_view text : texts) {
      const Form form = parse(text);
      learn(form);
      if (&texts == &samples.front() || in_every_sample_.contains(form.text())) forms.insert(form.text());
      has_dated_word = has_dated_word || std::ranges::any_of(form.variables, is_dated_word);
    }
    in_every_sample_ = std::move(forms);
    has_dated_words_ = has_dated_words_ && has_dated_word;
  }
}

void WordPatterns::learn(const Form& form) {
  Form& usual = usual_.try_emplace(form.constants, form).first->second;
  // A chance date either takes the place of a generated word or divides it.
  const auto rank = [](const std::string& each) { return std::pair(!has_generated_word(each), each.size()); };
  for (std::size_t index = 0; index < form.variables.size(); ++index) {
    if (rank(form.variables[index]) < rank(usual.variables[index]))
      usual.variables[index] = form.variables[index];
  }
}

std::string WordPatterns::form_of(const std::string& text) const {
  const Form form = parse(text);
  const auto usual = usual_.find(form.constants);
  const bool fits = usual != usual_.end() && !in_every_sample_.contains(form.text()) &&
                    std::ranges::equal(form.variables, usual->second.variables, fits_variable);
  std::string result = (fits ? usual->second : form).text();
  // The selectors of stored contracts spell an unusual time like any other uncommon word in braces.
  for (const std::string_view time : {kAnyDate, kAnyClock}) {
    if (!contains(time.substr(1, time.size() - 2))) boost::replace_all(result, time, "{{any}}");
  }
  return result;
}

std::string WordPatterns::with_whole_words(const std::string& text) const {
  if (has_dated_words_) return text;
  Form form = parse(text);
  std::ranges::replace_if(form.variables, has_generated_word, std::string(kAnyValue));
  return form.text();
}

}  // namespace ackboard::trial
