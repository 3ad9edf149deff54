# hactl: high availability for virtual machines on plain Linux hosts.
cmake_minimum_required(VERSION 3.25)
project(hactl VERSION 1.1.0 LANGUAGES C)

set(CMAKE_C_STANDARD 11)
set(CMAKE_C_EXTENSIONS ON)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
include(GNUInstallDirs)
include(cmake/options.cmake)
include(cmake/dependencies.cmake)
include(cmake/library.cmake)

add_subdirectory(proto)
add_subdirectory(agent)
add_subdirectory(quorum)
add_subdirectory(resource-agents)
if(HACTL_TESTS)
    enable_testing()
    add_subdirectory(tests)
endif()
add_subdirectory(docs)
add_subdirectory(packaging)

include(cmake/targets.cmake)
