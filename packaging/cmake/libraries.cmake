# Finds the libraries. All that are missing are named in one message.
set(missing)
set(qt_modules Core Gui Widgets Network Sql Svg Charts HttpServer WebSockets Test)
find_package(Qt6 6.4.2 QUIET OPTIONAL_COMPONENTS ${qt_modules})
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
find_package(tl-expected QUIET)
ringmaster_need(tl-expected_FOUND "tl::expected")
find_package(absl QUIET)
ringmaster_need(absl_FOUND "Abseil")
find_package(OpenSSL 3 QUIET)
ringmaster_need(OpenSSL_FOUND "OpenSSL 3")
find_library(RINGMASTER_ARGON2 argon2 DOC "Argon2id, for passwords")
ringmaster_need(RINGMASTER_ARGON2 "libargon2")
find_path(RINGMASTER_XXHASH xxhash.h DOC "XXH3, a header")
ringmaster_need(RINGMASTER_XXHASH "xxHash")
find_package(ZLIB QUIET)
ringmaster_need(ZLIB_FOUND "zlib")
find_library(RINGMASTER_LIBZIP zip DOC "For xlsx workbooks")
ringmaster_need(RINGMASTER_LIBZIP "libzip")
find_library(RINGMASTER_LUA lua5.1-c++ DOC "Lua 5.1 built as C++, for the scripts of Redis clients")
ringmaster_need(RINGMASTER_LUA "Lua 5.1")
find_path(RINGMASTER_LUA_HEADERS lua.hpp PATH_SUFFIXES lua5.1)
if(missing)
    list(JOIN missing "\n  " missing)
    message(FATAL_ERROR "Install these libraries with their headers, then try again:\n  ${missing}\n"
        "packaging/debian-packages.txt has the names of Debian's packages.")
endif()
add_library(Lua::lua UNKNOWN IMPORTED)
set_target_properties(Lua::lua PROPERTIES IMPORTED_LOCATION "${RINGMASTER_LUA}"
    INTERFACE_INCLUDE_DIRECTORIES "${RINGMASTER_LUA_HEADERS}")
# The B-tree needs Abseil's many shared libraries only for the checks that it adds under a sanitizer.
add_library(Abseil::btree INTERFACE IMPORTED)
target_include_directories(Abseil::btree INTERFACE $<TARGET_PROPERTY:absl::btree,INTERFACE_INCLUDE_DIRECTORIES>)
target_link_libraries(Abseil::btree INTERFACE $<$<BOOL:${RINGMASTER_SANITIZE}>:absl::btree>)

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
