// The mock mail server's side of an SMTP dialog, without I/O.
#pragma once

#include <cstdint>
#include <string>

namespace ackboard::trial {

struct SmtpSession {
  std::string mail;  // the envelope and the content
  bool is_in_data = false, starts_tls = false, has_ended = false;
  int login_lines = 0;  // that the client still has to send

  // Returns the reply to a line that does not end a mail.
  std::string reply_to(const std::string& line, bool has_tls);

 private:
  std::string start_login(const std::string& command);
};

// A checksum of the recipients and the subject in SmtpSession::mail. It leaves out IDs, dates and other words
// with a digit.
std::uint32_t mail_form(const std::string& mail);

}  // namespace ackboard::trial
