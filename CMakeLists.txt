cmake_minimum_required(VERSION 4.4)

# The presets prefer clang, which compiles this tree faster than GCC. CXX or CMAKE_CXX_COMPILER chooses another compiler.
if(RINGMASTER_PREFERRED_CXX AND NOT CMAKE_CXX_COMPILER AND NOT DEFINED ENV{CXX})
    find_program(preferred_cxx "${RINGMASTER_PREFERRED_CXX}" NO_CACHE)
    if(preferred_cxx)
        set(CMAKE_CXX_COMPILER "${preferred_cxx}" CACHE FILEPATH "The C++ compiler")
    endif()
    # By itself, clang would take the system's standard library, which may be older than that of g++.
    if(preferred_cxx MATCHES "clang" AND NOT CMAKE_TOOLCHAIN_FILE)
        execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
        cmake_path(GET libgcc PARENT_PATH gcc_folder)
        set(CMAKE_CXX_FLAGS_INIT "--gcc-install-dir=${gcc_folder}")
    endif()
endif()
project(Ringmaster VERSION 0.4.0 LANGUAGES CXX DESCRIPTION "A Dynamo-style store that a person can see working")

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")

set(RINGMASTER_SANITIZE "" CACHE STRING "Sanitizers for our code: address,undefined or thread")

include(packaging/cmake/libraries.cmake)
include(packaging/cmake/compiler.cmake)
include(packaging/cmake/profile.cmake)
include(packaging/cmake/precompiled_headers.cmake)
include(packaging/cmake/units.cmake)

enable_testing()
add_subdirectory(nodecore)
add_subdirectory(ui)
add_subdirectory(app)
add_subdirectory(packaging)
add_subdirectory(tests)
