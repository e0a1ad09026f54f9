# A tiny program that uses Qt as Flotilla does. ../configure.cmake tries each Qt with it.
cmake_minimum_required(VERSION 4.4)
project(Probe LANGUAGES CXX)

set(CMAKE_BUILD_TYPE Release) # with Microsoft's compiler, it selects the libraries of Qt
include(../language.cmake)
find_package(Qt6 6.4.2 REQUIRED COMPONENTS Core Gui LinguistTools Network Sql Svg Test Widgets)
add_executable(probe probe.cpp)
target_link_libraries(probe PRIVATE Qt6::Network Qt6::Sql Qt6::Svg Qt6::Widgets)
