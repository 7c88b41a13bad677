// Words the explanations of the command in the terms of the board's product.
#pragma once

#include <span>
#include <string_view>

#include "explain/product_terms.hpp"

namespace ackboard {

// A phrase of explain/story, and how the command words it.
struct StoryPhrase {
  std::string_view story, command;
};
std::span<const StoryPhrase> story_phrases();

// While it lives, this thread words its explanations in the terms of the board's product. Only whole phrases
// are replaced, before names are put into them, so a part called "lease" keeps its name. It takes the place
// of the process's translator, which the command does not use otherwise.
class ProductWording {
 public:
  explicit ProductWording(const Board& board);
  ~ProductWording();
  ProductWording(const ProductWording&) = delete;
  ProductWording& operator=(const ProductWording&) = delete;

 private:
  const ProductTerms* before_;
};

}  // namespace ackboard
