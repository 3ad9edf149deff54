# hactl: high availability for virtual machines on plain Linux hosts.
cmake_minimum_required(VERSION 4.4)
project(hactl VERSION 1.1.0 LANGUAGES C)

if(NOT CMAKE_C_COMPILER_ID STREQUAL GNU OR CMAKE_C_COMPILER_VERSION VERSION_LESS 16)
    message(FATAL_ERROR "hactl needs GCC 16 or later, but ${CMAKE_C_COMPILER} is ${CMAKE_C_COMPILER_ID} "
        "${CMAKE_C_COMPILER_VERSION}. Remove the build directory, and set CC to a newer GCC.")
endif()

set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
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
