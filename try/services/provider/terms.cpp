#include "try/services/provider/terms.hpp"

#include "try/core/compare/effects.hpp"
#include "try/core/guess/names.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kMostTerms = 40, kLongestTerm = 200;
constexpr std::string_view kTermWords =
    " amount cent total price fee quantity credit point currency coupon discount plan sku destination "
    "recipient "
    "receiver payee beneficiary seller vendor merchant customer account wallet iban to behalf ";
constexpr std::string_view kRemarkWords = " description note memo at time date timestamp nonce ";

// "9.90" and 9.9 are the same amount.
std::string term_text(const Fields& value) {
  const std::string text = plain_text(value);
  if (text.size() > kLongestTerm) return text.substr(0, kLongestTerm) + "...";
  const std::optional<double> number = text.find('.') == text.npos ? std::nullopt : number_in(text);
  return number ? number_text(*number) : text;
}

void add_terms(Values& terms, const std::string& name, const Fields& value) {
  if (terms.size() >= kMostTerms || name.size() > kLongestTerm || has_word(name, " metadata attempt retry "))
    return;
  const std::vector<std::string> words = words_in(name);
  if (!words.empty() && has_word(words.back(), kRemarkWords)) return;
  if (value.is_structured()) {
    for (const auto& member : value.items())
      add_terms(terms, name + (name.empty() ? "" : ".") + member.key(), member.value());
  } else if (!value.is_null() && (has_word(name, kTermWords) || name == "value" || name == "payload.value")) {
    terms[name] = term_text(value);
  }
}

}  // namespace

Values terms_of(const ProviderRequest& request) {
  Values terms;
  add_terms(terms, "", request_fields(request.body));
  add_terms(terms, "", request_fields(request.query));
  if (operation_of(request.path) != request.path) terms[kPathTerm] = request.path.substr(0, kLongestTerm);
  return terms;
}

void carry_terms(Values& terms, Values& of_object) {
  for (const auto& [name, value] : terms) of_object[name] = value;
  if (terms.contains(kPathTerm) && has_word(terms.at(kPathTerm), " confirm capture pay ")) terms = of_object;
}

bool is_login(const std::string& path) {
  return has_word(path.substr(path.rfind('/') + 1), " token login signin auth authenticate oauth ");
}

}  // namespace ackboard::trial
