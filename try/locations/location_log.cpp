#include "try/locations/location_log.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <nlohmann/json.hpp>

#include "io/text/spelling.hpp"
#include "try/core/copy_paths.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kLongestRecord = 32'000, kMostRecords = 256, kMostFrames = 80, kMostSockets = 1'000;

bool is_pair(const nlohmann::json& value) {
  return value.is_array() && value.size() == 2 && value[1].is_number_unsigned();
}

std::vector<std::string> words_of_request(std::string_view text) {
  std::vector<std::string> words(1);
  for (const char each : lower_case(text)) {
    if (std::isalnum(static_cast<unsigned char>(each)) != 0 || each == '_') {
      words.back() += each;
    } else if (!words.back().empty()) {
      words.emplace_back();
    }
  }
  std::erase(words, "");
  return words;
}

// Two words in a row count again, because any long statement has SELECT, FROM and WHERE somewhere.
std::size_t shared_words(const std::vector<std::string>& words, const std::string& bytes) {
  const std::string text = boost::join(words_of_request(bytes), " ") + " ";
  std::size_t shared = 0;
  for (std::size_t at = 0; at < words.size(); ++at) {
    if (words[at].size() > 2 && text.find(words[at]) != text.npos) ++shared;
    if (at > 0 && text.find(words[at - 1] + " " + words[at] + " ") != text.npos) ++shared;
  }
  return shared;
}

}  // namespace

void LocationLog::add(std::string_view bytes) {
  for (std::size_t end = bytes.find('\n'); end != std::string_view::npos; end = bytes.find('\n')) {
    add_line(std::exchange(partial_line_, {}).append(bytes.substr(0, end)));
    bytes.remove_prefix(end + 1);
  }
  if (partial_line_.size() <= kLongestRecord) partial_line_ += bytes;
}

void LocationLog::add_line(std::string_view line) {
  if (line.size() > kLongestRecord) return;
  nlohmann::json json = nlohmann::json::parse(line, nullptr, false);
  if (!json.is_object() || !is_pair(json["ports"]) || !json["ports"][0].is_number_unsigned() ||
      !json["text"].is_string() || !json["stack"].is_array())
    return;
  Record record{json["text"].get<std::string>(), {}};
  for (const nlohmann::json& frame : json["stack"]) {
    if (!is_pair(frame) || !frame[0].is_string() || record.location.size() == kMostFrames) continue;
    std::string file = with_real_paths(frame[0].get<std::string>());
    if (file.starts_with(working_folder_ + "/")) file.erase(0, working_folder_.size() + 1);
    record.location.push_back({std::move(file), frame[1].get<std::uint32_t>()});
  }
  record.location.erase(std::unique(record.location.begin(), record.location.end()), record.location.end());
  const SocketPorts ports{json["ports"][0].get<std::uint16_t>(), json["ports"][1].get<std::uint16_t>()};
  if (ports == SocketPorts() && sqlite_.size() < 10 * kMostRecords) sqlite_.push_back(record);
  if (sockets_.size() == kMostSockets && !sockets_.contains(ports)) return;
  std::deque<Record>& unread = sockets_[ports].unread;
  unread.push_back(std::move(record));
  if (unread.size() > kMostRecords) unread.pop_front();
}

// A client that waits for each response sent the request last. In a pipeline, later records may exist
// already, so the first one that shares the most words with the request wins.
CodeLocation LocationLog::take(SocketPorts ports, std::string_view request) {
  const auto found = sockets_.find(ports);
  if (found == sockets_.end()) return {};
  auto& [unread, last] = found->second;
  if (unread.empty()) return last;
  const std::vector<std::string> words = words_of_request(request);
  auto best = std::ranges::max_element(unread, {},
                                       [&](const Record& each) { return shared_words(words, each.text); });
  if (shared_words(words, best->text) == 0) best = unread.end() - 1;
  last = best->location;
  unread.erase(unread.begin(), best + 1);
  return last;
}

}  // namespace ackboard::trial
