# The functions that declare tests.

# Another Python on the PATH would not see Debian's libraries.
find_program(python python3 HINTS /usr/bin)
if(NOT python)
    set(python /usr/bin/python3) # packaging/test installs it
endif()

set(ringmaster_programs ringnode ringctl ringmaster)

set(test_environment "QT_QPA_PLATFORM=offscreen;QT_LOGGING_RULES=qt.qpa.*=false")
# The window must neither read nor change the settings of the person who runs the tests.
list(APPEND test_environment "XDG_CONFIG_HOME=${CMAKE_BINARY_DIR}/tests/config")
if(RINGMASTER_SANITIZE MATCHES "address")
    list(APPEND test_environment "LSAN_OPTIONS=suppressions=${CMAKE_CURRENT_LIST_DIR}/support/lsan.supp")
elseif(RINGMASTER_SANITIZE STREQUAL "thread")
    list(APPEND test_environment
        "TSAN_OPTIONS=suppressions=${CMAKE_CURRENT_LIST_DIR}/support/tsan.supp die_after_fork=0 halt_on_error=1")
endif()

# ringmaster_test(NAME COMMAND word... LABELS label... NEEDS target...): a test, and a target of the same name that
# builds what the test needs. labels.cmake adds labels by the test's name.
function(ringmaster_test name)
    cmake_parse_arguments(ARG "" "" "COMMAND;LABELS;NEEDS" ${ARGN})
    add_custom_target(${name})
    add_dependencies(${name} ${ARG_NEEDS})
    ringmaster_labels_of(${name} labels)
    list(APPEND labels ${ARG_LABELS})
    add_test(NAME ${name} COMMAND "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/support/report_skips" ${ARG_COMMAND})
    set_tests_properties(${name} PROPERTIES LABELS "${labels}" TIMEOUT 900 SKIP_RETURN_CODE 77
        ENVIRONMENT "${test_environment}")
    ringmaster_schedule(${name} ${labels})
    if("long" IN_LIST labels)
        set_tests_properties(${name} PROPERTIES TIMEOUT 1800)
    elseif("unit" IN_LIST labels)
        set_tests_properties(${name} PROPERTIES TIMEOUT 300)
    endif()
    # Qt 6.4 can apply its limit for a function to all functions of a test together.
    get_test_property(${name} TIMEOUT seconds)
    math(EXPR milliseconds "(${seconds} - 20) * 1000")
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=${milliseconds})
endfunction()

# ringmaster_python_test(NAME SCRIPT LABELS [ARGUMENT...]): a script of unittest. RINGMASTER_BIN_DIR names the programs.
function(ringmaster_python_test name script labels)
    ringmaster_test(${name} COMMAND ${python} -B "${CMAKE_CURRENT_SOURCE_DIR}/${script}" ${ARGN}
        LABELS ${labels} NEEDS ${ringmaster_programs})
    set_tests_properties(${name} PROPERTIES FAIL_REGULAR_EXPRESSION "OK \\(skipped=")
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT "RINGMASTER_BIN_DIR=${CMAKE_BINARY_DIR}/bin")
endfunction()

# ringmaster_suite_name(PATH VARIABLE): tests/unit/engine/ring/hash_ring_test.cpp is ring_hash_ring_test, and
# tests/cluster/dialects/rails_test.cpp is cluster_dialects_rails_test.
function(ringmaster_suite_name path variable)
    string(REGEX REPLACE "^tests/(.*)\\.cpp$" "\\1" name "${path}")
    string(REGEX REPLACE "^(unit|repo)/(.*/)?([^/]*/[^/]*)$" "\\3" name "${name}")
    string(REGEX REPLACE "^sim/.*/" "sim/" name "${name}")
    string(REGEX REPLACE "_fuzz$" "" name "${name}")
    string(REPLACE "/" "_" name "${name}")
    set(${variable} ${name} PARENT_SCOPE)
endfunction()

# ringmaster_suites(NAME FILES glob... LABELS label... [HEADERS set] [USES library...] [NEEDS target...])
# Compiles the files as one unit into the program NAME_suites. Each file is a test and a process of its own, started
# through the link tests/SUITE in the build folder. Globs include subfolders, and skip the files of earlier calls.
function(ringmaster_suites name)
    cmake_parse_arguments(ARG "" "HEADERS" "FILES;LABELS;USES;NEEDS" HEADERS tests ${ARGN})
    set(program ${name}_suites)
    file(GLOB_RECURSE paths CONFIGURE_DEPENDS RELATIVE "${CMAKE_SOURCE_DIR}" ${ARG_FILES})
    set(lines)
    foreach(path IN LISTS paths)
        ringmaster_suite_name(${path} suite)
        get_property(owner GLOBAL PROPERTY RINGMASTER_FILE_OF_${suite})
        if(owner STREQUAL path OR suite IN_LIST left_out_tests)
            continue()
        endif()
        set_property(GLOBAL PROPERTY RINGMASTER_FILE_OF_${suite} ${path})
        list(APPEND lines "${path} ${suite}")
        set(command "${CMAKE_BINARY_DIR}/tests/${suite}")
        file(CREATE_LINK ${program} "${command}" SYMBOLIC)
        if(suite MATCHES "^fuzz_(.*)")
            list(APPEND command "${CMAKE_SOURCE_DIR}/tests/fuzz/corpus/${CMAKE_MATCH_1}")
        endif()
        ringmaster_test(${suite} COMMAND ${command} LABELS ${ARG_LABELS} NEEDS ${program} ${ARG_NEEDS})
    endforeach()
    add_executable(${program})
    ringmaster_add_unit(${program} ${program} ${lines})
    # Optimising the tests' own code would take longer than running it.
    ringmaster_precompiled(${program} ${ARG_HEADERS} UNOPTIMISED)
    target_link_libraries(${program} PRIVATE ${ARG_USES} ringmaster_test_support)
    set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
endfunction()
