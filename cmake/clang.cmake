# The toolchain of the presets with clang++. By itself it would take Debian's libstdc++, which is too old, so it gets that of g++.
execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET libgcc PARENT_PATH gcc_folder)
set(CMAKE_CXX_COMPILER clang++-22 "--gcc-install-dir=${gcc_folder}")
