// Keeps passwords and tokens out of the terminal, the reports and written scenarios.
//
// The command passes all that it prints or reports through Secrets::mask(), so new evidence needs no masking
// of its own. Code that shortens a user's text must end it with "...", or call without_secrets() first.
#pragma once

#include "try/secrets/credentials.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

inline constexpr const char* kDefaultSigningSecret = "whsec_ackboard";

class Secrets {
 public:
  enum class EnvFiles : std::uint8_t { read, skipped };

  // Collects the secrets of the options, of Ackboard's own environment and of the consumer's .env files.
  explicit Secrets(const TrialOptions& options, EnvFiles files = EnvFiles::read);

  enum class Text : std::uint8_t {
    quoted,    // written by the user or the consumer
    evidence,  // written by Ackboard. A table or path that --env names stays readable.
    rendered,  // a whole report. A secret that is an ordinary word stays, because the format may use that
               // word.
    option,    // the value of an option, which must stay usable
  };

  // Replaces each secret with $NAME, and the password of a URL with ***. In a quotation and in evidence, it
  // also masks the texts of older rows, as OlderTexts::mask() does.
  [[nodiscard]] std::string mask(std::string_view text, Text kind,
                                 OlderTexts::Labels* labels = nullptr) const;
  [[nodiscard]] bool has_older_text(const std::string& text) const {
    return before_->texts.mask(text) != text;
  }
  // Whether a value of --env may be printed.
  [[nodiscard]] bool is_harmless(const std::string& name, const std::string& value) const;
  // One word of a shell command, which takes each secret from the variable "$NAME".
  [[nodiscard]] std::string shell_word(const std::string& word) const;

 private:
  struct Secret : Credential {
    Text widest = Text::quoted;  // the last kind of text in which it is masked
  };
  struct Piece {
    std::string plain;
    const Secret* secret = nullptr;  // follows `plain`
  };

  enum class Credentials : std::uint8_t { added, skipped };  // those inside a value, such as a URL's password

  void add_variable(const std::string& name, const std::string& value,
                    Credentials credentials = Credentials::added);
  void add_arguments(const std::vector<std::string>& words);
  void add_inherited_variable(const std::string& name, const std::string& value);
  void add_credentials(const std::vector<Credential>& found);
  void add(Credential secret, Text widest);
  [[nodiscard]] std::string unused_variable(const std::string& name) const;
  [[nodiscard]] std::vector<Piece> split(std::string_view text, Text kind) const;

  std::shared_ptr<const BeforeTrial> before_;
  std::vector<Secret> secrets_;  // the longest value first
};

// This runs for each line of evidence, so it reads no .env file. hide_secrets() masks their secrets later.
std::string without_secrets(const TrialOptions& options, const std::string& text);
// Masks the strings in a line of source code that look random, or follow a name such as "password".
std::string without_secret_literals(std::string code);
// Masks the texts that quote the consumer or a command, before they are laid out.
void hide_secrets(const TrialOptions& options, TrialAnswer& answer);

}  // namespace ackboard::trial
