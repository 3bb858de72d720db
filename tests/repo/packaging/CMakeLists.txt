# Packages are made of the programs as released.
if(NOT RINGMASTER_SANITIZE)
    add_test(NAME packaging_deb_test
        COMMAND "${report_skips}" "${CMAKE_CURRENT_SOURCE_DIR}/deb_test" "${CMAKE_BINARY_DIR}")
    set_tests_properties(packaging_deb_test PROPERTIES LABELS slow TIMEOUT 900 SKIP_RETURN_CODE 77 COST 100)
endif()

if(CCACHE AND CMAKE_EXPORT_COMPILE_COMMANDS AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    ringmaster_python_test(packaging_compiler_cache_test compiler_cache_test.py unit)
endif()
ringmaster_python_test(packaging_lint_test lint_test.py slow)
ringmaster_python_test(packaging_train_test train_test.py slow)
ringmaster_python_test(packaging_report_skips_test report_skips_test.py unit)
