# What the releases have stored and promised: see resources/manual/internals/contributing.md.
ringmaster_python_test(compat_stored_data_test stored_data_test.py "slow;compat")
ringmaster_python_test(compat_merging_test stored_merging_test.py "slow;compat")
ringmaster_python_test(compat_servers_test stored_servers_test.py "slow;compat")
ringmaster_python_test(compat_scripts_test stored_scripts_test.py "slow;compat" ScriptsTest)
ringmaster_python_test(compat_clients_test stored_scripts_test.py "slow;compat" ClientsTest)
foreach(tour help http dialects redis node ringctl strict files folders merging)
    ringmaster_python_test(compat_interface_${tour}_test interface_test.py "slow;compat" ${tour})
endforeach()

ringmaster_suites(compat_window FILES window_test.cpp ${window_suite})
ringmaster_suites(compat FILES *_test.cpp LABELS unit compat)
set_property(TEST compat_window_test APPEND PROPERTY LABELS compat)
