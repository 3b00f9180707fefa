#!/usr/bin/env bash
# Runs a command, and all that it starts, with a clock that begins at another date. The machine's clock stays as it is.
#
#   scripts/on_date.sh '2027-02-10 12:00' ctest --test-dir build/ci -R month_end
set -euo pipefail
library=$(realpath -m "$(dirname "${BASH_SOURCE[0]}")/../build/ci/bin/libskewed_clock.so")
if (($# < 2)); then
    echo "usage: $0 DATE COMMAND..." >&2
    exit 2
fi
if [[ ! -f $library ]]; then
    echo "$library is missing; run scripts/build.sh ci skewed_clock" >&2
    exit 2
fi
wanted=$(date -d "$1" +%s)
SKEW_ALL_SECONDS=$((wanted - EPOCHSECONDS + ${SKEW_ALL_SECONDS:-0})) LD_PRELOAD=$library exec "${@:2}"
