cmake_minimum_required(VERSION 3.23)
project(Ringmaster VERSION 0.1.0 LANGUAGES CXX DESCRIPTION "A Dynamo-style store that a person can see working")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_AUTOMOC ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")

set(RINGMASTER_SANITIZE "" CACHE STRING "Sanitizers for our code: address,undefined or thread")

find_package(Qt6 6.4.2 REQUIRED COMPONENTS Core Gui Widgets Network Sql Charts HttpServer WebSockets Test)
find_package(Qt6Keychain REQUIRED)
find_package(tl-expected REQUIRED)
find_package(OpenSSL 3 REQUIRED)
find_library(RINGMASTER_ARGON2 argon2 REQUIRED DOC "Argon2id, for passwords (Debian: libargon2-dev)")
find_path(RINGMASTER_XXHASH xxhash.h REQUIRED DOC "XXH3, a header (Debian: libxxhash-dev)")

# ringmaster_find_optional(TARGET NAME HEADER LIBRARY PURPOSE): defines the imported TARGET if the library is installed.
# -DRINGMASTER_<NAME>= leaves it out.
function(ringmaster_find_optional target name header library purpose)
    find_path(RINGMASTER_${name}_INCLUDE ${header} DOC "The headers of RINGMASTER_${name}")
    find_library(RINGMASTER_${name} ${library} DOC "Optional: ${purpose}")
    if(NOT RINGMASTER_${name} OR NOT RINGMASTER_${name}_INCLUDE)
        message(STATUS "Building without lib${library}: ${purpose}")
        return()
    endif()
    add_library(${target} UNKNOWN IMPORTED)
    set_target_properties(${target} PROPERTIES IMPORTED_LOCATION "${RINGMASTER_${name}}"
        INTERFACE_INCLUDE_DIRECTORIES "${RINGMASTER_${name}_INCLUDE}")
endfunction()
ringmaster_find_optional(RdKafka::rdkafka RDKAFKA librdkafka/rdkafka.h rdkafka "ringnode --log kafka:")
ringmaster_find_optional(ZooKeeper::mt ZOOKEEPER zookeeper/zookeeper.h zookeeper_mt "ringnode --discover zookeeper:")
ringmaster_find_optional(Avro::C AVRO avro.h avro "ringnode --avro")
ringmaster_find_optional(Systemd::journal SYSTEMD systemd/sd-journal.h systemd "levels and fields in the journal")

# ringmaster_optional(TARGET LIBRARY WITH GLOB... WITHOUT GLOB...): of the target's sources, compiles those after WITH if
# the optional library was found, and otherwise those after WITHOUT.
function(ringmaster_optional target library)
    cmake_parse_arguments(ARG "" "" "WITH;WITHOUT" ${ARGN})
    if(TARGET ${library})
        target_link_libraries(${target} PRIVATE ${library})
        file(GLOB unused ${ARG_WITHOUT})
    else()
        file(GLOB unused ${ARG_WITH})
    endif()
    set_source_files_properties(${unused} PROPERTIES HEADER_FILE_ONLY ON)
endfunction()

# Optional. The package libjemalloc2 is enough, without the -dev package.
find_library(RINGMASTER_JEMALLOC NAMES jemalloc libjemalloc.so.2 DOC "A node's allocator")
# A node allocates many small objects and frees them in another order. jemalloc saves a quarter of a write's processor time.
# Sanitizers bring their own allocator.
add_library(ringmaster_allocator INTERFACE)
if(RINGMASTER_JEMALLOC AND NOT RINGMASTER_SANITIZE)
    target_link_libraries(ringmaster_allocator INTERFACE "${RINGMASTER_JEMALLOC}")
endif()

find_program(CCACHE ccache)
if(CCACHE)
    # Paths below this folder count as relative, so that another clone finds what this one has compiled. GCC's precompiled
    # headers are cached only with these two concessions and -fpch-preprocess.
    set(CMAKE_CXX_COMPILER_LAUNCHER "${CMAKE_COMMAND}" -E env CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1
        CCACHE_SLOPPINESS=pch_defines,time_macros "${CCACHE}")
    add_compile_options("-ffile-prefix-map=${CMAKE_SOURCE_DIR}=." $<$<CXX_COMPILER_ID:GNU>:-fpch-preprocess>)
endif()
find_program(MOLD mold)
if(MOLD AND NOT RINGMASTER_SANITIZE)
    add_link_options(-fuse-ld=mold)
endif()

# Line tables are all that a profile or a backtrace needs, and half of what full debug information costs.
set(RINGMASTER_OPTIMISE "-O2 -g1" CACHE STRING "Of RelWithDebInfo; -O1 -g0 compiles a third faster, for work on the code")
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "${RINGMASTER_OPTIMISE} -DNDEBUG")

option(RINGMASTER_UNITY "Compile the sources of a folder together: a quarter of the time of a fresh build" ON)

# Headers that nearly every source reads, compiled once for each library.
set(ringmaster_core_headers
    <QByteArray> <QByteArrayView> <QHash> <QList> <QMap> <QObject> <QString> <QStringList>
    <tl/expected.hpp>
    <algorithm> <array> <chrono> <deque> <functional> <map> <memory> <numeric> <optional> <set> <unordered_map>
    <utility> <variant> <vector>)
set(ringmaster_outside_headers ${ringmaster_core_headers}
    <QDir> <QElapsedTimer> <QFile> <QHostAddress> <QJsonArray> <QJsonDocument> <QJsonObject> <QTcpSocket> <QTimer> <QUrl>)

# ringmaster_quick(TARGET HEADER... | SAME_AS LIBRARY): compiles the headers once, or takes those of a library that is
# compiled with the same options, and compiles the sources of each folder together.
function(ringmaster_quick target)
    cmake_parse_arguments(ARG "" "SAME_AS" "" ${ARGN})
    if(ARG_SAME_AS)
        target_precompile_headers(${target} REUSE_FROM ${ARG_SAME_AS})
    else()
        target_precompile_headers(${target} PRIVATE ${ARG_UNPARSED_ARGUMENTS})
    endif()
    if(RINGMASTER_UNITY)
        # One unit for each folder, so that a new source changes no other unit.
        set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
        get_target_property(sources ${target} SOURCES)
        foreach(source IN LISTS sources)
            get_filename_component(path "${source}" ABSOLUTE)
            get_filename_component(folder "${path}" DIRECTORY)
            file(RELATIVE_PATH folder "${CMAKE_SOURCE_DIR}" "${folder}")
            string(MAKE_C_IDENTIFIER "${folder}" group)
            set_source_files_properties("${source}" PROPERTIES UNITY_GROUP ${group})
        endforeach()
        # A private class may hold what its own source alone names: GCC cannot see that the file is that source.
        target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
    endif()
endfunction()

# What every target of ours is compiled with.
add_library(ringmaster_options INTERFACE)
target_include_directories(ringmaster_options INTERFACE "${CMAKE_SOURCE_DIR}")
target_compile_options(ringmaster_options INTERFACE
    -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wimplicit-fallthrough -Werror)
# GCC 12 takes an empty std::optional for a value that nobody set, at -O2 and under the sanitizers.
target_compile_options(ringmaster_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
target_compile_definitions(ringmaster_options INTERFACE
    QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_KEYWORDS QT_NO_FOREACH
    RINGMASTER_VERSION="${PROJECT_VERSION}")
if(RINGMASTER_SANITIZE)
    set(CMAKE_CXX_FLAGS_DEBUG "-g1") # what a report names, at half the time of full debug information
    target_compile_options(ringmaster_options INTERFACE
        -fsanitize=${RINGMASTER_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer -O1)
    target_link_options(ringmaster_options INTERFACE -fsanitize=${RINGMASTER_SANITIZE})
endif()
if(RINGMASTER_SANITIZE STREQUAL "thread")
    # Shows the sanitizer how Qt and librdkafka order their threads.
    add_library(ringmaster_tsan SHARED tests/support/tsan/c11_threads.cpp tests/support/tsan/qt_handovers.cpp)
    target_link_libraries(ringmaster_tsan PUBLIC Qt6::Core)
    target_compile_options(ringmaster_tsan PRIVATE -fsanitize=thread)
    target_link_libraries(ringmaster_options INTERFACE ringmaster_tsan)
    target_link_options(ringmaster_options INTERFACE LINKER:--no-as-needed)
endif()

enable_testing()
add_subdirectory(nodecore)
add_subdirectory(ui)
add_subdirectory(app)
add_subdirectory(packaging)
add_subdirectory(tests)
