#!/usr/bin/env bash
# Goal: the tarball's units run wherever it was unpacked, and a change of folder keeps their state.
# Method: systemd_root.sh runs this as root under another system's systemd, in a root folder that is thrown away.
set -euxo pipefail
test -d /packaging
export SANQUAN_TEST_KEYS=1 SANQUAN_PROFILE=/root/mine
cd /root

eventually() { timeout 60 bash -c 'until "$@"; do sleep 0.2; done' - "$@"; }
all_run_from() {
    eventually sanquan status
    eventually curl --fail --silent --insecure https://seller.test:8440/readyz
    eventually curl --fail --silent --insecure https://seller.test/v1/status
    for unit in "${units[@]}"; do
        [[ $(readlink "/proc/$(systemctl show --value --property MainPID "$unit")/exe") == "$1"* ]]
    done
}

# No service can see /root.
tar -xf sanquan-*.tar.gz
(cd sanquan-*/ && ./install-units)
sanquan network create --template single --kind demo --dir mine
sanquan network start --dir mine
sanquan serve prepare server --address seller.test:8440 --as data-exchange
sanquan network stop --dir mine
units=("sanquan-node@$(ls mine/nodes)" sanquan-serve@data-exchange sanquan-portal)
cp mine/genesis.bin mine/client.toml /var/lib/sanquan/
mv mine/nodes/* /var/lib/sanquan/nodes/
chown -R sanquan: /var/lib/sanquan
mkdir /var/lib/sanquan-{serve,portal}
cp -r server /var/lib/sanquan-serve/data-exchange
openssl req -config <(printf '[req]\ndistinguished_name=req\n') -x509 -newkey ed25519 -nodes -subj /CN=seller.test -keyout tls.key -out tls.crt
cp mine/client.toml mine/genesis.bin tls.crt tls.key /var/lib/sanquan-portal/
sed s/data.example.org/seller.test/ /portal.example.toml >/var/lib/sanquan-portal/portal.toml
for unit in "${units[@]}"; do systemctl enable --now "$unit"; done
all_run_from /opt/sanquan.

mv sanquan-*/ '/opt/data rights'
'/opt/data rights/install-units'
touch /var/lib/sanquan-serve/data-exchange/later
systemctl restart "${units[@]}"
all_run_from '/opt/data rights/'
test "$(stat -c %u /var/lib/sanquan-serve/data-exchange/later)" = "$(stat -c %u /var/lib/sanquan-serve/data-exchange/client.toml)"
touch /out/passed
