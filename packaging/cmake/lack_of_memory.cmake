# Says so if a build has failed for lack of memory. A compiler that the system has killed does not know why.
# Usage: cmake -DLOG=<what the build has printed> -P lack_of_memory.cmake

cmake_minimum_required(VERSION 4.4)

file(READ "${LOG}" log)
set(killed "Killed signal terminated program|: Killed|\nKilled|terminated with signal 9|FAILED: \\[code=137\\]")
set(refused "out of memory|memory exhausted|Cannot allocate memory|out of heap space")
if(log MATCHES "${killed}|${refused}")
    message("
The compiler was killed or got no memory: most likely, this computer ran out of memory. A build needs 4 GB.
Close other programs, or give the container or virtual machine more. Then run this command again; it goes on where it
has stopped. With the variable CMAKE_BUILD_PARALLEL_LEVEL=1, only one compiler runs at a time.")
endif()
