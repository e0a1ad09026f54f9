# One static library a layer; what a layer may include is what it links (DESIGN: Layers in
# ARCHITECTURE.md). tests/build/layers.cmake checks the includes themselves.

add_library(flotilla_settings INTERFACE)
target_include_directories(flotilla_settings INTERFACE "${CMAKE_CURRENT_SOURCE_DIR}")
target_compile_definitions(flotilla_settings INTERFACE
    QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_KEYWORDS QT_NO_FOREACH
    QT_DISABLE_DEPRECATED_BEFORE=0x060400
    FLOTILLA_VERSION="${PROJECT_VERSION}")
if(NOT FLOTILLA_WARNINGS)
    target_compile_options(flotilla_settings INTERFACE -w)
elseif(MSVC)
    target_compile_options(flotilla_settings INTERFACE /W4 $<$<BOOL:${FLOTILLA_WERROR}>:/WX>)
else()
    target_compile_options(flotilla_settings INTERFACE
        -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion -Wnon-virtual-dtor
        -Woverloaded-virtual $<$<BOOL:${FLOTILLA_WERROR}>:-Werror>
        # g++ 12 sees uninitialized members in every std::variant that is moved, and overlaps and
        # overflows in every "text" + std::string; clang-tidy and the sanitizers look for the real ones.
        $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized> $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict>
        $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overflow>
        $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overread>
        $<$<CXX_COMPILER_ID:GNU>:-Wno-array-bounds>)
endif()
if(MSVC)
    target_compile_options(flotilla_settings INTERFACE /utf-8)
else() # __FILE__ is the same wherever the sources lie
    target_compile_options(flotilla_settings INTERFACE "-fmacro-prefix-map=${CMAKE_SOURCE_DIR}/=")
endif()
if(NOT MSVC) # Nothing here throws or catches, and the code for unwinding takes a sixth of the build's time.
    target_compile_options(flotilla_settings INTERFACE -fno-exceptions)
endif()
if(FLOTILLA_LARGE_UNITS) # g++ would spend a tenth of its time collecting garbage; in kilobytes
    target_compile_options(flotilla_settings INTERFACE $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1000000>)
endif()
if(FLOTILLA_SANITIZE)
    target_compile_options(flotilla_settings INTERFACE
        -fsanitize=${FLOTILLA_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
    target_link_options(flotilla_settings INTERFACE -fsanitize=${FLOTILLA_SANITIZE})
endif()

if(FLOTILLA_LARGE_UNITS)
    include(large_units.cmake)
endif()

# flotilla_moc(TARGET): has moc read the headers of this target that declare a Q_OBJECT. moc needs nothing of what
# they include; AUTOMOC would let it read all of Qt a hundred times.
function(flotilla_moc target)
    get_target_property(headers ${target} SOURCES)
    list(FILTER headers INCLUDE REGEX "\\.h$")
    set(written "")
    foreach(header IN LISTS headers)
        get_filename_component(header "${header}" ABSOLUTE)
        file(STRINGS "${header}" has_object REGEX "^ +Q_OBJECT$" LIMIT_COUNT 1)
        if(has_object)
            file(RELATIVE_PATH name "${CMAKE_CURRENT_SOURCE_DIR}" "${header}")
            string(MAKE_C_IDENTIFIER "${name}" name)
            qt_generate_moc("${header}" "${CMAKE_CURRENT_BINARY_DIR}/moc/${name}.inc")
            list(APPEND written "${CMAKE_CURRENT_BINARY_DIR}/moc/${name}.inc")
        endif()
    endforeach()
    list(TRANSFORM written REPLACE "(.+)" "#include \"\\1\"" OUTPUT_VARIABLE includes)
    list(JOIN includes "\n" includes)
    set(source "${CMAKE_CURRENT_BINARY_DIR}/${target}_moc.cpp")
    file(CONFIGURE OUTPUT "${source}" CONTENT "${includes}\n")
    target_sources(${target} PRIVATE "${source}" ${written})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${headers}) # for a new Q_OBJECT
endfunction()

# Layers that share most headers are compiled together, but for the sanitizers, where few of them are built.
set(FLOTILLA_JOIN_LAYERS OFF)
if(FLOTILLA_LARGE_UNITS AND NOT FLOTILLA_SANITIZE)
    set(FLOTILLA_JOIN_LAYERS ON)
endif()

set(gcc_release "$<AND:$<CONFIG:Release>,$<CXX_COMPILER_ID:GNU>>")

# flotilla_layer(NAME [QT component ..] [USES layer ..] [PRECOMPILE header ..]
#     [FOLDER folder] [ONLY regex] [WITHOUT regex]: of that folder's files these
#     [WITH layer]: compiled together with this layer, which comes later
#     [HOT regex]: of all that is compiled with it, these files are optimised fully)
function(flotilla_layer name)
    cmake_parse_arguments(ARG "" "ONLY;WITHOUT;WITH;HOT" "FOLDER;QT;USES;PRECOMPILE" ${ARGN})
    if(NOT ARG_FOLDER)
        set(ARG_FOLDER ${name})
    endif()
    list(TRANSFORM ARG_FOLDER APPEND "/*.cpp" OUTPUT_VARIABLE source_globs)
    list(TRANSFORM ARG_FOLDER APPEND "/*.h" OUTPUT_VARIABLE header_globs)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${source_globs} ${header_globs})
    if(ARG_ONLY)
        list(FILTER sources INCLUDE REGEX "${ARG_ONLY}")
    elseif(ARG_WITHOUT)
        list(FILTER sources EXCLUDE REGEX "${ARG_WITHOUT}")
    endif()
    if(NOT sources)
        return()
    endif()
    list(TRANSFORM ARG_QT PREPEND Qt6::)
    list(TRANSFORM ARG_USES PREPEND flotilla_)
    # Other layers are linked to the programs only. So no layer waits for another to be built.
    add_library(flotilla_${name}_headers INTERFACE)
    list(TRANSFORM ARG_USES APPEND _headers OUTPUT_VARIABLE headers)
    target_link_libraries(flotilla_${name}_headers INTERFACE flotilla_settings ${headers} ${ARG_QT})
    if(ARG_WITH AND FLOTILLA_JOIN_LAYERS)
        add_library(flotilla_${name} INTERFACE)
        target_link_libraries(flotilla_${name} INTERFACE flotilla_${name}_headers flotilla_${ARG_WITH})
        set_property(GLOBAL APPEND PROPERTY with_flotilla_${ARG_WITH} flotilla_${name})
        set_property(GLOBAL APPEND PROPERTY with_flotilla_${ARG_WITH}_sources ${sources})
        set_property(GLOBAL APPEND PROPERTY with_flotilla_${ARG_WITH}_uses ${ARG_USES})
        return()
    endif()
    get_property(joined GLOBAL PROPERTY with_flotilla_${name})
    get_property(joined_sources GLOBAL PROPERTY with_flotilla_${name}_sources)
    get_property(joined_uses GLOBAL PROPERTY with_flotilla_${name}_uses)
    list(APPEND ARG_USES ${joined_uses})
    list(REMOVE_DUPLICATES ARG_USES)
    list(REMOVE_ITEM ARG_USES "" ${joined})
    list(PREPEND sources ${joined_sources})
    if(ARG_HOT AND FLOTILLA_JOIN_LAYERS)
        set(hot ${sources})
        list(FILTER hot INCLUDE REGEX "${ARG_HOT}")
        list(REMOVE_ITEM sources ${hot})
        list(SORT hot)
        set(last ${hot})
        list(FILTER last INCLUDE REGEX "/model/")
        list(REMOVE_ITEM hot ${last})
        list(APPEND hot ${last})
        add_library(flotilla_hot OBJECT ${hot})
        target_link_libraries(flotilla_hot PRIVATE flotilla_settings)
        target_compile_options(flotilla_hot PRIVATE
            "$<${gcc_release}:-O2;-fno-schedule-insns2;-fno-align-jumps;-fno-align-loops;-fno-plt>")
        target_compile_definitions(flotilla_hot PRIVATE $<${gcc_release}:FLOTILLA_HOT_UNIT>)
        flotilla_join_sources(flotilla_hot)
        list(PREPEND sources $<TARGET_OBJECTS:flotilla_hot>)
    endif()
    add_library(flotilla_${name} STATIC ${sources})
    if(ARG_QT)
        flotilla_moc(flotilla_${name})
    endif()
    target_link_libraries(flotilla_${name} PUBLIC flotilla_${name}_headers INTERFACE ${ARG_USES})
    if(FLOTILLA_LARGE_UNITS)
        flotilla_join_sources(flotilla_${name})
    elseif(ARG_PRECOMPILE)
        target_precompile_headers(flotilla_${name} PRIVATE ${standard_headers} ${ARG_PRECOMPILE})
        set_target_properties(flotilla_${name} PROPERTIES FLOTILLA_PRECOMPILED "${ARG_PRECOMPILE}")
    endif()
endfunction()

# What is precompiled is what most files of the layer include anyway, and little more: g++ goes
# through a precompiled header's pending templates again in every file, so <QtWidgets> costs each of
# them 2.5 s that three headers of it don't. Small layers do without.
flotilla_layer(core WITH explore PRECOMPILE <core/raft.h>)
flotilla_layer(trace WITH explore FOLDER text model explain check trace USES core PRECOMPILE <model/timeline.h>)
flotilla_layer(recording WITH explore USES trace)
flotilla_layer(schedule WITH explore USES trace PRECOMPILE <schedule/engine.h>)
# Hot is what each event passes through.
set(hot_core "client|election|entry|log|members|quorum|raft|reads|removal|replication|sessions|snapshots|state_machine")
set(hot_schedule "endpoint|engine|engine_record|ledger_model|pure_engine|schedule")
set(hot_trace "log_history|timeline|timeline_codec|timeline_recorder|timeline_state")
flotilla_layer(explore USES schedule HOT "/(core/(${hot_core})|schedule/(${hot_schedule})|model/(${hot_trace}))\\.cpp$")
flotilla_layer(link WITH cluster QT Core Network USES core)
flotilla_layer(store WITH cluster QT Core Sql USES trace)
flotilla_layer(node WITH cluster QT Core USES schedule link store)
flotilla_layer(scenario FOLDER input scenario QT Core USES explore recording)
flotilla_layer(cluster FOLDER storage cluster player session builtin QT Core USES node scenario
    PRECOMPILE <session/snapshot.h>)
if(EMSCRIPTEN) # a browser starts no processes
    flotilla_layer(etcd ONLY "_in_browser" QT Core USES cluster)
else()
    flotilla_layer(etcd WITHOUT "_in_browser" QT Core Network USES cluster)
endif()
flotilla_layer(picture QT Gui Svg USES trace PRECOMPILE <picture/theme.h> <model/view.h> <QPainter>)
flotilla_layer(gui QT Widgets Svg USES cluster etcd picture PRECOMPILE <gui/panel.h>)

# These layers spend their time in Qt or waiting, so they are optimised only as far as it is quick to build.
foreach(layer etcd gui)
    target_compile_options(flotilla_${layer} PRIVATE $<${gcc_release}:-Og>)
endforeach()
# Inlining gives the picture most of the speed of -O2, in the build time of -O1.
target_compile_options(flotilla_picture PRIVATE
    "$<${gcc_release}:-finline-small-functions;-finline-functions;-fstrict-aliasing>")

if(TARGET flotilla_gui)
    # Its headers are included by their whole path, so that one file alone depends on it.
    target_link_libraries(flotilla_gui PUBLIC $<LINK_ONLY:Qt6::PrintSupport>)
    file(GLOB forms CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/ui/*.ui")
    qt_wrap_ui(form_headers ${forms})
    target_sources(flotilla_gui PRIVATE ${form_headers})
    target_include_directories(flotilla_gui PRIVATE "${CMAKE_CURRENT_BINARY_DIR}")
endif()
add_subdirectory(app)
