# A tiny program that uses Qt as Flotilla does. ../configure.cmake tries each Qt with it.
cmake_minimum_required(VERSION 3.25)
project(Probe LANGUAGES CXX)

set(CMAKE_BUILD_TYPE Release) # with Microsoft's compiler, it selects the libraries of Qt
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
find_package(Qt6 6.4.2 REQUIRED COMPONENTS Core Gui LinguistTools Network Sql Svg Test Widgets)
add_executable(probe probe.cpp)
target_link_libraries(probe PRIVATE Qt6::Network Qt6::Sql Qt6::Svg Qt6::Widgets)
