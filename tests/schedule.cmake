# Which tests ctest starts first, and which may run together. packaging/test gives each core several places, because
# a test of real processes mostly waits. The tests that compute take turns, so that they never fill all places.
# The entries are as in labels.cmake.

# One request of these keeps a node busy for so long that, with a small share of a core, the node would take it for a hang.
set(solitary_tests usage_largest_copy)

# A cluster under load keeps two cores busy by itself.
set(loading_tests cluster_chaos cluster_kill_cycles cluster_ring_change_under_load)

# These take minutes, like those with the label "long".
set(lengthy_tests
    cluster_servers_backups cluster_servers_broken_cluster cluster_servers_jobs compat_servers compat_stored_data
    hosts_alerts hosts_checks hosts_maintenance hosts_systemd usage_examples usage_help_examples)

# These take about a minute, and are the first of the remaining tests of processes.
set(middling_tests
    compat_interface_node compat_interface_ringctl usage_alerts usage_rebuild usage_redis usage_redis_merging
    usage_slow_disk usage_strict usage_whole_transfers)

include(ProcessorCount)
ProcessorCount(cores)
set_property(GLOBAL PROPERTY RINGMASTER_LAST_TURN 0)

# ringmaster_schedule(TEST LABEL...): ctest starts the highest COST first, so that no long test runs alone at the end.
function(ringmaster_schedule test)
    string(REGEX REPLACE "_test$" "" name ${test})
    if(name IN_LIST solitary_tests)
        set_tests_properties(${test} PROPERTIES COST 5000 RUN_SERIAL TRUE)
    elseif(name IN_LIST loading_tests)
        # Each inherits the places of the one before. Later in a run, three places are never free at once.
        set_tests_properties(${test} PROPERTIES COST 4000 PROCESSORS 3 RESOURCE_LOCK load)
    elseif("long" IN_LIST ARGN OR name IN_LIST lengthy_tests)
        set_tests_properties(${test} PROPERTIES COST 3000)
    elseif("sim" IN_LIST ARGN)
        set_tests_properties(${test} PROPERTIES COST 2000 RESOURCE_LOCK load)
    elseif("unit" IN_LIST ARGN OR (name MATCHES "^ui_" AND NOT name MATCHES "_on_nodes$"))
        get_property(turn GLOBAL PROPERTY RINGMASTER_LAST_TURN)
        math(EXPR turn "(${turn} + 1) % (${cores} + 1)")
        set_property(GLOBAL PROPERTY RINGMASTER_LAST_TURN ${turn})
        set_tests_properties(${test} PROPERTIES COST 1000 RESOURCE_LOCK processor${turn})
    elseif(name IN_LIST middling_tests)
        set_tests_properties(${test} PROPERTIES COST 900)
    elseif(name MATCHES "^(usage|compat|ui)_") # on average longer than the suites of tests/cluster
        set_tests_properties(${test} PROPERTIES COST 800)
    endif()
endfunction()
