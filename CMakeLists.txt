cmake_minimum_required(VERSION 3.25)

project(Flotilla VERSION 0.2.0 LANGUAGES CXX
    DESCRIPTION "Raft at work on real sockets, in time that you own")

option(FLOTILLA_WARNINGS "The compiler warns; without, it is a little quicker" ON)
option(FLOTILLA_WERROR "Warnings are errors" ON)
option(FLOTILLA_LARGE_UNITS
    "Many source files are compiled as one: all are built in a fraction of the time, a change takes longer" OFF)
set(FLOTILLA_HOMEPAGE "" CACHE STRING
    "Address of a published page of Flotilla, for the packages and for copied links; empty: there is none")
if(FLOTILLA_HOMEPAGE STREQUAL "https://flotilla.example") # older build folders have this placeholder in their cache
    set_property(CACHE FLOTILLA_HOMEPAGE PROPERTY VALUE "")
endif()
set(FLOTILLA_SANITIZE "" CACHE STRING "Sanitizers for every target: \"address,undefined\" or \"thread\"")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
# -O1, not CMake's -O3: it builds in half the time. src/CMakeLists.txt adjusts it by layer.
string(REPLACE "-O3" "-O1" CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")

find_package(Qt6 6.4.2 REQUIRED COMPONENTS Core Gui Network PrintSupport Sql Svg Test Widgets)
qt_standard_project_setup()
set(CMAKE_AUTOMOC OFF) # src/CMakeLists.txt calls moc and uic itself, which takes a fraction of the time
set(CMAKE_AUTOUIC OFF)
find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    set(CMAKE_CXX_COMPILER_LAUNCHER "${CCACHE}")
endif()

# Parsed once a target instead of once a file. The dev preset does without, so that every file is seen
# to include what it uses.
set(standard_headers <algorithm> <functional> <map> <memory> <optional> <set> <string> <variant>
    <vector>)

add_subdirectory(resources)
add_subdirectory(src)
include(packaging/install.cmake)

include(CTest)
if(BUILD_TESTING)
    add_subdirectory(tests)
endif()
