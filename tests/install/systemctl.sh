#!/usr/bin/env bash
# Stands in for systemctl in a root where systemd does not run. It runs the unit's commands as the unit's user, without its sandbox.
set -eu
name=${*: -1}
name=${name#sanquan-node@}
setting() { sed -n "s/%i/$name/; s/^$1=//p" /usr/lib/systemd/system/sanquan-node@.service; }
process=(--pidfile "/run/$name.pid" --user "$(setting User)")
start() {
    read -ra command <<<"$(setting ExecStart)"
    start-stop-daemon --start "${process[@]}" --make-pidfile --background --notify-await --chuid "$(setting User)" \
        --output "/var/log/$name.log" --startas "${command[0]}" -- "${command[@]:1}"
}
case $1 in
    enable) start ;;
    reload) MAINPID=$(cat "/run/$name.pid") sh -c "$(setting ExecReload)" ;;
    restart) start-stop-daemon --stop "${process[@]}" --retry TERM/30 && start ;;
    *) exit 2 ;;
esac
