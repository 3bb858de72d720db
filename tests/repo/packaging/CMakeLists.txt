# Packages are made of the programs as released.
if(NOT RINGMASTER_SANITIZE)
    ringmaster_test(packaging_deb_test COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/deb_test" "${CMAKE_BINARY_DIR}"
        LABELS slow NEEDS ${ringmaster_programs})
    foreach(kind image portable)
        ringmaster_python_test(packaging_${kind}_test ${kind}_test.py slow)
        add_dependencies(packaging_${kind}_test ringpack)
    endforeach()
endif()

if(CCACHE AND CMAKE_EXPORT_COMPILE_COMMANDS)
    ringmaster_python_test(packaging_compiler_cache_test compiler_cache_test.py unit)
endif()
ringmaster_python_test(packaging_lint_test lint_test.py slow)
ringmaster_python_test(packaging_train_test train_test.py slow)
ringmaster_python_test(packaging_report_skips_test report_skips_test.py unit)
ringmaster_python_test(packaging_scripts_test scripts_test.py unit)
