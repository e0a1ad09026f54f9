#!/bin/sh
# Compiles through ccache, or without it if ccache itself fails, as with a cache that it cannot write.
# Usage: cached.sh CCACHE COMPILER [ARGUMENT ..]
words=$("$@" 2>&1)
code=$?
case $code$words in
[1-9]*"ccache: error"*)
    shift
    exec "$@"
    ;;
esac
[ -z "$words" ] || printf '%s\n' "$words" >&2
exit $code
