#!/usr/bin/env bash
# Gate (slow, part of ./check --sanitize): clang-tidy 22 with .clang-tidy finds nothing in the product's sources.
# Usage: scripts/check_tidy.sh BUILD_DIR [SOURCE.cc...]     BUILD_DIR holds compile_commands.json of a clang build.
# In one that compiles the files of a folder together, such as build/asan, they are looked at together: in a sixth of the time.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
build=${1:?usage: check_tidy.sh BUILD_DIR [SOURCE.cc...]}
shift
if ! command -v clang-tidy-22 >/dev/null; then
    echo "tidy: RED, clang-tidy-22 is missing; run scripts/install_deps.sh --sanitize"
    exit 1
fi
if (($# > 0)); then
    files=("$@")
else
    # Product sources only: generated files and tests are compiled with warnings, not linted.
    parts='(ledger|consensus|contracts|node|client)/'
    mapfile -t files < <(jq -r '.[].file' "$build/compile_commands.json" |
        grep -E "^$PWD/$parts|^$(realpath "$build")/$parts.*/Unity/" | grep -v _mutable | sort -u)
fi
if ((${#files[@]} == 0)); then
    echo "tidy: RED, $build names no source of this tree"
    exit 1
fi

# Skips a unit that was clean with the same text, headers, flags and settings.
examine() {
    local command clean=
    command=$(jq -r --arg file "$1" 'first(.[] | select(.file == $file)).command' "$build/compile_commands.json")
    if [[ -n $command ]]; then
        clean=$build/tidy/$({
            cat .clang-tidy scripts/check_tidy.sh "$(command -v clang-tidy-22)"
            echo "$command"
            env -C "$build" sh -c "${command/ -o * -c / -E -frewrite-includes }"
        } | sha256sum | cut -d' ' -f1)
        [[ ! -e $clean ]] || return 0
    fi
    clang-tidy-22 --quiet -p "$build" --header-filter="$PWD/(ledger|consensus|contracts|node|client)/.*" \
        --checks=-bugprone-suspicious-include "$1" 2>/dev/null || return 1
    [[ -z $clean ]] || install -D /dev/null "$clean"
}
export -f examine
export build GLIBC_TUNABLES=glibc.malloc.hugetlb=1 # as in build.sh
if ! printf '%s\0' "${files[@]}" | xargs -0 -n 1 -P "${SANQUAN_JOBS:-$(nproc)}" bash -c 'examine "$@"' examine; then
    echo "tidy: RED"
    exit 1
fi
echo "tidy: green, ${#files[@]} translation units"
