# Benchmarks: programs that print figures, run by hand. Only their statistics are tested.
foreach(part store_bench http_hello etcd_load app_load slow_pread ring_bench window)
    if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${part}/CMakeLists.txt")
        add_subdirectory(${part})
    endif()
endforeach()

ringmaster_python_test(bench_ratios_test peers/ratios_test.py unit)
