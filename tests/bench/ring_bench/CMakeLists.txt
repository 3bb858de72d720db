# How fast WhatIf answers. Prints figures; judges nothing.
add_executable(ring_bench main.cpp)
target_link_libraries(ring_bench PRIVATE ringmaster_engine)
ringmaster_precompiled(ring_bench engine)
