# Writes the pages as they are installed: all in one folder, and the README without the parts for the source tree.
# Usage: cmake -DSOURCE_DIR=<tree> -DPAGES_DIR=<folder> -P install.cmake

cmake_minimum_required(VERSION 4.4)

file(REMOVE_RECURSE "${PAGES_DIR}")
file(COPY "${SOURCE_DIR}/resources/docs/" "${SOURCE_DIR}/packaging/THIRD-PARTY.md" DESTINATION "${PAGES_DIR}"
    FILES_MATCHING PATTERN "*.md" PATTERN "*.png" PATTERN "*.gif" PATTERN scenes EXCLUDE)
file(RENAME "${PAGES_DIR}/README.md" "${PAGES_DIR}/contents.md")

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
string(REPLACE "packaging/run.sh --cli" "flotilla-cli" text "${text}")
string(REPLACE "resources/docs/README.md" "contents.md" text "${text}")
string(REGEX REPLACE "(resources/docs|packaging)/" "" text "${text}")
file(WRITE "${PAGES_DIR}/README.md" "${text}")
