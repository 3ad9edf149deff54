# Man pages, the manual, and the schemas of what hactl --json prints.
install(FILES man/hactl.8 man/hactld.8 man/hactl-qdiskd.8 man/hactl-alertd.8 DESTINATION ${CMAKE_INSTALL_MANDIR}/man8)
install(FILES man/hactl-sim.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES man/hactl.conf.5 DESTINATION ${CMAKE_INSTALL_MANDIR}/man5)
install(FILES man/ocf_hactl_vm.7 DESTINATION ${CMAKE_INSTALL_MANDIR}/man7)

file(GLOB_RECURSE manual_sources CONFIGURE_DEPENDS *.md *.png *.svg *.json *.py *.conf *.html *.css *.js)
set(outside README.md HACKING.md tests/lab/README.md packaging/debian/changelog)
list(TRANSFORM outside PREPEND ${PROJECT_SOURCE_DIR}/)
add_custom_command(OUTPUT manual.stamp
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/html/build $<$<NOT:$<BOOL:${HACTL_HTML}>>:--no-html> ${CMAKE_CURRENT_BINARY_DIR}
    COMMAND ${CMAKE_COMMAND} -E touch manual.stamp
    DEPENDS html/build ${manual_sources} ${outside}
    COMMENT "Building the manual" COMMAND_EXPAND_LISTS VERBATIM)
add_custom_target(manual ALL DEPENDS manual.stamp)

# Messages and --help name these pages (HACTL_DOC_DIR).
install(DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/markdown/ DESTINATION ${CMAKE_INSTALL_DOCDIR})
if(HACTL_HTML)
    install(DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/html DESTINATION ${CMAKE_INSTALL_DOCDIR})
    # Cockpit serves only its own packages. It ignores this link on a host that leaves out /usr/share/doc.
    file(RELATIVE_PATH html ${CMAKE_INSTALL_FULL_DATADIR}/cockpit ${CMAKE_INSTALL_FULL_DOCDIR}/html)
    file(CREATE_LINK ${html} ${CMAKE_CURRENT_BINARY_DIR}/hactl-manual SYMBOLIC)
    install(FILES ${CMAKE_CURRENT_BINARY_DIR}/hactl-manual DESTINATION ${CMAKE_INSTALL_DATADIR}/cockpit)
endif()
