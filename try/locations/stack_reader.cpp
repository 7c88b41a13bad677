#include "try/locations/stack_reader.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <csignal>
#include <filesystem>
#include <fstream>

#include "try/process/program_parts.hpp"
#include "try/process/socket_waits.hpp"
#include "try/process/view/view.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kLargestDump = 16U << 20U;

std::vector<std::string> jvm_sources() {
  constexpr std::size_t kMostEntries = 200'000;
  constexpr std::array kEndings{".java", ".kt", ".scala", ".groovy"};
  std::vector<std::string> paths;
  std::error_code error;
  std::filesystem::recursive_directory_iterator entry(
      ".", std::filesystem::directory_options::skip_permission_denied, error);
  for (std::size_t count = 0; entry != end(entry) && count < kMostEntries; entry.increment(error), ++count) {
    const std::string name = entry->path().filename();
    if (name.starts_with('.') || name == "node_modules") entry.disable_recursion_pending();
    if (std::ranges::count(kEndings, entry->path().extension().string()) > 0) paths.push_back(entry->path());
  }
  return paths;
}

}  // namespace

// The runtime prints all goroutines before it exits. A program may catch SIGQUIT, but hardly SIGABRT.
Task<std::string> StackReader::go_dump(pid_t process, ConsumerPointer consumer) {
  const auto dump = std::make_shared<std::string>();
  supervisor.skip_output();
  auto earlier_reader = supervisor.watch_output([dump](std::string_view bytes) {
    if (dump->size() < kLargestDump) *dump += bytes;
  });
  ::kill(process, SIGABRT);
  const Elapsed end = loop.now() + Timeouts::kIdleLimit;
  while (runtime_of(process) == Runtime::go && loop.now() < end) co_await loop.sleep(Timeouts::kRetirePoll);
  supervisor.skip_output();
  supervisor.watch_output(std::move(earlier_reader));
  supervisor.kill(*consumer);
  co_return *dump;
}

// This is HotSpot's attach protocol, which jstack uses. The JVM has these files in /tmp whatever TMPDIR says.
Task<std::string> StackReader::jvm_dump(pid_t process) {
  using namespace std::string_view_literals;
  const std::string request = path_in_view("/tmp/.attach_pid" + std::to_string(process)),
                    path = path_in_view("/tmp/.java_pid" + std::to_string(process));
  asio::local::stream_protocol::socket socket(loop.io());
  ErrorCode error;
  std::error_code missing;
  std::string dump;
  const Elapsed end = loop.now() + Timeouts::kIdleLimit;
  socket.connect(path, error);
  if (error && !has_refused_) {
    const FilePointer file(std::fopen(request.c_str(), "wx"), std::fclose);
    ::kill(process, SIGQUIT);
    while (error && loop.now() < end) {
      co_await loop.sleep(Timeouts::kRetirePoll);
      socket.close(error);
      socket.connect(path, error);
    }
    std::filesystem::remove(request, missing);
    has_refused_ = error.failed();
  }
  if (!error) sockets_.insert(path);
  if (!error) asio::write(socket, asio::buffer("1\0threaddump\0\0\0\0"sv), error);
  if (!error) socket.non_blocking(true, error);
  while ((!error || error == asio::error::would_block) && loop.now() < end) {
    co_await loop.sleep(Timeouts::kRetirePoll);
    asio::read(socket, asio::dynamic_buffer(dump, kLargestDump), error);
  }
  co_return dump;
}

// A killed JVM leaves its socket behind.
StackReader::~StackReader() {
  for (const std::string& path : sockets_) unlink(path.c_str());
}

CodeLocation StackReader::in_go(const std::string& dump, std::uint64_t poll_data) const {
  constexpr std::string_view kModule = "\nmod\t";
  const std::size_t at = parts_.find(kModule);
  const std::string rest = at == parts_.npos ? "" : parts_.substr(at + kModule.size());
  CodeLocation frames = sender_in_go_dump(dump, poll_data, rest.substr(0, rest.find('\t')));
  for (CodeLine& frame : frames) frame.file = path_for_user(frame.file);
  return frames;
}

// A class is the application's if its source is at hand, or if Spring Boot has packed it as such.
std::string StackReader::source_of_frame(const JvmFrame& frame) {
  if (!sources_) sources_ = jvm_sources();
  std::vector<std::string> found;
  const std::string ending = "/" + frame.file;
  std::ranges::copy_if(*sources_, std::back_inserter(found),
                       [&](const std::string& path) { return path.ends_with(ending); });
  if (found.size() == 1) return std::filesystem::path(found.front()).lexically_normal();
  return !found.empty() || parts_.find("-INF/classes/" + frame.type + ".class") != parts_.npos ? frame.file
                                                                                               : "";
}

CodeLocation StackReader::in_jvm(const std::string& dump, pid_t process, int descriptor) {
  return sender_in_jvm_dump(
      dump, [&](int thread) { return waits_for_descriptor(process, thread, descriptor); },
      [this](const JvmFrame& frame) { return source_of_frame(frame); });
}

Task<CodeLocation> StackReader::sender_on(ConnectionPointer connection) {
  co_await waiter.until_idle(connection->consumer, Timeouts::kBetweenJobs, Timeouts::kSlowPoll);
  const pid_t process = connection->process();
  const Runtime runtime = runtime_of(process);
  ErrorCode closed;
  const int descriptor = descriptor_between(connection->socket.remote_endpoint(closed).port(),
                                            connection->socket.local_endpoint(closed).port(), process);
  if (runtime == Runtime::other || descriptor < 0) co_return CodeLocation();
  if (std::exchange(process_, process) != process) parts_ = program_parts(process);
  if (runtime == Runtime::jvm) {
    const std::string dump = co_await jvm_dump(process);
    co_return in_jvm(dump, process, descriptor);
  }
  const std::uint64_t poll_data = epoll_data(process, descriptor);
  const std::string dump = co_await go_dump(process, connection->consumer);
  co_return in_go(dump, poll_data);
}

}  // namespace ackboard::trial
