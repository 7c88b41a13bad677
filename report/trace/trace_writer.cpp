#include "report/trace/trace_writer.hpp"

#include <array>
#include <charconv>
#include <ostream>

#include "explain/board_words.hpp"
#include "io/json/json.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {

TraceWriter::TraceWriter(const Board& board, std::ostream& out) : board_(board), out_(out) {
  for (const Part& part : board.parts) parts_.push_back(escaped_json(json_line(part.name)));
}

TraceWriter& TraceWriter::raw(std::string_view text) {
  constexpr std::size_t kBufferedBytes = 65'536;
  if (buffer_.size() >= kBufferedBytes) flush();
  buffer_.append(text.data(), text.size());
  return *this;
}

TraceWriter& TraceWriter::string(std::string_view before, const std::string& text) {
  return raw(before).raw(escaped_json(json_line(text)));
}

TraceWriter& TraceWriter::number(std::string_view before, std::uint64_t value) {
  std::array<char, 20> digits{};
  const char* end = std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr;
  return raw(before).raw({digits.data(), static_cast<std::size_t>(end - digits.data())});
}

TraceWriter& TraceWriter::ordinal(std::string_view before, std::uint32_t value) {
  return value == 0 ? raw(before).raw("null") : number(before, value);
}

TraceWriter& TraceWriter::time(std::string_view before, Time at, Duration unit) {
  const auto scale = static_cast<std::uint64_t>(unit.count());
  auto rest = static_cast<std::uint64_t>(at.time_since_epoch().count());
  number(before, rest / scale).raw(".");
  rest %= scale;
  do {
    buffer_ += static_cast<char>('0' + rest * 10 / scale);
    rest = rest * 10 % scale;
  } while (rest > 0);
  return *this;
}

TraceWriter& TraceWriter::open_entry(const Entry& entry, EntryId id) {
  using namespace std::string_view_literals;
  number(R"({"entry":)"sv, index(id)).time(R"(,"at":)"sv, entry.at, 1s);
  raw(R"(,"what":")"sv).raw(name_of(entry.what)).raw(R"(","part":)"sv).raw(parts_[index(entry.part)]);
  ordinal(R"(,"job":)"sv, job_number(entry.job));
  ordinal(R"(,"message":)"sv, static_cast<std::uint32_t>(entry.message) + 1);
  ordinal(R"(,"delivery":)"sv, entry.message == kNoMessage ? 0 : entry.delivery);
  if (!board_.has_services) return *this;
  // These names have no characters that need an escape.
  if (const std::string& topic = topic_of(board_, entry); !topic.empty())
    raw(R"(,"topic":")"sv).raw(topic).raw("\"");
  if (const std::string& handler = handler_name_of(board_, entry); !handler.empty())
    raw(R"(,"handler":")"sv).raw(handler).raw("\"");
  return *this;
}

void TraceWriter::flush() {
  out_ << buffer_;
  buffer_.clear();
}

}  // namespace ackboard
