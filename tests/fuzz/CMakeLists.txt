# Fuzzers. Each <name>_fuzz.cpp is built twice: with any compiler as fuzz_<name>, which replays the files of
# corpus/<name>/ as a test; and, with RINGMASTER_FUZZERS=ON and clang, as <name>_fuzzer, which looks for more.
set(fuzzers peer_frame http_request context_token sibling_set client_json record_format http_answer
    fault_body swim_datagram change_body rails_call form_call json_call avro_call resp_command batch_body
    tls_door sealed_datagram proxy_template registry_answer topic_record closed_doors crdt)

if(TARGET Avro::C)
    add_executable(fuzz_make_corpus make_corpus.cpp)
    target_link_libraries(fuzz_make_corpus PRIVATE ringmaster_server ringmaster_admin)
    ringmaster_precompiled(fuzz_make_corpus network UNOPTIMISED)
else()
    list(REMOVE_ITEM fuzzers avro_call closed_doors)
endif()

list(TRANSFORM fuzzers APPEND _fuzz.cpp OUTPUT_VARIABLE sources)
ringmaster_suites(fuzz FILES ${sources} LABELS unit door)
target_sources(fuzz_suites PRIVATE replay.cpp)

option(RINGMASTER_FUZZERS "Build the libFuzzer programs; needs clang" OFF)
if(NOT RINGMASTER_FUZZERS)
    return()
endif()
if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
    message(FATAL_ERROR "RINGMASTER_FUZZERS needs clang: configure with -DCMAKE_CXX_COMPILER=clang++")
endif()

# libFuzzer has to see which branches an input takes in the code under test.
target_compile_options(ringmaster_options INTERFACE -fsanitize=fuzzer-no-link)

add_custom_target(fuzzers)
foreach(name IN LISTS fuzzers)
    set(target ${name}_fuzzer)
    add_executable(${target} ${name}_fuzz.cpp fuzz.h)
    target_link_libraries(${target} PRIVATE ringmaster_server ringmaster_admin)
    target_link_options(${target} PRIVATE -fsanitize=fuzzer)
    set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/fuzz")
    add_dependencies(fuzzers ${target})
endforeach()
