#include "cli/try_console.hpp"

namespace ackboard {

MaskedStream::MaskedStream(std::ostream& target, const trial::Secrets& secrets)
    : std::ostream(this), target_(target), secrets_(secrets) {
  exceptions(target.exceptions());
}

std::streamsize MaskedStream::xsputn(const char* text, std::streamsize size) {
  target_ << secrets_.mask({text, static_cast<std::size_t>(size)}, trial::Secrets::Text::rendered);
  return size;
}

int MaskedStream::overflow(int character) {
  if (character != std::char_traits<char>::eof()) target_.put(static_cast<char>(character));
  return 0;
}

int MaskedStream::sync() { return target_.flush() ? 0 : -1; }

MaskedConsole::MaskedConsole(const Console& target, const trial::TrialOptions& options)
    : secrets_(options),
      out_(target.out, secrets_),
      error_(target.error, secrets_),
      console_{target.in, out_, error_, target.out_style, target.error_style, target.progress} {}

}  // namespace ackboard
