# How the sources are compiled: cache, linker, optimisation, warnings and sanitizers.
# The programs are packed for systems with an older standard library, and sent to such servers. Qt loads the system's
# library, which would crash if it found parts of ours.
if(NOT RINGMASTER_SANITIZE)
    add_link_options(-static-libstdc++ LINKER:--exclude-libs,libstdc++.a)
endif()

find_program(CCACHE ccache)
if(CCACHE)
    set(CMAKE_CXX_COMPILER_LAUNCHER "${CMAKE_CURRENT_LIST_DIR}/compile_cached" "${CMAKE_SOURCE_DIR}" "${CCACHE}")
    add_compile_options("$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")
    add_compile_options("-ffile-prefix-map=${CMAKE_SOURCE_DIR}=." $<$<CXX_COMPILER_ID:GNU>:-fpch-preprocess>)
endif()
# clang is faster with jemalloc on huge pages. In a cross build, the library that was found is the target's.
if(RINGMASTER_JEMALLOC AND NOT CMAKE_CROSSCOMPILING AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER env "LD_PRELOAD=${RINGMASTER_JEMALLOC}" MALLOC_CONF=thp:always)
endif()
find_program(MOLD mold)
if(MOLD)
    add_link_options(-fuse-ld=mold)
endif()

# Line tables are all that a profile or a backtrace needs, and half of what full debug information costs.
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O2 -g1 -DNDEBUG")
# libstdc++ takes -O0 for a debug build, and checks every access. The debug presets keep those checks.
set(ringmaster_unoptimised -O0 "$<$<CONFIG:RelWithDebInfo>:-g0;-D_GLIBCXX_NO_ASSERTIONS>")

# Only mold lets hot code keep its optimised templates; see ringmaster_library().
include(CMakeDependentOption)
cmake_dependent_option(RINGMASTER_QUICK "Optimise only the hot code" OFF MOLD OFF)
if(RINGMASTER_QUICK)
    set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O2 -DNDEBUG")
endif()
option(RINGMASTER_WERROR "Warnings are errors, as in all presets" OFF)

# What every target of ours is compiled with. GCC's -Wshadow reports more than clang's, and CI would not see that.
add_library(ringmaster_options INTERFACE)
target_include_directories(ringmaster_options INTERFACE "${CMAKE_SOURCE_DIR}")
target_compile_options(ringmaster_options INTERFACE
    -Wall -Wextra -Wpedantic $<$<CXX_COMPILER_ID:Clang>:-Wshadow> -Wnon-virtual-dtor -Woverloaded-virtual
    -Wimplicit-fallthrough $<$<BOOL:${RINGMASTER_WERROR}>:-Werror>)
# GCC 12 takes an empty std::optional for a value that nobody set, at -O2 and under the sanitizers.
target_compile_options(ringmaster_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
# A private class may hold what its own source alone names: in a merged unit, GCC cannot see that the file is that source.
target_compile_options(ringmaster_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
# Qt asks for -fPIC. GCC then inlines no function that another library could replace, not even within one file.
target_compile_options(ringmaster_options INTERFACE -fno-semantic-interposition)
target_compile_definitions(ringmaster_options INTERFACE
    QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_KEYWORDS QT_NO_FOREACH)
if(RINGMASTER_SANITIZE)
    target_compile_definitions(ringmaster_options INTERFACE RINGMASTER_SANITIZED)
    target_compile_options(ringmaster_options INTERFACE
        -fsanitize=${RINGMASTER_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
    target_link_options(ringmaster_options INTERFACE -fsanitize=${RINGMASTER_SANITIZE})
endif()
if(RINGMASTER_SANITIZE MATCHES "address" AND NOT RINGMASTER_FUZZERS)
    # As with GCC 12, stack frames stay on the stack: some tests bound the time of a node's turn.
    target_compile_options(ringmaster_options INTERFACE $<$<CXX_COMPILER_ID:Clang>:-fsanitize-address-use-after-return=never>)
endif()
if(RINGMASTER_SANITIZE STREQUAL "thread")
    # Shows the sanitizer how Qt and librdkafka order their threads.
    add_library(ringmaster_tsan SHARED tests/support/tsan/c11_threads.cpp tests/support/tsan/qt_handovers.cpp)
    target_link_libraries(ringmaster_tsan PUBLIC Qt6::Core)
    target_compile_options(ringmaster_tsan PRIVATE -fsanitize=thread)
    target_link_libraries(ringmaster_options INTERFACE ringmaster_tsan)
    target_link_options(ringmaster_options INTERFACE LINKER:--no-as-needed)
    # Only a definition in the program itself comes before that of the sanitizer.
    add_library(ringmaster_tsan_start OBJECT tests/support/tsan/process_start.cpp)
    target_link_libraries(ringmaster_options INTERFACE $<TARGET_OBJECTS:ringmaster_tsan_start>)
endif()
