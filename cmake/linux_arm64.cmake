# The toolchain of the preset `static-arm64`, which `./dev setup arm64` installs: conda-forge's cross compiler, and Debian's
# libraries. The C library is Debian's too, because the other libraries may need a newer one than the compiler brings.
get_filename_component(tools "${CMAKE_CURRENT_LIST_DIR}/../build" ABSOLUTE)
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(CMAKE_CXX_COMPILER "${tools}/arm64-compiler/bin/aarch64-conda-linux-gnu-g++")
set(ackboard_oldest_gcc 15)
set(CMAKE_CROSSCOMPILING_EMULATOR qemu-aarch64)

set(CMAKE_SYSROOT "${tools}/arm64-libraries")
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)

# Neither this compiler nor its linker knows Debian's folders for each processor. A static link needs only -B to find them.
set(CMAKE_LIBRARY_ARCHITECTURE aarch64-linux-gnu)
set(CMAKE_CXX_FLAGS_INIT "-idirafter =/usr/include/aarch64-linux-gnu \"-B${CMAKE_SYSROOT}/usr/lib/aarch64-linux-gnu\"")
set(CMAKE_EXE_LINKER_FLAGS_INIT -static)
