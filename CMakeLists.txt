cmake_minimum_required(VERSION 3.23)
project(Ringmaster VERSION 0.1.0 LANGUAGES CXX DESCRIPTION "A Dynamo-style store that a person can see working")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_AUTOMOC ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")

set(RINGMASTER_SANITIZE "" CACHE STRING "Sanitizers for our code: address,undefined or thread")

include(packaging/cmake/libraries.cmake)
include(packaging/cmake/compiler.cmake)
include(packaging/cmake/profile.cmake)

enable_testing()
add_subdirectory(nodecore)
add_subdirectory(ui)
add_subdirectory(app)
add_subdirectory(packaging)
add_subdirectory(tests)
