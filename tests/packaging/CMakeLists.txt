# Packages are made of the programs as released.
if(NOT RINGMASTER_SANITIZE)
    add_test(NAME packaging_deb_test COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/deb_test" "${CMAKE_BINARY_DIR}")
    set_tests_properties(packaging_deb_test PROPERTIES LABELS slow TIMEOUT 900 SKIP_RETURN_CODE 77 COST 100)
endif()
