#!/usr/bin/env bash
# Sourced by install_deps.sh: looks for the tools and libraries of packages.txt, however they were installed.
# It starts neither CMake nor a compilation, because every ./demo and ./check waits for it.

IFS=: read -ra prefixes <<<"${CMAKE_PREFIX_PATH:+$CMAKE_PREFIX_PATH:}/usr/local:/usr"
library_folders=()
for prefix in "${prefixes[@]}"; do
    library_folders+=("$prefix"/{lib,lib64,share} "$prefix/lib/$HOSTTYPE"-linux-*)
done
printf -v pkg_config_path '%s/pkgconfig:' "${library_folders[@]}"

# at_least TEXT VERSION: whether the first version in TEXT is VERSION or later. Any text satisfies an empty VERSION.
at_least() {
    [[ -n $2 ]] || return 0
    [[ $1 =~ ([0-9]+)\.([0-9]+) || $1 =~ ([0-9]+) ]] || return 1
    local major minor
    IFS=. read -r major minor _ <<<"$2"
    ((10#${BASH_REMATCH[1]} > major || (10#${BASH_REMATCH[1]} == major && 10#${BASH_REMATCH[2]:-0} >= ${minor:-0})))
}

# Each kind has a function has_KIND NAME VERSION. Only commands, pkg-config modules and CMake packages have versions.
has_command() {
    local PATH=$PATH:/usr/sbin:/sbin words
    # shellcheck disable=SC2206  # a name may be a pattern, and CXX may have arguments
    words=($1)
    command -v "${words[0]}" >/dev/null && { [[ -z $2 ]] || at_least "$("${words[@]}" --version 2>/dev/null)" "$2"; }
}

has_pkg_config() {
    PKG_CONFIG_PATH=${PKG_CONFIG_PATH:+$PKG_CONFIG_PATH:}${pkg_config_path%:} pkg-config --exists "$1${2:+ >= $2}" 2>/dev/null
}

has_cmake() {
    local folder file
    for folder in "${library_folders[@]}"; do
        for file in "$folder"/{cmake/"$1",cmake/"$1"-*,"$1","$1"/cmake}/{"$1"Config,"${1,,}"-config}.cmake; do
            [[ -f $file ]] || continue
            [[ -n $2 ]] || return 0
            at_least "$(grep -his 'set *(PACKAGE_VERSION ' "${file%.cmake}"{Version,-version}.cmake)" "$2" && return
        done
    done
    return 1
}

# is_below PATTERN FOLDER...
is_below() {
    local folder
    for folder in "${@:2}"; do
        compgen -G "$folder/$1" >/dev/null && return
    done
    return 1
}

has_header() { is_below "include/$1" "${prefixes[@]}"; }

has_library() { is_below "$1" "${library_folders[@]}"; }

# The tests run these modules under the system's interpreter, whichever is first in the PATH.
has_python() { /usr/bin/python3 -c "import importlib.util as u; exit(not u.find_spec('$1'))" 2>/dev/null; }

# parse_need KIND:NAME[|NAME...][>=VERSION]: sets `kind`, `names` and `least`.
# A first name such as $CXX is a variable of the environment. If it is set, only its value counts.
parse_need() {
    local rest=${1#*:} variable
    kind=${1%%:*} least=
    [[ $rest != *'>='* ]] || least=${rest#*>=}
    IFS='|' read -ra names <<<"${rest%>=*}"
    [[ ${names[0]} == \$* ]] || return 0
    variable=${names[0]#\$}
    if [[ -n ${!variable:-} ]]; then names=("${!variable}"); else names=("${names[@]:1}"); fi
}

is_present() {
    local kind names least name
    parse_need "$1"
    for name in "${names[@]}"; do
        "has_${kind//-/_}" "$name" "$least" && return
    done
    return 1
}

describe_need() {
    local kind names least
    local -A nouns=(["pkg-config"]="pkg-config module" [cmake]="CMake package" [python]="Python module")
    parse_need "$1"
    echo "${nouns[$kind]:-$kind} ${names[0]}${least:+, $least or later}"
}

# apt_package NEED PACKAGE...: prints the first PACKAGE that is new enough in the array `candidates`, if there is one.
declare -A candidates=()
apt_package() {
    local kind names least package
    parse_need "$1"
    for package in "${@:2}"; do
        if [[ -n ${candidates[$package]:-} ]] && at_least "${candidates[$package]#*:}" "$least"; then
            echo "$package"
            return
        fi
    done
}

# load_candidates PACKAGE...: asks apt which versions it would install.
load_candidates() {
    local label value package
    while read -r label value; do
        if [[ -z $value ]]; then
            package=${label%:}
        elif [[ $label == Candidate: && $value != '(none)' ]]; then
            candidates[$package]=$value
        fi
    done < <(LC_ALL=C apt-cache -o APT::Cmd::Pattern-Only=true policy "$@" 2>/dev/null)
}
