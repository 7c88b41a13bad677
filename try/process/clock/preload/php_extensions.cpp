// PHP loads its extensions with RTLD_DEEPBIND. They and their libraries, such as curl and libpq, would then
// call the C library past the preload, and read the real time.
#include "try/process/clock/preload/preload.hpp"

namespace ackboard::trial::preload {

// The loader finds its search path by the return address, so the last call must compile to a jump.
REPLACE(void*, dlopen, (const char* path, int flags)) {
  if ((flags & RTLD_DEEPBIND) != 0 && dlsym(RTLD_DEFAULT, "php_module_startup") != nullptr)
    flags &= ~RTLD_DEEPBIND;
  return NEXT(dlopen)(path, flags);
}

}  // namespace ackboard::trial::preload
