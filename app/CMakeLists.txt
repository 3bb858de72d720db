# Three programs, and their packer. common/ has what they share: options, help texts and the terminal.
ringmaster_library(ringmaster_common FOLDER common HEADERS network USES ringmaster_io ringmaster_protocol COLD .)

# ringmaster_program(NAME ARGUMENT...): a program of the ringmaster_library() NAME_main, which has its main().
function(ringmaster_program name)
    ringmaster_library(${name}_main FOLDER ${name} ${ARGN})
    # The packer finds the program's name in its file: see nodecore/admin/bundle/program_mark.h.
    file(GENERATE OUTPUT ${name}_mark.cxx CONTENT "[[gnu::used]] static const char programMark[] = \"@(#)${name}\";\n")
    add_executable(${name} "${CMAKE_CURRENT_BINARY_DIR}/${name}_mark.cxx")
    target_link_libraries(${name} PRIVATE ${name}_main)
    target_link_options(${name} PRIVATE LINKER:-z,relro,-z,now) # the table of library functions is read-only
endfunction()

# The subfolders of ringnode are a library of their own, so that tests can link them.
ringmaster_optional(ringnode Systemd::journal WITH journal_library.cpp WITHOUT journal_library_absent.cpp)
ringmaster_library(ringnode_parts FOLDER ringnode ONLY / EXCLUDE ${ringnode_excluded} HEADERS network
    USES ringmaster_common ringmaster_server PRIVATELY ${ringnode_libraries} COLD .)
ringmaster_program(ringnode EXCLUDE / HEADERS network USES ringnode_parts ringmaster_allocator COLD .)

ringmaster_program(ringctl HEADERS network USES ringmaster_common ringmaster_lab ringmaster_allocator
    COLD .+access+inspect cluster+ring+lab+servers+health)

ringmaster_program(ringmaster HEADERS window USES ringmaster_common ringmaster_ui COLD .)

ringmaster_program(ringpack HEADERS network USES ringmaster_common ringmaster_admin COLD .)
