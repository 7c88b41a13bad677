#include "gui/app/picture.hpp"

#ifdef ACKBOARD_HAS_EGL
#include <EGL/egl.h>
#include <EGL/eglext.h>
#endif
#include <GLFW/glfw3.h>  // includes the system's OpenGL header
#include <imgui.h>
#include <png.h>

#include <expected>
#include <vector>

#include "gui/logic/texts.hpp"
#include "gui/views/imgui_compat.hpp"
#include "gui/views/player.hpp"
#include "io/files/whole_file.hpp"

namespace ackboard {
namespace {

// Popups and what depends on the size of something come one frame after what they belong to.
constexpr int kFrames = 4;

#ifdef ACKBOARD_HAS_EGL
class Surface {
 public:
  Surface(int width, int height) {
    const auto get_display =
        reinterpret_cast<PFNEGLGETPLATFORMDISPLAYEXTPROC>(eglGetProcAddress("eglGetPlatformDisplayEXT"));
    if (get_display == nullptr) return;
    display_ = get_display(EGL_PLATFORM_SURFACELESS_MESA, EGL_DEFAULT_DISPLAY, nullptr);
    if (display_ == EGL_NO_DISPLAY || eglInitialize(display_, nullptr, nullptr) == EGL_FALSE) return;
    eglBindAPI(EGL_OPENGL_API);
    constexpr EGLint kWanted[]{EGL_SURFACE_TYPE,
                               EGL_PBUFFER_BIT,
                               EGL_RENDERABLE_TYPE,
                               EGL_OPENGL_BIT,
                               EGL_RED_SIZE,
                               8,
                               EGL_GREEN_SIZE,
                               8,
                               EGL_BLUE_SIZE,
                               8,
                               EGL_ALPHA_SIZE,
                               8,
                               EGL_NONE};
    EGLConfig config = nullptr;
    EGLint count = 0;
    if (eglChooseConfig(display_, kWanted, &config, 1, &count) == EGL_FALSE || count == 0) return;
    const EGLint size[]{EGL_WIDTH, width, EGL_HEIGHT, height, EGL_NONE};
    surface_ = eglCreatePbufferSurface(display_, config, size);
    constexpr EGLint kVersion[]{EGL_CONTEXT_MAJOR_VERSION, 3, EGL_CONTEXT_MINOR_VERSION, 3, EGL_NONE};
    context_ = eglCreateContext(display_, config, EGL_NO_CONTEXT, kVersion);
    ready_ = context_ != EGL_NO_CONTEXT && eglMakeCurrent(display_, surface_, surface_, context_) == EGL_TRUE;
  }
  ~Surface() {
    if (display_ == EGL_NO_DISPLAY) return;
    eglMakeCurrent(display_, EGL_NO_SURFACE, EGL_NO_SURFACE, EGL_NO_CONTEXT);
    if (context_ != EGL_NO_CONTEXT) eglDestroyContext(display_, context_);
    if (surface_ != EGL_NO_SURFACE) eglDestroySurface(display_, surface_);
    eglTerminate(display_);
  }
  Surface(const Surface&) = delete;
  Surface& operator=(const Surface&) = delete;
  [[nodiscard]] bool is_ready() const { return ready_; }

 private:
  EGLDisplay display_ = EGL_NO_DISPLAY;
  EGLSurface surface_ = EGL_NO_SURFACE;
  EGLContext context_ = EGL_NO_CONTEXT;
  bool ready_ = false;
};
#else
struct Surface {
  Surface(int, int) {}
  [[nodiscard]] bool is_ready() const { return false; }
};
#endif

// From the bottom row up, without the alpha that blending left behind.
std::vector<unsigned char> read_pixels(int width, int height) {
  std::vector<unsigned char> pixels(static_cast<std::size_t>(width) * static_cast<std::size_t>(height) * 3);
  glPixelStorei(GL_PACK_ALIGNMENT, 1);
  glReadPixels(0, 0, width, height, GL_RGB, GL_UNSIGNED_BYTE, pixels.data());
  return pixels;
}

void draw(Player& player, int width, int height) {
  ImGuiIO& io = ImGui::GetIO();
  io.DisplaySize = {static_cast<float>(width), static_cast<float>(height)};
  io.DeltaTime = 1.0F / 60;
  io.MousePos = {-1, -1};
  player.fit_into(io.DisplaySize);
  player.ui.fonts = load_fonts(player.ui.scale);
  player.fonts_are_old = false;
  ImGui_ImplOpenGL3_Init("#version 330");
  for (int frame = 0; frame < kFrames; ++frame) {
    ImGui_ImplOpenGL3_NewFrame();
    ImGui::NewFrame();
    player.frame(Duration::zero());
    ImGui::Render();
  }
  glViewport(0, 0, width, height);
  glClearColor(0, 0, 0, 1);
  glClear(GL_COLOR_BUFFER_BIT);
  ImGui_ImplOpenGL3_RenderDrawData(ImGui::GetDrawData());
  glFinish();
}

}  // namespace

std::expected<void, std::string> write_picture(Player& player, int width, int height,
                                               const std::filesystem::path& file) {
  const Surface surface(width, height);
  if (!surface.is_ready())
    return std::unexpected(
        say("There is no OpenGL 3.3 by EGL here. On Debian, install libegl-mesa0 and libgl1-mesa-dri."));
  draw(player, width, height);
  const std::vector<unsigned char> pixels = read_pixels(width, height);
  ImGui_ImplOpenGL3_Shutdown();
  png_image image{};
  image.version = PNG_IMAGE_VERSION;
  image.width = static_cast<png_uint_32>(width);
  image.height = static_cast<png_uint_32>(height);
  image.format = PNG_FORMAT_RGB;
  png_alloc_size_t size = PNG_IMAGE_PNG_SIZE_MAX(image);
  std::string picture(size, '\0');
  const int bottom_up_stride = -3 * width;
  if (png_image_write_to_memory(&image, picture.data(), &size, 0, pixels.data(), bottom_up_stride, nullptr) ==
      0)
    return std::unexpected(say("There is not enough memory for the picture."));
  picture.resize(size);
  return write_whole_file(file, picture, FileKind::picture);
}

}  // namespace ackboard
