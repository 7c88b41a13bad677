// Boost.Locale needs iconv to compile, but never converts a UTF-8 catalog. These functions replace those of
// the C library, whose tables of Asian encodings would add 130 kB to the compressed player.
#include <iconv.h>

#include <cerrno>

extern "C" iconv_t iconv_open(const char*, const char*) {
  errno = EINVAL;
  return reinterpret_cast<iconv_t>(-1);  // NOLINT(performance-no-int-to-ptr)
}

extern "C" size_t iconv(iconv_t, char**, size_t*, char**, size_t*) {
  errno = EBADF;
  return static_cast<size_t>(-1);
}

extern "C" int iconv_close(iconv_t) { return 0; }
