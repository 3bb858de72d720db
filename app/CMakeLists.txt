# Three small programs; what they share is the command-line parsing in app/cli.
file(GLOB_RECURSE cli_sources CONFIGURE_DEPENDS "cli/*.cpp" "cli/*.h")
add_library(ringmaster_cli STATIC ${cli_sources})
target_link_libraries(ringmaster_cli PUBLIC ringmaster_programs ringmaster_host_options)
ringmaster_quick(ringmaster_cli SAME_AS ringmaster_outside)
target_link_libraries(ringmaster_cli PRIVATE "${RINGMASTER_SYSTEMD}")

function(ringmaster_program name)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${name}/*.cpp" "${name}/*.h")
    add_executable(${name} ${sources})
    target_link_libraries(${name} PRIVATE ringmaster_cli ${ARGN})
    target_link_options(${name} PRIVATE LINKER:-z,relro,-z,now) # the table of library functions is read-only
endfunction()

ringmaster_program(ringnode ringmaster_host ringmaster_allocator)
ringmaster_quick(ringnode SAME_AS ringmaster_outside)
ringmaster_program(ringctl)
ringmaster_quick(ringctl SAME_AS ringmaster_outside)
ringmaster_program(ringmaster ringmaster_ui)
