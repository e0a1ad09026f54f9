# Makes a build without a preset as short as that of the preset `quick`, in all that its user has left open.
# Nothing goes into the cache, so a later choice wins too.

# Without a build type, the compiler would not optimise. Flags that come later override these.
if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES AND NOT MSVC)
    string(PREPEND CMAKE_CXX_FLAGS "-O1 -DNDEBUG ")
endif()

# A build with debug information is for work on the sources, where a change should compile one file.
string(TOUPPER "${CMAKE_BUILD_TYPE}" build_type)
if(NOT DEFINED CMAKE_UNITY_BUILD AND NOT CMAKE_CONFIGURATION_TYPES AND NOT build_type MATCHES "DEB")
    set(CMAKE_UNITY_BUILD ON)
    set(builds_programs_first ON)
endif()
