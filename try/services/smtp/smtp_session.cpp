#include "try/services/smtp/smtp_session.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/crc.hpp>
#include <cstring>
#include <sstream>
#include <string_view>

namespace ackboard::trial {

std::string SmtpSession::reply_to(const std::string& line, bool has_tls) {
  if (login_lines > 0) return --login_lines > 0 ? "334 UGFzc3dvcmQ6" : "235 Authenticated";
  const std::string command = boost::to_upper_copy(line), verb = command.substr(0, 4);
  if (verb == "MAIL" || verb == "RSET") mail.clear();
  if (verb == "RCPT") mail += line + "\r\n";
  is_in_data = verb == "DATA";
  has_ended = verb == "QUIT";
  if (is_in_data) return "354 End the mail with a dot";
  if (has_ended) return "221 Bye";
  starts_tls = command == "STARTTLS" && !has_tls;
  if (starts_tls) return "220 Start TLS";
  if (verb == "EHLO")
    return std::string("250-localhost\r\n250-8BITMIME\r\n250-SMTPUTF8\r\n") +
           (has_tls ? "" : "250-STARTTLS\r\n") + "250 AUTH PLAIN LOGIN";
  if (verb == "AUTH") return start_login(command);
  return std::string_view("HELO MAIL RCPT RSET NOOP").find(verb) != std::string_view::npos
             ? "250 OK"
             : "502 Not implemented";
}

std::string SmtpSession::start_login(const std::string& command) {
  const bool is_plain = command.starts_with("AUTH PLAIN"),
             has_response = command.size() > std::strlen("AUTH PLAIN ");
  login_lines = (is_plain ? 1 : 2) - (has_response ? 1 : 0);
  if (is_plain) return has_response ? "235 Authenticated" : "334 ";
  return has_response ? "334 UGFzc3dvcmQ6" : "334 VXNlcm5hbWU6";  // "Password:" and "Username:"
}

std::uint32_t mail_form(const std::string& mail) {
  const std::size_t envelope_end = mail.find("\r\n\r\n");
  std::istringstream lines(boost::to_lower_copy(mail.substr(0, mail.find("\r\n\r\n", envelope_end + 2))));
  boost::crc_32_type sum;
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("rcpt ") && !line.starts_with("subject:")) continue;
    std::istringstream words(line);
    for (std::string word; words >> word;) {
      if (word.find_first_of("0123456789") == word.npos) sum.process_bytes(word.data(), word.size());
    }
  }
  return sum.checksum();
}

}  // namespace ackboard::trial
