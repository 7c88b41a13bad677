// The console of `ackboard try`, which masks secrets in all that is printed.
#pragma once

#include <ostream>

#include "cli/console.hpp"
#include "try/secrets/secrets.hpp"

namespace ackboard {

// Masks each write separately, so a secret must not be split across two writes.
class MaskedStream : private std::streambuf, public std::ostream {
 public:
  MaskedStream(std::ostream& target, const trial::Secrets& secrets);

 private:
  std::streamsize xsputn(const char* text, std::streamsize size) override;
  int overflow(int character) override;
  int sync() override;

  std::ostream& target_;
  const trial::Secrets& secrets_;
};

class MaskedConsole {
 public:
  MaskedConsole(const Console& target, const trial::TrialOptions& options);

  Console& console() { return console_; }
  [[nodiscard]] std::string mask(std::string_view report) const {
    return secrets_.mask(report, trial::Secrets::Text::rendered);
  }

 private:
  trial::Secrets secrets_;
  MaskedStream out_, error_;
  Console console_;
};

}  // namespace ackboard
