// Free play: boards that people run, to begin one's own with.
#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "gui/logic/texts.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"
#include "io/document/document.hpp"
#include "io/files/embedded.hpp"
#include "io/text/say.hpp"

namespace ackboard {

std::string design_title(std::string_view name) {
  std::string title(name.substr(0, name.find('.')));
  std::replace(title.begin(), title.end(), '-', ' ');
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kProducts{
      {{"rabbitmq", "RabbitMQ"},
       {"sqs", "SQS"},
       {"postgres", "PostgreSQL"},
       {"lambda", "Lambda"},
       {"powertools", "Powertools"}}};
  for (const auto& [word, product] : kProducts) {
    const std::size_t at = title.find(word);
    if (at != std::string::npos) title.replace(at, word.size(), product);
  }
  return capitalized(std::move(title));
}

void draw_designs(Player& player) {
  wrapped(player.ui.theme.faint, player.ui.fonts.body,
          say("Every part and every setting is yours here. Save your board, and the command ackboard judges "
              "it in your pipeline."));
  ImGui::Dummy({0, player.ui.px(6)});
  for (const EmbeddedFile& file : design_files()) {
    const ParsedDocument parsed = parse_document(file.text);
    const Node* summary = parsed.root ? parsed.root->find("summary") : nullptr;
    if (button(player.ui, say(design_title(file.name)).c_str(), ButtonLook::plain, nullptr,
               "design " + std::string(file.name)))
      return player.open_text(file.text, {});
    if (summary != nullptr) wrapped(player.ui.theme.faint, player.ui.fonts.small, summary->text);
    ImGui::Dummy({0, player.ui.px(4)});
  }
  if (button(player.ui, say("Open a file").c_str(), ButtonLook::plain, nullptr, "Open a scenario file"))
    player.overlay = Overlay::open_file;
}

}  // namespace ackboard
