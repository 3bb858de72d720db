# cmake -DSOURCE=folder -DVERSION=version -DOUTPUT=file -P name_build.cmake
# Writes the definitions of nodecore/base/build.h. An unchanged file keeps its date.
if(EXISTS "${SOURCE}/.git")
    execute_process(COMMAND git describe --always --abbrev=8 --dirty=-modified --exclude=*
        WORKING_DIRECTORY "${SOURCE}" OUTPUT_VARIABLE BUILD OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
if("${BUILD}" STREQUAL "")
    set(BUILD unknown)
endif()
set(MARK "@(#)")
configure_file("${SOURCE}/nodecore/base/build.cpp.in" "${OUTPUT}" @ONLY)
