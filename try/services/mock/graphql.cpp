#include "try/services/mock/graphql.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

namespace ackboard::trial {
namespace {

constexpr std::size_t kMostGraphqlItems = 100, kLongestGraphqlValue = 1'000;

bool is_graphql_letter(char each) {
  return std::isalnum(static_cast<unsigned char>(each)) != 0 || each == '_';
}

// The size of the name, string, comment or sign at the start. A name includes its $ or @.
std::size_t graphql_token_size(std::string_view text) {
  if (text.starts_with('#')) return std::min(text.find('\n'), text.size());
  std::size_t size = 1;
  if (text.starts_with('"')) {
    const std::string_view quote = text.substr(0, text.starts_with(R"(""")") ? 3 : 1);
    for (size = quote.size(); size < text.size() && !text.substr(size).starts_with(quote); ++size) {
      if (text[size] == '\\') ++size;
    }
    return std::min(size + quote.size(), text.size());
  }
  if (!is_graphql_letter(text[0]) && text[0] != '$' && text[0] != '@') return 1;
  while (size < text.size() && is_graphql_letter(text[size])) ++size;
  return size;
}

class MutationReader {
 public:
  explicit MutationReader(const Fields& variables) : variables_(variables) {}

  void read(std::string_view token) {
    if (token == "(" || token == ")") {
      brackets_ += token == "(" ? 1 : -1;
    } else if (brackets_ > 0) {
      if (is_at_top() && !mutations.empty()) read_argument(token);
    } else if (token == "{" || token == "}") {
      braces_ += token == "{" ? 1 : -1;
      is_mutation_ = is_mutation_ && braces_ > 0;
    } else if (braces_ == 0) {
      is_mutation_ = is_mutation_ || token == "mutation";
    } else if (is_at_top()) {
      read_field(token);
    }
    before_last_ = std::exchange(last_, token);
  }

  std::vector<GraphqlMutation> mutations;

 private:
  [[nodiscard]] bool is_at_top() const {
    return is_mutation_ && braces_ == 1 && mutations.size() < kMostGraphqlItems;
  }

  void read_field(std::string_view token) {
    directive_ = token.starts_with('@') ? std::string(token.substr(0, kLongestGraphqlValue)) + "." : "";
    if (!is_graphql_letter(token[0]) || token == "__typename") return;
    if (last_ != ":" || mutations.empty()) mutations.push_back({"", std::string(token)});
    mutations.back().name = token;
  }

  void read_argument(std::string_view token) {
    if (last_ != ":") return;
    const std::string name = directive_ + std::string(before_last_);
    if (token.starts_with('"')) add_argument(name, token.substr(1, token.size() - 2));
    if (!token.starts_with('$')) return;
    const Fields& value = field_at(variables_, token.substr(1));
    if (value.is_string()) add_argument(name, value.get_ref<const std::string&>());
    std::size_t left = value.is_object() ? kMostGraphqlItems : 0;
    for (auto member = value.begin(); left > 0 && member != value.end(); ++member, --left) {
      if (member->is_string()) add_argument(member.key(), member->get_ref<const std::string&>());
    }
  }

  void add_argument(std::string_view name, std::string_view value) {
    auto& arguments = mutations.back().arguments;
    if (arguments.size() < kMostGraphqlItems)
      arguments.emplace(name.substr(0, kLongestGraphqlValue), value.substr(0, kLongestGraphqlValue));
  }

  const Fields& variables_;
  std::string_view last_, before_last_;
  std::string directive_;
  int braces_ = 0, brackets_ = 0;
  bool is_mutation_ = false;
};

}  // namespace

std::vector<GraphqlMutation> mutations_in(const Fields& body) {
  const std::string query = text_at(body, "query");
  MutationReader reader(field_at(body, "variables"));
  for (std::string_view rest = query; !rest.empty();) {
    const std::string_view token = rest.substr(0, graphql_token_size(rest));
    rest.remove_prefix(token.size());
    if (std::string_view(" \t\r\n,#").find(token[0]) == std::string_view::npos) reader.read(token);
  }
  return std::move(reader.mutations);
}

}  // namespace ackboard::trial
