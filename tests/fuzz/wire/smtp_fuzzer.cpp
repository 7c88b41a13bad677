// Gives the mock mail server one line after the other.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/services/smtp/smtp_session.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  mail_form(std::string(bytes));
  SmtpSession session;
  for (bool has_tls = false; !bytes.empty(); has_tls = has_tls || session.starts_tls) {
    const std::string reply = session.reply_to(std::string(take_until(bytes, '\n')), has_tls);
    require_property(reply.find_first_not_of("0123456789") == 3, "each reply starts with a code");
  }
}

}  // namespace ackboard::trial
