foreach(folder core wire base state mount definition image local probe hook migrate setup health manifest io disk sensor check
        cli job ops commands daemon guest alertd sim cockpit)
    add_subdirectory(${folder})
endforeach()

add_executable(hactld hactld.c)
target_link_libraries(hactld PRIVATE ha_daemon)
install(TARGETS hactld RUNTIME DESTINATION ${CMAKE_INSTALL_SBINDIR})
