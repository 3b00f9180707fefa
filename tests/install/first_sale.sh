#!/usr/bin/env bash
# Installs the units as the packages would, and runs first_sale.py. systemd_root.sh starts it, in a root folder that is thrown away.
set -euo pipefail
cd /packaging
cp sanquan-*.service sanquan-*.timer /usr/lib/systemd/system/
install -D -t /usr/lib/sanquan serve/own-folder hand-over back-up
install -D -m 644 <(echo '<!doctype html>') /usr/share/sanquan/console/index.html
sh postinst configure
PYTHONPATH=/source/tests/e2e python3 -u /source/tests/install/first_sale.py
touch /out/passed
