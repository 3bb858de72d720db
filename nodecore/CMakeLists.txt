# Each group is one library, and links only the groups that it may use. tests/repo/layers links every library whole
# against just these, so a call into any other group fails the build.
#
# HOT is what runs for each request, for each record of an import or a backup, or for each step of the simulator.

# ringmaster_group(NAME ARGUMENT...): the ringmaster_library() of the folder NAME.
function(ringmaster_group name)
    ringmaster_library(ringmaster_${name} FOLDER ${name} ${ARGN})
    set_property(GLOBAL APPEND PROPERTY RINGMASTER_GROUPS ${name})
endfunction()

ringmaster_group(base HEADERS engine USES Qt6::Core HOT .)
add_custom_target(ringmaster_build_name BYPRODUCTS build.cpp VERBATIM
    COMMAND "${CMAKE_COMMAND}" "-DSOURCE=${CMAKE_SOURCE_DIR}" "-DVERSION=${PROJECT_VERSION}"
        "-DOUTPUT=${CMAKE_CURRENT_BINARY_DIR}/build.cpp" -P "${CMAKE_SOURCE_DIR}/packaging/cmake/name_build.cmake")
target_sources(ringmaster_base PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/build.cpp")

# checksum.cpp includes a header with macros of its own.
ringmaster_group(engine HEADERS engine USES ringmaster_base PRIVATELY OpenSSL::Crypto "${RINGMASTER_LIBXXHASH}"
    HOT . index+repair membership node request storage+strict+repair/reaping version/checksum.cpp)

ringmaster_group(protocol HEADERS engine USES ringmaster_engine HOT .)

ringmaster_group(io HEADERS network USES ringmaster_engine Qt6::Network Qt6::Sql Abseil::btree
    PRIVATELY OpenSSL::SSL "${RINGMASTER_ZSTD}" Beast::headers
    HOT .+sqlite/segments+tls sqlite+files)

ringmaster_optional(server RdKafka::rdkafka WITH kafka/rdkafka_client.cpp WITHOUT kafka/missing_client.cpp)
ringmaster_optional(server ZooKeeper::mt WITH discovery/zookeeper/ WITHOUT zookeeper_absent.cpp)
ringmaster_optional(server Avro::C WITH bitacora/avro/ WITHOUT avro_absent.cpp)
ringmaster_optional(server Lua::lua WITH resp/scripts/lua/ WITHOUT lua_absent.cpp)
ringmaster_group(server HEADERS network USES ringmaster_io ringmaster_protocol Qt6::HttpServer
    PRIVATELY "${RINGMASTER_ARGON2}" OpenSSL::Crypto ${server_libraries} EXCLUDE ${server_excluded}
    HOT api http+access+host api/resp+api/backup+modify
    COLD .+api/accounts+health api/dialects+host/stores+host/upgrade api/dialects/dropwizard api/dialects/rails)

ringmaster_group(client HEADERS network USES ringmaster_io ringmaster_protocol Qt6::WebSockets PRIVATELY dtl::dtl
    HOT batch+listing+merge+watch+call_options.cpp+client_json.cpp+node_client.cpp
    COLD .)

ringmaster_group(admin HEADERS network USES ringmaster_client
    PRIVATELY ZLIB::ZLIB "${RINGMASTER_LIBZIP}" LibArchive::LibArchive "${RINGMASTER_DEFLATE}"
    HOT bulk
    COLD .)

ringmaster_group(lab HEADERS network USES ringmaster_admin
    HOT bench+check/history
    COLD .)

ringmaster_add_resources(ringmaster_server ../resources/web/web.qrc ../resources/api/api.qrc)
ringmaster_add_resources(ringmaster_lab ../resources/stories/stories.qrc)
ringmaster_add_resources(ringmaster_admin admin/proxy/proxy_templates.qrc admin/servers/scripts/server_scripts.qrc)
