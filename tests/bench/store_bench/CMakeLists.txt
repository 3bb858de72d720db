# How fast SqliteStore writes, reads and opens. Prints figures; judges nothing.
add_executable(store_bench main.cpp)
target_link_libraries(store_bench PRIVATE ringmaster_io)
ringmaster_precompiled(store_bench network)
