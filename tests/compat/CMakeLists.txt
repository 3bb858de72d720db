# What the releases have stored and promised: see resources/manual/internals/contributing.md.
ringmaster_python_test(compat_stored_data_test stored_data_test.py "slow;compat")
foreach(tour help http dialects redis node ringctl)
    ringmaster_python_test(compat_interface_${tour}_test interface_test.py "slow;compat" ${tour})
endforeach()

ringmaster_test_program(compat_recording_test recording_test.cpp)
target_link_libraries(compat_recording_test PRIVATE ringmaster_lab ringmaster_paths ringmaster_unoptimised Qt6::Test)
add_test(NAME compat_recording_test COMMAND compat_recording_test)
set_tests_properties(compat_recording_test PROPERTIES LABELS "unit;compat" TIMEOUT 60 SKIP_RETURN_CODE 77)
add_dependencies(unit_tests compat_recording_test)
