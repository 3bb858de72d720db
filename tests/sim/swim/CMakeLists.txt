# swimsim measures the failure detector: see resources/manual/internals/simulator.md.
add_executable(swimsim)
ringmaster_add_sources(swimsim swimsim main.cpp balance.cpp measures.cpp)
ringmaster_precompiled(swimsim engine)
target_link_libraries(swimsim PRIVATE ringmaster_sim)

ringmaster_test(sim_swim COMMAND $<TARGET_FILE:swimsim> --nodes 3,10,30 --minutes 5 --seeds 2 LABELS sim NEEDS swimsim)
