# What "cmake --install" installs. Each component is one Debian package; see README.md.
include(GNUInstallDirs)
set(share "${CMAKE_INSTALL_DATADIR}")

# install_printed(COMPONENT FILE ARGUMENT...): installs what ringctl prints for the arguments as FILE.
function(install_printed component file)
    cmake_path(GET file PARENT_PATH folder)
    set(printed "${CMAKE_CURRENT_BINARY_DIR}/${file}")
    file(MAKE_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}/${folder}")
    list(JOIN ARGN " " arguments)
    install(CODE "execute_process(COMMAND \"$<TARGET_FILE:ringctl>\" ${arguments} OUTPUT_FILE \"${printed}\"
        COMMAND_ERROR_IS_FATAL ANY)" COMPONENT ${component})
    install(FILES "${printed}" DESTINATION "${share}/${folder}" COMPONENT ${component})
endfunction()

install(TARGETS ringctl COMPONENT ringctl)
install_printed(ringctl man/man1/ringctl.1 manual)
install_printed(ringctl bash-completion/completions/ringctl completion bash)
install_printed(ringctl zsh/vendor-completions/_ringctl completion zsh)
install_printed(ringctl fish/vendor_completions.d/ringctl.fish completion fish)
install(DIRECTORY haproxy nginx DESTINATION "${share}/ringmaster" COMPONENT ringctl)
# The manual comes with ringctl, which servers and desktops both have.
install(CODE "
    set(resources \"${CMAKE_SOURCE_DIR}/resources\")
    set(destination \"\${CMAKE_INSTALL_PREFIX}/${share}/doc/ringctl\")
    include(\"${CMAKE_CURRENT_SOURCE_DIR}/install_manual.cmake\")" COMPONENT ringctl)

install(TARGETS ringnode COMPONENT ringnode-core)
install_printed(ringnode-core man/man1/ringnode.1 manual ringnode)
# Bash and fish look for a file with the name of the command.
install_printed(ringnode-core bash-completion/completions/ringnode completion bash)
install_printed(ringnode-core fish/vendor_completions.d/ringnode.fish completion fish)

set(window COMPONENT ringmaster)
install(TARGETS ringmaster ${window})
install(FILES desktop/ringmaster.1 DESTINATION "${share}/man/man1" ${window})
install(FILES desktop/ringmaster.desktop DESTINATION "${share}/applications" ${window})
install(FILES desktop/example.ringmaster.ringmaster.metainfo.xml DESTINATION "${share}/metainfo" ${window})
install(FILES ../resources/images/icon.svg DESTINATION "${share}/icons/hicolor/scalable/apps" RENAME ringmaster.svg ${window})
install(FILES ../resources/images/icon.png DESTINATION "${share}/icons/hicolor/256x256/apps" RENAME ringmaster.png ${window})

# The service is installed only on request, because it overwrites files in /etc. Its units expect the prefix /usr.
set(service COMPONENT ringnode EXCLUDE_FROM_ALL)
set(units /lib/systemd/system)
install(PROGRAMS node-per-core DESTINATION libexec/ringmaster ${service})
foreach(unit ringnode.service ringnode@.service ringmaster-backup.service)
    install(FILES systemd/${unit} DESTINATION ${units} ${service})
    install(FILES systemd/10-sandbox.conf DESTINATION ${units}/${unit}.d ${service})
endforeach()
foreach(unit ringnode.service ringnode@.service)
    install(FILES systemd/10-supervision.conf DESTINATION ${units}/${unit}.d ${service})
endforeach()
install(FILES systemd/ringmaster-backup.timer DESTINATION ${units} ${service})
install(FILES systemd/sysusers.conf DESTINATION lib/sysusers.d RENAME ringnode.conf ${service})
install(FILES systemd/tmpfiles.conf DESTINATION lib/tmpfiles.d RENAME ringnode.conf ${service})
install(FILES systemd/ringnode.conf systemd/node-per-core.env DESTINATION /etc/ringmaster ${service})
install(FILES systemd/backup.env DESTINATION /etc/ringmaster PERMISSIONS OWNER_READ OWNER_WRITE ${service})
