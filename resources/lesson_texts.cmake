# Writes what the lessons say as C++ that lupdate gathers texts from; it is never compiled.
# Usage: cmake -DSOURCE_DIR=<tree> -DOUTPUT=<file.cpp> -P lesson_texts.cmake

cmake_minimum_required(VERSION 4.4)
include("${CMAKE_CURRENT_LIST_DIR}/../packaging/cmake/glob.cmake")

flotilla_glob(lessons "${SOURCE_DIR}/resources" RECURSE
    lessons/*.flotilla scenarios/*.flotilla puzzles/*.flotilla answers/*.flotilla)
set(quoted "\"([^\"\\\\]|\\\\.)*\"")
set(texts "")
foreach(file IN LISTS lessons)
    file(READ "${file}" text)
    # Each text of an `ask` line gets a line of its own. Those of a condition are no sentences.
    string(REGEX REPLACE "(\nask ${quoted}) (whether|server) [^\n]* because=" "\\1 " text "${text}")
    string(REGEX REPLACE "(\nask ${quoted}) (whether|server) [^\n]*" "\\1" text "${text}")
    set(before "")
    while(NOT text STREQUAL before)
        set(before "${text}")
        string(REGEX REPLACE "\nask (${quoted}) +(right=|because=)?\"" "\nsay \\1\nask \"" text "${text}")
    endwhile()
    # The strings of both languages are written alike. "@" marks the lines that stay.
    string(REGEX REPLACE "(^|\n)(title|say|try|ask|speed max) (${quoted})[^\n]*"
        "\n@QT_TRANSLATE_NOOP(\"Lesson\", \\3)" text "${text}")
    string(REGEX REPLACE "(^|\n)[^@\n][^\n]*" "\n" text "${text}")
    string(REGEX REPLACE "\n+@?" "\n" text "${text}")
    string(APPEND texts "${text}")
endforeach()
file(WRITE "${OUTPUT}" "${texts}")
