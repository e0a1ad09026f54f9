# A fuzzer for each reader of bytes that others wrote: the header beside this file that is named after it,
# fed by libFuzzer. For the preset fuzz; tests/soak.sh runs them, tst_corpora plays what they have kept.

# flotilla_fuzzer(NAME FUNCTION LIBRARY)
function(flotilla_fuzzer name function library)
    add_executable(fuzz-${name} fuzzer.cpp)
    target_compile_definitions(fuzz-${name} PRIVATE FUZZ_HEADER="fuzz/${name}.h" FUZZ=${function})
    target_include_directories(fuzz-${name} PRIVATE "${CMAKE_SOURCE_DIR}/tests")
    target_link_libraries(fuzz-${name} PRIVATE Qt6::Core ${library})
    target_link_options(fuzz-${name} PRIVATE -fsanitize=fuzzer)
endfunction()

flotilla_fuzzer(frames fuzzFrames flotilla_run)
flotilla_fuzzer(scenario fuzzScenario flotilla_run)
flotilla_fuzzer(trace fuzzTrace flotilla_engine)
