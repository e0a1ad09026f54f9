# flotilla_check_folder(PATH): ends with an error if CMake, Ninja or Qt's resource compiler cannot work in that path.
function(flotilla_check_folder path)
    set(parts "${path};end") # in a list, a bracket without its partner hides the separator
    list(LENGTH parts count)
    if(path MATCHES "[;&#|<>\"]")
        set(fault "the character ${CMAKE_MATCH_0}")
    elseif(NOT count EQUAL 2)
        set(fault "a bracket without its partner")
    else()
        return()
    endif()
    message(FATAL_ERROR "Flotilla cannot be built in ${path}, since that path has ${fault}. Rename the folder, and \
run this command again.")
endfunction()
