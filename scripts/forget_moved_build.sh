#!/usr/bin/env bash
# Usage: scripts/forget_moved_build.sh BUILD_DIR
# CMake records absolute paths, so a moved or copied build folder would write into the original. This drops its configuration.
set -euo pipefail
build=$1
[[ -f $build/CMakeCache.txt ]] || exit 0
origin=$(sed -n 's/^CMAKE_CACHEFILE_DIR:INTERNAL=//p' "$build/CMakeCache.txt")
if [[ ! $origin -ef $build ]]; then
    echo "$build was configured in $origin, so it will be configured again."
    rm -rf -- "$build/CMakeCache.txt" "$build/CMakeFiles" "$build/build.ninja" "$build/.ninja_deps" "$build/.ninja_log"
fi
