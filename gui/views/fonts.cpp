#include "gui/views/fonts.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <system_error>

#include "io/files/embedded.hpp"

namespace ackboard {

#ifdef __EMSCRIPTEN__
std::span<const EmbeddedFile>
font_files();  // web/CMakeLists.txt embeds them, because a page has no file system
#endif

namespace {

// Latin, punctuation, arrows, comparisons, shapes, stars, ticks and crosses.
constexpr std::array<ImWchar, 27> kGlyphs{0x0020, 0x00FF, 0x2010, 0x2026, 0x2190, 0x2193, 0x21E4,
                                          0x21E4, 0x2212, 0x2212, 0x2260, 0x2265, 0x25A0, 0x25A0,
                                          0x25B2, 0x25B6, 0x25C0, 0x25C6, 0x25CF, 0x25CF, 0x2605,
                                          0x2606, 0x2713, 0x2713, 0x2717, 0x2717, 0};
constexpr float kSharp_px = 26;    // smaller glyphs are oversampled
constexpr float kLargest_px = 72;  // larger glyphs take too much memory

ImFont* load(const std::filesystem::path& path, float size) {
  ImFontAtlas& atlas = *ImGui::GetIO().Fonts;

  ImFontConfig config;
  config.SizePixels = std::round(std::min(size, kLargest_px));
  config.OversampleH = size < kSharp_px ? 2 : 1;
  config.OversampleV = 1;
#ifdef __EMSCRIPTEN__
  for (const EmbeddedFile& font : font_files()) {
    if (font.name != path.stem().string()) continue;
    config.FontDataOwnedByAtlas = false;
    return atlas.AddFontFromMemoryTTF(const_cast<char*>(font.text.data()), static_cast<int>(font.text.size()),
                                      config.SizePixels, &config, kGlyphs.data());
  }
  std::abort();  // the build has not embedded this font
#else
  if (std::error_code failed; !is_regular_file(path, failed)) return atlas.AddFontDefault(&config);
  return atlas.AddFontFromFileTTF(path.c_str(), config.SizePixels, &config, kGlyphs.data());
#endif
}

ImFont* font_for(const std::vector<ImFont*>& fonts, float height) {
  constexpr float kUnnoticed = 1.05F;
  const auto found = std::find_if(fonts.begin(), fonts.end(), [height](const ImFont* font) {
    return font_size(font) * kUnnoticed >= height;
  });
  return found != fonts.end() ? *found : fonts.back();
}

}  // namespace

ImFont* Fonts::regular_for(float height) const { return font_for(regulars, height); }
ImFont* Fonts::bold_for(float height) const { return font_for(bolds, height); }

float line_height(float size, float scale) {
  constexpr float kLinePerEm = 1.21F;  // of Inter
  const float nearest = size < 14.5F ? kSmallText
                        : size < 17  ? kBodyText
                        : size < 21  ? kLargeText
                        : size < 30  ? kTitleText
                                     : kHeroText;
  return std::round(nearest * kLinePerEm * scale);
}

Fonts load_fonts(float scale) {
  ImGui::GetIO().Fonts->Clear();
  Fonts fonts;
  const auto inter = [scale](const char* file, float size) {
    return load(std::filesystem::path(ACKBOARD_FONT_DIR) / file, line_height(size, scale));
  };
  fonts.body = inter("Inter-Regular.otf", kBodyText);
  fonts.small = inter("Inter-Regular.otf", kSmallText);
  fonts.regulars = {fonts.small, fonts.body, inter("Inter-Regular.otf", kLargeText)};
  for (const float size : {kSmallText, kBodyText, kLargeText, kTitleText, kHeroText})
    fonts.bolds.push_back(inter("Inter-SemiBold.otf", size));
  fonts.bold = fonts.bolds[1];
  fonts.title = fonts.bolds[2];
  fonts.code = load(std::filesystem::path(ACKBOARD_CODE_FONT_DIR) / "DejaVuSansMono.ttf",
                    line_height(kSmallText, scale));
  keep_loaded_font_sizes();
  return fonts;
}

}  // namespace ackboard
