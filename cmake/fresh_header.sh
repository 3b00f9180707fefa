#!/bin/sh
# Runs a compiler after removing the precompiled header that it is about to write. ccache would otherwise take the
# old header for an input, and no other checkout could use the new one or anything that was compiled with it.
for word; do
    case $word in *.gch) rm -f "$word" ;; esac
done
exec "$@"
