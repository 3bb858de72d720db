# Labels that tests get by name. An entry is a regular expression for a whole name, without "_test".

# These need a package of the groups "outside", "lint", "deb" or "pack". Only packaging/test --all runs them.
set(outside_tests
    cluster_avro_client cluster_closed_node cluster_discovery_registries cluster_monitoring
    cluster_proxy_load_balancer cluster_redis_clients cluster_web_page
    cluster_servers_bundle cluster_servers_ssh_.* compat_clients compat_servers
    hosts_.* packaging_deb packaging_image packaging_lint packaging_portable packaging_train
    ui_every_value_outside ui_servers_over_ssh ui_stories_in_browser
    usage_client_packages usage_etcd_equal usage_examples usage_redis_databases usage_redis_equal usage_redis_failover
    usage_logins usage_redis_import usage_redis_libraries usage_services)

# Long runs: repeated random faults, load and timeouts. Only packaging/test --all runs them.
set(long_tests
    cluster_chaos cluster_kill_cycles cluster_network_cut cluster_udp_cut sqlite_torture ui_truth_on_nodes
    cluster_ring_change_under_load cluster_servers_interrupted_jobs hosts_under_load hosts_way_back packaging_deb usage_strict_chaos
    repair_keeping_pace usage_bulk_jobs usage_bulk_retries usage_logins usage_other_cluster)

# Code with threads, for the thread sanitizer.
set(threads_tests
    eventloop_.* sqlite_.* host_.* access_.* telemetry_.* discovery_.* kafka_.* cluster_discovery_.* cluster_kafka_.*
    api_bounds api_change api_metrics api_slow_clients backup_backup storage_change_log peer_closed cluster_monitoring
    cluster_servers_ssh_scripts cluster_servers_jobs cluster_systemd_notify ui_backups_on_nodes ui_clusters_.* ui_replay ui_server_jobs)

# ringmaster_labels_of(TEST VARIABLE)
function(ringmaster_labels_of test variable)
    set(labels)
    foreach(label outside long threads)
        list(JOIN ${label}_tests "|" names)
        if(test MATCHES "^(${names})_test$")
            list(APPEND labels ${label})
        endif()
    endforeach()
    if(test STREQUAL "sqlite_torture_test") # the thread sanitizer cannot follow its forks
        list(REMOVE_ITEM labels threads)
    endif()
    set(${variable} ${labels} PARENT_SCOPE)
endfunction()

# ringmaster_check_labels(): fails if an entry names a test that was renamed or removed.
function(ringmaster_check_labels)
    foreach(name IN LISTS outside_tests long_tests threads_tests loading_tests lengthy_tests middling_tests)
        if(NOT name MATCHES "[*]" AND NOT TARGET ${name}_test AND NOT ${name}_test IN_LIST left_out_tests)
            message(FATAL_ERROR "tests/labels.cmake or schedule.cmake names ${name}, which is no test.")
        endif()
    endforeach()
endfunction()
