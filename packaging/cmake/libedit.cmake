# Sets LIBEDIT_FITS, LIBEDIT_INCLUDE_DIR and LIBEDIT_LIBRARY. Only a success stays in the cache, so that a libedit which is
# installed later is found.

macro(forget_unfit_libedit)
    if(DEFINED LIBEDIT_FITS AND NOT LIBEDIT_FITS)
        unset(LIBEDIT_FITS CACHE)
        unset(LIBEDIT_INCLUDE_DIR CACHE)
        unset(LIBEDIT_LIBRARY CACHE)
    endif()
endmacro()

forget_unfit_libedit()
# Apple's libedit lacks el_init_fd. Homebrew keeps its own outside of the usual folders.
set(libedit_kegs $ENV{HOMEBREW_PREFIX} /opt/homebrew /usr/local)
list(TRANSFORM libedit_kegs APPEND /opt/libedit)
find_path(LIBEDIT_INCLUDE_DIR histedit.h HINTS ${libedit_kegs} PATH_SUFFIXES include)
find_library(LIBEDIT_LIBRARY edit HINTS ${libedit_kegs} PATH_SUFFIXES lib)
if(LIBEDIT_INCLUDE_DIR AND LIBEDIT_LIBRARY)
    include(CheckCXXSourceCompiles)
    set(CMAKE_REQUIRED_INCLUDES "${LIBEDIT_INCLUDE_DIR}")
    set(CMAKE_REQUIRED_LIBRARIES "${LIBEDIT_LIBRARY}")
    check_cxx_source_compiles("#include <histedit.h>
        int main() { return el_wgets(el_init_fd(\"\", stdin, stdout, stderr, 0, 1, 2), nullptr) == nullptr; }"
        LIBEDIT_FITS)
else()
    set(LIBEDIT_FITS "" CACHE INTERNAL "")
endif()
forget_unfit_libedit()
