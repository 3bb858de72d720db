# The source tree's own test: tree_test looks at the tree, rules_test proves that each rule can fail.
add_library(ringmaster_tidy STATIC finding.h house.cpp house.h layout.cpp layout.h rules.cpp rules.h
    source_file.cpp source_file.h)
target_link_libraries(ringmaster_tidy PUBLIC ringmaster_options Qt6::Core)

foreach(name rules tree)
    set(target tidy_${name}_test)
    ringmaster_test_program(${target} ${name}_test.cpp)
    target_link_libraries(${target} PRIVATE ringmaster_tidy ringmaster_paths Qt6::Test)
    add_test(NAME ${target} COMMAND ${target})
    set_tests_properties(${target} PROPERTIES LABELS unit TIMEOUT 120 SKIP_RETURN_CODE 77)
    add_dependencies(unit_tests ${target})
endforeach()

# It looks at what these programs link.
add_dependencies(tidy_tree_test ringnode ringctl)
