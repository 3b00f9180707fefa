#!/usr/bin/env bash
# Runs units.sh under a real systemd. Usage: systemd_root.sh BIN_DIR. It needs root, and is skipped without namespaces.
# With SCRIPT=NAME, it runs that script of this folder instead, which finds the tests and the manual in /source.
# With SYSTEM=ROOT, it runs tarball_units.sh under the systemd of that root, and BIN_DIR holds the tarball.
#
# That systemd has its own processes, network, control group and root folder. It sees the machine's /usr and kernel settings
# read-only, and knows none of the machine's units.
set -euo pipefail
here=$(dirname "$(realpath "$0")")
bin=$(realpath "$1")
usr=${SYSTEM:-}/usr

boot() {
    local root=$1/root layer=$1/layer packaging=$here/../../network-config/packaging
    local units=$root/usr/lib/systemd/system
    mkdir "$root" "$layer"
    mount -t tmpfs -o mode=755 none "$root"
    mount -t tmpfs none "$layer"
    mkdir -p "$layer"/{upper,work} "$root"/{usr,etc/default,proc,sys,dev,run,tmp,var/tmp,var/lib,root,out,old}
    mount -t overlay -o "lowerdir=$usr,upperdir=$layer/upper,workdir=$layer/work" none "$root/usr"
    for name in bin sbin lib lib64; do ln -s "usr/$name" "$root/$name"; done
    for folder in "$units" "$units-generators" "$root/dev" "$root/sys"; do mount -t tmpfs -o mode=755 none "$folder"; done
    cp -a /dev/{null,zero,full,random,urandom,tty} "$root/dev/"
    mkdir -p "$root/sys/fs/cgroup" "$root/dev/pts"
    mount -t devpts -o newinstance none "$root/dev/pts"
    ln -s pts/ptmx "$root/dev/ptmx"
    mount -t cgroup2 none "$root/sys/fs/cgroup"
    mount -o remount,bind,ro "$root/sys"
    mount -t proc none "$root/proc"
    mount --bind -o ro "$root/proc/sys" "$root/proc/sys"
    mount --bind "$1/out" "$root/out"

    echo 'root:x:0:0::/root:/bin/sh' >"$root/etc/passwd"
    echo 'root:x:0:' >"$root/etc/group"
    echo '127.0.0.1 localhost seller.test' >"$root/etc/hosts"
    if [ -n "${SYSTEM:-}" ]; then
        cp "$bin"/*.tar.gz* "$root/root/"
        cp "$here/tarball_units.sh" "$root/units.sh"
    else
        install -t "$root/usr/bin" "$bin/sanquan" "$bin/sanquan-node"
        cp "$here/${SCRIPT:-units.sh}" "$root/units.sh"
        mkdir -p "$root/source/tests"
        cp -r "$here"/../../{docs,network-config} "$root/source/"
        cp -r "$here" "$here/../e2e" "$root/source/tests/"
        [ -z "${SCRIPT:-}" ] || cp "$bin/libskewed_clock.so" "$root/usr/lib/"
    fi
    cp -r "$packaging" "$root/packaging"
    cp "$packaging/../portal.example.toml" "$root/"
    for target in sysinit basic multi-user timers; do echo '[Unit]' >"$units/$target.target"; done
    mkdir "$units/service.d"
    printf '[Service]\nStandardOutput=append:/out/log\n' >"$units/service.d/log.conf"
    printf '[Unit]\nSuccessAction=exit-force\nFailureAction=exit-force\n[Service]\nExecStart=/bin/bash /units.sh\n' >"$units/trial.service"
    cd "$root"
    pivot_root . old
    umount --lazy /old
    exec setpriv --bounding-set -sys_time,-sys_module,-sys_boot,-sys_rawio,-syslog \
        env -i container=other /usr/lib/systemd/systemd --system --unit=trial.service
}

if [ $$ = 1 ] && [ $# = 2 ]; then
    boot "$2"
fi

namespaces=(unshare --mount --pid --net --ipc --uts --cgroup --kill-child)
hierarchy=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET || true)
group=$hierarchy$(sed -n 's/^0:://p' /proc/self/cgroup)/sanquan-units-$$
if ! [ -x "$usr/lib/systemd/systemd" ] || [ -z "$hierarchy" ] || ! "${namespaces[@]}" true || ! mkdir "$group"; then
    echo "skipped: this case needs systemd's programs, root, namespaces and a control group of its own"
    exit 77
fi
work=$(mktemp -d)
trap 'rm -rf "$work"; find "$group" -depth -type d -delete' EXIT
mkdir "$work/out"
(
    echo "$BASHPID" >"$group/cgroup.procs"
    exec timeout --signal KILL 280 "${namespaces[@]}" bash "$0" "$bin" "$work"
) </dev/null || true
cat "$work/out/log"
test -e "$work/out/passed"
