#!/usr/bin/env bash
# Unpacks Debian's arm64 builds of our libraries into build/arm64-root, for the preset `arm64`.
# apt works in a folder of its own, so the machine gains no second architecture and root is not needed.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/elapsed.sh
source scripts/elapsed.sh

root=$PWD/build/arm64-root
libraries=$(scripts/install_deps.sh --list | grep -E -- '-dev$|^catch2$')
[[ $(cat "$root/libraries.txt" 2>/dev/null) != "$libraries" ]] || exit 0

state=$(mktemp -d)
trap 'rm -rf "$state"' EXIT
mkdir -p "$state/lists/partial" "$state/archives/partial"
touch "$state/status"
apt() {
    apt-get -qq -y -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o Acquire::Retries=3 -o Debug::NoLocking=true \
        -o APT::Sandbox::User="$(id -un)" -o Dir::State="$state" -o Dir::State::status="$state/status" -o Dir::Cache="$state" "$@"
}
tell_elapsed "apt fetches the index of arm64 packages" apt update
# shellcheck disable=SC2086  # one word for each package
tell_elapsed "apt fetches arm64 packages" apt install --download-only --no-install-recommends libc6-dev $libraries

rm -rf "$root"
mkdir -p "$root"
for package in "$state"/archives/*.deb; do
    dpkg-deb --extract "$package" "$root"
done
# An absolute link would lead out of the root, to this machine's own libraries.
find "$root" -type l -lname '/*' -print0 | while IFS= read -r -d '' link; do
    ln -sfn "$root$(readlink "$link")" "$link"
done
echo "$libraries" >"$root/libraries.txt"
