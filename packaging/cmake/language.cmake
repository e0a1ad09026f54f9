# The language and the least compiler, for Flotilla and for the probe.

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and a scanned file cannot join a unity build
set(CMAKE_CXX_EXTENSIONS OFF)

# Qt for Windows comes with its own MinGW. A cross build and a Flatpak take the compiler that they are offered.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16
    AND NOT MINGW AND NOT CMAKE_CROSSCOMPILING AND NOT DEFINED ENV{FLATPAK_ID})
    message(FATAL_ERROR "Flotilla needs GCC 16 or later, but ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}. "
        "Name a newer compiler in CXX and configure with --fresh, or let packaging/run.sh get one.")
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND LINUX AND NOT CMAKE_CROSSCOMPILING)
    include("${CMAKE_CURRENT_LIST_DIR}/clang_library.cmake")
endif()
