# How quickly the window starts, paints and follows. Prints figures; judges nothing.
set(CMAKE_AUTOMOC OFF)
add_executable(window_bench main.cpp live_cluster.cpp long_replay.cpp many_keys.cpp measures.cpp)
target_link_libraries(window_bench PRIVATE ringmaster_ui ringmaster_paths)
