# What is installed, where, and how CPack packs it. `packaging/pack.sh` is the way to call it.

include(GNUInstallDirs)
set(CMAKE_INSTALL_DOCDIR "${CMAKE_INSTALL_DATAROOTDIR}/doc/flotilla") # Debian wants the package's name there
set(packaging "${CMAKE_CURRENT_LIST_DIR}")
set(FLOTILLA_APP_ID example.flotilla.Flotilla)
# Debian requires a mail address. The project has none, and the reserved domain .invalid says so.
set(FLOTILLA_CONTACT "The Flotilla authors <no-address@flotilla.invalid>" CACHE STRING
    "Whom the packages name as their maintainer")

if(APPLE) # all of it is in the bundle
    set(CMAKE_INSTALL_BINDIR flotilla.app/Contents/MacOS)
    set(CMAKE_INSTALL_DATADIR flotilla.app/Contents/Resources)
    set(CMAKE_INSTALL_DOCDIR flotilla.app/Contents/Resources/doc)
    set(plist "${CMAKE_BINARY_DIR}/packaging/Info.plist")
    configure_file("${packaging}/macos/Info.plist.in" "${plist}" @ONLY)
    set_target_properties(flotilla PROPERTIES MACOSX_BUNDLE ON MACOSX_BUNDLE_INFO_PLIST "${plist}")
    # Qt adds this path only to targets that are bundles when their own folder has been read.
    set_target_properties(flotilla flotilla-cli PROPERTIES INSTALL_RPATH "@executable_path/../Frameworks")
    install(FILES "${packaging}/macos/flotilla.icns" DESTINATION flotilla.app/Contents/Resources)
endif()

install(TARGETS flotilla flotilla-cli
    BUNDLE DESTINATION .
    RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}")
install(DIRECTORY "${CMAKE_SOURCE_DIR}/resources/scenarios" "${CMAKE_SOURCE_DIR}/resources/lessons"
    "${CMAKE_SOURCE_DIR}/resources/answers"
    DESTINATION "${CMAKE_INSTALL_DATADIR}/flotilla")
# The pages, without what is only true of the source tree.
install(CODE "set(SOURCE_DIR \"${CMAKE_SOURCE_DIR}\")
set(PAGES_DIR \"${CMAKE_BINARY_DIR}/packaging/pages\")
include(\"${CMAKE_SOURCE_DIR}/resources/docs/install.cmake\")")
install(DIRECTORY "${CMAKE_BINARY_DIR}/packaging/pages/" DESTINATION "${CMAKE_INSTALL_DOCDIR}")
if(NOT CMAKE_SYSTEM_NAME STREQUAL "Linux")
    install(FILES "${CMAKE_SOURCE_DIR}/LICENSE" DESTINATION "${CMAKE_INSTALL_DOCDIR}")
endif()

# On Linux, the system brings Qt.
set(deploy "${CMAKE_BINARY_DIR}/packaging/deploy.cmake")
if(WIN32)
    file(WRITE "${deploy}" "include(\"${QT_DEPLOY_SUPPORT}\")
qt_deploy_runtime_dependencies(
    EXECUTABLE \"${CMAKE_INSTALL_BINDIR}/flotilla.exe\"
    ADDITIONAL_EXECUTABLES \"${CMAKE_INSTALL_BINDIR}/flotilla-cli.exe\"
    GENERATE_QT_CONF)
")
    install(SCRIPT "${deploy}")
elseif(APPLE)
    # macdeployqt changes the libraries, and Apple Silicon ends code whose signature does not match. "-" is no identity.
    file(WRITE "${deploy}" "include(\"${QT_DEPLOY_SUPPORT}\")
qt_deploy_runtime_dependencies(EXECUTABLE flotilla.app ADDITIONAL_EXECUTABLES \"${CMAKE_INSTALL_BINDIR}/flotilla-cli\")
execute_process(COMMAND codesign --force --deep --sign - flotilla.app
    WORKING_DIRECTORY \"\${QT_DEPLOY_PREFIX}\" COMMAND_ERROR_IS_FATAL ANY)
")
    install(SCRIPT "${deploy}")
else()
    include("${packaging}/linux/install.cmake")
endif()

set(CPACK_PACKAGE_NAME flotilla)
set(CPACK_PACKAGE_VENDOR "The Flotilla authors")
set(CPACK_PACKAGE_CONTACT "${FLOTILLA_CONTACT}")
set(CPACK_PACKAGE_HOMEPAGE_URL "${FLOTILLA_HOMEPAGE}")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Watch the Raft consensus algorithm at work")
set(CPACK_PACKAGE_DESCRIPTION "Flotilla shows the Raft consensus algorithm at work on real parts, with
threads, TCP sockets and SQLite files, in time that you can pause, slow down
and step event by event. Crash servers, cut links, be a client, and look back
at every instant of a run. The command line plays the same scenarios without
a window, and the same scenario gives the same trace, byte for byte.")
set(CPACK_RESOURCE_FILE_LICENSE "${CMAKE_SOURCE_DIR}/LICENSE")
set(CPACK_PACKAGE_DIRECTORY "${CMAKE_BINARY_DIR}/packages")
set(CPACK_PACKAGE_EXECUTABLES flotilla Flotilla)
set(CPACK_STRIP_FILES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)

if(WIN32)
    set(CPACK_GENERATOR NSIS ZIP)
    set(CPACK_PACKAGE_INSTALL_DIRECTORY Flotilla)
    set(CPACK_NSIS_DISPLAY_NAME Flotilla)
    set(CPACK_NSIS_INSTALLED_ICON_NAME "bin\\\\flotilla.exe")
    set(CPACK_NSIS_ENABLE_UNINSTALL_BEFORE_INSTALL ON)
    # makensis on Windows needs backslashes, and CPack reads the value once more.
    cmake_path(APPEND packaging windows OUTPUT_VARIABLE scripts)
    cmake_path(NATIVE_PATH scripts scripts)
    string(REPLACE "\\" "\\\\" scripts "${scripts}")
    set(CPACK_NSIS_EXTRA_INSTALL_COMMANDS "!addincludedir '${scripts}'\n!include register.nsh")
    set(CPACK_NSIS_EXTRA_UNINSTALL_COMMANDS "!include unregister.nsh")
elseif(APPLE)
    set(CPACK_GENERATOR DragNDrop)
    set(CPACK_DMG_SLA_USE_RESOURCE_FILE_LICENSE OFF) # it opens without a question
else()
    set(CPACK_GENERATOR DEB TGZ)
    find_program(RPMBUILD rpmbuild)
    if(RPMBUILD)
        list(APPEND CPACK_GENERATOR RPM)
    endif()
    set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
endif()

# A .deb asks for the libraries of the release that has built it, so its name says which one that is.
find_program(DPKG dpkg)
if(DPKG)
    cmake_host_system_information(RESULT release QUERY DISTRIB_ID DISTRIB_VERSION_ID)
    list(JOIN release "" release)
    execute_process(COMMAND "${DPKG}" --print-architecture OUTPUT_VARIABLE machine OUTPUT_STRIP_TRAILING_WHITESPACE)
    set(CPACK_DEBIAN_FILE_NAME "flotilla_${PROJECT_VERSION}_${release}_${machine}.deb")
endif()
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
# Loaded at run time, so no library asks for them. Older systems have the plugins for SVG in the library's package.
set(CPACK_DEBIAN_PACKAGE_DEPENDS
    "libqt6sql6-sqlite, qt6-qpa-plugins, qt6-svg-plugins | libqt6svg6 (<< 6.7.2-5~)")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "qt6-wayland, sqlite3") # the manual reads leader_logs.db with sqlite3
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)

set(CPACK_RPM_FILE_NAME RPM-DEFAULT)
set(CPACK_RPM_PACKAGE_LICENSE MIT)
set(CPACK_RPM_PACKAGE_GROUP Applications/Education)
set(CPACK_RPM_PACKAGE_REQUIRES "qt6-qtbase, qt6-qtbase-gui, qt6-qtsvg") # -qtbase has the SQLite driver
set(CPACK_RPM_SPEC_MORE_DEFINE "%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1
%global _buildhost localhost")
set(CPACK_RPM_EXCLUDE_FROM_AUTO_FILELIST_ADDITION /usr/share/man /usr/share/man/man1
    /usr/share/applications /usr/share/metainfo /usr/share/mime /usr/share/mime/packages
    /usr/share/icons /usr/share/icons/hicolor /usr/share/bash-completion
    /usr/share/bash-completion/completions /usr/share/zsh /usr/share/zsh/site-functions
    /usr/share/fish /usr/share/fish/vendor_completions.d)
include(CPack)
