# The two passes of packaging/tune: a build that counts which code runs, and one that is optimised with these counts.
set(RINGMASTER_PROFILE "" CACHE STRING "The pass of packaging/tune: generate or use")
if(NOT RINGMASTER_PROFILE)
    return()
endif()
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    message(FATAL_ERROR "A tuned build needs GCC. packaging/package --plain works without one.")
endif()

# ccache rewrites the paths of headers, which are part of a profile's checksums. Besides, no two profiles are alike.
unset(CMAKE_CXX_COMPILER_LAUNCHER)

if(RINGMASTER_PROFILE STREQUAL "generate")
    add_compile_options(-fprofile-generate -fprofile-update=prefer-atomic -g0)
    add_link_options(-fprofile-generate)
elseif(RINGMASTER_PROFILE STREQUAL "use")
    # Without partial training, functions that have not run, such as those of a repair, would be made small and slow.
    add_compile_options(-fprofile-use -fprofile-partial-training -fprofile-correction -Wno-missing-profile -fno-plt)

    # When GCC optimises a whole program it drops -fPIC, and copies Qt's global data into the program. Qt would go on
    # using the originals. The option that prevents this exists only for x86.
    include(CheckCXXCompilerFlag)
    check_cxx_compiler_flag(-mno-direct-extern-access RINGMASTER_AVOIDS_COPY_RELOCATIONS)
    if(RINGMASTER_AVOIDS_COPY_RELOCATIONS)
        add_compile_options(-mno-direct-extern-access)
        add_link_options(-mno-direct-extern-access "-ffile-prefix-map=${CMAKE_SOURCE_DIR}=.")
        add_link_options(-Wno-alloc-size-larger-than) # false, in QHash: the linker does not know system headers
        set(CMAKE_INTERPROCEDURAL_OPTIMIZATION ON)
    endif()
else()
    message(FATAL_ERROR "RINGMASTER_PROFILE is generate, use or empty, but not ${RINGMASTER_PROFILE}.")
endif()
