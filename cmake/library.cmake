# ha_library(NAME [FOLDERS subfolder...] [EXCEPT file...] [USES library...])
# One folder is one static library: it has every .c file of the current folder and of FOLDERS. EXCEPT names the files
# with a main(). HACKING.md says what belongs in each folder.
function(ha_library name)
    cmake_parse_arguments(PARSE_ARGV 1 ARG "" "" "FOLDERS;EXCEPT;USES")
    list(TRANSFORM ARG_FOLDERS APPEND /*.c)
    file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.c ${ARG_FOLDERS})
    list(REMOVE_ITEM sources ${ARG_EXCEPT})
    add_library(${name} STATIC ${sources})
    target_link_libraries(${name} PUBLIC ${ARG_USES})
endfunction()
