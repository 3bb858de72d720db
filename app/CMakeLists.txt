# Three programs. common/ has what they share: options, help texts and the terminal.
function(ringmaster_parts target)
    cmake_parse_arguments(ARG "" "" "FOLDERS;USES" ${ARGN})
    list(TRANSFORM ARG_FOLDERS APPEND "/*.cpp" OUTPUT_VARIABLE units)
    list(TRANSFORM ARG_FOLDERS APPEND "/*.h" OUTPUT_VARIABLE headers)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${units} ${headers})
    add_library(${target} STATIC ${sources})
    target_link_libraries(${target} PUBLIC ${ARG_USES})
    ringmaster_quick(${target} SAME_AS ringmaster_io)
endfunction()

function(ringmaster_program name)
    cmake_parse_arguments(ARG "" "" "SOURCES;USES" ${ARGN})
    add_executable(${name} ${ARG_SOURCES})
    target_link_libraries(${name} PRIVATE ${ARG_USES})
    target_link_options(${name} PRIVATE LINKER:-z,relro,-z,now) # the table of library functions is read-only
endfunction()

ringmaster_parts(ringmaster_common FOLDERS common USES ringmaster_io ringmaster_protocol)

# The subfolders of ringnode are a library, so that tests can link them.
ringmaster_parts(ringnode_parts FOLDERS ringnode/log ringnode/options ringnode/systemd
    USES ringmaster_common ringmaster_server)
ringmaster_optional(ringnode_parts Systemd::journal
    WITH ringnode/systemd/journal_library.cpp
    WITHOUT ringnode/systemd/journal_library_absent.cpp)
file(GLOB sources CONFIGURE_DEPENDS "ringnode/*.cpp" "ringnode/*.h")
ringmaster_program(ringnode SOURCES ${sources} USES ringnode_parts ringmaster_allocator)
ringmaster_quick(ringnode SAME_AS ringmaster_io)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS "ringctl/*.cpp" "ringctl/*.h")
ringmaster_program(ringctl SOURCES ${sources} USES ringmaster_common ringmaster_lab ringmaster_allocator)
ringmaster_quick(ringctl SAME_AS ringmaster_io)

file(GLOB sources CONFIGURE_DEPENDS "ringmaster/*.cpp" "ringmaster/*.h")
ringmaster_program(ringmaster SOURCES ${sources} USES ringmaster_common ringmaster_ui)
ringmaster_quick(ringmaster SAME_AS ringmaster_ui)
