// Go reads the time from the kernel's vDSO, and ignores preloads. When a process executes a Go program, a
// short-lived tracer maps the clock's file into it, and redirects the vDSO's clock_gettime() before the first
// instruction. If any step fails, the program keeps the real clock, which Ackboard notices.
#include <elf.h>
#include <fcntl.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/user.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <cstring>

#include "try/process/clock/go_file.hpp"
#include "try/process/clock/preload/preload.hpp"

#ifdef __x86_64__

// clock_gettime(edi, rsi) for the real-time and the monotonic clock. The offset is at the start of the next
// page.
extern "C" [[gnu::visibility("hidden")]] const char ackboard_go_clock[], ackboard_go_clock_end[];
asm(R"(.pushsection .rodata
ackboard_go_clock:
  mov $228, %eax
  syscall
  test %eax, %eax
  jnz 1f
  cmp $1, %edi
  ja 1f
  mov ackboard_go_clock + 4096(%rip), %rax
  add 8(%rsi), %rax
  xor %edx, %edx
  mov $1000000000, %ecx
  div %rcx
  add %rax, (%rsi)
  mov %rdx, 8(%rsi)
  xor %eax, %eax
1:
  ret
ackboard_go_clock_end:
.popsection)");

namespace ackboard::trial::preload {
namespace {

constexpr long kPage = 4096;

bool is_go_program(const char* path) {
  const long file = kernel_call(SYS_openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (file < 0) return false;
  const bool is_go = is_go_image([file](void* bytes, std::size_t size, std::uint64_t offset) {
    return kernel_call(SYS_pread64, file, bytes, size, offset);
  });
  kernel_call(SYS_close, file);
  return is_go;
}

// Where the vDSO's table of symbols stores the function's offset, or 0. All processes have the same vDSO.
long entry_in_vdso(std::string_view function) {
  const auto* const image =
      reinterpret_cast<const char*>(getauxval(AT_SYSINFO_EHDR));  // NOLINT(*-int-to-ptr)
  if (image == nullptr) return 0;
  const auto& header = *reinterpret_cast<const Elf64_Ehdr*>(image);
  const auto* const sections = reinterpret_cast<const Elf64_Shdr*>(image + header.e_shoff);
  for (const Elf64_Shdr* table = sections; table < sections + header.e_shnum; ++table) {
    const auto* const symbols = reinterpret_cast<const Elf64_Sym*>(image + table->sh_offset);
    for (std::size_t i = 0; table->sh_type == SHT_DYNSYM && i < table->sh_size / sizeof(Elf64_Sym); ++i) {
      if (function == image + sections[table->sh_link].sh_offset + symbols[i].st_name)
        return reinterpret_cast<const char*>(&symbols[i].st_value) - image;
    }
  }
  return 0;
}

class Tracee {
 public:
  explicit Tracee(long process) : process_(process) {}

  [[nodiscard]] bool seize() const {
    return kernel_call(SYS_ptrace, PTRACE_SEIZE, process_, 0, PTRACE_O_TRACEEXEC | PTRACE_O_TRACESYSGOOD) ==
           0;
  }

  void give_clock() {
    constexpr int kAtExec = SIGTRAP | (PTRACE_EVENT_EXEC << 8), kAfterCall = SIGTRAP | 0x80;
    if (!until_stop(kAtExec, PTRACE_CONT)) return;
    kernel_call(SYS_ptrace, PTRACE_SYSCALL, process_);
    if (!until_stop(kAfterCall, PTRACE_SYSCALL)) return;
    kernel_call(SYS_ptrace, PTRACE_GETREGS, process_, 0, &start_);
    const long entry = static_cast<long>(start_.rip), first_word = peek(entry);
    if (poke(entry, "\x0f\x05\xcc", 3)) redirect();  // syscall; int3
    poke(entry, &first_word, sizeof first_word);
    kernel_call(SYS_ptrace, PTRACE_SETREGS, process_, 0, &start_);
    kernel_call(SYS_ptrace, PTRACE_DETACH, process_);
  }

 private:
  // Other stops pass their signal on. Returns false if the process has ended.
  [[nodiscard]] bool until_stop(int wanted, int resume) const {
    for (int status = 0;
         kernel_call(SYS_wait4, process_, &status, __WALL) == process_ && WIFSTOPPED(status);) {
      if (status >> 8 == wanted) return true;
      kernel_call(SYS_ptrace, resume, process_, 0, status >> 16 == 0 ? WSTOPSIG(status) : 0);
    }
    return false;
  }

  [[nodiscard]] long peek(long address) const {
    long word = 0;
    kernel_call(SYS_ptrace, PTRACE_PEEKDATA, process_, address, &word);
    return word;
  }

  bool poke(long address, const void* bytes, long size) const {
    for (long done = 0; done < size; done += 8) {
      long word = peek(address + done);
      std::memcpy(&word, static_cast<const char*>(bytes) + done,
                  static_cast<std::size_t>(std::min(size - done, 8L)));
      if (kernel_call(SYS_ptrace, PTRACE_POKEDATA, process_, address + done, word) != 0) return false;
    }
    return true;
  }

  [[nodiscard]] long call(long number, std::initializer_list<long> arguments) const {
    user_regs_struct registers = start_;
    registers.rax = static_cast<unsigned long>(number);
    const long* next = arguments.begin();
    for (auto* const each :
         {&registers.rdi, &registers.rsi, &registers.rdx, &registers.r10, &registers.r8, &registers.r9})
      *each = next == arguments.end() ? 0 : static_cast<unsigned long>(*next++);
    kernel_call(SYS_ptrace, PTRACE_SETREGS, process_, 0, &registers);
    kernel_call(SYS_ptrace, PTRACE_CONT, process_);
    if (!until_stop(SIGTRAP, PTRACE_CONT)) return -ESRCH;
    kernel_call(SYS_ptrace, PTRACE_GETREGS, process_, 0, &registers);
    return static_cast<long>(registers.rax);
  }

  // The stack of a new program has its arguments, its environment and then the auxiliary vector.
  [[nodiscard]] long vdso() const {
    long at = static_cast<long>(start_.rsp);
    for (at += 8 * (peek(at) + 2); peek(at) != 0;) at += 8;
    for (at += 8; peek(at) != AT_NULL; at += 16) {
      if (peek(at) == AT_SYSINFO_EHDR) return peek(at + 8);
    }
    return 0;
  }

  // Go looks the function up in the vDSO's table, whose 64 bits reach our code at any distance. A jump would
  // not: before Linux 6.9, the vDSO lies beside the stack, far from other mappings. Ackboard takes the
  // read-only mapping of the file as the sign of success.
  void redirect() const {
    const long image = vdso(), entry = entry_in_vdso("__vdso_clock_gettime");
    const long code = call(SYS_mmap, {0, 2 * kPage, PROT_READ | PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS, -1});
    if (image == 0 || entry == 0 || is_kernel_error(code) ||
        !poke(code, clock_path(), static_cast<long>(std::strlen(clock_path()))))
      return;
    const long offset = code - image;
    const long file = call(SYS_openat, {AT_FDCWD, code, O_RDONLY});
    if (file < 0) return;
    const long data = call(SYS_mmap, {code + kPage, kPage, PROT_READ, MAP_SHARED | MAP_FIXED, file});
    const bool is_redirected = data == code + kPage &&
                               poke(code, ackboard_go_clock, ackboard_go_clock_end - ackboard_go_clock) &&
                               poke(image + entry, &offset, sizeof offset);
    if (!is_redirected) static_cast<void>(call(SYS_munmap, {code, 2 * kPage}));
    static_cast<void>(call(SYS_close, {file}));
  }

  long process_;
  user_regs_struct start_{};
};

// The tracer is a grandchild, so that the program inherits no child. The caller may be between vfork() and
// exec(), where only the kernel's own calls are safe.
void start_tracer() {
  int ends[2];
  if (kernel_call(SYS_pipe2, ends, O_CLOEXEC) != 0) return;
  kernel_call(SYS_prctl, PR_SET_PTRACER, PR_SET_PTRACER_ANY);
  Tracee tracee(kernel_call(SYS_getpid));
  const long child = kernel_call(SYS_clone, 0);
  if (child == 0) kernel_call(SYS_setsid);
  if (child == 0 && kernel_call(SYS_clone, SIGCHLD) == 0) {
    const bool is_traced = tracee.seize();
    kernel_call(SYS_close, ends[1]);
    if (is_traced) tracee.give_clock();
  }
  if (child == 0) kernel_call(SYS_exit_group, 0);
  kernel_call(SYS_close, ends[1]);
  for (char nothing = 0; kernel_call(SYS_read, ends[0], &nothing, 1) == -EINTR;) {
  }
  kernel_call(SYS_close, ends[0]);
  kernel_call(SYS_prctl, PR_SET_PTRACER, 0);
  if (child > 0) kernel_call(SYS_wait4, child, 0, __WALL);
}

// Looks for a name without a slash as execvp() does.
bool names_go_program(std::string_view name) {
  const char* const list = std::getenv("PATH");
  if (name.find('/') != name.npos || list == nullptr) return is_go_program(name.begin());
  for (std::string_view folders = list; !folders.empty();) {
    const std::size_t size = std::min(folders.find(':'), folders.size());
    char path[kPage]{};
    if (size + name.size() + 2 > sizeof path) return false;
    char* const slash = std::copy_n(folders.begin(), size, path);
    if (size > 0) *slash = '/';
    std::copy(name.begin(), name.end(), size > 0 ? slash + 1 : slash);
    if (kernel_call(SYS_faccessat, AT_FDCWD, path, X_OK) == 0) return is_go_program(path);
    folders.remove_prefix(std::min(size + 1, folders.size()));
  }
  return false;
}

}  // namespace

REPLACE(int, execve, (const char* path, char* const* arguments, char* const* environment)) {
  if (shared_clock() != nullptr && is_go_program(path)) start_tracer();
  return static_cast<int>(with_errno(kernel_call(SYS_execve, path, arguments, environment)));
}

REPLACE(int, execv, (const char* path, char* const* arguments)) {
  return replace_execve(path, arguments, environ);
}

REPLACE(int, execvp, (const char* name, char* const* arguments)) {
  if (shared_clock() != nullptr && names_go_program(name)) start_tracer();
  return execvpe(name, arguments, environ);
}

}  // namespace ackboard::trial::preload

#endif
