# One library a group of floors; see README.md for the house. A library links only what its floors
# may use, so that a forbidden include is a missing header or symbol, not a matter of discipline.

function(ringmaster_library name)
    cmake_parse_arguments(ARG "" "" "ROOMS;EXCEPT;LIBS;HEADERS" ${ARGN})
    set(sources)
    foreach(room IN LISTS ARG_ROOMS)
        file(GLOB_RECURSE found CONFIGURE_DEPENDS "${room}/*.cpp" "${room}/*.h")
        list(APPEND sources ${found})
    endforeach()
    list(REMOVE_ITEM sources ${ARG_EXCEPT})
    add_library(${name} STATIC ${sources})
    target_link_libraries(${name} PUBLIC ringmaster_options ${ARG_LIBS})
    # Qt asks for -fPIC. GCC then inlines no function that another library could replace, not even within one file.
    target_compile_options(${name} PRIVATE -fno-semantic-interposition)
    ringmaster_quick(${name} ${ARG_HEADERS})
endfunction()

# Floor 0 and 1: values, and the ports to the outside.
ringmaster_library(ringmaster_values
    ROOMS base version ring env
    LIBS Qt6::Core tl::expected
    HEADERS ${ringmaster_core_headers})
target_link_libraries(ringmaster_values PRIVATE OpenSSL::Crypto)

# Floors 2 to 4: the engine. No threads, sockets or clocks: a whole cluster runs inside one test.
ringmaster_library(ringmaster_engine
    ROOMS storage wire members swim ringchange membership request repair node restore feed
    LIBS ringmaster_values
    HEADERS SAME_AS ringmaster_values)

# The checkers of histories link no engine, so they can also judge one that is broken on purpose.
ringmaster_library(ringmaster_history
    ROOMS history
    LIBS Qt6::Core tl::expected
    HEADERS SAME_AS ringmaster_values)

# Recordings link no engine either: the simulator writes them.
ringmaster_library(ringmaster_recording
    ROOMS recording
    LIBS Qt6::Core tl::expected
    HEADERS SAME_AS ringmaster_values)
set_target_properties(ringmaster_recording PROPERTIES AUTOMOC OFF)

# They have no QObject, so there is nothing for moc to do.
set_target_properties(ringmaster_values ringmaster_engine ringmaster_history PROPERTIES AUTOMOC OFF)

# Floor 5: disks and sockets.
ringmaster_library(ringmaster_outside
    ROOMS sqlite stream peer http httpclient tls access telemetry
    LIBS ringmaster_engine Qt6::Network Qt6::Sql Qt6::HttpServer Qt6::WebSockets
    HEADERS ${ringmaster_outside_headers})
target_link_libraries(ringmaster_outside PRIVATE "${RINGMASTER_ARGON2}" OpenSSL::SSL)

# Floors 6 and 7: what the programs are made of. The API of a node, and what others see of one.
ringmaster_library(ringmaster_programs
    ROOMS api client load recorder records staleness check supervise remote scenario backup rolling pki proxy
    LIBS ringmaster_outside ringmaster_history ringmaster_recording
    HEADERS SAME_AS ringmaster_outside)

target_link_libraries(ringmaster_programs PRIVATE Avro::C)

# The options for Kafka and discovery. Every program links them, but only a node links those rooms.
set(host_options discovery/discovery_options.cpp discovery/listing.cpp kafka/kafka_options.cpp)
list(TRANSFORM host_options PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
add_library(ringmaster_host_options STATIC ${host_options})
target_link_libraries(ringmaster_host_options PUBLIC ringmaster_outside)
set_target_properties(ringmaster_host_options PROPERTIES AUTOMOC OFF)
ringmaster_quick(ringmaster_host_options SAME_AS ringmaster_outside)

# Service discovery. Its folder zookeeper/ needs an optional library.
find_library(RINGMASTER_ZOOKEEPER zookeeper_mt DOC "For --discover zookeeper: (Debian: libzookeeper-mt-dev)")
find_path(RINGMASTER_ZOOKEEPER_INCLUDE zookeeper/zookeeper.h DOC "The headers of RINGMASTER_ZOOKEEPER")
file(GLOB_RECURSE discovery_sources CONFIGURE_DEPENDS "discovery/*.cpp" "discovery/*.h")
list(REMOVE_ITEM discovery_sources ${host_options})
add_library(ringmaster_discovery STATIC)
if(RINGMASTER_ZOOKEEPER AND RINGMASTER_ZOOKEEPER_INCLUDE)
    list(FILTER discovery_sources EXCLUDE REGEX "/zookeeper_absent\\.cpp$")
    target_include_directories(ringmaster_discovery SYSTEM PRIVATE "${RINGMASTER_ZOOKEEPER_INCLUDE}")
    target_link_libraries(ringmaster_discovery PRIVATE "${RINGMASTER_ZOOKEEPER}")
else()
    list(FILTER discovery_sources EXCLUDE REGEX "/discovery/zookeeper/[^/]*$")
endif()
target_sources(ringmaster_discovery PRIVATE ${discovery_sources})
target_link_libraries(ringmaster_discovery PUBLIC ringmaster_host_options)
set_target_properties(ringmaster_discovery PROPERTIES AUTOMOC OFF)
ringmaster_quick(ringmaster_discovery SAME_AS ringmaster_outside)

# The commit log in Kafka. One of two sources implements kafka_client.h, depending on whether librdkafka is found.
find_path(RINGMASTER_RDKAFKA_INCLUDE librdkafka/rdkafka.h DOC "Optional: a client of Kafka (Debian: librdkafka-dev)")
find_library(RINGMASTER_RDKAFKA rdkafka DOC "Optional: a client of Kafka (Debian: librdkafka-dev)")
set(unused_client kafka/rdkafka_client.cpp)
if(RINGMASTER_RDKAFKA AND RINGMASTER_RDKAFKA_INCLUDE)
    add_library(RdKafka::rdkafka UNKNOWN IMPORTED GLOBAL)
    set_target_properties(RdKafka::rdkafka PROPERTIES
        IMPORTED_LOCATION "${RINGMASTER_RDKAFKA}" INTERFACE_INCLUDE_DIRECTORIES "${RINGMASTER_RDKAFKA_INCLUDE}")
    set(unused_client kafka/missing_client.cpp)
endif()
set_source_files_properties(${unused_client} PROPERTIES HEADER_FILE_ONLY ON)
ringmaster_library(ringmaster_kafka
    ROOMS kafka
    EXCEPT ${host_options}
    LIBS ringmaster_host_options
    HEADERS SAME_AS ringmaster_outside)
set_target_properties(ringmaster_kafka PROPERTIES AUTOMOC OFF)
target_link_libraries(ringmaster_kafka PRIVATE $<TARGET_NAME_IF_EXISTS:RdKafka::rdkafka>)

# A whole node. ringctl and the window do not link it, and so do not need the libraries for Kafka and ZooKeeper.
ringmaster_library(ringmaster_host
    ROOMS host
    LIBS ringmaster_programs ringmaster_discovery ringmaster_kafka
    HEADERS SAME_AS ringmaster_outside)

# The web page that a node serves.
qt_add_resources(web_page "${CMAKE_SOURCE_DIR}/resources/web/web.qrc")
target_sources(ringmaster_programs PRIVATE ${web_page})

# The built-in stories.
qt_add_resources(story_files "${CMAKE_SOURCE_DIR}/resources/stories/stories.qrc")
target_sources(ringmaster_programs PRIVATE ${story_files})

# The built-in templates of "ringctl proxy".
qt_add_resources(proxy_files proxy/proxy_templates.qrc)
target_sources(ringmaster_programs PRIVATE ${proxy_files})

# A header that is a whole library, with macros of its own.
set_source_files_properties(version/checksum.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
