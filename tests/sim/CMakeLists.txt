# The simulator: see resources/manual/internals/simulator.md.
ringmaster_library(ringmaster_sim FOLDER . EXCLUDE _test.cpp main.cpp ^mutant ^sqlite_disk ^swim/ HEADERS network
    USES ringmaster_virtual ringmaster_lab ringmaster_allocator
    HOT . owners
    COLD recording+operators+scenario_text.cpp ranges merging stock full_disk)

# Parts that change a program by being linked: mutants replaces isMutant(), sqlite_disk replaces the C library's calls
# on files, and sqlite_disks gives one node of each run the production store.
foreach(part main mutants_main mutants mutant_from_environment sqlite_disk sqlite_disks)
    add_library(ringsim_part_${part} OBJECT ${part}.cpp)
    target_link_libraries(ringsim_part_${part} PUBLIC ringmaster_sim)
    ringmaster_precompiled(ringsim_part_${part} network)
endforeach()

# ringmaster_simulator(NAME PART...)
function(ringmaster_simulator name)
    add_executable(${name})
    list(TRANSFORM ARGN PREPEND ringsim_part_)
    target_link_libraries(${name} PRIVATE ${ARGN})
endfunction()
ringmaster_simulator(ringsim main)
ringmaster_simulator(ringsim_sqlite main sqlite_disk sqlite_disks)
ringmaster_simulator(ringsim_mutants mutants_main mutants)
ringmaster_simulator(ringsim_sqlite_mutants mutants_main mutants sqlite_disk sqlite_disks)

# ringmaster_simulation(TEST PROGRAM ARGUMENT...): runs at the usual priority, or it would starve on a busy machine.
function(ringmaster_simulation test program)
    ringmaster_test(${test} COMMAND $<TARGET_FILE:${program}> ${ARGN} --jobs 2 LABELS sim NEEDS ${program})
    set_tests_properties(${test} PROPERTIES TIMEOUT 1800)
endfunction()
ringmaster_simulation(sim_seeds ringsim --seeds 1..300)
ringmaster_simulation(sim_strict_seeds ringsim --seeds 1000000000..1000000299)
ringmaster_simulation(sim_range_seeds ringsim --seeds 2000000000..2000000029)
ringmaster_simulation(sim_strict_range_seeds ringsim --seeds 3000000000..3000000019)
ringmaster_simulation(sim_merging_seeds ringsim --seeds 4000000000..4000000039)
ringmaster_simulation(sim_strict_merging_seeds ringsim --seeds 5000000000..5000000014)
ringmaster_simulation(sim_login_seeds ringsim --seeds 7000000000..7000000059)
ringmaster_simulation(sim_condition_seeds ringsim --seeds 8000000000..8000000059)
ringmaster_simulation(sim_owner_seeds ringsim --seeds 6000000000..6000000099)
ringmaster_simulation(sim_full_disk_seeds ringsim --seeds 9000000000..9000000039)
ringmaster_simulation(sim_mutants ringsim_mutants --mutant quick)
# The production store is slower, so it gets fewer seeds.
ringmaster_simulation(sim_sqlite_seeds ringsim_sqlite --seeds 1..40)
ringmaster_simulation(sim_sqlite_strict_seeds ringsim_sqlite --seeds 1000000000..1000000019)
ringmaster_simulation(sim_sqlite_range_seeds ringsim_sqlite --seeds 2999999994..3000000003) # of both kinds
ringmaster_simulation(sim_sqlite_merging_seeds ringsim_sqlite --seeds 4999999996..5000000001)
ringmaster_simulation(sim_sqlite_mutants ringsim_sqlite_mutants --mutant disk)

# A real node with the mutants, for the tests of the live checker.
add_executable(ringnode_mutant)
target_link_libraries(ringnode_mutant PRIVATE ringsim_part_mutants ringsim_part_mutant_from_environment ringnode_main)
set_target_properties(ringnode_mutant PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")

ringmaster_suites(sim_disk LABELS unit FILES sqlite_disk_test.cpp USES ringsim_part_sqlite_disk)
# The simulator's stores are too small for the mutants of segments, so the tests of segments have to catch these.
ringmaster_suites(sim_mutants LABELS sim FILES segment_mutants_test.cpp USES ringsim_part_mutants)
ringmaster_suites(sim LABELS unit FILES *_test.cpp USES ringmaster_sim)

add_subdirectory(swim)
