#include "gui/logic/texts.hpp"

#include <atomic>
#include <boost/locale/gnu_gettext.hpp>
#include <boost/locale/message.hpp>
#include <locale>
#include <map>
#include <string>

#include "io/files/embedded.hpp"

namespace ackboard {
namespace {

using Catalog = boost::locale::message_format<char>;

// The catalogs that were asked for. They stay as long as the program, for other threads may be reading one.
struct Language {
  std::locale locale;
  const Catalog* catalog = nullptr;
};
std::map<std::string, Language, std::less<>>& known_languages() {
  static std::map<std::string, Language, std::less<>> known;
  return known;
}

// The one in use; nullptr: English.
std::atomic<const Catalog*> catalog_now{nullptr};

const char* translation_in_catalog(const char* english, int number) {
  const Catalog* catalog = catalog_now.load(std::memory_order_acquire);
  if (catalog == nullptr) return nullptr;
  return number == kNoNumber ? catalog->get(0, nullptr, english) : catalog->get(0, nullptr, english, number);
}

// Empty where there is none, or not yet: a page has it sent when it is needed.
std::string_view catalog_text(std::string_view code) {
  for (const EmbeddedFile& file : catalog_files()) {
    if (file.name == code) return file.text;
  }
  return {};
}

const Catalog* catalog_of(const std::string& code) {
  const auto [found, is_new] = known_languages().try_emplace(code);
  if (!is_new) return found->second.catalog;
  boost::locale::gnu_gettext::messages_info info;
  info.language = code;
  info.encoding = "UTF-8";
  info.domains.emplace_back("ackboard");
  info.paths.emplace_back("");
  // The catalogs are part of the program.
  info.callback = [code](const std::string&, const std::string&) {
    const std::string_view text = catalog_text(code);
    return std::vector<char>(text.begin(), text.end());
  };
  if (Catalog* catalog = boost::locale::gnu_gettext::create_messages_facet<char>(info))
    found->second = {std::locale(std::locale::classic(), catalog), catalog};  // which owns it
  return found->second.catalog;
}

}  // namespace

std::vector<std::string_view> languages() {
  std::vector<std::string_view> all{"en"};
  for (const EmbeddedFile& file : catalog_files()) all.push_back(file.name);
  return all;
}

// "id_ID.UTF-8" is "id".
bool use_language(std::string_view wanted) {
  const std::string code(wanted.substr(0, wanted.find_first_of("_.@-")));
  const Catalog* catalog = catalog_text(code).empty() ? nullptr : catalog_of(code);
  if (catalog_now.exchange(catalog, std::memory_order_acq_rel) != catalog)
    translate_by(translation_in_catalog);
  return catalog != nullptr || code == "en";
}

bool is_translated(std::string_view english) {
  return catalog_now.load() == nullptr ||
         translation_in_catalog(std::string(english).c_str(), kNoNumber) != nullptr;
}

}  // namespace ackboard
