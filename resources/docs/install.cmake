# Writes the pages as they are installed: all in one folder, and the README without the parts for the source tree.
# Usage: cmake -DSOURCE_DIR=<tree> -DPAGES_DIR=<folder> -P install.cmake

cmake_minimum_required(VERSION 3.25)

file(REMOVE_RECURSE "${PAGES_DIR}")
file(GLOB pages "${SOURCE_DIR}/resources/docs/*.md" "${SOURCE_DIR}/resources/docs/*.png"
    "${SOURCE_DIR}/resources/docs/*.gif")
file(COPY ${pages} "${SOURCE_DIR}/packaging/THIRD-PARTY.md" DESTINATION "${PAGES_DIR}")

file(READ "${SOURCE_DIR}/README.md" rest)
set(text "")
while(TRUE)
    string(FIND "${rest}" "<!-- source tree -->" begin)
    string(FIND "${rest}" "<!-- end -->\n" end)
    if(begin EQUAL -1 OR end EQUAL -1)
        break()
    endif()
    string(SUBSTRING "${rest}" 0 ${begin} before)
    math(EXPR end "${end} + 13")
    string(SUBSTRING "${rest}" ${end} -1 rest)
    string(APPEND text "${before}")
endwhile()
string(APPEND text "${rest}")
string(REGEX REPLACE "(resources/docs|packaging)/" "" text "${text}")
file(WRITE "${PAGES_DIR}/README.md" "${text}")
