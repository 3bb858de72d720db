# SPDX-License-Identifier: GPL-3.0-or-later
# Usage: cmake -Dresources=FOLDER -Ddestination=FOLDER -P install_manual.cmake
# Installs the manual with the pictures, clients, examples and stories that it links to. The source is not installed,
# so links into the source become plain text. DESTDIR applies as usual.

foreach(folder images/charts images/screenshots clients stories)
    if(EXISTS "${resources}/${folder}")
        file(INSTALL "${resources}/${folder}/" DESTINATION "${destination}/${folder}" USE_SOURCE_PERMISSIONS
            PATTERN build EXCLUDE PATTERN "*.egg-info" EXCLUDE PATTERN "*.whl" EXCLUDE PATTERN "*.tgz" EXCLUDE
            PATTERN "*.qrc" EXCLUDE PATTERN __pycache__ EXCLUDE PATTERN failover.gif EXCLUDE) # only the README has the film
    endif()
endforeach()

# Some examples are symbolic links into clients/. They become files, so that a copy of the folder works by itself.
file(GLOB examples "${resources}/examples/*.py" "${resources}/examples/*.mjs")
foreach(example IN LISTS examples)
    get_filename_component(name "${example}" NAME)
    get_filename_component(content "${example}" REALPATH)
    file(INSTALL DESTINATION "${destination}/examples" TYPE FILE RENAME "${name}" USE_SOURCE_PERMISSIONS FILES "${content}")
endforeach()
file(INSTALL "${resources}/manual" DESTINATION "${destination}")

file(GLOB_RECURSE pages RELATIVE "${resources}" "${resources}/manual/*.md")
foreach(page IN LISTS pages)
    # A link leaves resources/ if it climbs once for each part of the page's path.
    string(REGEX REPLACE "[^/]+" "[.][.]" to_top "${page}")
    set(into_source "\\(${to_top}/([^)#]*)[^)]*\\)")
    file(READ "${resources}/${page}" text)
    string(REGEX REPLACE "\\[(`[^]`]*`)\\]${into_source}" "\\1" text "${text}")
    string(REGEX REPLACE "\\[([^][]*)\\]${into_source}" "\\1 (`\\2` in the source)" text "${text}")
    file(WRITE "$ENV{DESTDIR}${destination}/${page}" "${text}")
endforeach()
