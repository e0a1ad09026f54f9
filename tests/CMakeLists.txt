# Every tests/<layer>/tst_<unit>.cpp is a Qt Test program of its own, linked with that layer. A folder
# whose layer does not exist is passed over. `ctest -L core` runs one layer's tests.

find_package(Qt6 6.4.2 REQUIRED COMPONENTS Core Test OPTIONAL_COMPONENTS Gui)

if(FLOTILLA_SANITIZE MATCHES "fuzzer")
    add_subdirectory(fuzz)
    return()
endif()

option(FLOTILLA_TESTS_TOGETHER
    "Ten tests are one file to the compiler: all are built in a third of the time, none alone" OFF)
set(tests_a_program 1)
if(FLOTILLA_TESTS_TOGETHER)
    set(tests_a_program 10)
endif()

set(seconds_a_test 120)
if(FLOTILLA_SANITIZE OR (WIN32 AND CMAKE_CROSSCOMPILING)) # that is, under wine
    set(seconds_a_test 600)
endif()

set(test_environment "")
if(WIN32) # MinGW frees a thread's JIT stack before its destructor runs (GCC bug 80816)
    set(test_environment ";QT_ENABLE_REGEXP_JIT=0")
endif()

# flotilla_test_headers(LAYER [library ..]): what every test of a layer includes, parsed once.
function(flotilla_test_headers layer)
    set(target flotilla_${layer}_test_headers)
    add_library(${target} OBJECT "${CMAKE_CURRENT_SOURCE_DIR}/build/headers.cpp")
    target_link_libraries(${target} PRIVATE flotilla_settings Qt6::Core Qt6::Test ${ARGN})
    get_target_property(layer_headers ${ARGV1} FLOTILLA_PRECOMPILED)
    if(NOT layer_headers)
        set(layer_headers "")
    endif()
    target_precompile_headers(${target} PRIVATE <QTest> ${standard_headers} ${layer_headers})
endfunction()

# flotilla_join_tests(SOURCE FILE ..): writes a source that holds these tests, to be run by name.
function(flotilla_join_tests source)
    set(includes "")
    set(tests "")
    set(names "")
    foreach(file IN LISTS ARGN)
        file(STRINGS "${file}" lines REGEX "^#include ")
        list(APPEND includes ${lines})
        get_filename_component(name "${file}" NAME_WE)
        string(APPEND tests "namespace ${name} {\n#include \"${file}\"\n}\n")
        string(APPEND names "    {\"${name}\", ${name}::main},\n")
    endforeach()
    list(FILTER includes EXCLUDE REGEX "\\.moc\"")
    list(REMOVE_DUPLICATES includes)
    # Some are there on one system only.
    list(TRANSFORM includes REPLACE "^#include (.*)$" "#if __has_include(\\1)\n#include \\1\n#endif")
    list(JOIN includes "\n" includes)
    configure_file(build/together.cpp.in "${source}" @ONLY)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${ARGN}) # for what they include
endfunction()

# flotilla_test_program(LAYER "FILE;.." LABELS [library ..]): one program of these tests, and each of
# them as a test of its own. Of a single one it has the name.
function(flotilla_test_program layer files labels)
    list(GET files 0 source)
    get_filename_component(target "${source}" NAME_WE)
    list(LENGTH files count)
    if(count GREATER 1)
        set(target "${target}_and_more")
        set(source "${CMAKE_CURRENT_BINARY_DIR}/together/${target}.cpp")
        flotilla_join_tests("${source}" ${files})
    elseif(TARGET ${target})
        string(REPLACE "tst_" "tst_${layer}_" target "${target}")
    endif()
    add_executable(${target} "${source}")
    if(Qt6_VERSION VERSION_GREATER_EQUAL 6.8 AND NOT MSVC) # QTRY_VERIFY narrows its own timeout
        set_property(SOURCE "${source}" APPEND PROPERTY COMPILE_OPTIONS -Wno-conversion)
    endif()
    set_target_properties(${target} PROPERTIES
        RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests/${layer}")
    target_include_directories(${target} PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/${target}_moc")
    target_include_directories(${target} PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
    if(count GREATER 1)
        target_include_directories(${target} PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}/${layer}")
        # It takes what stands in a test's anonymous namespace for a header's.
        target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
    endif()
    target_compile_definitions(${target} PRIVATE FLOTILLA_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
    target_link_libraries(${target} PRIVATE flotilla_settings Qt6::Core Qt6::Test ${ARGN})
    if(TARGET flotilla_${layer}_test_headers AND "flotilla_${layer}" IN_LIST ARGN)
        target_precompile_headers(${target} REUSE_FROM flotilla_${layer}_test_headers)
    endif()
    if(TARGET flotilla-cli AND layer STREQUAL "cli")
        target_compile_definitions(${target} PRIVATE FLOTILLA_CLI="$<TARGET_FILE:flotilla-cli>")
        add_dependencies(${target} flotilla-cli)
    endif()
    if(layer STREQUAL "gui")
        target_link_libraries(${target} PRIVATE flotilla_resources flotilla_texts)
    endif()
    if(files MATCHES "tst_(failing_disk|network_share)")
        target_link_libraries(${target} PRIVATE SQLite::SQLite3)
    endif()
    add_dependencies(tests-${layer} ${target})
    if("sanitized" IN_LIST labels)
        add_dependencies(tests-sanitized ${target})
    endif()

    foreach(file IN LISTS files)
        get_filename_component(name "${file}" NAME_WE)
        # By hand: AUTOMOC would compile a second, empty file for every test. Without TARGET, moc leaves out what the
        # test includes, which it has no use for.
        set(moc "${CMAKE_CURRENT_BINARY_DIR}/${target}_moc/${name}.moc")
        qt_generate_moc("${file}" "${moc}")
        set_property(SOURCE "${source}" APPEND PROPERTY OBJECT_DEPENDS "${moc}")
        set(command ${target})
        if(count GREATER 1)
            list(APPEND command ${name})
        endif()
        add_test(NAME ${layer}/${name} COMMAND ${command})
        set_tests_properties(${layer}/${name} PROPERTIES TIMEOUT ${seconds_a_test} LABELS "${labels}"
            ENVIRONMENT "QT_QPA_PLATFORM=offscreen;QT_LOGGING_RULES=qt.qpa.*=false${test_environment}")
        set(${name}_command ${command} PARENT_SCOPE)
    endforeach()
endfunction()

add_custom_target(tests-sanitized)

# On Linux Qt's driver uses the system's SQLite, so that a test can put a disk of its own under it.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    find_package(SQLite3)
endif()

# tests-LAYER builds one layer's tests and no more.
foreach(layer core model explain check trace recording schedule explore link store node input scenario storage cluster
    player session etcd picture gui cli)
    file(GLOB files CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/${layer}/tst_*.cpp")
    set(libraries flotilla_${layer})
    if(layer MATCHES "^(model|explain|check)$")
        set(libraries flotilla_trace)
    elseif(layer MATCHES "^(input|scenario|storage|player|session)$")
        set(libraries flotilla_cluster)
    elseif(layer STREQUAL "cli")
        set(libraries flotilla-cli)
    endif()
    if(NOT files OR NOT TARGET ${libraries})
        continue()
    endif()
    add_custom_target(tests-${layer})
    list(LENGTH files count)
    # Fewer are quicker without; a program has no headers.
    if(count GREATER 5 AND NOT layer STREQUAL "cli" AND NOT FLOTILLA_TESTS_TOGETHER)
        flotilla_test_headers(${layer} ${libraries})
    endif()
    if(layer STREQUAL "cli")
        set(libraries Qt6::Gui Qt6::Network) # some look at pictures, some listen
    endif()
    if(NOT SQLite3_FOUND AND files MATCHES "tst_failing_disk")
        message(STATUS "No headers of SQLite: tests with a disk in memory are left out")
        list(FILTER files EXCLUDE REGEX "tst_(failing_disk|network_share)")
    endif()
    # There is no bench on Windows, and the thread sanitizer takes ten times as long.
    if(WIN32 OR FLOTILLA_SANITIZE STREQUAL "thread")
        list(FILTER files EXCLUDE REGEX "tst_bench")
    endif()
    # What is pure, and what reads stored or foreign bytes, runs under the sanitizers in every test run.
    set(sanitized ${files})
    if(NOT layer MATCHES "^(core|model|explain|check|trace|recording|schedule|explore)$")
        list(FILTER sanitized INCLUDE REGEX "/tst_[^/]*(codec|parse|reader|lexer|node_store|ledger_file)")
    endif()
    list(REMOVE_ITEM files ${sanitized} "")
    foreach(kind sanitized files)
        set(labels ${layer})
        set(linked ${libraries})
        if(kind STREQUAL "sanitized")
            list(APPEND labels sanitized)
            string(REPLACE "flotilla_cluster" "flotilla_scenario" linked "${libraries}")
        endif()
        while(${kind})
            list(SUBLIST ${kind} 0 ${tests_a_program} some)
            list(REMOVE_ITEM ${kind} ${some})
            flotilla_test_program(${layer} "${some}" "${labels}" ${linked})
        endwhile()
    endforeach()
endforeach()

add_subdirectory(mixing)

if(tst_window_etcd_command) # it takes real time
    set_tests_properties(gui/tst_window_etcd PROPERTIES TIMEOUT 600)
endif()

if(UNIX AND tst_cluster_command) # as on systems without GLib
    add_test(NAME cluster/tst_cluster_plain_loop COMMAND ${tst_cluster_command})
    set_tests_properties(cluster/tst_cluster_plain_loop PROPERTIES LABELS cluster TIMEOUT 300
        ENVIRONMENT "QT_NO_GLIB=1")
endif()

# What the window does with a run, it does with simulated servers too.
foreach(name tst_playback tst_playback_branches tst_pace tst_follow tst_autopilot)
    if(${name}_command)
        add_test(NAME session/${name}_simulated COMMAND ${${name}_command})
        set_tests_properties(session/${name}_simulated PROPERTIES LABELS cluster TIMEOUT 300
            ENVIRONMENT "FLOTILLA_SIMULATED=1")
    endif()
endforeach()

if(FLOTILLA_SANITIZE STREQUAL "thread" AND TARGET flotilla_cluster) # it sees a race where there is one
    add_executable(race cluster/race.cpp)
    set_target_properties(race PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests/cluster")
    target_link_libraries(race PRIVATE flotilla_cluster)
    add_dependencies(tests-cluster race)
    add_test(NAME cluster/race_is_seen COMMAND race)
    set_tests_properties(cluster/race_is_seen PROPERTIES LABELS cluster TIMEOUT 120
        PASS_REGULAR_EXPRESSION "data race.*race.cpp")
endif()

add_test(NAME build/layers COMMAND "${CMAKE_COMMAND}" "-DSOURCE_DIR=${CMAKE_SOURCE_DIR}"
    -P "${CMAKE_CURRENT_SOURCE_DIR}/build/layers.cmake")
set_tests_properties(build/layers PROPERTIES LABELS build TIMEOUT 120)

find_package(Qt6 6.4.2 REQUIRED COMPONENTS LinguistTools)
add_test(NAME build/translations COMMAND "${CMAKE_COMMAND}" "-DSOURCE_DIR=${CMAKE_SOURCE_DIR}"
    "-DLUPDATE=$<TARGET_FILE:Qt6::lupdate>" "-DWORK_DIR=${CMAKE_CURRENT_BINARY_DIR}/translations"
    -P "${CMAKE_CURRENT_SOURCE_DIR}/build/translations.cmake")
set_tests_properties(build/translations PROPERTIES LABELS build TIMEOUT 120)

# The window over AT-SPI, on a screen that the test starts for itself.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND TARGET flotilla)
    # The system's own Python: for it alone the bindings are packaged.
    find_program(SYSTEM_PYTHON python3 PATHS /usr/bin /usr/local/bin NO_DEFAULT_PATH REQUIRED)
    add_test(NAME gui/atspi COMMAND "${SYSTEM_PYTHON}"
        "${CMAKE_CURRENT_SOURCE_DIR}/gui/atspi.py" "$<TARGET_FILE:flotilla>")
    set_tests_properties(gui/atspi PROPERTIES LABELS gui TIMEOUT 300)

    # What differs between systems, read by compilers like theirs; `tests/soak.sh elsewhere` reads all.
    foreach(system windows macos)
        add_test(NAME build/${system} COMMAND "${SYSTEM_PYTHON}"
            "${CMAKE_CURRENT_SOURCE_DIR}/build/elsewhere.py" "${CMAKE_BINARY_DIR}" ${system})
        set_tests_properties(build/${system} PROPERTIES LABELS build TIMEOUT 300 SKIP_RETURN_CODE 77)
    endforeach()

    add_test(NAME build/alone COMMAND "${SYSTEM_PYTHON}"
        "${CMAKE_CURRENT_SOURCE_DIR}/build/alone.py" "${CMAKE_BINARY_DIR}")
    set_tests_properties(build/alone PROPERTIES LABELS build TIMEOUT 2400 SKIP_RETURN_CODE 77)

    add_test(NAME build/added_files COMMAND "${SYSTEM_PYTHON}"
        "${CMAKE_CURRENT_SOURCE_DIR}/build/added_files.py" "${CMAKE_BINARY_DIR}")
    set_tests_properties(build/added_files PROPERTIES LABELS build TIMEOUT 2400 SKIP_RETURN_CODE 77)

    # Runs every command and example of the documentation, and follows every link.
    add_test(NAME build/pages COMMAND "${SYSTEM_PYTHON}" "${CMAKE_CURRENT_SOURCE_DIR}/build/pages.py"
        "$<TARGET_FILE:flotilla-cli>" "${CMAKE_BINARY_DIR}")
    set_tests_properties(build/pages PROPERTIES LABELS build TIMEOUT 600)
endif()

if(UNIX AND TARGET flotilla) # --version is answered where there is no screen
    add_test(NAME app/version
        COMMAND "${CMAKE_COMMAND}" -E env --unset=DISPLAY QT_QPA_PLATFORM=xcb "$<TARGET_FILE:flotilla>" --version)
    set_tests_properties(app/version PROPERTIES LABELS app TIMEOUT 60
        PASS_REGULAR_EXPRESSION "Flotilla ${PROJECT_VERSION}\n$")
    add_test(NAME app/no_display COMMAND "${CMAKE_COMMAND}" -E env --unset=DISPLAY --unset=WAYLAND_DISPLAY
        --unset=QT_QPA_PLATFORM "$<TARGET_FILE:flotilla>")
    set_tests_properties(app/no_display PROPERTIES LABELS app TIMEOUT 60
        PASS_REGULAR_EXPRESSION "^flotilla: there is no display [^\n]*\n$")
endif()

if(SYSTEM_PYTHON AND TARGET flotilla-cli)
    add_test(NAME cli/extensions COMMAND "${SYSTEM_PYTHON}"
        "${CMAKE_CURRENT_SOURCE_DIR}/cli/extensions.py" "$<TARGET_FILE:flotilla-cli>")
    set_tests_properties(cli/extensions PROPERTIES LABELS cli TIMEOUT 300)
    add_test(NAME recording/go COMMAND "${SYSTEM_PYTHON}"
        "${CMAKE_CURRENT_SOURCE_DIR}/recording/record.py" "$<TARGET_FILE:flotilla-cli>")
    set_tests_properties(recording/go PROPERTIES LABELS recording TIMEOUT 300 SKIP_RETURN_CODE 77)
endif()

if(UNIX AND TARGET flotilla-cli)
    add_test(NAME build/options COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/build/options.sh"
        "${CMAKE_SOURCE_DIR}" "$<TARGET_FILE:flotilla-cli>")
    set_tests_properties(build/options PROPERTIES LABELS build TIMEOUT 60)
endif()

find_program(DESKTOP_FILE_VALIDATE desktop-file-validate)
find_program(APPSTREAMCLI appstreamcli)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND DESKTOP_FILE_VALIDATE AND APPSTREAMCLI)
    add_test(NAME build/metadata COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/build/metadata.sh"
        "${CMAKE_SOURCE_DIR}" "${CMAKE_BINARY_DIR}/packaging/${FLOTILLA_APP_ID}.metainfo.xml")
    set_tests_properties(build/metadata PROPERTIES LABELS build TIMEOUT 120)
endif()

# All tests see the same fonts, whatever else the machine has.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    include(build/fonts.cmake)
endif()
