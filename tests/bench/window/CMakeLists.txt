# How quickly the window starts, paints and follows. Prints figures; judges nothing.
add_executable(window_bench)
ringmaster_add_sources(window_bench window_bench main.cpp large_merge.cpp
    live_cluster.cpp long_replay.cpp many_keys.cpp measures.cpp)
target_link_libraries(window_bench PRIVATE ringmaster_ui ringmaster_paths)
ringmaster_precompiled(window_bench window)
