// Follows RFC 5321, and RFC 4954 for logins. It accepts any login, and offers no TLS.
#include "try/services/smtp/smtp.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/erase.hpp>

#include "try/core/address.hpp"
#include "try/services/service.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kSmtpPoints{
    InjectionPoint{MomentKind::mailing, PointFaults::kill_child, "before the mail",
                   "while its mail for {} was in flight", "Your consumer sends a mail for {}", "mail for {}",
                   false, "The mail server returns a temporary error (451) and drops the mail.",
                   "when it sent the mail for {}"},
    InjectionPoint{MomentKind::mailed, PointFaults::cut, "after the mail",
                   "after the mail for {} was accepted but before the confirmation arrived",
                   "The mail server accepts the mail for {}", "accepted mail for {}", true}};

struct SmtpSession {
  std::string mail;  // the envelope and the content
  bool is_in_data = false, has_ended = false;
  int login_lines = 0;  // that the client still has to send

  // Returns the reply to a line that does not end a mail.
  std::string reply_to(const std::string& line) {
    if (login_lines > 0) return --login_lines > 0 ? "334 UGFzc3dvcmQ6" : "235 Authenticated";
    const std::string command = boost::to_upper_copy(line), verb = command.substr(0, 4);
    if (verb == "MAIL" || verb == "RSET") mail.clear();
    if (verb == "RCPT") mail += line + "\r\n";
    is_in_data = verb == "DATA";
    has_ended = verb == "QUIT";
    if (is_in_data) return "354 End the mail with a dot";
    if (has_ended) return "221 Bye";
    if (verb == "EHLO") return "250-localhost\r\n250-8BITMIME\r\n250-SMTPUTF8\r\n250 AUTH PLAIN LOGIN";
    if (verb == "AUTH") return start_login(command);
    return std::string_view("HELO MAIL RCPT RSET NOOP").find(verb) != std::string_view::npos
               ? "250 OK"
               : "502 Not implemented";
  }

  std::string start_login(const std::string& command) {
    const bool is_plain = command.starts_with("AUTH PLAIN"),
               has_response = command.size() > std::strlen("AUTH PLAIN ");
    login_lines = (is_plain ? 1 : 2) - (has_response ? 1 : 0);
    if (is_plain) return has_response ? "235 Authenticated" : "334 ";
    return has_response ? "334 UGFzc3dvcmQ6" : "334 VXNlcm5hbWU6";  // "Password:" and "Username:"
  }
};

class MailSink : public Service, private ServiceContext {
 public:
  explicit MailSink(const ServiceContext& context) : ServiceContext(context) {}

  void attach(const ConsumerPointer& consumer) override {
    const std::string port =
        std::to_string(listen_for(consumer, loop, [this](const auto& each) { return serve(each); }));
    for (const std::string stem : {"SMTP", "MAIL", "EMAIL"}) {
      consumer->variables[stem + "_HOST"] = "127.0.0.1";
      consumer->variables[stem + "_PORT"] = port;
    }
    consumer->variables["SMTP_URL"] = "smtp://127.0.0.1:" + port;
    consumer->placeholders["{smtp_port}"] = port;
  }

  [[nodiscard]] std::string hint() const override {
    return wants_tls_ ? " It requested TLS from the mail server, which has none. Turn that off for the trial."
                      : "";
  }

  [[nodiscard]] std::string baseline_error() const override {
    const auto has_mail = [](const Job& job) { return job.mails > 0; };
    if (std::ranges::any_of(history.fault_free().jobs, has_mail)) return "";
    return "your consumer sent no mail to Ackboard's mail server. Make it read SMTP_HOST and SMTP_PORT, or "
           "remove --smtp." +
           hint();
  }

 private:
  Task<> serve(ConnectionPointer connection) {
    SmtpSession session;
    std::string buffer, reply = "220 localhost ESMTP Ackboard";
    for (bool is_open = true; is_open && !reply.empty();) {
      reply += "\r\n";
      is_open = co_await write_bytes(connection->socket, reply);
      const std::string end = session.is_in_data ? "\r\n.\r\n" : "\r\n";
      if (session.is_in_data) buffer.insert(0, "\r\n");  // the mail may be empty
      while (is_open && !session.has_ended && buffer.find(end) == buffer.npos)
        is_open = co_await read_more(connection->socket, buffer);
      if (!is_open || session.has_ended) break;
      const std::string text = buffer.substr(0, buffer.find(end));
      buffer.erase(0, text.size() + end.size());
      if (std::exchange(session.is_in_data, false)) {
        session.mail += text;
        reply = co_await accept(session.mail, connection);
      } else {
        wants_tls_ = wants_tls_ || boost::to_upper_copy(text) == "STARTTLS";
        reply = session.reply_to(text);
      }
    }
    connection->close();
  }

  // A mail that names no job, or encodes the name, belongs to the job that was delivered last.
  Job* job_of(std::string mail, Run& run) {
    boost::erase_all(mail, "=\r\n");  // quoted-printable can break a line anywhere
    if (Job* const named = recorder.job_named_in(mail)) return named;
    if (run.current() != nullptr) traits.charges_name_jobs = false;
    return run.current();
  }

  // Returns the reply, or nothing if a fault has ended the connection.
  Task<std::string> accept(std::string mail, ConnectionPointer connection) {
    Job* const job = job_of(std::move(mail), *connection->consumer->run);
    const bool may_arrive = co_await injector.at(MomentKind::mailing, job, connection);
    if (!may_arrive) co_return "";
    if (std::exchange(connection->error, {})) co_return "451 4.3.0 Try again later";
    if (job != nullptr) ++job->mails;
    const bool may_return = co_await injector.at(MomentKind::mailed, job, connection);
    co_return may_return ? "250 OK" : "";
  }

  bool wants_tls_ = false;
};

std::unique_ptr<Service> make_smtp(const ServiceContext& context) {
  return context.options.setting("smtp").empty() ? nullptr : std::make_unique<MailSink>(context);
}

}  // namespace

const ServiceKind Smtp::kKind{{"mail server", "the mail server", kSmtpPoints}, make_smtp};

}  // namespace ackboard::trial
