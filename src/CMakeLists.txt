# Static libraries of one or more folders each. tests/build/layers.cmake checks which folder includes which.

add_library(flotilla_settings INTERFACE)
target_include_directories(flotilla_settings INTERFACE "${CMAKE_CURRENT_SOURCE_DIR}")
target_compile_definitions(flotilla_settings INTERFACE
    QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_KEYWORDS QT_NO_FOREACH
    QT_DISABLE_DEPRECATED_BEFORE=0x060400
    FLOTILLA_VERSION="${PROJECT_VERSION}")
if(MSVC)
    target_compile_options(flotilla_settings INTERFACE /W4 $<$<BOOL:${FLOTILLA_WERROR}>:/WX>)
else()
    target_compile_options(flotilla_settings INTERFACE
        -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion -Wnon-virtual-dtor
        -Woverloaded-virtual $<$<BOOL:${FLOTILLA_WERROR}>:-Werror>
        # g++ sees uninitialized members in a std::variant that is moved, and overflows in std::sort of a short array.
        # Its older versions see them in "text" + std::string too. clang-tidy and the sanitizers look for the real ones.
        "$<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized;-Wno-array-bounds>"
        "$<$<CXX_COMPILER_ID:GNU>:-Wno-restrict;-Wno-stringop-overflow;-Wno-stringop-overread>")
endif()
if(MSVC)
    target_compile_options(flotilla_settings INTERFACE /utf-8 /bigobj)
else()
    # __FILE__ is the same wherever the sources lie.
    target_compile_options(flotilla_settings INTERFACE "-fmacro-prefix-map=${CMAKE_SOURCE_DIR}/=")
    # Nothing here throws or catches, and the code for unwinding takes a sixth of the build's time.
    target_compile_options(flotilla_settings INTERFACE -fno-exceptions)
endif()
if(CMAKE_UNITY_BUILD) # g++ collects garbage less often; in kilobytes. More would not fit packaging/cmake/jobs.cmake
    target_compile_options(flotilla_settings INTERFACE $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=400000>)
endif()
if(FLOTILLA_SANITIZE)
    target_compile_options(flotilla_settings INTERFACE
        -fsanitize=${FLOTILLA_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
    target_link_options(flotilla_settings INTERFACE -fsanitize=${FLOTILLA_SANITIZE})
    # The sanitizers see neither an empty optional nor an index between the size and the capacity of a vector.
    target_compile_definitions(flotilla_settings INTERFACE _GLIBCXX_ASSERTIONS)
endif()

# A thread has 512 KB of stack on macOS. Sanitizers enlarge every frame, and a test's own code runs on the main thread.
if(NOT MSVC AND NOT FLOTILLA_SANITIZE)
    add_compile_options(-Wframe-larger-than=65536)
endif()

# flotilla_library(NAME FOLDERS folder .. LINK library ..): a static library of all sources in these folders.
function(flotilla_library name)
    cmake_parse_arguments(PARSE_ARGV 1 ARG "" "" "FOLDERS;LINK")
    add_library(${name} STATIC)
    foreach(folder IN LISTS ARG_FOLDERS)
        flotilla_glob(sources ${folder} RECURSE *.cpp *.h)
        target_sources(${name} PRIVATE ${sources})
    endforeach()
    if(CMAKE_UNITY_BUILD AND NOT CMAKE_CONFIGURATION_TYPES) # moc's output joins the unit, which has read its headers
        set(moc_output "${CMAKE_CURRENT_BINARY_DIR}/${name}_autogen/mocs_compilation.cpp")
        set_source_files_properties("${moc_output}" PROPERTIES GENERATED ON SKIP_AUTOGEN ON)
        target_sources(${name} PRIVATE "${moc_output}")
    endif()
    target_link_libraries(${name} PUBLIC flotilla_settings ${ARG_LINK})
endfunction()

# flotilla_unit(LIBRARY UNIT REGEX): in a unity build, the sources whose paths match are a unit of their own.
function(flotilla_unit library unit regex)
    if(FLOTILLA_SANITIZE MATCHES "address") # rarely rebuilt, and each unit would instrument the same inline functions
        return()
    endif()
    set_target_properties(${library} PROPERTIES UNITY_BUILD_MODE GROUP)
    get_target_property(sources ${library} SOURCES)
    list(FILTER sources INCLUDE REGEX "${regex}")
    set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${unit})
endfunction()

flotilla_library(flotilla_engine FOLDERS ${engine_folders})
if(NOT FLOTILLA_WHOLE_ENGINE)
    flotilla_unit(flotilla_engine core ".")
    flotilla_unit(flotilla_engine explain "/src/explain/(why/)?[^/]*$")
    flotilla_unit(flotilla_engine core_story "/src/model/story/[^/]*$")
    flotilla_unit(flotilla_engine telling "/src/explain/telling/[^/]*$")
    flotilla_unit(flotilla_engine sim "/src/sim/[^/]*$|/src/formats/trace/[^/]*$")
    flotilla_unit(flotilla_engine search "/src/sim/(exhaustive|random|situation)/[^/]*$")
    flotilla_unit(flotilla_engine own_raft "/src/own_raft/([^/]*/)?[^/]*$")
endif()
if(FLOTILLA_SANITIZE) # the tests simulate millions of events, also where the rest is not optimised
    target_compile_options(flotilla_engine PRIVATE -O1)
endif()
if(FLOTILLA_PROFILE STREQUAL "generate")
    target_compile_options(flotilla_engine PRIVATE -fprofile-generate)
    target_link_options(flotilla_engine INTERFACE -fprofile-generate)
elseif(FLOTILLA_PROFILE STREQUAL "use") # code that the training has not run is optimised as without a profile
    target_compile_options(flotilla_engine PRIVATE -fprofile-use -fprofile-partial-training -Wno-missing-profile)
    # An event passes through a hundred small functions. With these limits, the profile decides what is inlined.
    target_compile_options(flotilla_engine PRIVATE -fno-plt
        --param=max-inline-insns-auto=300 --param=max-inline-insns-single=400
        --param=large-function-growth=1000 --param=large-stack-frame-growth=5000)
endif()
if(EMSCRIPTEN) # a browser starts no processes
    list(REMOVE_ITEM run_folders etcd)
endif()
flotilla_library(flotilla_run FOLDERS ${run_folders} LINK flotilla_engine Qt6::Core Qt6::Network Qt6::Sql)
flotilla_unit(flotilla_run session ".")
flotilla_unit(flotilla_run formats "/src/formats/[^/]*/[^/]*$")
flotilla_unit(flotilla_run servers "/src/servers/[^/]*/[^/]*$")
flotilla_unit(flotilla_run etcd "/src/etcd/([^/]*/)?[^/]*$")
flotilla_unit(flotilla_run practice "/src/practice/([^/]*/)?[^/]*$")
# Only `grade` reads zips, so a build without libzip lacks nothing else. Its own CMake files demand its tools too.
if(NOT CMAKE_CROSSCOMPILING)
    find_path(LIBZIP_INCLUDE_DIR zipconf.h)
    find_library(LIBZIP_LIBRARY zip)
endif()
if(LIBZIP_INCLUDE_DIR AND LIBZIP_LIBRARY)
    set_source_files_properties(formats/input/zip_file.cpp PROPERTIES COMPILE_DEFINITIONS FLOTILLA_LIBZIP)
    target_include_directories(flotilla_run SYSTEM PRIVATE "${LIBZIP_INCLUDE_DIR}")
    target_link_libraries(flotilla_run PRIVATE "${LIBZIP_LIBRARY}")
elseif(NOT EMSCRIPTEN)
    message(STATUS "libzip is missing: flotilla-cli grade will read no zips")
endif()
flotilla_library(flotilla_picture FOLDERS picture talk LINK flotilla_run Qt6::Gui Qt6::Svg)
flotilla_library(flotilla_gui FOLDERS gui LINK flotilla_run flotilla_picture Qt6::Widgets)
# A change in the window rebuilds one unit. More units would slow the first build, since each reads Qt's headers again.
flotilla_unit(flotilla_gui window ".")
flotilla_unit(flotilla_gui panels "/src/gui/panels/([^/]*/)?[^/]*$")
flotilla_unit(flotilla_gui events "/src/gui/panels/(events|why)/[^/]*$")
flotilla_unit(flotilla_gui stage "/src/gui/(canvas|time|widgets)/[^/]*$")
flotilla_unit(flotilla_gui files "/src/gui/(dialogs|files)/[^/]*$")
flotilla_unit(flotilla_gui practice "/src/gui/(exercise|practice|situation)/[^/]*$")
flotilla_unit(flotilla_gui search "/src/gui/(etcd|finder|search)/[^/]*$|mocs_compilation")
if(WIN32) # The headers of Windows define macros such as `small` and `near`.
    set_source_files_properties(gui/base/problem_log.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()

add_subdirectory(app)
