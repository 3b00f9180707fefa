#!/usr/bin/env bash
# The parts of `./check --long`. ./check sources this file, and provides say, die, build and tests.
#
# Tests with real processes leave the cores idle for much of their time. All further builds therefore run beside them,
# one at a time and at a low priority.

releases=(1e4ed69 dc14a9b 0985a185 83ee3b56 a6ea7f9c)
tests_that_build='^install_(fetched_and_built|reproduced)$'
builder_log=build/long/builder.log
built=build/long/built

# part NAME COMMAND...: runs COMMAND, unless it has passed on this commit. A failure does not hide the later parts.
part() {
    if [[ -e $passed/$1 ]]; then
        say "the part $1 passed in an unfinished run on this commit"
    elif "${@:2}"; then
        touch "$passed/$1"
        say "the part $1 passed"
    else
        failed+=("$1")
        say "the part $1 FAILED"
    fi
}

beside_release() {
    python3 -B tests/e2e/released_cases.py --release "$@" "$PWD/build/ci/bin"
}

run_builder() {
    renice -n 10 -p "$BASHPID" >/dev/null || true # it fails if the priority is lower already
    scripts/fetch_arm64.sh || die "the arm64 packages are missing"
    for release in "${releases[@]}"; do
        say "building release $release"
        beside_release "$release" --build-only
    done
    target=released_programs build arm64
    target=fuzzers build fuzz
    touch "$built"
    # In build/ci itself, two runs of ctest would overwrite each other's logs.
    part rebuilds tests ci/tests/install -R "$tests_that_build"
}

# The builder gets a process group of its own, so that its compilers end when ./check does.
start_builder() {
    say "the other builds run in the background; their output is in $builder_log"
    rm -f "$built"
    set -m
    run_builder </dev/null >"$builder_log" 2>&1 &
    builder=$!
    set +m
    trap 'kill -- "-$builder" 2>/dev/null || true' EXIT
}

# wait_for_builder FILE: waits until the builder has made FILE, and fails if it ends without.
wait_for_builder() {
    local turn=0
    while [[ ! -e $1 ]] && kill -0 "$builder" 2>/dev/null; do
        ((turn++ % 60)) || say "waiting for the builds: $(tail -n 1 "$builder_log")"
        sleep 1
    done
    [[ -e $1 ]]
}

finish_builder() {
    wait_for_builder "$passed/rebuilds" || failed+=(rebuilds)
    wait
    trap - EXIT
    sed -n '/testing build\/\|the part rebuilds/,$p' "$builder_log"
}

# It takes hours, so a run that failed or was cut short skips the parts that have passed. Any change starts it afresh.
long() {
    local passed release failed=()
    passed=build/long/$(git rev-parse HEAD)
    if [[ -n $(git status --porcelain) ]]; then
        passed=build/long/uncommitted
        rm -rf "$passed"
    fi
    mkdir -p "$passed"

    start_builder
    part all tests ci -LE 'long|bench'
    part long-tests tests ci -L long -LE bench -E "$tests_that_build"
    if ! wait_for_builder "$built"; then
        tail -n 60 "$builder_log"
        die "a build failed; the whole output is in $builder_log"
    fi
    for release in "${releases[@]}"; do part "release-$release" beside_release "$release"; done
    # A ledger must have the same roots on ARM, where `char` is unsigned and the libraries run other code.
    part arm64 tests arm64 -L released
    part fuzz tests fuzz -L fuzz
    finish_builder

    ((${#failed[@]} == 0)) || die "these parts failed: ${failed[*]}. On this commit, ./check --long repeats only them."
    say "every part passed"
    rm -rf build/long
}
