# A program takes from a static library only the objects that it needs, so a call into a forbidden group could go
# unnoticed. These programs take every object of one group, and link only the libraries which that group names.
add_library(layers_main OBJECT main.cpp)
get_property(groups GLOBAL PROPERTY RINGMASTER_GROUPS)
add_custom_target(layers)
foreach(group IN LISTS groups)
    add_executable(layer_${group} $<TARGET_OBJECTS:layers_main> $<TARGET_OBJECTS:ringmaster_${group}>)
    if(TARGET ringmaster_${group}_hot)
        target_sources(layer_${group} PRIVATE $<TARGET_OBJECTS:ringmaster_${group}_hot>)
    endif()
    add_dependencies(layers layer_${group})
    target_link_libraries(layer_${group} PRIVATE ringmaster_${group})
    set_target_properties(layer_${group} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}")
endforeach()
