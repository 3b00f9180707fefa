#!/usr/bin/env bash
# Configures and builds build/PRESET behind one progress line. The compilers' output goes to build/PRESET/build.log.
# Usage: scripts/build.sh PRESET TARGET... [-DCMAKE_OPTION...]     SANQUAN_JOBS sets the parallelism (default: all cores).
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

preset=$1 targets=() options=()
for word in "${@:2}"; do
    if [[ $word == -D* ]]; then options+=("$word"); else targets+=("$word"); fi
done
folder=build/$preset
log=$folder/build.log
export GLIBC_TUNABLES=glibc.malloc.hugetlb=1 # huge pages save clang a sixth of its time

clock() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }

# A terminal shows one line that is rewritten every second. A log file gets a line every 30 seconds.
show() {
    if [[ -t 1 ]]; then
        printf '\r%s\e[K' "$1"
    elif ((SECONDS >= next_line)); then
        next_line=$((SECONDS + 30))
        echo "$1"
    fi
}

# Steps of the first ten seconds mostly generate code or come from the cache, so they say little about the pace.
progress() {
    local next_line=5 early=0 finished total left
    while sleep 1 && kill -0 $$ 2>/dev/null; do
        read -r finished total < <(sed -n 's/^\[\([0-9]*\)\/\([0-9]*\)\].*/\1 \2/p' "$log" | tail -n 1) || finished=0 total=0
        ((SECONDS > 10)) || early=$finished
        if ((finished == 0)); then
            show "Building $folder: $(clock $SECONDS) so far"
            continue
        fi
        left="estimating the time"
        if ((finished >= early + 4)); then
            left="about $(clock $(((SECONDS - 10) * (total - finished) / (finished - early) / 10 * 10 + 10))) left"
        fi
        show "Building $folder: step $finished of $total, $(clock $SECONDS) so far, $left"
    done
}

# Some systems keep a newer gcc beside a default that is too old. packages.txt accepts the same names.
choose_compiler() {
    local version
    version=$(c++ -dumpversion 2>/dev/null) || version=0
    [[ -z ${CXX:-} && ${version%%.*} -lt 12 ]] || return 0
    CXX=$(command -v g++-12 || command -v g++-13 || command -v g++-14) || return 0
    export CXX
}

build() {
    if [[ ! -f $folder/build.ninja ]] || ((${#options[@]} > 0)); then
        choose_compiler
        cmake --preset "$preset" "${options[@]}" || return
    fi
    NINJA_STATUS='[%f/%t] ' cmake --build "$folder" --target "${targets[@]}" -j "${SANQUAN_JOBS:-$(nproc)}" -- -k 20
}

mkdir -p "$folder"
scripts/forget_moved_build.sh "$folder"
: >"$log"
progress &
ticker=$!
status=0
build >>"$log" 2>&1 || status=$?
kill "$ticker" 2>/dev/null || true
wait "$ticker" 2>/dev/null || true
[[ ! -t 1 ]] || printf '\r\e[K'

if ((status != 0)); then
    { grep -aE -A6 'error:|Error|ERR!|FAILED:|undefined' "$log" || tail "$log"; } | cut -c1-300 | head -n 60 >&2 || true
    echo "$folder does not build. The whole output is in $log." >&2
elif ((SECONDS > 2)); then
    echo "Built $folder in $(clock $SECONDS). The compilers' output is in $log."
fi
exit "$status"
