#!/usr/bin/env bash
# Installs the locked packages of the npm workspace in client/; returns at once when they are up to date.
# The console's build and the lint check call it.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$here/../client"

exec 9<.
flock 9 # all builds and checks of a checkout share node_modules
[[ package-lock.json -nt node_modules/.package-lock.json ]] || exit 0

# shellcheck source=scripts/elapsed.sh
source "$here/elapsed.sh"
if ! tell_elapsed "npm installs packages" npm ci --include=dev --ignore-scripts; then
    echo "npm could not install the console's packages. Run scripts/install_deps.sh and check the network," \
        "or configure with -DSANQUAN_CONSOLE=OFF." >&2
    exit 1
fi
