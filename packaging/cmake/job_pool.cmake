# Runs a compiler as soon as fewer than JOBS others run. Make has no job pool, and `make -j` starts all units at once.
# Usage: cmake -DJOBS=NUMBER -DLOCKS=FOLDER -P job_pool.cmake -- COMMAND [ARGUMENT ..]

cmake_minimum_required(VERSION 4.4)

# The system releases a lock when its process ends, however it ends. A folder that cannot be locked limits nothing.
function(wait_for_turn)
    file(LOCK "${LOCKS}/queue" GUARD FUNCTION RESULT_VARIABLE result) # only the first in the queue polls
    while(result STREQUAL "0" OR result MATCHES "Timeout")
        foreach(job RANGE 1 ${JOBS})
            file(LOCK "${LOCKS}/${job}" GUARD PROCESS TIMEOUT 0 RESULT_VARIABLE result)
            if(NOT result MATCHES "Timeout")
                return()
            endif()
        endforeach()
        execute_process(COMMAND "${CMAKE_COMMAND}" -E sleep 0.5)
    endwhile()
endfunction()

# A list would split an argument at a semicolon, and join those between brackets.
set(command "")
foreach(index RANGE ${CMAKE_ARGC})
    if(is_command AND index LESS CMAKE_ARGC)
        string(APPEND command " \"\${CMAKE_ARGV${index}}\"")
    elseif(CMAKE_ARGV${index} STREQUAL "--")
        set(is_command ON)
    endif()
endforeach()

wait_for_turn()
cmake_language(EVAL CODE "execute_process(COMMAND ${command} RESULT_VARIABLE result)")
if(NOT result STREQUAL "0")
    message(FATAL_ERROR "The compiler has failed: ${result}")
endif()
