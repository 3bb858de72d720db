# Finds the libraries. All that are missing are named in one message.
include(CheckCXXSourceCompiles)
check_cxx_source_compiles("#include <version>
    static_assert(_GLIBCXX_RELEASE >= 16);
    int main() {}" RINGMASTER_HAS_GCC_16)
if(NOT RINGMASTER_HAS_GCC_16)
    unset(RINGMASTER_HAS_GCC_16 CACHE)
    message(FATAL_ERROR "Ringmaster needs GCC 16 or later, or a clang that uses its standard library. "
        "${CMAKE_CXX_COMPILER} is neither. Name another compiler in CXX, and remove ${CMAKE_BINARY_DIR}.")
endif()

set(missing)
set(qt_modules Core Gui Widgets Network Sql Charts HttpServer WebSockets Test)
find_package(Qt6 6.4.2 QUIET OPTIONAL_COMPONENTS ${qt_modules})
if(NOT TARGET Qt6::Core AND Qt6_CONSIDERED_VERSIONS)
    list(GET Qt6_CONSIDERED_VERSIONS 0 found_version)
    if(found_version VERSION_LESS 6.4.2)
        message(FATAL_ERROR "This system has Qt ${found_version}, and Ringmaster needs 6.4.2 or later. Use the portable archive, "
            "which brings its own Qt, or name a newer Qt in CMAKE_PREFIX_PATH.")
    endif()
endif()
foreach(module IN LISTS qt_modules)
    if(NOT TARGET Qt6::${module})
        list(APPEND missing "Qt ${module}, 6.4.2 or later")
    endif()
endforeach()

# ringmaster_need(VARIABLE NAME): notes NAME as missing unless VARIABLE is true.
macro(ringmaster_need variable name)
    if(NOT ${variable})
        list(APPEND missing "${name}")
    endif()
endmacro()
if(TARGET Qt6::Core)
    find_package(Qt6Keychain QUIET)
endif()
ringmaster_need(Qt6Keychain_FOUND "QtKeychain for Qt 6")
find_package(absl QUIET)
ringmaster_need(absl_FOUND "Abseil")
find_package(OpenSSL 3 QUIET)
ringmaster_need(OpenSSL_FOUND "OpenSSL 3")
find_library(RINGMASTER_ARGON2 argon2 DOC "Argon2id, for passwords")
ringmaster_need(RINGMASTER_ARGON2 "libargon2")
find_path(RINGMASTER_XXHASH xxhash.h DOC "XXH3, a header")
ringmaster_need(RINGMASTER_XXHASH "xxHash")
find_path(RINGMASTER_DTL dtl/dtl.hpp DOC "The diff template library, headers")
ringmaster_need(RINGMASTER_DTL "dtl")
find_package(ZLIB QUIET)
ringmaster_need(ZLIB_FOUND "zlib")
find_library(RINGMASTER_LIBZIP zip DOC "For xlsx workbooks")
ringmaster_need(RINGMASTER_LIBZIP "libzip")
find_package(LibArchive QUIET)
ringmaster_need(LibArchive_FOUND "libarchive")
find_library(RINGMASTER_DEFLATE deflate DOC "Compresses bundles")
ringmaster_need(RINGMASTER_DEFLATE "libdeflate")
find_library(RINGMASTER_ZSTD zstd DOC "Compresses the values in a store")
ringmaster_need(RINGMASTER_ZSTD "Zstandard")
if(missing)
    list(JOIN missing "\n  " missing)
    message(FATAL_ERROR "Install these libraries with their headers, then try again:\n  ${missing}\n"
        "packaging/debian-packages.txt has the names of Debian's packages.")
endif()
# dtl 1.20 declares a setter as const, which clang refuses from version 19 on. So the build uses a corrected copy.
file(GLOB dtl_headers RELATIVE "${RINGMASTER_DTL}" "${RINGMASTER_DTL}/dtl/*.hpp")
foreach(header IN LISTS dtl_headers)
    file(READ "${RINGMASTER_DTL}/${header}" text)
    string(REPLACE "enableTrivial () const" "enableTrivial ()" text "${text}")
    file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/corrected/${header}" CONTENT "@text@" @ONLY)
endforeach()
add_library(dtl::dtl INTERFACE IMPORTED)
target_include_directories(dtl::dtl INTERFACE "${CMAKE_BINARY_DIR}/corrected")
# The B-tree needs Abseil's many shared libraries only for the checks that it adds under a sanitizer.
add_library(Abseil::btree INTERFACE IMPORTED)
target_include_directories(Abseil::btree INTERFACE $<TARGET_PROPERTY:absl::btree,INTERFACE_INCLUDE_DIRECTORIES>)
if(RINGMASTER_SANITIZE)
    target_link_libraries(Abseil::btree INTERFACE absl::btree)
endif()

# ringmaster_find_optional(TARGET NAME HEADER LIBRARY PURPOSE [HEADER_FOLDER]): defines the imported TARGET if the library is
# installed. -DRINGMASTER_<NAME>= leaves it out. The scripts of packaging/ repeat the message to the user.
function(ringmaster_find_optional target name header library purpose)
    find_path(RINGMASTER_${name}_INCLUDE ${header} PATH_SUFFIXES ${ARGN} DOC "The headers of RINGMASTER_${name}")
    find_library(RINGMASTER_${name} ${library} DOC "Optional: ${purpose}")
    if(NOT RINGMASTER_${name} OR NOT RINGMASTER_${name}_INCLUDE)
        message(STATUS "Building without lib${library}, so this is missing: ${purpose}")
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
# Lua that was built as C ends a script with longjmp(), which would skip our destructors.
ringmaster_find_optional(Lua::lua LUA lua.hpp lua5.1-c++ "the scripts of Redis clients (EVAL)" lua5.1)

# ringmaster_optional(PREFIX LIBRARY WITH REGEX WITHOUT REGEX): chooses between the sources that call an optional library
# and those that tell the user that it is missing. Appends to PREFIX_libraries and PREFIX_excluded.
function(ringmaster_optional prefix library)
    cmake_parse_arguments(ARG "" "WITH;WITHOUT" "" ${ARGN})
    if(TARGET ${library})
        set(${prefix}_libraries ${${prefix}_libraries} ${library} PARENT_SCOPE)
        set(${prefix}_excluded ${${prefix}_excluded} ${ARG_WITHOUT} PARENT_SCOPE)
    else()
        set(${prefix}_excluded ${${prefix}_excluded} ${ARG_WITH} PARENT_SCOPE)
    endif()
endfunction()

# Optional. The package libjemalloc2 is enough, without the -dev package.
find_library(RINGMASTER_JEMALLOC NAMES jemalloc libjemalloc.so.2 DOC "A node's allocator")
# A node allocates many small objects and frees them in another order. jemalloc saves a quarter of a write's processor time.
# Sanitizers bring their own allocator.
add_library(ringmaster_allocator INTERFACE)
if(RINGMASTER_JEMALLOC AND NOT RINGMASTER_SANITIZE)
    target_link_libraries(ringmaster_allocator INTERFACE "${RINGMASTER_JEMALLOC}")
endif()
