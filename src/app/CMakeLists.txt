# The folders cli, serve and bench belong to flotilla-cli. Of the other files, those whose name does not say otherwise
# belong to both programs, and to the tests.
flotilla_glob(shared_sources . *.cpp *.h)
flotilla_glob(cli_sources . cli/*.cpp cli/*.h serve/*.cpp serve/*.h)
flotilla_glob(bench_sources bench bench*)
flotilla_glob(no_bench_sources bench no_bench.cpp)
flotilla_glob(window_sources . main_gui.cpp window_*)
flotilla_glob(browser_sources . browser_*)
list(REMOVE_ITEM shared_sources ${window_sources} ${browser_sources})

add_library(flotilla_app STATIC ${shared_sources})
target_link_libraries(flotilla_app PUBLIC flotilla_run $<$<PLATFORM_ID:Darwin>:objc>)

qt_add_executable(flotilla-cli ${cli_sources})
target_link_libraries(flotilla-cli PRIVATE flotilla_app flotilla_picture flotilla_texts)
if(EMSCRIPTEN)
    target_sources(flotilla-cli PRIVATE ${no_bench_sources})
else()
    target_sources(flotilla-cli PRIVATE ${bench_sources})
    target_compile_definitions(flotilla-cli PRIVATE $<$<BOOL:${FLOTILLA_WHOLE_ENGINE}>:FLOTILLA_WHOLE_ENGINE>)
endif()

# Only `serve` edits lines, so a build without libedit lacks nothing else.
if(UNIX AND NOT CMAKE_CROSSCOMPILING)
    include("${CMAKE_SOURCE_DIR}/packaging/cmake/libedit.cmake")
endif()
if(LIBEDIT_FITS)
    set_source_files_properties(serve/line_editor.cpp PROPERTIES COMPILE_DEFINITIONS FLOTILLA_LIBEDIT)
    target_include_directories(flotilla-cli SYSTEM PRIVATE "${LIBEDIT_INCLUDE_DIR}")
    target_link_libraries(flotilla-cli PRIVATE "${LIBEDIT_LIBRARY}")
elseif(UNIX AND NOT EMSCRIPTEN)
    message(STATUS "libedit is missing or too old: flotilla-cli serve will have no cursor keys and no history")
endif()
# termios.h defines macros such as `ECHO`.
set_source_files_properties(serve/key_reader.cpp serve/line_editor.cpp serve/raw_terminal.cpp
    PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

qt_add_executable(flotilla WIN32 ${window_sources} bench/bench_workload.cpp)
target_compile_definitions(flotilla PRIVATE FLOTILLA_HOMEPAGE="${FLOTILLA_HOMEPAGE}")
target_link_libraries(flotilla PRIVATE flotilla_gui flotilla_app flotilla_resources flotilla_texts)
if(EMSCRIPTEN)
    target_sources(flotilla PRIVATE ${browser_sources})
    target_link_options(flotilla PRIVATE -Wl,--wrap=FT_Get_Char_Index) # for browser_font.cpp
endif()

if(WIN32)
    target_link_libraries(flotilla-cli PRIVATE ws2_32)
    # The headers of Windows define macros such as `small` and `near`.
    set_source_files_properties(bench/bench_limits.cpp bench/bench_workload.cpp
        PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    target_sources(flotilla-cli PRIVATE "${CMAKE_SOURCE_DIR}/packaging/windows/flotilla.rc")
    target_sources(flotilla PRIVATE "${CMAKE_SOURCE_DIR}/packaging/windows/flotilla.rc")
endif()
