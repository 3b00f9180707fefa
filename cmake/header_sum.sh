#!/usr/bin/env bash
# Runs the compiler that makes a precompiled header, and writes a checksum of all that the header was made from beside it.
# ccache reads that checksum instead of hashing 250 MB for every unit, and it is the same in every checkout.
set -euo pipefail
"$@"
header=
for word; do
    if [[ $word == *.gch ]]; then header=$word; fi
done
[[ -n $header ]] || exit 0
# The compiler's list of inputs is a rule for make, whose escapes xargs understands. ccache hashes each unit's flags itself.
sed -e '1s/^[^:]*://' -e 's/\\$//' "$header.d" | xargs cat | sha256sum >"$header.sum"
