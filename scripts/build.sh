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
steps=$folder/steps.txt
export NINJA_STATUS='[%f/%t] '
export GLIBC_TUNABLES=glibc.malloc.hugetlb=1 # huge pages save clang a sixth of its time

clock() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }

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
    # Under its own name, the dry run would end at the step that regenerates the file.
    cp "$folder/build.ninja" "$folder/dry.ninja"
    ninja -C "$folder" -f dry.ninja -n "${targets[@]}" >"$steps" 2>&1 || true
    cmake --build "$folder" --target "${targets[@]}" -j "${SANQUAN_JOBS:-$(nproc)}" -- -k 20
}

mkdir -p "$folder"
scripts/forget_moved_build.sh "$folder"
: >"$steps"
status=0
build 2>&1 | tee "$log" | python3 -B scripts/build_progress.py "$folder" "$steps" || status=$?
[[ ! -t 1 ]] || printf '\r\e[K'

if ((status != 0)); then
    { grep -aE -A6 'error:|Error|ERR!|FAILED:|undefined' "$log" || tail "$log"; } | cut -c1-300 | head -n 60 >&2 || true
    echo "$folder does not build. The whole output is in $log." >&2
elif ((SECONDS > 2)) && [[ ${SANQUAN_BUILD_LANGUAGE:-} == zh ]]; then
    echo "$folder 编译完成，用时 $(clock $SECONDS)。编译器的输出在 $log。"
elif ((SECONDS > 2)); then
    echo "Built $folder in $(clock $SECONDS). The compilers' output is in $log."
fi
exit "$status"
