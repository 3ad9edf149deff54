add_test(NAME lint.new-files COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint --tidy ${PROJECT_BINARY_DIR})
set_tests_properties(lint.new-files PROPERTIES LABELS style SKIP_RETURN_CODE 77 TIMEOUT 1200)

foreach(dir unit sim fuzz lab ra bench page)
    if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${dir}/CMakeLists.txt)
        add_subdirectory(${dir})
    endif()
endforeach()
