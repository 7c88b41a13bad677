#include "cli/product_wording.hpp"

#include <map>
#include <string>
#include <utility>

#include "io/text/say.hpp"

namespace ackboard {
namespace {

using PhraseTable = std::map<std::string_view, std::string>;

const PhraseTable& phrase_table_of(const ProductTerms& terms) {
  static const auto tables = [] {
    std::map<const ProductTerms*, PhraseTable> all;
    for (const ProductTerms& row : all_product_terms()) {
      for (const StoryPhrase& phrase : story_phrases())
        all[&row][phrase.story] = in_terms(phrase.command, row);
    }
    return all;
  }();
  return tables.at(&terms);
}

thread_local const ProductTerms* active_terms = nullptr;

const char* phrase_in_active_terms(const char* english, int /*number*/) {
  if (active_terms == nullptr) return nullptr;
  const PhraseTable& table = phrase_table_of(*active_terms);
  const auto found = table.find(english);
  return found != table.end() ? found->second.c_str() : nullptr;
}

}  // namespace

ProductWording::ProductWording(const Board& board) : before_(std::exchange(active_terms, &terms_of(board))) {
  translate_by(phrase_in_active_terms);
}

ProductWording::~ProductWording() { active_terms = before_; }

}  // namespace ackboard
