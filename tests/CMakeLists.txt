include(labels.cmake)
include(schedule.cmake)
include(suites.cmake)

# Tests that this build cannot run.
set(left_out_tests)
if(NOT TARGET Avro::C)
    list(APPEND left_out_tests api_avro_message_test api_avro_server_test access_matrix_test cluster_avro_client_test
        cluster_certificates_test cluster_closed_node_test cluster_closed_node_limits_test
        cluster_discovery_registries_test)
endif()
if(NOT TARGET RdKafka::rdkafka)
    list(APPEND left_out_tests kafka_topic_test cluster_kafka_commit_log_test usage_services_test)
endif()
if(NOT TARGET ZooKeeper::mt)
    list(APPEND left_out_tests usage_services_test)
endif()
if(NOT TARGET Lua::lua)
    list(APPEND left_out_tests api_resp_server_test access_matrix_test usage_locale_test usage_raw_test usage_redis_test
        usage_redis_databases_test usage_redis_equal_test usage_redis_libraries_test usage_redis_merging_test)
endif()
if(RINGMASTER_SANITIZE)
    list(APPEND left_out_tests packaging_deb_test packaging_image_test packaging_portable_test)
endif()

# No other compile command may name this clone's folder, or ccache cannot reuse its object in another clone.
add_library(ringmaster_paths STATIC support/paths/paths.cpp)
target_link_libraries(ringmaster_paths PUBLIC ringmaster_options Qt6::Core)
target_compile_definitions(ringmaster_paths PRIVATE
    RINGMASTER_SOURCE_DIR="${CMAKE_SOURCE_DIR}" RINGMASTER_BIN_DIR="${CMAKE_BINARY_DIR}/bin")
# Qt Test would also define two such folders, for QFINDTESTDATA.
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)

# The virtual cluster and its store, which the simulator uses too.
ringmaster_library(ringmaster_virtual FOLDER support ONLY "^(virtual_|memory_store)" HEADERS engine USES ringmaster_engine HOT .)

add_library(ringmaster_test_support STATIC support/suites.cpp)
target_link_libraries(ringmaster_test_support
    PUBLIC ringmaster_virtual ringmaster_server ringmaster_lab ringmaster_paths Qt6::Test)
ringmaster_precompiled(ringmaster_test_support tests UNOPTIMISED)

# A program should have at most some 5 000 lines of suites, so that a change to one suite compiles quickly.

# The label "door" is for code that reads bytes from outside, or owns sockets, threads and files.
set(door LABELS unit door)
# These two replace functions of the C library for their whole program.
ringmaster_suites(torture    ${door} FILES unit/io/sqlite/torture_test.cpp)
ringmaster_suites(set_aside  ${door} FILES unit/io/sqlite/set_aside_test.cpp)
ringmaster_suites(index      ${door} FILES unit/engine/index/*_test.cpp unit/io/sqlite/side_range_test.cpp)
ringmaster_suites(sqlite     ${door} FILES unit/io/sqlite/*_test.cpp)
ringmaster_suites(io         ${door} FILES unit/io/*_test.cpp unit/engine/wire/*_test.cpp unit/engine/version/*_test.cpp)
ringmaster_suites(api_a_to_e ${door} FILES unit/server/api/[a-e]*_test.cpp)
ringmaster_suites(api        ${door} FILES unit/server/api/*_test.cpp unit/protocol/*_test.cpp)
ringmaster_suites(server     ${door} FILES unit/server/*_test.cpp USES ringnode_parts)
ringmaster_suites(client     ${door} FILES unit/client/*_test.cpp unit/admin/bulk/*_test.cpp unit/lab/bench/*_test.cpp)

ringmaster_suites(membership LABELS unit FILES unit/engine/membership/*_test.cpp)
ringmaster_suites(node       LABELS unit FILES unit/engine/node/*_test.cpp)
ringmaster_suites(repair     LABELS unit FILES unit/engine/repair/*_test.cpp unit/engine/ring/*_test.cpp)
ringmaster_suites(engine     LABELS unit FILES unit/engine/*_test.cpp)
ringmaster_suites(unit       LABELS unit FILES unit/*_test.cpp)

set(window_suite LABELS slow HEADERS window_tests USES ringmaster_ui NEEDS ${ringmaster_programs})
ringmaster_suites(ui_every_value ${window_suite} FILES ui/every_value_test.cpp ui/merging_values_test.cpp)
ringmaster_test(ui_every_value_outside_test LABELS slow NEEDS ui_every_value_test
    COMMAND env RINGMASTER_OUTSIDE_TOOLS=1 "${CMAKE_BINARY_DIR}/tests/ui_every_value_test")
ringmaster_suites(ui_pictures ${window_suite} FILES ui/picture_*_test.cpp ui/present_test.cpp ui/scene_test.cpp
    ui/stories_*_test.cpp ui/live_*_test.cpp)
ringmaster_suites(ui_slips ${window_suite} FILES ui/slips*_test.cpp)
ringmaster_suites(ui_a_to_e ${window_suite} FILES ui/[a-e]*_test.cpp)
ringmaster_suites(ui_f_to_m ${window_suite} FILES ui/[f-m]*_test.cpp)
ringmaster_suites(ui_n_to_r ${window_suite} FILES ui/[n-q]*_test.cpp ui/r[a-e]*_test.cpp)
ringmaster_suites(ui        ${window_suite} FILES ui/*_test.cpp)
add_dependencies(ui_replay_test ringsim ringsim_mutants)
add_dependencies(ui_check_on_nodes_test ringnode_mutant)

set(cluster LABELS slow USES ringnode_parts NEEDS ${ringmaster_programs})
ringmaster_suites(cluster_ssh LABELS slow NEEDS ringnode ringctl FILES cluster/servers/ssh_*_test.cpp cluster/servers/bundle_test.cpp
    cluster/servers/port_probe_test.cpp)
ringmaster_suites(cluster_ringctl ${cluster} FILES cluster/ringctl_*_test.cpp)
ringmaster_suites(cluster_servers ${cluster} FILES cluster/servers/*_test.cpp)
ringmaster_suites(cluster_a_to_k  ${cluster} FILES cluster/[a-k]*_test.cpp)
ringmaster_suites(cluster_ring    ${cluster} FILES cluster/r[i-z]*_test.cpp)
ringmaster_suites(cluster         ${cluster} FILES cluster/*_test.cpp)
add_dependencies(cluster_check_test ringnode_mutant)

file(GLOB scripts CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" cluster/usage/*_test.py)
foreach(script IN LISTS scripts)
    cmake_path(GET script STEM stem)
    if(NOT usage_${stem} IN_LIST left_out_tests)
        ringmaster_python_test(usage_${stem} ${script} slow)
    endif()
endforeach()
add_dependencies(usage_own_files_test ringsim ringsim_mutants)
add_dependencies(usage_slow_disk_test slow_pread)
add_dependencies(usage_strict_test ringnode_mutant)
if(TARGET usage_services_test)
    add_dependencies(usage_services_test kafka_mock_broker)
endif()

ringmaster_python_test(hosts_self_test support/hosts/hosts_test.py slow)
foreach(subject under_load checks systemd alerts maintenance way_back examples)
    ringmaster_python_test(hosts_${subject}_test cluster/servers/${subject}_test.py slow)
endforeach()

if(TARGET RdKafka::rdkafka)
    add_executable(kafka_mock_broker unit/server/kafka/mock_broker.cpp)
    target_link_libraries(kafka_mock_broker PRIVATE ringmaster_options RdKafka::rdkafka)
    add_dependencies(kafka_topic_test kafka_mock_broker)
    add_dependencies(cluster_kafka_commit_log_test kafka_mock_broker)
endif()

foreach(part repo bench sim fuzz compat)
    add_subdirectory(${part})
endforeach()
ringmaster_check_labels()
