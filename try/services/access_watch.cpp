#include "try/services/access_watch.hpp"

#include <filesystem>

#include "try/live/transcript.hpp"
#include "try/process/files/old_files.hpp"
#include "try/process/process_state.hpp"
#include "try/process/shared_access.hpp"

namespace ackboard::trial {

WatchedCalls AccessWatch::calls_to_watch(const Consumer& consumer) const {
  const bool watches_all = consumer.run->is_baseline() || options.copy;
  return {.connections = watches_all || !replaced_.is_empty() || !options.setting("stateless").empty(),
          .programs = watches_all,
          .files = watches_all || options.old_files != nullptr,
          .claims = watches_all};
}

bool AccessWatch::permits(const SystemCall& call, const Consumer& consumer) {
  const bool is_baseline = consumer.run->is_baseline();
  // A consumer may call a server of --stateless only after a fault.
  const bool is_checked = is_baseline || options.copy || !options.setting("stateless").empty();
  const std::string server =
      call.kind == SystemCall::Kind::connect && is_checked ? unproxied(call.server, consumer) : "";
  if (const std::string error = error_for(call, server, consumer); !error.empty()) {
    if (!consumer.is_dead) loop.refuse(error);
    return false;
  }
  if (is_baseline && !server.empty()) note_other_server(server);
  if (is_baseline) note_file_call(call, *consumer.run);
  return true;
}

// A copy of --parallel must touch nothing that other copies can reach. With --isolate, no TCP connection
// leaves the private network.
std::string AccessWatch::error_for(const SystemCall& call, const std::string& unproxied_server,
                                   const Consumer& consumer) {
  const bool is_isolated = ports.network() != nullptr;
  if (options.copy) {
    if (call.kind == SystemCall::Kind::unix_socket && stateless_.has_socket(call.file)) return "";
    const std::string access =
        !unproxied_server.empty() && !is_isolated
            ? "connects to " + unproxied_server + " without a proxy, so its copies would share that server"
            : shared_access_of(call, options, consumer.port);
    return access.empty() ? "" : "your consumer " + access;
  }
  if (call.kind == SystemCall::Kind::unix_socket ||
      (call.kind == SystemCall::Kind::connect && !is_isolated)) {
    replaced_.compare_with(consumer.variables);
    return replaced_.error_for(call);
  }
  return options.old_files == nullptr ? "" : options.old_files->before(call);
}

void AccessWatch::note_open_files(const Consumer& consumer) {
  for (const std::string& file : writable_files(consumer.group)) note_state_in(file);
}

void AccessWatch::note_other_server(const std::string& server) {
  traits.other_servers.insert(server);
  transcribe(*this, {"network", "connect to " + server, "Ackboard cannot see these requests",
                     TranscriptLine::Mark::error,
                     "For an HTTPS API, add --provider stripe or --mock HOST. For a test server, add "
                     "--database or --proxy."});
}

// A start and the first payment may fill caches. A socket stays connected.
void AccessWatch::note_file_call(const SystemCall& call, const Run& run) {
  if (call.kind == SystemCall::Kind::unix_socket && stateless_.has_socket(call.file)) return;
  const bool is_for_payment = run.last_delivered >= std::min(run.job_count, 2U);
  if (call.kind == SystemCall::Kind::unix_socket && reaches_other_server(call))
    traits.unix_server = call.file;
  if (call.kind == SystemCall::Kind::unix_socket ||
      (call.kind == SystemCall::Kind::change_file && is_for_payment))
    note_state_in(call.file);
}

// A socket that a process of the consumer binds does not exist yet, and is its own from then on.
bool AccessWatch::reaches_other_server(const SystemCall& call) {
  std::error_code failed;
  if (!std::filesystem::is_socket(call.file, failed)) own_sockets_.insert(call.file);
  return !own_sockets_.contains(call.file) && !is_stateless(call.file) &&
         !is_stateless(std::filesystem::weakly_canonical(call.file, failed));
}

void AccessWatch::note_state_in(const std::string& file) {
  std::error_code failed;
  const std::string path = std::filesystem::weakly_canonical(file, failed);
  const auto is_its_database = [&](const std::string& each) {
    return path == each || database_of_journal(path) == each;
  };
  if (!is_stateless(file) && !is_stateless(path) &&
      std::ranges::none_of(traits.sqlite_files, is_its_database))
    traits.has_unwatched_state = true;
}

// Returns "HOST:PORT" for a server that needs --proxy.
std::string AccessWatch::unproxied(const tcp::endpoint& server, const Consumer& consumer) {
  constexpr std::array<std::uint16_t, 3> kResolverPorts{0, 9, 53};  // name lookups connect to these
  if (std::ranges::count(kResolverPorts, server.port()) > 0) return "";
  if (consumer.is_dead || server.port() == consumer.port || ports.is_open_for(consumer, server.port()))
    return "";
  // Some libraries wake their event loop through a connection to a listening socket of their own.
  if (server.address().is_loopback() && has_connection(server.port(), 0, consumer.group)) return "";
  const std::string host = server.address().is_loopback() ? "127.0.0.1" : server.address().to_string();
  std::string name = host + ":" + std::to_string(server.port());
  const StatelessServers::Basis basis = stateless_.basis_of(server);
  if (basis == StatelessServers::Basis::option) traits.stateless_ports.insert(server.port());
  if (basis == StatelessServers::Basis::telemetry)
    traits.notes.insert("Ackboard took " + name + " for a collector of telemetry, and did not check it.");
  return basis == StatelessServers::Basis::none ? name : "";
}

}  // namespace ackboard::trial
