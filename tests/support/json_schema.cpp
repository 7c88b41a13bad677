#include "tests/support/json_schema.hpp"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <iterator>
#include <stdexcept>

#include "tests/support/source_files.hpp"

namespace ackboard::testing {
namespace {

// Starts json_schema.py and returns a connection to it. The script ends with this process.
int start_schema_validator() {
  const std::string script = source_path("tests/support/json_schema.py");
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0) throw std::runtime_error("no socket pair");
  for (const int end : ends) fcntl(end, F_SETFD, FD_CLOEXEC);
  if (fork() == 0) {
    dup2(ends[1], STDIN_FILENO);
    dup2(ends[1], STDOUT_FILENO);
    execl(ACKBOARD_PYTHON, ACKBOARD_PYTHON, script.c_str(), nullptr);
    _exit(1);
  }
  close(ends[1]);
  return ends[0];
}

}  // namespace

std::string JsonSchema::faults_of(const nlohmann::json& document) const {
  static const int validator = start_schema_validator();
  const std::string request = schema_ + '\n' + document.dump() + '\n';
  bool is_alive = send(validator, request.data(), request.size(), MSG_NOSIGNAL) == std::ssize(request);
  std::string response;
  for (char letter = 0; is_alive && letter != '\n'; response += letter)
    is_alive = read(validator, &letter, 1) == 1;
  if (!is_alive) throw std::runtime_error("json_schema.py failed; it needs the library jsonschema");
  return nlohmann::json::parse(response).get<std::string>();
}

nlohmann::json json_of_file(const std::string& path) {
  return nlohmann::json::parse(file_text(path), nullptr, true, true);
}

}  // namespace ackboard::testing
