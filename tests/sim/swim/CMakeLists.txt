# swimsim measures the failure detector: see resources/manual/internals/simulator.md.
add_executable(swimsim main.cpp balance.cpp balance.h measures.cpp measures.h)
target_link_libraries(swimsim PRIVATE ringmaster_sim ringmaster_engine)

add_test(NAME sim_swim COMMAND swimsim --nodes 3,10,30 --minutes 5 --seeds 2)
set_tests_properties(sim_swim PROPERTIES LABELS sim TIMEOUT 300)
