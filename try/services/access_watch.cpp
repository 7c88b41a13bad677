#include "try/services/access_watch.hpp"

#include <expected>
#include <filesystem>

#include "try/core/net/address.hpp"
#include "try/live/transcript.hpp"
#include "try/process/process_state.hpp"
#include "try/process/shared_access.hpp"

namespace ackboard::trial {
namespace {

std::string server_of_call(const SystemCall& call) {
  if (call.kind == SystemCall::Kind::unix_socket) return call.file;
  const asio::ip::address address = unmapped_address(call.server.address());
  return (address.is_loopback() ? "127.0.0.1" : address.to_string()) + ":" +
         std::to_string(call.server.port());
}

// A start and the first payment may fill caches.
bool is_past_first_payment(const Run& run) { return run.last_delivered >= std::min(run.job_count, 2U); }

// "shop.db" for "shop.db-wal".
std::string without_journal_ending(const std::string& path) {
  for (const std::string_view ending : {"-wal", "-journal", "-shm"}) {
    if (path.ends_with(ending)) return path.substr(0, path.size() - ending.size());
  }
  return path;
}

}  // namespace

WatchedCalls AccessWatch::calls_to_watch(const Consumer& consumer) const {
  return {.files = true, .file_locks = consumer.run->is_baseline() || options.copy};
}

bool AccessWatch::permits(SystemCallWatch& watch, const SystemCall& call, const Consumer& consumer) {
  const Ruling ruling = options.protection->enforce(watch, call, {.is_isolated = ports.network() != nullptr});
  if (!ruling.denial.empty()) loop.refuse(ruling.denial);
  if (!consumer.is_dead) note_peer(call, ruling.peer, consumer.run->is_baseline());
  if (ruling.action != Ruling::Action::allow) return false;
  if (const auto checked =
          options.copy ? check_copy_access(call, ruling.peer, consumer) : std::expected<void, std::string>();
      !checked) {
    if (!consumer.is_dead) loop.refuse("your consumer " + checked.error());
    watch.resume(call, EACCES);
    return false;
  }
  const Run& run = *consumer.run;
  files_.note(call, run.is_baseline() && is_past_first_payment(run));
  if (run.is_baseline() && ruling.peer != Ruling::Peer::stateless) note_file_call(call, run);
  return true;
}

// A copy of --parallel must touch nothing that other copies can reach. With --isolate, no TCP connection
// leaves the private network.
std::expected<void, std::string> AccessWatch::check_copy_access(const SystemCall& call, Ruling::Peer peer,
                                                                const Consumer& consumer) const {
  if (peer == Ruling::Peer::stateless) return {};
  if (peer == Ruling::Peer::named && call.kind != SystemCall::Kind::unix_socket && ports.network() == nullptr)
    return std::unexpected("connects to " + server_of_call(call) +
                           " without a proxy, so its copies would share that server");
  return check_stays_in_copy(call, options, consumer.port);
}

void AccessWatch::note_open_files(const Consumer& consumer) {
  for (const std::string& file : writable_files(consumer.group)) note_state_in(file);
}

// A consumer may call a server of --stateless only after a fault.
void AccessWatch::note_peer(const SystemCall& call, Ruling::Peer peer, bool is_baseline) {
  const bool is_socket = call.kind == SystemCall::Kind::unix_socket;
  if (peer == Ruling::Peer::stateless && !is_socket) traits.stateless_ports.insert(call.server.port());
  if (!is_baseline) return;
  if (peer == Ruling::Peer::telemetry)
    transcribe(*this, {"network", "connect to " + server_of_call(call),
                       "refused and ignored, because it is telemetry"});
  if (peer == Ruling::Peer::named && is_socket) traits.unix_server = call.file;
  if (peer != Ruling::Peer::named || is_socket) return;
  traits.other_servers.insert(server_of_call(call));
  transcribe(*this, {"network", "connect to " + server_of_call(call), "Ackboard cannot see these requests",
                     TranscriptLine::Mark::error,
                     "For an HTTPS API, add --provider stripe or --mock HOST. For a test server, add "
                     "--database or --proxy."});
}

// A socket stays connected.
void AccessWatch::note_file_call(const SystemCall& call, const Run& run) {
  if (call.kind == SystemCall::Kind::unix_socket ||
      (call.kind == SystemCall::Kind::change_file && call.change != SystemCall::Change::attributes &&
       is_past_first_payment(run)))
    note_state_in(call.file);
}

void AccessWatch::note_state_in(const std::string& file) {
  std::error_code failed;
  const std::string path = std::filesystem::weakly_canonical(file, failed);
  if (!is_stateless(file) && !is_stateless(path) && !traits.sqlite_files.contains(path) &&
      !traits.sqlite_files.contains(without_journal_ending(path)))
    traits.has_unwatched_state = true;
}

}  // namespace ackboard::trial
