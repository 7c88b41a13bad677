#include "try/process/output_capture.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <regex>

namespace ackboard::trial {
namespace {

constexpr int kPipeBytes = 1 << 20;
constexpr std::size_t kKeptBytes = 64U << 10U, kKeptLines = 200, kShownBytes = 2000, kTailLines = 12;

// The end of the text that has at most `lines` line breaks.
std::string_view last_lines_of(std::string_view text, std::size_t lines) {
  for (std::size_t at = text.size(); at > 0; --at) {
    if (text[at - 1] == '\n' && lines-- == 0) return text.substr(at);
  }
  return text;
}

// The offset at which at most `bytes` remain. It moves on to the end of a word, because the rest of a secret
// that was cut could not be recognized.
std::size_t start_of_last_bytes(std::string_view text, std::size_t bytes) {
  if (text.size() <= bytes) return 0;
  return std::min(text.find_first_of(" \n\",", text.size() - bytes), text.size());
}

}  // namespace

OutputCapture::OutputCapture(Loop& loop) : reader_(loop.io()), writer_(loop.io()) {
  std::array<int, 2> ends{};
  if (::pipe(ends.data()) != 0) throw std::runtime_error("cannot create a pipe");
  reader_.assign(ends[0]);
  writer_.assign(ends[1]);
  reader_.non_blocking(true);
#ifdef F_SETPIPE_SZ
  fcntl(ends[1], F_SETPIPE_SZ, kPipeBytes);  // so that a burst of output does not block the consumer
#endif
  loop.spawn(read_forever());
}

Task<> OutputCapture::read_forever() {
  for (;;) {
    co_await reader_.async_wait(asio::posix::stream_descriptor::wait_read, kAwait);
    read_available();
  }
}

// Reads at most one full pipe, so that endless output cannot hold up the event loop.
void OutputCapture::read_available() {
  std::array<char, kKeptBytes> block{};
  for (ssize_t total = 0; total < kPipeBytes;) {
    const ssize_t size = ::read(reader_.native_handle(), block.data(), block.size());
    if (size <= 0) return;
    append({block.data(), static_cast<std::size_t>(size)});
    total += size;
  }
}

void OutputCapture::append(std::string_view bytes) {
  for (std::size_t at = bytes.find('\n'); at != std::string_view::npos; at = bytes.find('\n', at + 1))
    ++new_lines_;
  on_output(bytes);
  recent_ += bytes;
  const std::size_t dropped = start_of_last_bytes(recent_, kKeptBytes);
  recent_.erase(0, dropped);
  taken_bytes_ -= std::min(taken_bytes_, dropped);
}

OutputCapture::Lines OutputCapture::take_lines() {
  read_available();
  Lines lines;
  std::string_view rest = last_lines_of(std::string_view(recent_).substr(taken_bytes_), kKeptLines);
  for (std::size_t end = rest.find('\n'); end != std::string_view::npos; end = rest.find('\n')) {
    lines.kept.push_back(std::string(rest.substr(0, std::min(end, kShownBytes))) +
                         (end > kShownBytes ? "..." : ""));
    rest.remove_prefix(end + 1);
  }
  taken_bytes_ = recent_.size() - rest.size();
  lines.omitted = std::exchange(new_lines_, 0) - lines.kept.size();
  return lines;
}

void OutputCapture::skip() {
  read_available();
  taken_bytes_ = recent_.size();
  new_lines_ = 0;
}

std::string OutputCapture::tail() {
  read_available();
  const std::string_view lines = last_lines_of(recent_, kTailLines);
  const std::string text(lines.substr(start_of_last_bytes(lines, kShownBytes)));
  return std::regex_replace(text, std::regex("\x1b\\[[0-9;]*m"), "");
}

}  // namespace ackboard::trial
