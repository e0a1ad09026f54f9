# What the programs carry with them: flotilla_resources has the window's icons, styles and pictures;
# flotilla_texts has scenarios, the manual and translations, for both programs.

find_package(Qt6 6.4.2 REQUIRED COMPONENTS Core LinguistTools)

# The first format knows no times, so the same files give the same bytes. Not every Qt reads zstd.
set(rcc_options --format-version 1 --no-zstd)
# AUTORCC would not quote its command, and so fail in a folder such as "flotilla (1)".
qt_add_resources(text_sources resources.qrc OPTIONS ${rcc_options})
qt_add_resources(resource_sources flotilla.qrc OPTIONS ${rcc_options})
add_library(flotilla_texts OBJECT ${text_sources})
add_library(flotilla_resources OBJECT ${resource_sources})
target_link_libraries(flotilla_texts PRIVATE Qt6::Core)
target_link_libraries(flotilla_resources PRIVATE Qt6::Core)

flotilla_glob(pictures docs/pictures RECURSE *.png)
qt_add_resources(flotilla_resources pictures PREFIX /flotilla
    BASE "${CMAKE_CURRENT_SOURCE_DIR}" FILES ${pictures} OPTIONS ${rcc_options})

flotilla_glob(answers answers RECURSE *.flotilla *.txt)
qt_add_resources(flotilla_resources answers PREFIX /flotilla
    BASE "${CMAKE_CURRENT_SOURCE_DIR}" FILES ${answers} OPTIONS ${rcc_options})

flotilla_glob(translations translations *.ts)
qt_add_lrelease(flotilla_texts TS_FILES ${translations} QM_FILES_OUTPUT_VARIABLE compiled)
qt_add_resources(flotilla_texts translations PREFIX /flotilla/translations
    BASE "${CMAKE_CURRENT_BINARY_DIR}" FILES ${compiled} OPTIONS ${rcc_options})

# `cmake --build build/dev --target translations` gathers the texts of the sources anew.
# phrase() stands in layers without Qt (src/model/text/phrases.h); lessons are no C++, so their texts are taken out.
set(lesson_texts "${CMAKE_CURRENT_BINARY_DIR}/lesson_texts.cpp")
add_custom_target(translations
    COMMAND "${CMAKE_COMMAND}" "-DSOURCE_DIR=${CMAKE_SOURCE_DIR}" "-DOUTPUT=${lesson_texts}"
        -P "${CMAKE_CURRENT_SOURCE_DIR}/lesson_texts.cmake"
    COMMAND Qt6::lupdate -no-obsolete -locations none -tr-function-alias translate+=phrase,QT_TR_NOOP+=SAYS
        -I "${CMAKE_SOURCE_DIR}/src" # it finds the class of a tr() through the includes
        "${CMAKE_SOURCE_DIR}/src" "${CMAKE_SOURCE_DIR}/ui" "${lesson_texts}" -ts ${translations}
    VERBATIM)
