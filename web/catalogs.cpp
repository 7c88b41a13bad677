// The languages of the player on a page: a catalog is sent when its language is first asked for, for most who play need
// none. It takes the place of the catalogs that are part of the program elsewhere.
#include "web/catalogs.hpp"

#include <array>

#include "io/files/embedded.hpp"

namespace ackboard {
namespace {

// From the build: "id", ...
constexpr std::array kCodes{ACKBOARD_LANGUAGES};

struct Catalogs {
  std::array<std::string, kCodes.size()> texts;
  std::array<EmbeddedFile, kCodes.size()> files;
};
Catalogs& catalogs() {
  static Catalogs all;
  return all;
}

}  // namespace

std::span<const EmbeddedFile> catalog_files() {
  Catalogs& all = catalogs();
  for (std::size_t at = 0; at < kCodes.size(); ++at) all.files[at] = {kCodes[at], all.texts[at]};
  return all.files;
}

std::string_view catalog_to_bring(std::string_view language) {
  for (const EmbeddedFile& file : catalog_files()) {
    if (language.starts_with(file.name)) return file.text.empty() ? file.name : std::string_view{};
  }
  return {};
}

void keep_catalog(std::string_view code, std::string text) {
  for (std::size_t at = 0; at < kCodes.size(); ++at) {
    if (kCodes[at] == code) catalogs().texts[at] = std::move(text);
  }
}

}  // namespace ackboard
