// Sources: the PostgreSQL manual, "Lexical Structure" and "psql"; the MySQL manual, "mysql Client Commands".
#include "try/services/sql/client_script.hpp"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <cctype>
#include <utility>

#include "io/text/spelling.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

bool is_script_space(char each) { return std::isspace(static_cast<unsigned char>(each)) != 0; }

bool starts_script_word(char each) {
  const auto code = static_cast<unsigned char>(each);
  return std::isalnum(code) != 0 || each == '_' || code > 127;
}

// The size of the quotation at the start of a text. A doubled quote belongs to it.
std::size_t quotation_size(std::string_view text, bool has_escapes) {
  for (std::size_t at = 1; at < text.size(); ++at) {
    const bool is_quote = text[at] == text.front();
    if (is_quote && !text.substr(at + 1).starts_with(text.front())) return at + 1;
    if (is_quote || (has_escapes && text[at] == '\\')) ++at;
  }
  return text.size();
}

std::string without_quotes(std::string_view quotation) {
  std::string text;
  for (std::size_t at = 1; at + 1 < quotation.size(); ++at) {
    text += quotation[at];
    if (quotation[at] == quotation.front()) ++at;
  }
  return text;
}

class ScriptReader {
 public:
  ScriptReader(std::string_view script, SqlDialect dialect,
               const std::function<void(const ScriptPart&)>& visit)
      : rest_(script), is_mysql_(dialect == SqlDialect::mysql), visit_(visit) {}

  void read() {
    while (!rest_.empty()) {
      if (is_script_space(rest_.front())) {
        take(1);
      } else if (!read_comment() && !read_end() && !read_backslash() && !read_named_command()) {
        read_token();
      }
    }
    end_statement();
  }

 private:
  std::string_view take(std::size_t size) {
    const std::string_view taken = rest_.substr(0, size);
    line_ += static_cast<std::size_t>(std::ranges::count(taken, '\n'));
    rest_.remove_prefix(taken.size());
    return taken;
  }

  [[nodiscard]] bool is_in_statement() const { return statement_.line != 0; }

  bool read_comment() {
    const bool has_space = rest_.size() < 3 || is_script_space(rest_[2]);
    if ((rest_.starts_with("--") && (!is_mysql_ || has_space || !is_in_statement())) ||
        (is_mysql_ && rest_.starts_with('#'))) {
      const ScriptPart comment{ScriptPart::Kind::comment, line_, take(rest_.find('\n'))};
      if (depth_ == 0 && !is_in_routine_) visit_(comment);
    } else if (is_mysql_ && (rest_.starts_with("/*!") || rest_.starts_with("/*M!"))) {
      take(rest_.find_first_not_of("0123456789", rest_.find('!') + 1));  // MySQL runs the rest
    } else if (is_mysql_ && rest_.starts_with("*/") && !is_in_statement()) {
      take(2);
    } else if (rest_.starts_with("/*")) {
      take(2);
      for (int open = 1; open > 0 && !rest_.empty();) {
        const int change = rest_.starts_with("*/") ? -1 : !is_mysql_ && rest_.starts_with("/*") ? 1 : 0;
        open += change;
        take(change == 0 ? 1 : 2);
      }
    } else {
      return false;
    }
    return true;
  }

  // The server splits at a semicolon even if the client has another delimiter.
  bool read_end() {
    const bool is_delimiter = rest_.starts_with(delimiter_);
    if (!is_delimiter && !rest_.starts_with(';')) return false;
    take(is_delimiter ? delimiter_.size() : 1);
    if (is_delimiter) is_in_routine_ = false;
    end_statement();
    return true;
  }

  void end_statement() {
    if (is_in_statement()) visit_(statement_);
    statement_ = {};
    depth_ = 0;
    previous_ = {};
    if (std::exchange(has_rows_, false)) skip_rows();
  }

  // The rows of COPY end at a line with only "\.".
  void skip_rows() {
    while (!rest_.empty()) {
      const std::string_view row = take(rest_.find('\n'));
      if (row == "\\." || row == "\\.\r") return;
      take(1);
    }
  }

  bool read_backslash() {
    if (!rest_.starts_with('\\')) return false;
    const char letter = rest_.size() > 1 ? rest_[1] : ' ';
    if (is_mysql_ ? std::string_view("ur.!").find(letter) != std::string_view::npos
                  : std::string_view("\\;:").find(letter) == std::string_view::npos) {
      read_command(is_mysql_ ? 2 : rest_.find_first_of(" \t\r\n\\", 1));
    } else {
      take(2);
    }
    if (letter == 'g' || letter == ';' || (is_mysql_ && (letter == 'G' || letter == 'c'))) end_statement();
    return true;
  }

  bool read_named_command() {
    if (!is_mysql_ || is_in_statement()) return false;
    const std::string word = lower_case(rest_.substr(0, sql_token_size(rest_)));
    if (word == "delimiter") {
      take(word.size());
      take(rest_.find_first_not_of(" \t"));
      const std::string_view given = take(rest_.find_first_of(" \t\r\n"));
      if (!given.empty()) delimiter_ = given;
      return true;
    }
    if (!is_among(word, " use connect source ")) return false;
    read_command(word.size());
    return true;
  }

  [[nodiscard]] bool is_at_end_of_command() const {
    if (rest_.empty() || rest_.starts_with('\n') || rest_.starts_with('\\')) return true;
    return is_mysql_ && (rest_.starts_with(';') || rest_.starts_with(delimiter_));
  }

  void read_command(std::size_t name_size) {
    const std::string_view start = rest_;
    ScriptPart command{ScriptPart::Kind::command, line_};
    command.words.emplace_back(take(name_size));
    for (bool is_new = true; !is_at_end_of_command();) {
      const char first = rest_.front();
      const bool is_space = is_script_space(first);
      const bool is_quote = first == '\'' || first == '"' || (is_mysql_ && first == '`');
      const std::string_view piece =
          take(is_quote ? quotation_size(rest_.substr(0, rest_.find('\n')), first == '\'') : 1);
      if (!is_space && is_new) command.words.emplace_back();
      if (!is_space) command.words.back() += is_quote ? without_quotes(piece) : std::string(piece);
      is_new = is_space;
    }
    while (command.words.back().ends_with(';')) command.words.back().pop_back();
    if (command.words.size() > 1 && command.words.back().empty()) command.words.pop_back();
    command.text = start.substr(0, start.size() - rest_.size());
    visit_(command);
    if (command.words.front() == "\\copy" &&
        std::ranges::adjacent_find(command.words, reads_rows_from_script) != command.words.end())
      skip_rows();
  }

  static bool reads_rows_from_script(std::string_view one, std::string_view next) {
    return boost::iequals(one, "from") && boost::iequals(next, "stdin");
  }

  [[nodiscard]] std::size_t token_size(bool is_quoted) const {
    const char first = rest_.front();
    if (is_quoted)
      return quotation_size(rest_,
                            is_mysql_ ? first != '`' : first == '\'' && boost::iequals(previous_, "e"));
    if (!starts_script_word(first)) return first == '$' && !is_mysql_ ? sql_token_size(rest_) : 1;
    std::size_t size = 1;
    while (size < rest_.size() && (starts_script_word(rest_[size]) || (!is_mysql_ && rest_[size] == '$')))
      ++size;
    return size;
  }

  void read_token() {
    constexpr std::size_t kMostWords = 24;
    if (!is_in_statement()) statement_ = {ScriptPart::Kind::statement, line_, rest_.substr(0, 0)};
    is_in_routine_ = delimiter_ != ";";
    const char first = rest_.front();
    const bool is_quoted_name = first == (is_mysql_ ? '`' : '"');
    const std::string_view token = take(token_size(is_quoted_name || first == '\'' || first == '"'));
    const char* const start = statement_.text.data();
    statement_.text = {start, static_cast<std::size_t>(rest_.data() - start)};
    if (first == '(') ++depth_;
    if (first == ')' && depth_ > 0) --depth_;
    std::vector<std::string>& words = statement_.words;
    if (!is_mysql_ && !words.empty() && reads_rows_from_script(previous_, token))
      has_rows_ = boost::iequals(words.front(), "copy");
    if (words.size() < kMostWords && (is_quoted_name || starts_script_word(first) || first == '.'))
      words.push_back(is_quoted_name ? without_quotes(token) : std::string(token));
    previous_ = token;
  }

  std::string_view rest_, previous_, delimiter_ = ";";
  bool is_mysql_;
  const std::function<void(const ScriptPart&)>& visit_;
  ScriptPart statement_;
  std::size_t line_ = 1, depth_ = 0;
  bool has_rows_ = false;       // they follow the current statement
  bool is_in_routine_ = false;  // the client waits for a delimiter other than the semicolon
};

}  // namespace

void read_script(std::string_view script, SqlDialect dialect,
                 const std::function<void(const ScriptPart&)>& visit) {
  ScriptReader(script, dialect, visit).read();
}

}  // namespace ackboard::trial
