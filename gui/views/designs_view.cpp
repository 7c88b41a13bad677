// Free play: boards that people run, to begin one's own with.
#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"
#include "io/document/document.hpp"
#include "io/files/embedded.hpp"
#include "io/text/say.hpp"

namespace ackboard {

std::string design_title(std::string_view name) {
  std::string title(name.substr(0, name.find('.')));
  std::replace(title.begin(), title.end(), '-', ' ');
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 7> kProducts{
      {{"rabbitmq", "RabbitMQ"},
       {"redis", "Redis"},
       {"jetstream", "JetStream"},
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
          "Build a board of your own, then try to break it. You can share it as a link, or save it and check "
          "it with `ackboard run`.");
  if (button(player.ui, "Empty board", ButtonLook::accent)) return start_editing(player, kEmptyBoard);
  if (flowing_button(player.ui, say("Open a file"), "Open a scenario file", false))
    player.overlay = Overlay::open_file;
  ImGui::Dummy({0, player.ui.px(2)});
  if (ImGui::IsWindowAppearing()) player.listed_drafts = player.drafts.read();
  if (!player.listed_drafts.empty()) heading(player.ui, "Your unsaved boards, newest first");
  for (std::size_t at = 0; at < player.listed_drafts.size(); ++at) {
    if (flowing_button(player.ui, player.listed_drafts[at].name, "draft " + std::to_string(at + 1), at == 0))
      player.after_frame([draft = player.listed_drafts[at]](Player& each) { each.open_draft(draft); });
  }
  heading(player.ui, "Templates");
  for (const EmbeddedFile& file : design_files()) {
    const ParsedDocument parsed = parse_document(file.text);
    const Node* summary = parsed.root ? parsed.root->find("summary") : nullptr;
    if (button(player.ui, say(design_title(file.name)).c_str(), ButtonLook::plain, nullptr,
               "design " + std::string(file.name)))
      return start_editing(player, file.text);
    if (summary != nullptr) wrapped(player.ui.theme.faint, player.ui.fonts.small, summary->text);
    ImGui::Dummy({0, player.ui.px(4)});
  }
}

}  // namespace ackboard
