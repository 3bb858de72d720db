# Preloaded into a node, so it has none of our libraries or sanitizers.
add_library(slow_pread MODULE slow_pread.cpp)
set_target_properties(slow_pread PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
