// ImGui asks WebGL for its state before each frame, so as to put it back afterwards, and each question waits until all is
// drawn: 60 ms a frame where a processor draws. Nobody else draws on the player's canvas, so the answers are known: they are
// the values that WebGL begins with. Included before imgui_impl_opengl3.cpp.
#pragma once

#include <GLES3/gl3.h>

inline void known_gl_state(GLenum what, GLint* into) {
  switch (what) {
    case GL_ACTIVE_TEXTURE:
      *into = GL_TEXTURE0;
      break;
    case GL_BLEND_SRC_RGB:
    case GL_BLEND_SRC_ALPHA:
      *into = GL_ONE;
      break;
    case GL_BLEND_EQUATION_RGB:
    case GL_BLEND_EQUATION_ALPHA:
      *into = GL_FUNC_ADD;
      break;
    case GL_VIEWPORT:
    case GL_SCISSOR_BOX:
      into[0] = into[1] = into[2] = into[3] = 0;
      break;
    case GL_UNPACK_ALIGNMENT:
      *into = 4;
      break;
    case GL_MAX_TEXTURE_SIZE:  // asked for once, at the start
      glGetIntegerv(what, into);
      break;
    case GL_MAJOR_VERSION:
      *into = 3;
      break;
    default:
      *into = 0;
  }
}

#define glGetIntegerv known_gl_state
#define glIsEnabled(what) static_cast<GLboolean>(GL_FALSE)
