# Fails when a layer includes what it may not, or the root of the tree holds what it should not.
# Usage: cmake -DSOURCE_DIR=<tree> -P layers.cmake

cmake_minimum_required(VERSION 3.25)

# What each layer may include, itself aside.
set(may_core)
set(may_text core)
set(may_model core)
set(may_explain core text model)
set(may_check core text model)
set(may_trace ${may_check} check explain)
set(may_recording ${may_trace} trace)
set(may_schedule ${may_check} check explain)
set(may_search ${may_schedule} schedule)
set(may_explore ${may_search} search)
set(may_files core)
set(may_link core)
set(may_store core model)
set(may_node core model schedule files link store)
set(may_input ${may_recording} recording files)
set(may_scenario ${may_explore} explore trace files input)
set(may_storage ${may_scenario} scenario store)
set(may_cluster ${may_node} node storage)
set(may_backend ${may_scenario} scenario storage cluster)
set(may_player ${may_scenario} scenario backend)
set(may_builtin ${may_backend} backend)
set(may_etcd ${may_scenario} scenario backend)
set(may_session ${may_player} storage player)
set(may_practice ${may_player} player)
set(may_picture core text model explain files)
set(may_gui ${may_session} recording store session practice picture) # no back end, and nothing of the servers
set(may_app ${may_gui} link cluster etcd gui)
set(without_qt core text model explain check trace recording schedule search explore)
set(layers ${without_qt} files link store node input scenario storage cluster backend player builtin etcd session
    practice picture gui app)

# What of the core is no rule of Raft but what is said of servers, logs and messages. Only that may be
# seen by the safety monitor and what it builds on: what proves the rules can't be built on them.
set(core_facts client_status configuration effects entry invariant key_value log message options result rules
    shared_text snapshot state_machine status types)

set(root_may_hold CMakeLists.txt CMakePresets.json README.md ARCHITECTURE.md LICENSE CHANGELOG.md
    src ui resources tests packaging build)

set(faults 0)
macro(fault)
    message(SEND_ERROR ${ARGV})
    math(EXPR faults "${faults} + 1")
endmacro()

set(seen 0)
foreach(layer IN LISTS layers)
    file(GLOB_RECURSE files "${SOURCE_DIR}/src/${layer}/*.h" "${SOURCE_DIR}/src/${layer}/*.cpp")
    foreach(file IN LISTS files)
        math(EXPR seen "${seen} + 1")
        file(RELATIVE_PATH name "${SOURCE_DIR}" "${file}")
        file(STRINGS "${file}" includes REGEX "^[ \t]*#[ \t]*include")
        foreach(line IN LISTS includes)
            if(line MATCHES "\"([^\"]+)\"")
                set(header "${CMAKE_MATCH_1}")
                # moc's and uic's output stands beside no layer.
                if(header MATCHES "^(moc_[^/]*|[^/]*\\.moc|ui_[^/]*\\.h)$")
                    continue()
                endif()
                if(NOT header MATCHES "^([a-z]+)/(.+/)?[^/]+$")
                    fault("${name} includes \"${header}\": write \"layer/file.h\".")
                    continue()
                endif()
                set(other "${CMAKE_MATCH_1}")
                get_filename_component(stem "${header}" NAME_WE)
                get_filename_component(own "${file}" NAME_WE)
                if(other STREQUAL core AND NOT stem IN_LIST core_facts
                    AND (layer MATCHES "^(text|model|explain|check|trace)$" OR (file MATCHES "core/[a-z_]+\\.h$" AND own IN_LIST core_facts)))
                    fault("${name} includes \"${header}\": what watches over the rules of Raft may see "
                        "none of them, only [${core_facts}].")
                endif()
                if(NOT other STREQUAL layer AND NOT other IN_LIST may_${layer}
                    AND NOT name STREQUAL "src/session/backend_list.cpp")
                    string(REPLACE ";" ", " allowed "${may_${layer}}")
                    fault("${name} includes \"${header}\": ${layer} may include only itself and "
                        "[${allowed}].")
                endif()
            elseif(line MATCHES "<(Q[A-Z][^>]*|Qt[^>]*|q[a-z]+\\.h)>" AND layer IN_LIST without_qt)
                fault("${name} includes <${CMAKE_MATCH_1}>: ${layer} uses the standard library "
                    "only.")
            elseif(layer STREQUAL picture
                AND line MATCHES "<(QtWidgets|QApplication|QWidget|QMainWindow)")
                fault("${name} includes a Widgets header: picture draws without Widgets.")
            endif()
        endforeach()
    endforeach()
endforeach()
if(seen EQUAL 0)
    fault("No sources under ${SOURCE_DIR}/src: is SOURCE_DIR right?")
endif()

file(GLOB held RELATIVE "${SOURCE_DIR}" "${SOURCE_DIR}/*")
foreach(name IN LISTS held)
    if(NOT name MATCHES "^\\." AND NOT name IN_LIST root_may_hold)
        fault("${name} does not belong in the root of the tree: find it a folder.")
    endif()
endforeach()

if(faults EQUAL 0)
    message(STATUS "${seen} files include only what their layers may")
endif()
