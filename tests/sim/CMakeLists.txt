# The simulator (resources/manual/internals/simulator.md) uses only the virtual cluster from tests/support, so it needs only the
# engine.
file(GLOB virtual_sources CONFIGURE_DEPENDS "../support/virtual_*.cpp" "../support/virtual_*.h")
set(sim_sources
    cluster_setup.cpp cluster_setup.h
    convergence.cpp convergence.h
    copies.cpp copies.h
    fault.cpp fault.h
    fault_injector.cpp fault_injector.h
    fault_schedule.cpp fault_schedule.h
    feed/log_readers.cpp feed/log_readers.h
    feed/reader_checker.cpp feed/reader_checker.h
    handovers.cpp handovers.h
    judges.h
    operators/ledger_clients.cpp operators/ledger_clients.h
    operators/operator.cpp operators/operator.h
    operators/operator_plan.cpp operators/operator_plan.h
    operators/operator_run.cpp operators/operator_run.h
    scenario.cpp scenario.h
    scenario_text.cpp
    recorded_answer.cpp recorded_answer.h
    recording/narrator.cpp recording/narrator.h recording/narrator_messages.cpp
    recording/run_recorder.cpp recording/run_recorder.h
    recording/saved_seed.cpp recording/saved_seed.h
    recording/touched_keys.cpp recording/touched_keys.h
    removal.cpp removal.h
    repair_answers.cpp repair_answers.h
    ring_acts.cpp ring_acts.h
    seed_runner.cpp seed_runner.h
    simulation.cpp simulation.h
    store_checker.cpp store_checker.h
    strict/strict_clients.cpp strict/strict_clients.h
    strict/strict_run.cpp strict/strict_run.h
    trace.cpp trace.h
    workload.cpp workload.h
    workload_checks.cpp)
# Without an engine: each program links the engine that it tests.
add_library(ringmaster_sim STATIC ${sim_sources} ${virtual_sources})
target_link_libraries(ringmaster_sim PUBLIC ringmaster_options ringmaster_allocator Qt6::Core tl::expected)
# Only the archives of lab/ and protocol/, without the libraries below them: the checkers, the recordings and their JSON
# reader call no engine.
target_link_libraries(ringmaster_sim INTERFACE $<TARGET_FILE:ringmaster_lab> $<TARGET_FILE:ringmaster_protocol>)
add_dependencies(ringmaster_sim ringmaster_lab ringmaster_protocol)
target_compile_options(ringmaster_sim PRIVATE -fno-semantic-interposition) # see nodecore/CMakeLists.txt
ringmaster_quick(ringmaster_sim SAME_AS ringmaster_base)

add_executable(ringsim main.cpp)
target_link_libraries(ringsim PRIVATE ringmaster_sim ringmaster_engine)

add_test(NAME sim_seeds COMMAND ringsim --seeds 1..300 --jobs 2)
add_test(NAME sim_strict_seeds COMMAND ringsim --seeds 1000000000..1000000299 --jobs 2)
set_tests_properties(sim_seeds sim_strict_seeds PROPERTIES LABELS sim TIMEOUT 900 PROCESSORS 2)

# One node of each run has the production store: slower, so fewer seeds.
add_executable(ringsim_sqlite main.cpp sqlite_disks.cpp sqlite_disk.cpp sqlite_disk.h)
target_link_libraries(ringsim_sqlite PRIVATE ringmaster_sim ringmaster_io)
add_test(NAME sim_sqlite_seeds COMMAND ringsim_sqlite --seeds 1..40 --jobs 2)
add_test(NAME sim_sqlite_strict_seeds COMMAND ringsim_sqlite --seeds 1000000000..1000000019 --jobs 2)
set_tests_properties(sim_sqlite_seeds sim_sqlite_strict_seeds PROPERTIES LABELS sim TIMEOUT 900 PROCESSORS 2)

ringmaster_test_program(sim_sqlite_disk_test sqlite_disk_test.cpp)
target_sources(sim_sqlite_disk_test PRIVATE sqlite_disk.cpp)
target_link_libraries(sim_sqlite_disk_test PRIVATE ringmaster_sim ringmaster_io Qt6::Test)
add_test(NAME sim_sqlite_disk_test COMMAND sim_sqlite_disk_test)
set_tests_properties(sim_sqlite_disk_test PROPERTIES LABELS unit TIMEOUT 300)
add_dependencies(unit_tests sim_sqlite_disk_test)

# The engine compiled with all mutants; the program activates one of them at run time.
get_target_property(base_sources ringmaster_base SOURCES)
get_target_property(engine_sources ringmaster_engine SOURCES)
add_library(ringmaster_engine_mutants STATIC ${base_sources} ${engine_sources} mutants.cpp mutants.h)
target_compile_definitions(ringmaster_engine_mutants PUBLIC RINGMASTER_MUTANTS)
target_link_libraries(ringmaster_engine_mutants PUBLIC ringmaster_options Qt6::Core tl::expected OpenSSL::Crypto)
ringmaster_quick(ringmaster_engine_mutants ${ringmaster_core_headers})

add_executable(ringsim_mutants mutants_main.cpp)
target_link_libraries(ringsim_mutants PRIVATE ringmaster_sim ringmaster_engine_mutants)
add_test(NAME sim_mutants COMMAND ringsim_mutants --mutant quick --jobs 2)
set_tests_properties(sim_mutants PROPERTIES LABELS sim TIMEOUT 1800 PROCESSORS 2)

# A real node with these mutants, for the tests of the live checker. The mutants' objects come before the libraries, so the
# linker takes nothing from the correct engine.
add_executable(ringnode_mutant mutant_from_environment.cpp
    $<TARGET_OBJECTS:ringnode> $<TARGET_OBJECTS:ringmaster_engine_mutants>)
target_link_libraries(ringnode_mutant PRIVATE ringmaster_sim ringnode_parts OpenSSL::Crypto)
set_target_properties(ringnode_mutant PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
add_dependencies(cluster_check_test ringnode_mutant)
add_dependencies(ui_check_on_nodes_test ringnode_mutant)

# ringsim_mutants with the store on disk in one node of each run, for mutants of that store.
get_target_property(io_sources ringmaster_io SOURCES)
list(FILTER io_sources INCLUDE REGEX "/io/(sqlite/|files/|os/blocks|os/crowding)")
add_library(ringmaster_sqlite_mutants STATIC ${io_sources})
target_link_libraries(ringmaster_sqlite_mutants PUBLIC ringmaster_sim ringmaster_engine_mutants Qt6::Sql)
ringmaster_quick(ringmaster_sqlite_mutants ${ringmaster_core_headers})
add_executable(ringsim_sqlite_mutants mutants_main.cpp sqlite_disks.cpp sqlite_disk.cpp sqlite_disk.h)
target_link_libraries(ringsim_sqlite_mutants PRIVATE ringmaster_sqlite_mutants)
ringmaster_quick(ringsim_sqlite_mutants SAME_AS ringmaster_sqlite_mutants)
add_test(NAME sim_sqlite_mutants COMMAND ringsim_sqlite_mutants --mutant disk --jobs 2)
set_tests_properties(sim_sqlite_mutants PROPERTIES LABELS sim TIMEOUT 1800 PROCESSORS 2)

# The simulator's stores are too small for the mutants of segments, so the tests of segments have to catch these.
ringmaster_test_program(sim_segment_mutants_test segment_mutants_test.cpp)
target_link_libraries(sim_segment_mutants_test PRIVATE ringmaster_sqlite_mutants ringmaster_sim ringmaster_engine_mutants Qt6::Test)
add_test(NAME sim_segment_mutants_test COMMAND sim_segment_mutants_test)
set_tests_properties(sim_segment_mutants_test PROPERTIES LABELS sim TIMEOUT 300)

foreach(path answers checkers conditions feed/reader_checker simulation store_checker)
    get_filename_component(name ${path} NAME)
    set(target sim_${name}_test)
    ringmaster_test_program(${target} ${path}_test.cpp)
    target_link_libraries(${target} PRIVATE ringmaster_sim ringmaster_engine Qt6::Test)
    add_test(NAME ${target} COMMAND ${target})
    set_tests_properties(${target} PROPERTIES LABELS unit TIMEOUT 300)
    add_dependencies(unit_tests ${target})
endforeach()

add_subdirectory(swim)
