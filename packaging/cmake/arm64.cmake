# The toolchain of the preset "arm64": clang compiles against the sysroot, and this machine's Qt lends moc and rcc.
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(CMAKE_CXX_COMPILER_TARGET aarch64-linux-gnu)
set(CMAKE_LIBRARY_ARCHITECTURE aarch64-linux-gnu)
get_filename_component(CMAKE_SYSROOT "${CMAKE_CURRENT_LIST_DIR}/../../build/roots/arm64" ABSOLUTE)
file(GLOB gcc_folder "${CMAKE_SYSROOT}/opt/gcc/lib/gcc/*/*")
set(CMAKE_CXX_FLAGS_INIT "--gcc-install-dir=${gcc_folder}")
set(CMAKE_EXE_LINKER_FLAGS_INIT -fuse-ld=mold) # this machine's ld knows only its own architecture
set(CMAKE_SKIP_RPATH ON)

set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)

set(QT_HOST_PATH /usr CACHE PATH "The Qt of this machine")
set(QT_HOST_PATH_CMAKE_DIR "/usr/lib/${CMAKE_HOST_SYSTEM_PROCESSOR}-linux-gnu/cmake" CACHE PATH "Its files for CMake")
