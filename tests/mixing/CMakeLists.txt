# The mixing generator: one program of several files, on all layers below the window.

add_library(flotilla_mixing STATIC audit.cpp generator.cpp generator_moves.cpp scenario_writer.cpp
    timeline_faults.cpp trial.cpp)
set_target_properties(flotilla_mixing PROPERTIES UNITY_BUILD ${FLOTILLA_TESTS_TOGETHER})
target_include_directories(flotilla_mixing PUBLIC ..)
target_link_libraries(flotilla_mixing PUBLIC flotilla_cluster flotilla_picture)

add_custom_target(tests-mixing)
flotilla_test_program(mixing "${CMAKE_CURRENT_SOURCE_DIR}/tst_mixing.cpp" mixing flotilla_mixing)
set_tests_properties(mixing/tst_mixing PROPERTIES TIMEOUT 900)
