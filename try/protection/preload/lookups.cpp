// A library for LD_PRELOAD that logs which addresses each host name has, because connect() shows only those.
// Like the clock's library, it names no symbol version, so that one build loads beside any C library.
#include <arpa/inet.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <netdb.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#pragma weak dlsym

namespace {

void log_lookup(const char* name, const addrinfo* found) {
  const char* const path = std::getenv("ACKBOARD_LOOKUPS");
  if (path == nullptr || name == nullptr || std::strcmp(name, "localhost") == 0) return;
  int log = -1;
  for (; found != nullptr; found = found->ai_next) {
    const void* const bytes =
        found->ai_family == AF_INET
            ? static_cast<const void*>(&reinterpret_cast<sockaddr_in*>(found->ai_addr)->sin_addr)
            : &reinterpret_cast<sockaddr_in6*>(found->ai_addr)->sin6_addr;
    char address[INET6_ADDRSTRLEN];
    if (inet_ntop(found->ai_family, bytes, address, sizeof address) == nullptr ||
        std::strcmp(address, name) == 0)
      continue;
    if (log < 0) log = open(path, O_WRONLY | O_APPEND | O_CLOEXEC);
    dprintf(log, "%s %s\n", address, name);
  }
  if (log >= 0) close(log);
}

}  // namespace

extern "C" [[gnu::visibility("default")]] int getaddrinfo(const char* name, const char* service,
                                                          const addrinfo* hints, addrinfo** found) {
  const auto next = reinterpret_cast<decltype(&getaddrinfo)>(dlsym(RTLD_NEXT, "getaddrinfo"));
  const int result = next(name, service, hints, found);
  const int error = errno;
  if (result == 0) log_lookup(name, *found);
  errno = error;
  return result;
}
