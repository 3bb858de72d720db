# The yardstick for more nodes on one machine: only the system calls of a replicated PUT.
add_executable(bare_ring)
ringmaster_add_sources(bare_ring bare_ring main.cpp journal.cpp journal.h message.h node.cpp node.h system_call.h)
target_link_libraries(bare_ring PRIVATE ringmaster_io)
ringmaster_precompiled(bare_ring network)
