# Names the tests that were skipped for want of something that can be installed. With FLOTILLA_NO_SKIPS in the
# environment, that is a failure. A test that does not apply, such as one for another system, is not named.
# Usage: cmake -DREPORT=<file of ctest --output-junit> -P skips.cmake

cmake_minimum_required(VERSION 4.4)

if(NOT EXISTS "${REPORT}") # ctest has only listed its tests
    return()
endif()
file(READ "${REPORT}" report)
string(REPLACE "&quot;" "\"" report "${report}")
string(REGEX REPLACE "[][;\\]" "," report "${report}") # they have a meaning in lists
string(REPLACE "<testcase " ";" cases "${report}")

set(skips "")
foreach(case IN LISTS cases)
    if(NOT case MATCHES "^name=\"([^\"]*)\"")
        continue()
    endif()
    set(test "${CMAKE_MATCH_1}")
    if(case MATCHES "<skipped message=\"SKIP_")
        string(REGEX MATCH "([^\n>]*)\n*</system-out>" last_line "${case}")
        list(APPEND skips "${test}: ${CMAKE_MATCH_1}")
    endif()
    string(REGEX MATCHALL "SKIP   : [^\n<]*" lines "${case}")
    list(FILTER lines INCLUDE REGEX "is not installed|There is no program") # the second is Flotilla's own message
    list(TRANSFORM lines REPLACE "SKIP   : [^(]*::" "${test}: ")
    list(APPEND skips ${lines})
endforeach()

if(skips)
    list(JOIN skips "\n    " text)
    message("Skipped, because something is missing:\n    ${text}")
    list(FILTER skips EXCLUDE REGEX "this clone has no history") # no installation would mend that
    if(skips AND NOT "$ENV{FLOTILLA_NO_SKIPS}" STREQUAL "")
        message(FATAL_ERROR "With FLOTILLA_NO_SKIPS, as in CI, a skipped test is a failure.")
    endif()
endif()
