// Recognizes the texts of rows that are older than the trial, wherever a consumer has repeated them.
//
// A text is known by its phrases of up to three words, so a part of it is recognized too, in any quotation.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

namespace ackboard::trial {

class OlderTexts {
 public:
  using Labels = std::map<std::string, std::string>;  // by the text that each one replaces

  void add(std::string_view text);
  // Like add(), but each word also counts alone, as a person's first name must.
  void add_name(std::string_view text);
  // No phrase of this text is ever masked.
  void allow(std::string_view text);

  [[nodiscard]] bool is_empty() const { return filter_.empty(); }
  // Replaces each older text with ***. With `labels`, different texts get different masks, such as ***b*.
  [[nodiscard]] std::string mask(std::string_view text, Labels* labels = nullptr) const;

  // These pass the texts from one process to another.
  [[nodiscard]] std::string bytes() const;
  void merge(std::string_view bytes);

 private:
  void insert(std::uint64_t phrase);
  [[nodiscard]] bool is_private(std::uint64_t phrase) const;

  // A Bloom filter, so that a large store needs no more memory than a small one. It can only mask too much.
  std::vector<std::uint64_t> filter_;
  std::unordered_set<std::uint64_t> allowed_;
};

// Whether `masked` can be `text` with some masks. A mask stands for no colon and for no * of a key's form.
// A mask at the start stands only for another mask, because it would match every name.
bool is_masked_form(std::string_view masked, std::string_view text);

}  // namespace ackboard::trial
