# Each *_test.cpp is one Qt Test program. Its name begins with that of its folder: unit/engine/ring/hash_ring_test.cpp
# is ring_hash_ring_test. Real processes (cluster/) and the window (ui/) get the label "slow" so that the unit tests
# can run by themselves.

# A test's moc is one command for one file. AUTOMOC would scan each program by itself and compile an empty file
# for it, which took a third of a fresh build.
set(CMAKE_AUTOMOC OFF)

# Line tables would be five sixths of each of some 400 programs. Backtraces still name the functions.
add_link_options($<$<CONFIG:RelWithDebInfo>:LINKER:--strip-debug>)

# Turns a QSKIP into the exit code 77.
set(report_skips "${CMAKE_CURRENT_SOURCE_DIR}/support/report_skips")

# ringmaster_test_program(TARGET SOURCE): a Qt Test program whose source ends with #include "<source>.moc".
function(ringmaster_test_program target source)
    get_filename_component(path "${source}" ABSOLUTE)
    file(RELATIVE_PATH path "${CMAKE_SOURCE_DIR}/tests" "${path}")
    get_filename_component(folder "${CMAKE_BINARY_DIR}/moc/${path}" DIRECTORY)
    get_filename_component(stem "${path}" NAME_WE)
    file(MAKE_DIRECTORY "${folder}")
    qt_generate_moc("${source}" "${folder}/${stem}.moc")
    add_executable(${target} "${source}" "${folder}/${stem}.moc")
    target_include_directories(${target} PRIVATE "${folder}")
    set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
    # add_test() runs the program through this script. CMake before 3.29 has only the second property for that.
    set_target_properties(${target} PROPERTIES TEST_LAUNCHER "${report_skips}")
    if(CMAKE_VERSION VERSION_LESS 3.29)
        set_target_properties(${target} PROPERTIES CROSSCOMPILING_EMULATOR "${report_skips}")
    endif()
endfunction()

# Another Python on the PATH would not see Debian's libraries.
find_program(python python3 HINTS /usr/bin)

# ringmaster_python_test(NAME SCRIPT LABEL [ARGUMENT...]): a script of unittest. RINGMASTER_BIN_DIR names the programs.
function(ringmaster_python_test name script label)
    add_test(NAME ${name} COMMAND ${python} -B "${CMAKE_CURRENT_SOURCE_DIR}/${script}" ${ARGN})
    set_tests_properties(${name} PROPERTIES LABELS "${label}" TIMEOUT 900 FAIL_REGULAR_EXPRESSION "OK \\(skipped="
        ENVIRONMENT "${test_environment};RINGMASTER_BIN_DIR=${CMAKE_BINARY_DIR}/bin")
endfunction()

file(GLOB support_sources CONFIGURE_DEPENDS "support/*.cpp" "support/*.h")
add_library(ringmaster_test_support STATIC ${support_sources})
target_link_libraries(ringmaster_test_support PUBLIC ringmaster_server ringmaster_lab ringmaster_paths Qt6::Test)
# Optimising the tests' own code would take longer than running it. The code under test is optimised as always.
add_library(ringmaster_unoptimised INTERFACE)
target_compile_options(ringmaster_unoptimised INTERFACE -O0)
target_link_libraries(ringmaster_test_support PUBLIC ringmaster_unoptimised)
ringmaster_quick(ringmaster_test_support ${ringmaster_outside_headers} <QSignalSpy> <QTemporaryDir> <QTest> <QtTest>)

# No other compile command may name this clone's folder, or ccache cannot reuse its object in another clone.
# This comes second, because packaging/lint checks the headers of support/ with the options of its first library.
add_library(ringmaster_paths STATIC support/paths/paths.cpp support/paths/paths.h)
target_link_libraries(ringmaster_paths PUBLIC ringmaster_options Qt6::Core)
target_compile_definitions(ringmaster_paths PRIVATE
    RINGMASTER_SOURCE_DIR="${CMAKE_SOURCE_DIR}" RINGMASTER_BIN_DIR="${CMAKE_BINARY_DIR}/bin")
# Qt Test would also define two such folders, for QFINDTESTDATA.
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)

# What the sanitizers build: the unit tests, and the node that some of them start.
add_custom_target(unit_tests)
add_dependencies(unit_tests ringnode)
# Those of the folders that read bytes from outside, and own sockets, threads and files: every CI run builds these with
# sanitizers, since all unit tests would take as long again as everything else.
add_custom_target(door_tests)
set(door_folders version wire sqlite files os eventloop stream peer httpclient tls protocol http web access api host
    discovery kafka client bulk bench)
# The tests of the window, and the programs that they start.
add_custom_target(window_tests)
add_dependencies(window_tests ringnode ringctl ringmaster ringsim ringsim_mutants)
# The tests of code with threads, for the thread sanitizer: whole folders, and single tests of other folders.
add_custom_target(thread_tests)
add_dependencies(thread_tests ringnode ringctl ringmaster ringsim ringsim_mutants) # some of the tests start these
set(thread_folders eventloop sqlite host access telemetry discovery kafka cluster_discovery cluster_kafka)
set(thread_programs api_bounds_test api_change_test api_metrics_test api_slow_clients_test backup_backup_test
    storage_change_log_test peer_closed_test cluster_monitoring_test cluster_systemd_notify_test
    ui_backups_on_nodes_test ui_clusters_window_test ui_replay_test)

set(test_environment "QT_QPA_PLATFORM=offscreen;QT_LOGGING_RULES=qt.qpa.*=false")
# The window must neither read nor change the settings of the person who runs the tests.
list(APPEND test_environment "XDG_CONFIG_HOME=${CMAKE_BINARY_DIR}/tests/config")
if(RINGMASTER_SANITIZE MATCHES "address")
    list(APPEND test_environment "LSAN_OPTIONS=suppressions=${CMAKE_CURRENT_SOURCE_DIR}/support/lsan.supp")
endif()

# These tests speak Avro, or start a node with --avro.
if(NOT TARGET Avro::C)
    set(left_out_tests api_avro_message_test api_avro_server_test access_matrix_test cluster_avro_client_test
        cluster_certificates_test cluster_closed_node_test cluster_discovery_registries_test)
endif()

function(ringmaster_tests folder label)
    file(GLOB found CONFIGURE_DEPENDS "${folder}/*_test.cpp")
    string(REGEX REPLACE "^unit/(.*/)?" "" prefix "${folder}")
    string(REPLACE "/" "_" prefix "${prefix}")
    foreach(source IN LISTS found)
        get_filename_component(stem "${source}" NAME_WE)
        set(name "${prefix}_${stem}")
        if(name IN_LIST left_out_tests)
            continue()
        endif()
        ringmaster_test_program(${name} "${source}")
        target_link_libraries(${name} PRIVATE ringmaster_test_support ${ARGN})
        # The window's tests are compiled with more definitions than those headers were.
        if(NOT folder STREQUAL "ui")
            target_precompile_headers(${name} REUSE_FROM ringmaster_test_support)
        elseif(first_window_test)
            target_precompile_headers(${name} REUSE_FROM ${first_window_test})
        else()
            set(first_window_test ${name})
            target_precompile_headers(${name} PRIVATE ${ringmaster_outside_headers}
                <QAction> <QLabel> <QLineEdit> <QListView> <QMainWindow> <QPlainTextEdit> <QPushButton> <QtTest>)
        endif()
        add_test(NAME ${name} COMMAND ${name})
        set_tests_properties(${name} PROPERTIES LABELS "${label}" TIMEOUT 300 SKIP_RETURN_CODE 77
            ENVIRONMENT "${test_environment}")
        if(label STREQUAL "unit")
            add_dependencies(unit_tests ${name})
            if(prefix IN_LIST door_folders)
                add_dependencies(door_tests ${name})
                set_tests_properties(${name} PROPERTIES LABELS "unit;door")
            endif()
        else()
            set_tests_properties(${name} PROPERTIES TIMEOUT 900)
        endif()
        if(folder STREQUAL "ui")
            add_dependencies(window_tests ${name})
        endif()
        if(prefix IN_LIST thread_folders OR name IN_LIST thread_programs)
            add_dependencies(thread_tests ${name})
            set_property(TEST ${name} APPEND PROPERTY LABELS threads)
        endif()
    endforeach()
endfunction()

file(GLOB_RECURSE unit_folders CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" "unit/*_test.cpp")
list(TRANSFORM unit_folders REPLACE "/[^/]*$" "")
list(REMOVE_DUPLICATES unit_folders)
list(REMOVE_ITEM unit_folders unit/server/kafka) # needs an optional library; see below
foreach(folder IN LISTS unit_folders)
    ringmaster_tests(${folder} unit)
endforeach()
# Some 5 000 runs over a disk that fails at every point: they wait for real syncs.
set_tests_properties(sqlite_torture_test PROPERTIES TIMEOUT 1200
    ENVIRONMENT "${test_environment};QTEST_FUNCTION_TIMEOUT=880000")
ringmaster_tests(ui slow ringmaster_ui)
# One function waits for 200 kills, restarts and cuts.
set_property(TEST ui_truth_on_nodes_test APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=880000)
ringmaster_tests(cluster slow ringnode_parts)
ringmaster_tests(cluster/dialects slow ringnode_parts)
ringmaster_tests(cluster/proxy slow)
ringmaster_tests(cluster/discovery slow ringnode_parts)
foreach(subject files operation stops kubernetes strict strict_chaos examples open_api raw redis redis_equal redis_libraries)
    ringmaster_python_test(usage_${subject}_test cluster/usage/${subject}_test.py slow)
endforeach()
if(TARGET RdKafka::rdkafka AND TARGET ZooKeeper::mt)
    ringmaster_python_test(usage_services_test cluster/usage/services_test.py slow)
endif()
if(TARGET RdKafka::rdkafka)
    add_executable(kafka_mock_broker unit/server/kafka/mock_broker.cpp)
    target_link_libraries(kafka_mock_broker PRIVATE ringmaster_options RdKafka::rdkafka)
    ringmaster_tests(unit/server/kafka unit ringnode_parts)
    ringmaster_tests(cluster/kafka slow)
    add_dependencies(kafka_topic_test kafka_mock_broker)
    add_dependencies(cluster_kafka_commit_log_test kafka_mock_broker)
endif()
foreach(name IN LISTS thread_programs)
    if(NOT TARGET ${name})
        message(FATAL_ERROR "thread_programs names ${name}, which is no test")
    endif()
endforeach()
# Most tests of real processes wait most of the time. A cluster under load keeps two cores busy by itself, so on
# such a machine only one other test runs beside it (packaging/test gives each core two places).
set_tests_properties(cluster_chaos_test cluster_kill_cycles_test cluster_ring_change_under_load_test
    PROPERTIES PROCESSORS 3)
# The longest tests start first, so that none of them runs alone at the end.
set_tests_properties(sqlite_torture_test cluster_network_cut_test cluster_udp_cut_test ui_truth_on_nodes_test
    PROPERTIES COST 100)

foreach(part repo bench sim fuzz compat)
    add_subdirectory(${part})
endforeach()
