# Compiles for Windows with the MinGW of tests/build/conda.sh. Programs that the build or ctest starts run under wine.

set(CMAKE_SYSTEM_NAME Windows)
set(CMAKE_SYSTEM_PROCESSOR x86_64)
set(triplet x86_64-w64-mingw32)
cmake_path(SET mingw NORMALIZE "${CMAKE_CURRENT_LIST_DIR}/../../../build/conda/windows")
set(CMAKE_C_COMPILER "${mingw}/bin/${triplet}-gcc")
set(CMAKE_CXX_COMPILER "${mingw}/bin/${triplet}-g++")
set(CMAKE_RC_COMPILER "${mingw}/bin/${triplet}-windres")
# Two tests call clock_gettime(). It is in winpthreads, whose DLL does not come with this compiler.
set(CMAKE_EXE_LINKER_FLAGS_INIT "-Wl,--undefined=clock_gettime -l:libwinpthread.a")
set(CMAKE_CROSSCOMPILING_EMULATOR "${CMAKE_CURRENT_LIST_DIR}/wine.sh")

# Libraries come from these folders, programs from this system.
cmake_path(SET qt NORMALIZE "${CMAKE_CURRENT_LIST_DIR}/../../../build/windows/qt")
set(CMAKE_FIND_ROOT_PATH "${mingw}/${triplet}/sysroot" "${qt}")
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)

# Qt's tools (moc, uic, rcc, lrelease) have to be of the same version as the Qt for Windows.
set(QT_HOST_PATH /usr)
file(GLOB QT_HOST_PATH_CMAKE_DIR /usr/lib/*/cmake/Qt6)
cmake_path(GET QT_HOST_PATH_CMAKE_DIR PARENT_PATH QT_HOST_PATH_CMAKE_DIR)
set(Qt6LinguistTools_DIR "${QT_HOST_PATH_CMAKE_DIR}/Qt6LinguistTools")
