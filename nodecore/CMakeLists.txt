# Each group is one library, and links only the groups that it may use. tests/repo/layers links every library whole
# against just these, so a call into any other group fails the build.

# ringmaster_group(NAME USES LIBRARY... HEADERS ...): the library ringmaster_NAME, of the sources below the folder NAME.
# HEADERS are the arguments of ringmaster_quick().
function(ringmaster_group name)
    cmake_parse_arguments(ARG "" "" "USES;HEADERS" ${ARGN})
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${name}/*.cpp" "${name}/*.h")
    set(target ringmaster_${name})
    add_library(${target} ${ringmaster_linkage} ${sources})
    set_target_properties(${target} PROPERTIES DEFINE_SYMBOL "") # the groups share precompiled headers
    target_link_libraries(${target} PUBLIC ringmaster_options ${ARG_USES})
    # Qt asks for -fPIC. GCC then inlines no function that another library could replace, not even within one file.
    target_compile_options(${target} PRIVATE -fno-semantic-interposition)
    ringmaster_quick(${target} ${ARG_HEADERS})
    set_property(GLOBAL APPEND PROPERTY RINGMASTER_GROUPS ${name})
endfunction()

ringmaster_group(base     USES Qt6::Core tl::expected                     HEADERS ${ringmaster_core_headers})
ringmaster_group(engine   USES ringmaster_base                            HEADERS SAME_AS ringmaster_base)
ringmaster_group(protocol USES ringmaster_engine                          HEADERS SAME_AS ringmaster_base)
ringmaster_group(io       USES ringmaster_engine Qt6::Network Qt6::Sql    HEADERS ${ringmaster_outside_headers})
ringmaster_group(server   USES ringmaster_io ringmaster_protocol          HEADERS SAME_AS ringmaster_io)
ringmaster_group(client   USES ringmaster_io ringmaster_protocol Qt6::WebSockets HEADERS SAME_AS ringmaster_io)
ringmaster_group(admin    USES ringmaster_client                          HEADERS SAME_AS ringmaster_io)
ringmaster_group(lab      USES ringmaster_admin                           HEADERS SAME_AS ringmaster_io)

# These have no QObject, so there is nothing for moc to do.
set_target_properties(ringmaster_base ringmaster_engine ringmaster_protocol PROPERTIES AUTOMOC OFF)

target_link_libraries(ringmaster_engine PRIVATE OpenSSL::Crypto)
target_link_libraries(ringmaster_io PRIVATE OpenSSL::SSL)
target_link_libraries(ringmaster_server PUBLIC Qt6::HttpServer PRIVATE "${RINGMASTER_ARGON2}" "${RINGMASTER_LUA}" OpenSSL::Crypto)
target_include_directories(ringmaster_server SYSTEM PRIVATE "${RINGMASTER_LUA_HEADERS}")
target_link_libraries(ringmaster_admin PRIVATE ZLIB::ZLIB "${RINGMASTER_LIBZIP}")

# Optional libraries. One of two sets of sources is compiled: the one that calls the library, or the one that tells the
# user that this program was built without it.
ringmaster_optional(ringmaster_server RdKafka::rdkafka
    WITH server/kafka/rdkafka_client.cpp
    WITHOUT server/kafka/missing_client.cpp)
ringmaster_optional(ringmaster_server ZooKeeper::mt
    WITH server/discovery/zookeeper/*.cpp
    WITHOUT server/discovery/registries/zookeeper_absent.cpp)
ringmaster_optional(ringmaster_server Avro::C
    WITH server/api/dialects/bitacora/avro/*.cpp
    WITHOUT server/api/dialects/bitacora/avro_absent.cpp)

# The web page and the description of the API that a node serves.
qt_add_resources(web_page "${CMAKE_SOURCE_DIR}/resources/web/web.qrc" "${CMAKE_SOURCE_DIR}/resources/api/api.qrc")
target_sources(ringmaster_server PRIVATE ${web_page})

# The built-in stories.
qt_add_resources(story_files "${CMAKE_SOURCE_DIR}/resources/stories/stories.qrc")
target_sources(ringmaster_lab PRIVATE ${story_files})

# The built-in templates of "ringctl proxy".
qt_add_resources(proxy_files admin/proxy/proxy_templates.qrc)
target_sources(ringmaster_admin PRIVATE ${proxy_files})

# A header that is a whole library, with macros of its own.
set_source_files_properties(engine/version/checksum.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
