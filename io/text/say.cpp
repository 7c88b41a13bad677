#include "io/text/say.hpp"

#include <atomic>
#include <vector>

namespace ackboard {
namespace {

std::atomic<Translator> translator_now{nullptr};

const char* translation_of(std::string_view english, int number) {
  const Translator translate = translator_now.load(std::memory_order_acquire);
  // The empty text is the head of a catalog.
  return translate == nullptr || english.empty() ? nullptr : translate(std::string(english).c_str(), number);
}

}  // namespace

std::string fill_places(std::string_view text, const std::vector<Filling>& fillings) {
  std::string words;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::size_t place = place_at(text, at);
    if (place == 0 || place > fillings.size()) {
      words += text[at];
      continue;
    }
    words += fillings[place - 1].words();
    at += kPlaceLength - 1;
  }
  return words;
}

std::size_t place_at(std::string_view text, std::size_t at) {
  const bool is_place = text[at] == '{' && at + 2 < text.size() && text[at + 2] == '}' &&
                        text[at + 1] > '0' && text[at + 1] <= '9';
  return is_place ? static_cast<std::size_t>(text[at + 1] - '0') : 0;
}

void translate_by(Translator translator) { translator_now.store(translator, std::memory_order_release); }

std::string_view translated(std::string_view english) {
  const char* found = translation_of(english, kNoNumber);
  return found != nullptr ? std::string_view(found) : english;
}

std::string say(std::string_view english, std::initializer_list<Filling> fillings) {
  return fill_places(translated(english), fillings);
}

std::string capitalized(std::string text) {
  if (!text.empty() && text[0] >= 'a' && text[0] <= 'z') text[0] = static_cast<char>(text[0] - 'a' + 'A');
  return text;
}

std::string said(const Sentence& sentence) {
  return fill_places(translated(sentence.english), {sentence.values.begin(), sentence.values.end()});
}

std::string say_count(std::uint64_t number, std::string_view one, std::string_view many,
                      std::initializer_list<Filling> others) {
  std::vector<Filling> fillings{Filling(number)};
  fillings.insert(fillings.end(), others.begin(), others.end());
  const auto form = static_cast<int>(number % 1'000'000);  // no language looks further
  const char* found = translation_of(one, form);
  return fill_places(found != nullptr ? std::string_view(found) : number == 1 ? one : many, fillings);
}

}  // namespace ackboard
