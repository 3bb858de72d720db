# How the sources are compiled: cache, linker, precompiled headers, warnings and sanitizers.
find_program(CCACHE ccache)
if(CCACHE)
    set(CMAKE_CXX_COMPILER_LAUNCHER "${CMAKE_CURRENT_LIST_DIR}/compile_cached" "${CMAKE_SOURCE_DIR}" "${CCACHE}")
    add_compile_options("-ffile-prefix-map=${CMAKE_SOURCE_DIR}=." $<$<CXX_COMPILER_ID:GNU>:-fpch-preprocess>)
endif()
find_program(MOLD mold)
if(MOLD AND NOT RINGMASTER_SANITIZE)
    add_link_options(-fuse-ld=mold)
endif()

# Line tables are all that a profile or a backtrace needs, and half of what full debug information costs.
set(RINGMASTER_OPTIMISE "-O2 -g1" CACHE STRING "Of RelWithDebInfo; -O1 -g0 compiles a third faster, for work on the code")
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "${RINGMASTER_OPTIMISE} -DNDEBUG")

# With sanitizers a node's code takes 150 MB. A copy in each test program would fill a disk.
if(RINGMASTER_SANITIZE MATCHES "address" AND NOT RINGMASTER_FUZZERS)
    set(ringmaster_linkage SHARED)
else()
    set(ringmaster_linkage STATIC)
endif()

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

option(RINGMASTER_WERROR "Warnings are errors; the presets say so, and packaging/run does not" OFF)

# What every target of ours is compiled with.
add_library(ringmaster_options INTERFACE)
target_include_directories(ringmaster_options INTERFACE "${CMAKE_SOURCE_DIR}")
target_compile_options(ringmaster_options INTERFACE
    -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wimplicit-fallthrough
    $<$<BOOL:${RINGMASTER_WERROR}>:-Werror>)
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
