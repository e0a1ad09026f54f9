# On Linux, clang uses the standard library of the system's GCC, which may be too old. If a newer GCC is in the PATH,
# this gives clang that one's library instead. tests/build/compile_flags.py does the same for the checks of the sources.

# Sets the variable to the folder of the GCC installation that a compiler uses.
function(flotilla_gcc_folder variable) # the command of the compiler follows
    execute_process(COMMAND ${ARGN} -print-libgcc-file-name OUTPUT_VARIABLE file OUTPUT_STRIP_TRAILING_WHITESPACE
        ERROR_QUIET)
    cmake_path(GET file PARENT_PATH folder)
    set(${variable} "${folder}" PARENT_SCOPE)
endfunction()

block(PROPAGATE CMAKE_CXX_FLAGS CMAKE_BUILD_RPATH)
    flotilla_gcc_folder(own "${CMAKE_CXX_COMPILER}")
    cmake_path(GET own FILENAME own_version)
    foreach(gcc IN ITEMS g++-16 g++)
        flotilla_gcc_folder(folder ${gcc})
        cmake_path(GET folder FILENAME version)
        if(own_version VERSION_LESS 16 AND version VERSION_GREATER_EQUAL 16)
            # clang takes that GCC's linker too. Without --sysroot, conda's would not find the system's libraries.
            string(APPEND CMAKE_CXX_FLAGS " \"--gcc-install-dir=${folder}\" --sysroot=/")
            # The programs need that library when they run, too.
            execute_process(COMMAND ${gcc} -print-file-name=libstdc++.so OUTPUT_VARIABLE library
                OUTPUT_STRIP_TRAILING_WHITESPACE)
            file(REAL_PATH "${library}" library)
            cmake_path(GET library PARENT_PATH libraries)
            list(APPEND CMAKE_BUILD_RPATH "${libraries}")
            break()
        endif()
    endforeach()
endblock()
