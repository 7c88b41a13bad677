// The player in a language that nobody speaks, in which every letter is another one: what is still readable
// was never said, but drawn as it stands in the sources.
#include <algorithm>
#include <cctype>
#include <cstring>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "gui/logic/texts.hpp"
#include "gui/views/commands.hpp"
#include "io/files/embedded.hpp"
#include "tests/gui/driver.hpp"
#include "tests/gui/player_texts.hpp"
#include "tests/gui/screen.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"

namespace ackboard::language_test {
namespace {

// "a" is U+00E0, "A" is U+00C0, and so on: the fonts have them all. Places and names in code stay.
std::string disguised(std::string_view english) {
  std::string text;
  bool is_code = false, in_place = false;
  for (const char each : english) {
    if (each == '`') is_code = !is_code;
    in_place = each == '{' || (in_place && each != '}');
    if (is_code || in_place || std::isalpha(static_cast<unsigned char>(each)) == 0) {
      text += each;
    } else {
      text += '\xC3';
      text += static_cast<char>(each >= 'a' ? 0xA0 + each - 'a' : 0x80 + each - 'A');
    }
  }
  return text;
}

std::string readable(std::string_view text) {
  std::string english;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] != '\xC3' || at + 1 == text.size()) {
      english += text[at];
      continue;
    }
    const auto code = static_cast<unsigned char>(text[++at]);
    english += static_cast<char>(code >= 0xA0 ? 'a' + code - 0xA0 : 'A' + code - 0x80);
  }
  return english;
}

using Forms = std::pair<std::string, std::string>;  // for one and for many
const std::map<std::string, Forms, std::less<>>& disguised_texts() {
  static const auto all = [] {
    std::map<std::string, Forms, std::less<>> known;
    for (const auto& [one, many] : all_texts())
      known.emplace(one, Forms(disguised(one), disguised(many.empty() ? one : many)));
    return known;
  }();
  return all;
}

// Only of what a catalog has to have: all else stays as it is, and is found.
const char* translation_for_nobody(const char* english, int number) {
  const auto found = disguised_texts().find(std::string_view(english));
  if (found == disguised_texts().end()) return nullptr;
  return (number == kNoNumber || number == 1 ? found->second.first : found->second.second).c_str();
}

void add_words(std::set<std::string>& words, std::string_view text) {
  std::string word;
  for (const char each : std::string(text) + " ") {
    if (std::isalpha(static_cast<unsigned char>(each)) != 0) {
      word += each;
    } else if (!word.empty()) {
      words.insert(std::exchange(word, {}));
    }
  }
}

// What is the same in every language: names that somebody gave, units, and what stands in a file.
class Names {
 public:
  Names() {
    add_words(words_, "ns us ms s min h d B KB MB GB KiB MiB GiB vCPU USD mo x Ackboard ackboard json");
    add_words(words_, "Ctrl Shift Esc Enter Delete Home End Page Up Down Space Tab Backspace F");
    add_words(words_, "English Bahasa Indonesia");
    add_words(words_, "run check");                              // of the command
    add_words(words_, "at once every for ever unlimited none");  // values, as one types them
    add_words(words_, "SET NX HTTP GET SELECT UPDATE WHERE AMQP SQL SQS RESP Kafka");
    for (const HandlerPreset& preset : handler_presets()) add_words(words_, preset.name);
    for (const std::string_view key : key_names()) add_words(words_, key);
    for (const EmbeddedFile& file : design_files()) add_words(words_, file.name);
    for (const ProtocolKind* kind : protocol_kinds()) add_words(words_, kind->name);
    add_words(words_, "set true only_if newer handling_time");  // of a step, as a file has them
    add_words(words_, "if unless undoes enough add_to_read from becomes handlers");
    add_words(words_, "event_key_jmespath");  // an option of Powertools
    for (const StepKind* kind : step_kinds()) {
      add_words(words_, kind->name);
      for (const ParamSpec& option : kind->options()) {
        add_words(words_, option.name);
        for (const std::string_view choice : option.choices) add_words(words_, choice);
      }
    }
  }
  void add(const Player& player) {
    if (player.session.boards() == 0) return;
    for (const Member& part : player.session.seen().find("board")->members) add_words(words_, part.name);
    for (const std::string& variant : player.session.variants()) add_words(words_, variant);
    for (const Part& part : player.session.board(0).playback.board().parts) add_words(words_, part.name);
    for (const JobGroup& group : player.session.board(0).playback.board().groups) {
      for (const Effect& effect : group.effects) add_words(words_, effect.name);
    }
    for (const Route& route : player.session.board(0).playback.board().routes) add_words(words_, route.topic);
    for (const std::string& each : player.session.board(0).playback.board().cases) add_words(words_, each);
    for (const BoardHandler& each : player.session.board(0).playback.board().handlers)
      add_words(words_, each.name());
    for (const AllowedOutcome& each : player.session.board(0).playback.board().outcomes)
      add_words(words_, each.name);
    add_words(words_, player.session.name());
    if (const auto& fix = player.editor.advice.fix) {
      for (const std::string& code : fix->code) add_words(words_, code);
    }
    if (const Level* level = player.levels.level(); level != nullptr && level->lesson.at_work) {
      add_words(words_, level->lesson.at_work->snippet_for);
      add_words(words_, level->lesson.at_work->example);
      if (level->lesson.at_work->has_exercise) add_words(words_, "ackboard levels exercise");
      for (const std::string& line : level->lesson.at_work->snippet) add_words(words_, line);
    }
  }
  [[nodiscard]] bool has(const std::string& word) const { return words_.contains(word); }
  [[nodiscard]] bool has_start(const std::string& start) const {
    const auto next = words_.lower_bound(start);
    return next != words_.end() && next->starts_with(start);
  }
  [[nodiscard]] bool has_end(const std::string& end) const {
    return std::any_of(words_.begin(), words_.end(),
                       [&end](const std::string& word) { return word.ends_with(end); });
  }

 private:
  std::set<std::string> words_;
};

// Looks at the screen again and again, and keeps what it could read.
class Reader {
 public:
  explicit Reader(Driver& driver) : driver_(driver) {
    disguised_texts();  // in English, before anything is said
    translate_by(translation_for_nobody);
  }
  ~Reader() {
    translate_by(nullptr);
    use_language("en");
  }
  Reader(const Reader&) = delete;
  Reader& operator=(const Reader&) = delete;

  void look() {
    names_.add(driver_.player);
    for (const std::string& line : lines_on_screen()) {
      if (!seen_.insert(line).second || line.starts_with('/')) continue;  // a path
      if (line.starts_with("ackboard ")) continue;                        // a command to type
      if (line.find("${") == std::string::npos)  // a JavaScript template needs its backticks
        CHECK_THAT(readable(line), !Catch::Contains("`"));
      std::set<std::string> words;
      add_words(words, without_letters_of_nobody(line));
      for (const std::string& word : words) {
        // The window's edge can cut a card of a wide board.
        const bool is_cut_name =
            ((line.contains(word + "…") || line.ends_with(word)) && names_.has_start(word)) ||
            (line == word && names_.has_end(word));
        if (word.size() > 1 && !names_.has(word) && !is_cut_name) unsaid_.emplace(readable(line), word);
      }
    }
  }
  // With the pointer over each widget in turn, for what is said of it: once for each that a board has.
  void look_at_each() {
    look();
    const std::vector<Widget> widgets = driver_.player.ui.widgets;
    for (const Widget& each : widgets) {
      if (!met_.emplace(driver_.player.session.name(), each.name).second) continue;
      feed_pointer({(each.from.x + each.to.x) / 2, (each.from.y + each.to.y) / 2});
      driver_.frames(2);
      look();
    }
    feed_pointer({-1, -1});
    driver_.frames(2);
  }

  void check() const {
    std::string all;
    for (const auto& [line, word] : unsaid_) all += "\n  " + line + "   (" + word + ")";
    INFO("readable, though nobody speaks English here:" << all);
    CHECK(unsaid_.empty());
    CHECK(seen_.size() > 20);
  }

 private:
  // A word may be half of both: a number with its unit.
  static std::string without_letters_of_nobody(const std::string& line) {
    std::string text;
    for (const char each : line) text += (static_cast<unsigned char>(each) & 0x80U) != 0 ? ' ' : each;
    return text;
  }

  Driver& driver_;
  Names names_;
  std::set<std::string> seen_;
  std::set<std::pair<std::string, std::string>> met_;  // boards and widgets
  std::map<std::string, std::string> unsaid_;          // a line, and what of it could be read
};

}  // namespace

TEST_CASE("no text of a level is drawn without being said", "[player][language][large]") {
  for (std::size_t place = 0; place < level_files().size(); place += kOneIn) {
    Driver driver(1280, 720);
    driver.frame();
    Reader reader(driver);
    INFO(level_files()[place].name);
    driver.player.open(std::to_string(place + 1));
    driver.frames(3);
    reader.look_at_each();
    driver.open_to_build(std::to_string(place + 1));
    reader.look_at_each();
    driver.build_solution();
    reader.look_at_each();
    driver.click("next");
    for (int at = 0; at < 60; ++at) {
      driver.frame(300ms);
      reader.look();
    }
    driver.key(Key::end);
    driver.wait_for_search();
    driver.pass(2s);
    reader.look_at_each();
    reader.check();
  }
}

TEST_CASE("no text of the workbench is drawn without being said", "[player][language][large]") {
  Driver driver(1280, 720);
  driver.frame();
  Reader reader(driver);
  driver.open_bench();
  driver.frames(2);
  reader.look_at_each();
  for (std::size_t design = 0; design < design_files().size(); design += kOneIn) {
    driver.player.open_text(design_files()[design].text, {});
    driver.frames(2);
    reader.look();
    driver.player.go_to_break();
    driver.frames(2);
    reader.look();
    for (const Part& part : driver.player.session.board(0).playback.board().parts) {
      driver.player.select_part(part.drafted);
      driver.frames(2);
      reader.look_at_each();
    }
    for (const Drawer drawer : {Drawer::log, Drawer::story, Drawer::faults, Drawer::search}) {
      driver.player.drawer = drawer;
      driver.frames(2);
      reader.look_at_each();
    }
    driver.player.try_every_fault();
    driver.frames(1);
    reader.look();
    // The searches of the Kafka designs take seconds, and their results use the same sentences.
    if (design_files()[design].name.starts_with("kafka")) driver.player.search.cancel();
    driver.wait_for_search();
    reader.look_at_each();
  }
  reader.check();
}

TEST_CASE("nothing that a click leads to is drawn without being said", "[player][language][slow]") {
  Driver driver(1280, 720);
  driver.frame();
  Reader reader(driver);
  const bool on_stage = GENERATE(true, false);
  const TemporaryFolder folder;
  const auto begin = [&] {
    std::strcpy(driver.player.path.data(), folder.path().c_str());  // whose files have no names
    driver.player.overlay = Overlay::none;
    driver.player.drawer = Drawer::none;
    if (on_stage) {
      driver.open_to_build("3");
    } else {
      driver.open_bench();
      driver.player.session.cursor().go_to(kStart + 601ms);  // something is on its way
    }
    driver.frames(2);
  };
  begin();
  const std::vector<Widget> widgets = driver.player.ui.widgets;
  for (const Widget& each : widgets) {
    begin();
    driver.click_at({(each.from.x + each.to.x) / 2, (each.from.y + each.to.y) / 2});
    driver.frames(3);
    reader.look();
    // And what a menu that has opened leads to.
    const std::vector<Widget> opened = driver.player.ui.widgets;
    const bool would_write_file = driver.player.overlay == Overlay::save_file;
    if (opened.size() > widgets.size() && !would_write_file) driver.click_at(opened.back().from);
    driver.frames(3);
    reader.look();
    driver.key(Key::escape);
  }
  for (const KeyCommand& command : commands()) {
    begin();
    driver.key(command.key.key, command.key.control, command.key.shift);
    reader.look();
    driver.key(command.key.key, command.key.control, command.key.shift);
    reader.look();
    driver.key(Key::escape);
  }
  reader.check();
}

TEST_CASE("no text of the editor is drawn without being said", "[player][language]") {
  Driver driver(1280, 900);
  driver.frame();
  Reader reader(driver);
  driver.open_bench();
  driver.frames(2);
  for (const char* name : {"both ways ID check", "part payments", "tab links", "link broker->payments",
                           "tab handler", "step 1 effect", "Done", "Goals", "Variants", "+ Add a variant",
                           "add part", "add part worker", "add part", "add part database"}) {
    driver.choose(name);
    driver.frames(2);
    reader.look();
  }
  reader.check();
}

TEST_CASE("no text of a dialog is drawn without being said", "[player][language][slow]") {
  Driver driver(1280, 720);
  driver.frame();
  Reader reader(driver);
  driver.player.open_first_stop();
  for (int half_seconds = 0; half_seconds < 60; ++half_seconds) {
    if (half_seconds == 30) driver.letter('I');
    driver.frame(500ms);
    reader.look();
  }
  driver.player.open("3");
  const TemporaryFolder folder;
  for (const Overlay overlay :
       {Overlay::levels, Overlay::settings, Overlay::keys, Overlay::open_file, Overlay::save_file,
        Overlay::unsaved, Overlay::hint, Overlay::lesson, Overlay::ending, Overlay::designs}) {
    driver.player.overlay = overlay;
    std::strcpy(driver.player.path.data(), folder.path().c_str());  // whose files have no names
    driver.frames(3);
    reader.look_at_each();
  }
  reader.check();
}

}  // namespace ackboard::language_test
