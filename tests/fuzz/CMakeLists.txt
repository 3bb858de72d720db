# Fuzzers. Each <name>_fuzz.cpp is built twice: with any compiler as fuzz_<name>, which replays the files of
# corpus/<name>/ as a test; and, with RINGMASTER_FUZZERS=ON and clang, as <name>_fuzzer, which looks for more.
set(fuzzers peer_frame http_request context_token sibling_set client_json record_format http_answer
    fault_body swim_datagram change_body rails_call form_call json_call avro_call resp_command batch_body
    tls_door sealed_datagram proxy_template registry_answer topic_record)

add_executable(fuzz_make_corpus make_corpus.cpp)
target_link_libraries(fuzz_make_corpus PRIVATE ringmaster_programs)

add_library(fuzz_replay OBJECT replay_main.cpp)
target_link_libraries(fuzz_replay PRIVATE ringmaster_programs)

foreach(name IN LISTS fuzzers ITEMS closed_doors)
    set(target fuzz_${name})
    add_executable(${target} ${name}_fuzz.cpp fuzz.h)
    target_link_libraries(${target} PRIVATE fuzz_replay ringmaster_host)
    target_precompile_headers(${target} REUSE_FROM ringmaster_outside)
    set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
    add_test(NAME ${target} COMMAND ${target} "${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name}")
    set_tests_properties(${target} PROPERTIES LABELS "unit;door" TIMEOUT 60)
    add_dependencies(unit_tests ${target})
    add_dependencies(door_tests ${target})
endforeach()

option(RINGMASTER_FUZZERS "Build the libFuzzer programs; needs clang" OFF)
if(NOT RINGMASTER_FUZZERS)
    return()
endif()
if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
    message(FATAL_ERROR "RINGMASTER_FUZZERS needs clang: configure with -DCMAKE_CXX_COMPILER=clang++")
endif()

# The code under test, built once more so that libFuzzer can see which branches an input takes.
set(fuzzed)
foreach(room base version ring wire swim records tls)
    file(GLOB found CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/nodecore/${room}/*.cpp")
    list(APPEND fuzzed ${found})
endforeach()
foreach(file env/timers members/member peer/frame_reader http/guard http/fields http/query http/hosts http/chunks http/json_writer
        peer/datagram_keys stream/poller stream/socket stream/socket_stream env/log
        discovery/listing discovery/verdict discovery/registries/answers
        api/cursor api/fault_body api/change_body api/dialects/rails/calls api/dialects/rails/form_fields
        api/dialects/any_base64 api/dialects/body_kind api/dialects/form_fields api/dialects/dropwizard/bodies
        api/dialects/dropwizard/version
        api/dialects/express/bodies api/dialects/express/clock api/dialects/flask/ring_request stream/address
        api/dialects/bitacora/avro/call api/dialects/bitacora/avro/datum api/dialects/bitacora/avro/handshake
        api/dialects/bitacora/avro/netty_frames api/dialects/bitacora/avro/protocol
        client/watch/feed_answer proxy/config_template kafka/topic_record
        api/native/batch_body client/batch/batch_json api/resp/command_reader api/resp/glob httpclient/response_parser)
    list(APPEND fuzzed "${CMAKE_SOURCE_DIR}/nodecore/${file}.cpp")
endforeach()
file(GLOB found CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/nodecore/client/*_json.cpp")
list(APPEND fuzzed ${found})
add_library(ringmaster_fuzzed STATIC ${fuzzed})
target_link_libraries(ringmaster_fuzzed PUBLIC ringmaster_options Qt6::Network tl::expected Avro::C OpenSSL::Crypto)
target_link_libraries(ringmaster_fuzzed PUBLIC OpenSSL::SSL)
target_compile_options(ringmaster_fuzzed PRIVATE -fsanitize=fuzzer-no-link)

add_custom_target(fuzzers)
foreach(name IN LISTS fuzzers)
    set(target ${name}_fuzzer)
    add_executable(${target} ${name}_fuzz.cpp fuzz.h)
    target_link_libraries(${target} PRIVATE ringmaster_fuzzed)
    target_compile_options(${target} PRIVATE -fsanitize=fuzzer-no-link)
    target_link_options(${target} PRIVATE -fsanitize=fuzzer)
    set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/fuzz")
    add_dependencies(fuzzers ${target})
endforeach()

# This one runs a whole node, so libFuzzer has to see into the node's own libraries.
add_executable(closed_doors_fuzzer closed_doors_fuzz.cpp fuzz.h)
target_link_libraries(closed_doors_fuzzer PRIVATE ringmaster_host)
foreach(target ringmaster_outside ringmaster_programs ringmaster_host closed_doors_fuzzer)
    target_compile_options(${target} PRIVATE -fsanitize=fuzzer-no-link)
endforeach()
target_link_options(closed_doors_fuzzer PRIVATE -fsanitize=fuzzer)
set_target_properties(closed_doors_fuzzer PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/fuzz")
add_dependencies(fuzzers closed_doors_fuzzer)
