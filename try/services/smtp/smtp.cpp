// Follows RFC 5321, RFC 3207 for STARTTLS and RFC 4954 for logins. It accepts any login.
#include "try/services/smtp/smtp.hpp"

#include <boost/algorithm/string.hpp>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/erase.hpp>
#include <expected>
#include <sstream>

#include "try/core/guess/early_work.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/sent_fields.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/core/limits.hpp"
#include "try/core/net/local_tls.hpp"
#include "try/core/unnamed_sends.hpp"
#include "try/live/service.hpp"
#include "try/live/transcript.hpp"
#include "try/services/smtp/smtp_session.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kMailErrors{ServiceError{
    .trace = "The mail server returns a temporary error (451) and drops the mail.", .can_last = true}};

constexpr std::array kSmtpPoints{
    InjectionPoint{MomentKind::mailing, PointFaults::kill_child, "before the mail",
                   "while its mail for {} was in flight", "Your consumer sends a mail for {}", "mail for {}",
                   false, kMailErrors, "when it sent the mail for {}"},
    InjectionPoint{MomentKind::mailed, PointFaults::cut, "after the mail",
                   "after the mail for {} was accepted but before the confirmation arrived",
                   "The mail server accepts the mail for {}", "accepted mail for {}", true}};

struct SmtpWire {
  tcp::socket& socket;
  std::optional<asio::ssl::stream<tcp::socket&>> tls{};
  std::string buffer{};

  [[nodiscard]] bool has_tls_hello() const { return buffer.starts_with("\x16\x03"); }

  Task<bool> write_line(std::string line) {
    line += "\r\n";
    ErrorCode error;
    if (tls) co_await asio::async_write(*tls, asio::buffer(line), asio::redirect_error(kAwait, error));
    if (!tls) co_await asio::async_write(socket, asio::buffer(line), asio::redirect_error(kAwait, error));
    co_return !error;
  }

  // Reads a line or a mail, without its end.
  Task<std::optional<std::string>> read(bool is_mail) {
    const std::string end = is_mail ? "\r\n.\r\n" : "\r\n";
    if (is_mail) buffer.insert(0, "\r\n");  // the mail may be empty
    ErrorCode error;
    if (tls)
      co_await asio::async_read_until(*tls, asio::dynamic_buffer(buffer, limits::kMessage.most), end,
                                      asio::redirect_error(kAwait, error));
    if (!tls)
      co_await asio::async_read_until(socket, asio::dynamic_buffer(buffer, limits::kMessage.most), end,
                                      asio::redirect_error(kAwait, error));
    if (error == asio::error::not_found) throw LimitExceeded("a mail or SMTP command", limits::kMessage);
    if (error || has_tls_hello()) co_return std::nullopt;
    const std::string text = buffer.substr(0, buffer.find(end));
    buffer.erase(0, text.size() + end.size());
    co_return text;
  }
};

// A word with many digits may be a code that only the recipient should see.
Values mail_fields(const std::string& mail, const Job& job) {
  constexpr std::size_t kLongestField = 200;
  constexpr std::ptrdiff_t kDigitsOfCode = 6;
  const std::string head = mail.substr(0, mail.find("\r\n\r\n", mail.find("\r\n\r\n") + 2));
  std::istringstream lines(
      with_ids_named(with_ids_named(head, job.id), job.account == 0 ? job.id : job.account));
  Values fields;
  for (std::string line; std::getline(lines, line);) {
    const bool is_subject = boost::istarts_with(line, "subject:");
    if (!is_subject && !boost::istarts_with(line, "rcpt to:")) continue;
    std::string& field = fields[is_subject ? "subject" : "to"];
    std::istringstream words(line.substr(line.find(':') + 1));
    for (std::string word; words >> word && field.size() + word.size() < kLongestField;)
      field.append(field.empty() ? "" : " ")
          .append(std::ranges::count_if(word, boost::is_digit()) < kDigitsOfCode ||
                          word.find_first_of("-:/.,") < word.size() - 1
                      ? word
                      : field_digest(word));
  }
  return fields;
}

// The recipients, subject, custom headers and body, without the lines that a mail library generates for each
// copy.
std::string mail_content(const std::string& mail) {
  std::istringstream lines(mail);
  std::string content;
  int blank_lines = 0;  // the first ends the envelope, and the second the headers
  bool is_chosen = false;
  for (std::string line; std::getline(lines, line);) {
    if (line == "\r") ++blank_lines;
    if (!line.starts_with(' ') && !line.starts_with('\t'))
      is_chosen = boost::istarts_with(line, "subject:") || boost::istarts_with(line, "x-");
    const bool is_generated = (line.starts_with("--") && line.find(' ') == line.npos) ||
                              boost::icontains(line, "boundary=") || boost::istarts_with(line, "mail from:");
    if (blank_lines == 1 ? is_chosen : !is_generated) content += line;
  }
  return content;
}

class MailSink : public Service, private ServiceContext {
 public:
  explicit MailSink(const ServiceContext& context) : ServiceContext(context) {}

  void attach(const ConsumerPointer& consumer) override {
    const auto listen = [&](bool has_tls) {
      return std::to_string(ports.listen(has_tls ? "smtps" : "smtp", consumer,
                                         [this, has_tls](const auto& each) { return serve(each, has_tls); }));
    };
    auto& variables = consumer->variables;
    const std::string port = consumer->placeholders["{smtp_port}"] = listen(false);
    for (const std::string stem : {"SMTP", "MAIL", "EMAIL"}) {
      variables[stem + "_HOST"] = "127.0.0.1";
      variables[stem + "_PORT"] = port;
    }
    variables["SMTP_URL"] = "smtp://127.0.0.1:" + port;
    variables["SMTPS_PORT"] = consumer->placeholders["{smtps_port}"] = listen(true);
    variables["SSL_CERT_FILE"] = variables["NODE_EXTRA_CA_CERTS"] = certificate_;
  }

  [[nodiscard]] std::string hint() const override { return hint_; }

  [[nodiscard]] std::expected<void, std::string> check_baseline() const override {
    const auto has_mail = [](const Job& job) { return job.mails > 0; };
    Contract contract;
    read_contract(options.setting("contract"), contract);
    if (std::ranges::any_of(history.fault_free().jobs, has_mail)) {
      record_copies(contract);
      return {};
    }
    const auto expects_none = [](const ContractEffect& each) {
      return each.place.text() == "mail" && each.number == 0.0;
    };
    if (hint_.empty() && std::ranges::any_of(contract.effects, expects_none)) return {};
    if (hint_.empty() && record_early_read()) return {};
    return std::unexpected(
        "your consumer sent no mail to Ackboard's mail server." +
        (hint_.empty() ? " Make it read SMTP_HOST and SMTP_PORT, give its port with --listen smtp=PORT, "
                         "or remove --smtp. If this message rightly causes no mail, add \"mail\": 0 to "
                         "the effects of your contract."
                       : hint_));
  }

 private:
  // A thread that starts inside the transaction finds no row to send its mail for.
  [[nodiscard]] bool record_early_read() const {
    const Job& job = history.fault_free().jobs.front();
    const std::string table = table_read_before_commit(history, job);
    if (!table.empty())
      traits.certain_losses["mail"] = {
          PlainDamage::Kind::lost_by_early_work, job.number,
          "another connection read " + table + " before the row of " + job.name() +
              " was committed, and no mail followed (if your consumer sends its mail "
              "elsewhere, make it read SMTP_HOST and SMTP_PORT)"};
    return !table.empty();
  }

  // Mails that name no payment can be equal for all payments, and can be counted for the wrong one.
  void record_copies(const Contract& contract) const {
    const auto is_mail = [](const ContractEffect& each) { return each.place.text() == "mail"; };
    if (std::ranges::any_of(contract.effects, is_mail)) return;
    const std::vector<Job>& jobs = history.fault_free().jobs;
    const bool is_even =
        std::ranges::all_of(jobs, [&](const Job& job) { return job.mails == jobs.front().mails; });
    const Job& busiest = *std::ranges::max_element(jobs, {}, &Job::mails);
    for (const auto& [content, copies] : first_mails_) {
      if (copies.count > (is_even || copies.are_named ? copies.jobs.size() : jobs.size()))
        traits.certain_losses["mail"] = {
            PlainDamage::Kind::repeated, busiest.number,
            "your consumer sent the same mail more than once for one payment (" + copies.fields +
                "; if that is right, list \"mail\" in the effects of your contract)"};
    }
  }

  Task<bool> start_tls(SmtpWire& wire) {
    ErrorCode error;
    wire.buffer.clear();
    wire.tls.emplace(wire.socket, tls_);
    co_await wire.tls->async_handshake(asio::ssl::stream_base::server, asio::redirect_error(kAwait, error));
    if (error)
      hint_ =
          " Its TLS handshake with the mail server failed. Make it trust the file $SSL_CERT_FILE, or turn "
          "off TLS for the trial.";
    co_return !error;
  }

  Task<> serve(ConnectionPointer connection, bool has_tls) {
    SmtpWire wire{connection->socket};
    SmtpSession session;
    bool is_open = true;
    if (has_tls) is_open = co_await start_tls(wire);
    for (std::string reply = "220 localhost ESMTP Ackboard"; is_open && !reply.empty();) {
      is_open = co_await wire.write_line(reply);
      if (is_open && std::exchange(session.starts_tls, false)) is_open = co_await start_tls(wire);
      if (!is_open || session.has_ended) break;
      const std::optional<std::string> text = co_await wire.read(session.is_in_data);
      if (wire.has_tls_hello())
        hint_ =
            " It expects TLS from the start. Use that port of the mail server: --env SMTP_PORT={smtps_port}.";
      if (!text) break;
      if (std::exchange(session.is_in_data, false)) {
        session.mail += *text;
        reply = co_await accept(session.mail, connection);
      } else {
        reply = session.reply_to(*text, wire.tls.has_value());
      }
    }
    connection->close();
  }

  // A mail that names no job, or encodes the name, belongs to the job in progress.
  Job* job_of(std::string mail, std::uint32_t form, Consumer& consumer) {
    Run& run = *consumer.run;
    boost::erase_all(mail, "=\r\n");  // quoted-printable can break a line anywhere
    if (Job* const named = recorder.job_named_in(mail)) return named;
    if (is_for_old_row(history, run) && history.fault_free().jobs.back().mails > 0) {
      traits.gaps.emplace("mail without a payment ID after a skipped period (it may be for a seeded row)");
      return nullptr;
    }
    const auto sent_by = [form](const Job& job) {
      return std::ranges::count(job.accepted_mails, form, &AcceptedMail::form);
    };
    const Job& usual = history.fault_free().jobs.back();
    if (injector.is_effect_of_start(consumer, std::to_string(form), sent_by(usual) > 0)) {
      injector.pass_over(consumer, "a mail", true);
      return nullptr;
    }
    if (run.current() != nullptr && !run.account) traits.charges_name_jobs = false;
    if (!run.has_race()) return run.current();
    return owner_of_send(run, [&](const Job& job) {
      return sent_by(usual) > 0 ? sent_by(job) < sent_by(usual) : job.mails < usual.mails;
    });
  }

  // The fault-free run delays the confirmation. A step in that time shows that the consumer does not wait for
  // its mail. After the acknowledgment, only the first payment is watched long enough for that.
  Task<> reveal_parallel_work(Job& job) {
    if (job.run != 0 || recorder.is_closed(job.id) || (job.number > 1 && job.is_settled)) co_return;
    co_await loop.sleep(Timeouts::kBlocked);
    job.last_seen_at = loop.now();  // the delay is no step of the consumer
  }

  // Returns the reply, or nothing if a fault has ended the connection.
  Task<std::string> accept(std::string mail, ConnectionPointer connection) {
    const std::uint32_t form = mail_form(mail);
    Job* const job = job_of(mail, form, *connection->consumer);
    const bool may_arrive = co_await injector.at(MomentKind::mailing, job, connection);
    if (!may_arrive) co_return "";
    if (std::exchange(connection->error, {})) co_return "451 4.3.0 Try again later";
    if (job != nullptr) {
      ++job->mails;
      job->accepted_mails.push_back({form, recorder.run_of(*job).moments.size(), mail_fields(mail, *job)});
      if (job->run == 0 && !recorder.is_closed(job->id)) {
        Copies& copies = first_mails_[std::hash<std::string>()(mail_content(mail))];
        ++copies.count;
        copies.jobs.insert(job->id);
        copies.are_named = with_ids_named(mail, job->id) != mail;
        copies.fields = terms_text(job->accepted_mails.back().fields);
      }
      transcribe(*this, {"mail", terms_text(job->accepted_mails.back().fields), "accepted",
                         TranscriptLine::Mark::found});
    }
    if (job != nullptr) co_await reveal_parallel_work(*job);
    const bool may_return = co_await injector.at(MomentKind::mailed, job, connection);
    co_return may_return ? "250 OK" : "";
  }

  struct Copies {
    std::size_t count = 0;
    std::set<JobId> jobs;
    std::string fields;
    bool are_named = false;  // they name their payment
  };
  std::map<std::size_t, Copies> first_mails_;  // of the first run, by the hash of their content
  std::string hint_, certificate_ = folder + "/localhost.pem";
  asio::ssl::context tls_ = make_local_tls(certificate_);
};

std::unique_ptr<Service> make_smtp(const ServiceContext& context) {
  return context.options.setting("smtp").empty() ? nullptr : std::make_unique<MailSink>(context);
}

}  // namespace

const ServiceKind Smtp::kKind{{"mail server", "the mail server", kSmtpPoints}, make_smtp};

}  // namespace ackboard::trial
