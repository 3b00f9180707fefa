#!/usr/bin/env bash
# Looks for what building, testing or sanitizing needs. It installs what is missing with apt, or otherwise lists all of it.
# Usage: scripts/install_deps.sh [--test] [--all] [--sanitize] [--long] [--list]
# Called by ./demo, ./check and .ci/run, so that the list in packages.txt is the only one.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/find_deps.sh
source "$here/find_deps.sh"
# shellcheck source=scripts/elapsed.sh
source "$here/elapsed.sh"

groups=(build optional)
list_only=false
for argument in "$@"; do
    case $argument in
        --test) groups+=(test) ;;
        --all) groups+=(test all) ;;
        --sanitize) groups+=(test all sanitize) ;;
        --long) groups+=(test all sanitize long) ;;
        --list) list_only=true ;;
        -h | --help)
            sed -n '2,4s/^# //p' "${BASH_SOURCE[0]}"
            exit 0
            ;;
        *)
            echo "install_deps: unknown option '$argument' (try --help)" >&2
            exit 2
            ;;
    esac
done

needs=()
declare -A packages=() required=() chosen=()
while read -r group need alternatives; do
    [[ -n $need && " ${groups[*]} " == *" $group "* ]] || continue
    [[ -n ${packages[$need]:-} ]] || needs+=("$need")
    packages[$need]=$alternatives
    [[ $group == optional ]] || required[$need]=yes
done <"$here/packages.txt"

# Sets `missing`, and `blocking` to those of them that are not optional.
look() {
    missing=() blocking=()
    for need in "${needs[@]}"; do
        is_present "$need" && continue
        missing+=("$need")
        [[ -z ${required[$need]:-} ]] || blocking+=("$need")
    done
}

# Sets `installable` to apt's packages for what is missing. Fails unless they cover all that is blocking.
# shellcheck disable=SC2048,SC2086  # one word for each package
choose() {
    local status=0 package
    installable=()
    load_candidates ${packages[*]}
    for need in "${missing[@]}"; do
        package=$(apt_package "$need" ${packages[$need]})
        chosen[$need]=$package
        if [[ -z $package ]]; then
            [[ -z ${required[$need]:-} ]] || status=1
        elif [[ " ${installable[*]} " != *" $package "* ]]; then
            installable+=("$package")
        fi
    done
    return "$status"
}

# finish ADVICE...: succeeds if nothing is blocking. Otherwise it lists all that is, and then each ADVICE on a line.
finish() {
    ((${#blocking[@]} > 0)) || exit 0
    exec >&2
    echo "These tools and libraries are missing or too old:"
    for need in "${blocking[@]}"; do
        local origin="Debian 12 calls it ${packages[$need]%% *}"
        [[ -z ${chosen[$need]:-} ]] || origin="apt has ${chosen[$need]}"
        printf '  %-48s %s\n' "$(describe_need "$need")" "$origin"
    done
    command -v pkg-config >/dev/null || echo "Without pkg-config, its modules count as missing even if they are there."
    printf '%s\n' "$@" \
        "If you have them elsewhere, set PATH, CXX or CMAKE_PREFIX_PATH. SANQUAN_SKIP_INSTALL=1 skips this check." \
        "To run Sanquan here without them, make a tarball on a Debian 12 machine: see docs/start/install.md."
    exit 1
}

may_install() {
    as_root=()
    [[ $(id -u) -ne 0 ]] || return 0
    command -v sudo >/dev/null || return 1
    # Without a terminal sudo cannot ask for a password; -n then fails at once instead of hanging.
    as_root=(sudo -n)
    sudo -n true 2>/dev/null && return
    as_root=(sudo)
    [[ -t 0 ]] && sudo -v # after the above: `sudo -v` asks for a password even of those who need none
}

# shellcheck disable=SC2317  # tell_elapsed calls it
apt() {
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 \
        -o Acquire::Retries=3 "$@" >"$log" 2>&1
}

install_chosen() {
    echo "Installing ${#installable[@]} packages: ${installable[*]}"
    tell_elapsed "apt installs packages" apt install --no-install-recommends "${installable[@]}"
}

if $list_only; then
    for need in "${needs[@]}"; do echo "${packages[$need]%% *}"; done | awk '!seen[$0]++'
    exit 0
fi
[[ -z ${SANQUAN_SKIP_INSTALL:-} ]] || exit 0
look
((${#missing[@]} > 0)) || exit 0
command -v apt-get >/dev/null || finish "Install them with this system's package manager, and run this command again."

choose && covered=true || covered=false
# What is optional is not worth a password on every run if apt knows that it has none of it.
((${#blocking[@]} > 0 || ${#installable[@]} > 0)) || exit 0
if ! may_install; then
    $covered && command="apt-get install ${installable[*]}" || command="$here/install_deps.sh $*"
    finish "This user may not install packages. Ask an administrator to run:" "  $command"
fi

log=$(mktemp)
trap 'rm -f "$log"' EXIT
if ! $covered || ! install_chosen; then
    # The package index may be missing (fresh image) or stale: refresh it once.
    tell_elapsed "apt fetches the package index" apt update || tail -n 20 "$log" >&2
    # Half of the packages would fill the disk and still build nothing.
    choose || finish "apt does not have all of them, so nothing was installed. Get the others, and run this command again."
    if ! install_chosen; then
        tail -n 20 "$log" >&2
        finish "Installing failed (see above)."
    fi
fi
echo "Packages installed."
look
finish "Their packages are installed, so an older copy may come first in the PATH."
